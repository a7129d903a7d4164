/**
 * The public interface of the package: the model's documents and drafts, the properties, the simulator, and the tests
 * of a sink. The command line (`bin/`) uses the same parts.
 */

export {
  type CreateTarget as CreateSink,
  Refusal,
  type TargetHost as SinkHost,
  type TargetObject as InProcessSink,
} from './conformance/process/targets/in-process.ts';
export type { DecisionLog, Held, Register, Setting, Writer, Written } from './conformance/roles/log/decision-log.ts';
export { describeSinkConformance } from './conformance/roles/sink/describe.ts';
export type { DescribeOptions, TestRunner } from './conformance/runner/describe.ts';
export type { ClaimName } from './model/composite/claims.ts';
export type { CompositeDocument } from './model/composite/composite-document.ts';
export { readCompositeDocument } from './model/composite/composite-document.ts';
export { actDigest, compositeDigest } from './model/composite/digest.ts';
export { type Draft, parseDraft, REFERENCE } from './model/composite/draft.ts';
export { type DraftDefinition, defineDraft, type MachineChange } from './model/composite/draft-definition.ts';
export type { InputProblem, Parsed } from './model/input.ts';
export * as outputs from './model/machine/setup.ts';
export { type Observation, observationSchema, traceJsonSchema } from './model/observation.ts';
export type { Output } from './model/outputs.ts';
export * from './model/protocol/definition.ts';
export { CompositeJudge } from './properties/judge.ts';
export { lint } from './properties/lint/index.ts';
export { type Judgement, judgementFor, type Monitor, type Property, type PropertyId } from './properties/property.ts';
export { PROPERTIES } from './properties/registry.ts';
export type { CampaignResult, FailureSummary, MutantResult } from './properties/results/result.ts';
export { type CheckVerdict, type PropertyVerdict, propertyVerdict } from './properties/results/verdict.ts';
export { type Choices, SeededChoices, type Tape, TapeChoices } from './sims/run/choices.ts';
export { judgeReplay } from './sims/run/failure.ts';
export { cutAt, lengthOf, type Run, runTape } from './sims/run/run.ts';
export { searchCampaign } from './sims/run/search.ts';
export { shrink } from './sims/run/shrink.ts';
export { type Act, actSchema } from './sims/systems/composite/act.ts';
export { actOfDocument, profileOf } from './sims/systems/composite/act-of-document.ts';
export { CompiledDraft } from './sims/systems/composite/compiled-draft.ts';
export { SCENARIOS, type Scenario, scenarioSchema } from './sims/systems/composite/scenario.ts';
export { TraceCheck } from './sims/traces/trace-check.ts';
export { workerPool } from './sims/workers/worker-pool.ts';
