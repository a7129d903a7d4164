import { expect, test, vi } from 'vitest';
import { formOfHookCall } from '../../../../conformance/kit/hooks/wire.ts';
import { adaptVendorHooks } from '../../../../conformance/kit/sink/hook-names.ts';
import type { HookCall } from '../../../../conformance/kit/sink/hooks.ts';
import { runConformance } from '../../../../index.ts';
import { storeOver } from './parties.ts';
import { scene } from './scene.ts';

const REFUND: HookCall = {
  ...{
    idempotencyKey: 'handle-2',
    reservationId: '',
    reservationReference: 'auth-7',
    holdMs: 1_500,
    act: { amount: 5 },
  },
  ...{ compositeId: 'trip-2', childId: 'pay', handleId: 'handle-2' },
  ...{ parent: 'trip-1', parentKey: 'handle-1', parentReservationId: 'hold-1' },
};

test('hooks in JavaScript get the values that hooks over HTTP get', () => {
  const lookup = vi.fn();
  adaptVendorHooks({ post: vi.fn(), lookup }).lookUp(REFUND);
  const { key, reference, parentKey } = Object.fromEntries(new URLSearchParams(formOfHookCall(REFUND)));
  expect(lookup).toHaveBeenCalledWith(expect.objectContaining({ key, reference, parentKey, seconds: 2 }));
});

test('a sink refuses the spelling lookUp at its start, and closes its journal', async () => {
  const close = vi.fn();
  const given = { hooks: { post: vi.fn(), lookUp: vi.fn() }, journal: { ...storeOver(new Map()), close } };
  await expect(scene(() => Object(given))).rejects.toThrow(/lookUp must be spelled lookup.*parentKey/);
  expect(close).toHaveBeenCalledOnce();
});

test('the suite refuses that spelling too', async () => {
  const createHooks = () => Object({ post: vi.fn(), lookUp: vi.fn() });
  const { exitCode, text } = await runConformance('hooks', createHooks, { cases: ['hooks-plain'] });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([3, expect.stringContaining('lookUp must be spelled lookup')]);
});
