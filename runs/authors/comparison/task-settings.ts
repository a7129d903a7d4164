/**
 * Chooses the searches in which two drafts of the model of delegated tasks are compared. They are the searches of
 * `finality verify`: one for safety with all faults, and one for liveness with each kind of fault.
 */

import type { Delegation } from '../../../sims/systems/delegation/delegation.ts';
import { DELEGATION_BOUNDS } from '../../../sims/systems/delegation/model-checked/bounds.ts';
import { LIVENESS_BOUNDS } from '../../../sims/systems/delegation/model-checked/verification.ts';
import type { NamedSetting } from '../search/setting.ts';

export function settingsOfTask(task: Delegation): readonly NamedSetting[] {
  const safety: NamedSetting = { name: task.taskId, judgedBy: 'steps', task, bounds: DELEGATION_BOUNDS };
  const liveness = LIVENESS_BOUNDS.map(
    (bounds, index): NamedSetting => ({
      name: `${task.taskId}, closure ${index + 1}`,
      judgedBy: 'closure',
      task,
      bounds,
    }),
  );
  return [safety, ...liveness];
}
