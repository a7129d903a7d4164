/**
 * One explanation of a failure and one count of a run, which every format shows. `explain.ts` turns the evidence of a
 * check into harm, steps, cause and fix, by the tables in `rules/`; `causes.ts` orders and groups the failures of a run;
 * `tally.ts` counts. All of it is a pure function of checks, so a stored run is explained like a new one.
 */
export { type Cause, causesOf, inCauseOrder, isExplained } from './causes.ts';
export { type Explanation, explain, harmOfRules } from './explain.ts';
export { countedChecks, OUTCOMES, type Outcome, outcomeOf, summedClauses, tallyOf, tallyText } from './tally.ts';
