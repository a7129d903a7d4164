/**
 * A client waits until the effects that it was promised are there. The *gap* is how much longer it waits before its next step, and the search varies
 * it. A gap is counted in *turns*, and not in seconds, so that it means the same at every speed. A turn ends when the program becomes idle after it
 * has changed something (`clock/turns.ts`). Saved failures store gaps, so their values must not change.
 */
import * as z from 'zod';

/**
 * A gap is a number of turns, or `last` for the whole horizon (the time that passes at the end of a run). A cancel may have to come sooner: while
 * the job that it cancels is `pending`, or while that action is `running`, in which case the cancel can only be sent as a rival.
 */
const gapSchema = z.union([z.int().min(0), z.enum(['last', 'pending', 'running'])]);
export type ClientWait = z.infer<typeof gapSchema>;

/** Maps the name of an action or a resource to the gap before its requests. Every other gap is 0. */
export const clientWaitsSchema = z.record(z.string(), gapSchema);
export type ClientWaits = Readonly<z.infer<typeof clientWaitsSchema>>;

/** Whether the next step is sent before the work of the previous one has ended. */
export const isSentDuringPreviousWork = (gap: ClientWait) => gap === 'pending' || gap === 'running';

export const clientWaitBefore = (name: string, gaps: ClientWaits): ClientWait =>
  Object.hasOwn(gaps, name) ? (gaps[name] ?? 0) : 0;
