/**
 * The entry of `finality mutate --omit`. It leaves out one piece of a statechart at a time (a handler, a branch or an
 * output), and reports which properties notice. Each omission becomes one row of a mutation matrix.
 */

import { OMIT_PREFIX } from '../../../model/machine/omissions.ts';
import { whyEquivalent } from '../../../model/registry/equivalent-omissions.ts';
import { DELEGATION_PROPERTIES, PROPERTIES } from '../../../properties/registry.ts';
import type { MatrixRow } from '../../../properties/results/matrix-result.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import { type Concurrency, mapConcurrently } from '../../../sims/run/campaign/concurrency.ts';
import type { JobRunner } from '../../workers/jobs.ts';
import { matrixRowWithDefaults, type RowOutcome } from '../mutations/matrix-rows.ts';
import type { ChartsToMutate } from './charts.ts';
import { runsUsingEachOmission } from './reaching-runs.ts';
import type { SelectedRunsResult } from './selected-runs.ts';

/** The properties that can notice an omission, in the order of the columns. */
export const OMISSION_PROPERTIES = [...PROPERTIES, ...DELEGATION_PROPERTIES].map(({ id }) => id);

interface OmissionOptions extends Concurrency {
  /** Selects the omissions to judge. */
  readonly only: (omission: string) => boolean;
}

/** What is known of one act from the runs of the complete draft. */
interface ActRuns {
  readonly plan: CampaignPlan;
  /** For each omission, the numbers of the runs that use the omitted piece. */
  readonly reaching: ReadonlyMap<string, readonly number[]>;
  /** The properties that the first runs violate and exercise while nothing is omitted. */
  readonly complete: SelectedRunsResult;
}

const firstRuns = (length: number): readonly number[] => Array.from({ length }, (_, run) => run);

export async function omissionRows(
  runner: JobRunner,
  charts: ChartsToMutate,
  options: OmissionOptions,
): Promise<readonly MatrixRow[]> {
  const acts: ActRuns[] = [];
  for (const act of options.stop() ? [] : charts.acts) {
    const reaching = runsUsingEachOmission(act, charts, options.only);
    const runs = reaching.size === 0 ? [] : firstRuns(charts.coverageRuns);
    const complete = await runner.do({ kind: 'shown', draft: charts.draft, plan: act.plan, runs });
    acts.push({ plan: act.plan, reaching, complete });
  }
  const omissions = [...new Set(acts.flatMap(({ reaching }) => [...reaching.keys()]))];
  return mapConcurrently(omissions, options, async (omission) => {
    const outcome = await judgeOmission(runner, omission, charts, acts);
    return matrixRowWithDefaults({
      mutation: `${OMIT_PREFIX}${omission}`,
      title: 'left out',
      judgedBy: 'simulator',
      ...outcome,
    });
  });
}

async function judgeOmission(
  runner: JobRunner,
  omission: string,
  charts: ChartsToMutate,
  acts: readonly ActRuns[],
): Promise<RowOutcome> {
  const actsThatReach = acts.filter(({ reaching }) => (reaching.get(omission)?.length ?? 0) > 0);
  if (actsThatReach.length === 0)
    return {
      outcome: 'did nothing',
      why: `none of ${charts.runs} runs${acts.length > 1 ? ' of each task' : ''} comes to it`,
    };

  const job = { kind: 'shown', draft: charts.without(omission) } as const;
  for (const { plan, reaching, complete } of actsThatReach) {
    const { violated } = await runner.do({ ...job, plan, runs: reaching.get(omission) ?? [], until: charts.until });
    // A violation that the complete draft has too is not caused by the omission.
    const caused = violated.filter((id) => !complete.violated.includes(id));
    if (caused.length > 0) return { outcome: 'killed', falls: caused.map((by) => ({ by, steps: null })) };
  }

  // No property fails. The omission is still noticed if a property is no longer exercised, as when nothing commits.
  let unexercised = OMISSION_PROPERTIES.filter((id) => acts.some(({ complete }) => complete.exercised.includes(id)));
  for (const { plan, complete } of acts) {
    const until = unexercised.filter((id) => complete.exercised.includes(id));
    if (until.length === 0) continue;
    const { exercised } = await runner.do({ ...job, plan, runs: firstRuns(charts.coverageRuns), until });
    unexercised = unexercised.filter((id) => !exercised.includes(id));
  }
  if (unexercised.length > 0) return { outcome: 'killed', why: `never exercised any more: ${unexercised.join(', ')}` };

  // Nothing notices the omission. That is fine only if we have written down why it is harmless.
  const why = whyEquivalent(omission) ?? null;
  return { outcome: why === null ? 'survived' : 'equivalent', why };
}
