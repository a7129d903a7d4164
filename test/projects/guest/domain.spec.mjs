// Sentry 7 loads this module.
import 'node:domain';
import { describe, expect, it } from 'vitest';
import { describeWallet } from './wallet.mjs';

let thrownErrors = 0;
function throwUncaught(error) {
  thrownErrors++;
  process.nextTick(() => {
    throw error;
  });
}
describeWallet({ describe, it }, throwUncaught);
it('the hooks have thrown', () => expect(thrownErrors).toBeGreaterThan(0));
