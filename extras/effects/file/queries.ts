/**
 * Derives from an effects file what `test effects` needs to know beyond the fields of its `Spec` (the file with its defaults filled in). `written`
 * is the file as the user wrote it, `ownServices` are the user's code, and `installed` are the stores and brokers that the harness starts.
 */
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { MINUTE, SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import type { EffectSpec, Spec } from '../../../conformance/harness/effects-file/spec.ts';

/** Whether a matcher under `outcome` is a text such as "1", which was likely meant as an exit code. "402" is likely a printed HTTP status. */
export const isQuotedExitCode = (matcher: string | number): boolean =>
  typeof matcher === 'string' && /^\d\d?$/.test(matcher);

export const hasRedis = ({ installed }: Spec): boolean => installed.some(({ kind }) => kind === 'redis');

/**
 * Whether the action must never succeed (`atMost` is 0). A saga may accept such a request, and compensate later. Its `pending` response then
 * promises that nothing will stay.
 */
export const mustNeverSucceed = ({ name }: EffectSpec, { actions }: Spec): boolean =>
  actions.some((action) => action.name === name && action.atMost === 0);

export const hasReplicas = ({ ownServices }: Spec): boolean => ownServices.some(({ replicas }) => replicas > 1);

/** Returns the ports at which the program's connections get faults. That needs a program that `isContained` in a network of its own. */
export const faultedPortsOf = ({ allow = [], exemptPorts }: Spec, isContained: boolean): readonly number[] =>
  allow.filter((each) => typeof each === 'number').filter((port) => isContained && !exemptPorts.includes(port));

/** On the virtual clock, an invariant may be false for this long, unless the file sets `limits.repairMs`. */
const DEFAULT_REPAIR_MS = 30 * SECOND;

export const repairTimeOf = ({ written }: Spec): number => written.limits?.repairMs ?? DEFAULT_REPAIR_MS;

/**
 * Returns the time that passes on the virtual clock before each late retry, and each restart of a script. A lock, a lease or a circuit breaker may
 * have to expire first. The delays stay far below the lifetime of an idempotency key (`retryWindowOf`), so that the retry is still safe, and within
 * the time that passes at the end of a run (`horizonOf`).
 */
export const retryDelaysOf = (spec: Spec): readonly number[] =>
  [61 * SECOND, 6 * MINUTE, 31 * MINUTE].map((ms) => Math.min(ms, horizonOf(spec), retryWindowOf(spec) / 32));
