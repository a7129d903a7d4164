/**
 * Decides what the fence means for the verdict of a run, for hooks, sinks and `test effects` alike. The fence must neither blame a right program nor hide a bug.
 *
 * | The fence has                                       | and then the program           | The verdict is |
 * | --------------------------------------------------- | ------------------------------ | -------------- |
 * | done nothing that the program could notice          | does anything                  | `stands`       |
 * | ignored a change that it could have read back       | keeps all rules                | `stands`       |
 * | done that                                           | stops, and breaks no rule      | `not tested`   |
 * | refused a call                                      | keeps all rules, or stops      | `not tested`   |
 * | done either                                         | breaks a rule in any other way | `doubtful`     |
 */
import { basename, dirname, isAbsolute } from 'node:path';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { Interference } from './interference.ts';

/** How a run behind the fence has gone. */
export interface RunBehindFence {
  /** The message of the failed check, if there is one. */
  readonly violation?: string | undefined;
  /** The program has died, has not started, or has given no definite response. */
  readonly hasStopped?: boolean;
}

export type VerdictBehindFence =
  | { readonly is: 'stands' }
  /** `why` can follow the word "since", and ends with the remedy. */
  | { readonly is: 'not tested'; readonly why: string }
  /** A real bug looks the same as a failure that the fence has caused, so the warning that replaces the failure cannot be accepted. */
  | { readonly is: 'doubtful'; readonly warning: Remark };

/** Ends each remedy that offers the option. */
export const RISK_OF_LONG_SKIPS = 'which removes the protection of your data, so that your jobs may really delete it';

/** `remedy` says how the program of this suite keeps its data inside the test. */
export function verdictBehindFence(
  { refused, noticeable }: Interference,
  { violation, hasStopped = false }: RunBehindFence,
  remedy: string,
): VerdictBehindFence {
  if (refused === undefined && noticeable === undefined) return { is: 'stands' };
  const kept =
    refused === undefined ? `the changes to ${noticeable} were ignored` : `the program was kept from ${refused}`;
  const cause = `${kept}, as nothing outside the test may change once the clock has been far ahead`;
  const isStoppedByRefusal = hasStopped && refused !== undefined;
  if (violation !== undefined && !isStoppedByRefusal) {
    const text = `${violation.replace(/\.$/, '')}. Before that, ${cause}. The violation is a bug, unless the program needs that data: ${remedy}`;
    return { is: 'doubtful', warning: remark('violated-behind-fence', text) };
  }
  return refused !== undefined || hasStopped ? { is: 'not tested', why: `${cause}: ${remedy}` } : { is: 'stands' };
}

/** A job may try to delete thousands of files in one folder. */
const MOST_NAMES_OF_FOLDER = 40;

/** Returns a list such as "/srv/logs/{a.log, b.log}; the process 4711". */
export function listOfChanges(changes: readonly string[]): string {
  const byFolder = Map.groupBy(changes.toSorted(), (each) => (isAbsolute(each) ? dirname(each) : each));
  const groups = [...byFolder].map(([folder, paths]) => {
    if (paths.length === 1) return paths[0];
    const names = paths.slice(0, MOST_NAMES_OF_FOLDER).map((path) => basename(path));
    const rest = paths.length - names.length;
    return `${folder}/{${names.join(', ')}${rest > 0 ? ` and ${rest} more` : ''}}`;
  });
  return groups.join('; ');
}
