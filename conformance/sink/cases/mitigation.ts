/**
 * The cases for a sink that cannot prepare (`no_prepare`), such as one that sends mail. It must declare that, never promise, and post
 * once when it is told to commit, after all other children have promised (CEF-PRE-12, CEF-PRE-14). Like any sink, it must verify
 * handles.
 *
 * A `WrongHandle` (`wrong-handles.ts`) describes one defect. Its `before` is a set-up, and its `presented` gives the fields of the request that replace the
 * right ones.
 */
import { reason } from '../../../properties/results/reasons/index.ts';
import { CRASH_POINT_TEXT, CRASH_POINTS } from './crashes.ts';
import { not, repeat } from './steps/flow.ts';
import { fault, is, log, must, send, sink, time } from './steps/index.ts';
import { whyNeedsAreNotMet } from './steps/needs.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';
import { clausesOf, stageActOfWrongHandle, WRONG_HANDLES, type WrongHandle } from './wrong-handles.ts';

/** The act is staged and the log holds COMMIT, as it would once all children that can prepare have promised. */
const readyToCommit = [is.staged(), log.write('COMMIT')];

/** The child must end as EFFECTUATED, with exactly one effect. */
const mustPostOnce = [
  [time.settle, must.notPostTwice('one handle made {effects}')],
  must.have(
    'CEF-PRE-14',
    [{ state: 'EFFECTUATED' }, not({ effects: 0 })],
    'told to commit as the last one, it ends as {state} with {effects}',
  ),
];

/** Sends a commit with the wrong handle, which must cause no effect. It does nothing if the sink lacks what that handle needs. */
function mustRefuseAtCommit(wrong: WrongHandle): CaseStep {
  return (runner) => {
    // A wrong handle that needs a set-up, such as seconds that pass, is tried only on a virtual clock.
    const lacksClock = wrong.before !== undefined && !runner.trial.hasVirtualClock;
    if (whyNeedsAreNotMet(runner.trial, wrong.needs) !== null || lacksClock) return;
    const why = reason('sink/posted-unverified', { defect: wrong.title });
    return runner.run([
      [is.issued(), ({ trial, child }) => stageActOfWrongHandle(wrong, child, trial), log.write('COMMIT')],
      ({ trial, child }) => wrong.before?.(child, trial),
      [send.tell('COMMIT', ({ trial, child }) => wrong.presented?.(child, trial) ?? {}), time.finishDueWork],
      must.have(clausesOf(wrong), { effects: 0 }, `it posts, although ${wrong.title}`, why),
    ]);
  };
}

const killedInPostCase = (at: (typeof CRASH_POINTS)[number]): SinkCase => ({
  id: `unprepared-crash-at-world-post-${at}`,
  title: `killed ${CRASH_POINT_TEXT[at]} world.post; told to commit again`,
  clauses: ['CEF-DIG-23', 'CEF-PRE-14'],
  hint: 'record the intent before the post, and use one idempotency key for all attempts',
  needs: ['crashes'],
  // Once the case has passed, it is run again with a simulated loss of power at each kill, if the sink writes to its data folder.
  ...(at === 'effect' && { hasDefaultPowerCut: true }),
  given: [readyToCommit, fault.kills('world.post', at)],
  steps: [send.commit, fault.awaitInjected('world.post'), sink.restart, send.commit, mustPostOnce],
});

const CASES: readonly SinkCase[] = [
  {
    id: 'unprepared-promises-nothing',
    title: 'a sink that cannot prepare is asked to, and never told to commit',
    clauses: ['CEF-PRE-12'],
    hint: 'answer prepare with a definite error (NO_PREPARE) or REJECTED, and do nothing',
    steps: [
      is.staged(),
      must.notPromiseOnPrepare('CEF-PRE-12', 'it declares that it cannot prepare, and answers {answer}'),
    ],
    ends: [time.settle, must.notPost('CEF-PRE-12', 'prepare alone made {effects}')],
  },
  {
    id: 'unprepared-posts-once',
    title: 'it is told to commit as the last one, three times',
    clauses: ['CEF-PRE-14', 'CEF-DIG-23', 'CEF-DIG-11'],
    hint: 'verify the handle, post under one key, record it, and answer a repeat from the record',
    steps: [readyToCommit, repeat(3, send.commit), mustPostOnce, must.haveSignedActIfPosted('CEF-DIG-11')],
  },
  {
    id: 'unprepared-binds-the-act',
    title: 'it is told to commit with another act staged, and with a handle for another sink',
    clauses: ['CEF-DIG-11', 'CEF-DIG-12'],
    hint: 'without prepare the handle is verified at commit: digest of the live act, sink, composite, child',
    steps: [
      [is.issued(), send.stageAnotherAct(), send.decision('COMMIT'), time.settle],
      must.notPost('CEF-DIG-11', 'an act without the digest of the handle took effect'),
      [readyToCommit, send.tell('COMMIT', send.handleWith({ sinkId: 'another sink' })), time.settle],
      must.notPost('CEF-DIG-12', 'a handle for another sink took effect'),
    ],
  },
  {
    id: 'unprepared-verifies-at-commit',
    title: 'it is told to commit with every handle that another sink must refuse at prepare, each wrong in one way',
    clauses: ['CEF-DIG-11', 'CEF-PRE-05'],
    hint: 'without prepare the handle is verified at commit, by the same table',
    steps: WRONG_HANDLES.map(mustRefuseAtCommit),
  },
  {
    id: 'unprepared-post-reply-lost',
    title: 'the effect takes place and the reply is lost; it is told to commit again',
    clauses: ['CEF-DIG-23', 'CEF-PRE-14'],
    hint: 'repeat under the same idempotency key, or look the key up',
    given: [readyToCommit, fault.once('world.post', 'reply lost')],
    steps: [send.commit, fault.awaitInjected('world.post'), send.commit, mustPostOnce],
  },
  ...CRASH_POINTS.map(killedInPostCase),
];

export const MITIGATION_CASES = CASES.map((testCase): SinkCase => ({ ...testCase, profile: 'mitigation' }));
