// Wrong: it means to send its first step again after 30 days, but a timer of that length fires at once.
import { createInterface } from 'node:readline';

let now = 0;
const methods = {
  initialize(params) {
    now = params.now;
    const capabilities = { virtualClock: true };
    return { protocolVersion: '0.2', orchestrator: { name: 'restless', version: '1' }, capabilities };
  },
  'saga.start'({ saga, workflow, url }) {
    const request = { method: 'POST', headers: { 'idempotency-key': saga }, body: '{}' };
    const send = () => fetch(`${url}/${workflow.steps[0].step}`, request).then((answer) => answer.text(), String);
    setInterval(send, 30 * 86_400_000);
    return send().then(() => ({}));
  },
  'saga.result': () => ({ state: 'running' }),
  'clock.advance'({ ms }) {
    now += ms;
    return { now, next: now + 1 };
  },
};

for await (const line of createInterface(process.stdin)) {
  const { id, method, params } = JSON.parse(line);
  const result = (await methods[method]?.(params)) ?? {};
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result })}\n`);
}
