/** Rows of `npm run bench -- explore`: processor time and memory of whole commands, in alternating runs. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { folder } from '../../test/bin/folder.ts';
import { COMMAND } from '../../test/command.ts';
import { spinOnFile } from '../../test/sims/model-checker/models/spin.ts';

const TELLS_USAGE = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`;

export interface Usage {
  /** Of processor time. */
  readonly seconds: number;
  readonly wallSeconds: number;
  readonly mebibytes: number;
  readonly out: string;
}

/** `codes`: the exit codes with which the command has done its work. */
export function measured(line: string, command: string = COMMAND[0], codes: readonly number[] = [0]): Usage {
  const { path, remove } = folder();
  const started = performance.now();
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['--import', TELLS_USAGE, command, ...line.split(' ')],
    {
      cwd: path,
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    },
  );
  const wallSeconds = (performance.now() - started) / 1e3;
  remove();
  if (!codes.includes(status ?? -1)) throw new Error(`${stdout}${stderr}`);
  const usage: NodeJS.ResourceUsage = JSON.parse(stderr.trimEnd().split('\n').at(-1) ?? '');
  return {
    seconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
    wallSeconds,
    mebibytes: usage.maxRSS / 1024,
    out: stdout,
  };
}

export function proofFigures(runs: number, median: (all: readonly number[]) => number): object {
  const rounds = Array.from({ length: runs }, () => ({
    verify: measured('verify --no-proofs'),
    usual: measured('prove --allow usual'),
    default: measured('prove'),
  }));
  const figures = (which: keyof (typeof rounds)[number]) => ({
    processorSeconds: median(rounds.map((round) => round[which].seconds)),
    ratio: median(rounds.map((round) => round[which].seconds / round.verify.seconds)),
    mebibytes: median(rounds.map((round) => round[which].mebibytes)),
  });
  return { row: 'prove', runs, verify: figures('verify'), usual: figures('usual'), default: figures('default') };
}

/** `release`: a built checkout to compare with. */
export function ewdFigures(runs: number, median: (all: readonly number[]) => number, release?: string): object {
  const line = `verify ${resolve('test/sims/generic/models/ewd840.mjs')}`;
  const rounds = Array.from({ length: runs }, () => ({
    ours: measured(line).seconds,
    theirs: release === undefined ? Number.NaN : measured(line, resolve(release, 'dist/bin/finality.js')).seconds,
  }));
  return {
    row: 'ewd840',
    runs,
    processorSeconds: median(rounds.map(({ ours }) => ours)),
    ratio: median(rounds.map(({ ours, theirs }) => ours / theirs)),
  };
}

/**
 * The reference with two children under the usual faults. Our side is the whole command, with its seeded runs, its proofs and its reductions.
 * Spin's side is its compiled verifier on our export, which has the monitor of Theorem 1 alone. The row also has our side without the
 * seeded runs, and Spin's side with the time to generate and compile its verifier.
 */
export function referenceFigures(runs: number, median: (all: readonly number[]) => number): object {
  const children = 2;
  const bounds = `--children ${children} --allow usual`;
  const { written, remove } = folder();
  const exported = pathToFileURL(written('reference.pml', measured(`export promela ${bounds}`).out));
  const rounds = Array.from({ length: runs }, () => ({
    ours: measured(`verify ${bounds} --json`),
    withoutRuns: measured(`verify ${bounds} --runs 0 --json`),
    spin: spinOnFile(exported, children),
  }));
  remove();
  return {
    runs,
    states: {
      ours: JSON.parse(rounds[0]?.ours.out ?? '{}').states,
      spin: rounds[0]?.spin.states,
    },
    processorSeconds: {
      ours: median(rounds.map(({ ours }) => ours.seconds)),
      oursWithoutRuns: median(rounds.map(({ withoutRuns }) => withoutRuns.seconds)),
      spin: median(rounds.map(({ spin }) => spin.processorSeconds)),
      spinWithBuild: median(rounds.map(({ spin }) => spin.processorSeconds + spin.buildSeconds)),
      ratio: median(rounds.map(({ ours, spin }) => ours.seconds / spin.processorSeconds)),
    },
  };
}
