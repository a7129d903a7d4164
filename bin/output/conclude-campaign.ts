/**
 * Finishes a campaign of `finality sim` that was run in shards or by the workers of a queue. A campaign is divided into *blocks* of
 * consecutive seeded runs, and a record stores the result of each block as a *unit*. The campaign is started again with all those units, so it
 * skips every block and gives the result that one machine would have given.
 */
import { parsed } from '../../model/input.ts';
import type { RunHeader, RunUnit } from '../../reports/index.ts';
import { badInput, InputError } from '../../runs/input-error.ts';
import { systemFrom } from '../../runs/inputs/recorded-system.ts';
import { runCampaign } from '../../runs/library/simulate.ts';
import type { WorkerOptions } from '../../runs/library/work.ts';
import { checkRelease, migratedCampaign, readPlanOf } from '../../runs/store/migrations/campaign-shards.ts';
import { OpenRun, type RunPlace } from '../../runs/store/open-run.ts';
import { blockKey, readBlock } from '../../sims/run/campaign/block-journal.ts';
import { blocksOf } from '../../sims/run/campaign/parts.ts';
import type { ReadPlan } from '../../sims/run/campaign/stored-plan.ts';
import { type CommandOutputOptions, runAndPrintOutcome } from './conclude.ts';

/** Prints the result and returns the exit code. `source` names the origin of the units in errors. `named` loads the model that the plan names. */
export async function reportCampaignFromBlocks(
  source: string,
  header: RunHeader,
  units: readonly RunUnit[],
  settings: CommandOutputOptions & RunPlace & WorkerOptions,
  named: typeof systemFrom = systemFrom,
): Promise<number> {
  checkRelease(header);
  const read = readPlanOf(header, (name, kind, act) =>
    parsed(named(name, kind, undefined, act === undefined ? [] : [act])),
  );
  if (!read.ok) throw new InputError(source, read.problems);
  refuseGaps(read.value, units);
  const campaign = migratedCampaign(header, { ...read.value, units });
  const run = new OpenRun(header, settings, campaign.units);
  return (await runAndPrintOutcome(settings, (own) => runCampaign(campaign, run, { ...settings, ...own }))).exitCode;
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
