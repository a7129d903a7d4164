/**
 * Failures seen in the field, each a short model-written trace, beside a correct one in the same situation. What must be
 * violated was decided from the table of field failures before a monitor saw the schedule.
 */
import { describe, expect, test } from 'vitest';
import { TraceCheck } from '../../../extras/incidents/trace-checker/trace-check.ts';
import { CONTROLS } from '../../../model/registry/index.ts';
import { PROPERTY_IDS, type PropertyId } from '../../../properties/property.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import { COMMIT_CASES } from '../../../test/properties/field-cases-commit.ts';
import { OTHER_CASES } from '../../../test/properties/field-cases-other.ts';
import { PAYMENT_CASES } from '../../../test/properties/field-cases-payments.ts';
import { RECOVERY_CASES } from '../../../test/properties/field-cases-recovery.ts';
import { LOG_CASES } from '../../../test/properties/field-cases-registers.ts';
import { LATER_COMMIT_CASES } from '../../../test/properties/field-cases-transactions.ts';
import { CONTROL_SCHEDULES } from '../../../test/properties/field-controls.ts';
import { type Lines, traceBytes } from '../../../test/properties/field-words.ts';
import { OMISSION_PAIRS } from '../../../test/properties/omission-pairs.ts';
import { PAIRS } from '../../../test/properties/property-pairs.ts';
import { SAGA_FIELD_CASES } from '../../../test/properties/saga/field-cases.ts';
import { FIELD_CASES, FIELD_CASES_WITHOUT_SCENARIO } from '../../../test/runs/authors/field-cases.ts';

type Composite = TraceResult['composites'][number];

function judged(lines: Lines, draft?: string): Composite {
  const check = new TraceCheck();
  check.write(traceBytes(lines, draft));
  const result = check.end('model-written');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const [composite] = result.value.composites;
  if (composite === undefined || result.value.composites.length > 1) throw new Error('one composite expected');
  return composite;
}

function violated({ properties }: Composite, required: boolean): readonly PropertyId[] {
  return properties
    .filter((each) => each.verdict === 'violated' && each.required === required)
    .map((each) => each.property);
}

const inOrder = (ids: readonly PropertyId[]) => PROPERTY_IDS.filter((id) => ids.includes(id));
const CASES = [
  ...COMMIT_CASES,
  ...RECOVERY_CASES,
  ...OTHER_CASES,
  ...LATER_COMMIT_CASES,
  ...LOG_CASES,
  ...PAYMENT_CASES,
];

describe.each(CASES)(
  '$id: $what',
  ({ lines, draft, table, follows = [], notRequired = [], twins, twinNotRequired = [] }) => {
    test('violates exactly what the table says', () => {
      const composite = judged(lines, draft);
      expect(violated(composite, true)).toEqual(inOrder([...table, ...follows]));
      expect(violated(composite, false)).toEqual(notRequired);
      for (const { seen, property } of composite.violations) expect(seen.at(-1), property).toMatch(/^then at \d+ ms/);
    });

    if (twins.length > 0) {
      test('and its correct twin violates nothing', () => {
        for (const twin of twins) {
          const composite = judged(twin, draft);
          expect([...violated(composite, true), ...violated(composite, false)]).toEqual(twinNotRequired);
          expect(composite.properties.some((each) => each.verdict === 'held')).toBe(true);
        }
      });
    }
  },
);

describe('negative controls of the composite draft', () => {
  const rows = CONTROLS.filter(({ id }) => id <= 'N-11');

  test.each(rows)('$id: $schedule: $why', ({ id }) => {
    const composite = judged(CONTROL_SCHEDULES[id] ?? []);
    // N-03: A1 to A3 pass a stale EMPTY, and only LIN may complain, as the row says.
    expect(violated(composite, true)).toEqual(id === 'N-03' ? ['LIN'] : []);
    // N-11 is a split, of a promise that was broken: by the letter NoSplit falls, and A4 takes it out.
    expect(violated(composite, false)).toEqual(id === 'N-11' ? ['NoSplit'] : []);
    expect(composite.properties.some((each) => each.verdict === 'held')).toBe(true);
  });
});

describe('the list of cases', () => {
  test('names each case once, and has a correct schedule for every failing one', () => {
    expect(new Set(CASES.map(({ id }) => id)).size).toBe(CASES.length);
    /** Whose correct twin is a case of its own. */
    const paired: Readonly<Record<string, string>> = {
      'DL-02a': 'DL-02b',
      'TM-01b': 'TM-01a',
      'AC-13b': 'AC-13a',
      'TM-06': 'TM-05',
    };
    for (const { id, table, twins } of CASES.filter((each) => each.table.length > 0)) {
      if (twins.length === 0)
        expect(
          CASES.map((each) => each.id),
          `${id} (${table})`,
        ).toContain(paired[id]);
    }
  });

  test('needs every property that field failures were seen to break', () => {
    const broken = new Set(CASES.flatMap(({ table, follows = [] }) => [...table, ...follows]));
    // Each of the others has traces of its own.
    const elsewhere = new Set([...PAIRS, ...OMISSION_PAIRS].map(({ id }) => id));
    expect(PROPERTY_IDS.filter((id) => !broken.has(id) && !elsewhere.has(id))).toEqual([]);
  });

  test('has a trace for every case that is said to be judged by one, and no scenario for it', () => {
    const traced = new Set([...CASES, ...SAGA_FIELD_CASES].map(({ id }) => id));
    const named = new Set(FIELD_CASES.map(({ id }) => id));
    for (const [id, { traces }] of Object.entries(FIELD_CASES_WITHOUT_SCENARIO)) {
      expect(
        traces.filter((each) => !traced.has(each)),
        id,
      ).toEqual([]);
      expect(
        [...named].filter((each) => each === id || traces.includes(each)),
        id,
      ).toEqual([]);
    }
  });
});
