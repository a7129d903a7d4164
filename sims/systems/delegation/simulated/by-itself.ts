/** What comes by itself, with the numbers that the tables of a draft have for these events. */
import type { MachineTable } from '../../../../model/machine/table.ts';
import { BY_ITSELF, DELEGATOR, ORGANIZATION, type Side } from '../timing.ts';
import { canGetLost, isOfTheWorld } from './bad-luck.ts';
import type { Planned } from './planned.ts';

/** Comes as soon as `of` would take it. */
export interface ByItself {
  readonly of: Side;
  readonly event: number;
  /** ms. */
  readonly after: number;
  /** It does not come while this event would be taken, or -1: calls are made one after the other, recorded or not. */
  readonly first: number;
}

export const byItselfIn = (tables: readonly [MachineTable, MachineTable]): readonly ByItself[] =>
  BY_ITSELF.map(([of, event, after]) => ({
    of,
    event: tables[of].event(event),
    after,
    first: event.type === 'CALL.lands.unseen' ? tables[of].event({ type: 'CALL.lands' }) : -1,
  }));

/** An event that arrives; `own`: its place in `BY_ITSELF`, or -1. */
export interface Arrival {
  readonly own: number;
  readonly isOfTheWorld: boolean;
  readonly canGetLost: boolean;
  /** The fault that planned it, if one did. */
  readonly fault: Planned['fault'] | undefined;
}

/** By side and event. */
export type Arrivals = readonly [readonly Arrival[], readonly Arrival[]];

export function arrivalsIn(tables: readonly [MachineTable, MachineTable], planned: readonly Planned[]): Arrivals {
  function at(side: Side): readonly Arrival[] {
    const table = tables[side];
    const faultOfEvent = new Map(
      planned
        .filter((each) => each.side === side)
        .flatMap(({ fault, events }) => events.map((event) => [table.event(event), fault] as const)),
    );
    return table.events.map(({ type }, number) => ({
      own: BY_ITSELF.findIndex(([of, each]) => of === side && type === each.type),
      isOfTheWorld: isOfTheWorld(type),
      canGetLost: canGetLost(type),
      fault: faultOfEvent.get(number),
    }));
  }
  return [at(DELEGATOR), at(ORGANIZATION)];
}
