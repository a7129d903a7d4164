/**
 * Every observation of a run passes through this file. It is stored for the monitors and for the trace, may count as progress of the run, and
 * may start a time bound.
 */

import { type Composite, type Instance, NO_CHILD } from './parties.ts';
import type { Run } from './run.ts';
import { startBound } from './time-bounds.ts';

/** A *letter* is the number of an observation, without its composite, child and time. */
export function observe(run: Run, plainLetter: number, composite: Composite, child: number = NO_CHILD): void {
  const { world } = run;
  const letter = child === NO_CHILD ? plainLetter : withGroupOfChild(run, plainLetter, child);
  run.observed.add(world.observations, letter, composite.index, child);
  run.listeners.recorder?.add(letter, composite.index, child, world.now, world.cause);
  world.countObservation();
  const { isProgress, startsBound } = run.meanings.of(letter);
  if (isProgress) world.lastProgressAt = world.now;
  if (startsBound !== undefined) startBound(run, startsBound, composite, child);
}

/** Observes something that happens to a party. `lettersBySide` has the letter for each kind of party. */
export function observeAt(run: Run, { party, composite, child }: Instance, lettersBySide: Int32Array): void {
  observe(run, lettersBySide[party.side] as number, composite, child);
}

/** A plain letter is about a required child that prepares. Children of the other two groups have letters of their own. */
function withGroupOfChild({ groups, compiled }: Run, letter: number, child: number): number {
  if (groups[child] === 'preparing') return letter;
  return groups[child] === 'optional' ? compiled.aboutOptional(letter) : compiled.aboutUnprepared(letter);
}
