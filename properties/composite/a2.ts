/**
 * A2: any two answers of the log that name a decision agree, even if different parties got them. The global state is the first such
 * decision, and `decisionProvenBy` returns the decision that an observation proves.
 */
import type { Decision } from '../../model/names.ts';
import { defineProperty } from '../property.ts';
import { decisionProvenBy, LOG_ANSWER_OBSERVATIONS } from './evidence.ts';

export const A2 = defineProperty<Decision | null, null>({
  id: 'A2',
  rule: 'Any two non-empty answers of the log agree.',
  clauses: ['CEF-THM-A2', 'CEF-LOG-01'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'a second non-empty answer is given',
  observes: [...LOG_ANSWER_OBSERVATIONS],
  monitor: () => ({
    whole: null,
    child: null,
    step(whole, child, observation) {
      const evidence = decisionProvenBy(observation);
      if (evidence === undefined) return { whole, child };
      return {
        whole: whole ?? evidence,
        child,
        exercised: whole !== null,
        violated: whole !== null && whole !== evidence,
      };
    },
  }),
  counterpart: (violating, earlier) => {
    const other = decisionProvenBy(earlier);
    return other !== undefined && other !== decisionProvenBy(violating);
  },
});
