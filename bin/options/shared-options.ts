/** Options that several commands take, each written once. */
import { availableParallelism } from 'node:os';
import { type Command, Option } from 'commander';
import { usageError } from '../../runs/input-error.ts';
import { integerFrom } from '../../runs/inputs/documents.ts';
import type { RunPlace } from '../../runs/store/open-run.ts';
import type { Output } from '../output/conclude.ts';

/** What becomes of a result, besides the exit code. */
export type Reporting = Output & RunPlace;

const REPORTS = 'Reports:';

export const withReporting = (command: Command): Command =>
  command
    .addOption(new Option('--json', 'print the result as JSON').helpGroup(REPORTS))
    .addOption(new Option('--junit <file>', 'also write the result as a JUnit report').helpGroup(REPORTS))
    .addOption(new Option('--html <file>', 'also write the result as a page to look at').helpGroup(REPORTS))
    .addOption(
      new Option(
        '--events <file>',
        'write the record of this run to FILE (default: a new file under .finality/runs)',
      ).helpGroup(REPORTS),
    );

export interface WorkerOptions {
  readonly workers?: string;
}

export const withWorkers = (command: Command): Command =>
  command.option('--workers <n>', 'number of threads (default: one per processor, at most 8)');

export const workersFrom = ({ workers }: WorkerOptions): number =>
  workers === undefined ? Math.min(8, availableParallelism()) : integerFrom('--workers', workers, 1, 64);

export const withResume = (command: Command): Command =>
  command.option('--resume', 'continue a run with the same options that was killed');

export const DRAFT = 'reference or published, followed by +switch=value or +M-nn; or a draft file';

/** An option that would do nothing for `what` is refused, because its user expects something of it. */
export function refuseIdle(command: Command, what: string, isIdle: (option: string) => boolean): void {
  const idle = command.options.find((option) => {
    const name = option.attributeName();
    return command.getOptionValueSource(name) === 'cli' && isIdle(name);
  });
  if (idle === undefined) return;
  throw usageError(`${idle.long ?? idle.flags} would do nothing for ${what}: leave it out`);
}
