/** Some work waits until nothing else runs. */
import { expect, test } from 'vitest';
import { Turns } from '../../../conformance/harness/runner/turns.ts';

const pause = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('work that wants to be alone begins when all other work has ended or waits too, one after the other', async () => {
  const turns = new Turns();
  const said: string[] = [];
  const work = async (name: string, pauses: number) => {
    said.push(`${name} begins`);
    for (let count = 0; count < pauses; count++) await pause();
    said.push(`${name} ends`);
  };
  await Promise.all([
    turns.beside(() => work('long', 9)),
    turns.beside(async () => {
      await work('first', 1);
      await turns.alone(() => work('first alone', 3));
    }),
    turns.beside(async () => {
      await work('second', 2);
      await turns.alone(() => work('second alone', 1));
    }),
  ]);
  expect(said.slice(said.indexOf('long ends'))).toEqual([
    'long ends',
    'first alone begins',
    'first alone ends',
    'second alone begins',
    'second alone ends',
  ]);
});

test('work that is alone from the start does not wait, and what fails makes room', async () => {
  const turns = new Turns();
  expect(await turns.beside(() => turns.alone(() => Promise.resolve('done')))).toBe('done');
  const failing = turns.beside(() => Promise.reject(new Error('no')));
  const waiting = turns.beside(() => turns.alone(() => Promise.resolve('done')));
  await expect(failing).rejects.toThrow('no');
  expect(await waiting).toBe('done');
});

test('no new work begins while some waits to be alone, or is alone', async () => {
  const turns = new Turns();
  const said: string[] = [];
  const work = async (name: string) => {
    await pause();
    said.push(name);
  };
  const job = async (name: string) => {
    for (const count of [1, 2]) await turns.beside(() => work(`${name} ${count}`));
  };
  await Promise.all([job('a'), job('b'), turns.beside(() => turns.alone(() => pause().then(() => work('alone'))))]);
  expect(said).toEqual(['a 1', 'b 1', 'alone', 'a 2', 'b 2']);
});
