/** Systems for tests, and what the two halves of the open engine say of them. */

import { readSystem, systemModel } from '../../../model/system/compiler/system-model.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import { messages } from '../../../model/system/messages.ts';
import type { GlobalStateView } from '../../../model/system/model.ts';
import { GENERIC_SCENARIOS } from '../../../sims/generic/scenario.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';
import { verifyingGeneric } from '../../../sims/generic/verification.ts';
import { runToCompletion } from '../../../sims/model-checker/slices.ts';
import { Campaign } from '../../../sims/run/campaign/campaign.ts';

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
