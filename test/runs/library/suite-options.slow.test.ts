/** A policy is written from a run, and a pull request then lowers or removes one option. The gate must say no. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { LedgerAccount } from '../../../conformance/harness/hooks-options.ts';
import type { Schedule } from '../../../conformance/harness/search/saved.ts';
import { resolveSetup } from '../../../conformance/hooks/setup/resolve.ts';
import { hooksNamed } from '../../../conformance/hooks/setup/target.ts';
import { runConformance } from '../../../index.ts';
import { combinedEffort } from '../../../properties/results/effort.ts';
import { decideGate, EMPTY_BASELINE, policyOf, type RunRecord } from '../../../reports/index.ts';
import { sinkSchedules } from '../../../runs/fast-check/index.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { pathInPackage } from '../../../runs/inputs/examples.ts';
import { type ConformanceOptions, planConformance } from '../../../runs/library/conformance-plan.ts';
import { effortOfOptions, type OptionTable } from '../../../runs/library/suite-options.ts';
import { type RoleName, roleFrom, targetNamesOf } from '../../../runs/library/target.ts';
import { folder } from '../../bin/folder.ts';
import { byLevel } from '../../level.ts';
import { memoryWallet } from './memory-wallet.mjs';
import { OPTION_ROWS } from './option-rows.ts';
import { checkCards } from './shared-check.ts';

/** `npm run types` fails if one of these tables is accepted. */
const row = { harmlessBecause: 'it is an example' };
// @ts-expect-error: the option `b` has no row.
({ a: row }) satisfies OptionTable<{ a?: number; b?: number }>;
// @ts-expect-error: the members of `a` have no rows.
({ a: row }) satisfies OptionTable<{ a?: string | { b: number } }>;
// @ts-expect-error: the member `c` of the objects in a record has no row.
({ a: { ...row, members: { b: row } } }) satisfies OptionTable<{ a?: Record<string, { b: 1; c?: 1 }> }>;

const { path, written, remove } = folder();
const before = process.cwd();
beforeAll(() => process.chdir(path));
afterAll(() => {
  process.chdir(before);
  remove();
});

const { createHooks, ledger } = memoryWallet();
const TARGETS = { hooks: createHooks, sink: 'builtin:reference', saga: 'builtin:reference' };
type Tested = keyof typeof TARGETS;
const CASES = {
  hooks: ['hooks-plain', 'hooks-many-orders'],
  sink: ['timer-log-empty', 'cas-lost-to-abort'],
  saga: ['all-goes-well'],
};

async function recordOf(role: Tested, options: ConformanceOptions): Promise<RunRecord> {
  const usual = { ...(options.searchOnly !== true && { cases: CASES[role] }), ...(role === 'hooks' && { ledger }) };
  const { record } = await runConformance(role, TARGETS[role], { ...usual, ...options });
  if (record === null) throw new Error('a whole run has a record');
  return record;
}

function decisionOn(ofPolicy: RunRecord, record: RunRecord) {
  const run = { path: 'run', record, changed: [], absent: [] };
  const { answer, reasons } = decideGate(policyOf([ofPolicy]), EMPTY_BASELINE, [run], '2027-01-01');
  return { answer, why: reasons.map(({ why }) => why).join('; ') };
}

interface Weakening {
  readonly option: string;
  readonly role: RoleName;
  readonly strong: ConformanceOptions;
  readonly weak: fc.Arbitrary<ConformanceOptions>;
  /** What the gate must say. */
  readonly reason: string;
}

const below = (limit: number, least: number) => fc.integer({ min: least, max: limit - 1 });
const removed = fc.constant({});
const only = (options: ConformanceOptions) => fc.constant(options);

/** The number is lower than the policy's, whether the policy's run has named it or has had the default. */
const ofLedger = (
  member: 'maxFunds' | 'pastOrders',
  strong: number | undefined,
  weak: fc.Arbitrary<number | undefined>,
): Weakening => ({
  option: `ledger.${member}`,
  role: 'hooks',
  strong: { ledger: { ...ledger, [member]: strong } },
  weak: weak.map((value) => ({ ledger: { ...ledger, [member]: value } })),
  reason: `ledger.${member} is`,
});

const drawn = async (arbitrary: fc.Arbitrary<Schedule>): Promise<Schedule> =>
  (await fc.sample(arbitrary, { seed: 1, numRuns: 1 }))[0] as Schedule;
const SCHEDULE = { hooks: { scenario: { decisions: ['COMMIT'] }, steps: [] }, sink: await drawn(sinkSchedules()) };

/** Holds the search up after its first schedule, until a budget of one second is over. */
function withBudgetOver(): ConformanceOptions {
  let isOver = false;
  function onProgress(text: string): void {
    if (isOver || !text.includes('schedule')) return;
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100);
    isOver = true;
  }
  return { runs: 40, timeBudget: 1, onProgress };
}

function ofBothRoles(role: 'hooks' | 'sink'): readonly Weakening[] {
  const searched = { runs: 4, depth: 3 };
  const rows: readonly Omit<Weakening, 'role'>[] = [
    {
      option: 'cases',
      strong: {},
      weak: fc.constantFrom(...CASES[role]).map((id) => ({ cases: [id] })),
      reason: 'no longer required',
    },
    { option: 'level', strong: { level: 'may' }, weak: fc.constantFrom({}, { level: 'should' }), reason: 'level MAY' },
    { option: 'runs', strong: { runs: 4 }, weak: below(4, 0).map((runs) => ({ runs })), reason: 'random schedules' },
    { option: 'depth', strong: searched, weak: below(3, 1).map((depth) => ({ runs: 4, depth })), reason: 'depth is' },
    {
      option: 'timeBudget',
      strong: { runs: 40, timeBudget: 600 },
      weak: removed.map(withBudgetOver),
      reason: 'random schedules is',
    },
    {
      option: 'searchOnly',
      strong: searched,
      weak: only({ ...searched, searchOnly: true }),
      reason: 'no longer required',
    },
    { option: 'schedule', strong: {}, weak: only({ schedule: SCHEDULE[role] }), reason: 'no longer required' },
    { option: 'failOnWarnings', strong: {}, weak: only({ failOnWarnings: false }), reason: 'failOnWarnings: false' },
    {
      option: 'acceptWarnings',
      strong: {},
      weak: only({ acceptWarnings: ['books-not-seen'] }),
      reason: 'it accepts warnings',
    },
    { option: 'corpus', strong: { corpus: role }, weak: removed, reason: 'saved schedules' },
  ];
  return rows.map((each) => ({ ...each, role }));
}

const withoutFree = {
  ...ledger,
  balance: (account: LedgerAccount) => ({ ...ledger.balance(account), free: undefined }),
};

const IN_REAL_RUNS: readonly Weakening[] = [
  ...ofBothRoles('hooks'),
  ...ofBothRoles('sink'),
  {
    option: 'workflow',
    role: 'saga',
    strong: { workflow: pathInPackage('test/released/a1b72475/stored/documents/order-payment-shipment.workflow.json') },
    weak: removed,
    reason: 'test',
  },
  ofLedger('pastOrders', undefined, below(110, 0)),
  ofLedger('pastOrders', 120, fc.option(below(120, 0), { nil: undefined, freq: 2 })),
  ofLedger('maxFunds', undefined, below(1_000_000, 20)),
  ofLedger('maxFunds', 200, below(200, 20)),
  { option: 'ledger', role: 'hooks', strong: {}, weak: only({ ledger: undefined }), reason: 'without ledger' },
  { option: 'ledger.balance', role: 'hooks', strong: {}, weak: only({ ledger: withoutFree }), reason: '`free`' },
  { option: 'always', role: 'hooks', strong: { always: () => true }, weak: removed, reason: 'without always' },
  { option: 'yesSandbox', role: 'hooks', strong: {}, weak: only({ yesSandbox: true }), reason: 'hooks-many-orders' },
];

const without = (option: keyof ConformanceOptions, role: RoleName, value: unknown, reason: string): Weakening => ({
  option,
  role,
  strong: { [option]: value },
  weak: removed,
  reason,
});

const [URL, STARTED] = ['redis://127.0.0.1:1', { kind: 'redis' } as const];

/** These options need servers, processes or root. They reach the gate only through the plan, which needs none of those. */
const IN_PLANS: readonly Weakening[] = [
  ...(['hooks', 'sink'] as const).flatMap((role) => [
    without('probe', role, 'true', '--probe'),
    without('startCmd', role, 'true', '--start-cmd'),
    without('killCmd', role, 'true', '--kill-cmd'),
    without('powerLoss', role, true, '--power-loss'),
  ]),
  {
    ...without('provider', 'hooks', { run: 'true' }, 'a service that the test starts'),
    weak: fc.constantFrom({}, { provider: 'http://127.0.0.1:1' }),
  },
  without('provider', 'hooks', 'http://127.0.0.1:1', 'without provider'),
  ...(['hooks', 'sink', 'coordinator'] as const).map(
    (role): Weakening => ({
      option: 'powerLoss',
      role,
      strong: {},
      weak: only({ powerLoss: false }),
      reason: 'without a loss of power',
    }),
  ),
  ...Object.entries({ kills: false, replicas: 1 }).map(
    ([member, value]): Weakening => ({
      option: `provider.${member}`,
      role: 'hooks',
      strong: { ledger, database: STARTED, provider: { run: 'true' } },
      weak: only({ ledger, database: STARTED, provider: { run: 'true', [member]: value } }),
      reason: `without provider.${member}`,
    }),
  ),
  {
    option: 'replicas',
    role: 'hooks',
    strong: { ledger, database: STARTED },
    weak: only({ ledger, database: STARTED, replicas: 1 }),
    reason: 'without replicas',
  },
  {
    option: 'ledger.deposit',
    role: 'hooks',
    strong: { ledger: { ...ledger, deposit() {} } },
    weak: only({ ledger }),
    reason: 'without ledger.deposit',
  },
  {
    option: 'ledger.received',
    role: 'hooks',
    strong: { ledger: { ...ledger, received: () => 0 } },
    weak: only({ ledger }),
    reason: 'without ledger.received',
  },
  without('database', 'hooks', URL, 'without database'),
  {
    ...without('database', 'hooks', { books: STARTED, cache: STARTED }, 'cache'),
    weak: fc
      .constantFrom(undefined, STARTED, { books: STARTED }, { books: STARTED, cache: URL })
      .map((database) => ({ database })),
  },
  {
    ...without('replicas', 'hooks', 4, 'replicas'),
    weak: fc.option(below(4, 1), { nil: undefined }).map((replicas) => ({ replicas })),
  },
  without('longSkips', 'hooks', true, 'without longSkips'),
  without('standby', 'log', '127.0.0.1:1', '--standby'),
  without('cutCmd', 'log', 'true', '--cut-cmd'),
  without('healCmd', 'log', 'true', '--heal-cmd'),
  without('failoverCmd', 'log', 'true', '--failover-cmd'),
  without('cardKey', 'agent', 'key.json', '--card-key'),
  without('leftStanding', 'agent', 'fail', '--left-standing fail'),
  without('order', 'agent', 'buy screws', 'the --order'),
];

/** `onlyFailed` has its own test below, and a shard has no verdict (`shard_missing` in test/pipelines/). */
const ELSEWHERE = ['onlyFailed', 'shard'];

test('each option that affects the effort is weakened here', () => {
  const affecting = [...OPTION_ROWS].filter(([, each]) => !('harmlessBecause' in each)).map(([option]) => option);
  const weakened = new Set([...[...IN_REAL_RUNS, ...IN_PLANS].map(({ option }) => option), ...ELSEWHERE]);
  expect(affecting.sort()).toEqual([...weakened].sort());
});

async function expectRefusals(
  { strong, weak, reason }: Weakening,
  run: (options: ConformanceOptions) => Promise<RunRecord>,
  numRuns: number,
) {
  const ofPolicy = await run(strong);
  expect(decisionOn(ofPolicy, ofPolicy)).toMatchObject({ answer: 'yes' });
  const isRefused = fc.property(weak, async (options) => {
    const { answer, why } = decisionOn(ofPolicy, await run(options));
    expect([answer === 'yes', why]).toEqual([false, expect.stringContaining(reason)]);
  });
  await fc.assert(isRefused, { seed: 1, numRuns, endOnFailure: true });
}

/** Returns what the set-up of a module of hooks adds to the effort. Nothing is started. */
function effortOfModule(options: ConformanceOptions) {
  const hooks = orThrow('hooks', hooksNamed('hooks:module:hooks.ts'));
  return orThrow('hooks', resolveSetup(hooks, options)).effort ?? {};
}

describe('the gate says no', () => {
  beforeAll(() => {
    for (const role of ['hooks', 'sink'] as const) {
      mkdirSync(join(path, role));
      const about = { format: `composite-finality/${role}-schedule`, version: 2, target: role, breaks: [] };
      written(`${role}/saved.json`, JSON.stringify({ ...about, ...SCHEDULE[role] }));
    }
  });

  test.each(IN_REAL_RUNS)('if a suite for $role runs with less of $option', (weakening) =>
    expectRefusals(weakening, (options) => recordOf(weakening.role as Tested, options), byLevel({ run: 1, full: 5 })),
  );

  test('if a suite runs only the cases that have failed', async () => {
    const cases = ['hooks-plain', 'hooks-overtaking'];
    await runConformance('hooks', memoryWallet('no-mark').createHooks, { cases, store: true, name: 'hooks' });
    const { why } = decisionOn(await recordOf('hooks', { cases }), await recordOf('hooks', { onlyFailed: true }));
    expect(why).toMatch(/no longer required: .*hooks-plain/);
  });

  test.each(IN_PLANS)('if the plan for $role has less of $option', async (weakening) => {
    const passed = await recordOf('sink', {});
    const role = roleFrom(weakening.role);
    async function withPlanOf(options: ConformanceOptions): Promise<RunRecord> {
      const { plan } = planConformance(role, targetNamesOf(role, 'builtin:reference', options), null, options).header(
        combinedEffort(effortOfOptions(role.name, options), role.name === 'hooks' ? effortOfModule(options) : {}),
      );
      return { ...passed, header: { ...passed.header, plan } };
    }
    await expectRefusals(weakening, withPlanOf, 20);
  });
});

test('the gate says yes to higher numbers, and to a lower pastOrders if no case makes past orders', async () => {
  const ofPolicy = await recordOf('hooks', { ledger: { ...ledger, maxFunds: 50, pastOrders: 12 }, timeout: 600 });
  expect(decisionOn(ofPolicy, await recordOf('hooks', {}))).toMatchObject({ answer: 'yes' });
  const cases = ['hooks-plain'];
  const fewer = await recordOf('hooks', { cases, ledger: { ...ledger, pastOrders: 1 } });
  expect(decisionOn(await recordOf('hooks', { cases }), fewer)).toMatchObject({ answer: 'yes' });
});

test('a function that is given to runConformance is known by the test file and its name', async () => {
  const { plan } = (await recordOf('hooks', { cases: ['hooks-plain'], name: 'cards' })).header;
  expect(plan).toMatchObject({
    testSuite: expect.stringMatching(/^\.\..*\/suite-options\.slow\.test\.ts > cards conformance$/),
  });
});

test('a call of runConformance in a shared helper is known by the test file, and not by the helper', async () => {
  const { record } = await checkCards();
  expect(record?.header.plan).toMatchObject({
    testSuite: expect.stringMatching(/suite-options\.slow\.test\.ts > hooks conformance$/),
  });
});

test('a second function without a name is refused, since one entry of a baseline would excuse both', async () => {
  const options = { cases: ['hooks-plain'], store: true };
  await runConformance('hooks', TARGETS.hooks, options);
  const other = memoryWallet('no-mark').createHooks;
  await expect(runConformance('hooks', other, options)).rejects.toThrow('its own option name');
  expect((await runConformance('hooks', other, { ...options, name: 'refunds' })).record).not.toBeNull();
});
