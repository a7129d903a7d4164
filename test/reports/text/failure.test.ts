import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { FailureSummary } from '../../../properties/results/result.ts';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { evidenceOfFailure } from '../../../reports/evidence.ts';
import { explain } from '../../../reports/explanation/index.ts';
import { explanationLines } from '../../../reports/text/failure.ts';
import { anyFailure } from '../arbitraries.ts';
import { FAILURE, SHORT_FAILURE } from '../sample.ts';

const golden = (name: string) => `../../golden/reports/${name}.txt`;
const linesOf = (failure: FailureSummary, isVerbose = false) =>
  explanationLines(explain(evidenceOfFailure(failure)), NO_COLOURS, isVerbose);

describe('a failure', () => {
  test('shows the samples', async () => {
    await expect(`${linesOf(FAILURE).join('\n')}\n`).toMatchFileSnapshot(golden('failure'));
    await expect(`${linesOf(SHORT_FAILURE).join('\n')}\n`).toMatchFileSnapshot(golden('failure-short'));
  });

  test.prop([anyFailure], { numRuns: 300 })('gets no line break from what is in it', (failure) => {
    expect(linesOf(failure).filter((line) => /[\n\r\u0085\u2028\u2029]/.test(line))).toEqual([]);
  });

  test.prop([fc.integer({ min: 0, max: 500 })], { numRuns: 30 })(
    'takes at most 30 lines, accounts for every step, keeps the last, and shows all under --verbose',
    (length) => {
      const schedule = Array.from({ length }, (_, index) => ({ text: `step ${index + 1}.`, from: 'pay', to: null }));
      const seen = schedule.map((_, index) => `observation ${index}`);
      const lines = linesOf({ ...FAILURE, schedule, seen });
      const stepsIn = (text: readonly string[]) => text.join('\n').match(/step \d+\./g) ?? [];
      const missing = Number(/--verbose shows (\d+) more step/.exec(lines.join('\n'))?.[1] ?? 0);
      expect(lines.length).toBeLessThanOrEqual(30);
      expect(stepsIn(lines).length + missing).toBe(length);
      expect(stepsIn(lines).at(-1)).toBe(schedule.at(-1)?.text);
      expect(stepsIn(linesOf({ ...FAILURE, schedule }, true))).toEqual(schedule.map(({ text }) => text));
    },
  );

  test('wraps a long rule, step or observation and cuts nothing; the command stays on one line', () => {
    const [rule = '', step = '', saw = ''] = ['rule', 'step', 'seen'].map((word) => `${`${word} `.repeat(100)}end.`);
    const replay = `finality replay ${'x '.repeat(250)}y`;
    const lines = linesOf({ ...FAILURE, seen: [saw], schedule: [{ text: step, from: 'pay', to: null }], rule, replay });
    for (const text of [rule, step, saw]) expect(lines.join(' ').replace(/ +/g, ' ')).toContain(text);
    expect(lines.filter((line) => line.length > 120)).toEqual([`  Replay  ${replay}`]);
  });
});
