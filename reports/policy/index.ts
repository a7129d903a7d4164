/**
 * Decides whether runs are good enough: a policy, a baseline of known failures, and the decision. Pure;
 * `bin/commands/gate.ts` reads the files and prints.
 */

export { type Baseline, baselineSchema, EMPTY_BASELINE, updated } from './baseline.ts';
export { decided } from './decision.ts';
export { isMerged } from './gate.ts';
export { policyOf, policySchema, testsSameSubject } from './policy.ts';
export type { Decision } from './reason.ts';
export { type GivenRun, type OtherFiles, type Since, standingOf } from './standing.ts';
export { decisionJson, decisionText } from './text.ts';
