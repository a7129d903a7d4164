/** Code with timers and promises of its own, tested as a party through the shim. */
import { setInterval as every, scheduler, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { describe, expect, test, vi } from 'vitest';
import { runOnClock } from '../../../../../conformance/io/clock-routing.ts';
import debounce from '../../../../../examples/parties/debounce.ts';
import { createParty as createEditor } from '../../../../../examples/parties/editor.ts';
import order from '../../../../../examples/parties/order.ts';
import {
  type FakeTimersHost,
  type FakeTimersOptions,
  type FakeTimersParty,
  withFakeTimers,
} from '../../../../../extras/own-models/party/conformance/fake-timers/index.ts';
import { PartyTimers } from '../../../../../extras/own-models/party/conformance/fake-timers/party-timers.ts';
import { type PartyObject, type TargetHost, testParty } from '../../../../../package/index.ts';

const SEAT = { id: 'party', role: 'party', index: 0, input: undefined, parties: {} };
const GO = { event: { type: 'GO' } };
const DONE = { type: 'DONE' };

async function started(
  create: (host: FakeTimersHost) => FakeTimersParty | Promise<FakeTimersParty>,
  options: FakeTimersOptions = {},
  disk = new Map<string, unknown>(),
) {
  const party = (await withFakeTimers(create, options)({ disk, dataDir: '' } as TargetHost)) as Required<PartyObject>;
  return { party, first: await party.start(SEAT) };
}

describe('under testParty', () => {
  const EDITOR = { system: debounce, as: 'editor', runs: 4, jobs: 4 };

  test('a right program passes, although several tests share the process', async () => {
    const { ok, text } = await testParty(createEditor, EDITOR);
    expect(ok, text).toBe(true);
  });

  test('a program that leaves a stale timer running fails', async () => {
    const forgetting = withFakeTimers(({ send }) => ({
      event: () => setTimeout(() => send('server', { type: 'SAVE' }), 500),
    }));
    const { result } = await testParty(forgetting, EDITOR);
    expect(result.cases[0]?.failed).toMatchObject([{ clause: 'PARTY-TIMERS' }]);
    expect(result.cases[0]?.schedule).toHaveLength(3);
  });

  test('a loop of retries with async and await follows a model with promises', async () => {
    const createCheckout = withFakeTimers(({ send, invoke }) => {
      const context = { order: '', amount: 0, attempts: 0 };
      let value = 'idle';
      async function chargeOnce(): Promise<unknown> {
        const controller = new AbortController();
        const timeout = setTimeout(() => controller.abort(), 5000);
        const input = { key: context.order, amount: context.amount };
        return invoke('charge', input, controller).finally(() => clearTimeout(timeout));
      }
      async function outcome(): Promise<string> {
        for (;;) {
          value = 'charging';
          context.attempts++;
          const answer = await chargeOnce().catch(() => undefined);
          if (answer !== undefined) return answer === 'ok' ? 'paid' : 'refused';
          if (context.attempts === 3) return 'unknown';
          value = 'pausing';
          await sleep(1000);
        }
      }
      return {
        async message({ event }) {
          if (value !== 'idle') return;
          Object.assign(context, { order: event.order, amount: event.amount });
          value = await outcome();
          send('customer', { type: value.toUpperCase() });
        },
        state: () => ({ value, context }),
      };
    });
    const { ok, text } = await testParty(createCheckout, { system: { ...order, faults: {} }, as: 'checkout', runs: 2 });
    expect(ok, text).toBe(true);
  });
});

describe('timers', () => {
  const WAITS: Readonly<Record<string, (then: () => void) => unknown>> = {
    setTimeout: (then) => setTimeout(then, 70),
    'node:timers/promises': (then) => sleep(70).then(then),
    'scheduler.wait': (then) => scheduler.wait(70).then(then),
    'the setInterval of node:timers/promises': (then) => every(70).next().then(then),
    'promisify(setTimeout)': (then) => promisify(setTimeout)(70).then(then),
    'AbortSignal.timeout': (then) => AbortSignal.timeout(70).addEventListener('abort', then),
    'a timer after immediates and ticks': (then) =>
      setImmediate(() => process.nextTick(() => setImmediate(() => setTimeout(then, 70)))),
  };

  test.each(Object.entries(WAITS))('%s is reported, and fired by the harness', async (_, wait) => {
    const { party, first } = await started(({ send }) => ({ start: () => wait(() => send('peer', DONE)) }));
    expect(first).toMatchObject({ sends: [], timers: { start: [{ id: 'timer 1', ms: 70 }] } });
    expect((await party.timer({ id: 'timer 1' })).sends).toEqual([{ to: 'peer', event: DONE }]);
  });

  test('an interval starts anew each time that it fires', async () => {
    const { party } = await started(() => ({ start: () => setInterval(() => {}, 30) }));
    expect((await party.timer({ id: 'timer 1' })).timers).toEqual({ start: [{ id: 'timer 2', ms: 30 }], cancel: [] });
  });

  test('a loop over an interval gets each tick, and its signal cancels the interval', async () => {
    const controller = new AbortController();
    const { party } = await started(({ send }) => {
      const loop = async (): Promise<void> => {
        for await (const event of every(30, DONE, controller)) send('peer', event);
      };
      return { start: () => loop().catch(({ name }) => send('peer', { type: name })), event: () => controller.abort() };
    });
    for (const id of ['timer 1', 'timer 2']) expect((await party.timer({ id })).sends).toHaveLength(1);
    expect(await party.event(GO)).toMatchObject({
      sends: [{ event: { type: 'AbortError' } }],
      timers: { cancel: ['timer 3'] },
    });
  });

  test('a real one can be cleared on the clock of a party', async () => {
    const fired = vi.fn();
    const real = setTimeout(fired, 20);
    runOnClock(new PartyTimers(0, ({ ms }) => ms).clock, () => clearTimeout(real));
    await sleep(40);
    expect(fired).not.toHaveBeenCalled();
  });

  test('refresh() starts a timer anew, although no time has passed', async () => {
    const { party } = await started(() => {
      const timer = setTimeout(() => {}, 30);
      return { event: () => timer.refresh() };
    });
    expect((await party.event(GO)).timers?.start).toEqual([{ id: 'timer 1', ms: 30 }]);
  });

  test('one that is cancelled within its step is not reported', async () => {
    const { first } = await started(() => ({ start: () => clearTimeout(setTimeout(() => {}, 30)) }));
    expect(first.timers).toEqual({ start: [], cancel: [] });
  });

  test('`lengthInModel` removes jitter, and hides a timer that the model lacks', async () => {
    const start = () => [setInterval(() => {}, 1000), setTimeout(() => {}, 163)];
    const { first } = await started(() => ({ start }), {
      lengthInModel: ({ isInterval }) => (isInterval ? undefined : 150),
    });
    expect(first.timers?.start).toEqual([{ id: 'timer 1', ms: 150 }]);
  });
});

describe('the clock', () => {
  const readings = () => [
    Date.now(),
    Date.parse(new Date().toISOString()),
    performance.now(),
    Number(process.hrtime.bigint() / 1_000_000n),
  ];
  const twoTimers = (): FakeTimersParty => {
    const before = readings();
    return {
      start: () => [setTimeout(() => {}, 10), setTimeout(() => {}, 500)],
      state: () => ({
        context: { now: Date.now(), passed: readings().map((ms, index) => ms - Number(before[index])) },
      }),
    };
  };

  test('moves to the time of the timer that fires, and never back', async () => {
    const { party } = await started(twoTimers);
    const passed = [500, 500, 500, 500];
    expect(await party.timer({ id: 'timer 2' })).toMatchObject({ state: { context: { passed } } });
    expect(await party.timer({ id: 'timer 1' })).toMatchObject({ state: { context: { passed } } });
  });

  test('goes on after a crash', async () => {
    const disk = new Map<string, unknown>();
    const { party } = await started(twoTimers, {}, disk);
    const { state } = await party.timer({ id: 'timer 2' });
    const { first } = await started(twoTimers, {}, disk);
    expect(first.state?.context).toMatchObject({ now: Object(state?.context).now });
  });

  test('stays real outside of a party', async () => {
    const { first } = await started(twoTimers);
    expect(await sleep(1, 'fired')).toBe('fired');
    expect(Date.now()).not.toBe(Object(first.state?.context).now);
    expect(new Date().constructor).toBe(Date);
  });
});

describe('a step', () => {
  test('keeps its clock in a library that runs the callbacks of all parties from one queue', async () => {
    const queue: (() => void)[] = [];
    const later = (callback: () => void): void => {
      if (queue.push(callback) > 1) return;
      setImmediate(() => {
        for (const each of queue.splice(0)) each();
      });
    };
    const all = await Promise.all(
      [10, 20].map((ms) => started(() => ({ start: () => later(() => setTimeout(() => {}, ms)) }))),
    );
    expect(all.map(({ first }) => first.timers?.start?.map(({ ms }) => ms))).toEqual([[10], [20]]);
  });

  test('follows a creation that awaits setImmediate', async () => {
    const { first } = await started(async ({ send }) => {
      await new Promise((resolve) => setImmediate(resolve));
      return { start: () => send('peer', DONE) };
    });
    expect(first.sends).toHaveLength(1);
  });

  test('can let its message wait', async () => {
    const { party } = await started(({ letMessageWait }) => ({ message: letMessageWait, event: () => {} }));
    expect((await party.message({ event: { ...DONE, from: 'peer' } })).waits).toBe(true);
    expect((await party.event(GO)).waits).toBe(false);
  });

  test('fails if the promise of an earlier step rejects in it', async () => {
    const start = () => sleep(5).then(() => Promise.reject(new Error('gave up')));
    const { party } = await started(() => ({ start }));
    await expect(party.timer({ id: 'timer 1' })).rejects.toThrow('gave up');
  });

  test('that polls for ever is refused', async () => {
    const poll = (): unknown => setImmediate(poll);
    await expect(started(() => ({ start: poll }))).rejects.toThrow('setImmediate 1000 times');
  });
});
