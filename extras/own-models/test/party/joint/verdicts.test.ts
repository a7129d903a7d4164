/** The logs of several parties: what fails, what only warns, and what is not judged. */
import { expect, test } from 'vitest';
import { twoPhase } from '../../../../../examples/systems/two-phase.ts';
import type { GlobalStateView } from '../../../../../model/system/model.ts';
import { always, checkPartyLog } from '../../../../../package/index.ts';
import { type Logs, runsOf, TOKEN_GAME, verdictsOn } from './logs.ts';

const { left = [], right = [] } = runsOf(TOKEN_GAME)(1, 4);
const checked = (system: object, logs: Logs, complete = false) =>
  checkPartyLog({ logs: Object.values(logs) }, { system: system as never, complete });
const renumbered = (lines: readonly (object | undefined)[]): object[] => lines.map((line, seq) => ({ ...line, seq }));
const { observers: _, ...UNOBSERVED } = TOKEN_GAME;

test('the order of the files makes no difference, and their lines need not name the party', async () => {
  const unnamed = (lines: readonly object[]) => lines.map((line) => ({ ...line, party: undefined }));
  const { exitCode, result } = await checked(TOKEN_GAME, { right: unnamed(right), left: unnamed(left) });
  expect([exitCode, result.cases.slice(2).map(({ id }) => id)]).toEqual([
    0,
    ['messages-sent', 'property-alone', 'property-arrives'],
  ]);
});

test('a message that a log lacks, and an observer that stays pending, fail only if the logs are complete', () => {
  const withoutSend = { left, right: right.slice(0, -1) };
  expect(verdictsOn(TOKEN_GAME, withoutSend, false)).toMatchObject({ messages: 'not judged', alone: 'not judged' });
  expect(verdictsOn(TOKEN_GAME, withoutSend, true)).toMatchObject({ messages: 'violated', alone: 'violated' });
  const withoutArrival = { left: left.slice(0, -1), right };
  expect([false, true].map((isComplete) => verdictsOn(TOKEN_GAME, withoutArrival, isComplete).arrives)).toEqual([
    'not judged',
    'violated',
  ]);
});

test('a missing log is named with what depends on it, and is inconclusive for observers and under `complete`', async () => {
  const { exitCode, result } = await checked(UNOBSERVED, { left });
  expect([exitCode, result.unseen]).toEqual([0, ['messages-sent, alone: not judged, since there is no log of right']]);
  expect([
    (await checked(UNOBSERVED, { left }, true)).exitCode,
    (await checked(TOKEN_GAME, { left })).exitCode,
  ]).toEqual([2, 2]);
});

test('a gap, or a party that starts twice, is never blamed for a message', async () => {
  for (const damaged of [right.toSpliced(1, 1), [...right, ...right.slice(0, 1)]])
    expect((await checked(TOKEN_GAME, { left, right: damaged }, true)).exitCode).toBe(2);
});

test('a copy that the network of the model rules out gets a warning, and what follows from it fails', () => {
  const logs = { left, right: renumbered([...right, right[1]]) };
  expect(verdictsOn(TOKEN_GAME, logs, true)).toMatchObject({ messages: 'misdelivered', alone: 'violated' });
  expect(verdictsOn({ ...TOKEN_GAME, network: { repeats: true } }, logs, true).messages).toBe('held');
});

test('the warning about such a copy keeps the logs from passing, unless it is accepted', async () => {
  const logs = [left, renumbered([...right, right[1]])];
  const system = {
    ...UNOBSERVED,
    properties: { anything: always((world: GlobalStateView) => Object.keys(world).length > 0) },
  } as never;
  const codeWith = async (options: object) =>
    (await checkPartyLog({ logs }, { system, complete: true, ...options })).exitCode;
  expect(await codeWith({})).toBe(2);
  expect(await codeWith({ failOnWarnings: false })).toBe(0);
  expect(await codeWith({ acceptWarnings: ['misdelivered'] })).toBe(0);
});

test('a response that is taken before its request was sent fails', () => {
  const early = { ...left[2], result: Object(left[0]).result };
  expect(verdictsOn(TOKEN_GAME, { left: renumbered([left[0], early, left[1]]), right }, false).messages).toBe(
    'violated',
  );
});

test('a violation only warns where the model may rule out its order, or beyond its bounds', async () => {
  const isEarly = (world: GlobalStateView): boolean => world.left?.[0]?.context.round === 0;
  const wrong = { ...UNOBSERVED, properties: { early: always(isEarly) } };
  const reading = {
    ...wrong.roles.left,
    spontaneous: [{ event: { type: 'PASS' }, when: (world: GlobalStateView) => world.right?.[0]?.isUp }],
  };
  expect((await checked(wrong, { left, right })).exitCode).toBe(1);
  for (const more of [
    { time: { latency: 5 } },
    { network: { timely: true } },
    { roles: { ...wrong.roles, left: reading } },
    { within: isEarly },
  ]) {
    const { exitCode, text } = await checked({ ...wrong, ...more }, { left, right });
    expect([exitCode, text]).toEqual([2, expect.stringMatching(/Warning +early is violated in an order/)]);
  }
});

test('under any timing, complete logs fail if a property is false at their end', async () => {
  const exitCodeIf = async (holds: (world: GlobalStateView) => boolean): Promise<number> => {
    const system = { ...UNOBSERVED, network: { timely: true }, properties: { holds: always(holds) } };
    return (await checked(system, { left, right }, true)).exitCode;
  };
  expect(await exitCodeIf((world) => world.left?.[0]?.context.round === 0)).toBe(1);
  expect(await exitCodeIf((world) => world.right?.[0]?.matches('waiting') === true)).toBe(2);
});

test('logs that are cut anywhere raise no alarm', () => {
  const system = twoPhase(2);
  const runOf = runsOf(system);
  for (let seed = 0; seed < 12; seed++) {
    const cut = Object.entries(runOf(seed)).map(([id, lines], place) => [id, lines.slice(0, (seed + 2 * place) % 5)]);
    expect(Object.values(verdictsOn(system, Object.fromEntries(cut), false))).not.toContain('violated');
  }
});

test('a property that may be written for the data of its model fails on other data only under `complete`', async () => {
  const system = {
    ...UNOBSERVED,
    properties: { early: always((world: GlobalStateView) => world.left?.[0]?.context.round === 0) },
  };
  const logs = { left: left.with(1, { ...left[1], params: { event: { type: 'PASS', force: 9 } } }), right };
  expect([(await checked(system, logs)).exitCode, (await checked(system, logs, true)).exitCode]).toEqual([2, 1]);
});
