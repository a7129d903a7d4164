/** What `test effects` needs to know of an effects file, beyond the fields of its `Spec`. */
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { MINUTE, SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import { retryWindowOf } from '../../../conformance/harness/effects-file/lifetimes.ts';
import type { Effect, Spec } from '../../../conformance/harness/effects-file/spec.ts';

/** Whether a matcher under `outcome` is a text such as "1", which was likely meant as an exit code. "402" is likely a printed HTTP status. */
export const isQuotedCode = (sign: string | number): boolean => typeof sign === 'string' && /^\d\d?$/.test(sign);

export const hasRedis = ({ installed }: Spec): boolean => installed.some(({ kind }) => kind === 'redis');

/** A saga may accept a request that it must refuse, and compensate later. Its `pending` response then promises that nothing will stay. */
export const isRefusedLater = ({ name }: Effect, { actions }: Spec): boolean =>
  actions.some((action) => action.name === name && action.atMost === 0);

export const hasReplicas = ({ ownServices }: Spec): boolean => ownServices.some(({ replicas }) => replicas > 1);

/** Returns the ports at which the program's connections get faults. That needs a program that `isContained` in a network of its own. */
export const faultedPortsOf = ({ allow = [], exemptPorts }: Spec, isContained: boolean): readonly number[] =>
  allow.filter((each) => typeof each === 'number').filter((port) => isContained && !exemptPorts.includes(port));

/** For so long an invariant may be false under the clock, unless the file sets `limits.repairMs`. */
const DEFAULT_REPAIR_MS = 30 * SECOND;

export const repairTimeOf = ({ written }: Spec): number => written.limits?.repairMs ?? DEFAULT_REPAIR_MS;

/**
 * Under the clock, so much time passes before each late retry, and each restart of a script. A lock, a lease or a circuit breaker may
 * have to expire first. The delays stay far below the lifetime of a key, so that the retry is still safe.
 */
export const retryDelaysOf = (spec: Spec): readonly number[] =>
  [61 * SECOND, 6 * MINUTE, 31 * MINUTE].map((ms) => Math.min(ms, horizonOf(spec), retryWindowOf(spec) / 32));
