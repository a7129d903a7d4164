/**
 * Writes and reads the *envelope* of a run: its times, its host and its version of Node.js. The envelope is a file beside the record, so that
 * equal runs have equal records. Nothing in it influences a verdict.
 */
import * as z from 'zod';
import type { RunTimings } from './record.ts';

const ENVELOPE_FORMAT = 'composite-finality/envelope';

const envelopeSchema = z.object({
  format: z.literal(ENVELOPE_FORMAT),
  version: z.literal(1),
  startedAt: z.int().min(0),
  endedAt: z.int().min(0),
  host: z.string().max(1024),
  runtime: z.string().max(1024),
  durations: z.record(z.string().max(1024), z.int().min(0)).optional(),
});

/** Ends with a line break. */
export function envelopeJson({ startedAt, endedAt, host, runtime, durations }: RunTimings): string {
  return `${JSON.stringify({ format: ENVELOPE_FORMAT, version: 1, startedAt, endedAt, host, runtime, durations }, null, 1)}\n`;
}

/** Null if the value is not an envelope. */
export function readEnvelope(value: unknown): RunTimings | null {
  const result = envelopeSchema.safeParse(value);
  if (!result.success) return null;
  const { startedAt, endedAt, host, runtime, durations } = result.data;
  return { startedAt, endedAt, host, runtime, ...(durations === undefined ? {} : { durations }) };
}
