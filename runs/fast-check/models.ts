/** A model for fast-check: an arbitrary of fault plans, and a function that runs one. */
import type * as fc from 'fast-check';
import type { DelegationPropertyName } from '../../model/delegation/property-names.ts';
import type { CompositePropertyId } from '../../properties/property.ts';
import type { SystemKind } from '../../sims/run/systems/kind.ts';
import type { CompositePlanEntry } from '../../sims/systems/composite/plan-entries.ts';
import type { TaskPlanEntry } from '../../sims/systems/delegation/plan-entries.ts';
import { usageError } from '../input-error.ts';
import { simulationInputFrom } from '../kinds/index.ts';
import { type FaultPlanModel, faultPlanModelOf, PlanRun } from '../library/fault-plan.ts';
import { type DraftInput, type Input, resolveInputs } from '../library/given.ts';
import { plansOf } from './plans.ts';

export interface ModelOptions {
  /** A name, a file, or what `defineDraft` returns. Default: `reference`. */
  readonly draft?: DraftInput;
  /** Go on with a document that the lint refuses. */
  readonly despiteLint?: boolean;
}

/** The machines of one draft, with the parties of one document. */
export interface Model<Id extends string, Entry> {
  readonly plans: fc.Arbitrary<readonly Entry[]>;
  /** The same plan always gives the same run. It throws if the plan has an unknown party, fault or field. */
  run(plan: readonly Entry[]): PlanRun<Id, Entry>;
}

/**
 * Returns the model of a composite: `plans` draws lists of faults, and `run` simulates one such list.
 *
 * @example
 * const { plans, run } = compositeModel('invoice.composite.json', { draft: 'my-change.ts' });
 * await fc.assert(fc.property(plans, (plan) => run(plan).assertHolds('T1')), { numRuns: 1_000 });
 */
export function compositeModel(
  document: Input,
  options: ModelOptions = {},
): Model<CompositePropertyId, CompositePlanEntry> {
  return modelOf('composite', document, options);
}

/**
 * Returns the model of a delegated task: `plans` draws lists of faults, and `run` simulates one such list.
 *
 * @example
 * const { plans, run } = taskModel('booking.task.json');
 * await fc.assert(fc.property(plans, (plan) => run(plan).assertHolds()), { numRuns: 1_000 });
 */
export function taskModel(document: Input, options: ModelOptions = {}): Model<DelegationPropertyName, TaskPlanEntry> {
  return modelOf('delegated task', document, options);
}

function modelOf<Id extends string, Entry>(
  kind: SystemKind['name'],
  document: Input,
  { draft = 'reference', despiteLint = false, ...others }: ModelOptions,
): Model<Id, Entry> {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw usageError(`a model has no option "${unknown}"`, 'It has draft and despiteLint.');
  const asked = resolveInputs(document, { draft });
  const input = simulationInputFrom(asked.file, { ...asked, faults: 'main', despiteLint });
  const subject = faultPlanModelOf(input) as FaultPlanModel<Entry>;
  if (input.kind !== kind) throw usageError(`${asked.file} is a ${input.kind}, not a ${kind}`);
  return { plans: plansOf(subject.language.kinds), run: (plan) => new PlanRun(subject, plan) };
}
