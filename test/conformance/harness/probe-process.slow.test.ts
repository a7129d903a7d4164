/** A probe of any role gets time to start, and a checkup blames the probe for what the probe does. */
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { ProbeProcess } from '../../../conformance/harness/process/probe-process.ts';
import { PROBE_METHODS } from '../../../conformance/kit/contract/probe-methods.ts';

const DESCRIBED = JSON.stringify({ jsonrpc: '2.0', id: 1, result: { name: 'late', settleMs: 0 } });

async function started(command: string): Promise<ProbeProcess<typeof PROBE_METHODS>> {
  const probe = await ProbeProcess.start(PROBE_METHODS, command, tmpdir(), 100);
  onTestFinished(() => probe.end());
  return probe;
}

test('the first answer may take longer than a call, and a later one may not', async () => {
  const probe = await started(`sleep 0.4; read line; echo '${DESCRIBED}'; cat >/dev/null`);
  expect(await probe.ask('probe.describe', {})).toMatchObject({ name: 'late' });
  await expect(probe.ask('probe.effects', {})).rejects.toMatchObject({
    message: 'the probe does not answer probe.effects in 100 ms',
    culprit: { step: 'probe.effects', fix: expect.stringContaining('--call-timeout') },
  });
});

test('a probe that ends is the step that has failed', async () => {
  await expect((await started('echo no such table >&2')).ask('probe.describe', {})).rejects.toMatchObject({
    fault: 'adapter',
    culprit: { step: 'probe.describe', fix: expect.stringContaining("run the probe's command") },
  });
});
