/**
 * `npm run bench -- explore [--runs N] [--rows a,b]`: the explorer beside Spin on M1 with 5 children, in alternating runs, without
 * reductions (`plain`) and with each tool's default ones (`reduced`), and M1 with 8 children (`eight`). The open engine
 * beside Spin, without reductions: TwoPhase with 8 managers (`two-phase`) and Paxos Commit (`paxos`). `prove` has the commands
 * `prove --allow usual` and `prove` beside `verify`; `ewd840` has `verify` beside that of `--release FOLDER`; `fischer` has five
 * processes under `time`. `defaults` has `verify` beside Spin, each with its default reductions, and `liveness` a graph of ten
 * million states. With `--release FOLDER`, `symmetry`, `memory` and `examples` compare the two builds. Prints a line of JSON a row.
 * `reference` has `verify` of the reference beside Spin on its exported Promela.
 * Each of our runs is a process of its own, so that nothing is warm; filling the tables is included, and of Spin only the
 * verifier's own run counts in a ratio.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { fischer } from '../examples/systems/fischer.ts';
import { LARGE_LEVEL, PLAIN_SEARCH } from '../sims/model-checker/search/options.ts';
import { explore } from '../sims/model-checker/search/search.ts';
import { StateSpace } from '../sims/model-checker/successors/state-space.ts';
import { verified } from '../test/sims/generic/fixture.ts';
import { paxosTwin, type Twin, twoPhaseTwin } from '../test/sims/generic/models/index.ts';
import { m1 } from '../test/sims/model-checker/models/m1.ts';
import { type SpinCount, spinOn } from '../test/sims/model-checker/models/spin.ts';

interface Row {
  readonly search: () => { readonly states: number; readonly bytes: number };
  readonly spin?: () => SpinCount;
}

interface Measured {
  readonly states: number;
  readonly seconds: number;
  readonly processorSeconds: number;
  readonly bytesPerState: number;
}

const tuned =
  (children: number, symmetry: boolean, deadMessages: boolean): Row['search'] =>
  () =>
    explore(new StateSpace(m1(children), { deadMessages }), { ...PLAIN_SEARCH, symmetry, groupedFrom: LARGE_LEVEL });

const open = ({ definition, spin }: Twin): Row => ({
  search: () => verified(definition, { symmetry: false, liveness: false }).result,
  spin,
});

const ROWS: Readonly<Record<string, Row>> = {
  plain: { search: tuned(5, false, false), spin: () => spinOn(5) },
  reduced: { search: tuned(5, true, true), spin: () => spinOn(5, true) },
  eight: { search: tuned(8, true, false) },
  'two-phase': open(twoPhaseTwin(8)),
  fischer: { search: () => verified(fischer(5, 10, 21)).result },
  paxos: open(paxosTwin(4)),
};

function rowOf(name: string): Row {
  const row = ROWS[name];
  if (row === undefined)
    throw new Error(`there is no row "${name}"; there is: ${Object.keys({ ...ROWS, ...OF_COMMANDS }).join(', ')}`);
  return row;
}

function measure({ search }: Row): Measured {
  const [started, used] = [performance.now(), process.cpuUsage()];
  const { states, bytes } = search();
  const { user, system } = process.cpuUsage(used);
  const seconds = (performance.now() - started) / 1e3;
  return { states, seconds, processorSeconds: (user + system) / 1e6, bytesPerState: bytes / states };
}

function measureApart(name: string): Measured {
  const args = ['--import', 'tsx', fileURLToPath(import.meta.url), '--one', name];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  return JSON.parse(stdout) as Measured;
}

const median = (all: readonly number[]): number =>
  Number((all.toSorted((a, b) => a - b)[all.length >> 1] ?? Number.NaN).toPrecision(3));

const { values } = parseArgs({
  options: {
    release: { type: 'string' },
    one: { type: 'string' },
    rows: { type: 'string' },
    runs: { type: 'string', default: '5' },
  },
});
const runs = Number(values.runs);
if (!Number.isInteger(runs) || runs < 1) throw new Error(`--runs ${values.runs}: give a whole number from 1`);

function figuresOf(name: string): object {
  const row = rowOf(name);
  const pairs = Array.from({ length: runs }, () => ({
    spin: row.spin?.(),
    ours: measureApart(name),
  }));
  const times = (key: 'seconds' | 'processorSeconds') => ({
    ours: median(pairs.map(({ ours }) => ours[key])),
    ...(row.spin && {
      spin: median(pairs.map(({ spin }) => spin?.[key] ?? Number.NaN)),
      ratio: median(pairs.map(({ spin, ours }) => ours[key] / (spin?.[key] ?? Number.NaN))),
    }),
  });
  return {
    row: name,
    runs,
    states: { ours: pairs[0]?.ours.states, spin: pairs[0]?.spin?.states },
    bytesPerState: median(pairs.map(({ ours }) => ours.bytesPerState)),
    seconds: times('seconds'),
    processorSeconds: times('processorSeconds'),
  };
}

type Figures = (runs: number, middle: typeof median, release?: string) => object;

/** These run the built command, which is built when they are imported. */
const OF_COMMANDS: Readonly<Record<string, () => Promise<Figures>>> = {
  reference: async () => (await import('./support/command-figures.ts')).referenceFigures,
  prove: async () => (await import('./support/command-figures.ts')).proofFigures,
  ewd840: async () => (await import('./support/command-figures.ts')).ewdFigures,
  defaults: async () => (await import('./support/system-figures.ts')).defaultsFigures,
  liveness: async () => (await import('./support/system-figures.ts')).livenessFigures,
  symmetry: async () => (await import('./support/system-figures.ts')).symmetryFigures,
  memory: async () => (await import('./support/system-figures.ts')).memoryFigures,
  examples: async () => (await import('./support/system-figures.ts')).examplesFigures,
};

const NEED_RELEASE = ['symmetry', 'memory', 'examples'];
const canRun = (name: string): boolean => values.release !== undefined || !NEED_RELEASE.includes(name);

if (values.one !== undefined) process.stdout.write(JSON.stringify(measure(rowOf(values.one))));
else
  for (const name of values.rows?.split(',') ?? Object.keys({ ...ROWS, ...OF_COMMANDS }).filter(canRun)) {
    const own = OF_COMMANDS[name];
    const figures = own === undefined ? figuresOf(name) : { row: name, ...(await own())(runs, median, values.release) };
    process.stdout.write(`${JSON.stringify(figures)}\n`);
  }
