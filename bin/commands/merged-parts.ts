/**
 * Runs `finality runs merge PART…`. It joins the records of all shards (*parts*) of one run, and gives the report that one machine would have given. The
 * *units* of a record are its finished cases or blocks of runs, so nothing is run again.
 */

import { problemsOfZodIssues } from '../../model/json/schema-problems.ts';
import { jobOfShards, joinShards, type RunHeader } from '../../reports/index.ts';
import { InputError, usageError } from '../../runs/input-error.ts';
import { finishTest } from '../../runs/library/test-run.ts';
import { defaultTester, testerNamed } from '../../runs/library/testers.ts';
import { planWithoutWarningRules } from '../../runs/library/warning-rules.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { currentJob } from '../../runs/store/job.ts';
import { checkRelease } from '../../runs/store/migrations/campaign-shards.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { runsFrom } from '../../runs/store/run-file.ts';
import type { ReportingOptions } from '../options/shared-options.ts';
import { commandLineRunOptions, printOutcome } from '../output/conclude.ts';
import { reportCampaignFromBlocks } from '../output/conclude-campaign.ts';

export type MergeOptions = ReportingOptions & WorkerOptions;

export async function merge(names: readonly string[], options: MergeOptions): Promise<number> {
  refuseOverwriting(undefined, options);
  const workers = workersFrom(options);
  const given = runsFrom(names);
  /** `.finality/runs` also has the record that this very command has begun. */
  const runs = given.filter(({ record }) => record.header.kind !== 'command');
  const parts = runs.length > 0 ? runs : given;
  const whole = joinShards(parts);
  if (!whole.ok) {
    throw new InputError(
      '',
      whole.problems.map(({ path, pointer, ...problem }) => ({
        ...problem,
        pointer: pointer === '' ? path : `${path} at ${pointer}`,
      })),
    );
  }
  const { units } = whole;
  const header = { ...whole.header, ...identityOf(parts.map(({ record }) => record.header)) };
  switch (header.kind) {
    case 'campaign':
      return reportCampaignFromBlocks(names[0] ?? '', header, units, { ...options, workers });
    /** This is a run of `finality test`. Each role has a *tester*, whose `merged` makes one result of the shards' records. */
    case 'conformance': {
      /** For an unknown role, the default tester's schema refuses the plan, and names the place of the role in it. */
      const tester = testerNamed(Object(header.plan).role) ?? defaultTester();
      checkRelease(header);
      const plan = tester.planSchema.safeParse(planWithoutWarningRules(header));
      if (!plan.success) throw new InputError(names[0] ?? '', problemsOfZodIssues(plan.error.issues, header.plan));
      const run = new OpenRun(header, options, units);
      const records = parts.map(({ record }) => record);
      return printOutcome(
        finishTest(run, await tester.merged(plan.data, run, records), { ...options, ...commandLineRunOptions() }),
        options,
      );
    }
    default:
      return refuseKind(header);
  }
}

/**
 * Returns the CI job and the build of the merged run. `build` is `files` if a run's files identify the code that was tested, which holds for the whole only
 * if it holds for every shard.
 */
function identityOf(parts: readonly RunHeader[]): Pick<RunHeader, 'job' | 'build'> {
  const job = jobOfShards(
    parts.map((part) => part.job),
    currentJob(),
  );
  return { job, build: parts.find(({ build }) => build !== 'files')?.build ?? 'files' };
}

function refuseKind({ kind }: RunHeader): never {
  throw usageError(`a run of kind ${kind} has no parts`);
}
