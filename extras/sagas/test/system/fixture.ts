/** Workflows and drafts of sagas for tests, and what falls in seeded runs of them. */

import { readFileSync } from 'node:fs';
import { SAGA_FAMILY, type SagaDraft } from '../../../../extras/sagas/model/draft.ts';
import type { WorkflowExample } from '../../../../extras/sagas/model/mutations.ts';
import { type SagaPlan, sagaPlanOf } from '../../../../extras/sagas/model/plan.ts';
import type { TimedScenario } from '../../../../extras/sagas/simulator/scenario.ts';
import { SAGA_SCENARIOS } from '../../../../extras/sagas/system/scenario.ts';
import { SagaSystem } from '../../../../extras/sagas/system/system.ts';
import { readWorkflowDocument } from '../../../../model/saga/workflow-document.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { FailingRun } from '../../../../sims/run/campaign/block-result.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';

const FOLDER = new URL('../../../../examples/workflows/', import.meta.url);

export function planOf(example: WorkflowExample): SagaPlan {
  const read = readWorkflowDocument(readFileSync(new URL(`${example}.workflow.json`, FOLDER)));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const plan = sagaPlanOf(read.value, { holdsExpire: example === 'seat-booking' });
  if (!plan.ok) throw new Error(JSON.stringify(plan.problems));
  return plan.value;
}

export function sagaDraft(name: string): SagaDraft {
  const read = SAGA_FAMILY.parse(name);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

export interface Seen {
  readonly system: SagaSystem;
  readonly violated: ReadonlyMap<PropertyId, FailingRun & { readonly scenario: TimedScenario }>;
  readonly exercised: readonly PropertyId[];
}

const AT_ONCE = 100;

/** Seeded runs until each of these properties has fallen once, or to the end. */
export function ran(draft: SagaDraft, act: SagaPlan, runs: number, until: readonly PropertyId[] = []): Seen {
  const system = new SagaSystem(draft);
  const plan = { act, scenarios: SAGA_SCENARIOS, seed: 'any seed' };
  const campaign = new Campaign(system, plan);
  const violated = new Map<PropertyId, FailingRun & { readonly scenario: TimedScenario }>();
  const exercised = new Set<PropertyId>();
  const isDone = () => until.length > 0 && until.every((id) => violated.has(id));
  for (let from = 0; from < runs && !isDone(); from += AT_ONCE) {
    const block = campaign.block(from, AT_ONCE, false);
    for (const each of block.failing)
      if (!violated.has(each.property)) violated.set(each.property, { ...each, scenario: scenarioOf(plan, each.run) });
    for (const [index, { id }] of system.properties.entries()) if (block.exercised[index] !== 0) exercised.add(id);
  }
  return { system, violated, exercised: [...exercised] };
}
