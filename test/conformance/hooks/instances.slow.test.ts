/** Hooks in JavaScript: what a kill takes, their names, their exceptions, and who is blamed. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type CreateHooks, failureMessage, type HookFields, runConformance } from '../../../index.ts';
import { harmOf, pattern } from '../../sentences.ts';
import { cards, cardsOn, leavesNoMark } from './gift-cards.ts';
import { blamedIn, inFolder, PROGRAMS, testModule } from './run.ts';

const PLAIN = { cases: ['hooks-plain'] };
const RESTARTS = { cases: ['hooks-restarts'] };
const CARDS = JSON.stringify(join(PROGRAMS, '../gift-cards.ts'));

describe.concurrent('a module', () => {
  test('loses the variables of the files that it imports', async () => {
    const { exitCode, result } = await testModule(`export { createHooks } from ${CARDS};`, {
      cases: [...PLAIN.cases, ...RESTARTS.cases],
    });
    expect([exitCode, result.cases.map(({ verdict }) => verdict.verdict)]).toEqual([1, ['passed', 'failed']]);
  });

  test('may print, and has its exception as the headline, with its line', async () => {
    const { text, logs } = await testModule(
      `import { cards } from ${CARDS};
      console.log('starting');
      export const createHooks = cards(() => ({ post() { throw new Error('no such table: hold'); } }));`,
      PLAIN,
    );
    const exception = /"no such table: hold"\s+at\s+\S*hooks\.ts:4:\d+/;
    expect(text).toMatch(pattern`^FAIL {2}${harmOf('hooks/throws', { hook: 'post', exception })}`);
    expect(text).not.toContain('200');
    expect(text.match(/post throws for/g)).toHaveLength(1);
    expect(logs[0]?.log).toContain('starting');
  });

  test.each([
    ['export const other = 1;', /exports no function createHooks/],
    ["throw new Error('no URL');", /it threw "no URL" at \S*hooks\.ts:2:/],
    ['process.exit(7);', /exited with code 7/],
    ['export const createHooks = () => ({ post() {}, look_up() {} });', /no hook lookup: return the functions/],
    ['export const createHooks = () => ({ post() {}, lookup() {} });', /say "hooks:post-only:"/],
  ])('is unusable: %s', async (module, message) => {
    const { exitCode, result } = await testModule(module, PLAIN);
    expect([exitCode, failureMessage(result)]).toEqual([3, expect.stringMatching(message)]);
  });
});

describe('a function', () => {
  test('is closed before each restart and at the end, and its pass says what survives', async () => {
    const [events, create] = [[] as string[], cards()];
    const counted: CreateHooks = async (setting) => {
      events.push('open');
      return { ...(await create(setting)), close: () => new Promise(setImmediate).then(() => events.push('close')) };
    };
    const { ok, text } = await runConformance('hooks', counted, RESTARTS);
    const restarts = ['held', 'posted', 'released'].length * ['reserve', 'post', 'release'].length;
    const startsAndEnds = Array(1 + restarts).fill('open close');
    expect([ok, events.join(' ')]).toEqual([true, startsAndEnds.join(' ')]);
    expect(text).toMatch(/Not tested .*state outside the instance survives a kill.*hooks:module:FILE/s);
  });

  test('is told its role if it is given as a sink', async () => {
    const { result } = await runConformance('sink', cards(), { cases: ['timer-log-empty'] });
    expect(failureMessage(result)).toContain("test it in the role 'hooks'");
  });

  test('fails with the steps of one key, and its schedule fails again as a value', async () => {
    const { result, schedules } = await runConformance('hooks', cards(leavesNoMark), {
      searchOnly: true,
      runs: 8,
      seed: 1,
    });
    const steps =
      failureMessage(result)
        .match(/^[> ] +\d+ .*/gm)
        ?.join('\n') ?? '';
    expect(steps).toMatch(/still on its way.*release answers done.*reserve answers done.*post answers done/s);
    expect(new Set(steps.match(/key-\d+/g)).size).toBe(1);
    const [named = expect.unreachable()] = schedules;
    for (const schedule of [named, named.schedule]) {
      expect((await runConformance('hooks', cards(leavesNoMark), { schedule })).exitCode).toBe(1);
      expect((await runConformance('hooks', cards(), { schedule })).exitCode).toBe(0);
    }
    const misspelt = { ...named.schedule, steps: [{ at: 'key-1 post#1', fault: 'lost' }] };
    await expect(runConformance('hooks', cards(), { schedule: misspelt })).rejects.toThrow('/steps/0/fault');
  });
});

describe('a post that relies on never getting a released key', () => {
  test.each([
    ['any key', () => true],
    ['any key that has a row', (books: Map<string, string>, key: string) => books.has(key)],
  ])('and posts %s gets no hook blamed, and the other cases run', async (_, accepts) => {
    const trusting = cards((books) => ({
      post: ({ key }: HookFields) => (accepts(books, key) && books.set(key, 'posted') ? 'done' : 'refused'),
    }));
    const { exitCode, result } = await runConformance('hooks', trusting, { cases: ['hooks-plain', 'hooks-alike'] });
    expect([exitCode, blamedIn(result), result.cases[1]?.verdict.verdict]).toEqual([2, [], 'passed']);
    expect(failureMessage(result)).toContain('Let post answer refused');
  });

  test('is named beside release where nothing tells them apart', async () => {
    const { result } = await runConformance(
      'hooks',
      cards(() => ({ release: () => 'done' })),
      PLAIN,
    );
    expect(failureMessage(result)).toMatch(pattern`^${harmOf('hooks/posted-after-release', { hook: 'release' })}`);
  });
});

test('a module may import by the aliases of its tsconfig.json', () =>
  inFolder(async (folder) => {
    writeFileSync(join(folder, 'tsconfig.json'), '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }');
    writeFileSync(join(folder, 'cards.ts'), `export { createHooks } from ${CARDS};`);
    writeFileSync(join(folder, 'hooks.ts'), "export { createHooks } from '@/cards';");
    const { ok, text } = await runConformance('hooks', `hooks:module:${join(folder, 'hooks.ts')}`, PLAIN);
    expect(ok, text).toBe(true);
  }));

test.each([
  [false, []],
  [true, ['release hooks/wrong-balance']],
])('`always` shows the sums of books outside the folder; a release credits twice: %s', async (creditsTwice, blamed) => {
  const books = new Map<string, string>();
  let credits = 0;
  function release(fields: HookFields) {
    if (creditsTwice || books.get(fields.key) !== 'released') credits++;
    return cardsOn(books).release(fields);
  }
  const always = () => expect([...books.values()].filter((state) => state === 'released')).toHaveLength(credits);
  const { result, ok } = await runConformance('hooks', () => ({ ...cardsOn(books), release }), {
    cases: ['hooks-balance'],
    always,
    acceptWarnings: ['books-not-seen'],
  });
  expect([ok, blamedIn(result)]).toEqual([!creditsTwice, blamed]);
});
