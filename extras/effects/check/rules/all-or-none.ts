/**
 * EFFECT-ALL-OR-NONE: of the effects that the file lists under `allOrNone`, one is applied and another is not.
 *
 * If a script handles a batch, the effects are compared order by order, by the `stableName` of the order. An effect that the script
 * makes only once for the whole run has no such name, and is compared with every order. If the `same` of two effects names the
 * order by different values, the rule is skipped, with a warning.
 *
 * In a file with `actions`, the effects are compared customer by customer.
 *
 * The branches of an XA transaction are always held to this rule. A client's retry may repair their split, but a client need not retry.
 *
 * An effect's `same` is the field by which its calls name their order. An XA transaction spans several databases, and a *branch* is its part in one of them.
 */
import { formOf } from '../../../../conformance/harness/effects-file/spec.ts';
import { splitOfXaIn } from '../../history/branches.ts';
import { countsOf } from '../../history/counts.ts';
import { isOutcomeStillUnknown, type RunHistory, wasRefused } from '../../history/history.ts';
import type { Account } from '../accounts.ts';
import type { Rule, RuleInput, RuleViolation } from '../rule.ts';

const SPLIT_TRANSACTION: RuleViolation = {
  name: 'xa-transaction',
  text: 'an XA transaction took effect at only some of its branches',
  isIndependent: true,
};

export const ALL_OR_NONE: Rule = {
  statement:
    'Of the effects that the file lists under allOrNone, or of the branches of an XA transaction, all stand or none does.',
  cases: ({ allOrNone }) => (allOrNone === undefined ? [] : [null]),
  check(input) {
    const splits = splitOfXaIn(input.history.events) === undefined ? [] : [SPLIT_TRANSACTION];
    if (!isFinished(input.history)) return splits;
    const listed = listedAccountsOf(input);
    const groups =
      formOf(input.spec) === 'script'
        ? [listed]
        : input.history.orders.map((own) => listed.filter(({ order }) => order === own));
    const violationsIn = (group: readonly Account[]) =>
      [...new Set(group.map(({ order }) => order.stableName))].flatMap((order) => violationFor(order, group) ?? []);
    return [...splits, ...groups.flatMap(violationsIn)];
  },
  situation: {
    otherwise:
      'one of its effects has no order in common with the others: let each "same" name the order by the same value',
    aroseFor: (input) => (input.spec.allOrNone !== undefined && uncomparedEffectsOf(input).length === 0 ? [null] : []),
  },
};

const listedAccountsOf = ({ spec, accounts }: RuleInput): readonly Account[] =>
  accounts.filter(({ effect }) => spec.allOrNone?.includes(effect.name));

/** Returns the effects of `allOrNone` that share no order with any other, as when one `same` is an order's id and another its number. */
export function uncomparedEffectsOf(input: RuleInput): readonly string[] {
  const listed = listedAccountsOf(input);
  const areCompared = (one: Account, other: Account) => {
    const [order, otherOrder] = [one.order.stableName, other.order.stableName];
    return order === otherOrder || order === undefined || otherOrder === undefined;
  };
  const isNeverCompared = (name: string) => {
    const own = listed.filter(({ effect }) => effect.name === name);
    const others = listed.filter(({ effect }) => effect.name !== name);
    return others.length > 0 && !own.some((one) => others.some((other) => areCompared(one, other)));
  };
  return [...new Set(listed.map(({ effect }) => effect.name))].filter(isNeverCompared);
}

/** The rule applies once every outcome is known. A program that fails even without faults breaks EFFECT-WORKS instead. */
function isFinished({ operations, isFaultless }: RunHistory): boolean {
  const failsWithoutFaults = isFaultless && operations.some(wasRefused);
  return !operations.some(isOutcomeStillUnknown) && !failsWithoutFaults;
}

function violationFor(order: string | undefined, listed: readonly Account[]): RuleViolation | undefined {
  const belongsToOrder = ({ order: { stableName } }: Account) => stableName === order || stableName === undefined;
  const together = listed.filter(belongsToOrder);
  const isApplied = ({ changes }: Account) => countsOf(changes).stands > 0;
  const applied = together.filter(isApplied);
  const missing = together.filter((account) => !isApplied(account));
  if (applied.length === 0 || missing.length === 0) return undefined;
  const names = (accounts: readonly Account[]) => accounts.map(({ effect }) => effect.name).join(' and ');
  return {
    name: null,
    text: `${names(applied)} stands without ${names(missing)}${order === undefined ? '' : ` (${order})`}`,
  };
}
