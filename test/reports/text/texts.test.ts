import { describe, expect, test } from 'vitest';
import type { ReplayResult } from '../../../properties/results/result.ts';
import { NO_COLOURS, type TextColours } from '../../../reports/colours.ts';
import { campaignText } from '../../../reports/text/campaign.ts';
import { lintText } from '../../../reports/text/lint.ts';
import { mainText } from '../../../reports/text/main.ts';
import { mutantLines } from '../../../reports/text/mutants.ts';
import { replayText } from '../../../reports/text/replay.ts';
import { traceText } from '../../../reports/text/trace.ts';
import { CAMPAIGN, MAIN, MUTANTS, REFUSED, REPLAY, TRACE } from '../sample.ts';

const golden = (name: string) => `../../golden/reports/${name}.txt`;
const FIXED: ReplayResult = { ...REPLAY, verdict: 'FIXED', steps: null, seen: [], schedule: [], alsoViolated: [] };
const DIVERGED: ReplayResult = {
  ...FIXED,
  verdict: 'DIVERGED',
  diverged: { step: 4, expected: 'pay: prepare at 120 ms', got: 'book: prepare at 120 ms' },
};
const [FIRST] = TRACE.composites;

describe('texts', () => {
  test.each([
    ['main', mainText(MAIN, NO_COLOURS)],
    ['campaign', campaignText(CAMPAIGN, NO_COLOURS)],
    ['mutants', mutantLines(MUTANTS, NO_COLOURS).join('\n')],
    ['lint', lintText(REFUSED, NO_COLOURS)],
    ['trace', traceText(TRACE, NO_COLOURS)],
    ['trace-one', traceText({ ...TRACE, composites: FIRST === undefined ? [] : [FIRST] }, NO_COLOURS)],
    ['replay', replayText(REPLAY, NO_COLOURS, false)],
    ['replay-full', replayText(REPLAY, NO_COLOURS, true)],
    ['replay-fixed', replayText(FIXED, NO_COLOURS, false)],
    ['replay-diverged', replayText(DIVERGED, NO_COLOURS, false)],
  ])('show the sample of %s', async (name, text) => {
    await expect(`${text}\n`).toMatchFileSnapshot(golden(name));
  });

  test('say the same with colours', () => {
    const coloured = (code: number) => (text: string) => `⟨${code}⟩${text}⟨end⟩`;
    const paint: TextColours = {
      bold: coloured(1),
      dim: coloured(2),
      red: coloured(31),
      green: coloured(32),
      yellow: coloured(33),
      cyan: coloured(36),
    };
    const plain = (text: string) => text.replaceAll(/⟨\d+⟩|⟨end⟩/g, '');
    expect(plain(mainText(MAIN, paint))).toBe(mainText(MAIN, NO_COLOURS));
    expect(mainText(MAIN, paint)).not.toBe(mainText(MAIN, NO_COLOURS));
    expect(plain(traceText(TRACE, paint))).toBe(traceText(TRACE, NO_COLOURS));
    expect(plain(replayText(REPLAY, paint, true))).toBe(replayText(REPLAY, NO_COLOURS, true));
  });

  test('always print the seed', () => {
    expect(campaignText({ ...CAMPAIGN, seed: 'a seed' }, NO_COLOURS)).toContain('a seed');
    expect(mainText({ ...MAIN, campaign: { ...CAMPAIGN, seed: 'a seed' } }, NO_COLOURS)).toContain('a seed');
  });
});
