/** A sink in this process shares nothing with the harness: what either does to a message afterwards, the other never sees. */
import { expect, test } from 'vitest';
import type { CreateTarget } from '../../../../../conformance/harness/process/targets/in-process.ts';
import { referenceSink } from '../../../../../conformance/sink/builtin.ts';
import { searchOf } from '../../../sink/suite.ts';

/** Every member of it, and of what it holds. */
function spoil(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [name, member] of Object.entries(value)) {
    spoil(member);
    Object.assign(value, { [name]: 'spoilt' });
  }
}

/** Right, but that it spoils every message once it has read it, and every answer once it has given it. */
const spoiling: CreateTarget = async (host) => {
  const sink = await referenceSink()({
    dataDir: host.dataDir,
    disk: host.disk,
    notify: (method, params) => host.notify(method, params),
    call: async (method, params) => {
      const sent = structuredClone(params);
      const open = host.call(method, sent);
      spoil(sent);
      const answer = await open;
      const read = structuredClone(answer);
      spoil(answer);
      return read;
    },
  });
  return {
    handle: async (method, params) => {
      const read = structuredClone(params);
      spoil(params);
      const answer = structuredClone(await sink.handle(method, read));
      setTimeout(() => spoil(answer));
      queueMicrotask(() => queueMicrotask(() => spoil(answer)));
      return answer;
    },
  };
};

test('a sink that spoils every message that it had in hand is judged like one that does not', async () => {
  expect(await searchOf(spoiling, { seed: 'spoilt', runs: 60 })).toMatchObject({ runs: 60, found: [], stuck: null });
});
