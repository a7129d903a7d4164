import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import type { LogOperation, Read, Write } from '../../../../../extras/production/conformance/log/history.ts';
import { judgeHistory } from '../../../../../extras/production/conformance/log/judge-history.ts';
import type { Decision } from '../../../../../model/names.ts';
import { runsOf } from '../../../../../test/level.ts';

interface State {
  readonly value: Decision;
  readonly writer: string;
}

/** The register after the operation, or undefined if it could not have answered so. */
function step(state: State | null, operation: LogOperation): State | null | undefined {
  if (operation.kind === 'read') return operation.answer === (state?.value ?? 'EMPTY') ? state : undefined;
  const { party, value, answer } = operation;
  const after = state ?? { value, writer: party };
  if (answer === 'unknown' || answer === 'refused' || answer === after.value) return after;
  return answer === 'won' && after.writer === party && after.value === value ? after : undefined;
}

/** Tries every order that real time allows. A question without an answer may never have had an effect. */
function hasOrder(open: readonly LogOperation[], state: State | null = null): boolean {
  if (open.every(({ answer }) => answer === 'unknown')) return true;
  return open.some((each) => {
    if (open.some((other) => other !== each && other.ended < each.begun)) return false;
    const after = step(state, each);
    return (
      after !== undefined &&
      hasOrder(
        open.filter((other) => other !== each),
        after,
      )
    );
  });
}

const decision = fc.constantFrom<Decision>('COMMIT', 'ABORT');
const timed = fc.record({
  register: fc.constant('C1'),
  party: fc.constantFrom('K', 'S1', 'S2'),
  begun: fc.nat(9),
  lasts: fc.nat(5),
});
const read = fc
  .tuple(timed, fc.constantFrom<Read['answer']>('EMPTY', 'EMPTY', 'COMMIT', 'ABORT'))
  .map(([{ lasts, ...each }, answer]): LogOperation => ({ ...each, kind: 'read', answer, ended: each.begun + lasts }));
const write = fc
  .tuple(timed, decision, fc.constantFrom<Write['answer']>('won', 'won', 'COMMIT', 'ABORT', 'refused', 'unknown'))
  .map(
    ([{ lasts, ...each }, value, answer]): LogOperation => ({
      ...each,
      kind: 'write',
      value,
      answer,
      ended: answer === 'unknown' ? Number.POSITIVE_INFINITY : each.begun + lasts,
    }),
  );
const histories = fc.array(fc.oneof(read, write), { maxLength: 6 });

describe('a history of one register', () => {
  property.prop([histories], { numRuns: runsOf(5_000) })(
    'is accepted exactly if some order of its operations explains every answer',
    (history) => {
      expect(judgeHistory(history).length === 0).toBe(hasOrder(history));
    },
  );

  property.prop([histories, fc.nat()], { numRuns: runsOf(1_000) })(
    'is judged alike in whatever order it is listed',
    (history, by) => {
      const turned = history.map((_, index) => history[(index + by) % history.length] as LogOperation);
      const names = (all: readonly LogOperation[]) => judgeHistory(all).map((each) => each.property);
      expect(names(turned)).toEqual(names(history));
    },
  );

  property.prop([histories, histories], { numRuns: 300 })('says nothing about another register', (history, other) => {
    const elsewhere = other.map((each) => ({ ...each, register: 'C2' }));
    expect(judgeHistory([...history, ...elsewhere])).toEqual([...judgeHistory(history), ...judgeHistory(elsewhere)]);
  });
});

/** One after the other; `party does what: answer`. */
function told(...lines: readonly string[]): readonly LogOperation[] {
  return lines.map((line, index) => {
    const [party = '', what = '', answer = ''] = line.split(' ');
    const times = { register: 'C1', party, begun: 2 * index, ended: answer === 'unknown' ? Infinity : 2 * index + 1 };
    return (
      what === 'reads' ? { ...times, kind: 'read', answer } : { ...times, kind: 'write', value: what, answer }
    ) as LogOperation;
  });
}

const broken = (...lines: readonly string[]) => judgeHistory(told(...lines)).map((each) => each.property);

describe('the property that is named', () => {
  test('is LIN if an EMPTY is taken back by a later read', () => {
    expect(broken('K COMMIT won', 'S1 reads EMPTY', 'S1 reads COMMIT')).toEqual(['LIN']);
  });

  test('is A1 if the decision never returns', () => {
    expect(broken('K COMMIT won', 'S1 reads EMPTY')).toEqual(['A1']);
  });

  test('is A1, A2 and A3 if a second writer wins after the log has forgotten the first', () => {
    expect(broken('K COMMIT won', 'S1 ABORT won', 'K reads ABORT')).toEqual(['A1', 'A2', 'A3']);
  });

  test('is A2 and A3, and not A1, if both decisions stay', () => {
    expect(broken('K COMMIT won', 'S1 ABORT won', 'K reads COMMIT', 'S1 reads ABORT')).toEqual(['A2', 'A3']);
  });

  test('is none if the reply to a write was lost, and the repeat is refused with its own value', () => {
    expect(broken('K COMMIT unknown', 'K COMMIT COMMIT', 'S1 ABORT COMMIT')).toEqual([]);
    expect(broken('K COMMIT COMMIT', 'S1 reads COMMIT')).toEqual([]);
  });

  test('is none if a write without an answer takes effect much later', () => {
    expect(broken('K COMMIT unknown', 'S1 reads EMPTY', 'S2 reads EMPTY', 'S1 reads COMMIT')).toEqual([]);
  });

  test('is LIN if the log holds what nobody has written', () => {
    expect(broken('S1 ABORT unknown', 'K reads COMMIT')).toEqual(['LIN']);
  });
});
