import { fc, test as law } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { StateStore } from '../../../../sims/model-checker/state/state-store.ts';

const WORDS = 3;
/** Few values, so that states repeat; the first word is never 0. */
const state = fc.tuple(fc.integer({ min: 1, max: 6 }), fc.nat(5), fc.constantFrom(0, -1, 2 ** 31 - 1));
const batches = fc.array(fc.array(state, { maxLength: 40 }), { maxLength: 20 });

describe('a set of states', () => {
  law.prop([batches, fc.boolean()])(
    'is a set: new states are numbered in order, known ones are found, by number where it is numbered',
    (all, numbered) => {
      const store = new StateStore(WORDS, numbered, 1);
      const known: string[] = [];
      for (const batch of all) {
        const numbers = new Int32Array(batch.length);
        store.insertAll(Int32Array.from(batch.flat()), batch.length, numbers);
        for (const [index, each] of batch.entries()) {
          const at = known.indexOf(String(each));
          expect(numbers[index]).toBe(at < 0 ? known.length : numbered ? at : -1);
          if (at < 0) known.push(String(each));
        }
      }
      expect(store.size).toBe(known.length);
      const stored = known.map((_, index) => String(store.data.slice(index * WORDS, (index + 1) * WORDS)));
      expect(stored).toEqual(known);
    },
  );

  law('tells recent states from new ones that differ in one word', () => {
    const store = new StateStore(2, false, 1);
    const states = Array.from({ length: 40_000 }, (_, index) => [1 + (index % 200), Math.floor(index / 200)]);
    const numbers = new Int32Array(4);
    const found = states.map((each, index) => {
      store.insertAll(Int32Array.from([each, each, states[index >> 1] ?? [], each].flat()), 4, numbers);
      return numbers.join();
    });
    expect(found).toEqual(states.map((_, index) => `${index},-1,-1,-1`));
  });

  law('grows over many times its first room and loses nothing', () => {
    const store = new StateStore(1, false, 1);
    const numbers = Int32Array.from({ length: 100_000 }, (_, index) => index * 7919 + 1);
    const found = new Int32Array(numbers.length);
    store.insertAll(numbers, numbers.length, found);
    expect([...found].every((number, index) => number === index)).toBe(true);
    store.insertAll(numbers, numbers.length, found);
    expect([...found].every((number) => number === -1)).toBe(true);
    expect(store.size).toBe(numbers.length);
  });
});
