/**
 * This file wraps the monitors of a system as an `Observer`. It serves the systems that have one head and no log, such as
 * delegated tasks, so most of the observations that the engine could add do not exist here. A composite has its own
 * observer in `sims/systems/composite/model-checked/observer.ts`.
 */
import type { Role } from '../../model/names.ts';
import type { ObservationBody } from '../../model/observation.ts';
import type { Letter } from '../../properties/compiled/letter.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type { Alphabet } from '../run/observations/alphabet.ts';
import {
  type MonitorResult,
  NOT_OBSERVED,
  type ObservationId,
  type ObservationSource,
  type Observer,
  type RecordedObservation,
} from './observer.ts';

interface SystemObservations extends Pick<Observer, 'prologue' | 'fired'> {
  /** The observation that ends a run. */
  readonly end: ObservationId;
  /** Returns the role that a trace shows for a machine of the assembly. */
  readonly roleOf: (source: ObservationSource) => Role;
}

/**
 * `alphabet` numbers the observations of the system, which it calls letters. Its `judge` is all monitors joined into one.
 * After a step, the judge's `whole` is the new global memory, and its `child` is the new local memory.
 */
export function monitorObserver(alphabet: Alphabet, { prologue, end, roleOf, fired }: SystemObservations): Observer {
  const { judge, letters } = alphabet;

  const step = (globalMemory: number, localMemory: number, id: ObservationId): MonitorResult => {
    judge.step(globalMemory, localMemory, id, letters.all[id] as Letter);
    const { exercised, violated, unjudged } = judge.effect.sets;
    return { globalMemory: judge.whole, localMemory: judge.child, exercised, violated, unjudged };
  };

  /** The model checker has no clock, so the position of an observation is also its time. */
  const observation = (id: ObservationId, seq: number, child?: string) =>
    alphabet.observation(id, seq, seq, { act: 0, child });

  /** A transition emits the same object every time, and belongs to one machine, so the object can be the key. */
  const idsOfBodies = new Map<ObservationBody, ObservationId>();
  const emitted: Observer['emitted'] = (source, _head, body, isAboutChild) => {
    const id = idsOfBodies.get(body) ?? alphabet.letter(roleOf(source), body, isAboutChild);
    idsOfBodies.set(body, id);
    return id;
  };

  const knownCounts = new Map<string, number>();
  const countRegistrySteps = (observations: readonly RecordedObservation[]): number => {
    const key = observations.map(({ id }) => id).join();
    const count = knownCounts.get(key) ?? registrySteps(observations.map(({ id }, seq) => observation(id, seq))).length;
    knownCounts.set(key, count);
    return count;
  };

  return {
    properties: judge.monitors.map(({ property }) => property.id),
    initialMemory: step(0, 0, prologue).globalMemory,
    prologue,
    step,
    memories: judge,
    emitted,
    forGroup: (id) => id,
    asForeignWrite: (id) => id,
    delivered: () => [],
    fired,
    crashed: () => NOT_OBSERVED,
    restarted: () => NOT_OBSERVED,
    invoked: () => NOT_OBSERVED,
    answered: () => NOT_OBSERVED,
    ended: (globalMemory) => step(globalMemory, 0, end),
    countRegistrySteps,
    observation,
  };
}
