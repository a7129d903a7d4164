/**
 * Defines `finality check TRACE`, which checks every property on a recorded trace. With `--system`, the files are logs of the parties of a user's model.
 * Each of the two modes refuses the options of the other. Tests pin the help text.
 */

import { Command, Option } from 'commander';
import {
  type ReportingOptions,
  setParameterOption,
  withReportOptions,
  withWarningOptions,
} from '../../../bin/options/shared-options.ts';
import { commandLineRunOptions, printOutcome } from '../../../bin/output/conclude.ts';
import { SWITCHES } from '../../../model/composite/switches.ts';
import { usageError } from '../../../runs/input-error.ts';
import { refuseOptionsWithoutEffect } from '../../../runs/library/given.ts';
import { type CheckOptions, check } from '../library/check.ts';

export function checkCommand(): Command {
  const command = new Command('check')
    .argument('<trace>', 'trace file (*.trace.ndjson), or - for standard input')
    .argument('[logs...]', 'with --system: the logs of further parties')
    .addOption(
      new Option(
        '--trust <value>',
        '"relay" if children act on the word of a coordinator; default: as the header says, else "reread"',
      ).choices(SWITCHES.decision_trust.values),
    )
    .option('--draft <name>', "judge by this draft's readings, claims and own properties: a name or a file")
    .option('--require <ids>', 'properties that the trace must exercise, joined by commas', (text) =>
      text.split(',').map((each) => each.trim()),
    )
    .option('--rogue-coordinator', 'do not require what only an honest coordinator keeps')
    .option(
      '--system <file>',
      'the files are logs of the parties of this system: judge them by its machines, observers and properties',
    )
    .option('--complete', 'with --system: the run is over, and each log has all that its party has done')
    .addOption(setParameterOption());
  return withReportOptions(withWarningOptions(command))
    .addHelpText(
      'after',
      `
A trace has one JSON object a line: first {"format":"composite-finality/trace","version":1}, then what happened, in its
order. docs/extras/incidents.md shows how to write one from an incident report or a log, and what may be left out. Memory grows only
with the composites that are open at once.

A property counts if the trace exercised it, and if its assumptions hold. One trace never meets every situation, so a
property that was not exercised counts only if --require names it. With --trust relay, I1, I2 and NO-TIMEOUT-RELEASE do
not count.

With --system, the lines are the events of a party and its responses (docs/extras/own-models/party-contract.md). The first line that differs
from the party's machine is a violation, and a gap in the log is not judged. The logs of one run are then ordered by their
messages, and judged by the observers and the "always" properties. Only such logs can have warnings.

Exit codes: 0 everything that counts passed; 1 violated; 2 inconclusive: nothing was exercised, something could not be
judged (the report says which line would allow it), a name is unknown, or a property named by --require was not exercised;
64 usage; 65 bad input.

Examples:
  finality sim examples/invoice-strict.composite.json --draft reference+M-17 --trace 1 > run.trace.ndjson
  finality check run.trace.ndjson
  finality check run.trace.ndjson --draft examples/drafts/two-phase-commit.ts
  finality check run.trace.ndjson --require T1,RCPT --json
  finality sim examples/invoice-strict.composite.json --trace 7 | finality check -`,
    )
    .action(
      async (
        trace: string,
        more: readonly string[],
        options: CheckOptions & ReportingOptions & { readonly system?: string },
      ) => {
        const all = { ...options, ...commandLineRunOptions(), name: 'standard input' };
        const inputOf = (name: string) => (name === '-' ? process.stdin : name);
        if (options.system === undefined && more.length > 0)
          throw usageError('too many arguments: check takes one trace, or several logs with --system');
        if (options.system === undefined)
          refuseOptionsWithoutEffect(options, 'a trace', (name) =>
            /^(set|complete|failOnWarnings|acceptWarnings)$/.test(name),
          );
        if (options.system === undefined) return void printOutcome(await check(inputOf(trace), all), options);
        refuseOptionsWithoutEffect(options, 'the log of a party', (name) =>
          /^(trust|draft|require|rogueCoordinator)$/.test(name),
        );
        const { checkPartyLog } = await import('../../own-models/library/party-log.ts');
        printOutcome(
          await checkPartyLog({ logs: [trace, ...more].map(inputOf) }, { ...all, system: options.system }),
          options,
        );
      },
    );
}
