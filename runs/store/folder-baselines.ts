/** A service of a monorepo may keep a baseline in its folder, for a gate of its own that is still to come. */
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
