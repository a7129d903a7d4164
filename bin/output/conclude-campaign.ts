/** A campaign from its plan to its end: what `finality sim` runs, and what others did of it is added up to. */
import { parsed } from '../../model/input.ts';
import { campaignText, earlyFailureText, PLAIN, type RunHeader, type RunUnit } from '../../reports/index.ts';
import { badInput, InputError } from '../../runs/input-error.ts';
import { systemFrom } from '../../runs/inputs/subject.ts';
import { OpenRun, type RunPlace } from '../../runs/store/open-run.ts';
import { saveFailures } from '../../runs/store/results.ts';
import { blockKey, journaled, readBlock } from '../../sims/run/block-journal.ts';
import type { FailingRun } from '../../sims/run/campaign.ts';
import { FirstLook } from '../../sims/run/first-look.ts';
import { blocksOf } from '../../sims/run/parts.ts';
import type { ReadPlan } from '../../sims/run/plan.ts';
import { searchCampaign } from '../../sims/run/search.ts';
import type { AnyScenario } from '../../sims/system.ts';
import { readAnyPlan } from '../../sims/systems/index.ts';
import { conclude, concludePart, type Output } from './conclude.ts';
import { withRunner } from './runner.ts';
import { note, paint } from './terminal.ts';

export interface CampaignSettings extends Output {
  readonly workers: number;
  /** After so many ms no further block is begun. */
  readonly budgetMs?: number;
  /** Print the first counterexample to stderr as soon as there is one. */
  readonly showFirst?: boolean;
}

export async function runCampaign(
  { plan, system }: ReadPlan,
  run: OpenRun,
  settings: CampaignSettings,
): Promise<number> {
  const { workers, budgetMs } = settings;
  const { shard } = run.header;
  const started = performance.now();
  const look = settings.showFirst === true ? new FirstLook(system, plan) : undefined;
  const { result, found, interrupted } = await withRunner(workers, ({ runner, stop, campaign, show }) => {
    const failing = look === undefined ? undefined : showingFirst(look);
    return searchCampaign(journaled(runner, run), system, plan, plan.runs, plan.minimum, {
      corpus: plan.corpus,
      blockRuns: plan.blockRuns,
      inFlight: workers * 2,
      stop,
      ...(budgetMs === undefined ? {} : { isEnough: () => performance.now() - started > budgetMs }),
      ...(shard === null ? {} : { part: shard }),
      progress: campaign(system.name),
      ...(failing === undefined ? {} : { failing }),
      shortening: (property, done, of) => show(`shortening the schedules of ${property}, ${done + 1} of ${of}`),
    });
  });
  const idle = interrupted ? undefined : look?.withoutEffect(result.runs);
  if (idle !== undefined) note(`note: ${idle}`);
  if (interrupted) note(`interrupted: what is printed covers ${result.runs} of ${result.requested} runs`);
  const report = { kind: 'campaign', result, interrupted } as const;
  if (shard !== null)
    return concludePart(run, report, `${result.runs} of ${plan.runs} runs of ${system.name}`, settings);
  /** Where time was what was given, the same plan with so many runs gives the same. */
  const done = { ...plan, runs: result.requested };
  const code = conclude(run, report, () => campaignText(result, paint()), settings, done);
  saveFailures(found);
  return code;
}

/** Looks into the first runs while the workers start, and then at what they bring, until one counterexample is shown. */
function showingFirst(look: FirstLook<unknown, AnyScenario>): ((runs: readonly FailingRun[]) => void) | undefined {
  const first = look.begin();
  if (first !== undefined) {
    note(earlyFailureText(first, PLAIN));
    return undefined;
  }
  let isShown = false;
  return (runs) => {
    const found = isShown ? undefined : look.among(runs);
    if (found === undefined) return;
    isShown = true;
    note(earlyFailureText(found, PLAIN));
  };
}

/** Blocks that were done elsewhere come to what they would have come to here. `source`: where they are from, as a person names it. */
export async function addUpCampaign(
  source: string,
  header: RunHeader,
  units: readonly RunUnit[],
  settings: CampaignSettings & RunPlace,
  named: typeof systemFrom = systemFrom,
): Promise<number> {
  const read = readAnyPlan(header.plan, (name, kind) => parsed(named(name, kind)));
  if (!read.ok) throw new InputError(source, read.problems);
  refuseGaps(read.value, units);
  return runCampaign(read.value, new OpenRun(header, settings, units), settings);
}

/** Refuses an incomplete record, because missing blocks would be run here, which can take hours. */
function refuseGaps({ plan }: ReadPlan, units: readonly RunUnit[]): void {
  const values = new Map(units.map(({ key, value }) => [key, value]));
  const missing = blocksOf(plan).filter(
    (block) =>
      readBlock(values.get(blockKey({ draft: plan.draft, ...block })), { ...block, wantHashes: true }) === undefined,
  );
  const [first] = missing;
  if (first === undefined) return;
  throw badInput(
    `${missing.length} blocks of ${plan.blockRuns} runs are missing, the first from run ${first.from} on`,
    'run the part that they belong to again; nothing was judged',
  );
}
