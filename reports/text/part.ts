/**
 * Prints the result of one shard of a run (`--shard i/n`), as text or as JSON. A shard has no conclusion without the others, so the output
 * says what it did, what it found violated, and how to merge the records.
 */
import type { Remark } from '../../properties/results/remarks/index.ts';
import { sanitizedLine } from '../characters.ts';
import type { Check } from '../check.ts';
import type { TextColours } from '../colours.ts';
import { howToAccept, warningText } from '../remarks.ts';
import type { Shard } from '../run/record.ts';
import { indented, withHangingLabel } from './layout.ts';

export interface ShardSummary {
  readonly shard: Shard;
  /** The work that was done, as a phrase. */
  readonly did: string;
  /** Violations that already count for the whole run. */
  readonly violated: readonly Check[];
  /** Absent if the shard has no warning. */
  readonly warnings?: readonly Remark[];
  /** The path of its record. */
  readonly path: string;
}

/** The width of the column of labels. */
const LABEL = 10;

/** `failing` are the warnings that keep the run from passing. */
export function shardText(part: ShardSummary, colours: TextColours, failing: readonly Remark[] = []): string {
  const { shard, did, violated, warnings = [], path } = part;
  const { index, of } = shard;
  const failingIds = [...new Set(failing.map(({ id }) => id))];
  const remedy = failingIds.length === 0 ? [] : [howToAccept(failingIds)];
  return [
    `${colours.bold(`Part ${index} of ${of}`)}: ${sanitizedLine(did)}`,
    ...indented([
      ...withHangingLabel(
        'violated',
        LABEL,
        violated.map(({ name, why }) => colours.red(sanitizedLine(`${name}: ${why}`))),
      ),
      ...withHangingLabel(
        'warning',
        LABEL,
        [...warnings.map(warningText), ...remedy].map((line) => sanitizedLine(line)),
      ),
      ...withHangingLabel('record', LABEL, [sanitizedLine(path)]),
      ...withHangingLabel('next', LABEL, [colours.cyan(`finality runs merge, with the records of all ${of} parts`)]),
    ]),
  ].join('\n');
}

/** Ends with a line break. */
export function shardJson({ shard: { index, of }, did, violated, warnings, path }: ShardSummary): string {
  const checks = violated.map(({ suite, subject, name, why }) => ({ suite, subject, name, why }));
  const document = { format: 'composite-finality/result', version: 1, kind: 'part', part: { index, of }, did };
  return `${JSON.stringify({ ...document, violated: checks, warnings, record: path }, null, 2)}\n`;
}
