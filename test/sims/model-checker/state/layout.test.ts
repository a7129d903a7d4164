import { fc, test as law } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { Layout, widthsFor } from '../../../../sims/model-checker/state/layout.ts';

/** A layout and two states that fit it. */
const drawn = fc
  .record({
    children: fc.integer({ min: 1, max: 9 }),
    global: fc.integer({ min: 1, max: 32 }),
    local: fc.integer({ min: 1, max: 32 }),
  })
  .chain(({ children, global, local }) => {
    const number = (bits: number) => fc.bigInt({ min: 0n, max: 2n ** BigInt(Math.min(bits, 31)) - 1n }).map(Number);
    const state = fc.tuple(number(global), ...Array.from({ length: children }, () => number(local)));
    return fc.tuple(fc.constant(new Layout(children, { global, local })), state, state);
  });

const encoded = (layout: Layout, state: readonly number[]): Int32Array => {
  const code = new Int32Array(layout.words);
  layout.encode(Int32Array.from(state), code);
  return code;
};

describe('packing', () => {
  law.prop([drawn])('gives every number back', ([layout, state]) => {
    const read = new Int32Array(state.length);
    layout.decode(encoded(layout, state), 0, read);
    expect([...read]).toEqual([...state]);
  });

  law.prop([drawn])('gives different states different words, none of which begins with 0', ([layout, a, b]) => {
    const [first, second] = [encoded(layout, a), encoded(layout, b)];
    expect(String(first) === String(second)).toBe(String(a) === String(b));
    expect(first[0]).not.toBe(0);
  });

  law.prop([drawn])('changing one number after the other is packing anew', ([layout, a, b]) => {
    const code = encoded(layout, a);
    for (const [field, from] of a.entries()) layout.change(code, field, from, b[field] ?? 0);
    expect(code).toEqual(encoded(layout, b));
  });

  law.prop([fc.integer({ min: 1, max: 1_000_000 }), fc.integer({ min: 1, max: 1_000_000 })])(
    'widths have room for what they are asked for, and less would not do',
    (globals, locals) => {
      const { global, local } = widthsFor(globals, locals);
      for (const [bits, count] of [
        [global, globals],
        [local, locals],
      ] as const) {
        expect(2 ** bits).toBeGreaterThanOrEqual(count);
        if (bits > 1) expect(2 ** (bits - 1)).toBeLessThan(count);
      }
    },
  );
});
