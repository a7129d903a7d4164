/** Coordinators that a model wrote from the contract's page. */
import { describePrograms } from '../describe-programs.ts';

const MISSED = {
  first: 'it needs a kill between a write and the call that follows it without a pause',
  second: 'no default schedule shows it',
};

for (const [batch, reason] of Object.entries(MISSED))
  describePrograms(`coordinator/${batch}`, {
    missed: { 'optional-not-resumed': reason },
    forRight: (seed) => ({ searchOnly: true, runs: 30, seed }),
  });
