/** What a list of changes has left of one effect. */
import type { Effect } from '../file/spec.ts';
import type { Change, State } from './events.ts';

export interface Counts {
  /** How many resources are held, and how many are applied. */
  readonly held: number;
  readonly stands: number;
  /** Undos of something that was undone already. */
  readonly undoneAgain: number;
  /** Undos of something that never existed. */
  readonly phantoms: number;
}

export function countsOf(changes: readonly Change[]): Counts {
  const states = new Map<string, State>();
  let undoneAgain = 0;
  let phantoms = 0;
  for (const { id, to } of changes) {
    if (to === 'gone' && states.get(id) === 'gone') undoneAgain++;
    if (to === 'gone' && !states.has(id)) phantoms++;
    states.set(id, to);
  }
  const count = (state: State) => [...states.values()].filter((each) => each === state).length;
  return { held: count('held'), stands: count('stands'), undoneAgain, phantoms };
}

/** The furthest state that one of the resources has. */
export function stateOf(changes: readonly Change[]): State {
  const { held, stands } = countsOf(changes);
  if (stands > 0) return 'stands';
  return held > 0 ? 'held' : 'gone';
}

/** Of an effect that may happen more than once, only the resource that has got furthest counts. */
export function withoutAllowedCopies({ atLeastOnce }: Effect, changes: readonly Change[]): readonly Change[] {
  if (atLeastOnce !== true) return changes;
  const finalStates = [...new Map(changes.map(({ id, to }) => [id, to]))];
  const furthest = stateOf(changes);
  const [keptId] = finalStates.find(([, state]) => state === furthest) ?? [];
  return changes.filter(({ id }) => id === keptId);
}
