/** What observers see, that they change no run, and what is refused. */

import { expect, test } from 'vitest';
import { and, assign, createMachine, enqueueActions, or, raise } from 'xstate';
import { always, traceOfRun, verify } from '../../../../package/index.ts';
import { changesOf } from '../../../../reports/policy/test-changes.ts';
import { normalFormOfDefinition } from '../../../../runs/fingerprints/system-form.ts';
import { someSucceedsWithinTimeout } from '../../../../runs/kinds/bounded-tries.ts';
import { send, simulated, systemOf, verdictsOf, verified } from '../../../../test/sims/generic/fixture.ts';

const worker = createMachine({
  context: { jobs: 0 },
  initial: 'idle',
  states: {
    idle: { on: { JOB: { target: 'busy', actions: [send('boss', 'DONE'), assign({ jobs: 1 })] } } },
    busy: { after: { 50: 'tired' } },
    tired: {},
  },
});
const boss = createMachine({
  initial: 'asking',
  states: { asking: { entry: send('worker', 'JOB', { size: 3 }), on: { DONE: 'content' } }, content: {} },
});
const roles = {
  worker: { machine: worker, count: 2, symmetric: true, durable: ['jobs'], atomic: false },
  boss: { machine: boss },
};
const CRASH = { faults: { crash: { worker: 1 } } };

const watching = (on: object, more: object = {}) =>
  createMachine({ initial: 'fine', states: { fine: { on }, bad: { tags: 'violated' }, ...more } } as never);
const systemWith = (watch: object, more: object = {}) => ({ roles, properties: {}, observers: { watch }, ...more });

test.each([
  { type: 'sent.JOB', size: 3, from: 'boss', to: 'worker 2' },
  { type: 'got.DONE', from: 'worker 2', to: 'boss' },
  { type: 'step.worker', party: 'worker 2', before: 'busy', after: 'tired' },
  { type: 'context.worker', party: 'worker 2', before: { jobs: 0 }, after: { jobs: 1 } },
  { type: 'crash.worker', party: 'worker 2' },
  { type: 'restart.worker', party: 'worker 2' },
])('both engines show $type, also to an observer that is not symmetric', (wanted) => {
  const guard = ({ event }: { event: Record<string, unknown> }): boolean =>
    Object.entries(wanted).every(([field, value]) => JSON.stringify(event[field]) === JSON.stringify(value));
  const system = systemWith(watching({ [wanted.type]: { guard, target: 'bad' } }), CRASH);
  const [failure] = verified(system).result.failures;
  expect(failure?.schedule.at(-1)?.text).toContain('[observer watch: now bad]');
  expect(simulated(system, 100)).toEqual(['watch']);
});

test.each([
  CRASH,
  { faults: { partition: 1 }, network: { timely: true } },
  { faults: { stop: { boss: 1 } }, network: { repeats: true, loses: true } },
  { time: { latency: 10 }, network: { order: 'fifo' } },
])('under %j an observer changes no state, deadlock or seeded run, and finds a violation', (more) => {
  const plain = { roles, properties: { watch: always(() => true) }, ...more };
  const observed = systemWith(watching({ '*': { guard: () => false, target: 'bad' } }), more);
  const factsOf = (system: object) => {
    const { states, edges, deadlock, reductions } = verified(system, { deadlock: 'warns' }).result;
    return [
      states,
      edges,
      deadlock?.waiting,
      deadlock?.schedule.length,
      reductions,
      [1, 2, 7].map((run) => traceOfRun(system, run).slice(1)),
    ];
  };
  expect(factsOf(observed)).toEqual(factsOf(plain));
  expect(verdictsOf(systemWith(watching({ 'step.boss': 'bad' }), more))).toEqual({ watch: 'violated' });
});

test('`pending` must be left', () => {
  const watch = watching({ 'sent.JOB': 'open' }, { open: { tags: 'pending', on: { 'got.DONE': 'fine' } } });
  expect(verdictsOf(systemWith(watch))).toEqual({ watch: 'held', 'watch-ends': 'held' });
  expect(verdictsOf(systemWith(watch, { network: { loses: true } }))['watch-ends']).toBe('violated');
});

test('an observer that sees nothing is not exercised, unless it only forbids events', () => {
  const guarded = watching({ 'crash.boss': { guard: () => true, target: 'bad' } });
  expect(verdictsOf(systemWith(guarded))).toEqual({ watch: 'not exercised' });
  expect(verdictsOf(systemWith(watching({ 'crash.boss': 'bad' })))).toEqual({ watch: 'held' });
});

test('an observer that no events can violate gets a warning', () => {
  const warningsIf = (isTooLarge: (size: number) => boolean) => {
    const guard = ({ event }: { event: { size: number } }): boolean => isTooLarge(event.size);
    return verified(systemWith(watching({ 'sent.JOB': { guard, target: 'bad' } })), {
      madeUpTries: someSucceedsWithinTimeout,
    }).result.warnings;
  };
  expect(warningsIf((size) => Object(size).length > 5)).toEqual([
    expect.stringContaining('observer watch is not violated'),
  ]);
  expect(warningsIf((size) => size > 5)).toBeUndefined();
});

test.each([
  ['"sent.JOB"', watching({ 'sent.JOBB': 'bad' })],
  ['write "sent.DONE"', watching({ DONE: 'bad' })],
  ['only watches', watching({ 'sent.JOB': { actions: send('boss', 'DONE') } })],
  ['only watches', watching({}, { late: { after: { 5: 'bad' } } })],
  ['a violation is final', watching({}, { bad: { tags: 'violated', always: 'fine' } })],
  ['the tag "pendng"', watching({}, { open: { tags: 'pendng' } })],
  ['demands nothing', watching({}, { bad: {} })],
])('an observer is refused with: %s', (text, watch) => {
  expect(() => systemOf(systemWith(watch))).toThrow(text);
});

function storeWatchedBy(on: object, alarm: unknown = raise({ type: 'ALARM' })): object {
  const open = {
    initial: 'idle',
    states: { idle: { on: { GO: { target: 'done', actions: alarm } } }, done: {}, lost: {} },
  };
  const store = createMachine({
    context: { rings: false },
    initial: 'open',
    on: { ALARM: { actions: assign({ rings: true }) }, RESTART: '.open', PING: {} },
    states: { open },
  } as never);
  const user = createMachine({ entry: [send('store', 'GO'), send('store', 'PING')] });
  return systemWith(watching(on), { roles: { user: { machine: user }, store: { machine: store, count: 2 } } });
}
const warningsOf = (system: object) => verified(system, { madeUpTries: someSucceedsWithinTimeout }).result.warnings;
const NEVER_VIOLATED = [expect.stringContaining('observer watch is not violated')];
const ifField = (field: string, value: string, target = 'bad') => ({
  guard: ({ event }: { event: Record<string, unknown> }): boolean => event[field] === value,
  target,
});

test.each([
  ['step.store', 'after', 'done', NEVER_VIOLATED],
  ['step.store', 'party', 'store', NEVER_VIOLATED],
  ['sent.GO', 'to', 'store', NEVER_VIOLATED],
  ['step.store', 'after', 'open.lost', undefined],
  ['sent.GO', 'from', 'store 2', undefined],
])('a made-up %s has only real names: %s is compared with "%s"', (type, field, value, warnings) => {
  expect(warningsOf(storeWatchedBy({ [type]: ifField(field, value) }))).toEqual(warnings);
});

test('an event that no party can be seen to get is refused, or gets a warning if its action is computed', () => {
  const ban = { 'got.ALARM': 'bad' };
  expect(() => systemOf(storeWatchedBy(ban))).toThrow('only raised');
  expect(() => systemOf(storeWatchedBy({ 'got.PING': 'bad' }))).toThrow('every handler ignores');
  expect(() => systemOf(storeWatchedBy({ 'got.RESTART': 'bad' }))).toThrow('restart.ROLE');
  expect(verdictsOf(storeWatchedBy(ban, raise({ type: 'ALARM' }, { delay: 5 })))).toEqual({ watch: 'violated' });
  const computed = enqueueActions(({ enqueue }) => enqueue.raise({ type: 'ALARM' }));
  expect(warningsOf(storeWatchedBy(ban, computed))).toEqual(NEVER_VIOLATED);
});

test.each([
  ['main', [send('main', 'PUT'), send('copy', 'PUT')]],
  ['main', [send(() => ['main', 'copy'], 'PUT')]],
  ['copy 2', [send('copy 2', 'PUT'), send('copy 1', 'PUT'), send('main', 'PUT')]],
])('the message to %s is seen first if it is sent first', (first, entry) => {
  const machine = createMachine({ on: { PUT: {} } });
  const stores = { user: { machine: createMachine({ entry }) }, main: { machine }, copy: { machine, count: 2 } };
  const expecting = (id: string) =>
    watching({ 'sent.PUT': [ifField('to', id, 'good'), { target: 'bad' }] }, { good: {} });
  const observers = { right: expecting(first), wrong: expecting('copy 1') };
  expect(verdictsOf({ roles: stores, properties: {}, observers })).toEqual({ right: 'held', wrong: 'violated' });
});

test('a name that a property has is refused, and so are observers in a draft', async () => {
  const watch = watching({ 'sent.JOB': 'bad' });
  expect(() => systemOf(systemWith(watch, { properties: { watch: always(() => true) } }))).toThrow('two properties');
  const draft = { extends: 'reference', observers: { watch } };
  await expect(verify('examples/invoice-strict.composite.json', { draft })).rejects.toThrow('observers');
});

test('the gate notices every change of an observer, and accepts a new one', () => {
  const formWith = ({ most = 1, step = 1, joined = and as typeof or } = {}) => {
    const on = { guard: joined([() => most > 0]), actions: assign({ count: () => step }), target: 'bad' };
    return normalFormOfDefinition(systemWith(watching({ 'sent.JOB': on })) as never);
  };
  const without = normalFormOfDefinition({ roles, properties: {} } as never);
  expect([changesOf(formWith(), formWith()), changesOf(without, formWith())]).toEqual([[], []]);
  for (const other of [formWith({ most: 2 }), formWith({ step: 0 }), formWith({ joined: or }), without])
    expect(changesOf(formWith(), other)[0]).toContain('observers.watch');
});
