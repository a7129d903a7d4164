/** What a module throws is read as the same error on a wire is. */
import { expect, test } from 'vitest';
import { Incarnations } from '../../../../../../conformance/harness/process/incarnations.ts';
import { inProcessTarget } from '../../../../../../conformance/harness/process/targets/in-process.ts';
import { SAGA_CONTRACT } from '../../../../../../extras/sagas/conformance/contract/methods.ts';

async function answerAfter(members: object) {
  const target = inProcessTarget('throwing', () => ({
    async handle(method) {
      if (method !== 'initialize') throw Object.assign(new Error('not now'), members);
      return { protocolVersion: '0.1', orchestrator: { name: 'throwing', version: '1' }, capabilities: {} };
    },
  }));
  const options = { target, dataDir: 'memory', responseTimeoutMs: 10_000, version: 'test' };
  const lives = new Incarnations(SAGA_CONTRACT, options, {
    serve: () => ({ kind: 'silence' }),
    answered() {},
    onAnomaly() {},
  });
  await lives.start(0);
  return lives.ask('saga.result', { saga: 'one' }).finally(() => lives.end());
}

const reasonCode = 'LOG_UNREACHABLE';

test.each([
  [{ code: -32011, data: { kind: 'definite', reasonCode } }, true, reasonCode],
  [{ code: -32011, definite: true, reasonCode }, true, reasonCode],
  [{ code: -32010, kind: 'indefinite', reasonCode }, false, reasonCode],
  [{ code: 'E_LOG', data: { kind: 'definite', reasonCode } }, true, reasonCode],
  [{ code: -32010 }, true, undefined],
  [{ code: 'ECONNRESET' }, false, undefined],
])('an error with %j is definite: %s', async (members, definite, reason) => {
  expect(await answerAfter(members)).toMatchObject({ kind: 'error', definite, reasonCode: reason });
});
