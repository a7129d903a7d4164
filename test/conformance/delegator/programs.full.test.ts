/** Delegators behind stdio that a model wrote from the contract's page. */

import { sizeOf } from '../../search.ts';
import { describePrograms } from '../describe-programs.ts';
import { seedFor } from '../seed-for.ts';

describePrograms('delegator/recovery', {
  forRight: (name) => ({ searchOnly: true, runs: sizeOf({ sample: 2, whole: 12 }), seed: seedFor(name) }),
});
