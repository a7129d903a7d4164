/** Sinks behind stdio that a model wrote from the contract's page. */
import { describePrograms } from '../describe-programs.ts';

/** The search needs a virtual clock, and a sink that can prepare. */
const UNSEARCHED: Readonly<Record<string, string>> = {
  'real-clock': 'timer-log-empty',
  'wall-clock': 'timer-log-empty',
  'no-prepare': 'unprepared-post-reply-lost',
};

for (const batch of ['sink/python', 'sink/python-second'])
  describePrograms(batch, {
    forRight(seed) {
      const only = UNSEARCHED[seed];
      return only === undefined ? { searchOnly: true, runs: 30, seed } : { cases: [only] };
    },
  });
