/** A worker thread: one job after the other, its campaigns kept compiled. Its pool is `worker-pool.ts`. */
import { type Job, JobDoer, type JobResults } from './jobs.ts';

/** Errors as data: on the way between threads an error loses its own name. */
export type Done =
  | { readonly result: JobResults[Job['kind']] }
  | { readonly error: { readonly name: string; readonly message: string } };

const doer = new JobDoer();

export default function work(job: Job): Done {
  try {
    return { result: doer.do(job) };
  } catch (error) {
    return error instanceof Error
      ? { error: { name: error.name, message: error.message } }
      : { error: { name: 'Error', message: String(error) } };
  }
}
