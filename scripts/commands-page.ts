/** `docs/generated/commands.md`, from the list of commands. */
import { COMMANDS } from '../bin/options/command-list.ts';

const EXIT_CODES = `| exit code | meaning |
| --- | --- |
| 0 | every required property held |
| 1 | violated: a property, a mutation that nothing notices, a MUST finding of the lint |
| 2 | inconclusive: something required was not exercised or not judged, or a replay took another way |
| 3 | the implementation under test, its adapter, or the database of a campaign could not be used |
| 64 | the command line is wrong |
| 65 | an input is wrong, or a good result could not be written where it was asked for |
| 70 | a fault of this tool |
| 130 | interrupted; what was done so far is printed |`;

const DRAFTS = `A draft is a version of the rules. It is named the same way everywhere: \`reference\` (the safest reading of every
ambiguity) or \`published\` (what is printed), then \`+switch=value\` or \`+M-nn\`, as in \`reference+decision_trust=relay\` or
\`reference+M-17\`. Or it is a file: \`./my-draft.ts\`.`;

export function commandsPage(): string {
  const rows = Object.entries(COMMANDS).map(([name, { description }]) => `| \`${name}\` | ${description} |`);
  const table = ['| command | what it does |', '| --- | --- |', ...rows].join('\n');
  const start = '`finality COMMAND --help` has the options of a command, with examples.';
  return `${['# Commands and exit codes', start, table, '## Exit codes', EXIT_CODES, '## Names of drafts', DRAFTS].join('\n\n')}\n`;
}
