/**
 * Tells the record of a *short run* from that of a whole suite. The short run is a quick selection of the cases for hooks (`cases:
 * ['short']`). Reports mark its conclusion, and the CI gate counts it only for an entry of the policy that accepts it.
 */
import * as z from 'zod';
import { asksForShortRun, ONLY_SHORT_RUN } from '../../properties/results/short-run.ts';
import type { RunRecord } from './record.ts';

/** The record of a short run has this fact. So has an entry of a policy that is content with a short run. */
export const SHORT_RUN_FACT = { name: 'selection', value: 'the short run' } as const;

const planSchema = z.object({ only: z.array(z.unknown()).nullable() });

/** The plan of a test names its cases under `only`, which is null for the whole suite. */
const namedCasesOf = ({ header: { kind, plan } }: RunRecord) =>
  kind === 'conformance' ? planSchema.safeParse(plan).data?.only : undefined;

export const hasAllCases = (run: RunRecord): boolean => namedCasesOf(run) === null;

/** This reads the plan, since a run that has never ended has no facts. */
export const isShortRun = (run: RunRecord): boolean => asksForShortRun(namedCasesOf(run));

/** Returns the words that follow the joint conclusion of these runs, if any of them is a short run. */
export function shortRunCaveat(runs: readonly RunRecord[]): string | undefined {
  const shortRuns = runs.filter(isShortRun).length;
  if (shortRuns === 0) return undefined;
  return shortRuns === runs.length ? ONLY_SHORT_RUN : `${ONLY_SHORT_RUN} in ${shortRuns} of ${runs.length} runs`;
}
