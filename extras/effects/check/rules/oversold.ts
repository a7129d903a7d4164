/**
 * EFFECT-OVERSOLD: an action has succeeded for more customers than its `atMost` allows, which is 0 or 1. With 1, as for the last
 * seat, a second customer may succeed only if the first can have given the seat back in between.
 */
import type { Action, Spec } from '../../../../conformance/harness/effects-file/spec.ts';
import { type ClientOperation, hasSucceeded, precedes, type RunHistory, wasRefused } from '../../history/history.ts';
import { namesOf } from '../counting.ts';
import { actionThatMayGiveBack } from '../other-customer.ts';
import { mayBeUnpaid } from '../outcomes.ts';
import type { Rule } from '../rule.ts';

const limitedActionsOf = ({ actions }: Spec): readonly Action[] => actions.filter(({ atMost }) => atMost !== undefined);

const operationsOf = (action: Action, { operations }: RunHistory): readonly ClientOperation[] =>
  operations.filter(({ name }) => name === action.name);

export const OVERSOLD: Rule = {
  statement: 'An action never succeeds for more customers at a time than the file allows.',
  cases: (spec) => namesOf(limitedActionsOf(spec)),
  check: ({ spec, history }) =>
    limitedActionsOf(spec).flatMap((action) => {
      const { name, atMost } = action;
      const successes = operationsOf(action, history).filter(hasSucceeded);
      if (atMost === 0) return successes.length === 0 ? [] : [{ name, text: `${name} succeeded, and must be refused` }];
      const originals = successes.filter(({ isRepeat }) => !isRepeat);
      const pairs = originals.flatMap((one) =>
        originals.filter((other) => areHeldTogether(one, other, history)).map((other) => [one, other] as const),
      );
      if (pairs.length === 0) return [];
      const [between] = pairs.flatMap(([one, other]) => actionThatMayGiveBack(one, other, spec, history) ?? []);
      const doubt =
        between &&
        `the file does not say whether ${between.name} gives back what ${name} has taken. Name that effect under "undoes" of ${between.name} if it does, and otherwise under "leaves"`;
      return [{ name, text: `${name} succeeded for 2 customers`, ...(doubt && { doubt }) }];
    }),
  situation: {
    otherwise: 'it was never sent for more customers than may succeed',
    faults: ['followed', 'rival', 'together'],
    aroseFor({ spec, history }) {
      const customersOf = (action: Action) => new Set(operationsOf(action, history).map(({ order }) => order)).size;
      return namesOf(limitedActionsOf(spec).filter((action) => customersOf(action) > (action.atMost ?? Infinity)));
    },
  },
};

/** Whether two customers have succeeded, and neither can have given back what it got before the other came. */
const areHeldTogether = (one: ClientOperation, other: ClientOperation, history: RunHistory): boolean =>
  one.order !== other.order && !mayBeGivenBack(one, other, history) && !mayBeGivenBack(other, one, history);

/** Whether what `success` got may have expired, or may have been undone by its customer before `other` took effect. */
function mayBeGivenBack(success: ClientOperation, other: ClientOperation, history: RunHistory): boolean {
  const isTemporary = Object.values(success.claims).includes('held') || mayBeUnpaid(success, history);
  if (isTemporary && history.hasClockJumped) return true;
  const undoesSuccess = ({ claims }: ClientOperation) =>
    Object.entries(success.claims).some(([effect, state]) => state !== 'gone' && claims[effect] === 'gone');
  const mayComeBetween = (undo: ClientOperation) => !precedes(undo, success) && !precedes(other, undo);
  return history.operations.some(
    (each) => each.order === success.order && undoesSuccess(each) && !wasRefused(each) && mayComeBetween(each),
  );
}
