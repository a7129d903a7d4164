/** A model-written worker that runs several consumers in one process. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sizeOf } from '../../../../test/search.ts';
import { fileAt, twin } from '../clock/files.ts';
import { failedIn, flat, tester } from '../tested.ts';
import { PROGRAMS } from './files.ts';

const { tested } = tester();

describe('two consumers of one process get the same job', () => {
  const runner = fileAt(join(PROGRAMS, 'runner.effects.yaml'));

  test("and the loser ends the winner's run", async () => {
    const { result, text } = await tested(twin(runner, false), { only: 'rival', jobs: 2, failFast: true });
    expect(failedIn(result), text).toEqual(['EFFECT-ACK.finished']);
  });

  test('and the repaired loser does nothing', async () => {
    const faults = sizeOf({ sample: { only: 'rival' }, whole: {} });
    const { exitCode, text } = await tested(twin(runner, true), { jobs: 2, ...faults });
    expect(exitCode, text).toBe(0);
    expect(flat(text)).not.toMatch(/got no faults: .*insert into records/);
  });
});
