/** Vendure with its Stripe plugin, as npm has them. examples/vendure/README.md traces each failure to their source. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, it } from 'vitest';
import type { FaultName } from '../../../conformance/search/faults.ts';
import { testEffects } from '../../../runs/library/effects.ts';
import { installIn } from './examples.ts';
import { CAN_CONTAIN, failedIn, reasonIn, tester } from './tested.ts';

const FOLDER = fileURLToPath(new URL('../../../examples/vendure', import.meta.url));
const FILE = readFileSync(`${FOLDER}/vendure.effects.yaml`, 'utf8');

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
beforeAll(() => installIn(FOLDER));

it('needs a file of at most 60 lines', () => {
  expect(FILE.trimEnd().split('\n').length).toBeLessThanOrEqual(60);
});

/** Its client of Stripe has a fixed host, so it runs only contained. */
it.runIf(CAN_CONTAIN)('has three faults, and is blamed for no other', { timeout: 1_200_000 }, async () => {
  const path = written(
    `${FILE}cwd: ${JSON.stringify(FOLDER)}\nwithout: [${SLOW.join(', ')}]\n`,
    'vendure.effects.yaml',
  );
  const { result, text } = await testEffects(path, { depth: 1, jobs: 2, contain: true });
  expect(Object.fromEntries(failedIn(result).map((id) => [id, reasonIn(result, id)])), text).toEqual({
    'SAGA-DOUBLE.pay': 'met/copy',
    'SAGA-DOUBLE.refund': 'twice/new-key',
    'SAGA-LEAK.refund': 'left/unclear',
  });
  expect(text).not.toContain('NOT JUDGED');
});
