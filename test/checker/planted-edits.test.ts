/** Each small edit of the checker makes it prove a wrong protocol, which `check.test.ts` then reports. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import type { check } from '../../checker/check.ts';
import { WRONG_PROTOCOLS } from './small-protocols.ts';

const EDITS: readonly (readonly [name: string, file: string, before: string, after: string])[] = [
  [
    'no party crashes',
    'steps',
    "choices.push(reactToType(model, copy(fault, { up: false, timers: [], access: null }), 'CRASH'));",
    '',
  ],
  ['a crash keeps the timers', 'steps', 'up: false, timers: [],', 'up: false,'],
  ['no party restarts', 'steps', "reactToType(model, restarting, 'RESTART')", '[]'],
  ['no timer fires', 'steps', 'for (const timer of party.timers)', 'for (const timer of [])'],
  ['the log always answers', 'steps', 'const noAnswer = close(', 'const noAnswer = true ? [] : close('],
  ['a refusal always has its value', 'steps', 'const mayLackValue = ', 'const mayLackValue = false && '],
  ['no write is late', 'steps', "party.machine === 'head' ? store.writes", 'false ? store.writes'],
  ['no child is impatient', 'steps', "['IMPATIENT', ", '['],
  ['the coordinator is always honest', 'steps', "offer(fault, rogueEvents(model, 'head'));", ''],
  ['no fold holds', 'steps', 'for (const fold of model.folds)', 'for (const fold of [])'],
  ['silence is always a fault', 'steps', '!silenceIsFair', 'true'],
  ['a timer goes unnoticed', 'steps', 'noteTimeout(fired);', ''],
  ['legs take no step', 'safety', 'head.up ? this.stepsOfLeg(leg) : []', '[]'],
  ['the operator takes no step', 'safety', 'this.stepsOf(operator, store)', '[]'],
  ['other children take no step', 'safety', 'for (const next of shared.afterChildSteps)', 'for (const next of [])'],
  ['a fold never finds some child', 'safety', '!someChildHas(tags)', 'true'],
  ['a post needs no decision', 'monitors', "shared.decision !== 'COMMIT' || ", ''],
  ['a duty is never renewed', 'closure', '!settled.has(owed) && ', ''],
  ['the head is owed after a promise', 'closure', ' && !child.memory?.everPromised', ''],
  ['A7 is always assumed', 'closure', "!features.includes('no A7') && ", ''],
];

async function editedCheck(file: string, before: string, after: string): Promise<typeof check> {
  const source = readFileSync(`checker/${file}.ts`, 'utf8');
  expect(source).toContain(before);
  const contents = source.replace(before, after);
  const { outputFiles } = await build({
    entryPoints: ['checker/check.ts'],
    bundle: true,
    write: false,
    format: 'cjs',
    platform: 'node',
    logLevel: 'error',
    plugins: [
      {
        name: 'edit',
        setup: ({ onLoad }) => onLoad({ filter: new RegExp(`/${file}\\.ts$`) }, () => ({ contents, loader: 'ts' })),
      },
    ],
  });
  const module = { exports: {} as { check: typeof check } };
  new Function('module', 'require', outputFiles[0]?.text ?? '')(module, createRequire(import.meta.url));
  return module.exports.check;
}

test.each(EDITS)('%s', async (_, file, before, after) => {
  const edited = await editedCheck(file, before, after);
  const wronglyProved = Object.values(WRONG_PROTOCOLS).filter((each) => edited(each.file).claims[each.claim].proved);
  expect(wronglyProved).not.toEqual([]);
});
