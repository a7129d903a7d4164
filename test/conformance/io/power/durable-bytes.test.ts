import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  BLOCK,
  differingBytes,
  fullySyncedState,
  type RandomPick,
  tornContent,
  withSyncedRange,
} from '../../../../conformance/io/power/durable-bytes.ts';

const [OLD, NEW] = [1, 2];
const size = fc.integer({ min: 0, max: 4 * BLOCK });
const picks = fc.iterator(fc.nat(), { minLength: Infinity }).map(
  (stream): RandomPick =>
    (count) =>
      (stream.next().value as number) % count,
);

test('of an append, a prefix remains behind all that was synced', async () => {
  await fc.assert(
    fc.property(size, size, picks, (before, appended, pick) => {
      const durable = Buffer.alloc(before, OLD);
      const live = Buffer.concat([durable, Buffer.alloc(appended, NEW)]);
      const left = tornContent(fullySyncedState(durable), live, pick);
      return left.length >= before && left.equals(live.subarray(0, left.length));
    }),
  );
});

test('each block that was overwritten is wholly old or wholly new', async () => {
  await fc.assert(
    fc.property(size, size, size, picks, (length, from, count, pick) => {
      const durable = Buffer.alloc(length, OLD);
      const live = Buffer.from(durable).fill(NEW, Math.min(from, length), Math.min(from + count, length));
      const left = tornContent(fullySyncedState(durable), live, pick);
      expect(left.length).toBe(length);
      for (let at = 0; at < length; at += BLOCK) {
        const blockOf = (content: Buffer) => content.subarray(at, at + BLOCK);
        expect([durable, live].some((each) => blockOf(each).equals(blockOf(left)))).toBe(true);
      }
    }),
  );
});

test('a file that was truncated and written again is the old one, or a prefix of the new one', async () => {
  await fc.assert(
    fc.property(size, size, picks, (before, after, pick) => {
      const [durable, live] = [Buffer.alloc(before, OLD), Buffer.alloc(after, NEW)];
      const left = tornContent({ durable, leastSize: 0, isExtended: false }, live, pick);
      return left.equals(durable) || left.equals(live.subarray(0, left.length));
    }),
  );
});

test('a later block can reach the disk without an earlier one', () => {
  const choices = [0, 0, 0, 1];
  const left = tornContent(
    fullySyncedState(Buffer.alloc(2 * BLOCK, OLD)),
    Buffer.alloc(2 * BLOCK, NEW),
    () => choices.shift() ?? 0,
  );
  expect([left[0], left[BLOCK]]).toEqual([OLD, NEW]);
});

test('a synchronous write makes its own bytes durable, and no others', () => {
  expect(String(withSyncedRange(fullySyncedState(Buffer.from('aaaa')), 4, 1, Buffer.from('bb')).durable)).toBe('abba');
  expect(String(withSyncedRange(fullySyncedState(Buffer.from('aa')), 5, 4, Buffer.from('b')).durable)).toBe('aa\0\0b');
});

test('bytes differ if they are changed, missing or too many', () => {
  const count = (live: string, left: string) => differingBytes(Buffer.from(live), Buffer.from(left));
  expect([count('abc', 'abc'), count('abc', 'axc'), count('abc', 'a'), count('a', 'xbc')]).toEqual([0, 1, 2, 3]);
});
