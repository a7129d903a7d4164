/** This file prepares a composite for `finality explore`, in which a user chooses each step by hand and can save a failing path. */

import * as z from 'zod';
import { withDishonestCoordinator } from '../../../../model/composite/dishonest.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { type Parsed, parsed } from '../../../../model/input.ts';
import { monitorSettingsFor } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { type Act, actSchema } from '../../../composite/act.ts';
import type { ExplorerInput } from '../../../model-checker/explorer/explorable.ts';
import { fairnessOf } from '../fairness.ts';
import { isRequired } from '../required.ts';
import { parseAllowOption } from './allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';
import { compositeContext } from './context.ts';
import { searchableComposite } from './searchable.ts';

/** What a failure file of the explorer stores, so that a replay can build the same state space. */
export const compositeSettingSchema = z.strictObject({
  act: actSchema,
  allow: z.string().max(1_024).describe('As `finality verify --allow` takes it.'),
  logAccess: z.enum(['atomic', 'late', 'split']),
  composites: z.literal([1, 2]).optional(),
  // A check of liveness may follow only the runs in which no other child than this one acts.
  onlyActingChild: z.int().min(0).optional(),
  dishonest: z.literal(true).optional().describe('The coordinator may lie, although the draft does not say so.'),
  assumed: z
    .strictObject({ A5: z.boolean(), A6: z.boolean(), A7: z.boolean() })
    .optional()
    .describe('The assumptions of fairness, if `--without` may have dropped some.'),
});
type StoredSetting = z.infer<typeof compositeSettingSchema>;

export function compositeExplorable(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  { onlyActingChild, assumed }: Pick<StoredSetting, 'onlyActingChild' | 'assumed'> = {},
): ExplorerInput {
  const searchable = searchableComposite(draft, act, bounds, onlyActingChild);
  return {
    system: {
      name: draft.name,
      // A replay finds a built-in draft by itself, so only the draft of a file must be named to it.
      replayedUnder: draft.written === undefined ? null : draft.name,
      properties: PROPERTIES,
      // `judgement` has the settings of the monitors.
      judgement: monitorSettingsFor(draft.switches),
      isRequired: (property) => isRequired(property, draft),
    },
    subject: act.compositeId,
    setting: searchable.stored,
    closureOf: () => ({ searchable, fairness: fairnessOf(draft, assumed) }),
    context: compositeContext(draft, act, bounds),
  };
}

/** Returns the draft as the search of a failure file has seen it. `finality compare` may have let its coordinator lie. */
export const draftInSetting = (draft: Draft, { dishonest }: Pick<StoredSetting, 'dishonest'>): Draft =>
  dishonest === true ? withDishonestCoordinator(draft) : draft;

/** Turns the setting of a failure file back into bounds. */
export function compositeBounds({
  allow,
  logAccess,
  composites = 1,
}: Omit<StoredSetting, 'act'>): Parsed<CompositeBounds> {
  const allowed = parseAllowOption(allow);
  return allowed.ok ? parsed({ ...FAULT_FREE, ...allowed.value, logAccess, composites }) : allowed;
}
