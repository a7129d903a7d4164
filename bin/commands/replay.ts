/** `finality replay FAILURE`: the recorded schedule again, against today's machines. */
import { Command } from 'commander';
import { type InputProblem, type Parsed, parsed, refused } from '../../model/input.ts';
import { InputError } from '../../runs/input-error.ts';
import { isDraftFile } from '../../runs/inputs/drafts/draft-file.ts';
import { failureJson } from '../../runs/inputs/failure-input.ts';
import { draftOf, systemFrom, systemUnder } from '../../runs/inputs/subject.ts';
import { refuseOverwriting } from '../../runs/store/results.ts';
import { replayedWalk } from '../../sims/explorer/replayed-walk.ts';
import { judgeReplay, replayResult } from '../../sims/run/failure.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import { runTape } from '../../sims/run/run.ts';
import type { System } from '../../sims/system.ts';
import { readAnyFailure, systemNamed } from '../../sims/systems/index.ts';
import { type Reporting, withReporting } from '../options/shared-options.ts';
import { concludeReplay } from '../output/conclude-replay.ts';
import { isWalk, readWalk } from './explore/read-walk.ts';

interface ReplayOptions extends Reporting {
  readonly draft?: string;
  readonly full?: boolean;
  readonly trace?: boolean;
}

export function replayCommand(): Command {
  const command = new Command('replay')
    .argument('<failure>', 'id (looked up in .finality/failures) or path of a failure file')
    .option('--draft <name>', 'judge the same schedule under another draft')
    .option('--full', 'print every stimulus and what followed, not only registry steps')
    .option('--trace', 'print the whole trace as NDJSON, for `finality check`');
  return withReporting(command)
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
    .action((failure: string, options: ReplayOptions) => {
      process.exitCode = replay(failure, options);
    });
}

function replay(name: string, options: ReplayOptions): number {
  refuseOverwriting(undefined, options);
  const { path, json } = failureJson(name);
  let asked: System | undefined;
  /** A failure file comes from anywhere: what it names is never run without being asked for. */
  const named = (recorded: string, kind: SystemKind['name']): Parsed<System> => {
    asked = options.draft === undefined ? undefined : systemFrom(options.draft, kind);
    if (!isDraftFile(recorded)) return systemNamed(recorded);
    if (asked !== undefined) return parsed(asked);
    return refused('/draft', `it was found in the draft file ${recorded}`, `name it: --draft ${recorded}`);
  };
  if (json.ok && isWalk(json.value)) {
    const read = readWalk(json.value, (recorded, kind) => {
      const system = named(recorded, kind);
      return system.ok && asked !== undefined ? parsed(systemUnder(asked, system.value)) : system;
    });
    if (!read.ok) return cannotReplay(path, read.problems);
    const { result, trace } = replayedWalk(read.value.explorable, read.value.saved);
    return concludeReplay(path, draftOf(read.value.system), trace, result, options);
  }
  const read = json.ok ? readAnyFailure(json.value, named) : json;
  if (!read.ok) return cannotReplay(path, read.problems);
  const { failure } = read.value;
  const system = asked === undefined ? read.value.system : systemUnder(asked, read.value.system);
  const run = runTape(system, failure.act, failure.scenario, failure.tape);
  const result = replayResult(failure, system, run, judgeReplay(failure, system, run));
  return concludeReplay(path, draftOf(system), run.trace, result, options);
}

function cannotReplay(path: string, problems: readonly InputProblem[]): never {
  process.stderr.write('CANNOT REPLAY\n');
  throw new InputError(path, problems);
}
