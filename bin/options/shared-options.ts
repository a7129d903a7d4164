/** The options that several commands share. Each `with…` function adds a group of them to a commander `Command`. Tests pin the help texts. */

import { type Command, Option } from 'commander';
import type { RunPlace } from '../../runs/store/open-run.ts';
import type { CommandOutputOptions } from '../output/conclude.ts';

/** The options that say where a result and its record are written. */
export type ReportingOptions = CommandOutputOptions & RunPlace;

const REPORTS = 'Reports:';
const WARNINGS = 'Warnings:';

export const withReportOptions = (command: Command, verbose = 'print every step, cause and table'): Command =>
  command
    .addOption(new Option('--verbose', verbose).helpGroup(REPORTS))
    .addOption(new Option('--json', 'print the result as JSON').helpGroup(REPORTS))
    .addOption(new Option('--junit <file>', 'also write the result as a JUnit report').helpGroup(REPORTS))
    .addOption(new Option('--html <file>', 'also write the result as a page to look at').helpGroup(REPORTS))
    .addOption(
      new Option(
        '--events <file>',
        'write the record of this run to FILE (default: a new file under .finality/runs)',
      ).helpGroup(REPORTS),
    );

export const withWarningOptions = (command: Command, helpGroup = WARNINGS): Command =>
  command
    .addOption(
      new Option(
        '--fail-on-warnings',
        'exit with 2 after a warning that is not accepted (the default, unless the file says otherwise)',
      ).helpGroup(helpGroup),
    )
    .addOption(
      new Option('--no-fail-on-warnings', 'pass in spite of warnings; the CI gate does not count such a run').helpGroup(
        helpGroup,
      ),
    )
    .addOption(new Option('--accept-warnings <ids...>', 'the ids of the warnings that you mean').helpGroup(helpGroup));

export const withWorkersOption = (command: Command): Command =>
  command.option('--workers <n>', 'number of threads (default: up to one per processor, at most 8)');

export const withResumeOption = (command: Command): Command =>
  command.option('--resume', 'continue a run with the same options that was killed');

/** It may be given several times. */
export const setParameterOption = (): Option =>
  new Option('--set <name=value>', 'a parameter of your system, such as nodes=4; repeat it for several').argParser(
    (setting: string, earlier: readonly string[] = []) => [...earlier, setting],
  );

export const DRAFT_OPTION_HELP = 'reference or published, followed by +switch=value or +M-nn; or a draft file';

/** Returns only the options that the user has typed. The defaults that the help shows are left out, since the library applies those itself. */
export const explicitOptions = <Options extends object>(command: Command): Options =>
  Object.fromEntries(
    Object.entries(command.opts()).filter(([name]) => command.getOptionValueSource(name) === 'cli'),
  ) as Options;
