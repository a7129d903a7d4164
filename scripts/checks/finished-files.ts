/**
 * The list of the test files that `.ci/full` has finished, with one line of JSON for each. The list outlives a killed run, so
 * `.ci/full --resume` can skip what has passed. A later line of a file outranks an earlier one.
 */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** What a result depends on. A resumed run trusts only the results with the same scope. */
export interface RunScope {
  /**
   * A digest of the repository's files and Node's version, and the value of `--third`, which says which third of the corpus runs for real. `.ci/full`
   * computes it.
   */
  readonly tree: string;
  /** True under `--known`, which runs only some tests of a file. */
  readonly isKnownOnly: boolean;
}

export interface FinishedFile extends RunScope {
  /** The path from the root of the repository. For the verdict on a whole lane, with its steps that are no test files, it is the lane's name. */
  readonly file: string;
  /** False also if a test was skipped, if the file has left an uncaught error, or if it has only begun. */
  readonly hasPassed: boolean;
  readonly hasOnlyBegun?: true;
  readonly tests: number;
  /** The duration includes the file's imports and hooks. */
  readonly seconds: number;
}

const LIST = '.finality/finished-files.ndjson';

/** The scope of the `.ci/full` that has started this process. */
export function currentScope(): RunScope {
  const { CHECKED_TREE: tree, KNOWN_ONLY: knownOnly } = process.env;
  if (!tree) throw new Error('CHECKED_TREE is not set. Run this script through .ci/full.');
  return { tree, isKnownOnly: Boolean(knownOnly) };
}

/** The line break comes first, so that a line that a kill has cut short does not spoil the next line. */
export function appendFinished(finished: FinishedFile): void {
  mkdirSync(dirname(LIST), { recursive: true });
  appendFileSync(LIST, `\n${JSON.stringify(finished)}`);
}

export function readFinished(): readonly FinishedFile[] {
  const lines = existsSync(LIST) ? readFileSync(LIST, 'utf8').split('\n') : [];
  const wholeLines = lines.filter((line) => line.endsWith('}'));
  return wholeLines.map((line): FinishedFile => JSON.parse(line));
}

export const lastResults = (list: readonly FinishedFile[]): ReadonlyMap<string, FinishedFile> =>
  new Map(list.map((finished) => [finished.file, finished]));

/** The results in this scope, the oldest first. */
export const finishedIn = (scope: RunScope): readonly FinishedFile[] =>
  readFinished().filter(({ tree, isKnownOnly }) => tree === scope.tree && isKnownOnly === scope.isKnownOnly);
