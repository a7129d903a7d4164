/** Says which command lines judge something. `bin/program.ts` writes a placeholder record for those as soon as they start. */
import type { RunHeader } from '../../reports/index.ts';

/** The kind of record that each such command makes. It is null for a merge, whose kind is that of its shards. */
export const JUDGING_COMMANDS: Readonly<Record<string, RunHeader['kind'] | null>> = {
  sim: 'campaign',
  verify: 'verification',
  prove: 'proof',
  test: 'conformance',
  replay: 'replay',
  check: 'trace',
  'runs merge': null,
  'campaign collect': 'campaign',
  lint: 'lint',
  mutate: 'matrix',
  'mutate --simulate': 'mutations',
  compare: 'comparison',
  findings: 'findings',
  main: 'main',
};

/** Returns the command's name from the words of a command line, such as `sim`, `campaign collect` or `mutate --simulate`. */
export function commandOf(words: readonly string[]): string {
  const [first = '', second = ''] = words;
  if (first === 'campaign' || first === 'runs') return `${first} ${second}`;
  return first === 'mutate' && words.includes('--simulate') ? 'mutate --simulate' : first;
}

/** These options make a command print something and judge nothing. */
const PRINTS = /^(-h|--help|--trace(=.*)?)$/;

export const judges = (words: readonly string[]): boolean =>
  Object.hasOwn(JUDGING_COMMANDS, commandOf(words)) && !words.some((word) => PRINTS.test(word));
