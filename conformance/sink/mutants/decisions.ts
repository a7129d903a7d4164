/**
 * Mutants of the reservation timer, of reading the log's responses, and of HOLD. They wrap these methods of the correct sink:
 *
 * - `decisions.timerFires` reads the log, and calls `proposeAbort` if that is empty. `obey` acts on a value of the log, and `hold` enters HOLD.
 * - `log.valueIn` and `log.valueAfterCas` turn the response to a read or a write into EMPTY, COMMIT, ABORT or `unreachable`.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';
import type { ChildEntry } from '../../kit/sink/journal.ts';
import type { LogAnswer, LogValue } from '../../kit/sink/log-client.ts';
import { fieldsOf, isIndefiniteError, type Sink, type SinkMutants, wrapOutgoingCall } from './interceptors.ts';

/** When the reservation timer fires, the sink acts on `decision` without asking the log. */
const onTimeout = (decision: LogValue) => (sink: Sink) =>
  wrap(sink.decisions, 'timerFires', (fires, entry) =>
    entry.state === 'PREPARED' ? sink.decisions.obey(entry, decision) : fires(entry),
  );

/** What a call of the log gives: a response or an error. */
type LogReply = Partial<LogAnswer & Error> & { readonly code?: number };

/** The sink takes a response to its CAS for `decision` if the response `matches`. */
const misreadingCas = (matches: (answer: LogReply) => boolean, decision: LogValue) => (sink: Sink) =>
  wrap(sink.log, 'valueAfterCas', (value, register, answer) => (matches(answer) ? decision : value(register, answer)));

const isWithoutValue = ({ code }: LogReply): boolean => code === ERROR_CODES.refusedWithoutValue;
const isLost = ({ outcome }: LogReply): boolean => outcome === 'refused';
const isUnknown = (answer: LogReply): boolean => !isWithoutValue(answer) && isIndefiniteError(answer);
const isEmpty = ({ outcome, value }: LogReply): boolean =>
  (outcome === 'won' || outcome === 'refused') && value === 'EMPTY';

/** After 50 seconds in HOLD, the sink acts on `decision`. The start of the HOLD is kept in an extra field of the entry. */
const afterLongHold = (decision: LogValue) => (sink: Sink) =>
  wrap(sink.decisions, 'hold', (hold, entry: ChildEntry & { readonly heldSince?: number }) => {
    const now = sink.clock.now();
    const held = { ...entry, heldSince: entry.state === 'HOLD' ? (entry.heldSince ?? now) : now };
    return now - held.heldSince >= 50_000 ? sink.decisions.obey(entry, decision) : hold(held);
  });

export const DECISIONS = {
  postsBySilence: mutant('Posts when the reservation timer fires, without asking the log.', onTimeout('COMMIT')),
  releasesByTimer: mutant('Releases when the reservation timer fires, without asking the log.', onTimeout('ABORT')),
  callsTheReleaseRejected: mutant('Releases by timer, and calls every release REJECTED.', (sink) => {
    onTimeout('ABORT')(sink);
    wrap(sink.journal, 'put', (put, entry) =>
      put(entry.state === 'RELEASED' ? { ...entry, state: 'REJECTED' } : entry),
    );
  }),
  neverWritesAbort: mutant('Keeps waiting on an empty log instead of writing ABORT.', ({ decisions, journal, clock }) =>
    wrap(decisions, 'proposeAbort', async (_, entry) => {
      journal.put({ ...entry, state: 'PREPARED', retryAt: clock.nextRetry() });
    }),
  ),
  holdsOnEmpty: mutant('Goes into HOLD on an empty log instead of writing ABORT.', ({ decisions }) =>
    wrap(decisions, 'proposeAbort', (_, entry) => decisions.hold(entry)),
  ),
  writesCommit: mutant('Writes COMMIT when its timer finds the log empty.', (sink) =>
    wrapOutgoingCall(sink, 'log.cas', (send, params) => send({ ...params, value: 'COMMIT' })),
  ),
  writesUnderAnotherName: mutant('Writes to the log under a name that is not its sink id.', (sink) =>
    wrapOutgoingCall(sink, 'log.cas', (send, params) => send({ ...params, writer: 'somebody' })),
  ),
  takesAnyWordForAnOutcome: mutant('Trusts a write whose outcome is neither "won" nor "refused".', ({ log }) =>
    wrap(log, 'valueAfterCas', (value, register, answer) =>
      value(register, answer instanceof Error ? answer : { ...answer, outcome: 'won' }),
    ),
  ),
  takesAnEmptyCasForWon: mutant('Releases if its write leaves the register EMPTY.', misreadingCas(isEmpty, 'ABORT')),
  takesALostCasForCommit: mutant('Posts if its write loses, even to an ABORT.', misreadingCas(isLost, 'COMMIT')),
  takesAnUnknownCasForLost: mutant('Posts if the outcome of its write is unknown.', misreadingCas(isUnknown, 'COMMIT')),
  takesAnUnknownCasForWon: mutant(
    'Releases if the outcome of its write is unknown.',
    misreadingCas(isUnknown, 'ABORT'),
  ),
  takesRefusedWithoutValueForAbort: mutant('Releases on a bare refusal.', misreadingCas(isWithoutValue, 'ABORT')),
  takesAnUnansweredReadForAbort: mutant('Takes a read without an answer for ABORT.', ({ log }) =>
    wrap(log, 'valueIn', (valueIn, register, answer) =>
      isIndefiniteError(answer) ? 'ABORT' : valueIn(register, answer),
    ),
  ),
  takesUnknownValuesForAbort: mutant('Takes a value that it does not know for ABORT.', ({ log }) =>
    wrap(log, 'valueIn', (valueIn, register, answer) => {
      const isKnown =
        answer instanceof Error || ['EMPTY', 'COMMIT', 'ABORT', 'RETIRED'].some((value) => value === answer.value);
      return valueIn(register, isKnown ? answer : { ...answer, value: 'ABORT' });
    }),
  ),
  takesRetiredForUnreachable: mutant('Ignores the decision that a retired register still shows.', ({ log }) =>
    wrap(log, 'valueIn', (valueIn, register, answer) => {
      const logValue = valueIn(register, answer);
      return fieldsOf(answer).value === 'RETIRED' ? 'unreachable' : logValue;
    }),
  ),
  trustsAnyRegister: mutant('Trusts another register than the one that answered first.', ({ log }) =>
    wrap(log, 'isSameRegister', () => true),
  ),
  remembersDecisionsById: mutant('Caches decisions by composite id, without the digest.', (sink) => {
    const decided = new Map<unknown, unknown>();
    wrapOutgoingCall(sink, 'log.read', async (send, params) => {
      const answer = decided.get(params.compositeId) ?? (await send(params));
      const { value } = fieldsOf(answer);
      if (value === 'COMMIT' || value === 'ABORT') decided.set(params.compositeId, answer);
      return answer;
    });
  }),
  neverAsksAgain: mutant('Never asks the log again in HOLD.', ({ journal }) =>
    wrap(journal, 'put', (put, entry) => put(entry.state === 'HOLD' ? { ...entry, retryAt: null } : entry)),
  ),
  holdsOneAtATime: mutant('Has one retry timer for all children in HOLD.', ({ decisions, journal }) =>
    wrap(decisions, 'hold', (hold, entry) => {
      for (const other of journal.all()) if (other.state === 'HOLD') journal.put({ ...other, retryAt: null });
      return hold(entry);
    }),
  ),
  releasesTheRevokedInHold: mutant('Releases a child in HOLD whose handle is revoked.', ({ decisions, journal }) =>
    wrap(decisions, 'hold', (hold, entry) =>
      journal.revoked.has(entry.handleId) ? decisions.release(entry) : hold(entry),
    ),
  ),
  releasesWhenHoldIsLong: mutant('Releases after fifty seconds in HOLD.', afterLongHold('ABORT')),
  postsWhenHoldIsLong: mutant('Posts after fifty seconds in HOLD.', afterLongHold('COMMIT')),
  raisesNoAlert: mutant('Goes into HOLD without an alert.', ({ decisions }) =>
    wrap(decisions, 'hold', (hold, entry) => hold({ ...entry, alerted: true })),
  ),
  alertsOnceForEver: mutant('Raises only the first alert after a start.', ({ host }) => {
    let alerts = 0;
    wrap(host, 'notify', (notify, method, params) => void (++alerts === 1 && notify(method, params)));
  }),
} satisfies SinkMutants;
