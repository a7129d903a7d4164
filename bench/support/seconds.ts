/** The wall time and the processor time of a run, and how a benchmark prints them. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';

export interface Seconds {
  readonly wall: number;
  readonly processor: number;
}

/** Runs Node with these arguments. The processor time is that of all processes which it starts, also of those that lose their parent. */
export function secondsOfNode(words: readonly string[], cwd?: string): Seconds {
  const timed = [resolve('bench/support/processor-time.py'), process.execPath, ...words];
  const began = performance.now();
  const { stdout, stderr, error } = spawnSync('python3', timed, { cwd, encoding: 'utf8' });
  const wall = (performance.now() - began) / 1000;
  if (error !== undefined) throw error;
  const [exitCode, processor] = stderr.trim().split('\n').slice(-2);
  if (exitCode !== '0') throw new Error(`node ${words.join(' ')} has failed: ${stdout}${stderr}`);
  return { wall, processor: Number(processor) };
}

export const ratioOf = (measured: Seconds, base: Seconds): Seconds => ({
  wall: measured.wall / base.wall,
  processor: measured.processor / base.processor,
});

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
}

export const medianOf = (all: readonly Seconds[]): Seconds => ({
  wall: median(all.map(({ wall }) => wall)),
  processor: median(all.map(({ processor }) => processor)),
});

export const secondsText = ({ wall, processor }: Seconds): string =>
  `wall ${wall.toFixed(1)} s, processor ${processor.toFixed(1)} s`;

export const ratioText = ({ wall, processor }: Seconds): string =>
  `wall ${wall.toFixed(2)}, processor ${processor.toFixed(2)}`;
