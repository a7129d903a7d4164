/** An effects file or system file whose run is red stays red if one use of a name in it is renamed to a name that it lacks. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type EffectsOptions, testEffects } from '../../../extras/effects/library/test-effects.ts';
import { fileOf, only, tester } from '../../../extras/effects/test/tested.ts';
import { demoFile } from '../../../extras/production/test/conformance/system/systems.ts';
import { runConformance } from '../../../runs/library/conformance.ts';
import { codeOf } from '../../../test/renamed/code.ts';
import { expectNoneGreen, renamedTexts } from '../../../test/renamed/renaming.ts';
import { sizeOf } from '../../../test/search.ts';

const { written } = tester();

const MUTANTS = [
  ['checkout', 'newKey', 'reply-lost'],
  ['checkout', 'chargesWithoutSeat', 'refused'],
] as const;

test.each(MUTANTS)('the program %s with %s never turns green', async (program, MUTANT, fault) => {
  const { cwd, ...file } = fileOf(program);
  /** These choose the program and its fault, so they are not renamed. */
  const fixed = { cwd, env: { MUTANT }, ...only(fault) };
  const options: EffectsOptions = { depth: 1, failFast: true, jobs: 1, yesSandbox: true };
  const played = (text: string) => codeOf(testEffects(written({ ...JSON.parse(text), ...fixed }), options));
  const text = JSON.stringify(file, null, 1);
  expect(await played(text)).toBe(1);
  const all = renamedTexts(text, /\b(?!true\b)[A-Za-z][\w-]*/g);
  await expectNoneGreen(all, sizeOf({ sample: 6, whole: 40 }), async (each) => (await played(each.text)) === 0);
});

test('a system whose hotel releases on a timer never turns green', async () => {
  const { $schema: _, ...file } = JSON.parse(readFileSync(demoFile('node'), 'utf8'));
  file.sinks.hotel.run += ' --release-on-timer';
  const cases = ['coordinator-dies-after-commit'];
  const played = (text: string) => codeOf(runConformance('system', written(text, 'renamed.system.json'), { cases }));
  const text = JSON.stringify(file, null, 1);
  expect(await played(text)).toBe(1);
  /** Keys, placeholders, built-in programs and the names of sinks. The other words are the programs' own. */
  const all = renamedTexts(text, /(?<=[{"]|builtin:|\{\w+\.|--sink )[A-Za-z][\w-]*(?=":|[}.=])|(?<=builtin:)[\w-]+/g);
  await expectNoneGreen(all, sizeOf({ sample: 2, whole: 20 }), async (each) => (await played(each.text)) === 0);
});
