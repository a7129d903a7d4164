/**
 * Defines `finality test [ROLE] TARGET`, which tests a real program while the harness simulates all other parties. This file only declares the
 * flags and prints the outcome. The work is done by the role's `Tester` (runs/library/testers.ts), which gets the flags under their names in
 * camel case.
 */

import { Command, Help, Option } from 'commander';
import { SEARCH_DEFAULTS } from '../../conformance/harness/runner/search-record.ts';
import { sanitizedLine } from '../../reports/index.ts';
import { FAILURES_FOLDER, logPath } from '../../runs/files.ts';
import { usageError } from '../../runs/input-error.ts';
import { type CaseLog, logText } from '../../runs/library/conformance.ts';
import { type ConformanceOptions, CONFORMANCE_DEFAULTS as DEFAULTS } from '../../runs/library/conformance-plan.ts';
import { refuseOptionsWithoutEffect } from '../../runs/library/given.ts';
import { roleNamesText } from '../../runs/library/target.ts';
import { DEFAULT_MAX_STATES, type Tester } from '../../runs/library/tester.ts';
import { defaultTester, testerNamed } from '../../runs/library/testers.ts';
import { isUnwritten } from '../../runs/store/results.ts';
import { splitOffRole } from '../options/role.ts';
import {
  type ReportingOptions,
  setParameterOption,
  withReportOptions,
  withWarningOptions,
} from '../options/shared-options.ts';
import { runAndPrintOutcome } from '../output/conclude.ts';
import { printToStderr } from '../output/terminal.ts';
import { helpFor, isShownInHelp, isSinkOrHooksRole } from './test-help.ts';

interface TestOptions extends ConformanceOptions, ReportingOptions {
  readonly seed?: string;
  readonly schedule?: string;
  readonly case?: readonly string[];
  readonly header?: readonly string[];
}

const IN_CI = 'In CI:';

export function testCommand(): Command {
  const command = new Command('test')
    .usage('[options] [role] <target>')
    .argument(
      '[role]',
      `what the target is: ${roleNamesText()}, party for a role of your own system, or effects for a program as it is (default: sink)`,
    )
    .argument(
      '[target]',
      'stdio:"COMMAND", http://…, module:FILE, or builtin:reference; for a sink also hooks:"COMMAND"; for a log also a store, such as redis:URL; for a system or effects a file',
    )
    .option('--case <ids...>', 'only these cases, or for hooks `short`; `finality list cases` names them all')
    .addOption(
      new Option('--only-failed', 'only the cases that did not hold in the last run against this target').conflicts([
        'case',
        'shard',
        'schedule',
      ]),
    )
    .option('--fail-fast', 'end at the first failure, and judge no other case')
    .addOption(
      new Option('--level <level>', 'clauses that count: "should" adds SHOULD, "may" adds MAY as well')
        .choices(['must', 'should', 'may'])
        .default(DEFAULTS.level),
    )
    .option(
      '--power-loss',
      'every kill also loses what was not synced in the data folder (Linux; docs/reference/power-loss.md)',
    )
    .option('--no-power-loss', 'leave out the default cut of the power')
    .option('--timeout <s>', 'end after so many seconds; cases that are not done by then count as not judged')
    .option(
      '--jobs <n>',
      'how many cases run at once on copies of the target; in real time, at least 4 do',
      DEFAULTS.jobs,
    )
    .option(
      '--call-timeout <ms>',
      'how long to wait for an answer, in real time; ten times its callTimeoutMs if that is longer',
      DEFAULTS.callTimeout,
    )
    .optionsGroup('The search over generated schedules, after the cases (docs/reference/search.md):')
    .option('--runs <n>', "number of schedules; 0 for no search (default: the role's own, and 0 with --case)")
    .option(
      '--depth <n>',
      `most faults in a schedule (default: ${SEARCH_DEFAULTS.depth}); for effects 1, 2, or 3 for --runs seeded samples (default: 2)`,
    )
    .option('--seed <text>', `the seed of the schedules (default: ${SEARCH_DEFAULTS.seed})`)
    .option('--search-only', 'leave out the named cases')
    .option('--schedule <file>', 'run only this schedule, which an earlier run kept; test effects also takes a folder')
    .option('--corpus <folder>', 'first run the schedules in this folder, in which the target failed before')
    .option('--max-failures <n>', `stop after so many kinds of failure (default: ${SEARCH_DEFAULTS.mostFailures})`)
    .option('--time-budget <time>', 'search until this time is over, for example 90s or 10m; --runs still limits')
    .option('--workflow <file>', 'for a saga: search the steps of this workflow document')
    .optionsGroup('For a party:')
    .option('--system <file>', 'the system that is its model')
    .addOption(setParameterOption())
    .option('--as <role>', 'the role of that system which the target implements')
    .option('--max-states <n>', `a larger model is tested on seeded runs (default: ${DEFAULT_MAX_STATES})`)
    .optionsGroup('For effects:')
    .option(
      '--real-time',
      "leave the program's clock alone, so that every wait takes real time (docs/extras/effects/applications.md)",
    )
    .option('--only <faults>', 'try only these faults, with commas between, such as repeat,kill-after')
    .option('--all', 'try every pair of faults, without pruning')
    .option('--contain', 'run the program in a network namespace (default: where the machine allows it)')
    .option('--no-contain', 'run it on the network of this machine; needs --yes-sandbox')
    .optionsGroup('For a real system:')
    .option('--probe <command>', 'a program that looks at the real system behind the target, if that does not show it')
    .option('--yes-sandbox', 'needed for http: says that the target is no production system')
    .option('--start-cmd <command>', 'starts a target behind http, or the store of a log, with FINALITY_DATA_DIR')
    .option('--kill-cmd <command>', 'kills it, as SIGKILL would')
    .option('--standby <host:port>', 'another node of the store of a log, with --cut-cmd, --failover-cmd or both')
    .option('--cut-cmd <command>', 'cuts that node off from the others')
    .option('--heal-cmd <command>', 'ends what --cut-cmd did')
    .option('--failover-cmd <command>', 'ends the primary, and lets that node take over; the last thing that is tried')
    .optionsGroup('For an A2A agent:')
    .option('--order <text>', 'what it is told to do: work with an effect, which takes some seconds')
    .option('--header <lines...>', "for every request, such as 'Authorization: Bearer …'")
    .option('--left-standing <verdict>', 'warn (the default) or fail, if a canceled task leaves an effect standing')
    .option('--allow-origin <origins>', 'other origins that its card may send requests to, with commas between')
    .option('--card-key <file>', 'the public key that delegators verify its card with, as a JWK or in PEM')
    .optionsGroup(IN_CI)
    .option('--sources <files...>', 'files and folders that the target consists of, if its command does not name them')
    .option('--shard <i/n>', 'do only part i of n; `finality runs merge` puts the parts together')
    .option('--resume', 'continue a run with the same options that was killed, if the target is unchanged');
  return withReportOptions(
    withWarningOptions(command, IN_CI),
    "print every step, cause and clause, and the target's log and messages of each failed case",
  )
    .configureHelp({
      visibleArguments: (self) => (isSinkOrHooksRole(self.args[0]) ? [] : new Help().visibleArguments(self)),
      visibleOptions: (self) => new Help().visibleOptions(self).filter((option) => isShownInHelp(self.args[0], option)),
    })
    .addHelpText('after', () => helpFor(command.args[0]))
    .action(async (first: string | undefined, second: string | undefined) => {
      const [tester, target] = testerIn(first, second);
      /** Only the options that were typed are passed on, because each role has its own defaults. */
      const options: TestOptions = Object.fromEntries(
        Object.entries(command.opts()).filter(([name]) => command.getOptionValueSource(name) !== 'default'),
      );
      refuseOptionsWithoutEffect(options, `the role ${tester.name}`, (name) => !tester.acceptsOption(name));
      const { case: cases, header: headers = [], ...others } = options;
      const asked = { ...others, ...(cases && { cases }), headers };
      const { logs = [] } = await runAndPrintOutcome(options, (own) => tester.test(target, { ...asked, ...own }));
      if (logs.length > 0) printLogs(logs, options.verbose === true);
    });
}

/** Reads the arguments `[role] target`. Without a role, the target is tested as a sink. */
function testerIn(first: string | undefined, second: string | undefined): readonly [Tester, target: string] {
  const named = testerNamed(first);
  if (named?.target === 'FILE' && second === undefined)
    throw usageError(`finality test ${named.name} needs a file`, '`finality learn -- COMMAND` drafts one.');
  if (named?.name === 'party' && second === undefined)
    throw usageError('finality test party needs a target', 'Give stdio:"COMMAND" or module:FILE.');
  if (named !== undefined && second !== undefined) return [named, second];
  return [defaultTester(), splitOffRole([first, second], ['target']).rest[0] ?? ''];
}

/** Prints up to three different last lines of the target's logs. It then prints the whole logs, or says where to find them. */
function printLogs(logs: readonly CaseLog[], isVerbose: boolean): void {
  const ends = logs.map(({ id, log }) => ({ id, last: log.trimEnd().split('\n').at(-1) ?? '' }));
  const distinct = ends.filter(({ last }, at) => last !== '' && ends.findIndex((each) => each.last === last) === at);
  for (const { id, last } of distinct.slice(0, 3))
    printToStderr(`in ${id} the log of the target ends with: ${sanitizedLine(last).slice(0, 300)}`);
  if (isVerbose)
    for (const each of logs) printToStderr(`\n${each.id}\n${logText(each).split('\n').map(sanitizedLine).join('\n')}`);
  else if (logs.some(({ id }) => isUnwritten(logPath(id))))
    printToStderr('--verbose prints the log and messages of each case');
  else
    printToStderr(
      `log and messages of ${logs.length} ${logs.length === 1 ? 'case' : 'cases'} are in ${FAILURES_FOLDER}; --verbose prints them`,
    );
}
