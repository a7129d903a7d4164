import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DAY, durationAsText, msOf } from '../../../../conformance/harness/effects-file/lengths.ts';
import { keyLifetimeAt } from '../../../../conformance/harness/effects-file/lifetimes.ts';
import { readSpec } from '../../../../conformance/harness/effects-file/reader/read.ts';
import type { FaultSchedule } from '../../../../conformance/harness/search/faults.ts';
import { JUMP_LENGTHS_MS } from '../../../../extras/effects/clock/jump-lengths.ts';
import { effortOf } from '../../../../extras/effects/search/effort.ts';
import { confirmShortestJump, searchJumps } from '../../../../extras/effects/search/jumps.ts';
import type { RunSummary } from '../../../../extras/effects/search/run.ts';
import { scopeOf } from '../../../../extras/effects/search/scope.ts';
import { normalFormOfFile } from '../../../../runs/fingerprints/test-form.ts';
import { specOfOlder } from '../../../../test/conformance/harness/effects-file/older-files.ts';
import { seedOr } from '../../../../test/search.ts';
import { only, script } from '../tested.ts';
import { EXPIRY_SHOP } from './files.ts';

const FILE = script('', { version: 2, clock: '2d' });

describe('a file with a clock', () => {
  it.each([
    [{ clock: '2 days' }, '/clock', 'no length of time'],
    [{ clock: '0s' }, '/clock', 'no length of time'],
    [{ clock: '401d' }, '/clock', 'more than 400 days'],
    [{ services: { bank: { env: 'URL', run: 'bank' } } }, '/services/bank/run', 'where it listens'],
  ])('is refused with %j', (changes, pointer, reason) => {
    expect(readSpec({ ...FILE, ...changes })).toMatchObject({
      problems: [{ pointer, reason: expect.stringContaining(reason) }],
    });
  });

  it('names the limits of its time ', () => {
    const shown = (changes: object) => scopeOf(specOfOlder({ ...EXPIRY_SHOP, ...changes }), true).limitations.join();
    expect(shown(only('time-passes', 'rival'))).toMatch(
      /also needs followed, together,the branches of the program.*,timers of more than/,
    );
    expect(shown({ without: [] })).toMatch(/timers of more than.*a client's repeat after/);
  });

  it.each([
    ['/v2/checkout/orders/:id/capture', {}, '6h'],
    ['/v2/payments/captures/:id/refund', {}, '45d'],
    ['/v2/payments/captures/:id/refund', { key: '1h' }, '1h'],
  ])('lets PayPal keep a key of %s, with %j, for %s', (path, expires, length) => {
    const { services } = specOfOlder({
      ...FILE,
      services: { bank: { env: 'URL', preset: 'paypal', expires } },
      effects: { pay: { at: 'bank' } },
    });
    expect(services.map((each) => keyLifetimeAt(each, path))).toEqual([msOf(length)]);
  });

  it('gives the gate its lengths as lower bounds, in whatever unit', () => {
    const { atLeast, atMost } = effortOf(specOfOlder({ ...FILE, clock: '48h', limits: { holdMs: 5_000 } }));
    expect(atLeast).toMatchObject({ 'clock in seconds': 172_800, 'limits.holdMs': 5_000 });
    expect(Object.keys(atMost ?? {}).join()).not.toMatch(/clock|hold/);
    expect(normalFormOfFile('effects', { ...FILE, clock: '3d' })).toEqual(normalFormOfFile('effects', FILE));
  });
});

it('says each jump so that it can be read back', () => {
  const read = (text: string) =>
    [...text.matchAll(/(\d+) (\w)/g)].reduce((sum, [, n, unit]) => sum + msOf(`${n}${unit}`), 0);
  expect(JUMP_LENGTHS_MS.map(durationAsText).map(read)).toEqual(JUMP_LENGTHS_MS);
});

it('finds the least jump that outlasts a lease, also if the caller gives up later', async () => {
  const law = fc.property(
    fc.integer({ min: 1_000, max: DAY }),
    fc.integer({ min: 7, max: 100 }),
    async (lease, times) => {
      const schedule: FaultSchedule = [{ at: 'charge.do#1', fault: 'time-passes' }];
      const play = async ([step]: FaultSchedule) => {
        const jumpMs = step?.ms ?? 2 * DAY;
        const turnMs = jumpMs >= times * lease ? times * lease : undefined;
        const broken = jumpMs > lease && turnMs === undefined ? ['twice'] : [];
        return { broken, harms: broken.map(() => ({ rule: 'SAGA-DOUBLE' })), time: { jumpMs, turnMs } } as RunSummary;
      };
      const failed = await searchJumps(schedule, play);
      const run = await confirmShortestJump(schedule, failed?.time?.jumpMs ?? 0, play, play);
      expect(run?.time?.jumpMs).toBe(JUMP_LENGTHS_MS.find((each) => each > lease));
    },
  );
  await fc.assert(law, { seed: seedOr(1) });
});
