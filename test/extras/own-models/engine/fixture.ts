/** Systems for tests, and what the two halves of the open engine say of them. */

import { GENERIC_SCENARIOS } from '../../../../extras/own-models/engine/scenario.ts';
import { GenericSystem } from '../../../../extras/own-models/engine/system.ts';
import { verifyingGeneric } from '../../../../extras/own-models/engine/verification.ts';
import { readSystem, systemModel } from '../../../../extras/own-models/system/system-model.ts';
import type { SystemDefinition } from '../../../../model/system/definition.ts';
import { messages } from '../../../../model/system/messages.ts';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { Campaign } from '../../../../sims/run/campaign/campaign.ts';

export function systemOf(definition: object): GenericSystem {
  const read = readSystem(definition);
  const model = read.ok ? systemModel(read.value as SystemDefinition, 'test') : read;
  if (!model.ok) throw new Error(model.problems.map(({ pointer, reason }) => `${pointer} ${reason}`).join('\n'));
  return new GenericSystem({ name: 'test.ts', digest: '', model: model.value });
}

export const UNLIMITED = { mostStates: Number.POSITIVE_INFINITY, mostBytes: Number.POSITIVE_INFINITY };

export const verified = (definition: object, options = {}) =>
  runToCompletion(verifyingGeneric(systemOf(definition), { ...UNLIMITED, symmetry: true, ...options }));

export const verdictsOf = (definition: object, options = {}) =>
  Object.fromEntries(verified(definition, options).result.properties.map((each) => [each.property, each.verdict]));

/** The properties that some seeded run violates. */
export function simulated(definition: object, runs = 600): readonly string[] {
  const system = systemOf(definition);
  const { violations } = new Campaign(system, { act: {}, scenarios: GENERIC_SCENARIOS, seed: '1' }).block(
    0,
    runs,
    false,
  );
  return system.properties.filter((_, place) => (violations[place] ?? 0) > 0).map(({ id }) => id);
}

/** For machines without types. */
export const { send } = messages() as unknown as { send: (...given: unknown[]) => never };

export const isIn = (role: string, state: string) => (world: GlobalStateView) =>
  world[role]?.every((each) => each.matches(state)) === true;
