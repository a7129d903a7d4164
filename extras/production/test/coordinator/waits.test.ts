/** Whatever the exported coordinator waits for, an operator is told after a minute, and finds it in the list. */
import { expect, test, vi } from 'vitest';
import {
  type Alert,
  type Answer,
  Coordinator,
  type Join,
  type Ports,
} from '../../../../extras/production/coordinator/index.ts';
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import { fakeClockForEachTest } from '../../../../test/conformance/kit/fake-clock.ts';
import { MemoryLog } from '../kit/parties.ts';

const fakeClock = fakeClockForEachTest({ now: 0, toFake: ['Date', 'setTimeout'] });

const pass = (ms: number) => fakeClock().tickAsync(ms);
const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
const fails = () => Promise.reject(new Error('connection refused'));
const hangs = () => new Promise<never>(() => {});
const says = (decision: string) => async () => ({ decision });

/** By method, or by method and child. */
type Parties = Readonly<Record<string, () => Promise<Answer>>>;

const CHILDREN = ['bank', 'hotel'].map((childId) => ({
  ...{ childId, sinkId: childId, ttlMs: 60_000, actDigest: actDigest({ childId }), handle: { handleId: childId } },
  ...{ required: true, prepare: true },
}));
const TRIP = {
  ...{ compositeId: 'trip', compositeDigest: compositeDigest('ALL_REQUIRED', CHILDREN), children: CHILDREN },
  ...{ profile: 'ef-composite-strict', joinRule: 'ALL_REQUIRED', deadlineAt: 30_000, handle: {} },
};
const USUAL: Parties = {
  'sink.commit': says('EFFECTUATED'),
  'sink.abort': says('RELEASED'),
  'sink.compensate': says('EFFECTUATED'),
  'ped.check': async () => ({ current: true }),
  'ped.issue': async () => ({}),
};

function life(parties: Parties, saved = new Map<string, Join>(), log = new MemoryLog(), ports: Partial<Ports> = {}) {
  const alerts: Alert[] = [];
  const promises = (childId: unknown) => async () => ({ decision: 'PREPARED', key: `key of ${childId}` });
  const coordinator = new Coordinator({
    ...{ name: 'one', compensates: true, log },
    alert: (alert) => alerts.push(alert),
    clock: { now: () => Date.now(), until: (time) => pause(time - Date.now()), pause },
    store: { all: () => structuredClone(saved), save: (key, join) => saved.set(key, structuredClone(join)) },
    call: (method, { childId }) =>
      (parties[`${method} ${childId}`] ?? parties[method] ?? USUAL[method] ?? promises(childId))(),
    ...ports,
  });
  coordinator.resume();
  coordinator.effectuate(TRIP);
  return { coordinator, alerts, saved, log };
}

const SPLIT = { 'sink.commit hotel': says('CANNOT_POST') };

test.each<[string, Parties, string, string, string]>([
  ['a sink is dead after its promise', { 'sink.commit hotel': fails }, 'UNPOSTED', 'post', 'hotel'],
  ['a commit hangs', { 'sink.commit hotel': hangs }, 'UNPOSTED', 'post', 'hotel'],
  ['a sink stays in HOLD', { 'sink.commit hotel': says('HOLD') }, 'UNPOSTED', 'post', 'hotel'],
  [
    'an abort fails',
    { 'ped.check': async () => ({ current: false }), 'sink.abort bank': fails },
    'UNRELEASED',
    'release',
    'bank',
  ],
  ['the issuer gives no compensation', { ...SPLIT, 'ped.issue': fails }, 'UNREVERSED', 'reversal', 'bank'],
  ['a compensation hangs', { ...SPLIT, 'sink.compensate': hangs }, 'UNREVERSED', 'reversal', 'bank'],
])('%s', async (_, parties, reasonCode, what, childId) => {
  const child = { childId, key: `key of ${childId}` };
  const first = life(parties);
  await pass(59_000);
  expect(first.alerts).toEqual([]);
  await pass(120_000);
  const second = life(parties, first.saved, first.log);
  await pass(5_000);
  for (const { alerts, coordinator } of [first, second]) {
    expect(alerts).toMatchObject([{ compositeId: 'trip', reasonCode, children: [child] }]);
    const children = expect.arrayContaining([expect.objectContaining(child)]);
    expect(coordinator.list()).toMatchObject([{ compositeId: 'trip', children, waitsFor: [{ what, childId }] }]);
  }
});

test('a log that is away is raised with all children, also after a restart', async () => {
  const { saved, log } = life({}, undefined, Object.assign(new MemoryLog(), { isDown: true }));
  await pass(0);
  const { alerts } = life({}, new Map(saved), log);
  await pass(60_000);
  expect(alerts).toMatchObject([
    { reasonCode: 'UNDECIDED', children: [{ key: 'key of bank' }, { key: 'key of hotel' }] },
  ]);
});

test('a sink that cannot compensate is raised at once', async () => {
  const noMethod = () => Promise.reject({ code: -32601, message: 'no method sink.compensate' });
  const { alerts } = life({ ...SPLIT, 'sink.compensate': noMethod });
  await pass(0);
  expect(alerts).toMatchObject([{ reasonCode: 'UNREVERSED', message: expect.stringContaining('no method') }]);
});

test.each<[string, Parties]>([
  ['STALLED', { 'sink.commit': says('CANNOT_POST') }],
  ['COMPENSATION_FAILED', { ...SPLIT, 'sink.compensate': says('REJECTED') }],
])('an end with %s is listed, and raised at each start, until it is settled', async (reasonCode, parties) => {
  const { saved, alerts } = life(parties);
  await pass(0);
  const second = life(parties, saved);
  expect([alerts, second.alerts, second.coordinator.list()]).toMatchObject([
    [{ reasonCode }],
    [{ reasonCode }],
    [{ toSettle: { reasonCode } }],
  ]);
  expect([second.coordinator.settle(TRIP), second.coordinator.settle(TRIP)]).toEqual([true, false]);
  const third = life(parties, saved);
  expect([third.alerts, third.coordinator.list()]).toEqual([[], []]);
});

test('a composite that closes raises nothing and is not listed', async () => {
  const { coordinator, alerts } = life({});
  await pass(120_000);
  expect([coordinator.receipt(TRIP)?.state, alerts, coordinator.list()]).toEqual(['EFFECTUATED', [], []]);
});

test.each([fails, hangs])('an issuer that does not answer leads to ABORT at the deadline: %#', async (check) => {
  const { coordinator } = life({ 'ped.check': check });
  await pass(29_000);
  expect(coordinator.receipt(TRIP)?.state).toBe('NON_EFFECTIVE');
  await pass(2_100);
  expect(coordinator.receipt(TRIP)).toMatchObject({ state: 'ABORTED', reasonCode: 'DEADLINE' });
});

test('a dead sink gets 100 repeats a second, however many composites wait for it', async () => {
  const commit = vi.fn(fails);
  const { coordinator } = life({ 'sink.commit hotel': commit });
  for (let order = 0; order < 500; order++) coordinator.effectuate({ ...TRIP, compositeId: `trip-${order}` });
  await pass(2_000);
  commit.mockClear();
  await pass(3_000);
  expect(commit).toHaveBeenCalledTimes(300);
});

test.each([
  ['throws', (): void => JSON.parse('no pager')],
  ['rejects', fails],
])('a pager that %s stops no work, and is called again', async (_, fail) => {
  for (const [reasonCode, commit, state] of [
    ['UNPOSTED', fails, 'COMMIT_DECIDED'],
    ['STALLED', says('CANNOT_POST'), 'STALLED'],
  ] as const) {
    fakeClock().setSystemTime(0);
    const [saved, log] = [new Map<string, Join>(), new MemoryLog()];
    for (const start of ['first', 'second']) {
      const told: Alert[] = [];
      const backAt = Date.now() + 70_000;
      const alert = (each: Alert) => (Date.now() < backAt ? fail() : void told.push(each));
      const { coordinator } = life({ 'sink.commit bank': says('CANNOT_POST'), 'sink.commit': commit }, saved, log, {
        alert,
      });
      await pass(0);
      expect(coordinator.receipt(TRIP)?.state, start).toBe(state);
      await pass(80_000);
      expect(told, start).toMatchObject([{ reasonCode }]);
    }
  }
});

test('a composite whose child has no handle is raised and listed like any other', async () => {
  const { coordinator, alerts } = life({ 'sink.prepare': fails, 'sink.abort': fails });
  const children = CHILDREN.map(({ handle: _, ...child }) => child as (typeof CHILDREN)[number]);
  coordinator.effectuate({ ...TRIP, compositeId: 'bare', children });
  await pass(91_000);
  const bare = {
    compositeId: 'bare',
    children: expect.arrayContaining([{ childId: 'bank', sinkId: 'bank', handleId: '' }]),
  };
  expect(alerts).toContainEqual(expect.objectContaining(bare));
  expect(coordinator.list()).toContainEqual(expect.objectContaining(bare));
});

test('on a clock without pause, a finished composite keeps no timer beyond its deadline, and an open one is raised', async () => {
  const clock = { now: () => Date.now(), until: (time: number) => pause(time - Date.now()) };
  life({}, undefined, undefined, { clock });
  await pass(TRIP.deadlineAt);
  expect(fakeClock().countTimers()).toBe(0);
  fakeClock().setSystemTime(0);
  const { alerts } = life({ 'sink.commit hotel': hangs }, undefined, undefined, { clock });
  await pass(59_999);
  expect(alerts).toEqual([]);
  await pass(1);
  expect(alerts).toMatchObject([{ reasonCode: 'UNPOSTED' }]);
});

test('the key of a promise that comes after the abort outlasts a restart', async () => {
  const parties = {
    'sink.prepare hotel': says('REJECTED'),
    'sink.prepare bank': () => pause(100).then(() => ({ decision: 'PREPARED', key: 'late' })),
    'sink.abort bank': fails,
  };
  const { saved, log } = life(parties);
  await pass(100);
  const { alerts } = life(parties, saved, log);
  await pass(60_000);
  expect(alerts).toMatchObject([{ reasonCode: 'UNRELEASED', children: [{ childId: 'bank', key: 'late' }] }]);
});
