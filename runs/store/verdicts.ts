/**
 * The folder in which the GitHub action collects the records that its gate will refuse. By a new record there, the action tells a
 * failed test from a failed build, and goes on with its later lines. The action fails as long as the folder has a record.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { NamedRecord } from '../../reports/index.ts';
import { namesIn, writeWhole } from '../files.ts';
import { readRun } from './run-file.ts';
import { EVENTS } from './run-folders.ts';

const folder = (): string => process.env.FINALITY_VERDICTS ?? '';

export const isInAction = (): boolean => folder() !== '';

/** Returns whether the action has the record now. A record replaces an earlier one of the same name. */
export const leaveVerdict = (name: string, text: string): boolean =>
  isInAction() && writeWhole(join(folder(), `${name}${EVENTS}`), text).ok;

/** For a gate among the lines of the action, which has said yes to these runs. */
export function removeVerdicts(accepted: readonly NamedRecord[]): void {
  if (!isInAction()) return;
  for (const path of namesIn(folder()).map((name) => join(folder(), name))) {
    const left = readRun(path);
    if (left.ok && accepted.some(({ record }) => isDeepStrictEqual(record, left.value))) rmSync(path, { force: true });
  }
}
