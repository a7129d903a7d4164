/** A sink names a version of the contract in `initialize`, and is judged by the newest. */
import { expect, test } from 'vitest';
import { SINK } from '../../../conformance/sink/role.ts';
import { answering, builtin, introducing, suiteOn } from '../wrapped.ts';

const MEMBERS = { only: ['members-that-it-does-not-know'] };

const choking = (protocolVersion: string, on: (params: object) => boolean) =>
  introducing(
    answering(builtin(SINK), (answer, _, params) => {
      if (on(params)) throw new TypeError('it cannot read the message');
      return answer;
    }),
    { protocolVersion },
  );
const hasNull = (params: object) => Object.values(params).includes(null);
/** An answer of the log with a null in it is one that it cannot read. */
const misreading = (protocolVersion: string) =>
  introducing(
    (host) =>
      builtin(SINK)({
        ...host,
        async call(method, params) {
          const answer = Object(await host.call(method, params));
          return method === 'log.read' && hasNull(answer) ? { value: 'PERHAPS' } : answer;
        },
      }),
    { protocolVersion },
  );

test.each(['0.1', '0.2', '0.3'])('a sink of %s that reads null as a value fails', async (version) => {
  expect((await suiteOn(SINK, misreading(version), MEMBERS)).exit).toBe(1);
});

test('a sink of 0.1 that copes with null gets no warning', async () => {
  const { cases } = await suiteOn(SINK, introducing(builtin(SINK), { protocolVersion: '0.1' }), MEMBERS);
  expect(cases.map(({ verdict, warning }) => [verdict.verdict, warning])).toEqual([['passed', undefined]]);
});

test('unknown members must be ignored in every version', async () => {
  const sink = choking('0.1', (params) => 'x-further' in params && 'handle' in params);
  expect((await suiteOn(SINK, sink, MEMBERS)).exit).toBe(1);
});

test('all versions are offered, and a sink may repeat the protocolVersion of the request', async () => {
  const offers: unknown[] = [];
  const sink = answering(builtin(SINK), (answer, method, { protocolVersion, protocolVersions }) => {
    if (method !== 'initialize') return answer;
    offers.push(protocolVersions);
    return { ...answer, protocolVersion };
  });
  expect((await suiteOn(SINK, sink, MEMBERS)).exit).toBe(0);
  expect(offers).toEqual([['0.1', '0.2', '0.3']]);
});

test.each(['1.0', '0.20', ''])('the version "%s", which does not exist, is refused', async (protocolVersion) => {
  const { cases, exit } = await suiteOn(SINK, introducing(builtin(SINK), { protocolVersion }), MEMBERS);
  expect([exit, JSON.stringify(cases)]).toEqual([3, expect.stringContaining('which does not exist')]);
});
