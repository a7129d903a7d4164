/** What the rules share that compare the count of an account with its expectation. */
import { type Effect, formOf, type Spec } from '../file/spec.ts';
import { countsOf } from '../history/counts.ts';
import { countedEffectsOf } from '../history/writers.ts';
import type { Account } from './accounts.ts';
import type { RuleViolation } from './rule.ts';

export const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

/** The counted effects that a success must have made, and a failure must not have left. */
export const requiredEffectsOf = (spec: Spec): readonly Effect[] =>
  countedEffectsOf(spec).filter(({ optional }) => optional !== true);

/** It is in a server's own records, where a missing effect is a write that was acknowledged and lost. */
export const isRecordOfServer = ({ at }: Effect, spec: Spec): boolean => at === undefined && formOf(spec) !== 'script';

/** The text gets the place of the account, where that is not plain from the effect's name. */
export function violationOf(account: Account, text: string): RuleViolation {
  const { effect, order } = account;
  const isBook = effect.place?.[0] === 'books';
  const inBooks = isBook ? 'in the books, ' : '';
  const ofOrder = order.stableName === undefined ? '' : ` (${order.stableName})`;
  return { name: effect.name, text: `${inBooks}${text}${ofOrder}`, order, account };
}

export function doubledText({ effect, changes }: Pick<Account, 'effect' | 'changes'>): string {
  const { held, stands } = countsOf(changes);
  if (held + stands < 2) return `${effect.name} was undone twice`;
  const often = held + stands === 2 ? 'twice' : `${held + stands} times`;
  return stands > 1 ? `${effect.name} took effect ${often}` : `${effect.name} was held ${often}, and a hold is left`;
}

export const missingText = ({ effect, changes, promise }: Account): string =>
  `${effect.name} ${countsOf(changes).held > 0 ? 'is only held' : 'is missing'} although ${promise}`;

export const leftText = ({ effect, changes, promise }: Account): string =>
  `${effect.name} is left ${countsOf(changes).stands > 0 ? 'standing' : 'held'} although ${promise}`;
