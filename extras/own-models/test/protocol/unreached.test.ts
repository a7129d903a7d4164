/** Protocols that do not say what their author meant. */
import { expect, test } from 'vitest';
import {
  defineProtocol,
  every,
  prove,
  send,
  some,
  startTimer,
  stopTimer,
  tell,
  verify,
} from '../../../../package/index.ts';
import { withNotices } from '../../../../test/notices.ts';

/** A kept seat lapses on a timer, which splits a sale. */
const seatsWith = (keeping: object, more: object = {}, when: object = { when: every('promised') }) =>
  defineProtocol({
    name: 'seats',
    participants: 2,
    timers: { ttl: 1000 },
    coordinator: {
      initial: 'open',
      states: { open: { on: { SELL: { target: 'sold', actions: tell('SELL') } } }, sold: {} },
    },
    memory: {
      initial: 'asked',
      states: {
        asked: { on: { kept: 'promised' } },
        promised: { tags: 'promised', on: { SELL: { actions: send('take') } } },
      },
    },
    participant: {
      initial: 'idle',
      states: {
        idle: { on: { KEEP: { target: 'keeping', actions: send('kept') }, FULL: 'gone' } },
        keeping: { tags: 'keeping', on: { take: 'taken', 'TIMER.ttl': 'gone' }, ...keeping },
        taken: { tags: 'taken' },
        gone: { tags: 'gone' },
      },
    },
    events: [
      { name: 'a seat is kept', to: 'participant', event: 'KEEP' },
      { name: 'the sale is made', to: 'coordinator', event: 'SELL', ...when },
    ],
    faults: [{ name: 'no seat is left', to: 'participant', event: 'FULL' }],
    properties: [{ id: 'WHOLE', rule: 'all seats or none', never: [some('taken'), some('gone')] }],
    ...more,
  });

const MEANT = { unreachable: { participant: ['TIMER.ttl'] } };
const exitCodesOf = async (protocol: object) => [
  (await verify(protocol)).exitCode,
  (await prove({ document: protocol, runs: 0 })).exitCode,
];

test('a timer that nothing starts makes verify and prove inconclusive, unless the file says that this is meant', async () => {
  expect(await exitCodesOf(seatsWith({}))).toEqual([2, 2]);
  expect((await verify(seatsWith({}))).result.unchecked).toEqual([expect.stringContaining("add startTimer('ttl')")]);
  expect(await exitCodesOf(seatsWith({}, MEANT))).toEqual([0, 0]);
  expect(await exitCodesOf(seatsWith({ entry: startTimer('ttl') }))).toEqual([1, 1]);
});

test('a handler whose event never comes gets only a warning if that event would do no harm', async () => {
  const harmless = seatsWith({}, { ...MEANT, faults: [] });
  expect(await exitCodesOf(harmless)).toEqual([2, 2]);
  expect((await verify(harmless, { failOnWarnings: false })).exitCode).toBe(0);
  expect((await prove({ document: harmless, runs: 0, failOnWarnings: false })).exitCode).toBe(0);
  expect((await verify(harmless)).result.warnings).toEqual([expect.stringContaining('handles "FULL"')]);
});

test('it is inconclusive if that event would break a property', async () => {
  const unlisted = seatsWith({ on: { take: 'taken', 'TIMER.ttl': 'gone', FULL: 'gone' } }, { ...MEANT, faults: [] });
  expect(await exitCodesOf(unlisted)).toEqual([2, 2]);
  expect((await verify(unlisted)).result.unchecked).toEqual([expect.stringContaining('handles "FULL"')]);
});

test('an unknown name in `unreachable` is refused', async () => {
  await expect(verify(seatsWith({}, { unreachable: { participant: ['TIMER.tll'] } }))).rejects.toThrow(
    /TIMER.tll.*TIMER.ttl/s,
  );
});

test('any other handler that no schedule triggers gets a warning', async () => {
  const { exitCode, result } = await verify(seatsWith({ entry: [startTimer('ttl'), stopTimer('ttl')] }));
  expect([exitCode, result.warnings]).toEqual([
    2,
    [expect.stringContaining('not checked: participant keeping on TIMER.ttl;')],
  ]);
});

test("a `when` of the coordinator that reads a participant's tag gets a warning, unless it says that this is meant", async () => {
  const warningsWith = async (when: object) => {
    const { notices } = await withNotices(() => verify(seatsWith({}, MEANT, when)));
    return notices.filter((each) => each.startsWith('warning'));
  };
  expect(await warningsWith({ when: every('keeping') })).toEqual([
    expect.stringContaining('"the sale is made" reads the tag "keeping" of the participants'),
  ]);
  expect(await warningsWith({ when: every('keeping'), readsOthers: true })).toEqual([]);
  expect(await warningsWith({ when: every('promised') })).toEqual([]);
});
