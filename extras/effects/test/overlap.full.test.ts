/** Requests that are sent at once must meet in the server, even if a busy machine stops the harness between them. */
import { ClientRequest } from 'node:http';
import { Socket } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { inCorpus } from '../../../test/corpus.ts';
import { failedIn, fileOf, only, tester } from './tested.ts';

const { tested } = tester();
afterEach(() => void vi.restoreAllMocks());

/** Much longer than the 15 ms between the server's check of a key and its write. */
const STALL_MS = 200;

function stallAfterEachPost(): void {
  const { uncork } = Socket.prototype;
  vi.spyOn(Socket.prototype, 'uncork').mockImplementation(function (this: Socket) {
    const hadData = this.writableLength > 0;
    uncork.call(this);
    const request: unknown = Reflect.get(this, '_httpMessage');
    const isPost = request instanceof ClientRequest && request.method === 'POST';
    if (hadData && isPost) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, STALL_MS);
  });
}

test('a short gap after the check of a key is found although the harness stalls', async () => {
  const file = fileOf('program', inCorpus('effects/store-credit'));
  const env = { VARIANT: 'gap-after-key-check' };
  stallAfterEachPost();
  const { result, text } = await tested({ ...file, passEnv: [], env, ...only('overlap') }, { jobs: 1, failFast: true });
  expect(failedIn(result), text).toContain('SAGA-DOUBLE.credit');
});
