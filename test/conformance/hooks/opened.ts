/** Hooks as the sidecar opens them, a server for them on loopback, and a call. */
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';
import { HOOKS_FILE, withoutSamples } from '../../../conformance/hooks/file/file.ts';
import { openHooks } from '../../../conformance/kit/hooks/open.ts';
import type { HookCall } from '../../../conformance/kit/sink/hooks.ts';
import type { JsonValue } from '../../../model/json/canonical-json.ts';
import { orThrow } from '../../../runs/input-error.ts';

export const KEY = '0123456789abcdef0123456789abcdef';
export const CALL: HookCall = {
  idempotencyKey: 'handle-1',
  reservationId: KEY,
  reservationReference: '',
  holdMs: 1_001,
  compositeId: 'trip & 7',
  childId: 'pay',
  handleId: 'handle-1',
  act: { amount: 1250, to: { name: 'Zoë' } },
};

export async function served(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export async function opened(target: string, file: JsonValue = null, timeoutMs = 60_000) {
  const hooks = await openHooks(target, {
    timeoutMs,
    readFile: (path) => withoutSamples(orThrow(path, HOOKS_FILE.read(file))),
  });
  onTestFinished(hooks.close);
  return hooks;
}
