/**
 * Defines `finality replay FAILURE`, which runs a saved schedule again and says whether it still fails. A failure of `finality test` is replayed against its
 * real program, and any other against the current model.
 */
import { Command } from 'commander';
import { refuseOptionsWithoutEffect } from '../../runs/library/given.ts';
import { type ReplayOptions, replay } from '../../runs/library/replay.ts';
import { replaySchedule, testerOfFailure } from '../../runs/library/replay-schedule.ts';
import { type ReportingOptions, withReportOptions } from '../options/shared-options.ts';
import { commandLineRunOptions, printOutcome, runAndPrintOutcome } from '../output/conclude.ts';
import { print } from '../output/terminal.ts';

export function replayCommand(): Command {
  const command = new Command('replay')
    .argument('<failure>', 'id (looked up in .finality/failures) or path of a failure file')
    .option('--draft <name>', 'judge the same schedule under another draft; for your own system, its file')
    .option('--full', 'print every stimulus and what followed, not only registry steps')
    .option('--trace', 'print the whole trace as NDJSON, for `finality check`');
  return withReportOptions(command)
    .addHelpText(
      'after',
      `
Verdicts and exit codes: FIXED 0; STILL FAILS 1; DIVERGED 2 (the harness itself took another way at step k, so nothing can
be said); CANNOT REPLAY 65 (unreadable, of another version, or inconsistent).

Examples:
  finality replay I2-0123456789
  finality replay I2-0123456789 --draft reference      # the same schedule without the mutation
  finality replay ./I2-0123456789.json --full
  finality replay I2-0123456789 --trace | finality check -`,
    )
    .action(async (failure: string, options: ReplayOptions & ReportingOptions & { readonly trace?: boolean }) => {
      const tester = testerOfFailure(failure);
      if (tester !== undefined) {
        refuseOptionsWithoutEffect(options, 'a schedule of finality test', (name) =>
          ['draft', 'full', 'trace'].includes(name),
        );
        return void (await runAndPrintOutcome(options, (own) =>
          replaySchedule(tester, failure, { ...options, ...own }),
        ));
      }
      if (options.trace !== true)
        return void printOutcome(await replay(failure, { ...options, ...commandLineRunOptions() }), options);
      const { trace, exitCode } = await replay(failure, options.draft === undefined ? {} : { draft: options.draft });
      process.exitCode = exitCode;
      print(trace.join('\n'));
    });
}
