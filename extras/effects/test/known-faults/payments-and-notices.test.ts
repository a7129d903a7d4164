import { expect, test } from 'vitest';
import { PAYMENTS_AND_NOTICES } from './batches.ts';
import { reportOf } from './judged.ts';

test('a report names a server of an unknown protocol once for each message', async () => {
  const text = await reportOf(PAYMENTS_AND_NOTICES, 'calendar-mail');
  expect(text).toContain("calendar sent the order's id to smtp, and");
  expect(text).not.toMatch(/to smtp"? to smtp/);
});
