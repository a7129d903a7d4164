/**
 * Joins the records of shards (*parts*) for `finality runs merge`. It refuses them unless they are all the shards of one run, with the same
 * release, plan and code. It returns their units of work, from which the caller computes the result.
 *
 * A header's `shard` is number `index` out of `of`, or null for a whole run. A problem's `pointer` is empty, since it concerns the whole file.
 */

import type { InputProblem } from '../../model/input.ts';
import { isOfSameCode } from './identity.ts';
import { planKeyOf, runLines } from './lines.ts';
import { releaseOf } from './migrations/versions.ts';
import type { RunHeader, RunRecord, RunUnit } from './record.ts';

export interface RecordWithPath {
  readonly path: string;
  readonly record: RunRecord;
}

export type JoinedShards =
  /** `header` is that of the whole run. The units of work, such as cases or blocks of runs, are in the order of the shards. */
  | { readonly ok: true; readonly header: RunHeader; readonly units: readonly RunUnit[] }
  | { readonly ok: false; readonly problems: readonly (InputProblem & { readonly path: string })[] };

export function joinShards(parts: readonly RecordWithPath[]): JoinedShards {
  const [first] = parts;
  if (first === undefined) return { ok: false, problems: [] };
  const whole = { ...first.record.header, shard: null };
  const of = first.record.header.shard?.of ?? 1;
  const refused = parts.flatMap(({ path, record }) => {
    const { header, end } = record;
    const problem = (reason: string, remedy: string) => [{ path, pointer: '', reason, remedy }];
    if (header.shard === null) return problem('this is a whole run, not a part of one', 'leave it out');
    if (end === null) return problem('this part never ended', 'run it again with --resume');
    if (header.shard.of !== of)
      return problem(`this is a part of ${header.shard.of}, the first of ${of}`, 'leave it out');
    if (releaseOf(header) !== releaseOf(whole))
      return problem(
        `this part is of finality ${releaseOf(header)}, and ${first.path} of ${releaseOf(whole)}`,
        'run all parts with one release: releases differ in what they judge',
      );
    if (planKeyOf(header) !== planKeyOf(whole))
      return problem(`this is a part of another run than ${first.path}`, 'run all parts with the same options');
    if (header.kind === 'conformance' && !isOfSameCode(header, whole))
      return problem(
        `this part has tested other code than ${first.path}`,
        'run all parts on the same commit and files',
      );
    return [];
  });
  if (refused.length > 0) return { ok: false, problems: refused };
  const there = new Set(parts.map(({ record }) => record.header.shard?.index));
  const missing = Array.from({ length: of }, (_, index) => index + 1).filter((index) => !there.has(index));
  if (missing.length > 0) {
    const reason = `part ${missing.slice(0, 20).join(', ')} of ${of} ${missing.length === 1 ? 'is' : 'are'} missing`;
    const remedy = 'give the records of all parts; nothing is judged without them';
    return { ok: false, problems: [{ path: first.path, pointer: '', reason, remedy }] };
  }
  /** Refused, because the later of two records for one shard would replace the other and could hide a violation. */
  const twice = parts.find(({ record }, at) =>
    parts.slice(0, at).some((other) => isSamePart(other.record, record) && !isEqual(other.record, record)),
  );
  if (twice !== undefined) {
    const reason = `part ${twice.record.header.shard?.index} is there twice, and did not come to the same`;
    return { ok: false, problems: [{ path: twice.path, pointer: '', reason, remedy: 'give one record of each part' }] };
  }
  return { ok: true, header: whole, units: parts.flatMap(({ record }) => record.units) };
}

const isSamePart = (a: RunRecord, b: RunRecord): boolean => a.header.shard?.index === b.header.shard?.index;

const isEqual = (a: RunRecord, b: RunRecord): boolean => runLines(a).join('\n') === runLines(b).join('\n');
