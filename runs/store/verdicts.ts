/**
 * The folder in which the GitHub action collects the records that its gate will refuse. By a new record there, the action tells a
 * failed test from a failed build, and goes on with its later lines. The action fails as long as the folder has a record.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { RecordWithPath } from '../../reports/index.ts';
import { entriesOfFolder, writeAtomically } from '../files.ts';
import { readRun } from './run-file.ts';
import { RECORD_EXTENSION } from './run-folders.ts';

const folder = (): string => process.env.FINALITY_VERDICTS ?? '';

export const isInGitHubAction = (): boolean => folder() !== '';

/** Returns whether the action has the record now. A record replaces an earlier one of the same name. */
export const copyRecordForAction = (name: string, text: string): boolean =>
  isInGitHubAction() && writeAtomically(join(folder(), `${name}${RECORD_EXTENSION}`), text).ok;

/** For a gate among the lines of the action, which has said yes to these runs. */
export function removeCopiesForAction(accepted: readonly RecordWithPath[]): void {
  if (!isInGitHubAction()) return;
  for (const path of entriesOfFolder(folder()).map((name) => join(folder(), name))) {
    const left = readRun(path);
    if (left.ok && accepted.some(({ record }) => isDeepStrictEqual(record, left.value))) rmSync(path, { force: true });
  }
}
