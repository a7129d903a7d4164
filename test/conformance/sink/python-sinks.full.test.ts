/** Sinks behind stdio that a model wrote from the contract's page. */
import { describePrograms } from '../describe-programs.ts';

describePrograms('sink/python', {
  /** The search needs a virtual clock. */
  forRight: (seed) => (seed === 'real-clock' ? { cases: ['timer-log-empty'] } : { searchOnly: true, runs: 30, seed }),
});
