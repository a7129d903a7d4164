/** What a schedule of a system consists of: composites, times, and the faults that can strike at calls. */
import * as z from 'zod';
import type { FaultKind } from '../../search/generator.ts';

export const scenarioSchema = z.strictObject({
  /** They are open at once, and each has a child at every sink. `altered`: the sink that is given another act. */
  composites: z
    .array(z.strictObject({ n: z.int().min(1).max(4), altered: z.string().max(24).optional() }))
    .min(1)
    .max(4)
    .refine((all) => new Set(all.map(({ n }) => n)).size === all.length, 'two composites have one number'),
  /** Promises and the deadline outlast an outage or a restart; otherwise they run out during it. */
  isPatient: z.literal(true).optional(),
  /** The probes are read until the timers of all promises are over, also if everything has closed before. */
  lingers: z.literal(true).optional(),
  /** Promises and the deadline are further away than 31 bits of ms hold. */
  isFar: z.literal(true).optional(),
  /** So many other composites have ended before. */
  crowd: z.int().min(1).max(1_000).optional(),
  /** The commits of so many other composites stay open throughout. */
  hanging: z.int().min(1).max(11).optional(),
});
export type Scenario = z.infer<typeof scenarioSchema>;

/** In multiples of `limits.ttlMs`, or in ms. */
export const TIMES = { outage: 1.5, patientTtl: 5, unhurriedMs: 120_000, farMs: 2 ** 31 + 60_000 } as const;

export const CALL_FAULTS = {
  'coordinator-dies': { text: 'the coordinator died before the call arrived, and stayed away', kills: true, weight: 2 },
  'reply-lost': { text: 'the call took effect, and its reply was lost' },
  'request-lost': { text: 'the call was lost' },
  'caller-killed': { text: 'the call took effect, and the caller was killed before the reply', kills: true },
  'callee-killed': { text: 'the call took effect, and the process that served it was killed', kills: true },
  'request-delayed': { text: 'the call arrived late' },
  'reply-delayed': { text: 'the reply arrived late' },
  cut: { text: 'the two processes were cut off from each other for a while' },
  repeated: { text: 'the call arrived twice at once' },
  'odd-error': { text: 'the call took effect, and the reply was an error that no contract names', weight: 0.5 },
  'all-killed': { text: 'coordinator, log and sinks were killed before the call arrived', kills: true },
} as const satisfies Record<string, FaultKind>;

export const STORE_FAULTS = {
  'store-killed-after': { text: 'the store did it, and was killed before its reply', kills: true },
  'store-killed-during': { text: 'the store was killed as soon as it had the request', kills: true },
  'store-killed-before': { text: 'the store was killed before it had the request', kills: true },
} as const satisfies Record<string, FaultKind>;

export const FAULTS = { ...CALL_FAULTS, ...STORE_FAULTS } as const;
export type Fault = keyof typeof FAULTS;
