/**
 * The table from which all histories are drawn. A *situation* has one value of each dimension. For example, this is a situation: the post of a held order
 * for just over half of ample funds, on an account with many holds that has just had a refund, a day after the reserve, after several lookups at once.
 *
 * Most bugs need no more than two of these values, so the histories reach every *pair* of values that some possible situation has.
 */
import { DAY, HOUR, MINUTE, SECOND } from '../../harness/effects-file/lengths.ts';

/** The first value of a dimension costs the fewest calls. */
export const DIMENSIONS = {
  /** The state of the order, and the step that meets it. An `audit` repeats all calls that the kit could still make. */
  state: [
    'new: reserve',
    'new: release',
    'held: post',
    'held: release',
    'held: audit',
    'expired: post',
    'expired: release',
    'posted: refund',
    'posted: audit',
    'refunded: audit',
    'released: audit',
    'overtaken: audit',
    'refused: audit',
  ],
  amount: ['odd', 'round', 'one', 'over half', 'all', 'one more'],
  /** With `just enough`, a second such order must be refused. */
  funds: ['ample', 'just enough'],
  /** The other open holds of the account. `some` end together, and `many` are more than a page of 100. */
  holds: ['none', 'some', 'many'],
  /** The age of the key. The second and the third value are just before and just after the end of its hold. */
  age: ['fresh', 'before the end', 'after the end', 'a day', 'weeks'],
  /** The length of the hold. */
  length: ['short', 'a day', 'a week', 'weeks'],
  /** The earlier lookups of the key. Several at once warm each cache and each pooled connection. */
  lookups: ['none', 'one', 'several at once'],
  /** What the account has just had. */
  before: ['nothing', 'a refusal', 'a top-up', 'a refund'],
} as const;

export type Dimension = keyof typeof DIMENSIONS;
export type Situation = { readonly [Name in Dimension]: (typeof DIMENSIONS)[Name][number] };
export const DIMENSION_NAMES = Object.keys(DIMENSIONS) as readonly Dimension[];

/** The holds of each length are asked for so many seconds. A hold that loses its minutes, its whole days, or all beyond a week or a month, ends too early. */
export const HOLD_SECONDS: Readonly<Record<Situation['length'], number>> = {
  short: (61 * MINUTE - SECOND) / SECOND,
  'a day': (25 * HOUR + 10 * MINUTE) / SECOND,
  'a week': (8 * DAY) / SECOND,
  weeks: (32 * DAY + 10 * MINUTE) / SECOND,
};

/** What the hooks and their set-up allow. */
export interface Abilities {
  readonly canReserve: boolean;
  readonly canRefund: boolean;
  /** A ledger opens accounts at no cost. Otherwise orders come out of the user's test data or go to a sandbox, and must be few and usual. */
  readonly hasAccounts: boolean;
  /** The accounts have funds that can run out. */
  readonly hasFunds: boolean;
  /** The funds of an ample account. */
  readonly usualFunds: number;
  /** An account may be opened with less. An invariant may rely on the usual funds. */
  readonly hasSmallAccounts: boolean;
  /** The amount of a top-up, or 0 if the ledger has no `deposit`. */
  readonly topUp: number;
  /** How many holds are `many`. It is 0 if no account may have that many. */
  readonly manyOrders: number;
  /** The longest hold that the hooks accept. */
  readonly longestHoldSeconds: number;
  readonly mostAge: 'fresh' | 'a day' | 'weeks';
}

export const holdSecondsOf = (length: Situation['length'], { longestHoldSeconds }: Abilities): number =>
  Math.min(HOLD_SECONDS[length], longestHoldSeconds);

/** Returns how many seconds after its reserve the key meets its step. A second stands for "just". */
export function ageInSeconds({ age, length }: Pick<Situation, 'age' | 'length'>, abilities: Abilities): number {
  if (age === 'fresh') return 0;
  if (age === 'a day' || age === 'weeks') return HOLD_SECONDS[age] + 1;
  return holdSecondsOf(length, abilities) + (age === 'before the end' ? -1 : 1);
}

type Halves<Text> = Text extends `${infer State}: ${infer Action}` ? readonly [State, Action] : never;
type StateAndAction = Halves<Situation['state']>;

export const stateAndActionOf = ({ state }: Pick<Situation, 'state'>): StateAndAction =>
  state.split(': ') as readonly string[] as StateAndAction;

/** True if the amount is a share of the free funds, and so leaves too little for a second such order. */
export const isLarge = ({ amount }: Pick<Situation, 'amount'>): boolean =>
  amount === 'over half' || amount === 'all' || amount === 'one more';

export const takesMostFunds = (situation: Situation): boolean =>
  isLarge(situation) || situation.funds === 'just enough';

/** Returns the values of each dimension that these hooks can meet at all. */
export function valuesFor(abilities: Abilities): { readonly [Name in Dimension]: readonly Situation[Name][] } {
  const { canReserve, canRefund, hasAccounts, hasFunds, topUp, manyOrders, mostAge } = abilities;
  const hasTime = mostAge !== 'fresh';
  const isPossible: { readonly [Name in Dimension]: (value: Situation[Name], index: number) => boolean } = {
    state(state) {
      if (state.includes('refund')) return canRefund;
      /** The first post of post-only hooks counts as that of a held order. */
      if (!canReserve) return state === 'held: post' || state === 'posted: audit';
      return state === 'refused: audit' ? hasFunds : hasTime || !state.startsWith('expired');
    },
    amount: (amount) => amount === 'odd' || (isLarge({ amount }) ? hasFunds : hasAccounts),
    funds: (funds) => funds === 'ample' || hasFunds,
    holds: (holds) => holds === 'none' || (hasAccounts && (holds === 'some' ? canReserve : manyOrders > 0)),
    age: (age) =>
      age === 'fresh' || (hasTime && (age.endsWith('the end') ? canReserve : age !== 'weeks' || mostAge === age)),
    length(length, index) {
      const shorter = DIMENSIONS.length[index - 1];
      if (shorter === undefined) return true;
      return hasTime && canReserve && holdSecondsOf(length, abilities) > holdSecondsOf(shorter, abilities);
    },
    lookups: () => true,
    before: (before) =>
      ({
        nothing: true,
        'a refusal': hasFunds,
        'a top-up': hasFunds && topUp > 0,
        'a refund': hasAccounts && canRefund,
      })[before],
  };
  const possibleValuesOf = <Name extends Dimension>(name: Name): readonly Situation[Name][] =>
    (DIMENSIONS[name] as readonly string[] as readonly Situation[Name][]).filter(isPossible[name]);
  return Object.fromEntries(DIMENSION_NAMES.map((name) => [name, possibleValuesOf(name)])) as ReturnType<
    typeof valuesFor
  >;
}

/** The rules on the state, the age and the length. */
function isTimePossible(situation: Situation, abilities: Abilities): boolean {
  const [state, action] = stateAndActionOf(situation);
  const age = ageInSeconds(situation, abilities);
  const isAfterADay = age > HOLD_SECONDS['a day'] + 1;
  if (isAfterADay && abilities.mostAge !== 'weeks') return false;
  /** A service may refund only recent payments. */
  if (action === 'refund' && isAfterADay) return false;
  if (state === 'new' || (state === 'held' && !abilities.canReserve)) return age === 0;
  const hasExpired = age > holdSecondsOf(situation.length, abilities);
  return state === 'expired' ? hasExpired : state !== 'held' || !hasExpired;
}

/** Without a small account of its own, an order has just enough funds because a further hold takes the rest. No account is opened with 1. */
export const needsFillingHold = ({ funds, holds, amount }: Situation, { hasSmallAccounts }: Abilities): boolean =>
  funds === 'just enough' && (!hasSmallAccounts || holds === 'many' || amount === 'one');

/** The rules on the money. */
function isMoneyPossible(situation: Situation, abilities: Abilities): boolean {
  const { amount, funds, holds, age, before } = situation;
  const [state, action] = stateAndActionOf(situation);
  const isNeverAccepted = state === 'new' || state === 'overtaken' || (state === 'held' && !abilities.canReserve);
  if (state === 'refused' ? amount !== 'one more' : amount === 'one more' && !isNeverAccepted) return false;

  const isFilled = needsFillingHold(situation, abilities);
  if (isFilled && (holds === 'none' || age !== 'fresh' || !abilities.canReserve)) return false;

  /** Many orders are costly, so all situations with many holds share one account, whose funds must stay ample. */
  const isPaid = action === 'post' || state === 'posted' || state === 'refunded';
  if (holds === 'many' && isLarge(situation) && (isPaid || age !== 'fresh')) return false;

  /** The payment that is refunded needs free funds. */
  const leavesNothing = amount === 'all' || (amount === 'one' && funds === 'just enough');
  const isMoneyTaken = isFilled || state === 'held' || state === 'expired' || state === 'posted';
  return !(before === 'a refund' && leavesNothing && isMoneyTaken);
}

export const isPossible = (situation: Situation, abilities: Abilities): boolean =>
  isTimePossible(situation, abilities) && isMoneyPossible(situation, abilities);

/** Returns the names of the pairs of values that a situation has, such as `amount=all & age=weeks`. */
export function pairsOf(situation: Situation): readonly string[] {
  const values = DIMENSION_NAMES.map((name) => `${name}=${situation[name]}`);
  return values.flatMap((value, index) => values.slice(index + 1).map((other) => `${value} & ${other}`));
}

/**
 * A few bugs need three or four values at once: a hold is only known to have lasted if it is posted at its end, and an expired hold does harm only after a
 * sweep has freed funds that another order has taken. So some situation has each of these sets of values, if one can.
 */
export function combinationsBeyondPairs(abilities: Abilities): readonly Partial<Situation>[] {
  const { length: lengths } = valuesFor(abilities);
  const scarceFunds = abilities.hasFunds
    ? ({ amount: 'over half', funds: abilities.hasSmallAccounts ? 'just enough' : 'ample' } as const)
    : {};
  const longest = lengths.at(-1) ?? 'short';
  return [
    ...lengths.map((length) => ({ state: 'held: post', age: 'before the end', length, ...scarceFunds }) as const),
    ...(['fresh', 'a day'] as const).map(
      (age) => ({ state: 'held: post', age, length: longest, amount: 'odd' }) as const,
    ),
    ...(['expired: post', 'expired: release'] as const).map(
      (state) => ({ state, age: 'a day', length: 'short', holds: 'none', ...scarceFunds }) as const,
    ),
    { state: 'expired: release', age: 'a day', length: 'short', holds: abilities.hasAccounts ? 'some' : 'none' },
  ];
}
