/**
 * Exports the decision of the CI gate, and the schemas of its two files: the policy, and the baseline of known failures. All of it is pure.
 * `bin/commands/gate.ts` reads the files and prints.
 */

export { type Baseline, baselineSchema, EMPTY_BASELINE, updatedBaseline } from './baseline.ts';
export { decideGate } from './decision.ts';
export { isMerged } from './gate.ts';
export { policyOf, policySchema, testsSameSubject } from './policy.ts';
export type { Decision } from './reason.ts';
export { type ChangesSinceRun, type InspectedRun, type OtherFiles, standingOf } from './standing.ts';
export { decisionJson, decisionText } from './text.ts';
