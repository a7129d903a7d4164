/** Reads which warnings fail a run, from the options of the library or the command, and from the user's file. */
import * as z from 'zod';
import { nearestText } from '../../model/nearest-name.ts';
import { nameInId, REMARKS, type WarningRules, warningRulesSchema } from '../../properties/results/remarks/index.ts';
import type { RunHeader } from '../../reports/index.ts';
import { usageError } from '../input-error.ts';

export interface WarningOptions {
  /**
   * A run with a warning is no pass: it has the exit code 2, and fails under a test runner. A warning says that the run has
   * seen something that is a bug, unless you mean it.
   */
  readonly failOnWarnings?: boolean | undefined;
  /** The ids of the warnings that you mean, such as `late-hold`. They are still shown, and do not fail the run. */
  readonly acceptWarnings?: readonly string[] | undefined;
}

/**
 * Returns undefined if neither option is set. The option `failOnWarnings` overrides the file's field, and the accepted
 * ids of both add up.
 */
export function warningRulesFrom(options: WarningOptions, file: WarningOptions = {}): WarningRules | undefined {
  const fails = options.failOnWarnings ?? file.failOnWarnings ?? false;
  if (typeof fails !== 'boolean') throw usageError('failOnWarnings is neither true nor false');
  const accepted = [...new Set([...knownIds(options.acceptWarnings), ...knownIds(file.acceptWarnings)])].sort();
  return fails || accepted.length > 0 ? { fails, accepted } : undefined;
}

function knownIds(ids: readonly string[] = []): readonly string[] {
  if (!Array.isArray(ids) || ids.some((id) => typeof id !== 'string'))
    throw usageError('acceptWarnings is no list of ids', "Write a list such as ['late-hold'].");
  const unknown = ids.map(nameInId).find((name) => !Object.hasOwn(REMARKS, name));
  if (unknown === undefined) return ids;
  throw usageError(
    `the accepted warning "${unknown}" does not exist (${nearestText(unknown, Object.keys(REMARKS))})`,
    'A report shows the id of each warning in square brackets.',
  );
}

const planSchema = z.looseObject({ warningRules: warningRulesSchema.optional() });

/** Puts the rules into the plan of a run, where a policy of the CI gate finds them, and so does a merge of shards. */
export const withWarningRules = (header: RunHeader, warningRules: WarningRules | undefined): RunHeader =>
  warningRules === undefined ? header : { ...header, plan: { ...planSchema.parse(header.plan), warningRules } };

/** Copies the rules from the plan into the result, from which the checks and the exit code follow. */
export function underWarningRules<Result extends object>(result: Result, { plan }: RunHeader): Result {
  const warningRules = planSchema.safeParse(plan).data?.warningRules;
  return warningRules === undefined ? result : { ...result, warningRules };
}

/** The plan as the runner of a role has written it, which knows nothing of these rules. */
export function planWithoutWarningRules({ plan }: RunHeader): unknown {
  const read = planSchema.safeParse(plan);
  if (!read.success) return plan;
  const { warningRules: _, ...ofRunner } = read.data;
  return ofRunner;
}
