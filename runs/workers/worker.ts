/** The entry of a worker thread, which `worker-pool.ts` starts. It does one job at a time, and keeps its campaigns compiled between jobs. */
import { type Job, JobExecutor, type JobResults } from './jobs.ts';

/** The result of a job. An error is sent as data, since an `Error` would lose its name between threads. */
export type JobOutcome =
  | { readonly result: JobResults[Job['kind']] }
  | { readonly error: { readonly name: string; readonly message: string } };

const doer = new JobExecutor();

export default function work(job: Job): JobOutcome {
  try {
    return { result: doer.do(job) };
  } catch (error) {
    return error instanceof Error
      ? { error: { name: error.name, message: error.message } }
      : { error: { name: 'Error', message: String(error) } };
  }
}
