/** The commands that judge something, each with the kind of run that it makes; null: that of the parts that it adds up. */
import type { RunHeader } from '../../reports/index.ts';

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

/** Of a command line: `sim`, `campaign collect`, `mutate --simulate`. */
export function commandOf(words: readonly string[]): string {
  const [first = '', second = ''] = words;
  if (first === 'campaign' || first === 'runs') return `${first} ${second}`;
  return first === 'mutate' && words.includes('--simulate') ? 'mutate --simulate' : first;
}

/** These options make a command print something and judge nothing. */
const PRINTS = /^(-h|--help|--trace(=.*)?)$/;

export const judges = (words: readonly string[]): boolean =>
  Object.hasOwn(JUDGING_COMMANDS, commandOf(words)) && !words.some((word) => PRINTS.test(word));
