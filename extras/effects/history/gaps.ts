/**
 * A client waits until the effects that it was promised are there. The *gap* is how much longer it waits before its next step. It is
 * counted in turns of the program (`clock/turns.ts`), and not in seconds, so that it means the same at every speed.
 */
import * as z from 'zod';

/**
 * A number of turns, or `last` for the whole horizon. A cancel may have to come sooner: while the job that it cancels is `pending`, or
 * while that action is `running`, so that it can only be a rival.
 */
const gapSchema = z.union([z.int().min(0), z.enum(['last', 'pending', 'running'])]);
export type Gap = z.infer<typeof gapSchema>;

/** By the name of the action or the resource before whose requests they lie. Every other gap is 0. */
export const gapsSchema = z.record(z.string(), gapSchema);
export type Gaps = Readonly<z.infer<typeof gapsSchema>>;

export const isBeforeEnd = (gap: Gap) => gap === 'pending' || gap === 'running';

export const gapBefore = (name: string, gaps: Gaps): Gap => (Object.hasOwn(gaps, name) ? (gaps[name] ?? 0) : 0);
