/**
 * Writes the record of a run as NDJSON. During the run, the file gets a header and one line for each finished unit of work. At the end it is
 * rewritten as header, facts, checks and end, so that equal runs have equal bytes. Only shards keep their units, because a merge needs them.
 *
 * Digests cover these lines (`seal.ts`), and `reader.ts` rebuilds the units and the last line to verify them. So the order of their fields
 * must agree there.
 */

import { remarkSchema } from '../../properties/results/remarks/index.ts';
import { type Check, checkSchema } from '../check.ts';
import { inSchemaOrder } from '../in-order.ts';
import { EVENTS_FORMAT, EVENTS_VERSION, type RunFact, type RunHeader, type RunRecord, type RunUnit } from './record.ts';
import { RecordDigest, UnitDigestChain } from './seal.ts';

/** Returns the first line of a record, without its line break. `RunHeader` in `record.ts` explains the fields. */
export function headerLine({
  kind,
  release,
  job,
  folder,
  artifact,
  files,
  program,
  build,
  code,
  isGated,
  plan,
  test,
  shard,
}: RunHeader): string {
  const namedFiles = files.map(({ path, digest }) => ({ path, digest }));
  const part = shard === null ? null : { index: shard.index, of: shard.of };
  const of = job === null ? null : { pipeline: job.pipeline, name: job.name };
  const fields = { kind, release, job: of, folder, artifact, files: namedFiles, build, plan, test, shard: part };
  return JSON.stringify({ format: EVENTS_FORMAT, version: EVENTS_VERSION, ...fields, program, code, isGated });
}

/**
 * A key that is equal for two runs if they have the same kind, release and plan. So it is equal for all shards of a
 * run, even if other jobs did them and their files are in other places.
 */
export function planKeyOf(header: RunHeader): string {
  return headerLine({
    ...header,
    job: null,
    folder: undefined,
    artifact: null,
    files: [],
    program: undefined,
    build: 'files',
    code: undefined,
    isGated: undefined,
    test: undefined,
    shard: null,
  });
}

export function unitLine({ key, value }: RunUnit, chain: UnitDigestChain): string {
  const unit = { event: 'unit', key, value };
  return JSON.stringify({ ...unit, digest: chain.next(JSON.stringify(unit)) });
}

/** The last line if a person has stopped the run; `--resume` continues after it. */
export const INTERRUPTED_LINE = JSON.stringify({ event: 'interrupted' });

export function runLines({ header, units, about, checks, end }: RunRecord): readonly string[] {
  const first = headerLine(header);
  const chain = new UnitDigestChain(first);
  const lines = [
    first,
    ...(end === null || header.shard !== null ? units.toSorted(byKey).map((unit) => unitLine(unit, chain)) : []),
    ...about.map(factLine),
    ...checks.map(checkLine),
  ];
  if (end === null) return lines;
  const { conclusion, exitCode } = end;
  const remarks = end.remarks?.map((each) => inSchemaOrder(remarkSchema, each));
  const last = { event: 'finished', conclusion, exitCode, checks: checks.length, remarks };
  const seal = new RecordDigest();
  for (const line of [...lines, JSON.stringify(last)]) seal.add(line);
  return [...lines, JSON.stringify({ ...last, digest: seal.digest() })];
}

const byKey = (a: RunUnit, b: RunUnit): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);

const factLine = ({ name, value }: RunFact): string => JSON.stringify({ event: 'about', name, value });

export const checkLine = (check: Check): string =>
  JSON.stringify({ event: 'check', ...(inSchemaOrder(checkSchema, check) as Check) });
