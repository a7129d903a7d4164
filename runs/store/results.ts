/** What commands do with their results at the edge: save failures, write reports, draw a seed. */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { FoundTrace } from '../../sims/model-checker/counterexamples/failure.ts';
import { discard, failurePath, tracePath, writeWhole } from '../files.ts';
import { badInput, orThrow, problemsText, usageError } from '../input-error.ts';
import { notice } from '../notices.ts';
import { foreignOutput, type Outputs } from './outputs.ts';

/** Distinct schedules are counted exactly, in a table of 16 bytes a run or more; this many keep it below 1 GiB. */
export const MOST_RUNS = 20_000_000;

/** `--seed random` draws one; it is printed with every result, so nothing is lost. */
export function freshSeed(text: string): string {
  return text === 'random' ? randomBytes(6).toString('hex') : text;
}

/** The paths whose latest write has failed. */
const unwritten = new Set<string>();

/** Says why not, and leaves the verdict alone: what was found does not depend on where it can be kept. */
export function written(path: string, text: string): boolean {
  const result = writeWhole(path, text);
  if (result.ok) unwritten.delete(path);
  else {
    unwritten.add(path);
    notice(problemsText(path, result.problems));
  }
  return result.ok;
}

export const isUnwritten = (path: string): boolean => unwritten.has(path);

/** Takes the commands out of a report that need the file of a failure which could not be saved. */
export function withoutUnsavedFailures(report: string): string {
  const needsUnsaved = (command: string): boolean =>
    [...unwritten].some((path) => command.includes(path) || command.includes(`replay ${basename(path).split('.')[0]}`));
  return report.replace(/\bfinality .*/g, (command) =>
    needsUnsaved(command) ? 'not possible, since the failure could not be saved' : command,
  );
}

export function saveFailures(found: readonly { readonly failure: { readonly id: string } }[]): void {
  for (const { failure } of found) written(failurePath(failure.id), `${JSON.stringify(failure, null, 1)}\n`);
}

/** Schedules that an exploration found, as traces beside the failure files. */
export function saveTraces(traces: readonly FoundTrace[]): void {
  for (const { id, lines } of traces) written(tracePath(id), `${lines.join('\n')}\n`);
}

/** A generated schedule that a target failed in, as `finality test --schedule` runs it. */
export function saveSchedule(id: string, schedule: object): void {
  written(failurePath(id), `${JSON.stringify(schedule, null, 1)}\n`);
}

/** An output that would overwrite the input, or another output, is a mistake of the command line. */
export function refuseOverwriting(
  input: string | undefined,
  options: { readonly junit?: string; readonly html?: string; readonly events?: string; readonly tables?: string },
): void {
  const outputs = [options.junit, options.html, options.events, options.tables];
  const paths = [input, ...outputs].flatMap((path) => (path === undefined ? [] : [resolve(path)]));
  if (outputs.includes('') || new Set(paths).size < paths.length)
    throw usageError(
      `${options.tables === undefined ? '' : '--tables, '}--junit, --html and --events need a file each, and none of them may be the document`,
    );
  refuseForeign(options);
}

export function refuseForeign(outputs: Outputs): void {
  const reason = foreignOutput(outputs);
  if (reason !== undefined) throw badInput(reason);
}

/** For commands whose only output is the file. */
export function writeOrRefuse(path: string, text: string): void {
  orThrow(path, writeWhole(path, text));
}

/** Writes the files of a starter: all of them whole, or none. It replaces no file. */
export function writeNewFiles(files: readonly (readonly [path: string, text: string])[]): void {
  const [taken] = files.find(([path]) => existsSync(path)) ?? [];
  if (taken !== undefined) {
    const other = taken === files[0]?.[0] ? 'file' : 'folder';
    throw badInput(`${taken} exists already, and is left as it is: name another ${other}`);
  }
  for (const [index, [path, text]] of files.entries()) {
    const result = writeWhole(path, text);
    if (!result.ok) for (const [earlier] of files.slice(0, index)) discard(earlier);
    orThrow(path, result);
  }
}
