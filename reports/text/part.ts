/**
 * Prints the result of one shard of a run (`--shard i/n`), as text or as JSON. A shard has no conclusion without the others, so the output
 * says what it did, what it found violated, and how to merge the records.
 */
import type { Remark } from '../../properties/results/remarks/index.ts';
import { oneLine } from '../characters.ts';
import type { Check } from '../check.ts';
import type { Paint } from '../paint.ts';
import { howToAccept, warningText } from '../remarks.ts';
import type { Shard } from '../run/record.ts';
import { indented, labelled } from './layout.ts';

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
export function partText(part: ShardSummary, colours: Paint, failing: readonly Remark[] = []): string {
  const { shard, did, violated, warnings = [], path } = part;
  const { index, of } = shard;
  const failingIds = [...new Set(failing.map(({ id }) => id))];
  const remedy = failingIds.length === 0 ? [] : [howToAccept(failingIds)];
  return [
    `${colours.bold(`Part ${index} of ${of}`)}: ${oneLine(did)}`,
    ...indented([
      ...labelled(
        'violated',
        LABEL,
        violated.map(({ name, why }) => colours.red(oneLine(`${name}: ${why}`))),
      ),
      ...labelled(
        'warning',
        LABEL,
        [...warnings.map(warningText), ...remedy].map((line) => oneLine(line)),
      ),
      ...labelled('record', LABEL, [oneLine(path)]),
      ...labelled('next', LABEL, [colours.cyan(`finality runs merge, with the records of all ${of} parts`)]),
    ]),
  ].join('\n');
}

/** Ends with a line break. */
export function partJson({ shard: { index, of }, did, violated, warnings, path }: ShardSummary): string {
  const checks = violated.map(({ suite, subject, name, why }) => ({ suite, subject, name, why }));
  const document = { format: 'composite-finality/result', version: 1, kind: 'part', part: { index, of }, did };
  return `${JSON.stringify({ ...document, violated: checks, warnings, record: path }, null, 2)}\n`;
}
