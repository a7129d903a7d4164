/** Hooks that keep their own books are killed, and overtaken, at the changes of their files. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { type Conformance, runConformance } from '../../../runs/library/conformance.ts';
import { sizeOf } from '../../search.ts';
import { OwnBooks } from './designs.ts';
import { blamedIn, inFolder, testDesign } from './run.ts';

const KILLS = { cases: ['hooks-restart-between-tries'] };
const RACES = { cases: ['hooks-release-meets-reserve'] };
const TIMED = 'exactly between two writes';

const program = (name: string): string => `'${fileURLToPath(new URL(`programs/${name}`, import.meta.url))}'`;
const journal = (fault = ''): string => `hooks:stdio:python3 -BS ${program('journal.py')} ${fault}`;
const files = (variables: string, books = '$FINALITY_DATA_DIR'): string =>
  `hooks:stdio:${variables} BOOKS=${books} sh ${program('files.sh')}`;
const unseenIn = ({ result }: Conformance): string => result.unseen.join('\n');

describe('a post that stores a mark just before its booking', () => {
  const rounds = Array.from({ length: sizeOf({ sample: 1, whole: 20 }) }, (_, index) => index + 1);

  test.each(rounds)('is killed between two writes to one file (round %i)', async () => {
    const { result, text } = await runConformance('sink', journal('marks'), KILLS);
    expect(blamedIn(result), text).toEqual(['post hooks/half-done']);
    expect(JSON.stringify(result.cases)).toContain('stopped before its change 2, of journal');
  });

  test('is killed between two files', async () => {
    const { result, text } = await runConformance('sink', files('FAULT=marks'), KILLS);
    expect(blamedIn(result), text).toEqual(['post hooks/half-done']);
  });

  test('passes if a repeat finishes the booking, and no kill is timed', async () => {
    const run = await runConformance('sink', journal(), KILLS);
    expect(run.exitCode, run.text).toBe(0);
    expect(unseenIn(run)).not.toContain(TIMED);
  });

  test.each([
    ['synced marks', 1, ['post hooks/half-done']],
    ['synced', 0, []],
  ])('is stopped under --power-loss too (%s)', async (words, exitCode, blamed) => {
    const run = await runConformance('sink', journal(words), { ...KILLS, powerLoss: true });
    expect([run.exitCode, blamedIn(run.result)], run.text).toEqual([exitCode, blamed]);
    expect(unseenIn(run)).not.toContain(TIMED);
  });
});

describe('a release that comes while its reserve is stopped before a write', () => {
  test('overtakes a reserve that takes no lock', async () => {
    const { result, text } = await runConformance('sink', journal('unlocked'), RACES);
    expect(blamedIn(result), text).toEqual(['release hooks/overtaken']);
  });

  test('waits for a reserve that takes one, and passes', async () => {
    const { exitCode, text } = await runConformance('sink', journal(), RACES);
    expect(exitCode, text).toBe(0);
  });
});

test('hooks with more changes than orders use up no more than 52 of a stock, and the report names the rest', async () => {
  const run = await runConformance('sink', files('STOCK=52 NOTES=25'), KILLS);
  expect(run.exitCode, run.text).toBe(0);
  expect(unseenIn(run)).toContain('some of the changes that post makes');
});

describe('kills come at moments of time, and the report says why,', () => {
  test.each([
    ['for most of the call', 'GAP=0.1', 'the calls change no file in FINALITY_DATA_DIR'],
    ['in the third quarter of the call', 'NOTES=1 BEFORE=0.5 GAP=0.3 AFTER=0.2', 'the books are not in'],
  ])('if the books are elsewhere and lack the booking %s', async (_, variables, why) => {
    const run = await inFolder((books) => runConformance('sink', files(`FAULT=marks ${variables}`, books), KILLS));
    expect(blamedIn(run.result), run.text).toEqual(['post hooks/half-done']);
    expect(unseenIn(run)).toContain(`${TIMED}, since ${why}`);
  });

  test('and use up no more than 60 orders of a stock', async () => {
    const { exitCode, text } = await inFolder((books) => runConformance('sink', files('STOCK=60', books), KILLS));
    expect(exitCode, text).toBe(0);
  });

  test('if the hooks do not work under the supervisor', async () => {
    const run = await runConformance('sink', journal('unsupervised'), KILLS);
    expect(run.exitCode, run.text).toBe(0);
    expect(unseenIn(run)).toContain(`${TIMED}, since lookup gave no clear answer under the supervisor`);
  });

  test('if the hooks are a function', async () => {
    const run = await testDesign((setting) => new OwnBooks(setting), KILLS);
    expect(run.exitCode, run.text).toBe(0);
    expect(unseenIn(run)).toContain(`${TIMED}, since the hooks are a function`);
  });
});
