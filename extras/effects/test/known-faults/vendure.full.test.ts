/** Vendure with its Stripe plugin, as npm has them. examples/vendure/README.md traces each failure to their source. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect } from 'vitest';
import type { FaultName } from '../../../../conformance/harness/search/faults.ts';
import { type EffectsTested, testEffects } from '../../../../extras/effects/library/test-effects.ts';
import { installIn } from '../../../../test/installed.ts';
import { searchTest } from '../../../../test/search.ts';
import { CAN_CONTAIN, failedIn, reasonIn, tester } from '../tested.ts';
import { VENDURE } from './batches.ts';
import { replayerOf } from './replay.ts';

const FOLDER = fileURLToPath(new URL('../../../../examples/vendure', import.meta.url));
const LIMIT_MS = 1_200_000;

/** They take two thirds of the search's time: a rival at each statement, a hang, and a start for each further kill. */
const SLOW: readonly FaultName[] = [
  'rival',
  'reply-cut',
  'restart',
  'kill-during',
  'kill-before',
  'kill-later',
  'kill-after-ack',
  'search-lags',
];

const { written } = tester();
const { testReplays } = replayerOf(VENDURE);
beforeAll(() => installIn(FOLDER));

function expectThreeFaults({ result, text }: EffectsTested): void {
  expect(Object.fromEntries(failedIn(result).map((id) => [id, reasonIn(result, id)])), text).toEqual({
    'SAGA-DOUBLE.pay': 'met/copy',
    'SAGA-DOUBLE.refund': 'twice/new-key',
    'SAGA-LEAK.refund': 'left/unclear',
  });
  expect(text).not.toContain('NOT JUDGED');
}

/** Its client of Stripe has a fixed host, so it runs only contained. */
describe.runIf(CAN_CONTAIN)('Vendure', () => {
  testReplays();

  searchTest(
    'has three faults, and is blamed for no other',
    async () => {
      const file = readFileSync(`${FOLDER}/vendure.effects.yaml`, 'utf8');
      const path = written(
        `${file}cwd: ${JSON.stringify(FOLDER)}\nwithout: [${SLOW.join(', ')}]\n`,
        'vendure.effects.yaml',
      );
      expectThreeFaults(await testEffects(path, { depth: 1, jobs: 2, contain: true }));
    },
    LIMIT_MS,
  );
});
