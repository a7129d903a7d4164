import { expect, test } from 'vitest';
import { Dice } from '../../../conformance/harness/search/dice.ts';
import { drawScenario } from '../../../conformance/sink/search/draw.ts';

test('no drawn composite takes the number of another for its name', () => {
  for (let seed = 0; seed < 2_000; seed++) {
    const { composites } = drawScenario(new Dice(String(seed)));
    const numbers = composites.flatMap(({ called, children: [first = 0] }) => (called ? [] : [String(first + 1)]));
    const taken = composites.filter(({ called = '', isLong }) => !isLong && numbers.includes(called));
    expect(taken, `seed ${seed}`).toEqual([]);
  }
});
