/**
 * Reduces a workflow document to the `SagaPlan` that the machines need. Failure files store a plan. Read-only steps are left out, because they have
 * no effect; a step that builds on a read builds on whatever that read builds on.
 */
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { REVERSAL_PROOFS, type ReversalProof } from '../../../model/saga/observations.ts';
import type { WorkflowDocument, WorkflowStep } from '../../../model/saga/workflow-document.ts';

export interface PlannedStep {
  readonly step: string;
  /** The steps with an effect that this one builds on. */
  readonly after: readonly string[];
  readonly hasInverse: boolean;
  /** True if the same key never has a second effect, so that a call may be repeated. */
  readonly remembersKeys: boolean;
  /** The provider forgets a key after some time. */
  readonly forgetsKeys?: true | undefined;
  /** The step is tentative, and its hold may expire by itself (SAGA-14). Only a run that asks for that fault has this mark. */
  readonly holdExpires?: true | undefined;
  /** What "not found" means (SAGA-48, AMB-S02). */
  readonly notFound: 'final' | 'provisional' | 'none';
  /** A remote agent carries the step out, and reports the end of its task, which proves no effect (SAGA-46). */
  readonly isRemoteTask: boolean;
  /** The proofs from others that a reversal needs, beside a read of the provider (AMB-X02). */
  readonly closures: readonly ReversalProof[];
}

export interface SagaPlan {
  readonly workflow: string;
  /** What the workflow allows after a failed inverse: the others wait for a person, or they go on (SAGA-43). */
  readonly afterFailedInverse: 'stop' | 'go on';
  readonly steps: readonly PlannedStep[];
  /** If true, whoever has approved a step decides neither about its inverse nor about what remains of it (SAGA-64). */
  readonly separatesDuties: boolean;
  /** Each forbids that a closed saga has the effects of all steps in `stands`, and of none in `without`. */
  readonly invariants: readonly { readonly stands: readonly string[]; readonly without: readonly string[] }[];
}

/** Returns the proofs that a step's reversal needs: a composite must be `contained` by compensations, and a remote task `discharged` by its agent. */
export const requiredProofsOf = ({ provider }: Pick<WorkflowStep, 'provider'>): readonly ReversalProof[] =>
  REVERSAL_PROOFS.filter((each) => (each === 'contained' ? provider.composite : provider.agent) !== undefined);

/** The model checker keeps the conditions on all steps in the bits of one number, which limits the steps. */
export const MOST_STEPS = 8;

/** The steps whose holds may expire. */
export const expiringHoldsOf = ({ steps }: SagaPlan): readonly PlannedStep[] =>
  steps.filter(({ holdExpires }) => holdExpires === true);

export interface PlanOptions {
  /** Whether the hold of each tentative step may expire. With `true`, the workflow must have such a step. */
  readonly holdsExpire?: boolean | 'if any';
}

export function sagaPlanOf(document: WorkflowDocument, { holdsExpire = false }: PlanOptions = {}): Parsed<SagaPlan> {
  const isRead = (step: WorkflowStep): boolean => step.class === 'read-only';
  const isTentative = (step: WorkflowStep): boolean => step.class === 'tentative';
  /** `seen` is shared by all paths from one step, because a ladder of reads has exponentially many paths. */
  const builtOn = (step: WorkflowStep, seen = new Set<string>()): readonly string[] =>
    step.after.flatMap((name) => {
      const other = document.steps.find((each) => each.step === name);
      if (other === undefined || seen.has(name)) return [];
      seen.add(name);
      return isRead(other) ? builtOn(other, seen) : [name];
    });
  const effective = document.steps.filter((each) => !isRead(each));
  if (effective.length === 0) return refused('/steps', 'every step only reads', 'give it a step with an effect');
  if (effective.length > MOST_STEPS)
    return refused('/steps', `more than ${MOST_STEPS} steps have an effect`, 'run a part of the workflow');
  if (holdsExpire === true && !effective.some(isTentative))
    return refused(
      '/steps',
      'this run is about holds that expire (the fault "lapses"), but no step has the class "tentative"',
      'give that class to the step that places a hold, or take a workflow that has one',
    );
  const isEffective = (name: string): boolean => effective.some(({ step }) => step === name);
  return parsed({
    workflow: document.workflow,
    afterFailedInverse: document.after_failed_inverse ?? 'stop',
    steps: effective.map((each) => ({
      step: each.step,
      after: builtOn(each),
      hasInverse: each.compensation !== undefined,
      remembersKeys: each.provider.remembers_keys ?? false,
      ...(each.provider.forgets_keys_after_ms !== undefined && { forgetsKeys: true as const }),
      ...(holdsExpire && isTentative(each) && { holdExpires: true as const }),
      notFound: each.provider.status ?? 'none',
      isRemoteTask: each.provider.agent !== undefined,
      closures: requiredProofsOf(each),
    })),
    separatesDuties: document.separation_of_duties ?? false,
    invariants: document.invariants
      .map(({ never }) => never)
      .filter(({ stands, without }) => [...stands, ...without].every(isEffective)),
  });
}
