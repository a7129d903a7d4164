/**
 * Mutants whose states, receipts, lists or capabilities are not true, or that handle `clock.advance` wrongly. `changeResponses` changes a response if its
 * callback returns a new one, and leaves the response as it is if the callback returns false. `messages.answer` builds the response to a commit or an abort,
 * and `withReceipt` builds one for a given state.
 */

import { actDigest } from '../../../model/composite/digest.ts';
import { mutant, wrap } from '../../harness/mutant.ts';
import { setTimeout } from '../../io/timers.ts';
import { withReceipt } from '../../kit/sink/answers.ts';
import { handleIdOf, type RequestWithHandle } from '../../kit/sink/handles.ts';
import { awaitsDecision, type ChildEntry, childKey, isPosting } from '../../kit/sink/journal.ts';
import {
  changeResponses,
  fieldsOf,
  olderThanADayTracker,
  type Sink,
  type SinkMutants,
  withoutMethod,
} from './interceptors.ts';

const EFFECTUATED = { decision: 'EFFECTUATED' };

/** Makes `sink.effects` also list the entries that `isReported` selects. `effectuated` filters the entries for that list. */
const reportingAlso = (isReported: (entry: ChildEntry) => boolean) => (sink: Sink) =>
  wrap(sink, 'effectuated', (effectuated, entries) => {
    const right = new Set(effectuated(entries));
    return entries.filter((entry) => right.has(entry) || isReported(entry));
  });

/** Wraps each `sink.commit`. `around` gets a function that serves the request correctly. */
function onCommit(sink: Sink, around: (commit: () => Promise<object>, handleId: string) => Promise<object>): void {
  wrap(sink, 'handle', (handle, method, params) =>
    method === 'sink.commit'
      ? around(() => handle(method, params), handleIdOf(params as RequestWithHandle))
      : handle(method, params),
  );
}

export const ANSWERS = {
  saysEffectuatedTooSoon: mutant('Answers EFFECTUATED to a message while it is still posting.', (sink) =>
    wrap(sink.messages, 'answer', (answer, child) => {
      const entry = sink.journal.get(child);
      return entry?.state === 'POSTING' ? withReceipt(sink, entry, 'EFFECTUATED') : answer(child);
    }),
  ),
  saysEffectuatedInItsStatus: mutant('Has the status EFFECTUATED while it is still posting.', (sink) =>
    changeResponses(sink, (answer) => answer.state === 'POSTING' && { ...answer, state: 'EFFECTUATED' }),
  ),
  saysEffectuatedToAnAbort: mutant('Answers EFFECTUATED to an abort while it is still posting.', (sink) =>
    changeResponses(
      sink,
      (response, method) =>
        method === 'sink.abort' && response.decision === 'POSTING' && { ...response, ...EFFECTUATED },
    ),
  ),
  givesReceiptsOfEffectsTooSoon: mutant('Gives a receipt for the effect while it is still posting.', (sink) =>
    changeResponses(
      sink,
      (response) =>
        response.decision === 'POSTING' && { ...response, receipt: { ...response.receipt, ...EFFECTUATED } },
    ),
  ),
  hasNoCodeInHold: mutant('Says HOLD without EF-048.', (sink) =>
    changeResponses(sink, ({ reasonCode, ...rest }) => reasonCode === 'EF-048' && rest),
  ),
  saysEf048InEveryState: mutant('Has the code EF-048 in every status.', (sink) =>
    wrap(sink, 'status', (status, child) => ({ ...status(child), reasonCode: 'EF-048' })),
  ),
  leaksTheActInReceipts: mutant('Copies the act into its receipts.', (sink) =>
    changeResponses(sink, (response, _, child) => {
      return !!response.receipt && { ...response, receipt: { ...response.receipt, act: sink.journal.get(child)?.act } };
    }),
  ),
  givesReceiptsOfItsLastPromise: mutant('Gives every child the receipt of its latest promise.', (sink) => {
    let last: object | undefined;
    changeResponses(sink, (answer) => {
      if (answer.decision === 'PREPARED') last = answer.receipt;
      return !!answer.receipt && !!last && { ...answer, receipt: { ...last, decision: answer.decision } };
    });
  }),
  givesReceiptsOfWhatIsStaged: mutant('Puts the digest of the act staged last into its receipts.', (sink) => {
    const digests = new Map<string, string>();
    changeResponses(sink, (answer, method, child) => {
      if (method === 'sink.stage') digests.set(childKey(child), actDigest(fieldsOf(fieldsOf(child).act)));
      const digest = answer.receipt && digests.get(childKey(child));
      return digest !== undefined && { ...answer, receipt: { ...answer.receipt, actDigest: digest } };
    });
  }),
  repeatsItsFirstAnswer: mutant('Answers a repeated commit from a cache.', (sink) => {
    const answers = new Map<string, object>();
    onCommit(sink, async (commit, handleId) => {
      const answer = answers.get(handleId) ?? (await commit());
      answers.set(handleId, answer);
      return answer;
    });
  }),
  forgetsEffectsAfterADay: mutant('Answers NEVER_PREPARED to a commit a day after the first.', (sink) => {
    // `isOld` is true once a day has passed since its first call for this handle.
    const isOld = olderThanADayTracker(sink);
    onCommit(sink, async (commit, handleId) => (isOld(handleId) ? { decision: 'NEVER_PREPARED' } : commit()));
  }),
  reportsEffectsItDidNotMake: mutant('Lists its promises as effects.', reportingAlso(awaitsDecision)),
  listsEffectsThatItIntends: mutant('Lists unfinished posts as effects.', reportingAlso(isPosting)),
  claimsRevocation: mutant('Claims revocation and lacks the method.', (sink) => withoutMethod(sink, 'sink.revoke')),
  claimsAFaultSwitch: mutant('Claims a fault switch and lacks the method.', (sink) => withoutMethod(sink, 'fault.set')),
  answersTheClockTooSoon: mutant('Answers clock.advance before its timers have fired.', ({ timers, clock }) =>
    // `earliest` returns the timers that are due first. They fire 5 real ms after the response.
    wrap(timers, 'advanceTo', async (_, until) => {
      const due = timers.earliest(until);
      if (due.length > 0) setTimeout(() => Promise.all(due.map(({ child }) => timers.fire(child))), 5);
      clock.set(until);
    }),
  ),
  stopsShortOfTheTime: mutant('Does not move its clock.', ({ timers, clock }) =>
    wrap(timers, 'advanceTo', async (advanceTo, until) => (until > clock.now() ? undefined : advanceTo(until))),
  ),
  startsWithAClockOfItsOwn: mutant('Starts its clock at zero after a crash.', (sink) => {
    // The disk has a journal only after a restart.
    if (sink.host.disk.has('journal'))
      wrap(sink, 'initialize', (initialize, start) => initialize({ ...start, now: 0 }));
  }),
} satisfies SinkMutants;
