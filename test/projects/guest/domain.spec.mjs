// Sentry 7 loads this module.
import 'node:domain';
import { describe, expect, it, vi } from 'vitest';
import { describeWallet } from './wallet.mjs';

const throwUncaught = vi.fn((error) =>
  process.nextTick(() => {
    throw error;
  }),
);
describeWallet({ describe, it }, throwUncaught);
it('the hooks have thrown', () => expect(throwUncaught).toHaveBeenCalled());
