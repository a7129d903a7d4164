/**
 * Returns the machines of a saga for one draft and workflow: the built-in ones, or those that a draft file has edited. Each step has a journal and a
 * provider.
 */
import { editedTablesOf, type FamilyDraft } from '../../../model/family/family.ts';
import type { ChartOrTable } from '../../../model/machine/complete-table.ts';
import type { RoleMachine } from '../../../model/machine/setup.ts';
import type { SagaRules } from '../../../model/saga/rules.ts';
import { orchestratorMachine } from './orchestrator.ts';
import { ownerMachine } from './owner.ts';
import type { SagaPlan } from './plan.ts';
import { providerMachine } from './provider.ts';
import { stepJournalMachine } from './step-journal.ts';

export type SagaMachineKind = 'orchestrator' | 'journal' | 'provider' | 'owner';

export function builtForSaga(rules: SagaRules, plan: SagaPlan, kind: SagaMachineKind): RoleMachine {
  switch (kind) {
    case 'orchestrator':
      return orchestratorMachine(rules, plan);
    case 'journal':
      return stepJournalMachine(
        rules,
        plan.steps.map(({ step }) => step),
      );
    case 'provider':
      return providerMachine(rules);
    case 'owner':
      return ownerMachine();
  }
}

/** Lists what the machines depend on in a workflow. Machines that were built for one workflow also fit another that needs only some of this. */
export const needsOfPlan = ({ afterFailedInverse, steps }: SagaPlan): readonly string[] => [
  afterFailedInverse,
  ...steps.map(({ step, hasInverse, holdExpires }) =>
    JSON.stringify([step, hasInverse, ...(holdExpires ? ['its hold expires'] : [])]),
  ),
];

export function sagaMachineOf(
  draft: Pick<FamilyDraft, 'written'> & { readonly rules: SagaRules },
  plan: SagaPlan,
  kind: SagaMachineKind,
): ChartOrTable {
  return editedTablesOf(draft, needsOfPlan(plan)).machines[kind] ?? builtForSaga(draft.rules, plan, kind);
}
