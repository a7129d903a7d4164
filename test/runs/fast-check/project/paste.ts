/** Prints a test file in which the counterexample of each wrong property, as fast-check prints it, is pasted into `examples`. */
import fc from 'fast-check';
import { adapter, model } from './wrong.ts';

const search = { seed: 1, numRuns: 2_000 };
const reports = {
  model: fc.defaultReportMessage(fc.check(model, search)),
  adapter: fc.defaultReportMessage(await fc.check(adapter, search)),
};

const tests = Object.entries(reports).map(([name, report]) => {
  const printed = /^Counterexample: (.*)$/m.exec(String(report))?.[1];
  return `
test('the counterexample of the ${name} fails at once', { timeout: 120_000 }, async () => {
  const { errorInstance } = await fc.check(${name}, { numRuns: 1, examples: [${printed}] });
  expect(String(errorInstance)).toContain('POSTS');
});`;
});

process.stdout.write(`import fc from 'fast-check';
import { expect, test } from 'vitest';
import { adapter, model } from './wrong.ts';
${tests.join('\n')}
`);
