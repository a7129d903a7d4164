/** `finality runs merge PART…`: the records of all parts of one run give the report that the run would have given on one machine. */

import { DEFAULT_ROLE, EFFECTS, roleNamed } from '../../conformance/roles/index.ts';
import { versionIn } from '../../conformance/runner/case-record.ts';
import { planSchemaOf, resultOfParts } from '../../conformance/runner/plan.ts';
import { problemsOf } from '../../model/json/schema-problems.ts';
import { jobOfParts, joined, type RunHeader, type RunUnit } from '../../reports/index.ts';
import { badInput, InputError, usageError } from '../../runs/input-error.ts';
import { finishTest } from '../../runs/library/conformance.ts';
import { type WorkerOptions, workersFrom } from '../../runs/library/work.ts';
import { checkRelease, roleOfParts } from '../../runs/store/earlier-parts.ts';
import { currentJob } from '../../runs/store/job.ts';
import { OpenRun } from '../../runs/store/open-run.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { runsFrom } from '../../runs/store/run-file.ts';
import type { Reporting } from '../options/shared-options.ts';
import { asCommand, show } from '../output/conclude.ts';
import { addUpCampaign } from '../output/conclude-campaign.ts';

export type MergeOptions = Reporting & WorkerOptions;

export async function merge(names: readonly string[], options: MergeOptions): Promise<number> {
  refuseOverwriting(undefined, options);
  const workers = workersFrom(options);
  const parts = runsFrom(names);
  const whole = joined(parts);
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
      return addUpCampaign(names[0] ?? '', header, units, { ...options, workers });
    case 'conformance': {
      const { role: name } = Object(header.plan) as { readonly role?: unknown };
      if (name === EFFECTS.name) return mergeEffects(names[0] ?? '', header, units, options);
      /** An unknown role is refused by the schema, which says where it stands. */
      const role = roleNamed(String(name)) ?? DEFAULT_ROLE;
      checkRelease(header);
      const read = planSchemaOf(role).safeParse(header.plan);
      if (!read.success) throw new InputError(names[0] ?? '', problemsOf(read.error.issues, header.plan));
      refuseTwoVersions(role.name, units);
      const run = new OpenRun(header, options, units);
      const records = parts.map(({ record }) => record);
      const sum = resultOfParts(roleOfParts(role, read.data.suite, records), read.data, run);
      if (!('missing' in sum)) return show(finishTest(run, sum, { ...options, ...asCommand() }), options);
      throw badInput(`${sum.missing} are in none of the files; nothing was judged`);
    }
    default:
      return refuseKind(header);
  }
}

async function mergeEffects(
  first: string,
  header: RunHeader,
  units: readonly RunUnit[],
  options: MergeOptions,
): Promise<number> {
  checkRelease(header);
  const plan = EFFECTS.planSchema.safeParse(header.plan);
  if (!plan.success) throw new InputError(first, problemsOf(plan.error.issues, header.plan));
  const run = new OpenRun(header, options, units);
  return show(finishTest(run, await EFFECTS.merged(plan.data, run), { ...options, ...asCommand() }), options);
}

/** The weakest statement of any part holds for the whole. */
function identityOf(parts: readonly RunHeader[]): Pick<RunHeader, 'job' | 'build'> {
  const job = jobOfParts(
    parts.map((part) => part.job),
    currentJob(),
  );
  return { job, build: parts.find(({ build }) => build !== 'files')?.build ?? 'files' };
}

/** If no file tells two builds apart, the version that the implementation gives may. */
function refuseTwoVersions(role: string, units: readonly RunUnit[]): void {
  const versions = new Set(units.flatMap(({ value }) => versionIn(value) ?? []));
  if (versions.size < 2) return;
  throw badInput(
    `the parts are of several versions of the ${role}: ${[...versions].join(', ')}; run all parts with one of them`,
  );
}

function refuseKind({ kind }: RunHeader): never {
  throw usageError(`a run of kind ${kind} has no parts`);
}
