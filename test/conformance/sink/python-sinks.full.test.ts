/** Sinks behind stdio that a model wrote from the contract's page. */

import { sizeOf } from '../../search.ts';
import { describePrograms } from '../describe-programs.ts';
import { seedFor } from '../seed-for.ts';

/** The search needs a virtual clock, and a sink that can prepare. */
const UNSEARCHED: Readonly<Record<string, string>> = {
  'real-clock': 'timer-log-empty',
  'wall-clock': 'timer-log-empty',
  'no-prepare': 'unprepared-post-reply-lost',
};

for (const batch of ['sink/python-storage', 'sink/python-handles'])
  describePrograms(batch, {
    forRight(name) {
      const only = UNSEARCHED[name];
      return only === undefined
        ? { searchOnly: true, runs: sizeOf({ sample: 4, whole: 30 }), seed: seedFor(name) }
        : { cases: [only] };
    },
  });
