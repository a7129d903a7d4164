/**
 * `npm run generate -- caught-effects [BATCH [FAULT…]]` runs the search of `test effects` on programs with known bugs, and records the failing schedule of
 * each in its batch's `caught-by.json`, for tests to replay. A batch is a folder of such programs. A schedule counts only if it violates a rule that the bug
 * is known to violate (`namesHarmOf`). A bug that the search misses keeps its old schedule, and the exit code is then 1.
 */
import '../../package/parts.ts';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { scheduleText } from '../../conformance/harness/search/faults.ts';
import {
  BATCHES,
  type Batch,
  faultIn,
  type KnownFault,
  namesHarmOf,
  runnerOf,
} from '../../extras/effects/test/known-faults/batches.ts';
import { record } from '../../extras/effects/test/known-faults/caught-by.ts';

async function recordAll(batch: Batch, faults: readonly KnownFault[]): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), 'effects-record-'));
  const run = runnerOf(batch, scratch);
  try {
    for (const fault of faults) {
      const { schedules, text } = await run(fault.name, 'faulty', { failFast: true, ...fault.search });
      const found = schedules.find(({ schedule }) => namesHarmOf(fault, schedule.breaks))?.schedule;
      if (found === undefined) process.exitCode = 1;
      else record(batch.folder, fault.name, found);
      process.stdout.write(`${fault.name}: ${found ? scheduleText(found.steps) : `not found\n${text}`}\n`);
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

const [batchName, ...names] = process.argv.slice(2);
for (const each of batchName === undefined ? Object.keys(BATCHES) : [batchName]) {
  const batch = BATCHES[each];
  if (batch === undefined) throw new Error(`${each} is no batch. The batches are ${Object.keys(BATCHES).join(', ')}.`);
  await recordAll(batch, names.length === 0 ? batch.faults : names.map((name) => faultIn(batch, name)));
}
