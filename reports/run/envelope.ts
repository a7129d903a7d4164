/**
 * Writes and reads the *envelope* of a run: its times, its host and its version of Node.js. The envelope is a file beside the record, so that
 * equal runs have equal records. Nothing in it influences a verdict.
 */
import * as z from 'zod';
import type { RunTimings } from './record.ts';

const ENVELOPE_FORMAT = 'composite-finality/envelope';

/** The end of the year 9999, after which a date has another form. */
const LAST_DATE = 253_402_300_799_999;

const envelopeSchema = z.object({
  format: z.literal(ENVELOPE_FORMAT),
  version: z.literal(1),
  startedAt: z.int().min(0),
  endedAt: z.int().min(0).max(LAST_DATE),
  host: z.string().max(1024),
  runtime: z.string().max(1024),
  durations: z.record(z.string().max(1024), z.int().min(0)).optional(),
  testRun: z.string().max(1024).optional(),
});

/** Ends with a line break. */
export function envelopeJson({ startedAt, endedAt, host, runtime, durations, testRun }: RunTimings): string {
  return `${JSON.stringify({ format: ENVELOPE_FORMAT, version: 1, startedAt, endedAt, host, runtime, durations, testRun }, null, 1)}\n`;
}

/** Null if the value is not an envelope. */
export function readEnvelope(value: unknown): RunTimings | null {
  const result = envelopeSchema.safeParse(value);
  if (!result.success) return null;
  const { startedAt, endedAt, host, runtime, durations, testRun } = result.data;
  return {
    startedAt,
    endedAt,
    host,
    runtime,
    ...(durations === undefined ? {} : { durations }),
    ...(testRun && { testRun }),
  };
}
