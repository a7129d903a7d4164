import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withRepeatedStepsCollapsed } from '../../../../runs/authors/comparison/folded-repeats.ts';

const stepOf = (text: string) => ({ text });
const folded = (texts: readonly string[]): readonly string[] =>
  withRepeatedStepsCollapsed(texts.map(stepOf), stepOf).map(({ text }) => text);

test('a loop is shown once', () => {
  expect(folded([...'xababababay'])).toEqual(['x', 'a', 'b', '(the previous 2 steps happen 3 more times)', 'a', 'y']);
});

test('a reader can restore every step', async () => {
  const restores = fc.property(fc.array(fc.constantFrom('a', 'b'), { maxLength: 60, size: 'max' }), (texts) => {
    const restored: string[] = [];
    for (const text of folded(texts)) {
      const [, length = '1', repeats] = /previous (?:(\d+) )?steps? happens? (\d+)/.exec(text) ?? [];
      restored.push(
        ...(repeats === undefined
          ? [text]
          : Array(Number(repeats))
              .fill(restored.slice(-Number(length)))
              .flat()),
      );
    }
    expect(restored).toEqual(texts);
  });
  await fc.assert(restores);
});
