/** When a search cannot use the clock, and runs in real time. Each reason completes the sentence "It ran in real time, since …". */
import type { Spec } from '../file/spec.ts';
import type { Run } from './run.ts';

export const BY_FLAG = '--real-time was given';
export const FOR_POWER_LOSS = '--power-loss needs it';
export const WORKS_ONLY_SO = 'the run without faults works only in real time';

/** The program relies on a server that the harness does not start. */
export function whyClockCannotWork({ database, server, services, allow = [] }: Spec): string | undefined {
  const external = services.find(({ upstream, run }) => upstream !== undefined && run === undefined);
  const outsider =
    (database?.server && 'your own database server') ??
    (server?.url && 'a server that is running already') ??
    (external && `the upstream of ${external.name}`) ??
    (allow.length > 0 ? `the server at ${allow[0]} ("allow")` : undefined);
  return outsider && `${outsider} does not follow the clock: only what the harness starts does`;
}

/**
 * Whether this run without faults may have gone wrong only because of the clock, as if the program waits for something outside. That
 * can make a request fail or an effect stay away. It is no excuse for a double or a broken invariant, which real time would only hide.
 */
export function mayWorkInRealTime({ harms, unjudged, blame }: Run): boolean {
  if (unjudged !== null) return blame === 'target';
  return harms.length > 0 && !harms.some(({ rule }) => rule === 'SAGA-DOUBLE' || rule === 'EFFECT-INVARIANT');
}

export const underClockText = ({ harms: [first], unjudged }: Run): string =>
  `under the clock, the run without faults went wrong: ${unjudged ?? `${first?.harm}: ${first?.cause}`}`;
