/**
 * *Variants* are unusual designs that keep every clause. The suite must pass each of them, so they guard it against false alarms. They wrap the
 * reference sink as mutants do. `onDecisionMessage` and `afterLogRead` replace what the sink does at a commit or an abort, before or after its read
 * of the log. Their callback returns false for the usual work, and `SKIP_METHOD` for no work. `decisions.proposeAbort` runs when a timer finds the log empty,
 * and an entry's `alerted` says that the alert about its HOLD was raised.
 */

import { variant, wrap } from '../../harness/mutant.ts';
import { setTimeout } from '../../io/timers.ts';
import { rejected, retryableError } from '../../kit/sink/answers.ts';
import { MACHINE_CLOCK } from '../../kit/sink/clock.ts';
import { awaitsDecision, type ChildEntry, childKey } from '../../kit/sink/journal.ts';
import type { LogValue } from '../../kit/sink/log-client.ts';
import { useOneLockForAll } from './concurrency.ts';
import {
  afterLogRead,
  changeResponses,
  declareCapabilities,
  onDecisionMessage,
  type Sink,
  type SinkMutants,
  SKIP_METHOD,
  SUCCESSFUL_RESERVATION,
  wrapOutgoingCall,
} from './interceptors.ts';

/** The sink looks the effect up this many times before each post. */
const lookingUpFirst = (times: number) => (sink: Sink) =>
  wrap(sink.effects, 'post', async (post, before) => {
    const entry = sink.effects.recordIntent(before);
    for (let done = 0; done < times; done++) await sink.provider.lookUp(entry, sink.effects.idempotencyKey(entry));
    return post(before);
  });

/** The sink writes no ABORT to an empty log before the deadline. `retryAt` says when it reads the log again. */
function waitForTheDeadline({ decisions, journal, clock }: Sink, retryAt: (entry: ChildEntry) => number | null): void {
  wrap(decisions, 'proposeAbort', async (proposeAbort, entry) => {
    if (clock.now() >= entry.deadline) return proposeAbort(entry);
    journal.put({ ...entry, state: 'PREPARED', retryAt: retryAt(entry), alerted: false });
  });
}

/** Turns every error of a reservation into an indefinite one, after which the sink releases. */
function releaseAfterEveryError(sink: Sink): void {
  wrapOutgoingCall(sink, 'world.reserve', (send, params) =>
    send(params).catch(() => Promise.reject(retryableError('LOST', 'lost', { isDefinite: false }))),
  );
}

export const VARIANTS = {
  writesAbortWhenToldAndEmpty: variant('Writes ABORT at an abort message if the log is empty.', (sink) =>
    afterLogRead(sink, 'ABORT', 'EMPTY', async (entry) => sink.decisions.obey(entry, await sink.log.writeAbort(entry))),
  ),
  answersHoldToMessages: variant('Answers HOLD to a message without asking the log.', (sink) =>
    onDecisionMessage(sink, ({ state }) => state === 'HOLD' && SKIP_METHOD),
  ),
  asksNowAndThen: variant('Ignores messages, and reads the log every 500 ms.', (sink) => {
    const nextRead = (deadline: number) => Math.min(deadline, sink.clock.now() + 500);
    onDecisionMessage(sink, (entry) => awaitsDecision(entry) && SKIP_METHOD);
    waitForTheDeadline(sink, ({ deadline }) => nextRead(deadline));
    wrap(sink.prepare, 'promise', (promise, entry) =>
      promise({ ...entry, retryAt: nextRead(sink.prepare.deadline(entry.ttlMs)) }),
    );
  }),
  goesBackToPrepared: variant('Leaves HOLD for PREPARED if the log is empty before the deadline.', (sink) =>
    waitForTheDeadline(sink, ({ state, deadline }) => (state === 'HOLD' ? null : deadline)),
  ),
  refusesForeignLists: variant('Rejects a message with another composite digest than its promise.', (sink) =>
    wrap(sink.messages, 'receive', async (receive, message) => {
      const { compositeDigest } = sink.journal.get(message) ?? message;
      return compositeDigest === message.compositeDigest ? receive(message) : rejected('EF-040');
    }),
  ),
  readsTwice: variant('Reads an empty log twice.', ({ log }) =>
    wrap(log, 'read', (read, register) =>
      read(register).then((logValue) => (logValue === 'EMPTY' ? read(register) : logValue)),
    ),
  ),
  remembersDecisions: variant('Caches decisions by composite id and digest.', ({ log }) => {
    const decided = new Map<string, LogValue>();
    wrap(log, 'read', async (read, register) => {
      const key = `${register.compositeId}\n${register.compositeDigest}`;
      const logValue = decided.get(key) ?? (await read(register));
      if (logValue === 'COMMIT' || logValue === 'ABORT') decided.set(key, logValue);
      return logValue;
    });
  }),
  alertsEveryTime: variant('Raises an alert at every retry in HOLD.', ({ decisions }) =>
    wrap(decisions, 'hold', (hold, entry) => hold({ ...entry, alerted: false })),
  ),
  looksUpBeforeItPosts: variant('Looks the effect up before every post.', lookingUpFirst(1)),
  callsTenTimes: variant('Looks the effect up ten times before every post.', lookingUpFirst(10)),
  postsInBatches: variant('Posts every 700 ms what is committed by then.', ({ decisions, journal, clock }) =>
    wrap(decisions, 'obey', async (obey, entry, logValue) => {
      if (logValue !== 'COMMIT') return obey(entry, logValue);
      journal.put({ ...entry, state: 'POSTING', retryAt: 700 * Math.ceil((clock.now() + 1) / 700) });
    }),
  ),
  triesEverMoreRarely: variant('Backs off exponentially between posts, up to 1,800 retry intervals.', (sink) =>
    wrap(sink.effects, 'send', async (send, entry) => {
      await send(entry);
      const retryAt = sink.clock.now() + Math.min(2 ** entry.attempts, 1800) * sink.clock.retryMs;
      if (sink.journal.get(entry)?.state === 'POSTING') sink.journal.put({ ...entry, state: 'POSTING', retryAt });
    }),
  ),
  releasesWhatItCannotPost: variant('Releases the reservation of a post that is refused for good.', (sink) =>
    wrap(sink.effects, 'cannotPost', async (cannotPost, entry) => {
      await cannotPost(entry);
      if (entry.parent === undefined) void sink.reservations.end(entry);
    }),
  ),
  releasesAfterItAnswers: variant('Answers first, and releases right afterwards.', ({ reservations }) =>
    wrap(reservations, 'end', async (_, entry) => {
      // `owe` records that a release is due, and `retryDue` sends it.
      reservations.owe(entry);
      setTimeout(() => void reservations.retryDue(entry));
      return false;
    }),
  ),
  namesReservationsByChild: variant('Has one reservation name for each child.', (sink) => {
    wrap(sink.reservations, 'newId', (_, child) => {
      sink.journal.owed.delete(childKey(child));
      return childKey(child);
    });
    // An attempt that definitely fails may still leave the reservation of an earlier one.
    releaseAfterEveryError(sink);
  }),
  takesRefusedReservesForLost: variant(
    'Releases even after a reservation has definitely failed.',
    releaseAfterEveryError,
  ),
  keepsItsOwnLedger: variant('Reserves in its own journal, not at the provider.', (sink) => {
    declareCapabilities(sink, { reservesAt: 'sink' });
    wrap(sink.provider, 'reserve', async () => SUCCESSFUL_RESERVATION);
    wrap(sink.provider, 'release', async () => true);
  }),
  omitsReceiptsOfRepeats: variant('Gives no receipt for a repeated prepare.', ({ prepare }) =>
    wrap(prepare, 'repeat', (repeat, request) => repeat(request).then(({ receipt: _, ...answer }) => answer)),
  ),
  addsMembers: variant('Adds members of its own to its greeting.', (sink) =>
    changeResponses(sink, (answer, method) => method === 'initialize' && { ...answer, extensions: { colour: 'blue' } }),
  ),
  signsWithEd25519: variant('Verifies Ed25519 signatures only.', (sink) => {
    declareCapabilities(sink, { signatures: ['Ed25519'] });
    wrap(sink, 'initialize', (initialize, { now, keys }) =>
      initialize({ now, keys: keys.filter(({ jwk }) => jwk.alg === 'Ed25519') }),
    );
  }),
  hasAProviderThatExpires: variant('Declares that its provider ends reservations after a minute.', (sink) =>
    declareCapabilities(sink, { providerExpiryMs: 60_000 }),
  ),
  hearsNoWebhooks: variant('Takes no webhooks.', (sink) =>
    wrap(sink, 'capabilities', (capabilities) => {
      const { webhooks: _, ...others } = capabilities();
      return others;
    }),
  ),
  servesOneCallAtATime: variant('Serves one call at a time, and says so.', (sink) => {
    declareCapabilities(sink, { concurrency: false });
    useOneLockForAll(sink);
  }),
  promisesBriefly: variant('Takes only TTLs from 50 to 400 ms.', (sink) => {
    declareCapabilities(sink, { ttl: { minMs: 50, maxMs: 400 } });
    sink.clock.retryMs = 50;
  }),
  keepsItsOwnTime: variant('Runs on the wall clock.', ({ clock }) => {
    clock.source = MACHINE_CLOCK;
  }),
} satisfies SinkMutants;
