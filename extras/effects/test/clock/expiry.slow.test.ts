/** Time passes for a real process: the example's shop, whose reservation ends after 15 minutes. */
import { expect, it, onTestFinished } from 'vitest';
import { MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { ScheduleRunner } from '../../../../extras/effects/search/runner.ts';
import { specOfOlder } from '../../../../test/conformance/harness/effects-file/older-files.ts';
import { CAN_CONTAIN } from '../tested.ts';
import { EXPIRY, EXPIRY_SHOP, twin } from './files.ts';

const SLOW = { at: 'checkout/payment.prepare and a slow customer#1', fault: 'time-passes', ms: 16 * MINUTE } as const;

it.each([
  ['leaves the payment open', false, ['EFFECT-BOOKS.payment']],
  ['cancels the payment first', true, []],
])('a customer pays after 16 minutes at a shop that %s', async (_, isFixed, broken) => {
  const spec = specOfOlder(twin({ ...EXPIRY_SHOP, clock: '20m' }, isFixed));
  const player = new ScheduleRunner({ spec, here: EXPIRY, isContained: CAN_CONTAIN });
  onTestFinished(() => player.close());
  const root = await player.play([], undefined);
  expect(await player.play([SLOW], root)).toMatchObject({ broken, unjudged: null, time: { jumpMs: SLOW.ms } });
});
