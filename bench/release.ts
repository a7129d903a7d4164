/**
 * `npm run bench -- release [COMMIT] [--rows a,b] [--runs N] [--built FOLDER]`: builds a commit beside the working tree,
 * runs both in turn, and prints the working tree's share of processor time, wall time and peak memory, as medians.
 * `--built` names a checkout of the commit that is installed and built already. Needs GNU time.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { buildOfCommit, buildOfWorkingTree, type Side } from './support/builds.ts';
import { keptBytes } from './support/kept-bytes.ts';

interface Measured {
  readonly processor: number;
  readonly wall: number;
  readonly mebibytes: number;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rows: { type: 'string' }, runs: { type: 'string', default: '5' }, built: { type: 'string' } },
});
const [commit = '17cb4506'] = positionals;
const runs = Number(values.runs);
const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
const JOURNAL = join(work, 'closed.trace.ndjson');
const JOURNAL_LINES = 200_000;
const NPM = process.env.npm_execpath ?? '';
const STRICT = resolve('examples/invoice-strict.composite.json');
const WORKFLOW = resolve('examples/workflows/order-payment-shipment.workflow.json');

const built =
  (...args: readonly string[]) =>
  ({ command }: Side): readonly string[] => [command, ...args];

/** The arguments with which a side's `npm start` runs the command, once it has built that. */
function mainJobOf({ root }: Side): readonly string[] {
  const words: string[] = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).scripts.start.split(' ');
  return words.slice(words.indexOf('main'));
}

/** The arguments of Node for each row, and the exit code that shows that the work was done. */
const ROWS: Readonly<Record<string, { readonly args: (side: Side) => readonly string[]; readonly exit: number }>> = {
  sim: { args: built('sim', STRICT, '--runs', '100000'), exit: 0 },
  mutant: { args: built('sim', STRICT, '--draft', 'reference+M-20'), exit: 1 },
  start: { args: ({ root }) => [NPM, '--prefix', root, 'start'], exit: 0 },
  main: { args: (side) => [side.command, ...mainJobOf(side)], exit: 0 },
  test: { args: ({ root }) => [NPM, '--prefix', root, 'test'], exit: 0 },
  verify: { args: built('verify'), exit: 0 },
  verify2: { args: built('verify', '--children', '2'), exit: 0 },
  compare: { args: built('compare', 'reference', resolve('examples/drafts/hold-escalation-releases.ts')), exit: 1 },
  verify4: { args: built('verify', '--children', '4'), exit: 0 },
  sink: { args: built('test', 'sink', `stdio:python3 '${resolve('starters/sink.py')}'`), exit: 0 },
  check: { args: built('check', JOURNAL), exit: 0 },
  saga: { args: built('saga', JOURNAL), exit: 0 },
};

/** Copies of one saga that the release has simulated, so that both sides can read them. `from`: the number in the first name. */
function journalOf({ command }: Side, hasEnds: boolean, from = 0): readonly string[] {
  const trace = execFileSync(process.execPath, [command, 'sim', WORKFLOW, '--trace', '0'], { cwd: work });
  const [header = '', ...rest] = trace.toString().trim().split('\n');
  const saga = rest
    .slice(0, hasEnds ? undefined : -1)
    .map((line) => JSON.parse(line) as { readonly seq: number; readonly cause?: number });
  const lines = Array.from({ length: Math.ceil(JOURNAL_LINES / saga.length) }, (_, copy) =>
    saga.map((line) => {
      const first = copy * saga.length;
      const cause = line.cause === undefined ? undefined : first + line.cause;
      return JSON.stringify({ ...line, seq: first + line.seq, composite: `order-${from + copy}`, cause });
    }),
  );
  return [header, ...lines.flat()];
}

function measure(args: readonly string[], exit: number): Measured {
  const times = join(work, 'times');
  const timed = ['-o', times, '-f', '%U %S %e %M', process.execPath, ...args];
  const { status, stderr, error } = spawnSync('time', timed, { cwd: work, encoding: 'utf8', maxBuffer: 2 ** 28 });
  if (error !== undefined) throw new Error(`GNU time cannot be run: ${error.message}`);
  if (status !== exit) throw new Error(`${args.join(' ')} ends with ${status}:\n${stderr}`);
  const last = readFileSync(times, 'utf8').trim().split('\n').at(-1) ?? '';
  const [user = 0, system = 0, wall = 0, kibibytes = 0] = last.split(' ').map(Number);
  return { processor: user + system, wall, mebibytes: kibibytes / 1024 };
}

const median = (all: readonly number[]): number => all.toSorted((a, b) => a - b)[all.length >> 1] ?? Number.NaN;

try {
  if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs ${values.runs}: give a whole number from 1`);
  if (NPM === '') throw new Error('start this with npm run bench -- release');
  const rows = (values.rows?.split(',') ?? Object.keys(ROWS)).map((name) => {
    const row = ROWS[name];
    if (row === undefined) throw new Error(`there is no row "${name}"; there is: ${Object.keys(ROWS).join(', ')}`);
    return { name, ...row };
  });
  const [theirs, ours] = [buildOfCommit(commit, work, values.built), buildOfWorkingTree()];
  writeFileSync(JOURNAL, `${journalOf(theirs, true).join('\n')}\n`);
  for (const { name, args, exit } of rows) {
    const pairs = Array.from({ length: runs }, () => ({
      before: measure(args(theirs), exit),
      after: measure(args(ours), exit),
    }));
    const figures = (['processor', 'wall', 'mebibytes'] as const).map((key) => {
      const ratio = median(pairs.map(({ before, after }) => after[key] / before[key]));
      const of = (side: 'before' | 'after') => median(pairs.map((pair) => pair[side][key])).toFixed(1);
      return `${key} ${ratio.toFixed(2)} (${of('after')} of ${of('before')})`;
    });
    process.stdout.write(`${name}: ${figures.join(', ')}; ${runs} runs, load ${loadavg()[0]?.toFixed(1)}\n`);
    if (name !== 'check' && name !== 'saga') continue;
    /** Names of one length: V8 shares strings of up to ten characters, so longer names later on would count as growth. */
    const journals = [true, false].map((hasEnds) => journalOf(theirs, hasEnds, 100_000));
    const [ended, closed] = journals.map((lines) => keptBytes(name, lines).toFixed(0));
    process.stdout.write(`${name}: bytes kept for each closed saga: ${ended} with "saga.ended", ${closed} without\n`);
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
