/**
 * Every observation of a run passes through this file. It is stored for the monitors and for the trace, may count as progress of the run, and
 * may start a time bound.
 */

import { type Composite, type Instance, NO_CHILD } from './parties.ts';
import type { CompositeRun } from './run.ts';
import { startTimeBound } from './time-bounds.ts';

/** Records the observation with this id, which stands for an observation without its composite, child and time. */
export function observe(run: CompositeRun, plainId: number, composite: Composite, child: number = NO_CHILD): void {
  const { world } = run;
  const id = child === NO_CHILD ? plainId : withGroupOfChild(run, plainId, child);
  run.observationBuffer.add(world.observations, id, composite.index, child);
  run.listeners.recorder?.add(id, composite.index, child, world.now, world.cause);
  world.countObservation();
  const { isProgress, startsBound } = run.progressAndBounds.of(id);
  if (isProgress) world.lastProgressAt = world.now;
  if (startsBound !== undefined) startTimeBound(run, startsBound, composite, child);
}

/** Observes something that happens to a party. `idsBySide` has the observation's id for each kind of party. */
export function observeAtInstance(
  run: CompositeRun,
  { party, composite, child }: Instance,
  idsBySide: Int32Array,
): void {
  observe(run, idsBySide[party.side] as number, composite, child);
}

/** A plain id is about a required child that prepares. Children of the other two groups have ids of their own. */
function withGroupOfChild({ groups, compiled }: CompositeRun, id: number, child: number): number {
  if (groups[child] === 'preparing') return id;
  return groups[child] === 'optional' ? compiled.idAboutOptionalChild(id) : compiled.idAboutPostOnlyChild(id);
}
