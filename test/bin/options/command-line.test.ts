import { describe, expect, it } from 'vitest';
import { splitCommandLine } from '../../../bin/options/command-line.ts';

const words = (text: string) => text.split(' ').filter((word) => word !== '');
const told = (text: string) => {
  const { before, command } = splitCommandLine(words(text));
  return [...before, ...command].join(' ');
};

describe('a command line', () => {
  it.each([
    'sim act.json --runs 5',
    'explain merge',
    'saga journal --patience 5m',
    '--ci none sim merge',
    '--version',
    '',
  ])('is left as it is: `%s`', (text) => {
    expect(told(text)).toBe(text);
  });

  it('asks for help with a word as it does with an option', () => {
    expect([told('help'), told('help sim')]).toEqual(['--help', 'sim --help']);
  });
});
