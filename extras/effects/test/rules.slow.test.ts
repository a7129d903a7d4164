/**
 * Every rule has a faulty program that only it catches, and a right twin. `.ci/run` has a few of them, for scripts, resources and actions.
 * `.ci/full` has all, and gives the twins every single fault. `.ci/search` gives them pairs too.
 */
import { describe, expect, it } from 'vitest';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { RULES } from '../../../extras/effects/check/rules/index.ts';
import { byLevel, IS_FULL, sample } from '../../../test/level.ts';
import { sizeOf } from '../../../test/search.ts';
import { HERE, reported } from './promises/files.ts';
import { failedIn, fileOf, only, tester, withCodes } from './tested.ts';

const { tested } = tester();

const checkout = fileOf('checkout');
const FILES: Readonly<Record<string, object>> = {
  checkout,
  batch: { ...checkout, outcome: { ended: [0, 1] } },
  counted: { ...checkout, effects: { ...checkout.effects, seat: { ...checkout.effects.seat, amount: 'seats' } } },
  payments: fileOf('payments'),
  notes: fileOf('notes'),
  tickets: { ...fileOf('tickets'), limits: { settleMs: 0 } },
  warehouse: {
    ...reported('tcc'),
    cwd: HERE,
    services: {
      warehouse: { run: 'TIMER_MINUTES=$MUTANT node participant.mjs', port: 'env:PORT', env: { DATA: '{dir}' } },
    },
  },
};

const MUTANTS: readonly (readonly [file: string, mutant: string, fault: FaultName, fails: string[], cause: RegExp])[] =
  [
    [
      'checkout',
      'newKey',
      'kill-at-exit',
      ['SAGA-DOUBLE.pay', 'SAGA-DOUBLE.seat'],
      /twice\/new-key when: after the restart/,
    ],
    ['checkout', 'undoesBlindly', 'refused', ['SAGA-PHANTOM.seat'], /phantom\/never-done fate: was answered 402/],
    ['checkout', 'unknownIsSuccess', 'down', ['SAGA-SUCCESS.pay'], /missing\/unclear /],
    ['checkout', 'unknownIsFailure', 'reply-cut', ['SAGA-LEAK.pay', 'SAGA-LEAK.seat'], /left\/unclear /],
    ['counted', 'releasesTwo', 'refused', ['EFFECT-AMOUNT.seat'], /amount\/too-much /],
    ['batch', 'chargesWithoutSeat', 'refused', ['EFFECT-ALL-OR-NONE'], /pay took effect/],
    ['checkout', 'staleLock', 'kill-before', ['EFFECT-ENDS'], /ends\/(silent-)?restarts restarts: 3/],
    ['checkout', 'refusesAll', 'refused', ['EFFECT-WORKS'], /exited with 1/],
    ['payments', 'checkThenAct', 'overlap', ['SAGA-DOUBLE.pay'], /#1 and \w+#2 were at work at the same time/],
    ['payments', 'noProviderKey', 'kill-after', ['SAGA-DOUBLE.charge'], /twice\/no-key /],
    ['payments', 'voidSaysOk', 'race', ['EFFECT-EXCLUSIVE.pay'], /commit and abort were at work|while commit waited/],
    ['payments', 'ignoresPayload', 'other-payload', ['EFFECT-PAYLOAD.pay'], /served\/payload /],
    ['payments', 'freshId', 'repeat-late', ['EFFECT-REPLAY.pay'], /served\/new-id /],
    ['tickets', 'cancelsPaid', 'followed', ['EFFECT-BOOKS.charge'], /charge took effect.*; then cancel answered 200/],
    [
      'tickets',
      'takesSeatLate',
      'rival',
      ['EFFECT-OVERSOLD.pay'],
      /while pay#1 waited at POST .*pay#2 \(for another order\)/,
    ],
    [
      'tickets',
      'keepsSeat',
      'followed',
      ['EFFECT-INVARIANT.seat-comes-back'],
      /invariant\/changed action: refund;.* now: {"free":0}/,
    ],
    ['tickets', 'booksEuros', 'followed', ['EFFECT-BOOKS.charge'], /books\/amount /],
    ['notes', 'falseHint', 'repeat', ['EFFECT-HINT.note'], /carried out anew/],
    ['notes', 'lostUpdate', 'overlap-other', ['EFFECT-ACK.note'], /for another order\) were at work at the same time/],
    ['warehouse', '5', 'time-passes', ['EFFECT-PROMISE.stock'], /promise\/expired /],
  ];

const rulesIn = (labels: readonly string[]): string[] => [...new Set(labels.map((label) => label.replace(/\..*/, '')))];

describe('a faulty program', () => {
  it('exists for every rule', () => {
    expect(rulesIn(MUTANTS.flatMap(([, , , fails]) => fails)).sort()).toEqual([...RULES].sort());
  });

  it.each(sample(MUTANTS, 4, 1))(
    '%s with %s is caught by %s, and by one rule only',
    async (file, MUTANT, fault, fails, cause) => {
      const { result, exitCode } = await tested({ ...FILES[file], env: { MUTANT }, ...only(fault) });
      expect([failedIn(result), exitCode]).toEqual([fails, 1]);
      const { finding } = result.cases.find(({ id }) => id === fails[0]) ?? {};
      expect(withCodes({ result, text: finding?.cause ?? '' })).toMatch(cause);
      expect(finding?.reproduced).toEqual([2, 2]);
    },
  );

  it('that keeps its payments in memory loses one that it has acknowledged', async () => {
    const { result } = await tested(
      { ...FILES.payments, env: { MUTANT: 'volatile' }, ...only('restart') },
      { jobs: 1 },
    );
    expect(failedIn(result).toSorted()).toEqual(['EFFECT-ACK.pay', 'EFFECT-PROMISE.pay']);
    expect(result.profile).toBeNull();
  });
});

describe('the right twin', () => {
  it.each(Object.keys(FILES).filter((name) => IS_FULL || ['checkout', 'notes'].includes(name)))(
    '%s holds',
    async (name) => {
      const faults = MUTANTS.flatMap(([file, , fault]) => (file === name ? [fault] : []));
      const { text, exitCode, result } = await tested(
        { ...FILES[name], ...byLevel({ run: only(...faults), full: {} }) },
        { depth: sizeOf({ sample: 1, whole: ['batch', 'counted', 'tickets'].includes(name) ? 1 : 2 }) },
      );
      expect(exitCode, text).toBe(0);
      expect(result.profile).toBe({ payments: 'strict', warehouse: 'strict', notes: 'mitigation' }[name] ?? null);
    },
  );

  it('of a tool that promises nothing only gets a warning for its repeats', async () => {
    const { exitCode, result } = await tested({
      ...FILES.notes,
      env: { MUTANT: 'noHint' },
      ...only('repeat', 'overlap'),
    });
    expect(exitCode).toBe(0);
    expect(result.oddities).toEqual([expect.stringContaining('a repeat is not safe')]);
    expect(result.cases.find(({ id }) => id === 'EFFECT-HINT.note')?.verdict.verdict).toBe('not applicable');
  });
});
