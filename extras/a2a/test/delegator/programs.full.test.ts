/** Delegators behind stdio that a model wrote from the contract's page. */

import { describePrograms } from '../../../../test/conformance/describe-programs.ts';
import { seedFor } from '../../../../test/conformance/seed-for.ts';
import { sizeOf } from '../../../../test/search.ts';

describePrograms('delegator/recovery', {
  forRight: (name) => ({ searchOnly: true, runs: sizeOf({ sample: 2, whole: 12 }), seed: seedFor(name) }),
});
