/** What the recovery view permits at providers that have faults. */
import { expect, test } from 'vitest';
import { type Lines, traceBytes } from '../../../../test/properties/field-words.ts';
import {
  answers,
  calls,
  callsInverse,
  closes,
  commits,
  resolves,
  startsOne,
  timesOut,
} from '../../../../test/properties/saga/words.ts';
import { seen } from './journal-words.ts';

const viewOf = (lines: Lines, now: number) =>
  seen([new TextDecoder().decode(traceBytes(lines))], { at: now, patienceMs: 0 }).sagas[0];
const commandOf = (command: string, lines: Lines, now = 1_000) =>
  viewOf(lines, now)?.commands.find((each) => each.command === command);

const forgetful: Lines = [['K', { type: 'saga.started', steps: [{ step: 'pay', forgetsKeysAfterMs: 15 }] }]];
const called: Lines = [...startsOne, ...calls('pay')];

test.each([500, 502, 504])('a step that is answered with %i is unknown', (httpStatus) => {
  const lines: Lines = [...called, ['K', { type: 'step.answered', outcome: 'failed', httpStatus }, 'pay']];
  expect(viewOf(lines, 1_000)?.steps[0]?.effect).toBe('unknown');
  expect(commandOf('reverse', lines)?.isPermitted).toBe(false);
});

test('a repeat is refused because of its key only once that is forgotten', () => {
  const lines = [...forgetful, ...calls('pay')];
  expect(commandOf('call', lines, 25)).toMatchObject({
    isPermitted: false,
    because: expect.stringContaining('forgotten'),
  });
  expect(commandOf('call', lines, 24)?.because).not.toContain('forgotten');
});

test('a success after a repeat under a forgotten key is not settled, unless the status was asked first', () => {
  const after = (asked: Lines) =>
    viewOf(
      [
        ...forgetful,
        ...calls('pay'),
        ...timesOut('pay'),
        ...asked,
        ...calls('pay'),
        ...answers('pay', 'ok'),
        ...closes('success'),
      ],
      1_000,
    );
  expect(after([])?.needs.map(({ kind }) => kind)).toContain('double effect');
  expect(after(resolves('pay', 'absent'))).toBeUndefined();
});

test('a repeat waits for Retry-After', () => {
  const lines: Lines = [...called, ['K', { type: 'step.answered', outcome: 'throttled', retryAfterMs: 5_000 }, 'pay']];
  expect([1_000, 6_000].map((now) => commandOf('call', lines, now)?.isPermitted)).toEqual([false, true]);
});

test('a stored error needs a status, and then a new key', () => {
  const stored = { outcome: 'error', stored: true } as const;
  const step: Lines = [...called, ['K', { type: 'step.answered', ...stored }, 'pay']];
  const inverse: Lines = [
    ...called,
    ...answers('pay', 'ok'),
    ...callsInverse('pay'),
    ['K', { type: 'inverse.answered', ...stored }, 'pay'],
  ];
  for (const [command, lines, status] of [
    ['call', step, 'absent'],
    ['reverse', inverse, 'committed'],
  ] as const) {
    expect(commandOf(command, lines)?.isPermitted).toBe(false);
    const next = commandOf(command, [...lines, ...resolves('pay', status)]);
    expect([next?.isPermitted, next?.key]).toEqual([true, undefined]);
  }
});

test('a status settles a timeout also if the trace has shown the effect before', () => {
  const lines = [
    ...called,
    ...commits('pay'),
    ...timesOut('pay'),
    ...resolves('pay', 'committed'),
    ...closes('success'),
  ];
  expect(viewOf(lines, 1_000)).toBeUndefined();
});
