import { expect, test } from 'vitest';
import type { CheckupStep } from '../../../properties/results/result.ts';
import { NO_COLOURS } from '../../../reports/colours.ts';
import { checkupText, statusAfterCheckup } from '../../../reports/text/checkup.ts';

const WORKS: CheckupStep = { step: 'initialize', ok: true, saw: 'Redis 7', fix: null };
const RISKY: CheckupStep = { step: 'appendonly', ok: false, saw: 'no', fix: 'set appendonly yes', isJudged: true };
const SILENT: CheckupStep = { step: 'log.read', ok: false, saw: 'no answer', fix: null };

test.each([
  [[WORKS], 'well', 'it can be tested: finality test log'],
  [[WORKS, RISKY], 'fails', 'it can be tested, and what is BAD above fails there too: finality test log'],
  [[WORKS, RISKY, SILENT], 'unusable', 'it cannot be tested yet'],
  [[], 'unusable', 'it cannot be tested yet'],
] as const)('after the steps %j a target is %s: %s', (steps, standing, words) => {
  const result = { target: 'redis:redis://localhost', role: 'log', steps, oddities: [] };
  expect(statusAfterCheckup(result)).toBe(standing);
  expect(checkupText(result, NO_COLOURS, 'finality test log').split('\n').at(-1)).toBe(words);
});
