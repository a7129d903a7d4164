/** Reads the workflow of a saga, and the draft that runs it. */
import { SAGA_FAMILY } from '../../model/saga/draft.ts';
import type { WorkflowExample } from '../../model/saga/mutations.ts';
import { type SagaPlan, sagaPlanOf } from '../../model/saga/plan.ts';
import { lintWorkflow } from '../../properties/lint/workflow/index.ts';
import type { System } from '../../sims/system.ts';
import { type SagaBounds, sagaBoundsFrom } from '../../sims/systems/saga/bounds.ts';
import { SagaSystem } from '../../sims/systems/saga/system.ts';
import { EXIT } from '../exit.ts';
import { orThrow } from '../input-error.ts';
import { holdToLint, type ReadingOptions } from './composite-file.ts';
import { isDraftFile } from './drafts/draft-file.ts';
import { familyDraftFrom } from './drafts/family-draft.ts';
import { workflowExample } from './examples.ts';
import { workflowDocumentFrom } from './workflow-file.ts';

export function sagaFrom(file: string, draft: Pick<System, 'name'>, options: ReadingOptions): SagaPlan {
  const document = workflowDocumentFrom(file, options.inline?.document);
  holdToLint({ file, findings: lintWorkflow(document) }, draft, options);
  return orThrow(file, sagaPlanOf(document));
}

/** The workflow of a command that names a draft. */
export function sagaUnder(file: string, options: ReadingOptions & { readonly draft: string }): SagaPlan {
  const draft = isDraftFile(options.draft) ? { name: options.draft } : familyDraftFrom(SAGA_FAMILY, options.draft, []);
  return sagaFrom(file, draft, options);
}

/** A workflow of the package, as a saga. */
export const sagaExample = (name: WorkflowExample): SagaPlan =>
  sagaFrom(workflowExample(name), { name: 'saga-reference' }, {});

/** The machines of a draft file are made for `plans` at once, and for any other workflow when that is run. */
export function sagaSystemFrom(draft: string, plans: readonly SagaPlan[], definition?: object): SagaSystem {
  const readFor = (all: readonly SagaPlan[]) => familyDraftFrom(SAGA_FAMILY, draft, all, definition);
  return new SagaSystem(readFor(plans), (plan) => readFor([plan]));
}

/** What `--allow` says of a saga. */
export const sagaBoundsOf = (allowed: string): SagaBounds => orThrow('--allow', sagaBoundsFrom(allowed), EXIT.usage);
