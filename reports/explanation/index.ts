/** The explanation of a failure, and the count of a run's checks, which every format shows alike. */
export { type Cause, causesOf, inCauseOrder, isFailureWithCounterexample } from './causes.ts';
export { harmOfRules } from './diagnosis.ts';
export { type Explanation, explain, lineInProject } from './explain.ts';
export {
  type CheckOutcome,
  OUTCOMES,
  outcomeOf,
  summaryClauseChecks,
  tallyOf,
  tallyText,
  withoutSummaryClauses,
} from './tally.ts';
