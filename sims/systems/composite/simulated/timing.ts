/** The durations of a run in ms, from the act's TTLs and the scenario's thousandths of the smallest TTL. */
import type { Duration } from '../../../../model/composite/draft.ts';
import { TIMERS, type Timer } from '../../../../model/names.ts';
import type { Act } from '../../../composite/act.ts';
import type { Scenario } from '../../../composite/scenario.ts';

export interface Timing {
  /** Latency of a message or log access without any fault. */
  readonly base: number;
  readonly delays: readonly number[];
  readonly outages: readonly number[];
  /** No faults happen after this moment. */
  readonly heal: number;
  /** The run is quiet after this much time with only retries: longer than any timer or message can take. */
  readonly quietWindow: number;
  /**
   * The longest time in which a party must answer, without excused delays (CEF-BND, including delta_read and
   * delta_cas).
   */
  readonly delta: number;
  readonly retry: number;
  readonly longest: number;
  /** By party and timer. The parties are the coordinator, the children, the second coordinator and the operator. */
  readonly durations: readonly (readonly number[])[];
}

/** `added`: the timers of the draft's file, which come after the others. */
export function timingOf(act: Act, scenario: Scenario, added: Readonly<Record<string, Duration>> = {}): Timing {
  const ttls = act.children.map((child) => child.ttlMs);
  const shortest = Math.min(...ttls);
  const longest = Math.max(...ttls);
  const part = (thousandths: number) => Math.max(1, Math.round((shortest * thousandths) / 1000));
  const retry = part(100);
  const deadline = scenario.deadline === null ? act.deadlineMs : part(scenario.deadline);
  const isSaid = act.children.some(({ providerExpiryMs }) => providerExpiryMs !== undefined);
  const durationsOf = (reservation: number, expiry?: number): Readonly<Record<Timer, number>> => ({
    reservation,
    retry,
    reserve: part(20),
    deadline,
    resend: Math.max(1, Math.round(deadline / 3)),
    redrive: part(80),
    hold_limit: part(400),
    post: part(10),
    record: part(10),
    /**
     * The provider's own expiry (AMB-25). If an act names it for some children, the others have none. If it names none,
     * every child has one shortly after its TTL.
     */
    provider: expiry ?? (isSaid ? Number.POSITIVE_INFINITY : Math.round(reservation * 1.2)),
  });
  const addedFor = (ttl: number): readonly number[] =>
    Object.values(added).map((each) => (typeof each === 'number' ? each : Math.max(1, Math.round(each.ttls * ttl))));
  /** One added timer may start the next. */
  const allAdded = addedFor(longest).reduce((sum, each) => sum + each, 0);
  return {
    base: part(1),
    delta: 6 * part(1) + part(20),
    retry,
    longest,
    delays: scenario.delays.map(part),
    outages: scenario.outages.map(part),
    heal: part(scenario.faultWindow),
    quietWindow: 2 * (Math.max(longest, deadline, ...scenario.delays.map(part)) + retry) + allAdded,
    durations: [
      durationsOf(shortest),
      ...act.children.map(({ ttlMs, providerExpiryMs }) => durationsOf(ttlMs, providerExpiryMs)),
      durationsOf(shortest),
      durationsOf(shortest),
    ].map((durations) => [...TIMERS.map((timer) => durations[timer]), ...addedFor(durations.reservation)]),
  };
}
