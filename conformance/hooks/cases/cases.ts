/** The cases for hooks. Each only brings a situation about: every call in it is judged by all duties. */

import type { CaseRow } from '../../harness/case-row.ts';
import { sleep } from '../../io/clock.ts';
import type { HookCall, HookName } from '../../kit/sink/hooks.ts';
import { applicable, atRequest } from '../interruptions/table.ts';
import { untilIdle } from '../pause-points/idle.ts';
import type { Order } from '../record/history.ts';
import { RULE_OF } from '../record/judge.ts';
import { endOrder, expectReleased, heldOrder, postedOrder } from '../trial/steps.ts';
import type { CaseDemands, HooksTrial } from '../trial/trial.ts';
import { balances } from './balances.ts';
import { enterService } from './inside-service.ts';
import { killAtWork } from './kills.ts';
import { competeForLastFunds } from './last-funds.ts';
import { manyOrders } from './many-orders.ts';
import { otherActs } from './other-acts.ts';
import { DELAYED_WRITES, lookUpMeetsPost, releaseMeetsReserve } from './races.ts';
import { expectServiceInUse, tryOutage, tryRequestFaults, trySilence, withLostReply } from './request-faults.ts';
import { reversals } from './reversals.ts';
import { slowCalls } from './slow-call.ts';
import { NO_STORE, tryStoreFaults } from './store-faults.ts';
import { letTimePass } from './time.ts';

type Need = (trial: HooksTrial) => string | null;

/** Each says why a case that needs this does not apply. These are known before the hooks start. */
const NEEDS_OF_TARGET = {
  requests: ({ driver }) =>
    driver.sendsRequests ? null : 'only for hooks that call a `provider`, the test provider or a mock',
  'provider records': ({ driver }) =>
    driver.hasProviderRecords ? null : 'only for hooks that call the test provider or a mock',
  database(trial) {
    const { stores, vendorService } = trial.setup.backends;
    const mayWriteToService = vendorService !== undefined && !trial.findings.speaksOnlyHttp;
    return stores.size > 0 || mayWriteToService ? null : NO_STORE;
  },
  server(trial) {
    const { stores, vendorService } = trial.setup.backends;
    return stores.size > 0 || vendorService !== undefined ? null : 'only for hooks with a `provider` or a `database`';
  },
  ledger: (trial) => (trial.setup.books.hasLedger ? null : 'only for hooks with a `ledger`'),
} as const satisfies Record<string, Need>;

const NEEDS = {
  ...NEEDS_OF_TARGET,
  holds: (trial) => (trial.canReserve ? null : 'only for hooks that can reserve'),
  acts: (trial) =>
    trial.driver.records === 'answers'
      ? 'only for hooks that call the test provider or a mock, or whose effects file has "list"'
      : null,
  reverse: ({ driver: { canReverse, records } }) =>
    !canReverse ? 'only for hooks with reverse' : records === 'mock' ? 'reverse is not tested at a mock' : null,
  refusals: (trial) =>
    applicable([atRequest('refused')], trial, 'post').length > 0 ? null : 'the file leaves out "refused"',
  balance: ({ driver, seesBalances, canReserve, setup }) =>
    seesBalances || (canReserve && !driver.sendsRequests && setup.books.sampleAct === undefined)
      ? null
      : 'only for hooks whose balances the test can read; a `ledger` shows them, as an option of a test or in an effects file',
  kills: (trial) => trial.options.target.cannotCrash,
} as const satisfies Record<string, Need>;

/** Why a case with these needs does not apply, or null if it does. */
export const whyNotApplicable = (needs: HooksCase['needs'], trial: HooksTrial): string | null =>
  needs.map((need) => NEEDS[need](trial)).find((why) => why !== null) ?? null;

export interface HooksCase extends CaseRow, CaseDemands {
  readonly needs: readonly (keyof typeof NEEDS)[];
  run(trial: HooksTrial): Promise<unknown>;
}

export const defineCase = (id: string, title: string, needs: HooksCase['needs'], run: HooksCase['run']): HooksCase => ({
  id: `hooks-${id}`,
  title,
  clauses: Object.values(RULE_OF).filter((rule) => rule !== RULE_OF.reverse || needs.includes('reverse')),
  hint: 'see the duties in docs/hooks.md',
  needs,
  whyNotStarted: (trial) =>
    whyNotApplicable(
      needs.filter((need) => need in NEEDS_OF_TARGET),
      trial,
    ),
  run,
});

const DAY_MS = 24 * 3_600_000;
const WAIT_MS = 4_000;
/** Hooks have tidied up once they were found asleep so often. */
const POLLS_UNTIL_TIDY = 6;
const ROUNDS = 4;
const ACTS = [
  { amount: 1, currency: 'JPY', account: 'M\u00fcller & S\u00f6hne + Co=1 %41/\u{1f600}?#' },
  { amount: 123_456_789_012, currency: 'USD', account: `a "quoted" \\ name, ${'long '.repeat(30)}Name` },
  { amount: 16_777_217, currency: 'KWD', account: '007' },
  { amount: 1_999, currency: 'GBP', account: 'Mixed.Case@example.org' },
  { amount: 100_005, currency: 'HUF', account: "O'Neil; 1e3" },
];

const repeated = async (trial: HooksTrial, hook: HookName, order: Order, between: () => unknown): Promise<void> => {
  await trial.calls.untilDefinite(hook, order);
  await between();
  await (hook === 'release' ? trial.calls.untilDefinite(hook, order) : trial.calls.once(hook, order));
};

async function repeats(trial: HooksTrial, between: () => unknown): Promise<void> {
  const order = trial.driver.newOrder();
  if (trial.canReserve) await repeated(trial, 'reserve', order, between);
  await repeated(trial, 'post', order, between);
  await between();
  await trial.calls.untilDefinite('lookUp', order);
  if (!trial.canReserve) return;
  await trial.calls.once('reserve', order);
  await trial.verdict.blaming({ hook: 'reserve', code: 'hooks/reopened' }, () =>
    trial.calls.untilDefinite('lookUp', order),
  );
  const [other, third] = [await heldOrder(trial), await heldOrder(trial, {})];
  await between();
  await endOrder(trial, third, 'post');
  await repeated(trial, 'release', other, between);
  await expectReleased(trial, other, 'hooks/hold-left');
}

const tidiedUp = ({ driver }: HooksTrial): Promise<void> =>
  untilIdle(POLLS_UNTIL_TIDY, driver.fixture.watchProcesses());

/** The mark of a release must outlast whatever comes after it, also if the hooks tidy up behind an answer. */
async function overtake(trial: HooksTrial, between: () => unknown): Promise<void> {
  for (const earlier of [undefined, 'reserve', 'release'] as const) {
    const order = await endOrder(trial, trial.driver.newOrder(), 'release');
    if (earlier !== undefined) await trial.calls.once(earlier, order).then(() => tidiedUp(trial));
    await between();
    await trial.calls.once('reserve', order);
    await expectReleased(trial, order, 'hooks/overtaken');
  }
}

/** What another order may have in common with this one. */
const alike = ({ call: { act, compositeId, childId, reservationId: key } }: Order): readonly Partial<HookCall>[] => [
  { act, compositeId },
  { act, childId },
  { reservationId: `${key.slice(0, -1)}${key.endsWith('0') ? 1 : 0}` },
  { reservationId: `${key.startsWith('0') ? 1 : 0}${key.slice(1)}` },
];

async function withAlike(trial: HooksTrial, play: (one: Order, other: Order) => Promise<unknown>): Promise<void> {
  for (let index = 0; index < 4; index++) {
    const one = await heldOrder(trial);
    await play(one, await heldOrder(trial, alike(one)[index]));
  }
}

async function releaseBeside(trial: HooksTrial, one: Order, other: Order): Promise<void> {
  await trial.calls.untilDefinite('release', one);
  await trial.verdict.blaming({ hook: 'release', code: 'hooks/wrong-thing' }, () => endOrder(trial, other, 'post'));
}

const HOOKS = ['reserve', 'post', 'release', 'lookUp'] as const;
const perHook = (id: string, title: string, run: (trial: HooksTrial, hook: HookName) => Promise<void>) =>
  HOOKS.map((hook) => {
    const needs = hook === 'reserve' || hook === 'release' ? (['requests', 'holds'] as const) : (['requests'] as const);
    return defineCase(`${hook.toLowerCase()}-${id}`, `${hook} ${title}`, needs, async (trial) => {
      /** Hooks that have just started may turn a call away, which would then meet no fault. */
      await postedOrder(trial);
      expectServiceInUse(trial);
      await run(trial, hook);
    });
  });

const NEEDS_OF_HOOK = { reserve: ['holds'], post: [], release: ['holds'], lookUp: [], reverse: ['reverse'] } as const;

/** The case also holds calls at the statements of a service that the suite has started. */
const alsoInService = (each: HooksCase): HooksCase => ({
  ...each,
  holdsService: true,
  run: (trial) => enterService(trial).then(() => each.run(trial)),
});

const STATEMENT_CASES = ([...HOOKS, 'reverse'] as const).map((hook) =>
  defineCase(
    `${hook.toLowerCase()}-statements`,
    `${hook} is stopped before each of its statements, and meets a concurrent call or a fault.`,
    [...NEEDS_OF_HOOK[hook], 'database'],
    (trial) => tryStoreFaults(trial, hook),
  ),
);

/** Those that wait come early, so that the others run beside them. */
export const HOOKS_CASES: readonly HooksCase[] = [
  defineCase(
    'plain',
    'One order is reserved twice, looked up, posted and looked up; another is released.',
    [],
    async (trial) => {
      const order = await heldOrder(trial);
      if (trial.canReserve) await trial.calls.once('reserve', order);
      for (const hook of ['lookUp', 'post', 'lookUp'] as const) await trial.calls.untilDefinite(hook, order);
      await trial.calls.checkBooks(order);
      if (trial.canReserve)
        await expectReleased(trial, await endOrder(trial, await heldOrder(trial), 'release'), 'hooks/hold-left');
    },
  ),
  ...STATEMENT_CASES.map(alsoInService),
  alsoInService(
    defineCase('last-funds', 'Two orders compete for funds that cover only one.', ['ledger'], competeForLastFunds),
  ),
  ...perHook('meets-silence', 'gets no reply, and its request arrives late.', trySilence),
  defineCase('hold-lasts', 'A hold is posted some seconds after it was made.', ['holds'], async (trial) => {
    const order = await heldOrder(trial);
    trial.driver.note('timer', `${WAIT_MS / 1000} s pass`);
    await sleep(WAIT_MS);
    order.outlived = 'a wait';
    await endOrder(trial, order, 'post');
  }),
  ...perHook('meets-faults', 'meets every fault of the provider, at each of its requests.', tryRequestFaults),
  ...perHook('meets-outage', 'fails many times in a row, until the provider is back.', tryOutage),
  defineCase('restart-between-tries', 'The hooks are killed after a try that stayed unclear.', ['kills'], killAtWork),
  defineCase(
    'release-meets-reserve',
    'A release and its reserve overlap, in either order.',
    ['holds'],
    releaseMeetsReserve,
  ),
  defineCase('lookup-meets-post', 'A look-up comes while the post is at work.', [], lookUpMeetsPost),
  defineCase('reverse', 'Effects are reversed, with repeats, kills and faults.', ['reverse'], reversals),
  defineCase('repeats', 'Every call is repeated.', [], (trial) => repeats(trial, () => {})),
  defineCase('restarts', 'The hooks are killed between calls, which are repeated.', ['kills'], (trial) =>
    repeats(trial, () => trial.driver.kill()),
  ),
  defineCase('at-once', 'Every call is sent several times at once.', [], async (trial) => {
    const atOnce = (hook: HookName, order: Order) =>
      trial.calls.together([1, 2, 3, 4].map(() => [hook, order, DELAYED_WRITES]));
    for (let round = 0; round < ROUNDS; round++) {
      const [order, last] = [trial.driver.newOrder(), trial.canReserve && round === 0 ? 'release' : 'post'] as const;
      if (trial.canReserve) await atOnce('reserve', order);
      if (trial.canReserve && order.phase === 'new') await trial.calls.untilDefinite('reserve', order);
      await atOnce(last, order);
      await endOrder(trial, order, last);
    }
  }),
  defineCase('side-by-side', 'Several orders go their ways at the same time.', [], async (trial) => {
    for (let round = 0; round < ROUNDS; round++) {
      const orders = [
        trial.driver.newOrder(),
        trial.driver.newOrder({}),
        trial.driver.newOrder({}),
        trial.driver.newOrder({}),
      ];
      const lastOf = (order: Order) => (trial.canReserve && order === orders[0] ? 'release' : 'post');
      if (trial.canReserve) await trial.calls.together(orders.map((order) => ['reserve', order, DELAYED_WRITES]));
      for (const order of orders)
        if (trial.canReserve && order.phase === 'new') await trial.calls.untilDefinite('reserve', order);
      await trial.calls.together(orders.map((order) => [lastOf(order), order, DELAYED_WRITES]));
      await trial.calls.together(orders.map((order) => ['lookUp', order]));
      for (const order of orders) await endOrder(trial, order, lastOf(order));
    }
  }),
  defineCase(
    'alike',
    'Two orders have the same act, composite or child, or keys that differ in one place.',
    [],
    (trial) =>
      withAlike(trial, async (one, other) => {
        await endOrder(trial, one, 'post');
        for (const hook of ['lookUp', 'post', 'lookUp'] as const) await trial.calls.untilDefinite(hook, other);
      }),
  ),
  defineCase(
    'release-of-one',
    'One of two such orders is released, and the other is posted.',
    ['holds'],
    async (trial) => {
      await withAlike(trial, (one, other) => releaseBeside(trial, one, other));
      await withAlike(trial, (one, other) => releaseBeside(trial, other, one));
      await releaseBeside(trial, trial.driver.newOrder(), await heldOrder(trial, {}));
    },
  ),
  defineCase(
    'second-attempt',
    'A child reserves anew after a release, which is then repeated.',
    ['holds'],
    async (trial) => {
      const first = await endOrder(trial, await heldOrder(trial), 'release');
      const { reservationId: _, reservationReference: __, ...same } = first.call;
      await releaseBeside(trial, first, await heldOrder(trial, same));
    },
  ),
  defineCase(
    'overtaking',
    'A release comes before its reserve, or while that is at work.',
    ['holds'],
    async (trial) => {
      await overtake(trial, () => {});
      const order = trial.driver.newOrder();
      const reserving = trial.driver.call('reserve', order, DELAYED_WRITES);
      await sleep(trial.driver.sendsRequests ? 50 : 0);
      await trial.calls.untilDefinite('release', order).finally(() => reserving);
      await expectReleased(trial, order, 'hooks/overtaken');
    },
  ),
  defineCase(
    'overtaking-restart',
    'The hooks are killed between a release and its reserve.',
    ['holds', 'kills'],
    (trial) => overtake(trial, () => trial.driver.kill()),
  ),
  defineCase(
    'declined',
    'The provider declines a reserve, and a post.',
    ['provider records', 'refusals'],
    async (trial) => {
      const order = Object.assign(await heldOrder(trial), { isDeclined: true } as const);
      await repeated(trial, 'post', order, () => {});
      await trial.calls.untilDefinite('lookUp', order);
      if (!trial.canReserve || !trial.driver.provider.books.hasHolds) return;
      for (const hooks of [['reserve', 'release'], ['release']] as const) {
        const other = Object.assign(trial.driver.newOrder(), { isDeclined: true } as const);
        for (const hook of hooks) await trial.calls.untilDefinite(hook, other);
      }
    },
  ),
  defineCase(
    'acts',
    'Acts have other amounts, currencies and payees, which the books must show.',
    ['acts'],
    async (trial) => {
      if (trial.driver.records !== 'test provider') return otherActs(trial);
      for (const act of ACTS)
        await endOrder(trial, await heldOrder(trial, { act, childId: `Zo\u00eb ${act.account}`.slice(0, 99) }), 'post');
    },
  ),
  defineCase(
    'a-day-later',
    'A day passes after a lost reply, and the provider forgets its keys.',
    ['provider records'],
    async (trial) => {
      const [short, holdMs] = [await heldOrder(trial), 3 * DAY_MS];
      const [long, post] = [
        await heldOrder(trial, { holdMs }),
        await withLostReply(trial, 'post', await heldOrder(trial, { holdMs })),
      ];
      const hold = trial.canReserve
        ? await withLostReply(trial, 'reserve', trial.driver.newOrder({ holdMs }))
        : undefined;
      trial.driver.passDay();
      if (hold !== undefined) await endOrder(trial, hold, 'release');
      for (const order of [post, long]) await endOrder(trial, order, 'post');
      /** Its hold has expired, as it may. */
      if (hold !== undefined && (await trial.driver.count(short)).held === 0)
        Object.assign(short, { isDeclined: true, phase: 'new' });
      await trial.calls.untilDefinite('post', short);
    },
  ),
  defineCase(
    'balance',
    'One account goes through repeats, races and kills, and its balance stays right.',
    ['balance'],
    balances,
  ),
  {
    ...defineCase(
      'time',
      'A reservation is posted just before its time is over, and its key is still known a day later.',
      [],
      letTimePass,
    ),
    skipsTime: true,
  },
  defineCase(
    'many-orders',
    'One account gets many orders, and its first keys are still known.',
    ['ledger'],
    manyOrders,
  ),
  alsoInService({
    ...defineCase(
      'slow-call',
      'Minutes pass while a call is at work, and concurrent calls follow.',
      ['ledger', 'server'],
      slowCalls,
    ),
    skipsTime: true,
  }),
];
