/**
 * A verdict does not depend on the speed of the program. Ten programs multiply their delays, leases and polls by a factor between 0.1
 * and 20, and each must fail in the same way, or pass, at every one. `.ci/full` draws one factor for each, and `.ci/search` many.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { seedOr, sizeOf } from '../../../../test/search.ts';
import { failedIn, tester } from '../tested.ts';
import { lastSeat, server, worker } from './paced.ts';

const { tested } = tester();

const twoWorkers = (style: string, pace: number) => worker(style, pace, { workers: 2 });

type Program = readonly [
  style: string,
  fileFor: (style: string, pace: number) => OlderFile,
  only: string,
  ...failed: string[],
];

const PROGRAMS: readonly Program[] = [
  ['charges-after-a-pause', server, 'repeat', 'SAGA-DOUBLE.charge'],
  ['sells-after-the-lock', lastSeat, 'rival', 'EFFECT-OVERSOLD.pay'],
  ['sells-under-the-lock', lastSeat, 'rival'],
  ['marks-after-the-charge', server, 'overlap', 'SAGA-DOUBLE.charge'],
  ['marks-and-has-a-key', server, 'overlap,kill-after'],
  ['retries-under-a-new-key', worker, 'reply-lost', 'SAGA-DOUBLE.charge'],
  ['retries-under-its-key', worker, 'reply-lost,request-lost'],
  ['has-a-lease', worker, 'kill-before,kill-after'],
  ['forgets', worker, 'kill-before', 'SAGA-SUCCESS.charge'],
  ['claims-nothing', twoWorkers, 'rival', 'SAGA-DOUBLE.charge'],
];

const [SLOWEST, FASTEST] = [20, 0.1];
const STEPS = 1_000;
/** Each doubling of the factor is as likely as every other. */
const pace = fc
  .noBias(fc.integer({ min: 0, max: STEPS }))
  .map((step) => Number((FASTEST * (SLOWEST / FASTEST) ** (step / STEPS)).toPrecision(3)));

const rounds = sizeOf({ sample: 1, whole: 40 });
const paces = await fc.sample(pace, { seed: seedOr(1), numRuns: rounds * PROGRAMS.length });
const rows = paces.map((factor, index) => {
  const [style, fileFor, only, ...failed] = PROGRAMS[index % PROGRAMS.length] ?? expect.unreachable();
  return { style, factor, file: fileFor(style, factor), only, failed };
});

test.each(rows)('$style keeps its verdict at $factor times its delays', async ({ file, only, failed }) => {
  const { result, exitCode, text } = await tested(file, { only, jobs: 1 });
  expect({ exitCode, failed: failedIn(result) }, text).toEqual({ exitCode: failed.length === 0 ? 0 : 1, failed });
});
