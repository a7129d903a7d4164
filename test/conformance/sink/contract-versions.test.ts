/** The version of the contract is agreed in `initialize`. A later demand on the form of messages only warns an older sink. */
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

test('a sink of 0.1 that reads null as a value passes, with a warning', async () => {
  const { cases, exit } = await suiteOn(SINK, misreading('0.1'), MEMBERS);
  expect(cases).toMatchObject([
    { verdict: { verdict: 'passed' }, failed: [], warning: expect.stringContaining('0.2') },
  ]);
  expect(exit).toBe(0);
});

test('the same sink fails if it has agreed to 0.2', async () => {
  expect((await suiteOn(SINK, misreading('0.2'), MEMBERS)).exit).toBe(1);
});

test('a sink of 0.1 that copes with null gets no warning', async () => {
  const { cases } = await suiteOn(SINK, introducing(builtin(SINK), { protocolVersion: '0.1' }), MEMBERS);
  expect(cases.map(({ verdict, warning }) => [verdict.verdict, warning])).toEqual([['passed', undefined]]);
});

test('unknown members must be ignored in every version', async () => {
  const sink = choking('0.1', (params) => 'x-further' in params && 'handle' in params);
  expect((await suiteOn(SINK, sink, MEMBERS)).exit).toBe(1);
});

test('all versions are offered, and a sink that repeats protocolVersion stays at 0.1', async () => {
  const offers: unknown[] = [];
  const sink = answering(misreading('0.1'), (answer, method, { protocolVersion, protocolVersions }) => {
    if (method !== 'initialize') return answer;
    offers.push(protocolVersions);
    return { ...answer, protocolVersion };
  });
  expect((await suiteOn(SINK, sink, MEMBERS)).exit).toBe(0);
  expect(offers).toEqual([['0.1', '0.2', '0.3']]);
});

test('a version that was not offered is named, and held to the first', async () => {
  const { oddities, exit } = await suiteOn(SINK, misreading('1.0'), MEMBERS);
  expect(oddities).toEqual(['a protocolVersion "1.0", which was not offered: it is held to 0.1']);
  expect(exit).toBe(0);
});
