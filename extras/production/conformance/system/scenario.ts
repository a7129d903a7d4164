/**
 * Defines the scenario of a system's schedule, and the faults that can be injected at its calls; network.ts carries them out. `alias(name, text, weight)`
 * copies a row of the harness's common faults. Saved schedules contain the fields and the faults' names, seeds depend on the faults' order, and the user docs
 * show their comments.
 */
import * as z from 'zod';
import { alias, type CallFault, type FaultKind, NO_FAULT } from '../../../../conformance/harness/search/faults.ts';
import type { StoreKill } from './store-link.ts';

export const scenarioSchema = z.strictObject({
  /** These composites are open at once, and each has a child at every sink. `altered` names the sink that is given another act than the approved one. */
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
export type SystemScenario = z.infer<typeof scenarioSchema>;

/** `outage` and `patientTtl` are multiples of `limits.ttlMs`. */
export const TIMES = { outage: 1.5, patientTtl: 5, unhurriedMs: 120_000, farMs: 2 ** 31 + 60_000 } as const;

export interface SystemFault extends CallFault {
  /** Whom the fault kills in place of the caller. A killed `coordinator` stays down, and `all` spares the stores. */
  readonly victim?: 'coordinator' | 'callee' | 'all';
  readonly arrivesTwice?: true;
}

const killing = (victim: NonNullable<SystemFault['victim']>, row: CallFault): SystemFault => ({ ...row, victim });

export const CALL_FAULTS = {
  /**
   * The coordinator gets SIGKILL before its call arrives. It is started again only when the prepared sinks have
   * committed or released by themselves.
   */
  'coordinator-dies': killing(
    'coordinator',
    alias('kill-before', 'the coordinator died before the call arrived, and stayed away', 2),
  ),
  /** The call takes effect, and the caller gets error -32020. */
  'reply-lost': alias('reply-lost', 'the call took effect, and its reply was lost'),
  /** The call has no effect, and the caller gets error -32020. */
  'request-lost': alias('request-lost', 'the call was lost'),
  /** The caller gets SIGKILL after the effect and before the reply, and is restarted. */
  'caller-killed': alias('kill-after', 'the call took effect, and the caller was killed before the reply'),
  /** The process that serves the call gets SIGKILL after the effect and before the reply, and is restarted. */
  'callee-killed': killing(
    'callee',
    alias('kill-after', 'the call took effect, and the process that served it was killed'),
  ),
  /** The request is late by 1.5 × `ttlMs`. */
  'request-delayed': alias('request-slow'),
  /** The reply is late by 1.5 × `ttlMs`. */
  'reply-delayed': alias('reply-slow', 'the reply arrived late'),
  /** The two processes cannot reach each other for 1.5 × `ttlMs`. */
  cut: alias('partition', 'the two processes were cut off from each other for a while'),
  /** The request arrives twice at once. */
  repeated: { ...NO_FAULT, arrivesTwice: true, text: 'the call arrived twice at once' },
  /** The call takes effect, and the caller gets error -32603. */
  'odd-error': alias('error-after', 'the call took effect, and the reply was an error that no contract names', 0.5),
  /**
   * The coordinator, the log and the sinks get SIGKILL together, after 130 other composites have ended. The coordinator
   * and the log must still know those.
   */
  'all-killed': killing('all', alias('kill-before', 'coordinator, log and sinks were killed before the call arrived')),
} as const satisfies Record<string, SystemFault>;

export const STORE_FAULTS = {
  /** The store gets SIGKILL with all its processes, in place of its reply. */
  'store-killed-after': { when: 'after', kills: true, text: 'the store did it, and was killed before its reply' },
  /** The store gets SIGKILL with all its processes, as soon as it has the request. */
  'store-killed-during': { when: 'during', kills: true, text: 'the store was killed as soon as it had the request' },
  /** The store gets SIGKILL with all its processes, before it has the request. */
  'store-killed-before': { when: 'before', kills: true, text: 'the store was killed before it had the request' },
} as const satisfies Record<string, FaultKind & Pick<StoreKill, 'when'>>;

export const FAULTS = { ...CALL_FAULTS, ...STORE_FAULTS } as const;
export type SystemFaultName = keyof typeof FAULTS;
