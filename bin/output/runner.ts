/** What `sim` and `main` share: worker threads, a progress line, and Ctrl-C that stops the search and keeps the result. */

import type { Progress } from '../../sims/run/added-up.ts';
import type { JobRunner } from '../../sims/workers/jobs.ts';
import { workerPool } from '../../sims/workers/worker-pool.ts';
import { onInterrupt } from './interrupt.ts';
import { progressLine } from './terminal.ts';

interface Running {
  readonly runner: JobRunner;
  readonly stop: () => boolean;
  readonly show: (text: string) => void;
  /** Progress of a campaign, in runs per second since the start. */
  readonly campaign: (label: string) => Progress;
}

export async function withRunner<T>(workers: number, work: (running: Running) => Promise<T>): Promise<T> {
  let interrupted = false;
  const release = onInterrupt(() => {
    interrupted = true;
  });
  const runner = workerPool(workers);
  const line = progressLine();
  const started = performance.now();
  const campaign =
    (label: string): Progress =>
    ({ runs, of, events, violations }) => {
      const rate = Math.round(runs / Math.max(0.001, (performance.now() - started) / 1000));
      line.show(`${label}: ${runs} of ${of} runs, ${rate} runs/s, ${events} events, ${violations} violations`);
    };
  try {
    return await work({ runner, stop: () => interrupted, show: line.show, campaign });
  } finally {
    line.done();
    release();
    await runner.close();
  }
}
