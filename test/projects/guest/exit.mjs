import assert from 'node:assert';
import { describe, it, mock } from 'node:test';
import { setImmediate as flushLogs } from 'node:timers/promises';
import { describeWallet } from './wallet.mjs';

const flushAndExit = mock.fn(async () => {
  await flushLogs();
  process.exit(1);
});
describeWallet({ describe, it }, flushAndExit);
it('the hooks have exited', () => assert.notEqual(flushAndExit.mock.callCount(), 0));
