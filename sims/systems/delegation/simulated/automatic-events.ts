/**
 * An *automatic event* needs no sender. The simulator schedules it as soon as a machine would accept it, as with the end of a call or a
 * person's approval. This file looks those events up in the machines' tables, and notes what else the simulator must know of each event.
 */
import type { MachineTable } from '../../../../model/machine/table.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';
import { AUTOMATIC_EVENTS, DELEGATOR, ORGANIZATION, type TaskSide } from '../timing.ts';
import { canGetLost, happensOutsideParty } from './event-faults.ts';
import type { OutsideEvent } from './outside-events.ts';

/** The index of a machine's table is its side. */
type Tables = readonly [MachineTable, MachineTable];

export interface AutomaticEvent {
  readonly side: TaskSide;
  readonly event: MachineEvent;
  readonly delayMs: number;
  /** The event is held back while the machine would accept this other event. */
  readonly yieldsTo: MachineEvent | undefined;
}

/** Calls end one after the other, so a call that the organization has not recorded (`unseen`) has its effect (`lands`) only after the recorded one. */
export const automaticEventsOf = (tables: Tables): readonly AutomaticEvent[] =>
  AUTOMATIC_EVENTS.map(([side, event, delayMs]) => ({
    side,
    event: tables[side].event(event),
    delayMs,
    yieldsTo: event.type === 'CALL.lands.unseen' ? tables[side].event({ type: 'CALL.lands' }) : undefined,
  }));

export interface EventTraits {
  /** This is the event's index in `AUTOMATIC_EVENTS`, or -1 if it is no automatic event. */
  readonly automaticIndex: number;
  /** The event happens even while its party is down, as the end of a call does. */
  readonly happensOutsideParty: boolean;
  /** The event is a message between the organization and its own delegates. */
  readonly canGetLost: boolean;
  /** An outside event counts as an injected fault of this class. */
  readonly fault: OutsideEvent['fault'] | undefined;
}

/** The first index is the side, and the second is the number of the event in that side's table. */
export type TraitsBySide = readonly [readonly EventTraits[], readonly EventTraits[]];

export function eventTraitsOf(tables: Tables, outsideEvents: readonly OutsideEvent[]): TraitsBySide {
  function traitsAt(side: TaskSide): readonly EventTraits[] {
    const table = tables[side];
    const faultOfEvent = new Map(
      outsideEvents
        .filter((each) => each.side === side)
        .flatMap(({ fault, events }) => events.map((event) => [table.event(event), fault] as const)),
    );
    return table.events.map(({ type }, number) => ({
      automaticIndex: AUTOMATIC_EVENTS.findIndex(([itsSide, event]) => itsSide === side && event.type === type),
      happensOutsideParty: happensOutsideParty(type),
      canGetLost: canGetLost(type),
      fault: faultOfEvent.get(number),
    }));
  }
  return [traitsAt(DELEGATOR), traitsAt(ORGANIZATION)];
}
