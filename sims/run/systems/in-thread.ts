/**
 * A job names its system by `System.sent`, which is plain data from which a worker thread builds the system again. That is impossible for
 * a user's model that contains functions. Such a system registers itself here, and its jobs are then done in the current thread.
 */
import type { DraftForThread, System } from '../../system.ts';

const systemsBySentDraft = new WeakMap<object, System>();

/** Registers a system, so that its jobs stay in this thread. A built-in draft is sent as a name, and needs no entry. */
export function keepInThread(system: Pick<System, 'sent'>): void {
  if (typeof system.sent === 'object') systemsBySentDraft.set(system.sent, system as System);
}

/** Returns the registered system of a job's draft, or undefined if the job may go to any thread. */
export const systemInThread = (sent: DraftForThread): System | undefined =>
  typeof sent === 'object' ? systemsBySentDraft.get(sent) : undefined;
