/**
 * Has helpers and texts for the rules in `rules/` that count effects, and so find an effect duplicated, missing or left over. `countsOf(changes)` says how many
 * resources are left `held`, and how many are applied (`stands`). Golden reports pin the texts.
 */
import { type EffectSpec, formOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { countsOf, stateOf } from '../history/counts.ts';
import { checkedEffectsOf } from '../history/writers.ts';
import type { Account } from './accounts.ts';
import type { RuleViolation } from './rule.ts';

export const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

/** Returns the counted effects that are not `optional`: a success must make them, and a failure must not leave them. */
export const requiredEffectsOf = (spec: Spec): readonly EffectSpec[] =>
  checkedEffectsOf(spec).filter(({ optional }) => optional !== true);

/** Whether the effect is counted in a server's own book or list. If it is missing there, the server has lost a write that it acknowledged. */
export const isRecordOfServer = ({ at }: EffectSpec, spec: Spec): boolean =>
  at === undefined && formOf(spec) !== 'script';

/**
 * Makes a violation of an account. It adds to the text where the violation is, if the effect's name does not tell: "in the books, …", or the order of a batch.
 */
export function violationOf(account: Account, text: string): RuleViolation {
  const { effect, order } = account;
  const isBook = effect.place?.[0] === 'books';
  const inBooks = isBook ? 'in the books, ' : '';
  const ofOrder = order.stableName === undefined ? '' : ` (${order.stableName})`;
  return {
    name: effect.name,
    text: `${inBooks}${text}${ofOrder}`,
    harmKind: `${inBooks}${stateOf(account.changes)}`,
    order,
    account,
  };
}

/** Words a violation of SAGA-DOUBLE. If fewer than two resources are left, it is the undo that was duplicated. */
export function doubledText({ effect, changes }: Pick<Account, 'effect' | 'changes'>): string {
  const { held, stands } = countsOf(changes);
  if (held + stands < 2) return `${effect.name} was undone twice`;
  const often = held + stands === 2 ? 'twice' : `${held + stands} times`;
  return stands > 1 ? `${effect.name} took effect ${often}` : `${effect.name} was held ${often}, and a hold is left`;
}

export const missingText = ({ effect, changes, promise }: Account): string =>
  `${effect.name} ${countsOf(changes).held > 0 ? 'is only held' : 'is missing'} although ${promise}`;

export const leftOverText = ({ effect, changes, promise }: Account): string =>
  `${effect.name} is left ${countsOf(changes).stands > 0 ? 'standing' : 'held'} although ${promise}`;
