/**
 * Notes, while `state-graph.ts` searches a system, where a bound of the model keeps a step from happening: `within`, an event's `when`, or a guard.
 * For example, a guard `sent < 2` holds back a client's third request. A real program could go on there, so the report lists each such place as not
 * tested.
 *
 * `within` is the author's condition that bounds a search. The model's `happenings` are its internal events, which no party sends. A `row` is the
 * engine's cached reaction of a party to an event in one state.
 */

import type { Handling } from '../../../model/system/compiler/active-handlers.ts';
import type { InternalEvent, PartyEvent } from '../../../model/system/model.ts';
import type { PartyStates } from '../../../sims/generic/conditions.ts';
import type { Space } from '../../../sims/generic/space.ts';
import type { GenericStep } from '../../../sims/generic/steps.ts';
import type { ModelTables, ReactionRow } from '../../../sims/generic/tables.ts';

/** An event of a role that is held back in some state. */
export interface HeldBackEvent {
  readonly by: 'when' | 'guard';
  readonly role: string;
  readonly type: string;
  /** The first such state, as in `client 1 is waiting {sent: 2}`. */
  readonly example: string;
}

export type HandlingOf = (role: string, value: unknown, eventType: string) => Handling;

/** A spontaneous event or a fault that a role lists. */
interface OwnEvent {
  /** The event's index among the model's internal events. */
  readonly index: number;
  readonly party: number;
  readonly role: string;
  readonly event: PartyEvent;
}

/** Leaves out crashes and stops, whose `what` is a string, and the ends of promises. */
const isListed = ({ what, ends }: InternalEvent): boolean => typeof what !== 'string' && ends === undefined;
const nameOf = ({ role, event }: OwnEvent): string => `${role} ${event.type}`;

export class HeldBackEvents {
  /** The first step that `within` has cut, with the state of its party. */
  beyondWithin: string | undefined;
  private readonly space: Space;
  private readonly tables: ModelTables;
  private readonly handlingOf: HandlingOf;
  private readonly listed: readonly OwnEvent[];
  private readonly byWhen = new Map<string, HeldBackEvent>();
  /** The events whose `when` has not held anything back so far, each with the states of its party that have no handler for it. */
  private watched: readonly (OwnEvent & { readonly unhandledIn: Set<number> })[];

  constructor(space: Space, handlingOf: HandlingOf) {
    const { tables } = space.compiled;
    this.space = space;
    this.tables = tables;
    this.handlingOf = handlingOf;
    this.listed = tables.model.happenings.flatMap((happening, index) => {
      const party = tables.party(happening.party);
      const role = tables.parties[party]?.role as string;
      return isListed(happening) ? { index, party, role, event: happening.what as PartyEvent } : [];
    });
    this.watched = this.listed
      .filter(({ index }) => space.conditions.when[index] !== undefined)
      .map((each) => ({ ...each, unhandledIn: new Set() }));
  }

  noteBeyondWithin({ name, party }: GenericStep, partyStates: PartyStates): void {
    if (this.beyondWithin !== undefined) return;
    const place = party < 0 ? '' : ` where ${this.placeText(party, (partyStates[party] as number) >> 1)}`;
    this.beyondWithin = `"${name}"${place}`;
  }

  /** Must be called for each state that is expanded. An entry of `partyStates` is twice the party's state, plus 1 if it is down. */
  noteConditions(partyStates: PartyStates): void {
    for (const own of this.watched) {
      const partyState = partyStates[own.party] as number;
      const state = partyState >> 1;
      const isDown = (partyState & 1) === 1;
      if (isDown || own.unhandledIn.has(state) || this.space.conditions.when[own.index]?.holds(partyStates)) continue;
      if (this.handlingAt(own, state) === 'none') {
        own.unhandledIn.add(state);
        continue;
      }
      if (!this.byWhen.has(nameOf(own))) this.byWhen.set(nameOf(own), this.heldAt('when', own, state));
      this.watched = this.watched.filter((each) => nameOf(each) !== nameOf(own));
    }
  }

  all(): readonly HeldBackEvent[] {
    const byGuard = new Map<string, HeldBackEvent>();
    for (const own of this.listed) {
      const state = byGuard.has(nameOf(own)) ? undefined : this.stateThatEnds(own);
      if (state !== undefined) byGuard.set(nameOf(own), this.heldAt('guard', own, state));
    }
    return [...this.byWhen.values(), ...byGuard.values()];
  }

  /**
   * Returns a state in which a guard disables an event that the party has taken before. A guard that only makes an event wait for its first time,
   * such as for all votes, bounds nothing.
   */
  private stateThatEnds(own: OwnEvent): number | undefined {
    const event = this.tables.event(own.event);
    const rows = this.tables.rows.filter(({ party }) => party === own.party);
    const ofEvent = rows.filter((row) => row.event === event);
    const disabled = ofEvent.filter(({ isIgnored, state }) => isIgnored && this.handlingAt(own, state) === 'guarded');
    if (disabled.length === 0) return undefined;
    const later = statesAfter(
      ofEvent.filter(({ isIgnored }) => !isIgnored),
      rows,
    );
    return disabled.find(({ state }) => later.has(state))?.state;
  }

  private handlingAt({ party, role, event }: OwnEvent, state: number): Handling {
    return this.handlingOf(role, this.tables.view(party, state << 1).value, event.type);
  }

  private heldAt(by: HeldBackEvent['by'], { party, role, event }: OwnEvent, state: number): HeldBackEvent {
    return { by, role, type: event.type, example: this.placeText(party, state) };
  }

  private placeText(party: number, state: number): string {
    return `${this.tables.idOf(party)} is ${this.tables.stateText(party, state)}`;
  }
}

/** Returns the states of a party that follow one of the `first` reactions, at once or by any of its `rows`. */
function statesAfter(first: readonly ReactionRow[], rows: readonly ReactionRow[]): ReadonlySet<number> {
  const successors: number[][] = [];
  for (const { state, next } of rows) {
    successors[state] ??= [];
    successors[state].push(next);
  }
  const reached = new Set(first.map(({ next }) => next));
  for (const state of reached) for (const next of successors[state] ?? []) reached.add(next);
  return reached;
}
