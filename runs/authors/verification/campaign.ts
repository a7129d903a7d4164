/**
 * Turns the seeded runs of `finality sim` into verdicts by way of the judge, so that `sim` follows the same rules as the other commands. This file also makes
 * the warnings (`Remark`s) for a change that the runs never reach.
 */

import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { type CampaignResult, CUT_BY_WITHIN } from '../../../properties/results/result.ts';
import { countWithNoun } from '../../../reports/characters.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import type { CampaignPreview } from '../../../sims/run/campaign/preview.ts';
import type { CampaignOutput } from '../../../sims/run/campaign/search-campaign.ts';
import type { AnyScenario, System } from '../../../sims/system.ts';
import { judge } from '../judge/judge.ts';
import type { CheckFindings, JudgedCounterexample, PlannedCheck } from '../judge/plan.ts';
import type { EditedTransitionCoverage } from '../judge/written-transitions.ts';
import { findingsIn, verdictOfAnswer } from './one-engine.ts';

/** `campaign` makes the runs. After an interruption the verdicts cover the runs so far, and the result says how many those are. */
export async function runAndJudgeCampaign<Model extends Pick<System, 'properties'>>(
  system: Model,
  campaign: (system: Model) => Promise<CampaignOutput>,
): Promise<CampaignOutput> {
  const runs: PlannedCheck<Model, JudgedCounterexample, CheckFindings<JudgedCounterexample> & CampaignOutput> = {
    role: 'search',
    takes: () => true,
    isIndispensable: true,
    async run(model) {
      const searched = await campaign(model);
      return { ...searched, ...findingsIn(searched.result.properties) };
    },
  };
  const questions = system.properties.map(({ id }) => ({ property: id }));
  const judgment = await judge(system, { questions, checks: [runs] }, { stop: () => false });
  const { result, found, interrupted } = judgment.findingsOf(runs) as CampaignOutput;
  const properties = result.properties.map((row) => {
    const answer = judgment.answerOn(row.property);
    return answer === undefined ? row : { ...row, verdict: verdictOfAnswer(answer) };
  });
  return { result: { ...result, properties }, found, interrupted };
}

/** At most this many runs are repeated to see whether they reach the change. */
const MOST_RUNS_FOR_CHANGE = 20_000;

/**
 * Warns of each transition of a draft's file that the runs do not take. For a change without such transitions, such as another rule, `withoutEffect` gives a
 * warning until the change has come up. `preview` repeats the runs in this thread, since runs of other threads or of a record leave no transition tables here.
 */
export function unreachedChangeRemarks(
  system: System,
  { act, scenarios, runs }: CampaignPlan<unknown, AnyScenario> & { readonly runs: number },
  preview: CampaignPreview<unknown, AnyScenario>,
  written: EditedTransitionCoverage,
): readonly Remark[] {
  const mostRuns = Math.min(runs, MOST_RUNS_FOR_CHANGE);
  // A single scenario has the faults that the user has chosen.
  const id = scenarios.length > 1 ? 'never-ran' : 'needs-more-faults';
  if (written.isEmpty) {
    preview.runUntil(() => system.withoutEffect?.() === undefined, mostRuns);
    const idle = system.withoutEffect?.();
    return idle === undefined ? [] : [remark(id, idle)];
  }
  const tables = system.tables?.(act);
  if (tables === undefined) return [];
  preview.runUntil(() => {
    written.note(tables);
    return written.untaken.length === 0;
  }, mostRuns);
  return written.remarksAfterRuns(id, mostRuns);
}

/** A user's model may bound its states by `within`. The witness `cut-by-within: PROPERTY` counts the runs that end in a violation beyond it. */
export function warningsOfViolationsOutsideBounds({ witnesses }: CampaignResult): readonly Remark[] {
  const prefix = `${CUT_BY_WITHIN}: `;
  return witnesses
    .filter(({ id, count }) => id.startsWith(prefix) && count > 0)
    .map(({ id, about, count }) => {
      const subject = id.slice(prefix.length);
      const text = `in ${countWithNoun(count, 'run')}, ${about}: finality verify shows the shortest`;
      return remark('violated-beyond-within', text, { subject, rules: [subject] });
    });
}
