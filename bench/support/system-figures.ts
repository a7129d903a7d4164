/**
 * Rows of `npm run bench -- explore`: the whole command `verify` on a user's own system, beside Spin or another build. Each build
 * checks the example in its own folder, since a system imports the package that it lies in.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { folder } from '../../test/bin/folder.ts';
import { COMMAND } from '../../test/command.ts';
import { paxosTwin, twoPhaseTwin } from '../../test/sims/generic/models/index.ts';
import { measured, type Usage } from './command-figures.ts';

type Median = (all: readonly number[]) => number;

interface Build {
  readonly root: string;
  readonly command: string;
}

/** A system as an expression over the exports of one example. */
interface Instance {
  readonly example: string;
  readonly expression: string;
}

const OURS: Build = { root: resolve('.'), command: COMMAND[0] };
const EXAMPLES = 'examples/systems';
/** Held, violated, and not judged. */
const VERDICT_CODES = [0, 1, 2];

const twoPhase = (managers: number): Instance => ({
  example: 'two-phase.ts',
  expression: `example.twoPhase(${managers})`,
});
const PAXOS: Instance = { example: 'paxos-commit.ts', expression: '{ ...example.paxosCommit(4, 4), faults: {} }' };
/** A network that may lose messages has the same graph for safety and for liveness. */
const LOSSY_TWO_PHASE: Instance = {
  example: 'two-phase.ts',
  expression: '{ ...example.twoPhase(9), network: { repeats: true, loses: true } }',
};

function otherBuild(release: string | undefined): Build {
  if (release === undefined) throw new Error('this row compares two builds: give --release FOLDER, a built checkout');
  const command = resolve(release, 'dist/bin/finality.js');
  if (!existsSync(command)) throw new Error(`there is no ${command}: run \`npm run build\` in ${release}`);
  return { root: resolve(release), command };
}

function verify({ root, command }: Build, { example, expression }: Instance, ...flags: readonly string[]): Usage {
  const { written, remove } = folder();
  const source = `import * as example from ${JSON.stringify(join(root, EXAMPLES, example))};\nexport default ${expression};\n`;
  try {
    return measured(['verify', written('system.mts', source), ...flags].join(' '), command, VERDICT_CODES);
  } finally {
    remove();
  }
}

/** Medians of alternating runs. */
function compared(runs: number, median: Median, ours: () => number, theirs: () => number) {
  const pairs = Array.from({ length: runs }, () => ({ ours: ours(), theirs: theirs() }));
  return {
    ours: median(pairs.map((pair) => pair.ours)),
    theirs: median(pairs.map((pair) => pair.theirs)),
    ratio: median(pairs.map((pair) => pair.ours / pair.theirs)),
  };
}

/** Wall time beside Spin's verifier, each with its default reductions. Spin judges no liveness here, so neither do we. */
export function defaultsFigures(runs: number, median: Median): object {
  const beside = (instance: Instance, spin: (isReduced: boolean) => { readonly seconds: number }) =>
    compared(
      runs,
      median,
      () => verify(OURS, instance, '--no-closure').wallSeconds,
      () => spin(true).seconds,
    );
  return { twoPhase: beside(twoPhase(8), twoPhaseTwin(8).spin), paxos: beside(PAXOS, paxosTwin(4).spin) };
}

export function symmetryFigures(runs: number, median: Median, release?: string): object {
  const wallSeconds = (build: Build) => () => verify(build, twoPhase(10), '--no-closure').wallSeconds;
  return { wallSeconds: compared(runs, median, wallSeconds(OURS), wallSeconds(otherBuild(release))) };
}

export function memoryFigures(runs: number, median: Median, release?: string): object {
  const mebibytes = (build: Build) => () => verify(build, PAXOS, '--no-symmetry').mebibytes;
  return { mebibytes: compared(runs, median, mebibytes(OURS), mebibytes(otherBuild(release))) };
}

export function livenessFigures(): object {
  const { out, mebibytes, seconds } = verify(OURS, LOSSY_TWO_PHASE, '--no-symmetry', '--json');
  const { states, properties } = JSON.parse(out);
  return { states, properties, mebibytes: Math.round(mebibytes), processorSeconds: Math.round(seconds) };
}

/** The processor time for each example, over that of the other build. */
export function examplesFigures(runs: number, median: Median, release?: string): object {
  const other = otherBuild(release);
  const names = readdirSync(EXAMPLES, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.ts') && !name.endsWith('parties.ts'),
  );
  const ratioOf = (name: string): number => {
    const seconds = (build: Build) => () =>
      measured(`verify ${join(build.root, EXAMPLES, name)}`, build.command, VERDICT_CODES).seconds;
    return compared(runs, median, seconds(OURS), seconds(other)).ratio;
  };
  return { ratios: Object.fromEntries(names.map((name) => [name, ratioOf(name)])) };
}
