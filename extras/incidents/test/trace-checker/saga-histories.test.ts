import { fc, test as law } from '@fast-check/vitest';
import { expect } from 'vitest';
import { SagaHistory } from '../../../../extras/incidents/trace-checker/saga-histories.ts';

/** Few values, so that many pairs are equal or nearly so. */
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 2 },
    fc.constantFrom(0, '0', null),
    fc.array(tie('value'), { maxLength: 2 }),
    fc.dictionary(fc.constantFrom('0', '1'), tie('value'), { noNullPrototype: true }),
  ),
}));

law.prop([value, value], { numRuns: 500 })(
  'two lines share a history only if their nested members are equal',
  (a, b) => {
    const line = (invariants: unknown, seq: number) =>
      ({ type: 'saga.started', seq, steps: [], invariants: structuredClone(invariants) }) as never;
    const root = new SagaHistory();
    const history = root.extend(line(a, 0), -1);
    expect(history).toBeDefined();
    expect(root.after(line(a, 7), -1)).toBe(history);
    expect(root.after(line(b, 7), -1)).toBe(JSON.stringify(a) === JSON.stringify(b) ? history : undefined);
  },
);
