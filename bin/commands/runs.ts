/** `finality runs`: the records of runs, listed, compared, or merged if they are the parts of one run. */
import { Command } from 'commander';
import { difference, differenceJson, differenceText, tableText } from '../../reports/index.ts';
import { exitCodeOfDifference } from '../../runs/exit-code.ts';
import { readRun, runFrom } from '../../runs/store/run-file.ts';
import { runName, storedRecordPaths } from '../../runs/store/run-folders.ts';
import { withReportOptions, withWorkersOption } from '../options/shared-options.ts';
import { print, terminalColours } from '../output/terminal.ts';
import type { MergeOptions } from './merged-parts.ts';

interface JsonOption {
  readonly json?: boolean;
}

export function runsCommand(): Command {
  const list = new Command('list')
    .description('list the runs under .finality/runs, the latest last (default)')
    .option('--json', 'print the list as JSON')
    .addHelpText('after', '\nExit codes: 0 printed.\n\nExamples:\n  finality runs list')
    .action(({ json }: JsonOption) => listRuns(json === true));
  const diff = new Command('diff')
    .description('compare two runs: what fails now, what no longer fails, and what did not run')
    .argument('<before>', 'the older run: a file, or a name under .finality/runs')
    .argument('<after>', 'the newer one')
    .option('--json', 'print the differences as JSON')
    .addHelpText(
      'after',
      `
Exit codes: 0 nothing new fails; 1 something does; 2 nothing new fails, but something did not run or could not be judged; 65
unreadable.

Examples:
  finality runs diff main.ndjson branch.ndjson
  finality runs diff campaign-0a1b2c3d4e latest --json`,
    )
    .action((before: string, after: string, { json }: JsonOption) => {
      const differences = difference(runFrom(before).record, runFrom(after).record);
      print(json === true ? differenceJson(differences) : differenceText(differences, terminalColours()));
      process.exitCode = exitCodeOfDifference(differences);
    });
  return new Command('runs')
    .addCommand(list, { isDefault: true })
    .addCommand(diff)
    .addCommand(mergeCommand())
    .addHelpText(
      'after',
      '\nExit codes: 0 printed, or nothing new fails; see the help of each command for the others.\n\nExamples:\n  finality runs\n  finality runs diff main.ndjson latest\n  finality runs merge parts',
    );
}

function mergeCommand(): Command {
  const command = new Command('merge')
    .description('merge the parts of one run (--shard) into the report that one machine would have given')
    .argument('<parts...>', 'records of all parts: files, folders of records, or names under .finality/runs');
  return withReportOptions(withWorkersOption(command))
    .addHelpText(
      'after',
      `
If a part is missing, did not end, or belongs to another run, nothing is judged.

Exit codes: as of the command that made the parts: 0 pass; 1 violated; 2 inconclusive; 64 usage; 65 the parts do not make
one run.

Examples:
  finality sim act.json --runs 8000000 --shard 1/2 --events one.ndjson       # on one machine
  finality sim act.json --runs 8000000 --shard 2/2 --events two.ndjson       # on another
  finality runs merge one.ndjson two.ndjson --junit junit.xml
  finality test sink stdio:"python3 sink.py" --shard 1/4                     # a test run can be divided too`,
    )
    .action(async (parts: readonly string[], options: MergeOptions) => {
      process.exitCode = await (await import('./merged-parts.ts')).merge(parts, options);
    });
}

/** In a row, `came` is the run's conclusion, and `about` has the first two facts that its record lists. A run that was killed has no `end`. */
function listRuns(json: boolean): void {
  const runs = storedRecordPaths().map((path) => {
    const read = readRun(path);
    if (!read.ok) return { name: runName(path), kind: 'unreadable', came: read.problems[0]?.reason ?? '', about: '' };
    const { header, about, end } = read.value;
    const came = end === null ? 'never ended' : end.conclusion;
    const facts = about.slice(0, 2).map(({ name, value }) => `${name} ${value}`);
    return { name: runName(path), kind: header.kind, came, about: facts.join(', ') };
  });
  if (json) print(JSON.stringify(runs, null, 2));
  else if (runs.length === 0) print('no run is kept here');
  else
    print(
      tableText(
        ['run', 'kind', 'came to', 'about'],
        runs.map((each) => [each.name, each.kind, each.came, each.about]),
      ),
    );
}
