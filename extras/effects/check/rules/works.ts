/**
 * EFFECT-WORKS: the program does not succeed although no fault was injected. The search tries no faults then, and the mistake is often in the effects file. An
 * action with `"atMost": 0` must be refused, and a script's outcome `ended`, which claims no success, is accepted too.
 */
import type { Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { type ClientOperation, hasSucceeded, wasRefused } from '../../history/history.ts';
import type { Rule } from '../rule.ts';

function hasAcceptableOutcome(operation: ClientOperation, { actions }: Spec): boolean {
  const mustBeRefused = actions.some(({ name, atMost }) => name === operation.name && atMost === 0);
  /** Without faults an action stays pending only if the client has gone on to cancel it. */
  const isAccepted = hasSucceeded(operation) || operation.isPending === true;
  return isAccepted || operation.outcome === 'ended' || (mustBeRefused && wasRefused(operation));
}

export const WORKS: Rule = {
  statement: 'Without faults the program succeeds.',
  cases: () => [null],
  check({ spec, history }) {
    const failed = history.isFaultless ? history.operations.filter((each) => !hasAcceptableOutcome(each, spec)) : [];
    return failed.map((operation) => ({
      name: null,
      order: history.orders.find(({ name }) => name === operation.order),
      operation,
      text: `${operation.order === null ? 'the program' : operation.name} does not succeed even without faults`,
    }));
  },
};
