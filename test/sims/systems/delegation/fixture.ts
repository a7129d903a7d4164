/** Delegated tasks for tests, and what a test asks of them. */

import { readFileSync } from 'node:fs';
import { type DelegationDraft, GATE_FAMILY } from '../../../../model/delegation/draft.ts';
import type { Example } from '../../../../model/delegation/mutations.ts';
import { readTaskDocument } from '../../../../model/delegation/task-document.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { FailingRun } from '../../../../sims/run/campaign/block-result.ts';
import { Campaign, scenarioOf } from '../../../../sims/run/campaign/campaign.ts';
import { type Delegation, delegationOf } from '../../../../sims/systems/delegation/delegation.ts';
import { DELEGATION_SCENARIOS, type DelegationScenario } from '../../../../sims/systems/delegation/scenario.ts';
import { DelegationSystem } from '../../../../sims/systems/delegation/system.ts';

export function exampleOf(name: string): Delegation {
  const read = readTaskDocument(readFileSync(new URL(`../../../../examples/a2a/${name}.task.json`, import.meta.url)));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return delegationOf(read.value);
}

export const PURCHASE = exampleOf('purchase');
export const READ_ONLY = exampleOf('price-list');

export function delegationDraft(name: string): DelegationDraft {
  const draft = GATE_FAMILY.parse(name);
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  return draft.value;
}

/** The example in which a mutation shows, of a class that it is about. */
export function delegationFor({
  taskClass,
  example = 'purchase',
}: {
  readonly taskClass?: string | undefined;
  readonly example?: Example | undefined;
}): Delegation {
  const delegation = exampleOf(example);
  return taskClass === undefined ? delegation : { ...delegation, taskClass };
}

export function finished<Result>(slices: Generator<unknown, Result, boolean | undefined>): Result {
  for (;;) {
    const slice = slices.next();
    if (slice.done === true) return slice.value;
  }
}

export type Failing = FailingRun & { readonly scenario: DelegationScenario };

export interface Seen {
  readonly violated: ReadonlyMap<PropertyId, Failing>;
  readonly exercised: readonly PropertyId[];
  readonly system: DelegationSystem;
  readonly delegation: Delegation;
}

/** Between two looks at what has fallen. */
const AT_ONCE = 50;

/** Seeded runs until each of these properties has fallen once, or to the end. */
export function ran(
  draft: DelegationDraft,
  delegation: Delegation,
  seed: string,
  runs: number,
  until: readonly PropertyId[] = [],
): Seen {
  const system = new DelegationSystem(draft);
  const plan = { act: delegation, scenarios: DELEGATION_SCENARIOS, seed };
  const campaign = new Campaign(system, plan);
  const violated = new Map<PropertyId, Failing>();
  const exercised = new Set<PropertyId>();
  const isDone = () => until.length > 0 && until.every((id) => violated.has(id));
  for (let from = 0; from < runs && !isDone(); from += AT_ONCE) {
    const block = campaign.block(from, AT_ONCE, false);
    for (const each of block.failing)
      if (!violated.has(each.property)) violated.set(each.property, { ...each, scenario: scenarioOf(plan, each.run) });
    for (const [index, { id }] of system.properties.entries()) if (block.exercised[index] !== 0) exercised.add(id);
  }
  return { violated, exercised: [...exercised], system, delegation };
}
