import { fc, test as law } from '@fast-check/vitest';
import { expect } from 'vitest';
import { Memo } from '../../properties/int-tables.ts';

const part = fc.constantFrom(0, 1, -1, 2 ** 31 - 1);

law.prop([fc.array(fc.tuple(part, part, part), { maxLength: 60 })])(
  'a memo makes each value once, also if making one needs another',
  (keys) => {
    const memo = new Memo<string>();
    const made: string[] = [];
    const of = (a: number, b: number, c: number): string =>
      memo.of(a, b, c, () => {
        if (c !== 0) of(a, b, 0);
        made.push(`${a},${b},${c}`);
        return `${a},${b},${c}`;
      });
    expect(keys.map((key) => of(...key))).toEqual(keys.map(String));
    expect(made).toEqual([...new Set(made)]);
  },
);
