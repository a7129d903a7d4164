/**
 * Returns the baselines that lie in a folder. A service of a monorepo may keep its own baseline there, and `gating.ts` asks whether that would accept a
 * failure. Files are recognised by their content, and any that is no valid baseline is skipped.
 */
import { join } from 'node:path';
import { undefinedIfThrows } from '../../conformance/io/launch/tree.ts';
import { type Baseline, baselineSchema } from '../../reports/index.ts';
import { entriesOfFolder } from '../files.ts';
import { isFileOfThisTool } from '../fingerprints/own-files.ts';
import { jsonFrom } from '../inputs/documents.ts';

export const baselinesIn = (folder: string): readonly Baseline[] =>
  entriesOfFolder(folder)
    .map((name) => join(folder, name))
    .filter((path) => isFileOfThisTool(path))
    .flatMap((path) => undefinedIfThrows(() => jsonFrom(path, baselineSchema)) ?? []);
