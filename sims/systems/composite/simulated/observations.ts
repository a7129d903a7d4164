/** Records what happens, for the monitors and the trace. */
import { startBound } from './bounds.ts';
import { type Composite, type Instance, NO_CHILD } from './parties.ts';
import type { Run } from './run.ts';

/** A *letter* is the number of an observation, without its composite, child and time. */
export function observe(run: Run, plainLetter: number, composite: Composite, child: number = NO_CHILD): void {
  const { world } = run;
  const letter = child === NO_CHILD ? plainLetter : withGroupOfChild(run, plainLetter, child);
  run.observed.keep(world.observations, letter, composite.index, child);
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

function withGroupOfChild({ groups, compiled }: Run, letter: number, child: number): number {
  if (groups[child] === 'preparing') return letter;
  return groups[child] === 'optional' ? compiled.aboutOptional(letter) : compiled.aboutUnprepared(letter);
}
