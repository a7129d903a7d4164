/**
 * Evaluates and caches a model's conditions: the user's functions of the parties' states, such as invariants, `when` and `within`. An answer is
 * cached by the states of only those parties that the condition has read so far. That is sound only for a pure function, so a sample of the answers
 * is computed again, to detect a dependence on the clock, on chance, on object identity, or on the order of Sets and keys.
 *
 * A party's view offers `reordered`, which gives its context in other orders of Sets and keys, and `started`, which gives the view after a start that
 * is still to come. `watchingClockAndRandom` reports whether a function has read the clock or chance, and `clockOrRandomProblem` runs it again with other
 * readings.
 */
import { clockOrRandomProblem, watchingClockAndRandom } from '../../model/machine/ambient.ts';
import { nearestNameAdvice } from '../../model/nearest-name.ts';
import { IDENTITY_COMPARISON_TEXT } from '../../model/system/compiler/object-identity.ts';
import {
  type GlobalStateView,
  OrderMatters,
  type PartyCondition,
  type PartyView,
  type Self,
  SystemRefused,
} from '../../model/system/model.ts';
import { ABSENT, IntLists, IntMap } from '../../properties/int-tables.ts';
import type { ModelTables } from './tables.ts';

/** A condition empties its cache when it holds this many answers. */
const MAX_ANSWERS = 1 << 21;
/** The first 2,000 answers are tested for purity, and after that every 16th. */
const TESTS = { first: 2_000, thenEvery: 16 };
const isSampled = (count: number): boolean => count < TESTS.first || count % TESTS.thenEvery === 0;
/** This many answers are tested with all substitute values of the clock and of chance, and later ones with only a few. */
const THOROUGH_TESTS = 20;

/** Stands in for `self` in a condition with one parameter. All parties share the answers of such a condition, so reading `self` is an error. */
const NO_PARTY = new Proxy({} as Self, {
  get: () => {
    throw new TypeError('only a `when` with two parameters is told its party: write (state, self) => …');
  },
});

/** One integer for each party: twice the number of its machine's state, plus 1 if the party is down. */
export type PartyStates = Int32Array;

export class CachedCondition {
  /** Names the condition in error messages, as in `the property agree`. */
  readonly name: string;
  /** The parties of the roles that the condition has read so far. The array is replaced when it grows, so callers can compare it by identity. */
  read: readonly number[] = [];
  /** The party that the condition gets as `self`, if any. */
  readonly party: number | undefined;
  private readonly tables: ModelTables;
  private readonly condition: PartyCondition;
  /** The parties by role. */
  private readonly roles = new Map<string, number[]>();
  private readonly world: GlobalStateView;
  /** Is called with each newly computed answer. A search uses it to test symmetry. */
  private readonly onAnswer:
    | ((condition: CachedCondition, partyStates: PartyStates, answer: boolean) => void)
    | undefined;
  private lists = new IntLists();
  private answers = new IntMap();
  private cachedCount = 0;
  private orderTests = 0;
  /** During a purity test, these views replace the real views of the same parties. */
  private standIns: readonly PartyView[] = [];
  private partyStates: PartyStates = new Int32Array(0);

  constructor(
    tables: ModelTables,
    name: string,
    condition: PartyCondition,
    onAnswer?: CachedCondition['onAnswer'],
    party?: number,
  ) {
    this.party = party;
    this.tables = tables;
    this.name = name;
    this.condition = condition;
    this.onAnswer = onAnswer;
    const { roles } = this;
    for (const [each, { role }] of tables.parties.entries()) roles.set(role, [...(roles.get(role) ?? []), each]);
    this.world = new Proxy(Object.fromEntries(tables.actors.map(({ role }) => [role, []])), {
      get: (_, role) => {
        if (typeof role === 'symbol') return undefined;
        const parties = roles.get(role);
        if (parties === undefined)
          throw new TypeError(`there is no role "${role}": ${nearestNameAdvice(role, roles.keys())}`);
        return this.viewsOf(parties);
      },
    });
  }

  holds(partyStates: PartyStates): boolean {
    const known = this.accessCache(partyStates);
    return known === ABSENT ? this.computeAndCache(partyStates) : known === 1;
  }

  private computeAndCache(partyStates: PartyStates): boolean {
    const { read } = this;
    const isTested = isSampled(this.cachedCount);
    const answer = isTested ? this.computeAndTestPurity(partyStates) : this.compute(partyStates);
    this.testOrders(partyStates, answer);
    if (isTested) this.testIdentity(partyStates, answer);
    this.onAnswer?.(this, partyStates, answer);
    if (read !== this.read || ++this.cachedCount >= MAX_ANSWERS)
      [this.answers, this.lists, this.cachedCount] = [new IntMap(), new IntLists(), 0];
    this.accessCache(partyStates, Number(answer));
    return answer;
  }

  private computeAndTestPurity(partyStates: PartyStates): boolean {
    const { value: answer, read } = watchingClockAndRandom(() => this.compute(partyStates));
    const problem = clockOrRandomProblem(
      read,
      () => this.compute(partyStates) === answer,
      this.cachedCount >= THOROUGH_TESTS,
    );
    if (problem !== undefined) throw new SystemRefused(`${this.name}: ${problem}`);
    return answer;
  }

  /** Throws if the answer depends on the order of Sets or keys. Parties are reordered singly, since reordering all alike may hide that, and then together. */
  private testOrders(partyStates: PartyStates, answer: boolean): void {
    const views = this.read.map((party) => this.viewOf(party, partyStates));
    const ordered = views.filter(({ reordered }) => reordered !== undefined);
    if (ordered.length === 0 || !isSampled(this.orderTests++)) return;
    const variants = ordered.map((view) => view.reordered?.().map((context) => ({ ...view, context })) ?? []);
    const together = variants.length > 1 ? [variants.flatMap((own) => own.slice(0, 1))] : [];
    for (const standIns of [...variants.flat().map((view) => [view]), ...together])
      if (this.computeWith(standIns, partyStates) !== answer) throw new OrderMatters(this.name);
  }

  /** Throws if the answer differs on the objects that the machine has made (`originals`), of which a stored state holds copies. */
  private testIdentity(partyStates: PartyStates, answer: boolean): void {
    const views = this.read.map((party) => this.viewOf(party, partyStates));
    const standIns = views.flatMap((view) => (view.originals ? { ...view, context: view.originals() } : []));
    if (standIns.length === 0 || this.computeWith(standIns, partyStates) === answer) return;
    /** The originals also keep their insertion order, so a dependence on order has to be ruled out before identity is blamed. */
    if (views.some(({ reordered }) => reordered !== undefined)) throw new OrderMatters(this.name);
    throw new SystemRefused(`${this.name}: ${IDENTITY_COMPARISON_TEXT}`);
  }

  private computeWith(standIns: readonly PartyView[], partyStates: PartyStates): boolean {
    this.standIns = standIns;
    const answer = this.compute(partyStates);
    this.standIns = [];
    return answer;
  }

  /** Calls the user's function without the cache. Throws `SystemRefused` unless the function returns a boolean. */
  compute(partyStates: PartyStates, party = this.party): boolean {
    this.partyStates = partyStates;
    let problem: string;
    try {
      const answer: unknown = this.condition(this.world, party === undefined ? NO_PARTY : this.selfOf(party));
      if (typeof answer === 'boolean') return answer;
      problem = `returns ${String(answer)}, and not true or false`;
    } catch (error) {
      problem = `throws: ${error instanceof Error ? error.message : String(error)}`;
    }
    throw new SystemRefused(`${this.name} ${problem}\n  where ${this.stateText(partyStates)}`);
  }

  /** Describes the states of the parties that the condition has read so far, or of all parties if it has read none. */
  stateText(partyStates: PartyStates): string {
    const { tables } = this;
    const parties = this.read.length > 0 ? this.read : [...tables.parties.keys()];
    const textOf = (party: number): string => {
      const partyState = partyStates[party] as number;
      return `${tables.idOf(party)} is ${(partyState & 1) === 1 ? 'down, ' : ''}${tables.stateText(party, partyState >> 1)}`;
    };
    return parties.map(textOf).join('; ');
  }

  /** Returns a copy that has read nothing yet, has an empty cache, and has no `onAnswer`. */
  fresh(): CachedCondition {
    return new CachedCondition(this.tables, this.name, this.condition, undefined, this.party);
  }

  /**
   * Reads the cached answer, or writes `answer` if one is given. The key is three integers. Up to nine party states below 1,024 are packed into them,
   * 10 bits each. Any other list of states is interned, and its number is the key.
   */
  private accessCache(partyStates: PartyStates, answer = ABSENT): number {
    const { read, answers } = this;
    let a = 0;
    let b = 0;
    let c = 0;
    let all = read.length > 9 ? -1 : 0;
    for (let index = 0; index < read.length; index++) {
      const partyState = partyStates[read[index] as number] as number;
      const shifted = (a << 10) | partyState;
      a = b;
      b = c;
      c = shifted;
      all |= partyState;
    }
    if (all >>> 10 !== 0) {
      for (const party of read) this.lists.add(partyStates[party] as number);
      [a, b, c] = [-1, 0, this.lists.number()];
    }
    return answer === ABSENT ? answers.get(a, b, c) : answers.set(a, b, c, answer);
  }

  private viewOf(party: number, partyStates: PartyStates): PartyView {
    const view = this.tables.view(party, partyStates[party] as number);
    return view.isUp && view.started !== undefined ? { ...view.started(), id: view.id, isUp: true } : view;
  }

  private selfOf(party: number): Self {
    const peers = this.roles.get(this.tables.parties[party]?.role as string) as readonly number[];
    const index = peers.indexOf(party);
    return { ...(this.viewsOf(peers)[index] as PartyView), index };
  }

  private viewsOf(parties: readonly number[]): readonly PartyView[] {
    if (!this.read.includes(parties[0] as number)) this.read = [...this.read, ...parties].sort((a, b) => a - b);
    const views = parties.map((party) => this.viewOf(party, this.partyStates));
    if (this.standIns.length === 0) return views;
    return views.map((view) => this.standIns.find(({ id }) => id === view.id) ?? view);
  }
}

/** A property of the model, with cached conditions. Only a `leadsTo` has `from`: once `from` holds, `holds` must eventually hold. */
export interface CachedClaim {
  readonly id: string;
  readonly kind: 'always' | 'sometimes' | 'leadsTo';
  /** The claim's index in `CompiledModel.properties`, where the monitors come first. */
  readonly propertyIndex: number;
  readonly holds: CachedCondition;
  readonly from: CachedCondition | undefined;
  /** The deadline of a `leadsTo`, in ms. */
  readonly within: number | undefined;
  /** The observer that must receive an event for the claim to count as exercised. */
  readonly exercisedBy: number | undefined;
}

/** Holds all conditions of a model: its bound `within`, its claims, and the `when` of its internal events. */
export class Conditions {
  readonly within: CachedCondition | undefined;
  readonly claims: readonly CachedClaim[];
  /** The `when` of each internal event, by the event's index in the model. */
  readonly when: readonly (CachedCondition | undefined)[];
  /** For each invariant, a separate copy of its condition for states outside `within`, where symmetry is not tested. */
  private outside: readonly (CachedCondition | undefined)[] | undefined;

  constructor(tables: ModelTables, monitors: number, onAnswer?: ConstructorParameters<typeof CachedCondition>[3]) {
    const { within, claims, happenings } = tables.model;
    const known = new Map<PartyCondition, CachedCondition>();
    const cached = (name: string, condition: PartyCondition): CachedCondition => {
      if (!known.has(condition)) known.set(condition, new CachedCondition(tables, name, condition, onAnswer));
      return known.get(condition) as CachedCondition;
    };
    this.within = within && cached('`within`', within);
    this.when = happenings.map(({ name, when, party }) => {
      if (when === undefined) return undefined;
      const called = `the condition of ${name}`;
      if (when.length === 1) return cached(called, when);
      return new CachedCondition(tables, called, when, onAnswer, tables.party(party));
    });
    this.claims = claims.map((claim, index) => ({
      id: claim.id,
      kind: claim.kind,
      within: claim.kind === 'leadsTo' ? claim.within : undefined,
      propertyIndex: monitors + index,
      exercisedBy: claim.needsEvent === true ? tables.party(claim.observer as string) : undefined,
      holds: cached(`the property ${claim.id}`, claim.holds),
      from: claim.kind === 'leadsTo' ? cached(`the property ${claim.id}`, claim.from) : undefined,
    }));
  }

  /** Returns the invariants that are false in a state outside `within`. An invariant that throws there is ignored, since it need not work there. */
  violatedOutside(partyStates: PartyStates): readonly CachedClaim[] {
    this.outside ??= this.claims.map(({ kind, holds }) => (kind === 'always' ? holds.fresh() : undefined));
    return this.claims.filter((_, index) => {
      try {
        return this.outside?.[index]?.holds(partyStates) === false;
      } catch (error) {
        if (error instanceof SystemRefused) return false;
        throw error;
      }
    });
  }
}
