/** A `Delegation` is what the engines need to know of a delegated task. This file extracts it from the user's task document. */
import type { TaskEffectCounts } from '../../../model/delegation/calls.ts';
import type { TaskDocument } from '../../../model/delegation/task-document.ts';
import type { GateApplicability, OrganizationCapabilities } from '../../../model/delegation/vocabulary.ts';

/** The inherited fields say whether the gate applies (`taskClass`, `hasSharedCoordinator`), and whether one call both cancels and compensates. */
export interface Delegation extends GateApplicability, OrganizationCapabilities {
  readonly taskId: string;
  readonly organization: string;
  /** How many effects the organization makes itself, how many need approval, and how many it hands to its delegates. */
  readonly effects: TaskEffectCounts;
}

export function delegationOf(document: TaskDocument): Delegation {
  const byDelegates = document.effects.filter(({ delegated_to }) => delegated_to !== undefined).length;
  const approved = document.effects.filter(({ needs_approval }) => needs_approval === true).length;
  return {
    taskId: document.task_id,
    taskClass: document.task_class,
    organization: document.remote_org,
    hasSharedCoordinator: document.has_shared_coordinator,
    hasCancelAndCompensate: document.has_cancel_and_compensate,
    effects: { own: document.effects.length - byDelegates, approved, byDelegates },
  };
}

/** A run may have several copies of the task. The second one is called `id#2`, and so on. */
export const taskName = ({ taskId }: Delegation, task: number): string =>
  task === 0 ? taskId : `${taskId}#${task + 1}`;
