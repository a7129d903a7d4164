/** The settings in which two drafts of the gate are compared. */

import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import { DELEGATION_BOUNDS } from '../../sims/systems/delegation/model-checked/bounds.ts';
import { SMALL } from '../../sims/systems/delegation/model-checked/verification.ts';
import type { NamedSetting } from './compared-scenes.ts';

/** What `verify` searches for a task. */
export const settingsOfTask = (task: Delegation): readonly NamedSetting[] => [
  { name: task.taskId, judgedBy: 'steps', task, bounds: DELEGATION_BOUNDS },
  ...SMALL.map(
    (bounds, index): NamedSetting => ({
      name: `${task.taskId}, closure ${index + 1}`,
      judgedBy: 'closure',
      task,
      bounds,
    }),
  ),
];
