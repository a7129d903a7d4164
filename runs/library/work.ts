/**
 * Runs long work so that it reports its progress and stops on an abort signal. `withWorkerPool` runs it on worker threads. `runGeneratorWithProgress` and
 * `runWithProgressAndAbort` run it in this thread, in short slices between which the event loop turns.
 */

import { availableParallelism } from 'node:os';
import type { Progress as SliceProgress } from '../../sims/model-checker/slices.ts';
import type { Progress } from '../../sims/run/campaign/run-blocks.ts';
import type { StopAndProgressCallbacks as JudgeControl } from '../authors/judge/plan.ts';
import { type Count, integerFrom } from '../inputs/documents.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { workerPool } from '../workers/worker-pool.ts';
import type { AbortAndProgressOptions } from './outcome.ts';

export interface WorkerOptions {
  /** Threads; absent: one per processor, at most 8, and only one for a small campaign. */
  readonly workers?: Count;
}

export const workersFrom = ({ workers }: WorkerOptions): number =>
  workers === undefined ? Math.min(8, availableParallelism()) : integerFrom('--workers', workers, 1, 64);

export interface Running {
  readonly runner: JobRunner;
  readonly stop: () => boolean;
  readonly show: (text: string) => void;
  /** Progress of a campaign, in runs per second since the start. */
  readonly campaign: (label: string) => Progress;
}

function stopwatch(): () => number {
  const started = performance.now();
  return () => Math.max(0.001, (performance.now() - started) / 1000);
}

/** `workers`: a number of threads, or a pool, which is closed in the end. */
export async function withWorkerPool<T>(
  workers: number | JobRunner,
  { signal, onStart, onProgress: show = () => {} }: AbortAndProgressOptions,
  work: (running: Running) => Promise<T>,
): Promise<T> {
  onStart?.();
  const runner = typeof workers === 'number' ? workerPool(workers) : workers;
  const seconds = stopwatch();
  const campaign =
    (label: string): Progress =>
    ({ runs, of, events, violations }) => {
      const rate = Math.round(runs / seconds());
      show(`${label}: ${runs} of ${of} runs, ${rate} runs/s, ${events} events, ${violations} violations`);
    };
  try {
    return await work({ runner, stop: () => signal?.aborted === true, show, campaign });
  } finally {
    await runner.close();
  }
}

/** The event loop runs between two slices. The generator is sent `true` once the signal is aborted. */
export async function runGeneratorWithProgress<Slice, Result>(
  slices: Generator<Slice, Result, boolean | undefined>,
  format: (slice: Slice, seconds: number) => string,
  { signal, onStart, onProgress }: AbortAndProgressOptions,
): Promise<{ readonly value: Result; readonly seconds: number }> {
  onStart?.();
  const seconds = stopwatch();
  for (let slice = slices.next(); ; slice = slices.next(signal?.aborted === true)) {
    if (slice.done === true) return { value: slice.value, seconds: seconds() };
    onProgress?.(format(slice.value, seconds()));
    await new Promise((resolve) => setImmediate(resolve));
  }
}

/** Gives a search or a proof the callbacks by which it reports its progress, pauses between two slices, and learns that it should stop. */
export async function runWithProgressAndAbort<Result>(
  work: (control: JudgeControl) => Promise<Result>,
  format: (slice: SliceProgress, seconds: number) => string,
  { signal, onStart, onProgress }: AbortAndProgressOptions,
): Promise<{ readonly value: Result; readonly seconds: number }> {
  onStart?.();
  const seconds = stopwatch();
  const value = await work({
    stop: () => signal?.aborted === true,
    pause: () => new Promise((resolve) => setImmediate(resolve)),
    onSlice: (slice) => onProgress?.(format(slice, seconds())),
  });
  return { value, seconds: seconds() };
}
