import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checksOfRun, RunReader } from '../../../../reports/run/index.ts';
import { withMarks } from '../../../../reports/run/migrations/unmarked-timelines.ts';

function checksOf(record: string) {
  const reader = new RunReader();
  const text = readFileSync(new URL(`../../../released/${record}.events.ndjson`, import.meta.url), 'utf8');
  for (const line of text.trimEnd().split('\n')) reader.read(JSON.parse(line));
  const read = reader.end();
  return read.ok ? checksOfRun(read.value) : expect.unreachable(record);
}
const eventsOf = (record: string) =>
  checksOf(record).flatMap(({ shows }) => shows.flatMap(({ timeline }) => timeline?.events ?? []));

test('the record of an earlier release keeps its lost replies and its calls to the provider', () => {
  const lost = eventsOf('17cb4506/stored/records/effects-broken').filter(({ reply }) => reply === 'lost');
  expect(lost.length).toBeGreaterThan(0);
  const posts = eventsOf('9d641e7/stored/records/sink-broken').filter(({ providerCall }) => providerCall === 'post');
  expect(posts.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^POSTS/));
});

test('the words of a later release decide nothing', () => {
  const [check] = checksOf('9d641e7/stored/records/sink-broken');
  expect(check && withMarks(check, '0.3.0')).toBe(check);
});
