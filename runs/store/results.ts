/**
 * Writes the files that commands leave behind, such as failures, traces, reports and the starter programs of `finality init`, and refuses paths that would
 * overwrite something else. It also draws the seed for `--seed random`.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { FoundTrace } from '../../sims/model-checker/counterexamples/failure.ts';
import { failurePath, removeIgnoringErrors, tracePath, writeAtomically } from '../files.ts';
import { badInput, orThrow, problemsText, usageError } from '../input-error.ts';
import { notice } from '../notices.ts';
import { type Outputs, whyOutputMayNotBeOverwritten } from './outputs.ts';

/** The limit of `--runs`. Counting distinct schedules takes at least 16 bytes for each run, and this many stay below 1 GiB. */
export const MOST_RUNS = 20_000_000;

/** Draws a seed if the text is `random`. Every result prints its seed, so the run can be repeated. */
export function resolveRandomSeed(text: string): string {
  return text === 'random' ? randomBytes(6).toString('hex') : text;
}

/** The paths whose latest write has failed. */
const unwritten = new Set<string>();

/** Writes a file, and returns whether that has worked. A failure only prints a notice, since it must not change the verdict. */
export function writeOrPrintProblem(path: string, text: string): boolean {
  const result = writeAtomically(path, text);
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
  for (const { failure } of found)
    writeOrPrintProblem(failurePath(failure.id), `${JSON.stringify(failure, null, 1)}\n`);
}

/** Saves the counterexamples of a search as traces, beside the failure files. */
export function saveTraces(traces: readonly FoundTrace[]): void {
  for (const { id, lines } of traces) writeOrPrintProblem(tracePath(id), `${lines.join('\n')}\n`);
}

/** Saves a generated schedule in which a target has failed, for `finality test --schedule`. */
export function saveSchedule(id: string, schedule: object): void {
  writeOrPrintProblem(failurePath(id), `${JSON.stringify(schedule, null, 1)}\n`);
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
  refuseOverwritingOtherFiles(options);
}

export function refuseOverwritingOtherFiles(outputs: Outputs): void {
  const reason = whyOutputMayNotBeOverwritten(outputs);
  if (reason !== undefined) throw badInput(reason);
}

/** For commands whose only output is the file. */
export function writeOrThrow(path: string, text: string): void {
  orThrow(path, writeAtomically(path, text));
}

/** Writes the files of a starter: all of them whole, or none. It replaces no file. */
export function writeNewFiles(files: readonly (readonly [path: string, text: string])[]): void {
  const [taken] = files.find(([path]) => existsSync(path)) ?? [];
  if (taken !== undefined) {
    const other = taken === files[0]?.[0] ? 'file' : 'folder';
    throw badInput(`${taken} exists already, and is left as it is: name another ${other}`);
  }
  for (const [index, [path, text]] of files.entries()) {
    const result = writeAtomically(path, text);
    if (!result.ok) for (const [earlier] of files.slice(0, index)) removeIgnoringErrors(earlier);
    orThrow(path, result);
  }
}
