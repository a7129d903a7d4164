/**
 * Counts what is left of one effect after a list of changes. An effect such as `charge` can have several resources, one for each
 * id: two charges for one order are two resources. Each resource counts with the state that its last change gave it.
 */
import type { EffectSpec } from '../../../conformance/harness/effects-file/spec.ts';
import type { EffectChange, EffectState } from '../../../conformance/harness/events/events.ts';

export interface Counts {
  /** How many resources are held. */
  readonly held: number;
  /** How many resources are applied. */
  readonly stands: number;
  /** Undos of something that was undone already. */
  readonly undoneAgain: number;
  /** Undos of something that never existed. */
  readonly phantoms: number;
}

export function countsOf(changes: readonly EffectChange[]): Counts {
  const states = new Map<string, EffectState>();
  let undoneAgain = 0;
  let phantoms = 0;
  for (const { id, to } of changes) {
    if (to === 'gone' && states.get(id) === 'gone') undoneAgain++;
    if (to === 'gone' && !states.has(id)) phantoms++;
    states.set(id, to);
  }
  const count = (state: EffectState) => [...states.values()].filter((each) => each === state).length;
  return { held: count('held'), stands: count('stands'), undoneAgain, phantoms };
}

/** The state of the effect as a whole: applied if any resource is applied, else held if any is held, and else reverted. */
export function stateOf(changes: readonly EffectChange[]): EffectState {
  const { held, stands } = countsOf(changes);
  if (stands > 0) return 'stands';
  return held > 0 ? 'held' : 'gone';
}

/** An effect with `atLeastOnce` may have duplicates. This keeps the changes of one resource, whose state is that of the whole effect. */
export function withoutAllowedCopies(
  { atLeastOnce }: EffectSpec,
  changes: readonly EffectChange[],
): readonly EffectChange[] {
  if (atLeastOnce !== true) return changes;
  const finalStateById = new Map(changes.map(({ id, to }) => [id, to]));
  const stateOfEffect = stateOf(changes);
  const keptId = [...finalStateById.keys()].find((id) => finalStateById.get(id) === stateOfEffect);
  return changes.filter(({ id }) => id === keptId);
}
