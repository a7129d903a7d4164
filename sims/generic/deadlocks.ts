/**
 * Finds deadlocks among the states that a search has expanded. In an *end state*, only a fault can still happen. It is a deadlock if a party still
 * waits there, such as a client whose request was lost. The pass reuses the search's cached moves, so it computes no new reaction.
 *
 * A role's `ends` are the states in which it may rest. A move's `outcome` is undefined until it is computed, and null if the party ignores the event.
 * Its `change` says what becomes of the message in the inbox.
 */

import type { RestingStatus } from '../../model/system/model.ts';
import { ABSENT, IntMap } from '../../properties/int-tables.ts';
import { type PausableWork, PauseCounter } from '../model-checker/pace.ts';
import { CachedCondition, type PartyStates } from './conditions.ts';
import { KEEPS_INBOX } from './inboxes.ts';
import type { Move } from './moves.ts';
import { STOPPED, UP } from './nodes.ts';
import type { GenericSearch } from './search.ts';
import type { Space } from './space.ts';
import { SEND } from './tables.ts';

export interface Deadlocks {
  /** The search's number of the deadlock that is nearest to the initial state. */
  readonly nearest: number;
  /** Each role and state that waits in some deadlock, as in `worker in asking`. */
  readonly waiting: readonly string[];
}

/** How a party rests: it is `finished`, `waiting`, `idle` between tasks, or `unknown`. It is `gone` if it is not up, or has ended with an error. */
type RestOrGone = RestingStatus | 'gone';

/** What a party's own node and inbox show: it surely takes a step, it surely takes none, or that depends on the other parties. */
const [MOVES_ON, STAYS, DEPENDS] = [0, 1, 2];

/** Among the possible moves, only a timer that is not due yet has no computed outcome. That timer eventually fires, so it counts as a change. */
const changesItsParty = ({ outcome, change }: Move, node: number): boolean =>
  outcome === undefined || (outcome !== null && (outcome.node !== node || change !== KEEPS_INBOX));

export class EndStates {
  private readonly space: Space;
  private readonly partyStates: PartyStates;
  /** For each party, the condition that its role gives as `ends`. */
  private readonly conditions: readonly (CachedCondition | undefined)[];
  /** Caches `restOf`, by party and node. */
  private readonly rests: readonly (RestOrGone | undefined)[][];
  /** Caches `prospectOf`, by party, node and inbox. */
  private readonly prospects = new IntMap();

  constructor(space: Space) {
    const { tables } = space.compiled;
    const checks = space.symmetry?.checks;
    this.space = space;
    this.partyStates = new Int32Array(tables.parties.length);
    this.rests = tables.parties.map(() => []);
    this.conditions = tables.parties.map(
      ({ role, ends }, party) =>
        ends?.isProper &&
        new CachedCondition(tables, `\`ends\` of ${role}`, ends.isProper, checks?.testCondition.bind(checks), party),
    );
  }

  /** Says whether only faults can still happen. A step that a bound has cut counts as possible, so a state at the edge of the bounds is no end state. */
  isEnd(state: Int32Array): boolean {
    const parties = this.partyStates.length;
    for (let party = 0; party < parties; party++) if (this.prospectOf(party, state) === MOVES_ON) return false;
    for (let party = 0; party < parties; party++) {
      if (this.prospectOf(party, state) !== DEPENDS) continue;
      if (this.movesOf(party, state).some((move) => this.makesProgress(move, state))) return false;
    }
    return true;
  }

  /** Returns a party's moves that must eventually happen. Faults need not, and neither need a delivery if messages can be lost without a step. */
  private movesOf(party: number, state: Int32Array): readonly Move[] {
    const { moves, losesWithoutStep: impliesLoss } = this.space;
    const listing = moves.list(party, state[party] as number, state[this.partyStates.length + party] as number);
    const mayNeverHappen = ({ step }: Move): boolean => step.isFault || (impliesLoss && step.kind === 'deliver');
    return listing.moves.slice(0, listing.count).filter((move) => !mayNeverHappen(move));
  }

  private prospectOf(party: number, state: Int32Array): number {
    const node = state[party] as number;
    const inbox = state[this.partyStates.length + party] as number;
    const known = this.prospects.get(party, node, inbox);
    if (known !== ABSENT) return known;
    const moves = this.movesOf(party, state);
    const isSure = (move: Move): boolean => move.when === undefined && changesItsParty(move, node);
    const mayAct = ({ when, outcome }: Move): boolean => when !== undefined || (outcome?.ops.length ?? 0) > 0;
    /** A party that is cut off moves on, since every partition heals. */
    const isCutOff = this.space.nodes.at(party, node).side !== 0;
    const prospect = isCutOff || moves.some(isSure) ? MOVES_ON : moves.some(mayAct) ? DEPENDS : STAYS;
    return this.prospects.set(party, node, inbox, prospect);
  }

  /** Returns the parties that still wait in an end state. Idle servers count only if no party waits or has finished, as when a token is lost. */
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

  /** Returns the messages that a party lets wait. On a network that repeats, they may be mere duplicates, so none count there. */
  unreadBy(party: number, state: Int32Array): readonly number[] {
    if (this.space.compiled.model.network.repeats) return [];
    return this.space.inboxOf(state, party).messages.filter((message) => this.defers(party, state, message));
  }

  private defers(party: number, state: Int32Array, message: number): boolean {
    const { nodes, compiled } = this.space;
    const { tables } = compiled;
    return tables.defers(party, nodes.at(party, state[party] as number).state, tables.messages.at(message).event);
  }

  /** Says whether a move is enabled and has an effect. */
  private makesProgress(move: Move, state: Int32Array): boolean {
    const { step, when, outcome } = move;
    if (when !== undefined && !when.holds(this.space.partyStatesOf(state, 0, this.partyStates))) return false;
    if (changesItsParty(move, state[step.party] as number)) return true;
    const isDelivery = step.kind === 'deliver';
    const ops = outcome?.ops.filter((op) => !this.space.compiled.tables.isCallToObserver(op)) ?? [];
    return ops.some(({ kind, what }) => kind !== SEND || this.isNewToReceiver(what, state, isDelivery));
  }

  /** Says whether sending this message has an effect. Where messages stay in the inbox for ever, a response may only repeat one that was sent before. */
  private isNewToReceiver(message: number, state: Int32Array, isResponse: boolean): boolean {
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
    const partyStates = this.space.partyStatesOf(state, 0, this.partyStates);
    const view = tables.view(party, partyStates[party] as number);
    if (this.space.nodes.at(party, state[party] as number).status !== UP || view.hasFailed === true) return 'gone';
    if (this.conditions[party]?.holds(partyStates) === true) return 'finished';
    return tables.parties[party]?.ends?.restOf(view) ?? 'unknown';
  }
}

/** Returns undefined if there is no deadlock among the states that the search has expanded. */
export function* deadlocksIn({ space, visited, expanded }: GenericSearch): PausableWork<Deadlocks | undefined> {
  const { tables } = space.compiled;
  const ends = new EndStates(space);
  const pace = new PauseCounter();
  const state = new Int32Array(space.width);
  const waiting = new Set<string>();
  let nearest: number | undefined;
  for (let number = 0; number < expanded; number++) {
    if (pace.isPauseDue()) yield;
    visited.state(number, state);
    if (!ends.isEnd(state)) continue;
    for (const party of ends.waitersIn(state)) {
      const { name } = tables.view(party, space.partyStatesOf(state)[party] as number);
      waiting.add(`${tables.parties[party]?.role} in ${name}`);
      nearest ??= number;
    }
  }
  return nearest === undefined ? undefined : { nearest, waiting: [...waiting].sort() };
}
