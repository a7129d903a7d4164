/**
 * Reads which warnings fail a run, from the options of the library or the command, and from the user's file.
 *
 * A warning's id may have a subject after its name, and `nameInId` returns the name alone. `REMARKS` lists the names of all warnings and notes.
 */
import * as z from 'zod';
import { nearestNameAdvice } from '../../model/nearest-name.ts';
import {
  canBeAccepted,
  isIdOfWarning,
  nameInId,
  REMARKS,
  type WarningRules,
  warningRulesSchema,
} from '../../properties/results/remarks/index.ts';
import { RETIRED_IDS } from '../../properties/results/remarks/migration.ts';
import type { RunHeader } from '../../reports/index.ts';
import { usageError } from '../input-error.ts';

export interface WarningOptions {
  /**
   * By default, a run with a warning that is not accepted has the exit code 2, and fails under a test runner. `false`
   * lets such a run pass, for a first look at an old service. The CI gate never counts a run with `false`.
   */
  readonly failOnWarnings?: boolean | undefined;
  /** The ids of the warnings that you mean, such as `books-not-seen`. They are still shown, and do not fail the run. */
  readonly acceptWarnings?: readonly string[] | undefined;
}

/** The option `failOnWarnings` overrides the file's field, and the accepted ids of both add up. */
export function warningRulesFrom(options: WarningOptions, file: WarningOptions = {}): WarningRules {
  const fails = options.failOnWarnings ?? file.failOnWarnings ?? true;
  if (typeof fails !== 'boolean') throw usageError('failOnWarnings is neither true nor false');
  const accepted = [...new Set([...warningIds(options.acceptWarnings), ...warningIds(file.acceptWarnings)])].sort();
  return { fails, accepted };
}

/** Refuses an unknown id. A stored file may accept a retired id or the id of a note, and such an id accepts nothing. */
function warningIds(ids: readonly string[] = []): readonly string[] {
  if (!Array.isArray(ids) || ids.some((id) => typeof id !== 'string'))
    throw usageError('acceptWarnings is no list of ids', "Write a list such as ['books-not-seen'].");
  const unknown = ids.map(nameInId).find((name) => !Object.hasOwn(REMARKS, name) && !RETIRED_IDS.includes(name));
  const serious = ids.find((id) => !canBeAccepted(id));
  if (serious !== undefined)
    throw usageError(
      `the warning "${serious}" cannot be accepted`,
      `"finality explain ${serious}" says how to repair it.`,
    );
  if (unknown === undefined) return ids.filter(isIdOfWarning);
  throw usageError(
    `the accepted warning "${unknown}" does not exist (${nearestNameAdvice(unknown, Object.keys(REMARKS))})`,
    'A report shows the id of each warning in square brackets.',
  );
}

const planSchema = z.looseObject({ warningRules: warningRulesSchema.optional() });

/** Puts the rules into the plan of a run, where a policy of the CI gate finds them, and so does a merge of shards. */
export const headerWithWarningRules = (header: RunHeader, warningRules: WarningRules): RunHeader => ({
  ...header,
  plan: { ...planSchema.parse(header.plan), warningRules },
});

/** Copies the rules from the plan into the result, from which the checks and the exit code follow. */
export function resultWithWarningRules<Result extends object>(result: Result, { plan }: RunHeader): Result {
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
