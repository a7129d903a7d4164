/** Coordinators that a model wrote from the contract's page. */
import { describePrograms } from '../describe-programs.ts';

for (const batch of ['coordinator/first', 'coordinator/second'])
  describePrograms(batch, { forRight: (seed) => ({ searchOnly: true, runs: 30, seed }) });
