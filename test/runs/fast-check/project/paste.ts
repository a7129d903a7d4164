/** Prints a test file in which the counterexample of each wrong property, as fast-check prints it, is pasted into `examples`. */
import { failureOf, properties } from './wrong.ts';

const tests: string[] = [];
for (const name of ['model', 'tapes', 'adapter'] as const) {
  const report = await failureOf(properties[name] as typeof properties.model, { seed: 1, numRuns: 2_000 });
  if (!/Shrunk [1-9]/.test(report)) throw new Error(`the counterexample of the ${name} was not shrunk: ${report}`);
  /** A tape is printed as its steps, and goes into `examples` by `of`. */
  if (name === 'tapes') continue;
  tests.push(`
test('the counterexample of the ${name} fails at once', { timeout: 120_000 }, async () => {
  expect(await failureOf(properties.${name}, { numRuns: 1, examples: [${/^Counterexample: (.*)$/m.exec(report)?.[1]}] })).toContain('POSTS');
});`);
}

process.stdout.write(`import { expect, test } from 'vitest';
import { failureOf, properties } from './wrong.ts';
${tests.join('\n')}
`);
