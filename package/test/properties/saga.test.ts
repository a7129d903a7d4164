/** Recorded sagas: what must fall was decided from the clauses before a monitor saw the schedule. */
import { describe, expect, test } from 'vitest';
import { TraceCheck } from '../../../extras/incidents/trace-checker/trace-check.ts';
import { SAGA_PROPERTY_NAMES } from '../../../model/saga/property-names.ts';
import { type Lines, traceBytes } from '../../../test/properties/field-words.ts';
import { CLOSURE_CASES } from '../../../test/properties/saga/closures.ts';
import { SAGA_FIELD_CASES } from '../../../test/properties/saga/field-cases.ts';
import { BOUNCED, KEY_AND_END_CASES } from '../../../test/properties/saga/keys-and-ends.ts';
import { SAGA_MUTATIONS } from '../../../test/properties/saga/mutations.ts';
import { PROVIDER_CASES } from '../../../test/properties/saga/providers.ts';
import { RECOVERY_CASES } from '../../../test/properties/saga/recovery.ts';
import {
  answers,
  answersInverse,
  calls,
  callsInverse,
  closes,
  quiet,
  startsOne,
} from '../../../test/properties/saga/words.ts';

function judged(lines: Lines, complete?: true) {
  const check = new TraceCheck();
  check.write(traceBytes(lines, complete && 'saga-reference', complete));
  const result = check.end('model-written');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const [saga] = result.value.composites;
  if (saga === undefined) throw new Error('one saga expected');
  return saga;
}
const violated = (lines: Lines) =>
  judged(lines).properties.flatMap(({ property, verdict }) => (verdict === 'violated' ? [property] : []));

const CASES = [
  ...SAGA_MUTATIONS,
  ...RECOVERY_CASES,
  ...CLOSURE_CASES,
  ...SAGA_FIELD_CASES,
  ...KEY_AND_END_CASES,
  ...PROVIDER_CASES,
];

describe.each(CASES)('$id: $what', ({ breaks, lines, twins }) => {
  test('breaks exactly what its clauses say', () => {
    expect(violated(lines)).toEqual(SAGA_PROPERTY_NAMES.filter((id) => breaks.includes(id)));
    for (const { seen, property } of judged(lines).violations) expect(seen.at(-1), property).toMatch(/^then at \d+ ms/);
  });

  test('and a correct orchestrator breaks nothing', () => {
    expect(twins.length).toBeGreaterThan(0);
    for (const twin of twins) {
      expect(violated(twin)).toEqual([]);
      expect(judged(twin).properties.filter(({ verdict }) => verdict === 'held').length).toBeGreaterThan(0);
    }
  });
});

describe('what a trace does not show is not judged', () => {
  const verdictOf = (id: string, lines: Lines, complete?: true) =>
    judged(lines, complete).properties.find(({ property }) => property === id)?.verdict;

  test('a success without lines about effects, unless the trace says that it is complete', () => {
    const lines = [...startsOne, ...calls('pay'), ...answers('pay', 'ok'), ...closes('success'), ...quiet];
    expect(verdictOf('SAGA-SUCCESS', lines)).toBe('not judged');
    expect(verdictOf('SAGA-SUCCESS', lines, true)).toBe('violated');
  });

  test('one key for two steps whose services are not known', () => {
    const lines = [...startsOne, ...['pay', 'ship'].flatMap((step) => [...calls(step, 'k'), ...answers(step, 'ok')])];
    expect(verdictOf('SAGA-KEY', [...lines, ...closes('success')])).toBe('not judged');
  });

  test('a failure after the end that may answer an earlier call of the inverse', () => {
    const lines = (last: Lines) => [
      ...BOUNCED.slice(0, -5),
      ...callsInverse('pay'),
      ...BOUNCED.slice(-5, -1),
      ...last,
      ...quiet,
    ];
    const leak = judged(lines(answersInverse('pay', 'failed'))).properties.find(
      ({ property }) => property === 'SAGA-LEAK',
    );
    expect(leak).toMatchObject({ verdict: 'not judged', lacks: [expect.stringContaining('"bounced"')] });
    const stated: Lines = [['K', { type: 'inverse.answered', outcome: 'failed', bounced: false }, 'pay']];
    expect(verdictOf('SAGA-LEAK', lines(stated))).toBe('held');
  });

  test('a refund that has bounced, in a trace that stops there', () =>
    expect(verdictOf('SAGA-LEAK', BOUNCED)).toBe('not judged'));
});

test('every property of a saga falls somewhere, and is exercised by a correct one', () => {
  const broken = new Set(CASES.flatMap(({ breaks }) => breaks));
  const held = new Set(
    CASES.flatMap(({ twins }) => twins.flatMap((twin) => judged(twin).properties))
      .filter(({ verdict }) => verdict === 'held')
      .map(({ property }) => property),
  );
  expect(SAGA_PROPERTY_NAMES.filter((id) => !broken.has(id) || !held.has(id))).toEqual([]);
});
