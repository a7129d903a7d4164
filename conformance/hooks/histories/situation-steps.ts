/**
 * Turns one situation into the steps that bring it about. For example, `expired: post` with `just enough` funds and one lookup becomes:
 *
 *     opening:  reserve o1                                             on an account that has funds for one and a half such orders
 *     atAge:    reserve o2, lookup o1, post o1, lookup o1, post o2     o2 needs the funds of o1, and is posted only if it was accepted
 *
 * The wait between the two parts is shared with other situations, and so are some accounts (`draw.ts`).
 */
import { AmountScale } from '../money/scale.ts';
import {
  type Abilities,
  holdSecondsOf,
  isLarge,
  needsFillingHold,
  type Situation,
  stateAndActionOf,
  takesMostFunds,
} from './dimensions.ts';
import type { Amount, PlannedOrder, Step } from './history.ts';

/** The numbers that are drawn for one situation, since a rounding bug shows at only some amounts. */
export interface DrawnAmounts {
  readonly odd: number;
  readonly round: number;
  /** The amount of the other orders of the account. It is at most half of `odd` and of `round`. */
  readonly aside: number;
}

export interface SituationSteps {
  /** The orders that must be accepted for the situation to come about. */
  readonly needs: readonly string[];
  readonly opening: readonly Step[];
  readonly atAge: readonly Step[];
}

const AT_ONCE = { none: 1, one: 1, 'several at once': 4 } as const;
const MORE_THAN_FREE: Amount = { percentOfFree: 100, plus: 1 };
const OVER_HALF: Amount = { percentOfFree: 50, plus: 1 };

/** The steps that bring a new order into each state. */
const PATHS = {
  new: [],
  held: ['reserve'],
  expired: ['reserve'],
  refused: ['reserve'],
  posted: ['reserve', 'post'],
  refunded: ['reserve', 'post', 'refund'],
  released: ['reserve', 'release'],
  overtaken: ['release'],
} as const;

export function scaled(
  { odd, round, aside }: DrawnAmounts,
  { usualFunds }: Pick<Abilities, 'usualFunds'>,
): DrawnAmounts {
  const scale = new AmountScale(usualFunds);
  const smallest = Math.min(scale.amountFor(odd), scale.amountFor(round));
  return { odd: scale.amountFor(odd), round: scale.amountFor(round), aside: Math.min(aside, Math.ceil(smallest / 2)) };
}

export function amountOf({ amount }: Pick<Situation, 'amount'>, { odd, round, aside }: DrawnAmounts): Amount {
  const shares = {
    'over half': { percentOfFree: 50, plus: Math.ceil(aside / 10) },
    all: { percentOfFree: 100, plus: 0 },
  };
  return { odd, round, one: 1, ...shares, 'one more': MORE_THAN_FREE }[amount];
}

/** Returns the free funds that are just enough for this amount. A third of them is room for a fee. */
export const justEnoughFor = (amount: Amount, { odd }: DrawnAmounts): number =>
  typeof amount === 'number' ? Math.floor(1.5 * amount) : 2 * odd + 1;

/** Where the orders of a situation go. `addOrder` returns the name of the new order. */
export interface Place {
  readonly account: string;
  addOrder(order: PlannedOrder): string;
}

export function stepsOf(situation: Situation, drawn: DrawnAmounts, place: Place, abilities: Abilities): SituationSteps {
  const { account, addOrder } = place;
  const { canReserve } = abilities;
  const [state, action] = stateAndActionOf(situation);
  const amount = amountOf(situation, drawn);
  const order = addOrder({ account, amount, seconds: holdSecondsOf(situation.length, abilities) });
  const otherOrder = (ofOther: Amount): string =>
    addOrder({ account, amount: ofOther, seconds: holdSecondsOf('short', abilities) });
  const calls = (key: string, ...names: readonly Extract<Step, { order: string }>['do'][]): readonly Step[] =>
    names.flatMap((name): Step | [] => {
      if (name === 'lookup') return { do: name, order: key, atOnce: AT_ONCE[situation.lookups] };
      return canReserve || (name !== 'reserve' && name !== 'release') ? { do: name, order: key } : [];
    });

  /** The earlier lookups come just before the order ends, when a cache would still have them. The lookup after a post shows such a stale entry. */
  const lookups = situation.lookups === 'none' ? [] : calls(order, 'lookup');
  const ownSteps = (name: (typeof PATHS)[keyof typeof PATHS][number] | typeof action): readonly Step[] => {
    if (name === 'post') return [...lookups, ...calls(order, 'post', 'lookup')];
    const isEnd = name === 'release' || (name === 'reserve' && situation.amount === 'one more');
    return [...(isEnd ? lookups : []), ...calls(order, name)];
  };

  const neighbours = situation.holds === 'some' ? [otherOrder(drawn.aside), otherOrder(drawn.aside)] : [];
  if (needsFillingHold(situation, abilities))
    neighbours.push(otherOrder({ percentOfFree: 100, plus: -justEnoughFor(amount, drawn) }));

  /** A rival needs the funds of the order. It may get those only if the hold has expired. */
  const keepsFunds = state === 'held' || state === 'expired' || state === 'posted';
  const hasRival = keepsFunds && canReserve && takesMostFunds(situation);
  const rivals = hasRival ? [otherOrder(state === 'expired' ? OVER_HALF : MORE_THAN_FREE)] : [];

  const refunded = situation.before === 'a refund' ? [otherOrder(drawn.aside)] : [];
  const refused = situation.before === 'a refusal' ? [otherOrder(MORE_THAN_FREE)] : [];
  const topUp: readonly Step[] = situation.before === 'a top-up' ? [{ do: 'top up', account }] : [];

  /** A large payment would use up the account that all situations with many holds share. */
  const isStillHeld = action === 'reserve' || (state === 'held' && action === 'audit');
  const ending = situation.holds === 'many' && isLarge(situation) ? 'release' : 'post';
  return {
    needs: [order, ...neighbours, ...refunded],
    opening: [...neighbours.flatMap((each) => calls(each, 'reserve')), ...PATHS[state].flatMap(ownSteps)],
    atAge: [
      ...refunded.flatMap((each) => calls(each, 'reserve', 'post')),
      ...rivals.flatMap((each) => calls(each, 'reserve')),
      ...refused.flatMap((each) => calls(each, canReserve ? 'reserve' : 'post')),
      ...refunded.flatMap((each) => calls(each, 'refund')),
      ...topUp,
      ...ownSteps(action),
      ...(isStillHeld && situation.amount !== 'one more' ? ownSteps(ending) : []),
      ...(state === 'expired' ? rivals : []).flatMap((each) => calls(each, 'post')),
      ...neighbours.flatMap((each) => calls(each, 'release')),
    ],
  };
}
