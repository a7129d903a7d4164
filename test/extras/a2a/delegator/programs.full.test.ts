/** Delegators behind stdio that a model wrote from the contract's page. */

import { describePrograms } from '../../../conformance/describe-programs.ts';
import { seedFor } from '../../../conformance/seed-for.ts';
import { sizeOf } from '../../../search.ts';

describePrograms('delegator/recovery', {
  forRight: (name) => ({ searchOnly: true, runs: sizeOf({ sample: 2, whole: 12 }), seed: seedFor(name) }),
});
