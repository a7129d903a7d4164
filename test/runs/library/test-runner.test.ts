import { expect, onTestFinished, test, vi } from 'vitest';
import { HOOKS_CASES } from '../../../conformance/hooks/cases/cases.ts';
import { type CreateHooks, type DescribeOptions, describeConformance } from '../../../index.ts';

/** `npm run types` checks that it needs no cast, for its act or for a single response. */
const createHooks: CreateHooks<{ amount: number }> = () => {
  const states = new Map<string, string>();
  return {
    reserve: ({ key, act }) => (act.amount > 0 && states.get(key) !== 'released' ? 'done' : 'refused'),
    async post({ key }) {
      if (states.get(key) === 'released') return 'refused';
      states.set(key, 'posted');
      return { outcome: 'done', reference: key };
    },
    async release({ key }) {
      states.set(key, 'released');
      return 'done';
    },
    lookup: async ({ key }) => (states.get(key) === 'posted' ? 'done' : 'absent'),
  };
};

// @ts-expect-error: a release cannot be refused.
(async () => 'refused') satisfies Awaited<ReturnType<CreateHooks>>['release'];

test('a runner that starts all tests at once and cannot skip gets a verdict, and the names of what was skipped', async () => {
  const info = vi.spyOn(console, 'info').mockImplementation(() => {});
  onTestFinished(() => info.mockRestore());
  const bodies: (() => Promise<void>)[] = [];
  const cases = ['hooks-plain', 'hooks-reverse'];
  describeConformance('hooks', createHooks, {
    describe: (_, body) => body(),
    it: (_, body) => bodies.push(body),
    cases,
  });
  await Promise.all(bodies.map((body) => body()));
  expect(info.mock.calls.flat()).toEqual([
    expect.stringMatching(/^Skipped.*hooks-reverse/),
    expect.stringMatching(/^Not tested/),
  ]);
});

test('a runner that takes the timeout from the running test, as Mocha does, is given the longest one for hooks', async () => {
  const bodies: (() => Promise<void>)[] = [];
  describeConformance('hooks', createHooks, {
    describe: (_, body) => body(),
    it: (_, body) => bodies.push(body),
    cases: ['hooks-plain'],
  });
  const timeout = vi.fn();
  await bodies[0]?.call({ timeout });
  expect(timeout).toHaveBeenCalledWith(2_147_483_000);
});

/** The full names of the tests. `suite` is what the runner gives to the body of a group as `this`. */
function fullNames(suite?: object, options: Partial<DescribeOptions> = {}): readonly string[] {
  const [names, groups] = [[], []] as [string[], string[]];
  describeConformance('hooks', createHooks, {
    ...options,
    describe(name, body) {
      groups.push(name);
      body.call(suite);
      groups.pop();
    },
    it: (name) => names.push([...groups, name].join(' > ')),
  });
  return names;
}

test('a group whose option is missing is one test, which the id of each of its cases selects', () => {
  const names = fullNames();
  const groups = names.filter((name) => name.includes('the cases for')).map((name) => name.split(' > ')[1]);
  expect([groups.length, new Set(groups).size]).toEqual([4, 4]);
  for (const { id } of HOOKS_CASES)
    expect(
      names.filter((name) => name.includes(`${id}:`)),
      id,
    ).toHaveLength(1);
});

test('a case that `cases` names is a test of its own', () => {
  const names = fullNames(undefined, { cases: ['hooks-reverse-statements', 'hooks-reverse'] });
  expect(names.map((name) => name.replace(/:.*/, ''))).toEqual(
    ['hooks-reverse-statements', 'hooks-reverse', 'some case applies'].map((name) => `hooks conformance > ${name}`),
  );
});

test('with its option, each case is a test of its own, in a group that a filter of release 0.9.0 selects', () => {
  const names = fullNames(undefined, { provider: 'http://127.0.0.1:1' });
  const group = 'hooks conformance > the cases for hooks whose provider or books the test sees';
  expect(names.filter((name) => name.startsWith(`${group} > hooks-`))).toHaveLength(15);
  expect(names.filter((name) => name.includes('the cases for hooks with reverse'))).toHaveLength(1);
  expect(names.at(-1)).toBe('hooks conformance > some case applies');
});

test('Mocha, which runs groups last, gets the same full names without groups', () => {
  const inMocha = fullNames({ suites: [] });
  expect(inMocha.map((name) => name.replaceAll(' >', ''))).toEqual(
    fullNames().map((name) => name.replaceAll(' >', '')),
  );
  expect(inMocha.filter((name) => name.split(' > ').length > 2)).toEqual([]);
});

/** Runs the first two of three tests with `jobs`, and returns the cases that have begun, once there are `count` of those. */
async function casesBegunUnder(tasks: readonly object[], count: number): Promise<readonly string[]> {
  const bodies: ((context: object) => Promise<void>)[] = [];
  const begun = new Set<string>();
  const watched: typeof createHooks = async (setting) => {
    const hooks = await createHooks(setting);
    const reserve: typeof hooks.reserve = (call) => {
      begun.add(/hooks-[a-z-]+/.exec(call.compositeId)?.[0] ?? '');
      return hooks.reserve?.(call) ?? 'unknown';
    };
    return { ...hooks, reserve } as typeof hooks;
  };
  describeConformance('hooks', watched, {
    describe: (_, body) => body(),
    it: (_, body) => bodies.push(body),
    cases: ['hooks-plain', 'hooks-side-by-side', 'hooks-second-attempt'],
    jobs: 2,
  });
  const context = { task: { suite: { id: 'a', name: 'a', tasks } }, skip: () => {}, diagnostic: () => {} };
  for (const body of bodies.slice(0, 2)) await body(context);
  await vi.waitFor(() => expect(begun.size).toBe(count), { timeout: 60_000 });
  const soFar = [...begun].toSorted();
  for (const body of bodies.slice(2)) await body(context);
  return soFar;
}

test('with jobs, a case runs ahead of its test, unless the runner leaves a test out', async () => {
  expect(await casesBegunUnder([{ mode: 'run' }], 3)).toEqual([
    'hooks-plain',
    'hooks-second-attempt',
    'hooks-side-by-side',
  ]);
  expect(await casesBegunUnder([{ tasks: [{ mode: 'skip' }] }], 2)).toEqual(['hooks-plain', 'hooks-side-by-side']);
});
