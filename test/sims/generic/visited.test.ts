import { fc, test as law } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { Visited } from '../../../sims/generic/visited.ts';

const WIDTH = 4;

/** Inserts the vectors in batches, and compares each number with that of a Map. */
function expectExactSet(batches: readonly (readonly (readonly number[])[])[]): void {
  const visited = new Visited(WIDTH, true);
  const expected = new Map<string, number>();
  const numberOf = (vector: readonly number[]): number => {
    if (!expected.has(vector.join())) expected.set(vector.join(), expected.size);
    return expected.get(vector.join()) as number;
  };
  for (const batch of batches) {
    const numbers = new Int32Array(batch.length);
    visited.insertAll(Int32Array.from(batch.flat()), Int32Array.from(batch.keys()), batch.length, numbers);
    expect([...numbers]).toEqual(batch.map(numberOf));
  }
  expect(Array.from({ length: visited.size }, (_, number) => visited.state(number).join())).toEqual([
    ...expected.keys(),
  ]);
}

const field = fc.oneof(fc.nat(2), fc.nat(300), fc.nat(2 ** 30 - 1));
const batches = fc.array(fc.array(fc.array(field, { minLength: WIDTH, maxLength: WIDTH })));

law.prop([batches])('keeps each state once, however its fields grow', (drawn) => expectExactSet([...drawn, ...drawn]));

test('keeps the numbers of many states when fields grow into new words', () => {
  const many = Array.from({ length: 6_000 }, (_, index) => [index % 100, Math.floor(index / 100), 0, 1]);
  const wider = (bits: number) =>
    many.slice(0, 50).map(([first = 0]) => [first, 2 ** bits, 2 ** bits + first, 2 ** bits]);
  expectExactSet([many, wider(7), many, wider(18), wider(29), many, wider(7), wider(18)]);
});
