/** Delegators behind stdio that a model wrote from the contract's page. */
import { describePrograms } from '../describe-programs.ts';

describePrograms('delegator/fifth', {
  forRight: (seed) => ({ searchOnly: true, runs: 12, seed }),
});
