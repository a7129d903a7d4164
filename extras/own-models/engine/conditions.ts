/** The conditions of a model, each computed once for the states of the roles that it reads. */
import { ambientProblem, watchingAmbient } from '../../../model/machine/ambient.ts';
import { nearestText } from '../../../model/nearest-name.ts';
import {
  OrderMatters,
  type PartyCondition,
  type PartyView,
  type Self,
  SystemRefused,
  type World,
} from '../../../model/system/model.ts';
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import { BY_IDENTITY } from '../system/object-identity.ts';
import type { Tables } from './tables.ts';

/** When a condition has kept so many answers, it forgets them. */
const MAX_ANSWERS = 1 << 21;
/** The answers that are computed again with Sets and keys in other orders, with the original objects, and at other times. */
const TESTS = { first: 2_000, thenEvery: 16 };
const isSampled = (count: number): boolean => count < TESTS.first || count % TESTS.thenEvery === 0;
/** So many of them are tried with all other readings, and the rest with a few. */
const THOROUGH_TESTS = 20;

/** A function with one parameter has the same answer for all parties, so they share it. */
const NO_PARTY = new Proxy({} as Self, {
  get: () => {
    throw new TypeError('only a `when` with two parameters is told its party: write (state, self) => …');
  },
});

/** Per party: twice its state, plus 1 if it is down. */
export type Standings = Int32Array;

export class CachedCondition {
  /** For messages: `the property agree`. */
  readonly name: string;
  /** The parties of the roles that it has read so far. */
  read: readonly number[] = [];
  /** The party that it is told, if any. */
  readonly party: number | undefined;
  private readonly tables: Tables;
  private readonly condition: PartyCondition;
  /** The parties by role. */
  private readonly roles = new Map<string, number[]>();
  private readonly world: World;
  /** Told of each answer that is computed. */
  private readonly onAnswer: ((condition: CachedCondition, standings: Standings, answer: boolean) => void) | undefined;
  private lists = new IntLists();
  private answers = new IntMap();
  private kept = 0;
  private orderTests = 0;
  private standIns: readonly PartyView[] = [];
  private standings: Standings = new Int32Array(0);

  constructor(
    tables: Tables,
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
          throw new TypeError(`there is no role "${role}": ${nearestText(role, roles.keys())}`);
        return this.viewsOf(parties);
      },
    });
  }

  holds(standings: Standings): boolean {
    const known = this.recall(standings);
    return known === ABSENT ? this.learn(standings) : known === 1;
  }

  private learn(standings: Standings): boolean {
    const { read } = this;
    const isTested = isSampled(this.kept);
    const answer = isTested ? this.tested(standings) : this.compute(standings);
    this.testOrders(standings, answer);
    if (isTested) this.testIdentity(standings, answer);
    this.onAnswer?.(this, standings, answer);
    if (read !== this.read || ++this.kept >= MAX_ANSWERS)
      [this.answers, this.lists, this.kept] = [new IntMap(), new IntLists(), 0];
    this.recall(standings, Number(answer));
    return answer;
  }

  private tested(standings: Standings): boolean {
    const { value: answer, read } = watchingAmbient(() => this.compute(standings));
    const problem = ambientProblem(read, () => this.compute(standings) === answer, this.kept >= THOROUGH_TESTS);
    if (problem !== undefined) throw new SystemRefused(`${this.name}: ${problem}`);
    return answer;
  }

  /** One party at a time, since all may agree in each order, and then all of them together. */
  private testOrders(standings: Standings, answer: boolean): void {
    const views = this.read.map((party) => this.viewOf(party, standings));
    const ordered = views.filter(({ reordered }) => reordered !== undefined);
    if (ordered.length === 0 || !isSampled(this.orderTests++)) return;
    const variants = ordered.map((view) => view.reordered?.().map((context) => ({ ...view, context })) ?? []);
    const together = variants.length > 1 ? [variants.flatMap((own) => own.slice(0, 1))] : [];
    for (const standIns of [...variants.flat().map((view) => [view]), ...together])
      if (this.computeWith(standIns, standings) !== answer) throw new OrderMatters(this.name);
  }

  private testIdentity(standings: Standings, answer: boolean): void {
    const views = this.read.map((party) => this.viewOf(party, standings));
    const standIns = views.flatMap((view) => (view.originals ? { ...view, context: view.originals() } : []));
    if (standIns.length === 0 || this.computeWith(standIns, standings) === answer) return;
    /** The originals also have the order in which they were filled, so that has to be ruled out first. */
    if (views.some(({ reordered }) => reordered !== undefined)) throw new OrderMatters(this.name);
    throw new SystemRefused(`${this.name}: ${BY_IDENTITY}`);
  }

  private computeWith(standIns: readonly PartyView[], standings: Standings): boolean {
    this.standIns = standIns;
    const answer = this.compute(standings);
    this.standIns = [];
    return answer;
  }

  compute(standings: Standings, party = this.party): boolean {
    this.standings = standings;
    let problem: string;
    try {
      const answer: unknown = this.condition(this.world, party === undefined ? NO_PARTY : this.selfOf(party));
      if (typeof answer === 'boolean') return answer;
      problem = `returns ${String(answer)}, and not true or false`;
    } catch (error) {
      problem = `throws: ${error instanceof Error ? error.message : String(error)}`;
    }
    throw new SystemRefused(`${this.name} ${problem}\n  where ${this.stateText(standings)}`);
  }

  /** The states of the parties that it reads here, whatever it has read elsewhere. */
  stateText(standings: Standings): string {
    const { tables } = this;
    const parties = this.read.length > 0 ? this.read : [...tables.parties.keys()];
    const textOf = (party: number): string => {
      const standing = standings[party] as number;
      return `${tables.idOf(party)} is ${(standing & 1) === 1 ? 'down, ' : ''}${tables.stateText(party, standing >> 1)}`;
    };
    return parties.map(textOf).join('; ');
  }

  /** The same condition, which has read nothing yet. */
  fresh(): CachedCondition {
    return new CachedCondition(this.tables, this.name, this.condition, undefined, this.party);
  }

  /** Gets or sets an answer. Up to nine small standings are their own key; others are numbered as a list. */
  private recall(standings: Standings, answer = ABSENT): number {
    const { read, answers } = this;
    let a = 0;
    let b = 0;
    let c = 0;
    let all = read.length > 9 ? -1 : 0;
    for (let index = 0; index < read.length; index++) {
      const standing = standings[read[index] as number] as number;
      const shifted = (a << 10) | standing;
      a = b;
      b = c;
      c = shifted;
      all |= standing;
    }
    if (all >>> 10 !== 0) {
      for (const party of read) this.lists.add(standings[party] as number);
      [a, b, c] = [-1, 0, this.lists.number()];
    }
    return answer === ABSENT ? answers.get(a, b, c) : answers.set(a, b, c, answer);
  }

  private viewOf(party: number, standings: Standings): PartyView {
    const view = this.tables.view(party, standings[party] as number);
    return view.isUp && view.started !== undefined ? { ...view.started(), id: view.id, isUp: true } : view;
  }

  private selfOf(party: number): Self {
    const peers = this.roles.get(this.tables.parties[party]?.role as string) as readonly number[];
    const index = peers.indexOf(party);
    return { ...(this.viewsOf(peers)[index] as PartyView), index };
  }

  private viewsOf(parties: readonly number[]): readonly PartyView[] {
    if (!this.read.includes(parties[0] as number)) this.read = [...this.read, ...parties].sort((a, b) => a - b);
    const views = parties.map((party) => this.viewOf(party, this.standings));
    if (this.standIns.length === 0) return views;
    return views.map((view) => this.standIns.find(({ id }) => id === view.id) ?? view);
  }
}

export interface CachedClaim {
  readonly id: string;
  readonly kind: 'always' | 'sometimes' | 'leadsTo';
  /** Its place among the properties of the system, where the monitors come first. */
  readonly place: number;
  readonly holds: CachedCondition;
  readonly from: CachedCondition | undefined;
  /** Its deadline in ms. */
  readonly within: number | undefined;
  /** The observer that must be told an event for the claim to be exercised. */
  readonly exercisedBy: number | undefined;
}

/** All conditions of a model. */
export class Conditions {
  readonly within: CachedCondition | undefined;
  readonly claims: readonly CachedClaim[];
  /** By the place of the happening. */
  readonly when: readonly (CachedCondition | undefined)[];
  /** By claim: a copy of its condition, whose symmetry is not tested. */
  private outside: readonly (CachedCondition | undefined)[] | undefined;

  constructor(tables: Tables, monitors: number, onAnswer?: ConstructorParameters<typeof CachedCondition>[3]) {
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
      place: monitors + index,
      exercisedBy: claim.needsEvent === true ? tables.party(claim.observer as string) : undefined,
      holds: cached(`the property ${claim.id}`, claim.holds),
      from: claim.kind === 'leadsTo' ? cached(`the property ${claim.id}`, claim.from) : undefined,
    }));
  }

  /** The invariants that are false in a state outside `within`. One that throws there need not work there. */
  violatedOutside(standings: Standings): readonly CachedClaim[] {
    this.outside ??= this.claims.map(({ kind, holds }) => (kind === 'always' ? holds.fresh() : undefined));
    return this.claims.filter((_, index) => {
      try {
        return this.outside?.[index]?.holds(standings) === false;
      } catch (error) {
        if (error instanceof SystemRefused) return false;
        throw error;
      }
    });
  }
}
