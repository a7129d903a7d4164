import { expect, test } from 'vitest';
import { callWithTimeout } from '../../../conformance/kit/hooks/wire.ts';

test.each([
  [512, { outcome: 'done' }],
  [513, { outcome: 'unknown', why: 'its reference has more than 512 characters' }],
])('the suite and the sidecar take a reference of %i characters as the kit does', async (length, expected) => {
  const send = async () => ({ outcome: 'done', reference: 'r'.repeat(length) }) as const;
  expect(await callWithTimeout(send, 'reserve', Object({}), 1_000)).toMatchObject(expected);
});
