/**
 * Injects the faults between a successful prepare and its commit, which show whether the program keeps its reservation: the server is restarted, or
 * the client waits for almost as long as the reservation must last. A fault is *due* if the schedule has it at this point, which `context.faultAt`
 * and `time.offerDelay` ask. Each such question makes a fault point.
 */
import { type EffectSpec, faultsNotExcluded } from '../../../conformance/harness/effects-file/spec.ts';
import { reservationLifetimeOf } from '../file/reservations.ts';
import { BEFORE_COMMIT } from '../history/points.ts';
import type { ClientSession } from './session.ts';

/** The client waits for this share of `expires.hold`, the promised lifetime of a reservation. The rest is left for the requests themselves. */
const SHARE_OF_LIFETIME = 0.95;

/** `effect` is the resource, or the action that commits. Returns whether a fault was injected, after which a login may have ended. */
export async function disturbReservationIfDue(session: ClientSession, effect: EffectSpec): Promise<boolean> {
  const { context } = session;
  const { spec, time, faults } = context;
  if (faults.injectedCount > 0) return false;

  /** The fault `restart` at the prepare repeats that request, which would make a forgotten reservation anew. */
  if (session.canKill && context.faultAt(BEFORE_COMMIT, faultsNotExcluded(['restart'], spec, effect)) !== undefined) {
    context.log.noteInjection('restart', 'the server is killed and started again before the commit');
    await context.supervisor.kill();
    await context.supervisor.ensureRunning();
    return true;
  }

  if (time?.offerDelay(BEFORE_COMMIT, ['a slow commit'], effect) === undefined) return false;
  await waitWithinReservation(session);
  return true;
}

/** The client waits for nearly all of `expires.hold`, and for at most the file's `clock`. */
export async function waitWithinReservation({ context: { spec, time }, deliveries }: ClientSession): Promise<void> {
  if (time === undefined) return;
  const ms = Math.min(time.length, Math.floor(SHARE_OF_LIFETIME * reservationLifetimeOf(spec)));
  /** The callback runs whenever the program is idle during the wait. */
  await time.jumpBy(ms, 'lets the client wait', { atRest: deliveries.ensureRunningAndDeliver });
}
