import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sample } from '../../level.ts';
import { digestsOf } from './charts.ts';

const released: Record<string, string> = JSON.parse(readFileSync(new URL('charts.json', import.meta.url), 'utf8'));
const names = Object.keys(released);
const { chart, behaviour } = await digestsOf(
  (file) => import(/* @vite-ignore */ `${import.meta.dirname}/../../../model/${file}.ts`),
);

test('the assembled charts are those of the release, in the same order', () => {
  expect(names).toHaveLength(238);
  expect(names.filter((name) => !released[name]?.startsWith(chart(name)))).toEqual([]);
});

test('their guards and actions do the same', () => {
  const chosen = new Set([...names.filter((name) => !name.includes(';')), ...sample(names, 15)]);
  expect([...chosen].filter((name) => !released[name]?.endsWith(behaviour(name)))).toEqual([]);
});
