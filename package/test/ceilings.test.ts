/** The extras take only repairs, and the command gains nothing by the way. Raise a ceiling only with a reason in the commit. */
import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { allCommands } from '../../bin/options/command-list.ts';
import { isInTestFolder } from '../../scripts/checks/lanes.ts';
import { EXTRAS } from '../../test/arrows.ts';
import { code, sources } from '../../test/sources.ts';

/** Lines without blank ones and comments. Each ceiling leaves about 2% for repairs. */
const MOST_LINES: Readonly<Record<string, number>> = {
  a2a: 7_350,
  campaigns: 1_020,
  effects: 28_450,
  incidents: 4_250,
  'own-models': 6_450,
  production: 11_100,
  sagas: 9_500,
  spin: 1_600,
};
const MOST_COMMANDS = 38;
const MOST_OPTIONS = 319;

const product = sources().filter(({ path }) => !isInTestFolder(path));

test.each(EXTRAS)('extras/%s has no more lines of code than its ceiling', (extra) => {
  const lines = product
    .filter(({ path }) => path.startsWith(`extras/${extra}/`))
    .flatMap(({ text }) => code(text).split('\n'))
    .filter((line) => line.trim() !== '');
  expect(lines.length).toBeLessThanOrEqual(MOST_LINES[extra] ?? 0);
});

const withSubcommands = (command: Command): readonly Command[] => [
  command,
  ...command.commands.flatMap(withSubcommands),
];

test('there are no more commands and options than their ceilings', async () => {
  const loaded = await Promise.all(Object.values(allCommands()).map(({ load }) => load()));
  const commands = loaded.flatMap(withSubcommands);
  expect.soft(commands.length).toBeLessThanOrEqual(MOST_COMMANDS);
  expect.soft(commands.flatMap(({ options }) => options).length).toBeLessThanOrEqual(MOST_OPTIONS);
});
