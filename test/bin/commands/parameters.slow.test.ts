/** `--set` and `--deadlock` as a user gives them, with the records, saved failures and policies that keep them. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { fullTest } from '../../level.ts';
import { folder } from '../folder.ts';

const here = folder();
afterAll(here.remove);
const run = (line: string) => here.finality(line.split(' '));

const counterWith = (
  limit: number,
): string => `import { always, defineSystem, withParameters } from 'composite-finality';
import { assign, createMachine } from 'xstate';
export default withParameters({ limit: ${limit} }, ({ limit }) => {
  const machine = createMachine({
    context: { count: 0 },
    on: { ADD: { guard: ({ context }) => context.count < limit, actions: assign({ count: ({ context }) => context.count + 1 }) } },
  });
  return defineSystem({
    roles: { counter: { machine, spontaneous: [{ type: 'ADD' }], ends: ({ context }) => context.count > 0 } },
    properties: { small: always(({ counter }) => counter.every(({ context }) => context.count < 4)) },
  });
});`;
here.written('counter.ts', counterWith(1));

fullTest('a saved failure replays with the values under which it was found, unless the name has others', () => {
  const { code, out } = run('verify counter.ts --set limit=4 --json');
  const [{ id, replay }] = JSON.parse(out).failures;
  expect([code, replay]).toEqual([1, `finality replay ${id} --draft counter.ts+limit=4`]);
  expect(run(`replay ${id} --draft counter.ts`).code).toBe(1);
  expect(run(`replay ${id} --draft counter.ts+limit=3`).code).toBe(0);
});

fullTest('a policy requires the values and --deadlock', () => {
  expect(run('verify counter.ts --set limit=3 --deadlock --events whole.ndjson').code).toBe(0);
  expect(run('gate whole.ndjson --write-policy policy.json').code).toBe(0);
  expect(run('gate whole.ndjson --policy policy.json').code).toBe(0);
  expect(run('verify counter.ts --set limit=3 --events lax.ndjson').code).toBe(0);
  expect(run('gate lax.ndjson --policy policy.json')).toMatchObject({
    code: 1,
    out: expect.stringContaining('--deadlock'),
  });
  expect(run('verify counter.ts --deadlock --events small.ndjson').code).toBe(0);
  expect(run('gate small.ndjson --policy policy.json')).toMatchObject({
    code: 2,
    out: expect.stringContaining('limit=3'),
  });
});

test('sim and compare take the values', () => {
  expect(run('sim counter.ts --set limit=4 --runs 50').code).toBe(1);
  here.written('larger.ts', counterWith(4));
  expect(run('compare counter.ts larger.ts').code).toBe(1);
  expect(run('compare counter.ts larger.ts --set limit=2').code).toBe(0);
});

test('test party takes them, and its record has them', () => {
  here.written(
    'party.mjs',
    `export const createParty = () => {
  let count = 0;
  const state = () => ({ state: { context: { count } } });
  return { start: state, event: () => ((count = Math.min(count + 1, 2)), state()) };
};`,
  );
  const tested = (limit: number) =>
    run(`test party module:party.mjs --system counter.ts --as counter --set limit=${limit} --events party.ndjson`).code;
  expect([tested(3), tested(2)]).toEqual([1, 0]);
  expect(readFileSync(`${here.path}/party.ndjson`, 'utf8')).toContain('"parameters.limit":2');
});
