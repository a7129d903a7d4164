import { setImmediate as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ReadWriteLock } from '../../../conformance/io/read-write-lock.ts';

test('exclusive work begins when all earlier work has ended, one after the other', async () => {
  const lock = new ReadWriteLock();
  const events: string[] = [];
  const work = (name: string, pauses: number) => async () => {
    events.push(`${name} begins`);
    for (let count = 0; count < pauses; count++) await pause();
    events.push(`${name} ends`);
  };
  await Promise.all([
    lock.shared(work('long', 9)),
    lock.shared(work('first', 1)).then(() => lock.exclusive(work('first alone', 3))),
    lock.shared(work('second', 2)).then(() => lock.exclusive(work('second alone', 1))),
  ]);
  expect(events).toEqual([
    ...['long begins', 'first begins', 'second begins', 'first ends', 'second ends', 'long ends'],
    ...['first alone begins', 'first alone ends', 'second alone begins', 'second alone ends'],
  ]);
  expect(lock.isFree).toBe(true);
});

test('work that fails releases the lock', async () => {
  const lock = new ReadWriteLock();
  const failing = lock.shared(() => Promise.reject(new Error('no')));
  const waiting = lock.exclusive(() => Promise.resolve('done'));
  await expect(failing).rejects.toThrow('no');
  expect(await waiting).toBe('done');
});

test('no new shared work begins while exclusive work waits or runs', async () => {
  const lock = new ReadWriteLock();
  const ended: string[] = [];
  const work = async (name: string) => {
    await pause();
    ended.push(name);
  };
  const job = async (name: string) => {
    for (const count of [1, 2]) await lock.shared(() => work(`${name} ${count}`));
  };
  await Promise.all([job('a'), job('b'), lock.exclusive(() => pause().then(() => work('alone')))]);
  expect(ended).toEqual(['a 1', 'b 1', 'alone', 'a 2', 'b 2']);
});
