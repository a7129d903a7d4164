/**
 * Tells the commands how to read, lint and simulate a saga's workflow (see `runs/kinds/README.md`). A *hold* is the reservation of a tentative step, and the
 * fault `lapses` lets it expire.
 */

import { lintWorkflow, WORKFLOW_RULES } from '../../../extras/sagas/lint/index.ts';
import { SAGA_FAMILY } from '../../../extras/sagas/model/draft.ts';
import type { SagaMutation } from '../../../extras/sagas/model/mutations.ts';
import type { SagaPlan } from '../../../extras/sagas/model/plan.ts';
import { ALLOWED_NAMES } from '../../../extras/sagas/system/bounds.ts';
import { LAPSES, SAGA_SCENARIOS, sagaScenariosNamed } from '../../../extras/sagas/system/scenario.ts';
import { EXIT } from '../../../runs/exit.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { documentKindOf } from '../../../runs/inputs/document-file.ts';
import { workflowDocumentFrom } from '../../../runs/inputs/documents.ts';
import { kindOfDraft } from '../../../runs/inputs/drafts/family-draft.ts';
import type { ModelKind } from '../../../runs/kinds/kind.ts';
import type { System } from '../../../sims/system.ts';
import { readSagaUnderDraft, sagaExample, sagaSystemFrom } from './saga.ts';

export const SAGA_KIND: ModelKind = {
  nameInMessages: 'a saga',
  recordedAs: ['saga'],
  accepts: (file, draft) => documentKindOf(file) === 'workflow' || kindOfDraft(draft) === 'saga',
  optionsRefusedBySim: [],
  simulation(file, options) {
    const holdsExpire = options.faults === 'main' ? 'if any' : options.faults === LAPSES.name;
    const { plan: act, remarks } = readSagaUnderDraft(file, { ...options, holdsExpire });
    const system = sagaSystemFrom(options.draft, [act], options.inline?.definition);
    const scenarios = orThrow('', sagaScenariosNamed(options.faults), EXIT.usage);
    return { kind: 'saga', system: system as System, act, scenarios, remarks };
  },
  recordedSystem: ({ draft, acts, definition }) =>
    sagaSystemFrom(draft, acts as readonly SagaPlan[], definition) as System,
  drafts: {
    family: SAGA_FAMILY,
    scenarios: SAGA_SCENARIOS,
    actNamed: sagaExample,
    actFor: (mutation) => sagaExample((mutation as SagaMutation).example ?? 'order-payment-shipment'),
    hasComparableLengths: false,
    extension: '.workflow.json',
    shownAct: () => sagaExample('order-payment-shipment'),
  },
  lint: {
    rules: WORKFLOW_RULES,
    check: (file) => ({ findings: lintWorkflow(workflowDocumentFrom(file)), draft: SAGA_FAMILY.reference }),
  },
  searches: async () => (await import('./searches.ts')).SAGA_SEARCHES,
  allowHelp: `A workflow has other names: ${ALLOWED_NAMES.join(', ')}.
By default the search has each fault once, but errors and bounces only if a draft changes what they cause. Its messages may be late, repeated or lost in any case.`,
};
