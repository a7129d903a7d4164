/**
 * Reads a saga's workflow document, lints it, and turns it into a `SagaPlan`, which is what the engines run. A *hold* is the reservation of a tentative step.
 */

import { pathInPackage } from '../../../conformance/io/package-files.ts';
import { lintWorkflow } from '../../../extras/sagas/lint/index.ts';
import { invariantsOfEffects } from '../../../extras/sagas/lint/invariants-of-effects.ts';
import { SAGA_FAMILY } from '../../../extras/sagas/model/draft.ts';
import type { WorkflowExample } from '../../../extras/sagas/model/mutations.ts';
import { type PlanOptions, type SagaPlan, sagaPlanOf } from '../../../extras/sagas/model/plan.ts';
import { fitsTheEngines } from '../../../extras/sagas/system/assembly.ts';
import { type SagaBounds, sagaBoundsFrom } from '../../../extras/sagas/system/bounds.ts';
import { SagaSystem } from '../../../extras/sagas/system/system.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { EXIT } from '../../../runs/exit.ts';
import { InputError, orThrow } from '../../../runs/input-error.ts';
import { type ReadingOptions, throwOnLintErrors } from '../../../runs/inputs/composite-file.ts';
import { workflowDocumentFrom } from '../../../runs/inputs/documents.ts';
import { isDraftFile } from '../../../runs/inputs/drafts/draft-file.ts';
import { familyDraftFrom } from '../../../runs/inputs/drafts/family-draft.ts';
import type { System } from '../../../sims/system.ts';

export interface ReadSaga {
  readonly plan: SagaPlan;
  /** Warnings about what the engines will not check: some invariants, and the expiry of holds. */
  readonly remarks: readonly Remark[];
}

export function sagaFrom(file: string, draft: Pick<System, 'name'>, options: ReadingOptions & PlanOptions): ReadSaga {
  const document = workflowDocumentFrom(file, options.inline?.document);
  throwOnLintErrors({ file, findings: lintWorkflow(document) }, draft, options);
  const plan = orThrow(file, sagaPlanOf(document, options));
  const ofInvariants = invariantsOfEffects
    .check(document)
    .map(({ pointer, message }) => remark('unchecked-invariant', `${file} at ${pointer}: ${message}`));
  const hasLastingHolds = !options.holdsExpire && document.steps.some((step) => step.class === 'tentative');
  const ofHolds = hasLastingHolds
    ? [remark('lasting-holds', 'No hold has expired: give the fault "lapses" to --allow, or to --faults of sim.')]
    : [];
  if (fitsTheEngines(plan)) return { plan, remarks: [...ofInvariants, ...ofHolds] };
  const reason = `the model cannot follow so many dependencies among ${plan.steps.length} steps with an effect`;
  throw new InputError(file, [{ pointer: '/steps', reason, remedy: 'run a part of the workflow' }]);
}

/** Reads the workflow for a command that has `--draft`. A built-in draft's name is checked first. */
export function readSagaUnderDraft(
  file: string,
  options: ReadingOptions & PlanOptions & { readonly draft: string },
): ReadSaga {
  const draft = isDraftFile(options.draft) ? { name: options.draft } : familyDraftFrom(SAGA_FAMILY, options.draft, []);
  return sagaFrom(file, draft, options);
}

/** A workflow of `examples/workflows`, as a saga. */
export function sagaExample(name: WorkflowExample): SagaPlan {
  const file = pathInPackage(`examples/workflows/${name}.workflow.json`);
  return sagaFrom(file, { name: 'saga-reference' }, { holdsExpire: 'if any' }).plan;
}

/** The machines of a draft file are made for `plans` at once, and for any other workflow when that is run. */
export function sagaSystemFrom(draft: string, plans: readonly SagaPlan[], definition?: object): SagaSystem {
  const readFor = (all: readonly SagaPlan[]) => familyDraftFrom(SAGA_FAMILY, draft, all, definition);
  return new SagaSystem(readFor(plans), (plan) => readFor([plan]));
}

/** Parses `--allow` for a saga. */
export const sagaBoundsOf = (allowed: string): SagaBounds => orThrow('--allow', sagaBoundsFrom(allowed), EXIT.usage);
