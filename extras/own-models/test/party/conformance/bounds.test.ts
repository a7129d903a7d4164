/** A model is smaller than its program. A pass says where, and a failure says if it may come only from that. */
import { describe, expect, test } from 'vitest';
import { assign, createMachine } from 'xstate';
import type { GlobalStateView } from '../../../../../model/system/model.ts';
import { always, type CreateParty, checkPartyLog, defineSystem, testParty } from '../../../../../package/index.ts';
import { send } from '../../../../../test/sims/generic/fixture.ts';

type Counting = { readonly context: { readonly count: number } };

const properties = { any: always(() => true) };
const ADD = { type: 'ADD' };
const context = { count: 0 };
const add = assign({ count: (given: Counting) => given.context.count + 1 }) as never;
const isBelowTwo = (given: Counting): boolean => given.context.count < 2;
const countOf = ({ counter }: GlobalStateView): number => Number(counter?.[0]?.context.count);

const unbounded = createMachine({ context, on: { ADD: { actions: add } } });
const guarded = createMachine({ context, on: { ADD: { guard: isBelowTwo, actions: add } } });

/** A counter that adds `step(count)` at each event and message. */
const counting =
  (step: (count: number) => number = () => 1): CreateParty =>
  () => {
    let count = 0;
    const report = () => ({ state: { context: { count } } });
    const added = () => {
      count += step(count);
      return report();
    };
    return { start: report, restart: report, event: added, message: added };
  };

const tested = (definition: object, program: CreateParty = counting()) =>
  testParty(program, { system: defineSystem({ properties, ...definition } as never), as: 'counter', runs: 2 });

const clientThatSends = (times: number) => ({
  machine: createMachine({ entry: Array.from({ length: times }, () => send('counter', 'ADD')) }),
});

describe('an event that the model has disabled', () => {
  const findingOf = async (...given: Parameters<typeof tested>) => {
    const { exitCode, result } = await tested(...given);
    expect(exitCode).toBe(1);
    const { finding, hint } = result.cases[0] ?? {};
    return `${finding?.harm}. ${finding?.cause}. ${hint}`;
  };
  const BY_GUARD = { roles: { counter: { machine: guarded, spontaneous: [ADD] } } };

  test.each(['spontaneous', 'faults'])('by a guard is reported as that, if it is one of `%s`', async (list) => {
    const finding = await findingOf({ roles: { counter: { machine: guarded, [list]: [ADD] } } });
    expect(finding).toMatch(/has disabled.*not enabled here.*guard is false.*`when` or into `within`/);
  });

  test('by a state without a handler is reported as that', async () => {
    const machine = createMachine({
      context,
      initial: 'counting',
      states: {
        counting: { on: { ADD: { actions: add } }, always: { guard: (given) => !isBelowTwo(given), target: 'full' } },
        full: {},
      },
    });
    const finding = await findingOf({ roles: { counter: { machine, spontaneous: [ADD] } } });
    expect(finding).toMatch(/not enabled here.*no transition.*`when`/);
  });

  test('is reported as that if the program throws at it', async () => {
    const refusing = counting((count) => {
      if (count === 2) throw new Error('full');
      return 1;
    });
    expect(await findingOf(BY_GUARD, refusing)).toContain('not enabled here');
  });

  test('gets no advice about `when` if it is a message, which has none', async () => {
    const finding = await findingOf({ roles: { counter: { machine: guarded }, client: clientThatSends(3) } });
    expect(finding).toMatch(/not enabled here.*into `within`/);
    expect(finding).not.toContain('`when`');
  });

  test('is reported as that in a log', async () => {
    const identity = { id: 'counter', role: 'counter', index: 0, parties: { counter: ['counter'] } };
    const lines = [0, 1, 2, 3].map((count) => ({
      seq: count + 1,
      ...(count === 0
        ? { method: 'party.start', params: identity }
        : { method: 'party.event', params: { event: ADD } }),
      result: { state: { context: { count } } },
    }));
    const system = defineSystem({ properties, ...BY_GUARD });
    const { result } = await checkPartyLog(lines as never, { system });
    expect(result.cases[0]?.finding?.cause).toContain('not enabled here');
  });

  test('is not blamed for a difference at an enabled one', async () => {
    expect(
      await findingOf(
        BY_GUARD,
        counting(() => 2),
      ),
    ).not.toMatch(/disabled|enabled/);
  });
});

describe('a pass', () => {
  const wrongFromThree = counting((count) => (count < 2 ? 1 : 5));
  const boundsOf = async (definition: object, program = wrongFromThree) => {
    const { ok, text, result } = await tested(definition, program);
    expect(ok, text).toBe(true);
    return Object.fromEntries(result.party?.search?.bounds?.map(({ name, unseen }) => [name, unseen]) ?? []);
  };
  const WITHIN = {
    roles: { counter: { machine: unbounded, spontaneous: [ADD] } },
    within: (world: GlobalStateView) => countOf(world) <= 2,
  };

  test('names `within`, and a step that it has cut', async () => {
    const { within } = await boundsOf(WITHIN);
    expect(within).toContain('"ADD: counter" where counter is running {count: 2}');
  });

  test('shows its bounds without --verbose, and its last line has the caveat', async () => {
    const { text } = await tested(WITHIN);
    expect(text).toMatch(/^Bounds +within/m);
    expect(text).toMatch(/^held: .*; but only within the model's bounds$/m);
  });

  test('names a `when` that has held an event back', async () => {
    const spontaneous = [{ event: ADD, when: (world: GlobalStateView) => countOf(world) < 2 }];
    const bounds = await boundsOf({ roles: { counter: { machine: unbounded, spontaneous } } });
    expect(bounds['the `when` of ADD at counter']).toContain('{count: 2}');
  });

  test('names the guard that bounds another role', async () => {
    const machine = createMachine({
      context,
      on: { ASK: { guard: isBelowTwo, actions: [add, send('counter', 'ADD')] } },
    });
    const client = { machine, spontaneous: [{ type: 'ASK' }] };
    const bounds = await boundsOf({ roles: { counter: { machine: unbounded }, client } });
    expect(bounds['the guard of ASK at client']).toContain('client is running {count: 2}');
  });

  test('names a guard that the program has copied', async () => {
    const copying = counting((count) => Number(count < 2));
    const bounds = await boundsOf({ roles: { counter: { machine: guarded, spontaneous: [ADD] } } }, copying);
    expect(Object.keys(bounds)).toEqual(['the guard of ADD at counter']);
  });

  test('counts the messages of a peer that simply ends', async () => {
    const bounds = await boundsOf({ roles: { counter: { machine: unbounded }, client: clientThatSends(2) } });
    expect(bounds).toEqual({ 'the number of ADD events': expect.stringContaining('more than 2 ADD') });
  });

  test('names the budgets of faults and the counts of roles', async () => {
    const bounds = await boundsOf({
      roles: { counter: { machine: unbounded }, client: { ...clientThatSends(1), count: 2 } },
      faults: { crash: { counter: 2 }, stop: { client: 1, counter: 1 } },
    });
    expect(Object.values(bounds).slice(1)).toEqual([
      'more than 2 crashes of counter in one run (faults.crash.counter)',
      'more than 1 stop of client in one run (faults.stop.client)',
      'another number of parties of client than 2 (its `count`)',
    ]);
  });

  test('names nothing if no path is cut short', async () => {
    const machine = createMachine({
      context,
      initial: 'empty',
      on: { CLOSE: { guard: (given) => given.context.count === 1, target: '.closed' } },
      states: { empty: { on: { ADD: { target: 'full', actions: add } } }, full: {}, closed: { type: 'final' } },
    });
    const upToOne: CreateParty = () => {
      let count = 0;
      return {
        start: () => ({ state: { context: { count } } }),
        event: ({ event }) => {
          if (event.type === 'ADD') count = 1;
          return { state: { context: { count } } };
        },
      };
    };
    const spontaneous = [ADD, { type: 'CLOSE' }];
    expect(await boundsOf({ roles: { counter: { machine, spontaneous } } }, upToOne)).toEqual({});
  });
});
