/** Each property that no field failure breaks falls in the traces made for it, and holds in their correct twins. */
import { describe, expect, test } from 'vitest';
import { TraceCheck } from '../../../extras/incidents/trace-checker/trace-check.ts';
import { PROPERTY_IDS, type PropertyId } from '../../../properties/property.ts';
import type { TraceResult } from '../../../properties/results/trace-result.ts';
import { type Lines, traceBytes } from '../../../test/properties/field-words.ts';
import { MITIGATION_PAIRS } from '../../../test/properties/mitigation-pairs.ts';
import { OMISSION_PAIRS } from '../../../test/properties/omission-pairs.ts';
import { PAIRS } from '../../../test/properties/property-pairs.ts';

function judged(lines: Lines, draft?: string, complete?: true): TraceResult['composites'][number] {
  const check = new TraceCheck();
  check.write(traceBytes(lines, draft, complete));
  const result = check.end('model-written');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const [composite] = result.value.composites;
  if (composite === undefined) throw new Error('one composite expected');
  return composite;
}

const fallen = (lines: Lines, draft?: string, complete?: true): readonly PropertyId[] =>
  judged(lines, draft, complete)
    .properties.filter(({ verdict, required }) => verdict === 'violated' && required)
    .map(({ property }) => property);

describe.each([...PAIRS, ...MITIGATION_PAIRS, ...OMISSION_PAIRS])(
  '$id: $what',
  ({ id, draft, complete, broken, also = [], twin }) => {
    test('is violated, with what follows from the same facts and nothing else', () => {
      expect(fallen(broken, draft, complete)).toEqual(
        PROPERTY_IDS.filter((each) => each === id || also.includes(each)),
      );
    });

    test('its correct twin violates nothing, and could have', () => {
      expect(fallen(twin, draft, complete)).toEqual([]);
      expect(judged(twin, draft, complete).properties.find(({ property }) => property === id)?.verdict).toBe('held');
    });
  },
);

test.each(OMISSION_PAIRS.filter(({ complete }) => complete === true))(
  '$id: $what: is no violation in the log of a real system, from which any line may be missing',
  ({ broken }) => {
    expect(fallen(broken)).toEqual([]);
  },
);
