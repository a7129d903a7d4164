/**
 * Draws the history of one slice from a seed, before any of its calls. Situations with small amounts share a few accounts, on which state piles up.
 *
 * In the slice `time`, the situations come in three *rounds*: those that need up to an hour, up to a day, and weeks. A round opens all its situations, and then
 * lets time pass from one age to the next, so that one wait serves all keys. The hooks are restarted only late in a round, since a restart ends their timers.
 */
import * as fc from 'fast-check';
import {
  type Abilities,
  ageInSeconds,
  DIMENSIONS,
  HOLD_SECONDS,
  holdSecondsOf,
  isLarge,
  needsFillingHold,
  type Situation,
  takesMostFunds,
} from './dimensions.ts';
import { type History, type PlannedOrder, type Step, unitsOf, type Wait } from './history.ts';
import { amountOf, type DrawnAmounts, justEnoughFor, type SituationSteps, scaled, stepsOf } from './situation-steps.ts';
import { drawSituations, drawWithSeed, pairsMissingIn, type Slice } from './situations.ts';

const SHARED_ACCOUNTS = 3;
/** A second currency doubles the reads of an account, so only the shared accounts and one in so many others have one. */
const ACCOUNTS_FOR_EACH_SECOND_CURRENCY = 4;
/** Each of the many orders is for no more than this. */
const AMOUNT_OF_MANY = 1_901;
/** A timer whose delay has overflowed fires within so many seconds. */
const FRESH_SECONDS = 2;

/** Most services accept payments of 10 to 50 euros. */
const AMOUNTS: fc.Arbitrary<DrawnAmounts> = fc.record({
  odd: fc.integer({ min: 500, max: 2_499 }).map((half) => 2 * half + 1),
  round: fc.constantFrom(1_000, 2_000, 2_500, 5_000),
  aside: fc.integer({ min: 101, max: 499 }),
});

export interface DrawnHistory {
  readonly history: History;
  /** How many of the steps come before the round of weeks. */
  readonly stepsBeforeWeeks: number;
  /** Returns the pairs of values that were not reached, if these orders were not accepted. */
  pairsMissingWithout(orders: ReadonlySet<string>): readonly string[];
}

type Planned = SituationSteps & { readonly situation: Situation; readonly age: number };

/** The accounts and the orders of a history that is being drawn. */
class Books {
  readonly accounts: Record<string, number> = {};
  readonly orders: Record<string, PlannedOrder> = {};
  private readonly shared = new Map<number | 'many', string>();
  private uses = 0;
  private readonly abilities: Abilities;
  private readonly slice: Slice;

  constructor(slice: Slice, abilities: Abilities) {
    this.slice = slice;
    this.abilities = abilities;
  }

  readonly addOrder = (order: PlannedOrder): string => {
    const name = `o${Object.keys(this.orders).length + 1}`;
    this.orders[name] = order;
    return name;
  };

  get accountWithManyOrders(): string {
    return this.shared.getOrInsertComputed('many', () => this.addAccount());
  }

  /** An invariant may rely on the usual funds of each balance. */
  get withSecondCurrency(): readonly string[] {
    const shared = new Set(this.shared.values());
    const isChosen = (account: string, index: number): boolean =>
      shared.has(account) || index % ACCOUNTS_FOR_EACH_SECOND_CURRENCY === 0;
    return this.abilities.hasFunds && this.abilities.hasSmallAccounts
      ? Object.keys(this.accounts).filter(isChosen)
      : [];
  }

  accountFor(situation: Situation, drawn: DrawnAmounts): string {
    const { abilities } = this;
    if (situation.holds === 'many') return this.accountWithManyOrders;
    if (situation.funds === 'just enough' && !needsFillingHold(situation, abilities)) {
      const ofNeighbours = situation.holds === 'some' ? 2 * drawn.aside : 0;
      return this.addAccount(justEnoughFor(amountOf(situation, drawn), drawn) + ofNeighbours);
    }
    /** While time passes, the orders of a shared account are open together. */
    const mayMeetOtherHolds = this.slice !== 'time' || situation.holds === 'some';
    if (!abilities.hasAccounts || takesMostFunds(situation) || !mayMeetOtherHolds) return this.addAccount();
    return this.shared.getOrInsertComputed(this.uses++ % SHARED_ACCOUNTS, () => this.addAccount());
  }

  /** No account may get more than the usual funds. */
  leaveRoomForTopUp(account: string): void {
    const { usualFunds, topUp } = this.abilities;
    const funds = this.accounts[account] ?? 0;
    if (funds > usualFunds / 2) this.accounts[account] = funds - topUp;
  }

  private addAccount(funds = this.abilities.usualFunds): string {
    const name = `a${Object.keys(this.accounts).length + 1}`;
    this.accounts[name] = funds;
    return name;
  }
}

/**
 * Returns the steps before and after all situations with many holds. One order is paid and one released before the many, which are held throughout. So keys lie
 * on the first page of a list, and on the last.
 */
function stepsAroundManyOrders(
  books: Books,
  slice: Slice,
  abilities: Abilities,
): Pick<SituationSteps, 'opening' | 'atAge' | 'needs'> {
  const { canReserve, manyOrders: count, usualFunds } = abilities;
  const amount = Math.min(AMOUNT_OF_MANY, Math.floor(usualFunds / 2 / count));
  const planned = { account: books.accountWithManyOrders, amount, seconds: holdSecondsOf('short', abilities) };
  const [paid, released, last] = [books.addOrder(planned), books.addOrder(planned), books.addOrder(planned)];
  const many = books.addOrder({ ...planned, count });
  const steps = (...all: readonly (readonly ['reserve' | 'post' | 'release' | 'audit', string])[]): readonly Step[] =>
    all.map(([name, order]) => ({ do: name, order }));
  const ending = slice === 'time' ? 'release' : 'post';
  return {
    needs: [many],
    opening: steps(
      ['reserve', paid],
      ['post', paid],
      ['reserve', released],
      ['release', released],
      [canReserve ? 'reserve' : 'post', many],
    ),
    atAge: steps(
      [ending, many],
      ['reserve', last],
      ['post', last],
      ['audit', paid],
      ['audit', released],
      ['audit', last],
    ),
  };
}

function waitUntil(age: number, { situation }: Planned, passed: number): Wait {
  if (age === 0) return { do: 'wait', seconds: FRESH_SECONDS, until: 'after the end', ofHolds: 0 };
  const isBefore = situation.age === 'before the end';
  return {
    do: 'wait',
    seconds: age - passed,
    until: isBefore ? 'before the end' : 'after the end',
    ofHolds: isBefore ? age + 1 : age - 1,
  };
}

function stepsOfRound(round: readonly Planned[]): readonly Step[] {
  /** The holds that must last until just before their end are made last and used first. */
  const isUrgent = ({ situation }: Planned): number =>
    Number(situation.age === 'before the end' && situation.state.startsWith('held'));
  const openings = round.toSorted((one, other) => isUrgent(one) - isUrgent(other)).flatMap(({ opening }) => opening);
  const inTime = round.toSorted((one, other) => one.age - other.age || isUrgent(other) - isUrgent(one));
  const stops = [...Map.groupBy(inTime, ({ age }) => age)].map(([age, group], index, all) => ({
    wait: waitUntil(age, group[0] as Planned, all[index - 1]?.[0] ?? 0),
    steps: group.flatMap(({ atAge }) => atAge),
  }));
  const withRestart = [
    stops.findLast(({ wait }) => wait.until === 'before the end'),
    stops.findLast(({ wait }) => wait.seconds > FRESH_SECONDS),
  ];
  const restart: Step = { do: 'restart' };
  return [
    ...openings,
    ...stops.flatMap((stop) => [stop.wait, ...(withRestart.includes(stop) ? [restart] : []), ...stop.steps]),
  ];
}

function roundOf({ age }: Planned): 'hour' | 'day' | 'weeks' {
  if (age <= HOLD_SECONDS.short + 1) return 'hour';
  return age <= HOLD_SECONDS['a day'] + 1 ? 'day' : 'weeks';
}

export async function drawHistory(seed: string, slice: Slice, abilities: Abilities): Promise<DrawnHistory> {
  const draw = drawWithSeed(`${seed} ${slice}`);
  const situations = await drawSituations(draw, slice, abilities);
  const amounts = await draw(AMOUNTS, situations.length);
  const books = new Books(slice, abilities);
  const hasMany = situations.some(({ holds }) => holds === 'many');
  const around = hasMany ? stepsAroundManyOrders(books, slice, abilities) : { needs: [], opening: [], atAge: [] };
  const planned = situations.map((situation, index): Planned => {
    const drawn = scaled(amounts[index] as DrawnAmounts, abilities);
    const account = books.accountFor(situation, drawn);
    if (situation.before === 'a top-up') books.leaveRoomForTopUp(account);
    const { needs, ...steps } = stepsOf(situation, drawn, { account, addOrder: books.addOrder }, abilities);
    const allNeeds = situation.holds === 'many' ? [...needs, ...around.needs] : needs;
    return { ...steps, needs: allNeeds, situation, age: ageInSeconds(situation, abilities) };
  });
  const { hour = [], day = [], weeks = [] } = Object.groupBy(planned, roundOf);
  const beforeWeeks = [
    ...around.opening,
    ...(slice === 'time'
      ? [hour, day].flatMap(stepsOfRound)
      : planned.flatMap(({ opening, atAge }) => [...opening, ...atAge])),
  ];
  const steps = [...beforeWeeks, ...stepsOfRound(weeks), ...around.atAge];
  return {
    history: { accounts: books.accounts, withSecondCurrency: books.withSecondCurrency, orders: books.orders, steps },
    stepsBeforeWeeks: weeks.length === 0 ? steps.length : beforeWeeks.length,
    pairsMissingWithout(orders) {
      const reached = planned.filter(({ needs }) => !needs.some((order) => orders.has(order)));
      return pairsMissingIn(
        reached.map(({ situation }) => situation),
        slice,
        abilities,
      );
    },
  };
}

export interface OrderSize {
  readonly funds: number;
  readonly amount: number;
  /** The funds cover no second such order. */
  readonly isScarce: boolean;
}

/** Returns an order for each amount that a new account can pay. It has ample funds if the amount is small, and otherwise just enough. */
export async function drawOrderSizes(
  seed: string,
  abilities: Pick<Abilities, 'usualFunds' | 'hasFunds' | 'hasSmallAccounts'>,
): Promise<readonly OrderSize[]> {
  const { usualFunds, hasFunds, hasSmallAccounts } = abilities;
  const names = DIMENSIONS.amount.filter((amount) => amount !== 'one more' && (hasFunds || !isLarge({ amount })));
  const amounts = await drawWithSeed(seed)(AMOUNTS, names.length);
  return names.map((name, index) => {
    const drawn = scaled(amounts[index] as DrawnAmounts, abilities);
    const [amount, isScarce] = [amountOf({ amount: name }, drawn), isLarge({ amount: name })];
    const funds = isScarce && hasSmallAccounts ? justEnoughFor(amount, drawn) : usualFunds;
    return { funds, amount: unitsOf(amount, funds), isScarce };
  });
}
