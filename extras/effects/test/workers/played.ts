/** Plays one schedule on a program of these tests. */
import { expect } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { readSpec } from '../../../../conformance/harness/effects-file/reader/read.ts';
import type { FaultName, FaultSchedule } from '../../../../conformance/harness/search/faults.ts';
import { currentIdOf } from '../../../../extras/effects/search/failure-migration.ts';
import type { RunSummary } from '../../../../extras/effects/search/run.ts';
import { ScheduleRunner } from '../../../../extras/effects/search/runner.ts';
import { CAN_CONTAIN } from '../tested.ts';
import { PROGRAMS } from './files.ts';

/** Plays the run without faults, which must pass, and then the fault if there is one. Returns the last of the two runs. */
export async function played(file: OlderFile, fault?: FaultName, at = 'pay/charge.do#1'): Promise<RunSummary> {
  const read = readSpec(file);
  if (!read.ok) throw new Error(JSON.stringify(read));
  const player = new ScheduleRunner({ spec: read.value, here: PROGRAMS, isContained: CAN_CONTAIN });
  const play = async (schedule: FaultSchedule, root?: RunSummary) => {
    const run = await player.play(schedule, root);
    return run?.broken.length ? player.play(schedule, root, 'confirm') : run;
  };
  try {
    const root = await play([]);
    expect(root).toMatchObject({ broken: [], unjudged: null });
    const run = fault === undefined ? root : await play([{ at: currentIdOf(at, root ?? { points: [] }), fault }], root);
    if (run === undefined) throw new Error('the run was ended');
    expect(run.unjudged).toBeNull();
    expect(run.struck).toHaveLength(fault === undefined ? 0 : 1);
    return run;
  } finally {
    await player.close();
  }
}
