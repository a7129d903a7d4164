/** What `finality explain` and the generated reference say of each remark, beside its meaning. */
import type { AdviceTable } from '../definition.ts';
import { EFFECTS_ADVICE } from './effects.ts';
import { MODEL_ADVICE } from './models.ts';
import { SUITE_ADVICE } from './suites.ts';

export const REMARK_ADVICE: AdviceTable = {
  ...SUITE_ADVICE,
  ...EFFECTS_ADVICE,
  ...MODEL_ADVICE,
  unnamed: {
    tried: 'The record is of a release whose warnings had no ids.',
    why: 'The text of the warning says what that run has seen.',
    repair: 'Run the test again, and look up the id that the new report shows.',
  },
};
