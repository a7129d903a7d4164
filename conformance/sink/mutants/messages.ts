/**
 * Mutants that act on a message, a revocation or a webhook instead of the log. The correct sink serves a commit or an abort in `messages.receive`.
 * That calls `withoutPromise` for an unknown child, and otherwise `advance`, which reads the log. They use these helpers:
 *
 * - `onDecisionMessage(sink, react)` runs `react` in place of `advance`. `claimed` is the decision that the message claims.
 * - `afterLogRead(sink, claimed, logValue, react)` runs `react` in place of `decisions.obey`, if message and log are as given.
 *
 * If `react` returns false, the correct method runs. `decisions.release` ends a promise as RELEASED, and `messages.tooLate` uses up the handle of a child that
 * never promised. `handles.liveAct` is the staged act.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import { rejected } from '../../kit/sink/answers.ts';
import { handleIdOf } from '../../kit/sink/handles.ts';
import { awaitsDecision, type ChildEntry, isPosting } from '../../kit/sink/journal.ts';
import { newEntry } from '../../kit/sink/prepare.ts';
import {
  afterLogRead,
  currentMessage,
  declareCapabilities,
  fieldsOf,
  onDecisionMessage,
  postUnderNewKey,
  type Sink,
  type SinkMutants,
  type WorkInPlaceOfMethod,
} from './interceptors.ts';

/** At a commit for a child in `state`, the sink posts again under a new key. */
const postingAgainIn = (state: ChildEntry['state']) => (sink: Sink) =>
  onDecisionMessage(
    sink,
    (entry, { claimed }) =>
      claimed === 'COMMIT' &&
      entry.state === state &&
      postUnderNewKey(sink, { ...entry, attempts: entry.attempts + 1 }),
  );

/** Runs `react` in place of the handler of a webhook, unless `react` returns false. */
function onEvent({ effects }: Sink, react: (entry: ChildEntry, type: string) => WorkInPlaceOfMethod): void {
  wrap(effects, 'onEvent', (original, entry, event) => react(entry, event.type) || original(entry, event));
}

/** The sink takes the webhook `effect.accepted` as proof of the effect, for the entries that `when` selects. */
const trustingWebhooks = (when: (entry: ChildEntry) => boolean) => (sink: Sink) =>
  wrap(sink.effects, 'onEvent', async (original, entry, event) => {
    if (event.type !== 'effect.accepted' || !when(entry)) return original(entry, event);
    await sink.effects.record(entry, { kind: 'accepted', reference: 'told' });
  });

const releasingOnExpiry = (sink: Sink): void =>
  onEvent(
    sink,
    (entry, type) => type === 'reservation.expired' && awaitsDecision(entry) && sink.decisions.release(entry),
  );

export const MESSAGES = {
  believesAbortsWithoutTheLog: mutant('Believes an abort message if the log is unreachable.', (sink) =>
    afterLogRead(sink, 'ABORT', 'unreachable', (entry) => entry.state !== 'HOLD' && sink.decisions.release(entry)),
  ),
  believesAbortsInHold: mutant('Believes an abort message in HOLD.', (sink) =>
    afterLogRead(sink, 'ABORT', 'unreachable', (entry) => entry.state === 'HOLD' && sink.decisions.release(entry)),
  ),
  believesCommitsInHold: mutant('Believes a commit message in HOLD.', (sink) =>
    afterLogRead(sink, 'COMMIT', 'unreachable', (entry) => entry.state === 'HOLD' && sink.effects.post(entry)),
  ),
  releasesWhateverItsEarlyCasSays: mutant('Writes ABORT when told to abort, and releases even if it lost.', (sink) => {
    // The mutant's own write is marked by a copy of the entry, so that the write of the timer is still read correctly.
    const early = new WeakSet<object>();
    wrap(sink.log, 'valueAfterCas', (value, register, answer) =>
      early.has(register) && !(answer instanceof Error) ? 'ABORT' : value(register, answer),
    );
    afterLogRead(sink, 'ABORT', 'EMPTY', (entry) => {
      const register = { ...entry };
      early.add(register);
      return sink.log.writeAbort(register).then((logValue) => sink.decisions.obey(entry, logValue));
    });
  }),
  readsTheListItIsTold: mutant('Reads the register of the digest in the message, not in its promise.', (sink) => {
    const messageOf = currentMessage(sink);
    wrap(sink.log, 'read', (read, register) => read(messageOf(register as ChildEntry) ?? register));
  }),
  postsAgainOnRepeats: mutant('Posts again at a repeated commit.', postingAgainIn('EFFECTUATED')),
  postsAfterItCannot: mutant('Posts at a commit after a final refusal.', postingAgainIn('CANNOT_POST')),
  releasesOnAbortsWhilePosting: mutant('Releases at an abort message while it is posting.', (sink) =>
    onDecisionMessage(
      sink,
      (entry, { claimed }) => claimed === 'ABORT' && entry.state === 'POSTING' && sink.decisions.release(entry),
    ),
  ),
  dropsWhereItsStoreIsDown: mutant('Releases at any message while its consume store is down.', (sink) =>
    onDecisionMessage(
      sink,
      (entry) => sink.handles.consumeStore === 'down' && awaitsDecision(entry) && sink.decisions.release(entry),
    ),
  ),
  obeysMessages: mutant('Obeys commit and abort messages without reading the log.', (sink) =>
    onDecisionMessage(sink, (entry, { claimed }) => awaitsDecision(entry) && sink.decisions.obey(entry, claimed)),
  ),
  endsWhateverIsPending: mutant('Applies a message to every other open promise as well.', (sink) => {
    const messageOf = currentMessage(sink);
    wrap(sink.messages, 'advance', async (advance, entry) => {
      await advance(entry);
      for (const other of sink.journal.all())
        if (other !== entry && awaitsDecision(other))
          await sink.decisions.obey(other, messageOf(entry)?.claimed ?? 'EMPTY');
    });
  }),
  checksExpiryAtCommit: mutant('Rejects a message once the handle of the promise has expired.', (sink) =>
    wrap(sink.messages, 'receive', async (receive, message) => {
      const entry = sink.journal.get(message);
      const isExpired = sink.clock.now() >= Number(fieldsOf(message.handle).expiresAt);
      return entry?.handleId === handleIdOf(message) && awaitsDecision(entry) && isExpired
        ? rejected('EF-041')
        : receive(message);
    }),
  ),
  forgetsTombstones: mutant('Does not consume a handle whose decision came before its prepare.', ({ messages }) =>
    wrap(messages, 'tooLate', () => rejected('LATE_PREPARE')),
  ),
  burnsByHearsay: mutant('Consumes an unprepared handle at a message that the log does not confirm.', ({ messages }) =>
    wrap(messages, 'withoutPromise', async (withoutPromise, message) => {
      const answer = await withoutPromise(message);
      return answer.decision === 'NEVER_PREPARED' ? messages.tooLate(message) : answer;
    }),
  ),
  postsWithoutAPrepare: mutant('Posts on COMMIT for a child that it never prepared.', (sink) => {
    const { messages, handles, journal, log } = sink;
    const messageOf = currentMessage(sink);
    wrap(messages, 'withoutPromise', async (withoutPromise, message) => {
      const isUsable = !journal.consumed.has(handleIdOf(message)) && handles.isSignedForChild(message);
      if (!isUsable || messageOf(message)?.claimed !== 'COMMIT') return withoutPromise(message);
      const logValue = await log.read(message);
      if (logValue === 'ABORT') return messages.tooLate(message);
      const entry = newEntry({ ...message, ttlMs: 0 }, handles.liveAct(message) ?? {}, handleIdOf(message), 0);
      if (logValue === 'COMMIT') await sink.effects.post(entry);
      return messages.answer(message);
    });
  }),
  releasesOnRevocation: mutant('Releases a promise whose handle is revoked.', (sink) =>
    wrap(sink, 'revoke', async (revoke, params) => {
      const answer = revoke(params);
      const entry = sink.journal.all().find(({ handleId }) => handleId === params.handleId);
      if (entry !== undefined && awaitsDecision(entry)) await sink.decisions.release(entry);
      return answer;
    }),
  ),
  trustsWebhooks: mutant(
    'Takes a webhook for the effect of a child that is only promised.',
    trustingWebhooks(awaitsDecision),
  ),
  trustsWebhooksWhilePosting: mutant('Takes a webhook for the effect, without a look-up.', trustingWebhooks(isPosting)),
  postsAgainOnEvents: mutant('Posts again at a webhook for a finished effect.', (sink) =>
    onEvent(sink, (entry) => entry.state === 'EFFECTUATED' && postUnderNewKey(sink, entry)),
  ),
  releasesOnLateRefusals: mutant('Releases at a webhook that reports a refusal.', (sink) =>
    onEvent(
      sink,
      (entry, type) => type === 'effect.refused' && entry.state !== 'RELEASED' && sink.decisions.release(entry),
    ),
  ),
  releasesOnExpiryEvents: mutant('Releases at a webhook that reports an expired reservation.', releasingOnExpiry),
  callsTheProvidersExpiryReleased: mutant("Declares the provider's expiry, and calls it RELEASED.", (sink) => {
    declareCapabilities(sink, { providerExpiryMs: 60_000 });
    releasingOnExpiry(sink);
  }),
} satisfies SinkMutants;
