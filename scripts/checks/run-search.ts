/**
 * Runs test files in one process of vitest, with `CHECKS=search` and a seed for the randomized tests, until they end or the signal `stop` is aborted.
 * Afterwards it kills every process that the tests have left, and removes their temporary folder. `search.ts` and `replay-found.ts` call it.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, closeSync, mkdtempSync, openSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  killUntilNoneFound,
  pidsStartedSince,
  readProcFile,
  undefinedIfThrows,
} from '../../conformance/io/launch/tree.ts';
import { removeUnlessMounted } from '../../conformance/io/mounts.ts';
import { ROOT } from './lanes.ts';
import type { TestResult } from './result-lines.ts';

export interface SearchRequest {
  readonly files: readonly string[];
  readonly seed: number;
  /** Only the test of this name runs. */
  readonly test?: string;
}

export interface SearchOutcome {
  readonly passed: number;
  readonly failed: readonly TestResult[];
  /** It was stopped before its end. Its unfinished tests have neither passed nor failed. */
  readonly isStopped: boolean;
}

/** If vitest fails without a failed test, this many of the last characters of its output are reported. */
const SHOWN_OUTPUT = 4_000;
/** As for /tmp: some servers of the tests run as other users. */
const WRITABLE_BY_ALL = 0o1777;

const exactly = (name: string): string => `^${RegExp.escape(name)}$`;

/** The seventh field of `stat`, which follows the name of the command, is 0 for a process without a terminal. */
const hasTerminal = (pid: number): boolean => !/\) \S+ \d+ \d+ \d+ 0 /.test(readProcFile(`${pid}/stat`));

/**
 * A server may leave its group of processes. It is known by the folder for temporary files that it was given, or that it works in.
 * A search has no terminal, so the shell of a person who looks into that folder is spared.
 */
function killAllOf(group: number, folder: string): void {
  const belongs = (pid: number): boolean =>
    readProcFile(`${pid}/environ`).includes(folder) ||
    undefinedIfThrows(() => readlinkSync(`/proc/${pid}/cwd`))?.startsWith(folder) === true;
  undefinedIfThrows(() => process.kill(-group, 'SIGKILL'));
  /** `pidsStartedSince(1)` lists the processes of the machine, and `readProcFile` reads a file under /proc. `undefinedIfThrows` ignores any error. */
  killUntilNoneFound(() => pidsStartedSince(1).filter((pid) => belongs(pid) && !hasTerminal(pid)));
}

/** A last line without its line break was cut off by the stop. */
const resultsIn = (path: string): readonly TestResult[] =>
  readFileSync(path, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));

export async function runSearch({ files, seed, test }: SearchRequest, stop: AbortSignal): Promise<SearchOutcome> {
  const folder = mkdtempSync(join(tmpdir(), 'search-'));
  chmodSync(folder, WRITABLE_BY_ALL);
  const [resultFile, outputFile] = [join(folder, 'results.ndjson'), join(folder, 'output.txt')];
  writeFileSync(resultFile, '');
  const output = openSync(outputFile, 'w');
  const options = ['--maxWorkers=1', '--reporter=./scripts/checks/result-lines.ts'];
  const filter = test === undefined ? [] : ['-t', exactly(test)];
  const vitest = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...files, ...options, ...filter], {
    cwd: ROOT,
    env: { ...process.env, CHECKS: 'search', SEED: String(seed), RESULT_LINES: resultFile, TMPDIR: folder },
    stdio: ['ignore', output, output],
    detached: true,
  });
  closeSync(output);
  const killVitest = (): void => void vitest.kill('SIGKILL');
  stop.addEventListener('abort', killVitest);
  const [exitCode] = await once(vitest, 'exit');
  stop.removeEventListener('abort', killVitest);
  const isStopped = stop.aborted && exitCode === null;
  if (vitest.pid !== undefined) killAllOf(vitest.pid, folder);

  const results = resultsIn(resultFile);
  const isLeftOutByFilter = (result: TestResult): boolean => test !== undefined && result.state === 'skipped';
  const passed = results.filter(({ state }) => state === 'passed').length;
  const failed = results.filter((result) => result.state !== 'passed' && !isLeftOutByFilter(result));
  const hasFailedSilently = !isStopped && failed.length === 0 && (exitCode !== 0 || passed === 0);
  if (hasFailedSilently) {
    const printed = readFileSync(outputFile, 'utf8').slice(-SHOWN_OUTPUT);
    const errors = [`vitest ended with the code ${exitCode}, and ${passed} tests had passed`, printed];
    failed.push(...files.map((file) => ({ file, test: null, state: 'failed', errors })));
  }
  undefinedIfThrows(() => removeUnlessMounted(folder));
  return { passed, failed, isStopped };
}
