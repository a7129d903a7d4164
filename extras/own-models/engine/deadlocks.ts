/**
 * The end states of a search in which a party still waits. In an end state nothing happens any more, unless a fault does. This is a
 * pass over the states that a search has expanded, so it computes no new reaction.
 */

import type { Rest } from '../../../model/system/model.ts';
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { Pace, type Pausing } from '../../../sims/model-checker/pace.ts';
import { CachedCondition, type Standings } from './conditions.ts';
import { KEEPS } from './inboxes.ts';
import type { Move } from './moves.ts';
import { STOPPED, UP } from './nodes.ts';
import type { Search } from './search.ts';
import type { Space } from './space.ts';
import { SEND } from './tables.ts';

export interface Deadlocks {
  /** The number of the nearest one among the states of the search. */
  readonly nearest: number;
  /** Each role and state that waits in one of them, as `worker in asking`. */
  readonly waiting: readonly string[];
}

/** A party that has stopped for good or with an error neither waits nor has finished. */
type RestOrGone = Rest | 'gone';

/** What a party with one node and one inbox does: it surely takes a step, it surely takes none, or that depends on the others. */
const [MOVES_ON, STAYS, DEPENDS] = [0, 1, 2];

/** Of the moves that are possible, only a timer that is not due yet has no outcome so far. It fires in the end. */
const changesItsParty = ({ outcome, change }: Move, node: number): boolean =>
  outcome === undefined || (outcome !== null && (outcome.node !== node || change !== KEEPS));

export class EndStates {
  private readonly space: Space;
  private readonly standings: Standings;
  /** By party: the condition that its role gives as `ends`. */
  private readonly conditions: readonly (CachedCondition | undefined)[];
  /** By party and node. */
  private readonly rests: readonly (RestOrGone | undefined)[][];
  /** By party, node and inbox. */
  private readonly prospects = new IntMap();

  constructor(space: Space) {
    const { tables } = space.compiled;
    const checks = space.symmetry?.checks;
    this.space = space;
    this.standings = new Int32Array(tables.parties.length);
    this.rests = tables.parties.map(() => []);
    this.conditions = tables.parties.map(
      ({ role, ends }, party) =>
        ends?.isProper &&
        new CachedCondition(tables, `\`ends\` of ${role}`, ends.isProper, checks?.testCondition.bind(checks), party),
    );
  }

  /** Steps that a bound has cut count as possible, so a state at the edge of the bounds is no end state. */
  isEnd(state: Int32Array): boolean {
    const parties = this.standings.length;
    for (let party = 0; party < parties; party++) if (this.prospectOf(party, state) === MOVES_ON) return false;
    for (let party = 0; party < parties; party++) {
      if (this.prospectOf(party, state) !== DEPENDS) continue;
      if (this.movesOf(party, state).some((move) => this.isOwed(move, state))) return false;
    }
    return true;
  }

  /** The moves of a party that are no faults. Where a message may be lost without a step, its arrival is not owed either. */
  private movesOf(party: number, state: Int32Array): readonly Move[] {
    const { moves, impliesLoss } = this.space;
    const listing = moves.list(party, state[party] as number, state[this.standings.length + party] as number);
    const mayNeverHappen = ({ step }: Move): boolean => step.isFault || (impliesLoss && step.kind === 'deliver');
    return listing.moves.slice(0, listing.count).filter((move) => !mayNeverHappen(move));
  }

  private prospectOf(party: number, state: Int32Array): number {
    const node = state[party] as number;
    const inbox = state[this.standings.length + party] as number;
    const known = this.prospects.get(party, node, inbox);
    if (known !== ABSENT) return known;
    const moves = this.movesOf(party, state);
    const isSure = (move: Move): boolean => move.when === undefined && changesItsParty(move, node);
    const mayAct = ({ when, outcome }: Move): boolean => when !== undefined || (outcome?.ops.length ?? 0) > 0;
    /** A partition heals. */
    const isCutOff = this.space.nodes.at(party, node).side !== 0;
    const prospect = isCutOff || moves.some(isSure) ? MOVES_ON : moves.some(mayAct) ? DEPENDS : STAYS;
    return this.prospects.set(party, node, inbox, prospect);
  }

  /** The parties that still wait in an end state. Idle servers do so only if no party has finished, as when a token is lost. */
  waitersIn(state: Int32Array): readonly number[] {
    const rests = this.rests.map((_, party) => this.restOf(party, state));
    const parties = [...rests.keys()];
    const isBetweenTasks = (party: number): boolean => rests[party] === 'idle' || rests[party] === 'unknown';
    const waiters = parties.filter(
      (party) => rests[party] === 'waiting' || (isBetweenTasks(party) && this.unreadBy(party, state).length > 0),
    );
    if (waiters.length > 0 || rests.includes('finished')) return waiters;
    return parties.filter((party) => rests[party] === 'idle');
  }

  /** The messages that a party lets wait. On a network that repeats they may be mere copies, and so they do not count there. */
  unreadBy(party: number, state: Int32Array): readonly number[] {
    if (this.space.compiled.model.network.repeats) return [];
    return this.space.inboxOf(state, party).messages.filter((message) => this.defers(party, state, message));
  }

  private defers(party: number, state: Int32Array, message: number): boolean {
    const { nodes, compiled } = this.space;
    const { tables } = compiled;
    return tables.defers(party, nodes.at(party, state[party] as number).state, tables.messages.at(message).event);
  }

  /** Whether a move is possible, and does something. */
  private isOwed(move: Move, state: Int32Array): boolean {
    const { step, when, outcome } = move;
    if (when !== undefined && !when.holds(this.space.standingsOf(state, 0, this.standings))) return false;
    if (changesItsParty(move, state[step.party] as number)) return true;
    const isDelivery = step.kind === 'deliver';
    const ops = outcome?.ops.filter((op) => !this.space.compiled.tables.tellsObserver(op)) ?? [];
    return ops.some(({ kind, what }) => kind !== SEND || this.isNews(what, state, isDelivery));
  }

  /** Where messages stay for ever in place of being repeated, the response to one of them may have been sent before. */
  private isNews(message: number, state: Int32Array, isResponse: boolean): boolean {
    const { nodes, compiled } = this.space;
    const { to } = compiled.tables.messages.at(message);
    if (nodes.at(to, state[to] as number).status === STOPPED) return false;
    return !isResponse || !this.space.inboxOf(state, to).messages.includes(message);
  }

  private restOf(party: number, state: Int32Array): RestOrGone {
    const known = this.rests[party] as (RestOrGone | undefined)[];
    const node = state[party] as number;
    known[node] ??= this.newRestOf(party, state);
    return known[node];
  }

  private newRestOf(party: number, state: Int32Array): RestOrGone {
    const { tables } = this.space.compiled;
    const standings = this.space.standingsOf(state, 0, this.standings);
    const view = tables.view(party, standings[party] as number);
    if (this.space.nodes.at(party, state[party] as number).status !== UP || view.hasFailed === true) return 'gone';
    if (this.conditions[party]?.holds(standings) === true) return 'finished';
    return tables.parties[party]?.ends?.restOf(view) ?? 'unknown';
  }
}

/** It is undefined if there is no deadlock among the states that the search has expanded. */
export function* deadlocksIn({ space, visited, expanded }: Search): Pausing<Deadlocks | undefined> {
  const { tables } = space.compiled;
  const ends = new EndStates(space);
  const pace = new Pace();
  const state = new Int32Array(space.width);
  const waiting = new Set<string>();
  let nearest: number | undefined;
  for (let number = 0; number < expanded; number++) {
    if (pace.isPauseDue()) yield;
    visited.state(number, state);
    if (!ends.isEnd(state)) continue;
    for (const party of ends.waitersIn(state)) {
      const { name } = tables.view(party, space.standingsOf(state)[party] as number);
      waiting.add(`${tables.parties[party]?.role} in ${name}`);
      nearest ??= number;
    }
  }
  return nearest === undefined ? undefined : { nearest, waiting: [...waiting].sort() };
}
