/** Words the heading of a report's page, such as "Violated: 5 checks failed, with 2 causes." A reviewer may read nothing else. */

import type { Remark } from '../../../properties/results/remarks/index.ts';
import { countWithNoun } from '../../characters.ts';
import type { Check } from '../../check.ts';
import { conclusionOf } from '../../checks.ts';
import { tallyOf } from '../../explanation/index.ts';
import { warningCount } from '../../remarks.ts';

/** Begins with the conclusion and counts as every other format does. */
export function verdictSentence(checks: readonly Check[], causes: number, remarks: readonly Remark[]): string {
  const tally = tallyOf(checks);
  switch (conclusionOf(checks)) {
    case 'violated': {
      const why = tally.failed === 1 || causes === 0 ? '' : `, with ${countWithNoun(causes, 'cause')}`;
      return `Violated: ${countWithNoun(tally.failed, 'check')} failed${why}.`;
    }
    case 'inconclusive':
      return `Inconclusive: nothing failed, but ${countWithNoun(tally['not judged'] + tally.error, 'check')} could not be judged.`;
    case 'held': {
      const warnings = warningCount(remarks);
      const but = warnings === undefined ? '' : `, with ${warnings}`;
      return `Held: ${countWithNoun(tally.passed, 'check')} passed${but}.`;
    }
  }
}
