/**
 * This file computes all durations of a run, in ms. A scenario gives its durations in thousandths of the act's smallest reservation TTL, so
 * that one scenario fits acts of any time scale.
 */
import type { Duration } from '../../../../model/composite/draft.ts';
import { type CompositeTimerName, TIMERS } from '../../../../model/names.ts';
import type { Act } from '../../../composite/act.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';

export interface Timing {
  /** A message or an access to the log takes this long without a fault. */
  readonly latency: number;
  /** A delayed message takes one of the `delays`, and a crash or a partition lasts for one of the `outages`. */
  readonly delays: readonly number[];
  readonly outages: readonly number[];
  readonly faultsEndAt: number;
  /** A run ends after this much time with nothing but retries. It is longer than any timer or message can take. */
  readonly quietWindow: number;
  /** A party that is up and reaches the log must respond within this time. The specification calls it delta (CEF-BND). */
  readonly responseTime: number;
  /** A child in HOLD asks the log again at this interval. */
  readonly retry: number;
  readonly longestTtl: number;
  /** `durations[party][timer]` is how long a timer lasts. The parties are the coordinator, the children, the second coordinator and the operator. */
  readonly durations: readonly (readonly number[])[];
}

/** Unless the act says otherwise, a provider lets a reservation expire after this multiple of its TTL. */
const PROVIDER_EXPIRY_IN_TTLS = 1.2;

/** `added` has the timers that a user's draft file adds. They are numbered after the built-in timers. */
export function timingOf(
  act: Act,
  scenario: CompositeScenario,
  added: Readonly<Record<string, Duration>> = {},
): Timing {
  const ttls = act.children.map((child) => child.ttlMs);
  const shortestTtl = Math.min(...ttls);
  const longestTtl = Math.max(...ttls);
  const inMs = (thousandths: number) => Math.max(1, Math.round((shortestTtl * thousandths) / 1000));
  const latency = inMs(1);
  const retry = inMs(100);
  const deadline = scenario.deadline === null ? act.deadlineMs : inMs(scenario.deadline);
  const namesProviderExpiry = act.children.some(({ providerExpiryMs }) => providerExpiryMs !== undefined);
  const durationsOf = (reservation: number, expiry?: number): Readonly<Record<CompositeTimerName, number>> => ({
    reservation,
    retry,
    // A child that reads the log before it reserves makes its reservation after this time.
    reserve: inMs(20),
    deadline,
    // The coordinator repeats unanswered prepares after `resend`, and its decision after `redrive`.
    resend: Math.max(1, Math.round(deadline / 3)),
    redrive: inMs(80),
    // A child raises an alert after so long in HOLD.
    hold_limit: inMs(400),
    // A child that posts in two steps first makes the effect real, and then records that.
    post: inMs(10),
    record: inMs(10),
    /**
     * The provider's own expiry (AMB-25). If an act names it for some children, the others have none. If it names none,
     * every child has one shortly after its TTL.
     */
    provider:
      expiry ?? (namesProviderExpiry ? Number.POSITIVE_INFINITY : Math.round(reservation * PROVIDER_EXPIRY_IN_TTLS)),
  });
  const addedFor = (ttl: number): readonly number[] =>
    Object.values(added).map((each) => (typeof each === 'number' ? each : Math.max(1, Math.round(each.ttls * ttl))));
  /** One added timer may start the next. */
  const allAddedTimers = addedFor(longestTtl).reduce((sum, each) => sum + each, 0);
  return {
    latency,
    responseTime: 6 * latency + inMs(20),
    retry,
    longestTtl,
    delays: scenario.delays.map(inMs),
    outages: scenario.outages.map(inMs),
    faultsEndAt: inMs(scenario.faultWindow),
    quietWindow: 2 * (Math.max(longestTtl, deadline, ...scenario.delays.map(inMs)) + retry) + allAddedTimers,
    durations: [
      // The parties other than the children have no TTL of their own.
      durationsOf(shortestTtl),
      ...act.children.map(({ ttlMs, providerExpiryMs }) => durationsOf(ttlMs, providerExpiryMs)),
      durationsOf(shortestTtl),
      durationsOf(shortestTtl),
    ].map((durations) => [...TIMERS.map((timer) => durations[timer]), ...addedFor(durations.reservation)]),
  };
}
