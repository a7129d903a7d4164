/**
 * Turns an effects file of any version into one of the current version, 3. It validates an older file by its own schema, and then converts version 1 to 2, and
 * 2 to 3. The result's `source` says where each moved field came from, so that later problems can point into the user's file.
 */
import { type Parsed, parsed } from '../../../../model/input.ts';
import { isObject } from '../../../io/values.ts';
import { problemsFoundBy } from '../problem.ts';
import { validated } from '../reader/validate.ts';
import type { Source } from '../spec.ts';
import { checkOlderFile, checkVersion, isOlder, withWayToVersion3 } from './mistakes.ts';
import { olderFileSchema } from './older-schema.ts';
import { fromVersion1 } from './version-1.ts';
import { fromVersion2 } from './version-2.ts';

export interface Migrated {
  /** The file in version 3. The caller must still validate it. */
  readonly file: unknown;
  readonly source: Source;
}

export function migrated(value: unknown, { isOfHooks = false } = {}): Parsed<Migrated> {
  const stored = isObject(value) ? value : {};
  const misplaced = problemsFoundBy((problem) => checkVersion(stored, problem));
  if (misplaced.length > 0) return { ok: false, problems: misplaced };
  if (!isOlder(stored)) return parsed({ file: value, source: { file: { effects: {}, ...stored }, origins: {} } });

  const older = validated(value, olderFileSchema);
  if (!older.ok) return { ok: false, problems: older.problems.map((each) => withWayToVersion3(each, value)) };
  const problems = problemsFoundBy((problem) => checkOlderFile(older.value, problem, isOfHooks));
  if (problems.length > 0) return { ok: false, problems };
  /** The suite for hooks reads versions 1 and 2 alike. */
  const { file, origins } = fromVersion2(stored.version === 1 && !isOfHooks ? fromVersion1(older.value) : older.value);
  return parsed({ file, source: { file: older.value, origins } });
}
