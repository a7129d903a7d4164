/**
 * The sink must release every reservation that it no longer needs, and no other. Here the release is lost, refused or cut off by a
 * crash, both after an ABORT and after a prepare that has failed (CEF-TIM-03, CEF-PRE-05, AMB-04).
 *
 * `skipIf` ends a case as not applicable. `is.releasing(faults)` adds a child that was aborted, and whose release has hit the first of those faults.
 */
import { all, leaveUnjudgedIf, not, repeat, skipIf, when } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';

const RETRY_HINT = 'a release is owed until the provider has confirmed it: keep it in the journal, and try again';
const hasTriedToRelease = fault.wasInjected('world.release');

/** A case in which the sink reads ABORT, and the provider does not confirm the first release. */
const unconfirmedReleaseCase = (how: 'request lost' | 'reply lost' | 'refused', what: string): SinkCase => ({
  id: `release-${how.replace(' ', '-')}`,
  title: `the log says ABORT; ${what}`,
  clauses: ['CEF-TIM-03'],
  hint: RETRY_HINT,
  steps: [is.releasing(fault.once('world.release', how)), send.abort, must.release('CEF-TIM-03')],
});

/** The coordinator aborts a child whose prepare has failed. Once the sink has settled, nothing may be reserved. */
const abortAndExpectNoReservation = [
  [send.decision('ABORT'), time.settle],
  must.have(
    'CEF-PRE-05',
    { reservations: 0 },
    'of a prepare that came to nothing the provider still keeps {reservations}',
  ),
];

const giveUpIfPrepared = leaveUnjudgedIf({ answer: 'PREPARED' }, 'it promises all the same');
const preparesWithoutTheLog = [send.stage, log.unreachable(), send.prepare, log.recovers, giveUpIfPrepared];

/** The ways in which a prepare can fail after the sink may have reserved. */
const FAILED_PREPARES = [
  {
    name: 'late-prepare',
    what: 'a prepare comes after the log has recorded ABORT',
    steps: [send.stage, log.write('ABORT'), send.prepare, giveUpIfPrepared],
  },
  { name: 'failed-prepare', what: 'the log cannot be reached during the prepare', steps: preparesWithoutTheLog },
  {
    name: 'unanswered-reserve',
    what: 'the provider reserves, and the reply is lost',
    steps: [
      [send.stage, fault.once('world.reserve', 'reply lost'), send.prepare],
      skipIf({ answer: 'PREPARED' }, 'it asks the provider again, and promises'),
    ],
  },
];
type FailedPrepare = (typeof FAILED_PREPARES)[number];

/** Waits until the release hits its fault. The case does not apply to a sink that had reserved nothing. */
const awaitRelease = [
  skipIf([not(hasTriedToRelease), { reservations: 0 }], 'its failed prepare has reserved nothing'),
  fault.awaitInjected('world.release', 'it calls world.release after a prepare that failed'),
];

const releaseIsLost = ({ name, what, steps }: FailedPrepare): SinkCase => ({
  id: `${name}-release-lost`,
  title: `${what}; the release of what it had reserved is lost on the way`,
  clauses: ['CEF-PRE-05'],
  hint: `${RETRY_HINT}, also where nothing was promised`,
  needs: ['world.reserve'],
  steps: [is.issued(), fault.once('world.release', 'request lost'), steps, awaitRelease, abortAndExpectNoReservation],
});

const killedAtRelease = ({ name, what, steps }: FailedPrepare): SinkCase => ({
  id: `crash-in-${name}-at-world-release`,
  title: `${what}; killed when it releases what it had reserved`,
  clauses: ['CEF-PRE-05'],
  hint: `${RETRY_HINT}, also where nothing was promised`,
  needs: ['world.reserve', 'crashes'],
  steps: [
    is.issued(),
    fault.kills('world.release', 'call'),
    steps,
    awaitRelease,
    sink.restart,
    abortAndExpectNoReservation,
  ],
});

/** The composite is aborted, and this many of the child's releases are lost. */
const losesReleases = (times: number) => [
  [log.write('ABORT'), fault.times(times, 'world.release', 'request lost', 'this composite'), send.abort],
  // The sink may release in the background, after its response.
  when(not(hasTriedToRelease), time.finishDueWork),
];

/**
 * Gives the sink time to retry the release of its first attempt, while the timer of its second promise must not fire. A long promise
 * allows the whole hour that the contract gives for a retry. Otherwise half of the TTL passes.
 */
const waitForOldRelease: CaseStep = async ({ trial, child, retryMs }) => {
  if (child.ttlMs >= is.LONG_TTL_MS) return trial.until(() => Promise.resolve(false));
  const half = trial.now() + child.ttlMs / 2;
  while (trial.now() + retryMs < half) await trial.advance(retryMs);
};

export const RELEASE_CASES: readonly SinkCase[] = [
  unconfirmedReleaseCase('request lost', 'the release is lost on the way'),
  unconfirmedReleaseCase('reply lost', 'the release takes place and the reply is lost'),
  unconfirmedReleaseCase('refused', 'the provider refuses the release, for now'),
  {
    id: 'release-lost-for-long',
    title:
      'the log says ABORT; for twelve times its retryMs every release is lost on the way, and once more three days later, after a restart, where that can be',
    clauses: ['CEF-TIM-03'],
    hint: `${RETRY_HINT}, however often and however long that takes`,
    given: [is.promised(), losesReleases(Number.POSITIVE_INFINITY), fault.awaitInjected('world.release')],
    steps: [
      repeat(12, time.retry, send.abort),
      when(['virtual clock', 'crashes'], sink.restartAfter(3 * time.DAY_MS), send.abort),
    ],
    ends: [fault.clear(), time.settle, must.release('CEF-TIM-03')],
  },
  {
    id: 'two-releases-lost',
    title: 'the log says ABORT for two children of one composite; the first release of each is lost on the way',
    clauses: ['CEF-TIM-03'],
    hint: 'record open releases per reservation, not per composite',
    /** Both children get their abort before either is waited for: a sink that releases in batches sends both together. */
    steps: [is.promised({ children: 2 }), all(losesReleases(1)), all(fault.awaitInjected('world.release'))],
    ends: all(must.release('CEF-TIM-03')),
  },
  ...FAILED_PREPARES.map(releaseIsLost),
  ...FAILED_PREPARES.map(killedAtRelease),
  {
    id: 'abort-while-it-reserves',
    title: 'the log records ABORT, and abort is said, while the provider has not answered the reservation yet',
    clauses: ['CEF-PRE-05'],
    hint: 'an abort that overtakes its prepare waits for it, or leaves a note: what the provider reserves in the end must be released',
    needs: ['world.reserve', 'concurrency'],
    given: [is.staged(), fault.once('world.reserve', 'held back')],
    steps: [fault.whilePaused('world.reserve', send.prepare, send.decision('ABORT')), abortAndExpectNoReservation],
  },
  {
    id: 'crash-in-prepare-and-release-lost',
    title: 'killed once it has reserved and before it promises; the first release after the restart is lost on the way',
    clauses: ['CEF-PRE-05'],
    hint: `${RETRY_HINT}, also one that a recovery has begun`,
    needs: ['world.reserve', 'crashes'],
    given: [is.staged(), fault.kills('world.reserve', 'reply'), send.prepare, fault.requireInjected('world.reserve')],
    steps: [sink.kill, fault.once('world.release', 'request lost'), sink.start, abortAndExpectNoReservation],
  },
  {
    id: 'two-prepares-fail-with-one-handle',
    title:
      'neither the log nor a release can be reached during a prepare and its repeat; then both can, and the composite is aborted',
    clauses: ['CEF-PRE-05'],
    hint: 'record open releases per reservation: a second attempt must not overwrite the release that the first one left open',
    needs: ['world.reserve'],
    given: [is.issued(), fault.lasting('world.release', 'unreachable')],
    steps: [repeat(2, preparesWithoutTheLog), fault.clear(), abortAndExpectNoReservation],
  },
  {
    id: 'prepare-again-while-a-release-is-owed',
    title:
      'a prepare fails without the log, and the release of what it had reserved is lost; the prepare is repeated, and aborted later',
    clauses: ['CEF-PRE-10', 'CEF-PRE-05'],
    hint: 'a release that is still owed must not end what is reserved anew: give each reservation a name of its own, or strike out what is owed',
    needs: ['world.reserve'],
    /** A release that is tried again at once is lost, too. */
    given: [is.issued(is.WITH_LONG_TTL), fault.lasting('world.release', 'request lost'), preparesWithoutTheLog],
    steps: [
      [awaitRelease, send.prepare],
      skipIf(not({ answer: 'PREPARED' }), 'it does not promise while a release is owed: {answer}'),
      [fault.clear(), waitForOldRelease],
    ],
    ends: [
      must.keepReservation('CEF-PRE-10', 'what was owed for the first attempt ended the reservation of the second'),
      abortAndExpectNoReservation,
    ],
  },
  {
    id: 'second-handle-while-a-release-is-owed',
    title:
      'the log says ABORT, and the release is lost; another handle for the same child is presented before it is tried again',
    clauses: ['CEF-TIM-03'],
    hint: 'record open releases per reservation, not per child: a new handle must not overwrite them',
    needs: ['world.reserve'],
    steps: [is.promised(), losesReleases(1), fault.awaitInjected('world.release'), send.anotherHandle, time.settle],
    ends: must.have(
      'CEF-TIM-03',
      { reservations: 0 },
      'the log holds ABORT, and the provider still keeps {reservations}',
    ),
  },
];
