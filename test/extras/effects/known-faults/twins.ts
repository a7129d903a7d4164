/** The tests that several batches of programs with repaired twins share. */
import { test } from 'vitest';
import { KNOWN } from '../../../known.ts';
import { searchRows } from '../../../search.ts';
import type { KnownFault } from './batches.ts';
import type { Replayer } from './replay.ts';

/** One of `count` parts of the faults, counted from 1. A long batch is dealt out to several files, so that they can run side by side. */
export const partOf = (faults: readonly KnownFault[], part: number, count: number): readonly KnownFault[] =>
  faults.filter((_, index) => index % count === part - 1);

export function testReplays({ path, expectCaught, expectTwinHolds }: Replayer, faults: readonly KnownFault[]): void {
  for (const fault of faults) {
    test(`${path}/${fault.name} fails under its recorded schedule`, KNOWN, () => expectCaught(fault));
    test(`the twin of ${fault.name} holds under that schedule`, () => expectTwinHolds(fault));
  }
}

/** Only `.ci/search` runs these tests. */
export function testSearches({ expectFound }: Replayer, faults: readonly KnownFault[]): void {
  for (const fault of searchRows(faults)) test(`the search finds ${fault.name}`, () => expectFound(fault));
}
