/** Renders `docs/generated/commands.md` from the list of commands and the help of each. `npm run generate -- pages` writes the page, and a test compares it. */
import type { Command } from 'commander';
import { allCommands } from '../bin/options/command-list.ts';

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

const DRAFTS = `A draft is a version of the rules. It is named the same way everywhere: \`reference\` (our repaired reading of every
ambiguity) or \`published\` (what is printed), then \`+switch=value\` or \`+M-nn\`, as in \`reference+decision_trust=relay\` or
\`reference+M-17\`. Or it is a file: \`./my-draft.ts\`.

A few mutations show only under a certain switch, and set it whatever the name says. For example, \`+M-15\` sets \`coordinator=rogue\`.`;

/** In a table, a bar would end the cell. */
const cell = (text: string): string => text.replaceAll('|', '\\|');

/** What the help of a command prints after its options. */
function textBelowOptions(command: Command): string {
  let printed = '';
  const writeOut = (text: string): void => {
    printed += text;
  };
  command.configureOutput({ writeOut }).outputHelp();
  return printed.slice(command.helpInformation().length).trim();
}

/** The section of a command, and those of its subcommands. `line` is what one types to run it. */
function sectionsOf(command: Command, line: string): readonly string[] {
  const help = command.createHelp();
  const rows = command.options
    .filter(({ hidden }) => !hidden)
    .map((option) => `| \`${cell(option.flags)}\` | ${cell(help.optionDescription(option))} |`);
  const table = ['| flag | meaning |', '| --- | --- |', ...rows].join('\n');
  const own = [`### \`${line}\``, `\`${line} ${command.usage()}\``, ...(rows.length > 0 ? [table] : [])];
  const refersToText = rows.some((row) => row.includes('see below'));
  return [
    ...own,
    ...(refersToText ? [`\`\`\`text\n${textBelowOptions(command)}\n\`\`\``] : []),
    ...help
      .visibleCommands(command)
      .filter((each) => each.name() !== 'help')
      .flatMap((each) => sectionsOf(each, `${line} ${each.name()}`)),
  ];
}

export async function commandsPage(): Promise<string> {
  const listed = Object.entries(allCommands());
  const rows = listed.map(([name, { description }]) => `| [\`${name}\`](#finality-${name}) | ${description} |`);
  const table = ['| command | what it does |', '| --- | --- |', ...rows].join('\n');
  const flags = await Promise.all(listed.map(async ([name, { load }]) => sectionsOf(await load(), `finality ${name}`)));
  const start = ['# Commands, flags and exit codes', '`finality COMMAND --help` also has examples.', table];
  return `${[...start, '## Exit codes', EXIT_CODES, '## Names of drafts', DRAFTS, '## Flags', ...flags.flat()].join('\n\n')}\n`;
}
