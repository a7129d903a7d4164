/** Each format shows a failure of hooks at its line of code. */
import { expect, test } from 'vitest';
import type { ConformanceResult } from '../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../properties/results/timeline.ts';
import { conformanceChecks } from '../../reports/conformance-checks.ts';
import { causesOf } from '../../reports/explanation/index.ts';
import { annotations } from '../../reports/formats/annotations.ts';
import { sarif } from '../../reports/formats/sarif.ts';
import { explanationHtml } from '../../reports/html/page/explanation.ts';
import { failureMessage } from '../../reports/text/test-failure.ts';
import { runOf, SINK } from './formats/runs.ts';

const statement = (call: number, line: number, text: string): Omit<TimelineEvent, 'seq' | 'at'> => ({
  party: 0,
  with: 1,
  kind: 'message',
  call,
  sender: `post(key-${call + 1})`,
  source: { file: 'src/pay.ts', line },
  text,
});

function resultWith(file: string, calls: readonly number[] = [0, 1, 0]): ConformanceResult {
  const events = calls.map((call, seq) => ({ seq, at: seq, ...statement(call, 9 + seq, `SELECT <${seq}>`) }));
  const timeline: Timeline = {
    clock: 'steps',
    parties: ['post', 'store'].map((name) => ({ name, role: name })),
    properties: [],
    events,
    omitted: 0,
    witnesses: [2],
    charts: [],
    calls: ['post(key-1)', 'post(key-2)'],
    codeFrame: { file, line: 11, firstLine: 10, lines: ['  if (a < b) {', '    pay();', '  }'] },
  };
  const reason = { rule: 'HOOK-POST', code: 'hooks/wrong-balance', facts: { hook: 'post' }, events: [0, 1, 2] };
  const failed = [{ clause: 'HOOK-POST', saw: 'a wrong balance' }];
  const ofCase = { id: 'hooks-plain', title: '', hint: '', kept: [], violated: [], schedule: [] };
  const cases = [{ ...ofCase, verdict: { verdict: 'failed' }, failed, reasons: [reason], timeline }] as const;
  return { ...SINK, role: 'hooks', clauses: [], cases, random: null };
}

const runWith = (file: string) => runOf({ kind: 'conformance', result: resultWith(file) }, 'hooks.ts');

test('the text has the statements in columns, and the code frame', () => {
  expect(failureMessage(resultWith('src/pay.ts')).split('\n').slice(1, 8)).toEqual([
    '  1  post(key-1)  src/pay.ts:9   SELECT <0>',
    '  2  post(key-2)  src/pay.ts:10  SELECT <1>',
    '> 3  post(key-1)  src/pay.ts:11  SELECT <2>',
    '  Code    src/pay.ts:11',
    '            10 | if (a < b) {',
    '          > 11 |   pay();',
    '            12 | }',
  ]);
});

test('the annotation and the result of SARIF are at that line', () => {
  expect(annotations(runWith('src/pay.ts'))).toContain('::error file=src/pay.ts,line=11,title=');
  expect(JSON.parse(sarif(runWith('src/pay.ts'), () => undefined)).runs[0].results[0].locations).toEqual([
    { physicalLocation: { artifactLocation: { uri: 'src/pay.ts' }, region: { startLine: 11 } } },
  ]);
});

test('a line outside the project is no location', () => {
  expect(annotations(runWith('../pay.ts'))).not.toContain('line=');
  expect(sarif(runWith('../pay.ts'), () => undefined)).toContain('"startLine": 1\n');
});

function pageOf(calls: readonly number[]): string {
  const [cause] = causesOf(conformanceChecks(resultWith('src/pay.ts', calls)));
  const { explanation, evidence } = cause?.example ?? expect.unreachable();
  return explanationHtml(explanation, evidence.timeline).markup;
}

test('the page gives concurrent calls a column each, and escapes the code', () => {
  const page = pageOf([0, 1, 0]);
  const columns = page
    .split('<tr')
    .slice(1)
    .map((row) => Number(row.includes('</th><td></td>')));
  expect(columns).toEqual([0, 1, 0]);
  expect(page).toContain('10 | if (a &lt; b) {\n');
  expect(page).not.toContain('<0>');
});

test('calls that follow each other stay a list', () => {
  expect(pageOf([0, 0, 1])).not.toContain('<table');
});
