/** Recorded sagas: what must fall was decided from the clauses before a monitor saw the schedule. */
import { describe, expect, test } from 'vitest';
import { SAGA_PROPERTY_NAMES } from '../../../model/saga/property-names.ts';
import { TraceCheck } from '../../../sims/traces/trace-check.ts';
import { type Lines, traceBytes } from '../field-words.ts';
import { CLOSURE_CASES } from './closures.ts';
import { SAGA_FIELD_CASES } from './field-cases.ts';
import { SAGA_MUTATIONS } from './mutations.ts';
import { RECOVERY_CASES } from './recovery.ts';

function judged(lines: Lines) {
  const check = new TraceCheck();
  check.write(traceBytes(lines));
  const result = check.end('model-written');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const [saga] = result.value.composites;
  if (saga === undefined) throw new Error('one saga expected');
  return saga;
}
const violated = (lines: Lines) =>
  judged(lines).properties.flatMap(({ property, verdict }) => (verdict === 'violated' ? [property] : []));

const CASES = [...SAGA_MUTATIONS, ...RECOVERY_CASES, ...CLOSURE_CASES, ...SAGA_FIELD_CASES];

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

test('every property of a saga falls somewhere, and is exercised by a correct one', () => {
  const broken = new Set(CASES.flatMap(({ breaks }) => breaks));
  const held = new Set(
    CASES.flatMap(({ twins }) => twins.flatMap((twin) => judged(twin).properties))
      .filter(({ verdict }) => verdict === 'held')
      .map(({ property }) => property),
  );
  expect(SAGA_PROPERTY_NAMES.filter((id) => !broken.has(id) || !held.has(id))).toEqual([]);
});
