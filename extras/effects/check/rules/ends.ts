/**
 * EFFECT-ENDS: the faults are over, and the program hangs, calls without end, or never reports an outcome. `history.limit` is set if the harness had to end the
 * run, because the limit on its time or on its calls was reached.
 */
import { formOf, type Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { requestsFor } from '../../../../conformance/harness/events/events.ts';
import { lastCallIfBlockedByLock } from '../../history/calls.ts';
import { isOutcomeStillUnknown, type RunHistory } from '../../history/history.ts';
import type { Rule, RuleViolation } from '../rule.ts';

export const ENDS: Rule = {
  statement: 'Once the faults are over, the program comes to an outcome.',
  cases: () => [null],
  check({ spec, history }) {
    if (formOf(spec) === 'script') return scriptWithoutOutcome(history);
    if (history.limit === undefined) return requestsLockedOut(spec, history);
    return [
      { name: null, text: history.limit.kind === 'time' ? 'the server hangs' : 'the server never comes to an answer' },
    ];
  },
};

/** Finds a script whose outcome stayed unknown. Without faults, such a script violates EFFECT-WORKS instead. */
function scriptWithoutOutcome({ operations, isFaultless, limit }: RunHistory): readonly RuleViolation[] {
  if (isFaultless || !operations.some(({ outcome }) => outcome === 'unknown')) return [];
  return [{ name: null, text: limit?.kind === 'time' ? 'the program hangs' : 'the program never comes to an outcome' }];
}

/**
 * A server may leave an outcome open for a while. With a lock in Redis that never expires, and no `recover`, it does so for ever. `lastCallIfBlockedByLock`
 * returns the command that met such a lock.
 */
function requestsLockedOut(spec: Spec, { operations, orders, events }: RunHistory): readonly RuleViolation[] {
  if (spec.recover !== undefined) return [];
  return operations.filter(isOutcomeStillUnknown).flatMap((operation) => {
    const lastRequest = requestsFor(operation.order, events).at(-1);
    const statement = lastRequest && lastCallIfBlockedByLock(events.slice(events.indexOf(lastRequest)));
    if (statement === undefined) return [];
    return {
      name: null,
      order: orders.find(({ name }) => name === operation.order),
      operation,
      text: `${operation.name} never comes to an outcome`,
      seen: { code: 'redis/lock-left', facts: { statement: statement.label } },
    };
  });
}
