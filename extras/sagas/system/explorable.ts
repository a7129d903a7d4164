/** Prepares a saga for the replay of a failure that a search has found. The schema is that of the setting in its failure file. */
import * as z from 'zod';
import { type ExplorerInput, explorerInputOf } from '../../../sims/model-checker/explorer/explorable.ts';
import { ALLOWED_NAMES, MOST, NO_SAGA_FAULTS } from './bounds.ts';
import { planSchema, type SagaSystem } from './system.ts';
import { SAFETY, searchableSaga } from './verification.ts';

export const sagaSettingSchema = z.strictObject({
  plan: planSchema,
  bounds: z.partialRecord(z.enum(ALLOWED_NAMES), z.int().min(0).max(MOST)),
});

export const sagaExplorable = (
  system: SagaSystem,
  { plan, bounds }: z.infer<typeof sagaSettingSchema>,
): ExplorerInput =>
  explorerInputOf(
    system,
    plan.workflow,
    searchableSaga(system.draftFor(plan), plan, { ...NO_SAGA_FAULTS, ...bounds }),
    SAFETY,
  );
