import { expect, test, vi } from 'vitest';
import { formOf } from '../../../conformance/kit/hooks/wire.ts';
import { kitHooks } from '../../../conformance/kit/sink/hook-names.ts';
import type { HookCall } from '../../../conformance/kit/sink/hooks.ts';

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

test('hooks with the documented names get the values that hooks over HTTP get', () => {
  const lookup = vi.fn();
  kitHooks({ post: vi.fn(), lookup }).lookUp(REFUND);
  const { key, reference, parentKey } = Object.fromEntries(new URLSearchParams(formOf(REFUND)));
  expect(lookup).toHaveBeenCalledWith(expect.objectContaining({ key, reference, parentKey, seconds: 2 }));
});

test('hooks with the released names get the same JSON as before, and can read key too', () => {
  const lookUp = vi.fn();
  kitHooks({ post: vi.fn(), lookUp }).lookUp(REFUND);
  const [fields] = lookUp.mock.calls[0] ?? [];
  expect([JSON.stringify(fields), fields.key]).toEqual([
    JSON.stringify(REFUND),
    expect.stringMatching(/^[\da-f]{32}$/),
  ]);
});
