/**
 * Declares `Report`, which is what a command hands to `reports/`: its result together with the kind of that result. The keys of
 * `RESULT_SCHEMAS` are those kinds. Records and `--json` store them, so they must not change.
 */
import { findingsResultSchema } from '../properties/results/findings.ts';
import { mutationMatrixResultSchema } from '../properties/results/matrix-result.ts';
import type { Plain } from '../properties/results/plain.ts';
import {
  campaignResultSchema,
  comparisonResultSchema,
  conformanceResultSchema,
  lintResultSchema,
  mainResultSchema,
  mutationTableResultSchema,
  proofResultSchema,
  replayResultSchema,
  verificationResultSchema,
} from '../properties/results/result.ts';
import { traceResultSchema } from '../properties/results/trace-result.ts';

export const RESULT_SCHEMAS = {
  main: mainResultSchema,
  campaign: campaignResultSchema,
  lint: lintResultSchema,
  mutations: mutationTableResultSchema,
  trace: traceResultSchema,
  replay: replayResultSchema,
  verification: verificationResultSchema,
  conformance: conformanceResultSchema,
  comparison: comparisonResultSchema,
  matrix: mutationMatrixResultSchema,
  findings: findingsResultSchema,
  proof: proofResultSchema,
} as const;

export type Results = { readonly [Kind in keyof typeof RESULT_SCHEMAS]: Plain<(typeof RESULT_SCHEMAS)[Kind]> };

export type Report = {
  readonly [Kind in keyof Results]: { readonly kind: Kind; readonly result: Results[Kind] };
}[keyof Results];
