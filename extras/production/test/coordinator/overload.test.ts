/** The coordinator lets a party catch up after a pause, and does not commit on promises that have run out. */
import { expect, test, vi } from 'vitest';
import { type Answer, Coordinator, type Ports } from '../../../../extras/production/coordinator/index.ts';
import { backoffMs } from '../../../../extras/production/coordinator/pacing.ts';
import { actDigest, compositeDigest } from '../../../../model/composite/digest.ts';
import { fakeClockForEachTest } from '../../../../test/conformance/kit/fake-clock.ts';
import { serialParty, timingOut } from '../../../../test/conformance/kit/serial-party.ts';
import { MemoryLog } from '../kit/parties.ts';

const fakeClock = fakeClockForEachTest({ now: 0, toFake: ['Date', 'setTimeout'] });

const pass = (ms: number) => fakeClock().tickAsync(ms);
const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

const RESPONSES: Readonly<Record<string, Answer>> = {
  'sink.prepare': { decision: 'PREPARED' },
  'sink.commit': { decision: 'EFFECTUATED' },
  'sink.abort': { decision: 'RELEASED' },
  'ped.check': { current: true },
};
const responseTo = (method: string): Answer => RESPONSES[method] ?? {};

function order(compositeId: string, ttlMs = 600_000) {
  const child = { childId: 'bank', sinkId: 'bank', ttlMs, actDigest: actDigest({}), handle: { handleId: compositeId } };
  const children = [{ ...child, required: true, prepare: true }];
  const terms = { profile: 'ef-composite-strict', joinRule: 'ALL_REQUIRED', deadlineAt: Date.now() + 30_000 };
  return { compositeId, compositeDigest: compositeDigest('ALL_REQUIRED', children), children, handle: {}, ...terms };
}

const coordinatorWith = (ports: Partial<Ports>) =>
  new Coordinator({
    name: 'one',
    compensates: false,
    log: new MemoryLog(),
    alert: () => {},
    clock: { now: () => Date.now(), until: (time) => pause(time - Date.now()), pause },
    store: { all: () => [], save: () => {} },
    call: async (method) => responseTo(method),
    ...ports,
  });

test.each(['sink.commit', 'log'])('300 orders drain after a pause at the %s, with 8 retries open', async (paused) => {
  const [party, { calls, call }, memory] = [serialParty(30), timingOut(2_000), new MemoryLog()];
  const slowLog: Ports['log'] = {
    ...memory,
    write: async (...given) => call(party.serve(() => memory.write(...given))),
  };
  const coordinator = coordinatorWith({
    log: paused === 'log' ? slowLog : memory,
    call: async (method) => (method === paused ? call(party.serve(() => responseTo(method))) : responseTo(method)),
  });
  party.pauseFor(10_000);
  for (let number = 0; number < 300; number++) coordinator.effectuate(order(`trip-${number}`));
  await pass(4_500);
  expect(calls.most).toBe(256);
  calls.most = 0;
  await pass(45_000);
  expect([calls.most, coordinator.list()]).toEqual([8, []]);
});

test('retries that hang hold up no new order', async () => {
  const hangs = ({ compositeId }: Readonly<Record<string, unknown>>) => compositeId !== 'new';
  const { call } = timingOut(10_000);
  const coordinator = coordinatorWith({
    call: async (method, params) =>
      method === 'sink.commit' && hangs(params) ? call(new Promise<never>(() => {})) : responseTo(method),
  });
  for (let number = 0; number < 20; number++) coordinator.effectuate(order(`stuck-${number}`));
  await pass(15_000);
  coordinator.effectuate(order('new'));
  await pass(0);
  expect(coordinator.receipt(order('new'))?.state).toBe('EFFECTUATED');
});

test.each([
  { method: 'sink.prepare', faults: ['reset'], stuckFor: 120_000, within: 1_200 },
  { method: 'sink.prepare', faults: ['reset'], stuckFor: 12_000, within: 1_200 },
  { method: 'sink.prepare', faults: ['reset', 'reset', 'reset'], stuckFor: 120_000, within: 7_500 },
  { method: 'sink.prepare', faults: ['timeout'], stuckFor: 12_000, within: 11_200 },
  { method: 'sink.commit', faults: ['reset'], stuckFor: 120_000, within: 1_200 },
  { method: 'sink.commit', faults: ['timeout'], stuckFor: 400_000, within: 11_200 },
])('130 commits that have hung for $stuckFor ms do not delay a $method that meets $faults', async (row) => {
  const { call } = timingOut(10_000);
  const faults = [...row.faults];
  const coordinator = coordinatorWith({
    async call(method, { compositeId }) {
      const isStuck = compositeId !== 'new' && method === 'sink.commit';
      const fault = compositeId === 'new' && method === row.method ? faults.shift() : undefined;
      if (fault === 'reset') throw new Error('ECONNRESET');
      return isStuck || fault === 'timeout' ? call(new Promise<never>(() => {})) : responseTo(method);
    },
  });
  for (let number = 0; number < 130; number++) coordinator.effectuate(order(`stuck-${number}`));
  await pass(row.stuckFor);
  coordinator.effectuate(order('new'));
  await pass(row.within);
  expect([faults, coordinator.receipt(order('new'))?.state]).toEqual([[], 'EFFECTUATED']);
});

test('100 orders whose PED hangs are all aborted soon after their deadline', async () => {
  const { call } = timingOut(10_000);
  const coordinator = coordinatorWith({
    call: async (method) => (method === 'ped.check' ? call(new Promise<never>(() => {})) : responseTo(method)),
  });
  for (let number = 0; number < 100; number++) coordinator.effectuate(order(`trip-${number}`));
  await pass(35_000);
  expect(coordinator.list()).toEqual([]);
  expect(coordinator.receipt(order('trip-99'))).toMatchObject({ state: 'ABORTED', reasonCode: 'DEADLINE' });
});

test.each([
  [1, 1_000],
  [3, 4_000],
  [4, 8_000],
  [2_000, 8_000],
])('after %i failures, calls pause for different times between half of %i ms and all of it', (failures, most) => {
  const pauses = Array.from({ length: 50 }, (_, number) => backoffMs(`trip-${number}`, failures));
  expect(Math.min(...pauses)).toBeGreaterThanOrEqual(most / 2);
  expect(Math.max(...pauses)).toBeLessThanOrEqual(most);
  expect(new Set(pauses).size).toBeGreaterThan(40);
});

test.each([
  [3_000, { state: 'ABORTED', reasonCode: 'PROMISE_DUE' }],
  [60_000, { state: 'EFFECTUATED' }],
])('after an outage of the log for 9 s, a promise of %i ms ends as %o', async (ttlMs, outcome) => {
  const log = Object.assign(new MemoryLog(), { isDown: true });
  const coordinator = coordinatorWith({ log });
  coordinator.effectuate(order('trip', ttlMs));
  await pass(9_000);
  log.isDown = false;
  await pass(9_000);
  expect(coordinator.receipt(order('trip'))).toMatchObject(outcome);
});

test('a COMMIT whose response was lost stands, although the promise is due by the next attempt', async () => {
  const memory = new MemoryLog();
  const write = vi.fn(memory.write).mockImplementationOnce(async (...given) => {
    await memory.write(...given);
    throw new Error('the response is lost');
  });
  const coordinator = coordinatorWith({ log: { ...memory, write } });
  coordinator.effectuate(order('trip', 100));
  await pass(2_000);
  expect(write.mock.calls.map(([, value]) => value)).toEqual(['COMMIT', 'ABORT']);
  expect(coordinator.receipt(order('trip'))?.state).toBe('EFFECTUATED');
});
