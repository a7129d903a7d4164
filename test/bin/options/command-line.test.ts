/** Old names of commands: scripts and habits use them, and they lead to the same code as the new ones. */
import { describe, expect, it } from 'vitest';
import { commandLine } from '../../../bin/options/command-line.ts';

const words = (text: string) => text.split(' ').filter((word) => word !== '');
const told = (text: string) => {
  const { before, command } = commandLine(words(text));
  return [...before, ...command].join(' ');
};

describe('a command line', () => {
  it.each([
    ['merge a b --json', 'runs merge a b --json'],
    ['mutants --seed ci', 'mutate --simulate --seed ci'],
    ['trace act.json --run 7', 'sim --trace 0 act.json --trace 7'],
    ['trace act.json --run=7', 'sim --trace 0 act.json --trace=7'],
    ['--ci none mutants', '--ci none mutate --simulate'],
    ['verify --most-states=9', 'verify --max-states=9'],
    ['test sink constructor --patience 900', 'test sink constructor --call-timeout 900'],
    ['help merge', 'runs merge --help'],
  ])('with an old name, `%s`, is `%s`', (old, now) => {
    expect(told(old)).toBe(now);
  });

  it.each([
    'sim act.json --runs 5',
    'explain merge',
    'saga journal --patience 5m',
    '--ci none sim merge',
    '--version',
    '',
  ])('is left as it is if its command has no other name: `%s`', (text) => {
    expect(told(text)).toBe(text);
  });

  it('asks for help with a word as it does with an option', () => {
    expect([told('help'), told('help sim')]).toEqual(['--help', 'sim --help']);
  });
});
