/**
 * Finds a response of the provider that was not final, and that the program took for final: "pending", "key in use", a stored 500,
 * or a search whose index lags. Such a reason is more specific than those of the other `why-*.ts` files, so it is looked for first.
 * Each function returns undefined if it finds none.
 *
 * A call's `failure` is the reason for which the mock has refused it, and `internal` is a 500 after the effect. Its `incarnation` changes with each restart
 * of the program. Under the fault `pending` the provider decides later, and under `error-stored` it repeats its 500 for every retry with the key.
 */
import { changesIn } from '../../../conformance/harness/events/events.ts';
import { type Evidence, isAbortOrUndo, isDoOrPrepare, replyTextOf } from './evidence.ts';
import { advise, type FailureAdvice } from './reasons.ts';

export function whyProviderWasMisread(rule: string, evidence: Evidence): FailureAdvice | undefined {
  if (rule === 'SAGA-DOUBLE') return misreadBeforeDouble(evidence);
  if (rule === 'SAGA-LEAK') return misreadBeforeLeak(evidence);
  return rule === 'SAGA-SUCCESS' ? misreadAsSuccess(evidence) : undefined;
}

/** Finds a call that the provider had only accepted, and had not decided yet. A call's `caveat` says why its response was not final. */
function misreadAsSuccess({ writes }: Evidence): FailureAdvice | undefined {
  const last = writes.findLast(({ outcome }) => outcome === 'ok');
  if (last?.caveat !== 'undecided' || isAbortOrUndo(last) || last.isPage) return undefined;
  return advise('missing/undecided', { call: last.label, reply: replyTextOf(last) });
}

function misreadBeforeDouble(evidence: Evidence): FailureAdvice | undefined {
  const [first, second] = evidence.effectiveWrites.filter(isDoOrPrepare);
  if (first === undefined || second === undefined) return undefined;
  const lookup = evidence.lookupBetween(first, second);
  const facts = { call: second.label, service: evidence.service, lookup: lookup?.label ?? '' };
  if (lookup?.caveat === 'stale') return advise('twice/search-lags', facts);
  if (first.fault === 'key-forgotten' && first.key === second.key) return advise('twice/key-forgotten', facts);

  /** After a restart the program has forgotten the first response. Only an error that the provider has stored can reach it again. */
  const wasRestarted = first.incarnation !== second.incarnation;
  if (wasRestarted && first.fault !== 'error-stored') return undefined;
  const between = evidence.callsBetween(first, second);
  /** A program that loses its key at every restart has a simpler bug, which `why-twice.ts` names. */
  const isKeyKept = !wasRestarted || between.some(({ key }) => key === first.key);
  if (first.failure === 'internal' && isKeyKept) return advise('twice/new-key-after-error', facts);
  if (between.some(({ failure }) => failure === 'key_in_use')) return advise('twice/new-key-when-busy', facts);
  return first.fault === 'pending' ? advise('twice/undecided', facts) : undefined;
}

function misreadBeforeLeak(evidence: Evidence): FailureAdvice | undefined {
  const last = evidence.writes.at(-1);
  if (last === undefined) return undefined;
  const facts = { call: last.label, reply: replyTextOf(last), service: evidence.service, said: evidence.context.said };
  if (last.failure === 'key_in_use') return advise('left/key-busy', facts);
  if (!isAbortOrUndo(last)) return last.fault === 'pending' ? advise('left/undecided', facts) : undefined;

  /** The last call was an undo, and it has not reverted the effect. */
  if (last.caveat === 'undecided') return advise('left/undo-failed-later', facts);
  if (last.failure === 'wrong_amount') return advise('left/undo-wrong-amount', facts);
  const pending = evidence.writes.find(({ fault }) => fault === 'pending');
  if (last.failure === 'wrong_state' && pending !== undefined)
    return advise('left/undecided', { ...facts, call: pending.label });

  const changes = evidence.context.events.flatMap(changesIn);
  const refund = changes.at(-1);
  if (refund?.isPart !== true || last.outcome !== 'ok') return undefined;
  const payment = changes.findLast(({ isPart }) => isPart !== true);
  return advise('left/undo-in-part', { ...facts, amount: refund.amount ?? 0, taken: payment?.amount ?? 0 });
}
