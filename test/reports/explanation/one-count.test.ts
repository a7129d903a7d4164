/** Terminal, page, JUnit and CTRF give one count, one order and one numbering of steps for the same run of a real suite. */
import { beforeAll, expect, test } from 'vitest';
import { formatted, NO_COLOURS, type RunFormat } from '../../../reports/index.ts';
import { runConformance } from '../../../runs/library/conformance.ts';
import { readCtrf, readJunit } from '../formats/readers.ts';
import { ASSETS } from '../html/assets.ts';
import { textOf } from '../html/timelines.ts';
import { parseXml } from '../xml.ts';

const CASES = ['good-handle-is-prepared', 'timer-log-empty', 'cas-lost-to-abort', 'handle-has-expired'];
const means = { paint: NO_COLOURS, clauseText: () => undefined, clausesOf: () => [], meaningOf: () => undefined };

let terminal = '';
let as: (format: RunFormat) => string;
beforeAll(async () => {
  const { text, record } = await runConformance('sink', 'builtin:reference+takesALostCasForCommit+checksNoExpiry', {
    cases: CASES,
  });
  if (record === null) throw new Error(text);
  terminal = text;
  as = (format) => formatted(format, record, null, { ...means, pageAssets: () => ASSETS });
});

test('the count is the same everywhere', () => {
  for (const text of [terminal, as('text')]) expect(text.split('\n').at(-1)).toBe('violated: 2 failed, 2 passed (4)');
  expect(textOf(/<div class="tally">.*?<\/ul>/s.exec(as('html'))?.[0] ?? '')).toBe('2 failed 2 passed');
  expect(as('markdown')).toContain('violated: 2 failed, 2 passed (4)');
  expect(parseXml(as('junit')).attributes).toMatchObject({ tests: '4', failures: '2', errors: '0' });
  for (const read of [readJunit(as('junit')), readCtrf(as('ctrf'))])
    expect(read).toMatchObject({ violated: 2, passed: 2, unjudged: 0 });
});

test('the verdict on a clause is no test of its own, and stays in JUnit and CTRF', () => {
  expect(as('junit')).toContain('<property name="clause CEF-TIM-06" value="violated"/>');
  expect(JSON.parse(as('ctrf')).results.extra.clauses).toContainEqual({
    name: 'CEF-TIM-06',
    required: true,
    verdict: 'violated',
  });
});

test('harms and steps have the same order and the same numbers everywhere', () => {
  const harmsIn = (text: string) => [...text.matchAll(/^FAIL {2}(.*?)(?: {2}\(.*)?$/gm)].map(([, harm]) => harm);
  const stepsIn = (text: string) =>
    [...text.matchAll(/^(?:>|&gt;| ) +(\d+) {2}(.*)$/gm)].map(([, n, step]) => `${n} ${step}`);
  const causes = as('html').match(/<section class="cause".*?<\/ol>/gs) ?? [];
  const page = {
    harms: causes.map((each) => textOf(/<h2>(.*?)<span class="label">/s.exec(each)?.[1] ?? '')),
    steps: causes.flatMap((each) => each.match(/<li>.*?<\/li>/gs)?.map(textOf) ?? []),
  };
  expect(page.harms).toHaveLength(2);
  expect(page.steps.length).toBeGreaterThan(3);
  for (const text of [terminal, as('junit')]) expect({ harms: harmsIn(text), steps: stepsIn(text) }).toEqual(page);
});

test('two posts are shown with their amounts and their different keys', async () => {
  const { text } = await runConformance('sink', 'builtin:reference+takesANewKeyPerAttempt', {
    cases: ['post-reply-lost'],
  });
  const keys = [...text.matchAll(/^> +\d+ .* POSTS.*, 100\.00 EUR, key (.*)$/gm)].map(([, key]) => key);
  expect(new Set(keys).size).toBe(2);
});
