/**
 * The recovery view and the properties of sagas agree, at every point of every saga that was written down for the latter:
 * nothing is called settled that breaks a rule, and no command is permitted that would break one.
 */
import { expect, test } from 'vitest';
import { SagaJournal } from '../../../../extras/incidents/recovery/journal.ts';
import { recoveryOf } from '../../../../extras/incidents/recovery/recovery.ts';
import { TraceCheck } from '../../../../extras/incidents/trace-checker/trace-check.ts';
import type { RecoveryCommand, RecoverySaga } from '../../../../properties/results/recovery.ts';
import { type Lines, traceBytes } from '../../../../test/properties/field-words.ts';
import { CLOSURE_CASES } from '../../../../test/properties/saga/closures.ts';
import { SAGA_FIELD_CASES } from '../../../../test/properties/saga/field-cases.ts';
import {
  BOUNCED,
  BRANCH_NOT_TAKEN,
  KEY_AND_END_CASES,
  REFUNDED_AGAIN,
  REFUSED,
} from '../../../../test/properties/saga/keys-and-ends.ts';
import { SAGA_MUTATIONS } from '../../../../test/properties/saga/mutations.ts';
import { PROVIDER_CASES } from '../../../../test/properties/saga/providers.ts';
import {
  answers,
  calls,
  callsInverse,
  closes,
  escalates,
  intends,
  quiet,
  reconciles,
  resolves,
  startsOne,
} from '../../../../test/properties/saga/words.ts';

const SAGAS = [
  ...SAGA_MUTATIONS,
  ...CLOSURE_CASES,
  ...SAGA_FIELD_CASES,
  ...KEY_AND_END_CASES,
  ...PROVIDER_CASES,
].flatMap(({ lines, twins }) => [lines, ...twins]);
/** Each saga as it stood after each of its lines. Many begin alike. */
const MOMENTS = new Map(
  SAGAS.flatMap((lines) => lines.map((_, index) => lines.slice(0, index + 1))).map((lines) => [inShort(lines), lines]),
);

function violated(lines: Lines): readonly string[] {
  const check = new TraceCheck();
  check.write(traceBytes(lines));
  const result = check.end('model-written');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  return result.value.composites.flatMap(({ violations }) => violations.map(({ property }) => property));
}

/** Undefined if it is settled. */
function viewOf(lines: Lines): RecoverySaga | undefined {
  const journal = new SagaJournal();
  journal.begin('model-written');
  journal.write(traceBytes(lines));
  journal.end();
  return recoveryOf(journal, { files: [], now: 0, patienceMs: 0 }).sagas[0];
}

function carriedOut({ command, about, step = '', key, because }: RecoveryCommand, before: Lines): Lines {
  switch (command) {
    case 'ask':
      return about === 'contained' || about === 'discharged'
        ? [['Sink', { type: 'inverse.proved', closure: about }, step]]
        : resolves(step, 'unknown');
    case 'call':
      return calls(step, key);
    case 'reverse':
      return [
        ...(before.some(([, { type }]) => type === 'journal.appended') ? intends(step) : []),
        ...callsInverse(step, key),
      ];
    case 'accept':
      return [['K', { type: 'residual.accepted' }, step]];
    case 'reconcile':
      return reconciles();
    case 'close':
      return closes(because.startsWith('As partially') ? 'partially_resolved' : 'compensated');
    case 'hand over':
      return escalates;
  }
}

function inShort(lines: Lines): string {
  const words = lines.map(([, { type, ...rest }, step = '']) =>
    [type, step, ...Object.values(rest)].map((each) => JSON.stringify(each)),
  );
  return words.map((each) => each.join(' ')).join(' > ');
}

interface CarriedOut {
  readonly isPermitted: boolean;
  /** The rules that the saga breaks only because the command is carried out now. */
  readonly breaks: readonly string[];
  readonly what: string;
}

const carriedOutAnywhere = (): readonly CarriedOut[] =>
  [...MOMENTS.values()].flatMap((lines) => {
    const before = violated(lines);
    return (viewOf(lines)?.commands ?? []).map((each) => ({
      isPermitted: each.isPermitted,
      breaks: violated([...lines, ...carriedOut(each, lines)]).filter((property) => !before.includes(property)),
      what: `${each.command} ${each.step} after ${inShort(lines)}`,
    }));
  });

/** About the way, and not about what is left: nothing can be done about them any more. */
const OVER: readonly string[] = ['JRN', 'SAGA-KEY', 'SAGA-ORDER', 'SAGA-DUTIES'];

test('a saga that is called settled breaks no rule about what is left', () => {
  const settled = SAGAS.filter((lines) => viewOf(lines) === undefined);
  expect(settled.length).toBeGreaterThan(10);
  const wrong = settled
    .map((lines) => [violated(lines).filter((id) => !OVER.includes(id)), inShort(lines)])
    .filter(([broken = []]) => broken.length > 0);
  expect(wrong).toEqual([]);
});

test('a refused first step, a branch not taken and a refund made again are settled; a bounced refund is not', () => {
  expect([REFUSED, BRANCH_NOT_TAKEN, REFUNDED_AGAIN].map(viewOf)).toEqual([undefined, undefined, undefined]);
  expect(viewOf(BOUNCED)?.steps[0]?.effect).toBe('stands');
  expect(viewOf(BOUNCED)?.commands[0]).toMatchObject({
    command: 'reverse',
    because: expect.stringContaining('new key'),
  });
});

test('the effect of a step is unknown if a recorded success shows only its answer', () => {
  const answered = [...startsOne, ...calls('pay'), ...answers('pay', 'ok')];
  expect(viewOf([...answered, ...closes('success'), ...quiet])?.steps[0]?.effect).toBe('unknown');
  expect(viewOf([...answered, ...resolves('pay', 'committed'), ...closes('success'), ...quiet])).toBeUndefined();
});

test('no permitted command breaks a rule, and commands that are refused would', () => {
  const all = carriedOutAnywhere();
  expect(all.filter(({ isPermitted, breaks }) => isPermitted && breaks.length > 0)).toEqual([]);
  const avoided = new Set(all.filter(({ isPermitted }) => !isPermitted).flatMap(({ breaks }) => breaks));
  expect([...avoided].sort()).toEqual([
    'SAGA-CONTAINED',
    'SAGA-DISCHARGED',
    'SAGA-KEY',
    'SAGA-LEAK',
    'SAGA-ORDER',
    'SAGA-PROOF',
    'SAGA-UNKNOWN',
  ]);
});
