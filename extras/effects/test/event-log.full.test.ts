/** A service whose commit and abort are both posted to /events. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { testEffects } from '../../../extras/effects/library/test-effects.ts';

const FILE = new URL('event-log/events.effects.yaml', import.meta.url);
afterEach(() => vi.unstubAllEnvs());

test('in version 1 only one of them may succeed, and the failure says what a webhook needs', async () => {
  const tested = () => testEffects(FILE, { depth: 1, yesSandbox: true });
  expect((await tested()).exitCode).toBe(0);
  vi.stubEnv('BOTH', '1');
  const { exitCode, result, schedules } = await tested();
  expect(exitCode).toBe(1);
  expect(JSON.stringify(schedules)).toContain('EFFECT-EXCLUSIVE');
  expect(JSON.stringify(result)).toContain('give the abort \\"event\\": true');
});

test.each([
  ['version: 1', 'version: 2'],
  ['/events', '/webhook'],
  ['/events', '/hooks/events'],
  ['abort: {', 'abort: { event: true,'],
])('with "%s" as "%s" the abort is an event', (from, to) => {
  const spec = readSpec(parse(readFileSync(FILE, 'utf8').replaceAll(from, to)));
  expect(spec.ok && spec.value.effects[0]?.routes).toContainEqual(
    expect.objectContaining({ verb: 'abort', event: true }),
  );
});
