/**
 * A journal does not say which steps have an inverse, who owns them, or which deadlines apply. This file takes those rules from a workflow
 * document (`--workflow`), in the form that the other files here need. A saga without a document gets `NO_WORKFLOW`.
 *
 * A step may name its `class`, and `STEP_CLASS_REQUIREMENTS` says which classes of step have an inverse. `toldOf` lists the ends of the
 * saga of which a party is told.
 */
import type { ReversalProof, SagaEnd } from '../../../model/saga/observations.ts';
import { STEP_CLASS_REQUIREMENTS } from '../../../model/saga/step-classes.ts';
import type { WorkflowDocument, WorkflowStep } from '../../../model/saga/workflow-document.ts';
import { requiredProofsOf } from '../../sagas/model/plan.ts';

export interface StepRules {
  readonly provider?: string;
  /** This person is accountable for an inverse that fails. */
  readonly owner?: string;
  readonly hasInverse: boolean;
  /** A repeated call under the same key has no second effect. */
  readonly remembersKeys: boolean;
  /** The provider remembers a key for so long, counted from the first call under that key. */
  readonly keyLifetimeMs?: number;
  readonly canBeAsked: boolean;
  readonly attempts?: number;
  /** These say how long the call is valid, and how long after the effect its inverse still works. */
  readonly validMs?: number;
  readonly reversibleMs?: number;
  /** These consequences stay even after the inverse. */
  readonly remains: readonly string[];
  /** Other parties must give these proofs of the reversal. */
  readonly requiredProofs: readonly ReversalProof[];
}

export interface WorkflowRules {
  readonly workflow?: string;
  readonly version?: string;
  readonly owner?: string;
  readonly deadlineMs?: number;
  /** Other inverses go on after one has failed. */
  readonly continuesAfterFailedInverse: boolean;
  readonly parties: readonly { readonly party: string; readonly toldOf: readonly SagaEnd[] }[];
  readonly steps: ReadonlyMap<string, StepRules>;
}

export const NO_WORKFLOW: WorkflowRules = { continuesAfterFailedInverse: false, parties: [], steps: new Map() };

/** A field that the document leaves out is omitted, and not set to undefined. */
type Known<T> = { readonly [K in keyof T]?: Exclude<T[K], undefined> };
const known = <T extends object>(members: T): Known<T> =>
  Object.fromEntries(Object.entries(members).filter(([, value]) => value !== undefined)) as Known<T>;

export function workflowRulesOf(document: WorkflowDocument): WorkflowRules {
  const { workflow, workflow_version: version, owner, deadline_ms: deadlineMs, parties, steps } = document;
  return {
    workflow,
    ...known({ version, owner, deadlineMs }),
    continuesAfterFailedInverse: document.after_failed_inverse === 'go on',
    parties: parties.map(({ party, told_of: toldOf }) => ({ party, toldOf })),
    steps: new Map(steps.map((step) => [step.step, stepRulesOf(step)])),
  };
}

function stepRulesOf(step: WorkflowStep): StepRules {
  const { class: kind, provider, forward, compensation, retries } = step;
  return {
    provider: provider.name,
    ...known({
      owner: compensation?.owner ?? forward.owner,
      keyLifetimeMs: provider.forgets_keys_after_ms,
      attempts: retries?.attempts,
      validMs: forward.deadline_ms,
      reversibleMs: compensation?.deadline_ms,
    }),
    hasInverse: compensation !== undefined && (kind === undefined || STEP_CLASS_REQUIREMENTS[kind].hasInverse),
    remembersKeys: provider.remembers_keys === true,
    canBeAsked: provider.status !== 'none',
    remains: compensation?.residual ?? [],
    requiredProofs: requiredProofsOf(step),
  };
}
