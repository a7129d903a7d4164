/**
 * Stores and reads the campaigns of `finality campaign` in PostgreSQL. A campaign is split into *blocks* of seeded runs. Each block is one job in the queue,
 * and its result is one row of `finality.blocks`.
 *
 * `release` is the version of this package. `system.sent` is the name of a built-in draft, or a user's draft as data. A *unit* is one line of finished work in
 * a record.
 */
import * as z from 'zod';
import { actDigest } from '../../../model/composite/digest.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import {
  headerLine,
  type QueuedCampaign,
  type RunHeader,
  type RunUnit,
  UnitDigestChain,
  unitLine,
} from '../../../reports/index.ts';
import { EXIT } from '../../../runs/exit-code.ts';
import { systemFrom } from '../../../runs/inputs/recorded-system.ts';
import { systemNamed, systemOf } from '../../../runs/kinds/engines.ts';
import { canMergeShardsOfRelease, readPlanOf } from '../../../runs/store/migrations/campaign-shards.ts';
import { runInText } from '../../../runs/store/run-file.ts';
import { VERSION } from '../../../runs/version.ts';
import { blockKey, blockValue } from '../../../sims/run/campaign/block-journal.ts';
import type { BlockResult } from '../../../sims/run/campaign/block-result.ts';
import { type Block, blocksOf } from '../../../sims/run/campaign/parts.ts';
import type { ReadPlan, StoredPlan } from '../../../sims/run/campaign/stored-plan.ts';
import type { DraftForThread, System } from '../../../sims/system.ts';
import { type Database, DatabaseProblem, rowsOf } from './database.ts';
import { QUEUE_SCHEMA } from './tables.ts';

/** Names the queue's task. A worker takes only the jobs of its own release, and of the draft `file` that it was given. */
export const taskOf = (release: string, file?: string): string =>
  `block ${release}${file === undefined ? '' : ` ${actDigest(file)}`}`;

/** The stored form of a composite's draft has a digest of its file only if the file adds roles or properties. */
const draftWithFunctions = z.object({ written: z.object({ digest: z.string() }) });

/** These models contain functions, so they cannot be stored as tables. A worker runs such code only if its user names the file. */
const needsFile = (kind: StoredPlan['kind'], sent: unknown): boolean =>
  kind === 'system' ||
  kind === 'open composite' ||
  (kind === 'composite' && draftWithFunctions.safeParse(sent).success);

export const blockJob = z.object({ campaign: z.string(), from: z.int().min(0), runs: z.int().min(1) });

/**
 * Adds a job for each block that has neither a result nor a job, so it can be repeated. $1 is the campaign, $2 the task, $3 the attempts, and $4 and $5 have
 * each block's first run and number of runs.
 */
const ADD = `
select count(*)::int as number from ${QUEUE_SCHEMA}.add_jobs(array(
  select json_populate_record(null::${QUEUE_SCHEMA}.job_spec, json_build_object(
    'identifier', $2::text, 'max_attempts', $3::int, 'job_key', $1::text || ' ' || first_run,
    'payload', json_build_object('campaign', $1::text, 'from', first_run, 'runs', runs)))
  from unnest($4::int[], $5::int[]) as planned (first_run, runs)
  where not exists (select from finality.blocks where campaign = $1 and blocks.first_run = planned.first_run)
    and not exists (select from ${QUEUE_SCHEMA}.jobs where key = $1 || ' ' || planned.first_run)
  order by first_run))`;

/** Gives all attempts back to the jobs that have used them up. */
const RETRY = `
select count(*)::int as number from ${QUEUE_SCHEMA}.reschedule_jobs(
  array(select id from ${QUEUE_SCHEMA}.jobs where key like $1 || ' %' and locked_at is null and attempts >= max_attempts),
  run_at => now(), attempts => 0, max_attempts => $2)`;

const numberRow = z.object({ number: z.int() });

/** The key under which the stored header holds a draft file. The file is stored as tables and rules, so that no worker runs its code. */
const DRAFT = 'draft';

function linesOf(header: RunHeader, { sent }: Pick<System, 'sent'>): readonly string[] {
  const first = headerLine(header);
  return [
    first,
    ...(typeof sent === 'string' ? [] : [unitLine({ key: DRAFT, value: sent }, new UnitDigestChain(first))]),
  ];
}

export interface Enqueued {
  readonly added: number;
  readonly retried: number;
}

export async function enqueueCampaign(
  database: Database,
  name: string,
  header: RunHeader,
  { plan, system }: ReadPlan,
  { attempts, retry }: { readonly attempts: number; readonly retry: boolean },
): Promise<Enqueued> {
  const blocks = blocksOf(plan);
  return database.transaction(async (client) => {
    const campaign = [name, header.release, linesOf(header, system).join('\n'), blocks.length];
    const insert = 'insert into finality.campaigns (name, release, header, blocks) values ($1, $2, $3, $4)';
    await rowsOf(client, z.unknown(), `${insert} on conflict do nothing`, campaign);
    const [from, runs] = [blocks.map((each) => each.from), blocks.map((each) => each.runs)];
    const task = taskOf(header.release, needsFile(plan.kind, system.sent) ? plan.draft : undefined);
    const [added] = await rowsOf(client, numberRow, ADD, [name, task, attempts, from, runs]);
    const [retried] = retry ? await rowsOf(client, numberRow, RETRY, [name, attempts]) : [];
    return { added: added?.number ?? 0, retried: retried?.number ?? 0 };
  });
}

/** Rebuilds the system from the stored draft. The digest in the plan later shows whether the draft is intact. */
const draftSent = (name: string, sent: unknown): Parsed<System> =>
  sent === undefined ? systemNamed(name) : parsed(systemOf(sent as DraftForThread));

export interface Planned extends ReadPlan {
  readonly header: RunHeader;
}

/** Reads a campaign's plan, or returns undefined if no campaign has that name. `file` is the draft file that the user allows to be run. */
export async function plannedCampaign(database: Database, name: string, file?: string): Promise<Planned | undefined> {
  const headerRow = z.object({ header: z.string() });
  const [row] = await database.rows(headerRow, 'select header from finality.campaigns where name = $1', [name]);
  if (row === undefined) return undefined;
  const run = runInText(row.header);
  const sent = run.ok ? run.value.units.find(({ key }) => key === DRAFT)?.value : undefined;
  const named = (draft: string, kind: StoredPlan['kind'], act?: unknown): Parsed<System> => {
    if (!needsFile(kind, sent)) return draftSent(draft, sent);
    if (draft === file) return parsed(systemFrom(draft, kind, undefined, [act]));
    const remedy = `name it: --draft ${draft}`;
    throw new DatabaseProblem(`${name} needs the code of ${draft}`, remedy, undefined, EXIT.badInput);
  };
  const read = run.ok ? readPlanOf(run.value.header, named) : run;
  if (run.ok && !canMergeShardsOfRelease(run.value.header))
    throw new DatabaseProblem(
      `${name} was enqueued by release ${run.value.header.release}, and this is ${VERSION}`,
      'use the same release on every machine: another one may come to other results',
      undefined,
      EXIT.badInput,
    );
  if (run.ok && read.ok) return { header: run.value.header, ...read.value };
  const [problem] = read.ok ? [] : read.problems;
  throw new DatabaseProblem(`the plan of ${name} cannot be read: ${problem?.reason}`, 'enqueue the campaign again');
}

/** Stores the result of a block. A duplicate is ignored, and so is a block of a campaign that has been removed. */
export async function keepBlock(database: Database, campaign: string, block: BlockResult): Promise<void> {
  await database.rows(
    z.unknown(),
    `insert into finality.blocks (campaign, first_run, value)
     select name, $2, $3 from finality.campaigns where name = $1
     on conflict (campaign, first_run) do update set times_done = blocks.times_done + 1`,
    [campaign, block.from, JSON.stringify(blockValue(block))],
  );
}

export async function isBlockDone(database: Database, campaign: string, { from }: Pick<Block, 'from'>) {
  const sql = 'select first_run as number from finality.blocks where campaign = $1 and first_run = $2';
  return (await database.rows(numberRow, sql, [campaign, from])).length > 0;
}

/** Returns the finished blocks as the units of a record, with the keys that a local campaign would give them. */
export async function unitsOf(database: Database, campaign: string, plan: StoredPlan): Promise<readonly RunUnit[]> {
  const blockRow = z.object({ from: z.int(), value: z.unknown() });
  const sql = 'select first_run as "from", value from finality.blocks where campaign = $1 order by first_run';
  const blocks = new Map(blocksOf(plan).map((block) => [block.from, block]));
  return (await database.rows(blockRow, sql, [campaign])).flatMap(({ from, value }) => {
    const block = blocks.get(from);
    return block === undefined ? [] : [{ key: blockKey({ draft: plan.draft, ...block }), value }];
  });
}

const progressRow = z.object({
  name: z.string(),
  release: z.string(),
  blocks: z.int(),
  done: z.int(),
  doing: z.int(),
  waiting: z.int(),
  failed: z.int(),
  again: z.int(),
  errors: z.array(z.object({ from: z.int(), attempts: z.int(), error: z.string().nullable() })),
});

/**
 * Counts the blocks of each campaign by state. A block with a stored result is done, even if its job is still in the queue. `again` counts blocks that were
 * done twice.
 */
const PROGRESS = `
with jobs as (
  select split_part(key, ' ', 1) as campaign, split_part(key, ' ', 2)::int as first_run, attempts, last_error,
    case when locked_at is not null then 'doing' when attempts >= max_attempts then 'failed' else 'waiting' end as state
  from ${QUEUE_SCHEMA}.jobs where key is not null
), open as (
  select * from jobs where not exists (
    select from finality.blocks where blocks.campaign = jobs.campaign and blocks.first_run = jobs.first_run)
)
select name, release, blocks,
  (select count(*)::int from finality.blocks where campaign = name) as done,
  (select count(*)::int from open where campaign = name and state = 'doing') as doing,
  (select count(*)::int from open where campaign = name and state = 'waiting') as waiting,
  (select count(*)::int from open where campaign = name and state = 'failed') as failed,
  (select count(*)::int from finality.blocks where campaign = name and times_done > 1) as again,
  array(
    select json_build_object('from', first_run, 'attempts', attempts, 'error', last_error) from open
    where campaign = name and (state = 'failed' or last_error is not null) order by state, first_run limit 5
  ) as errors
from finality.campaigns where $1::text is null or name = $1 order by added_at, name`;

/** Returns the progress of the named campaign, or of all campaigns. */
export async function progressOf(database: Database, name?: string): Promise<readonly QueuedCampaign[]> {
  return database.rows(progressRow, PROGRESS, [name ?? null]);
}

/** Removes a campaign with its results and its open jobs. The result of a block that is still running will be dropped. */
export async function removeCampaign(database: Database, name: string): Promise<boolean> {
  return database.transaction(async (client) => {
    const sql = 'delete from finality.campaigns where name = $1 returning 1 as number';
    const removed = await rowsOf(client, numberRow, sql, [name]);
    const open = `select id from ${QUEUE_SCHEMA}.jobs where key like $1 || ' %'`;
    await rowsOf(client, z.unknown(), `select id from ${QUEUE_SCHEMA}.complete_jobs(array(${open}))`, [name]);
    return removed.length > 0;
  });
}
