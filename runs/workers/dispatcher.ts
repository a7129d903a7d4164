/**
 * Distributes jobs among worker threads. A thread computes the transition tables of each draft that it is given, which is slow. So the jobs of one draft go to
 * the same threads where possible.
 *
 * A job of the kind `block` makes some seeded runs, and one of the kind `shrink` shortens a failing run.
 */
import type { Job, JobResults, JobRunner } from './jobs.ts';

interface Thread {
  readonly runner: JobRunner;
  /** The drafts that it has been given. */
  readonly drafts: Set<string>;
  isBusy: boolean;
}

interface Waiting {
  readonly job: Job;
  /** The draft whose tables a thread keeps after the job. */
  readonly draft: string | undefined;
  readonly resolve: (result: JobResults[Job['kind']]) => void;
  readonly reject: (error: unknown) => void;
}

const draftOf = (job: Job): string | undefined => {
  if (job.kind !== 'block' && job.kind !== 'shrink') return undefined;
  return typeof job.draft === 'string' ? job.draft : job.draft.name;
};

/**
 * A free thread takes the oldest job of a draft that it knows, or else of a draft that no thread knows, or else any job. So no thread is idle while a job
 * waits. Each runner gets one job at a time.
 */
export class Dispatcher implements JobRunner {
  private readonly threads: readonly Thread[];
  private readonly waiting: Waiting[] = [];
  private readonly given = new Set<string>();
  private isClosed = false;

  constructor(runners: readonly JobRunner[]) {
    this.threads = runners.map((runner) => ({ runner, drafts: new Set(), isBusy: false }));
  }

  do<J extends Job>(job: J): Promise<JobResults[J['kind']]>;
  do(job: Job): Promise<JobResults[Job['kind']]> {
    if (this.isClosed) return Promise.reject(new Error('the pool is closed'));
    return new Promise((resolve, reject) => {
      const draft = draftOf(job);
      this.waiting.push({ job, draft, resolve, reject });
      const free = this.threads.filter(({ isBusy }) => !isBusy);
      const thread = free.find(({ drafts }) => draft !== undefined && drafts.has(draft)) ?? free[0];
      if (thread !== undefined) void this.work(thread);
    });
  }

  async close(): Promise<void> {
    this.isClosed = true;
    for (const { reject } of this.waiting.splice(0)) reject(new Error('the pool is closed'));
    await Promise.all(this.threads.map(({ runner }) => runner.close()));
  }

  private async work(thread: Thread): Promise<void> {
    thread.isBusy = true;
    for (let next = this.takeFor(thread); next !== undefined; next = this.takeFor(thread))
      await thread.runner.do(next.job).then(next.resolve, next.reject);
    thread.isBusy = false;
  }

  private takeFor({ drafts }: Thread): Waiting | undefined {
    const { waiting, given } = this;
    const ofKnownDraft = waiting.findIndex(({ draft }) => draft === undefined || drafts.has(draft));
    const index =
      ofKnownDraft >= 0 ? ofKnownDraft : waiting.findIndex(({ draft }) => draft !== undefined && !given.has(draft));
    const [next] = waiting.splice(Math.max(0, index), 1);
    if (next?.draft !== undefined) for (const known of [drafts, given]) known.add(next.draft);
    return next;
  }
}
