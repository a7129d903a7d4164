/**
 * This file wraps the monitors of a system as an `Observer`. It serves the systems that have one head and no log, such as
 * delegated tasks, so most of the observations that the engine could add do not exist here. A composite has its own
 * observer in `sims/systems/composite/model-checked/observer.ts`.
 */
import type { Role } from '../../model/names.ts';
import type { ObservationBody } from '../../model/observation.ts';
import type { AbstractObservation } from '../../properties/compiled/abstract-observation.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type { ObservationCodec } from '../run/observations/alphabet.ts';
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
 * `alphabet` gives each observation of the system an integer id, and has the joint monitor, which steps all monitors at once. A step of the
 * joint monitor returns nothing: it leaves the next global state, the next local state and the verdicts (`verdict`) in its fields. Those two
 * states are what an `Observer` calls the global and the local memory.
 */
export function monitorObserver(
  alphabet: ObservationCodec,
  { prologue, end, roleOf, fired }: SystemObservations,
): Observer {
  const jointMonitor = alphabet.jointMonitor;
  const observationIds = alphabet.observationIds;

  const step = (globalMemory: number, localMemory: number, id: ObservationId): MonitorResult => {
    jointMonitor.step(globalMemory, localMemory, id, observationIds.all[id] as AbstractObservation);
    const { exercised, violated, unjudged } = jointMonitor.verdict.sets;
    return {
      globalMemory: jointMonitor.nextGlobalState,
      localMemory: jointMonitor.nextLocalState,
      exercised,
      violated,
      unjudged,
    };
  };

  /** The model checker has no clock, so the position of an observation is also its time. */
  const observation = (id: ObservationId, seq: number, child?: string) =>
    alphabet.observation(id, seq, seq, { act: 0, child });

  /** A transition emits the same object every time, and belongs to one machine, so the object can be the key. */
  const idsOfBodies = new Map<ObservationBody, ObservationId>();
  const emitted: Observer['emitted'] = (source, _head, body, isAboutChild) => {
    return idsOfBodies.getOrInsertComputed(body, () => alphabet.observationId(roleOf(source), body, isAboutChild));
  };

  const knownCounts = new Map<string, number>();
  const countRegistrySteps = (observations: readonly RecordedObservation[]): number => {
    const key = observations.map(({ id }) => id).join();
    return knownCounts.getOrInsertComputed(
      key,
      () => registrySteps(observations.map(({ id }, seq) => observation(id, seq))).length,
    );
  };

  return {
    properties: jointMonitor.monitors.map(({ property }) => property.id),
    // The memory 0 is the state of the monitors before any observation.
    initialMemory: step(0, 0, prologue).globalMemory,
    prologue,
    step,
    memories: jointMonitor,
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
