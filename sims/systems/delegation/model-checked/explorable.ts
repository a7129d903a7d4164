/** This file prepares a delegated task for the replay of a failure that a search has found. */
import * as z from 'zod';
import { type ExplorerInput, explorerInputOf } from '../../../model-checker/explorer/explorable.ts';
import { ALL_FAIRNESS_ASSUMPTIONS } from '../../../model-checker/liveness/fairness.ts';
import { type DelegationSystem, delegationSchema } from '../system.ts';
import { searchableTask, TASK_SAFETY_PROPERTIES } from './verification.ts';

const budget = z.int().min(0).max(15);

/** A failure file stores the task and the bounds of its search in this form, so that a replay can build the same state space. */
export const taskSettingSchema = z.strictObject({
  delegation: delegationSchema,
  bounds: z.strictObject({
    revocations: budget,
    failures: budget,
    restarts: z.enum(['any', 'one each', 'none']),
    losses: budget,
    identityRevocations: budget,
    writeOffs: budget,
    lateAnswers: budget,
    refusals: z.boolean(),
    forgeries: z.boolean(),
    jobs: z.boolean(),
  }),
});

/**
 * Builds the state space of a saved setting. The only safety property that an endless run can violate is GATE-ALERT. It must hold by the
 * delegator's timers alone, so it is checked with the organization silent (`onlyChildTimersFire`).
 */
export const taskExplorable = (
  system: DelegationSystem,
  { delegation, bounds }: z.infer<typeof taskSettingSchema>,
): ExplorerInput =>
  explorerInputOf(
    system,
    delegation.taskId,
    searchableTask(system.draftFor(delegation), delegation, bounds),
    TASK_SAFETY_PROPERTIES,
    ({ kind }) =>
      kind === 'safety' ? { ...ALL_FAIRNESS_ASSUMPTIONS, onlyChildTimersFire: true } : ALL_FAIRNESS_ASSUMPTIONS,
  );
