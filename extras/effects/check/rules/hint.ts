/**
 * EFFECT-HINT: a tool of an MCP (Model Context Protocol) server states `idempotentHint`, and a repeated call of it has an effect of its own. Clients retry such
 * a tool without an idempotency key, so the hint must be true. The same account also violates SAGA-DOUBLE, but this rule is reported instead.
 */
import { formOf, type Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { type ClientOperation, operationsFor, type RunHistory, requestsOf } from '../../history/history.ts';
import { doubledText, namesOf } from '../counting.ts';
import { violatesSagaRule } from '../monitors.ts';
import type { Rule } from '../rule.ts';

/** Without a key, only the hint makes a client repeat a call. */
const reliesOnHints = ({ kind, key }: Spec): boolean => kind === 'mcp' && key === undefined;

const isRepeatedOnHint = (operation: ClientOperation, history: RunHistory): boolean =>
  operation.isHinted === true && requestsOf(operation, history).length > 1;

export const HINT: Rule = {
  statement: 'A tool that states idempotentHint has no further effect when it is called again.',
  cases(spec) {
    if (!reliesOnHints(spec)) return [];
    const served = formOf(spec) === 'actions' ? spec.actions : spec.effects.filter(({ at }) => at === undefined);
    return namesOf(served.filter(({ routes }) => routes.some(({ tool }) => tool !== undefined)));
  },
  check({ spec, history, accounts }) {
    if (!reliesOnHints(spec)) return [];
    const doubled = accounts.filter((account) => violatesSagaRule('SAGA-DOUBLE', account));
    return doubled.flatMap((account) => {
      const { order, effect } = account;
      const repeated = operationsFor(order, history).find(
        (operation) => Object.hasOwn(operation.claims, effect.name) && isRepeatedOnHint(operation, history),
      );
      if (repeated === undefined) return [];
      const text = `${doubledText(account)} although its tool states idempotentHint`;
      return [{ name: repeated.name, text, order, account }];
    });
  },
  situation: {
    otherwise: 'no tool that states idempotentHint was called again',
    faults: ['overlap', 'repeat'],
    aroseFor: ({ history }) => namesOf(history.operations.filter((each) => isRepeatedOnHint(each, history))),
  },
  reportedBefore: 'SAGA-DOUBLE',
};
