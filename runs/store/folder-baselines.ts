/**
 * Returns the baselines that lie in a folder. A service of a monorepo may keep its own baseline there, and `gating.ts` asks whether that would accept a
 * failure. Files are recognised by their content, and any that is no valid baseline is skipped.
 */
import { join } from 'node:path';
import { attempt } from '../../conformance/io/launch/tree.ts';
import { type Baseline, baselineSchema } from '../../reports/index.ts';
import { namesIn } from '../files.ts';
import { isOurs } from '../fingerprints/own-files.ts';
import { jsonFrom } from '../inputs/documents.ts';

export const baselinesIn = (folder: string): readonly Baseline[] =>
  namesIn(folder)
    .map((name) => join(folder, name))
    .filter((path) => isOurs(path))
    .flatMap((path) => attempt(() => jsonFrom(path, baselineSchema)) ?? []);
