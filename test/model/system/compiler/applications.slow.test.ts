/** Machines as applications have them are checked as they are, or refused with the reason. */
import { describe, expect, test } from 'vitest';
import { assign, createMachine, emit, enqueueActions, fromPromise, log, raise } from 'xstate';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { always, eventually } from '../../../../runs/authoring.ts';
import { isIn, verdictsOf, verified } from '../../../sims/generic/fixture.ts';

interface Given {
  readonly context: Record<string, number | undefined>;
}

const ends = eventually(isIn('job', 'over'));

/** A job that takes this transition to its end. */
const job = (transition: object, { context = {}, over = {}, role = {}, more = {} } = {}) => ({
  roles: {
    job: {
      machine: createMachine({
        context,
        initial: 'open',
        states: { open: { on: { GO: [{ target: 'over', ...transition }] } }, over },
      }),
      spontaneous: [{ type: 'GO' }],
      ...role,
    },
  },
  properties: { ends },
  ...more,
});

const passes = (definition: object) => {
  const { properties, warnings = [] } = verified(definition, { crossCheckRuns: 6 }).result;
  expect(properties.map(({ verdict }) => verdict)).toEqual(properties.map(() => 'held'));
  return warnings.join('\n');
};

test('what is emitted for listeners is passed over with a warning', () => {
  expect(passes(job({ actions: [emit({ type: 'paid' }), emit({ type: 'send', channel: 'mail' })] }))).toBe(
    'job has plain actions, which were not run: emit(paid), emit(send)',
  );
});

describe('a field that the first context lacks', () => {
  const asks = (field: string) => ({
    properties: { ends, set: eventually(({ job: jobs }: GlobalStateView) => jobs?.[0]?.context[field] !== undefined) },
  });
  const computed = assign(() => ({ error: 'declined' }));

  test.each([
    ['by name', assign({ error: 'declined' })],
    ['by a function', computed],
    ['in enqueueActions', enqueueActions(({ enqueue }) => enqueue.assign({ error: 'declined' }))],
  ])('may be read before it is assigned %s', (_, actions) => {
    const guard = ({ context }: Given) => context.error === undefined;
    expect(passes(job({ guard, actions }, { more: asks('error') }))).toMatch(
      /job assigns fields that its first context lacks: error/,
    );
  });

  test('needs no assignment and gets no warning if the role lists it', () => {
    const guard = ({ context }: Given) => context.coupon === undefined;
    expect(
      passes(
        job(
          { guard, actions: assign({ counts: 1 }) },
          { context: { count: 0 }, role: { optional: ['coupon', 'counts'] } },
        ),
      ),
    ).toBe('');
  });

  test('is gone after a crash unless it is durable', () => {
    const keeps = always(
      ({ job: jobs }: GlobalStateView) =>
        jobs?.[0]?.matches('open') === true || jobs?.[0]?.context.error === 'declined',
    );
    const crashing = (durable: readonly string[]) =>
      verdictsOf(
        job(
          { actions: computed },
          { role: { durable }, more: { faults: { crash: { job: 1 } }, properties: { keeps } } },
        ),
      );
    expect([crashing(['$state']), crashing(['$state', 'error'])]).toEqual([{ keeps: 'violated' }, { keeps: 'held' }]);
  });

  test.each([
    [
      'assigned beside a field',
      job({ actions: assign({ cuont: 1 }) }, { context: { count: 0 } }),
      /"cuont" is assigned.*"count"/,
    ],
    [
      'assigned beside another',
      job({ actions: [assign({ error: 1 }), assign({ eror: 2 })] }),
      /"error" is assigned.*"eror"/,
    ],
    ['read', job({ actions: assign({ error: 1 }) }, { more: asks('eror') }), /has no field "eror".*"error"/],
    [
      'read beside a computed assignment',
      job({ guard: ({ context }: Given) => !context.failure, actions: computed }),
      /has no field "failure" after any step/,
    ],
    [
      'durable',
      job({ actions: computed }, { role: { durable: ['failure'] } }),
      /has no field "failure" after any step/,
    ],
  ])('is refused if it is misspelt where it is %s', (_, definition, message) => {
    expect(() => verified(definition)).toThrow(message);
  });
});

describe('the clock and chance', () => {
  const loaded = Date.now();
  const real = [Date, Date.now, Math.random, performance.now];

  test.each([
    ['an age', { guard: () => Date.now() - loaded < 600_000 }, /depends on the clock/],
    ['a window of time', { guard: () => Math.abs(Date.now() - loaded - 900_000) > 300_000 }, /depends on the clock/],
    ['a year', { guard: () => new Date().getUTCFullYear() > 2000 }, /depends on the clock/],
    ['the time since the start', { guard: () => performance.now() < 1e9 }, /depends on the clock/],
    ['a stored day', { actions: assign({ day: () => Date().slice(0, 15) }) }, /depends on the clock/],
    ['a rare branch', { guard: () => Math.random() > 1e-9 }, /depends on Math.random/],
    ['one face of a die', { guard: () => Math.floor(Math.random() * 100) !== 37 }, /depends on Math.random/],
    ['a jitter', { actions: raise({ type: 'GO' }, { delay: () => 1000 + Math.random() }) }, /depends on Math.random/],
  ])('are refused for %s', (_, transition, message) => {
    expect(() => verified(job(transition))).toThrow(message);
    expect([Date, Date.now, Math.random, performance.now]).toEqual(real);
  });

  test('are refused in a property', () => {
    const fresh = always(() => Date.now() - loaded < 600_000);
    expect(() => verified(job({}, { more: { properties: { fresh } } }))).toThrow(
      /the property fresh: .* depends on the clock/,
    );
  });

  test('may be read for a log or a listener, and a fixed date is no reading', () => {
    const actions = [log(() => new Date().toISOString()), emit(() => ({ type: 'paid', trace: Math.random() }))];
    expect(passes(job({ actions }))).toMatch(
      /job reads Math.random\(\), and its steps came out the same.*job reads the clock/s,
    );
    expect(passes(job({ guard: () => new Date(0) instanceof Date }))).toBe('');
  });
});

test('an element may be found among equal ones, and then be told from them by identity', () => {
  type Slots = { readonly context: { readonly slots: readonly { readonly isBusy: boolean }[] } };
  const takesOne = assign(({ context: { slots } }: Slots) => {
    const free = slots.find(({ isBusy }) => !isBusy);
    return { slots: slots.map((slot) => (slot === free ? { isBusy: true } : slot)) };
  });
  expect(passes(job({ actions: takesOne }, { context: { slots: [{ isBusy: false }, { isBusy: false }] } }))).toBe('');
});

describe('the input of a promise', () => {
  const invoking = (input: unknown) => ({ invoke: { src: fromPromise(async () => {}), input, onError: {} } });

  test('is computed, since XState stops the machine if that throws', () => {
    const over = invoking(({ context }: { context: { order: { id: string } } }) => context.order.id);
    expect(() => verified(job({}, { context: { order: null }, over }))).toThrow(
      /job in open .* on GO: it throws: .*'id'/,
    );
  });

  test('may pass on what is absent, and the unknown output of another promise', () => {
    const second = invoking(({ event }: { event: { output: { id: string } } }) => event.output.id);
    const first = { invoke: { ...invoking(({ context }: Given) => context.note).invoke, onDone: 'second' } };
    expect(passes(job({}, { over: { initial: 'first', states: { first, second } } }))).toBe('');
  });
});

describe('an assignment that hands its arguments to a function', () => {
  type Actor = { send(event: object): void; getSnapshot(): { context: { count: number } } };
  const staying = (helper: (given: { self: Actor; spawn(logic: unknown): unknown }) => object) => ({
    roles: {
      job: {
        machine: createMachine({
          context: { count: 0 },
          on: { GO: { actions: assign((given) => helper(given as never)) } },
        }),
        spontaneous: [{ type: 'GO' }],
      },
    },
    properties: { counts: eventually(({ job: jobs }: GlobalStateView) => jobs?.[0]?.context.count === 2) },
  });

  test('can read its own snapshot', () => {
    expect(passes(staying(({ self }) => ({ count: Math.min(2, self.getSnapshot().context.count + 1) })))).toBe('');
  });

  test('is refused if it spawns an actor, or sends itself an event', () => {
    expect(() => verified(staying(({ spawn }) => ({ count: spawn(fromPromise(async () => {})) ? 2 : 0 })))).toThrow(
      /spawns an actor/,
    );
    expect(() => verified(staying(({ self }) => self.send({ type: 'GO' }) ?? { count: 2 }))).toThrow(
      /self.send\(\) cannot be played/,
    );
  });
});
