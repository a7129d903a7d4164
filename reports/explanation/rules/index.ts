/**
 * Joins the files of this folder into the two tables that `../diagnosis.ts` searches. `HARMS` is ordered worst first, and `ADVICE` from causes
 * to their symptoms. The first row that applies is taken from each, so the order of the lists here changes what reports say.
 */
import { CHILD_ADVICE, COMPOSITE_ADVICE } from './composite.ts';
import { COORDINATOR_ADVICE } from './coordinator.ts';
import { DELEGATION_ADVICE } from './delegation.ts';
import { HARMS as OTHER_HARMS } from './harms.ts';
import { HOOKS_ADVICE, HOOKS_HARMS } from './hooks.ts';
import { LOG_ADVICE } from './log.ts';
import { POWER_LOSS_ADVICE } from './power.ts';
import { type AdviceRow, because, type Harm } from './row.ts';
import { SAGA_ADVICE } from './saga.ts';
import { SINK_ADVICE } from './sink.ts';
import { SINK_REASON_ADVICE } from './sink-reasons.ts';

export type { ExplanationRow } from './row.ts';

/** A run of hooks breaks no other rule, so their place among the others does not matter. */
export const HARMS: readonly Harm[] = [
  { rules: [], codes: ['sink/throws'], harm: '{method} threw {exception}' },
  ...OTHER_HARMS,
  ...HOOKS_HARMS,
];

export const ADVICE: readonly AdviceRow[] = [
  ...POWER_LOSS_ADVICE,
  because(
    'sink/throws',
    'the exception has kept the sink from its work; none of its calls to the log or the provider had failed',
    'repair what it throws. To answer with an error on purpose, throw one with the `code` that docs/adapter.md gives',
  ),
  ...SINK_REASON_ADVICE,
  ...COORDINATOR_ADVICE,
  ...LOG_ADVICE,
  ...CHILD_ADVICE,
  ...SINK_ADVICE,
  ...COMPOSITE_ADVICE,
  ...SAGA_ADVICE,
  ...DELEGATION_ADVICE,
  ...HOOKS_ADVICE,
  because('party/differs-after-events', 'it does not follow its machine at the last of these events', null),
  because('party/wrong-together', 'the run has something that the verified model rules out', null),
];
