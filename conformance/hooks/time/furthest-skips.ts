/**
 * Remembers how far the clock of each store has been ahead. A queue keeps locks and due times in its store. For example, a case has skipped
 * a day, and the queue's next sweep is due a minute later. If the next case began at the real time, no sweep would run in its first day.
 */

import type { Followers } from '../../harness/clock/followers.ts';
import type { StoreOfHooks } from '../stores/store.ts';

type StoreOnClock = Pick<StoreOfHooks, 'followers' | 'directUrl'>;

export interface ClockLead {
  readonly furthestMs: number;
  /** A later case may begin so far ahead. That is less if the hooks have stopped working on the way, as they do once a token has expired. */
  readonly usableMs: number;
}

/** The databases of one server share its clock, but each has seen only the times of its own cases. So each server has a map by URL. */
const leads = new WeakMap<Followers, Map<string, ClockLead>>();

const largestOf = (all: readonly ClockLead[]): ClockLead => ({
  furthestMs: Math.max(0, ...all.map(({ furthestMs }) => furthestMs)),
  usableMs: Math.max(0, ...all.map(({ usableMs }) => usableMs)),
});

/** Returns how far the clocks of these stores have been ahead in earlier cases. */
export const clockLeadOf = (stores: readonly StoreOnClock[]): ClockLead =>
  largestOf(stores.flatMap(({ followers, directUrl }) => (followers && leads.get(followers)?.get(directUrl)) ?? []));

/** Records this lead for each store that has a clock, unless the store has seen a larger one. */
export function noteClockLeadOf(stores: readonly StoreOnClock[], lead: ClockLead): void {
  for (const store of stores) {
    const { followers, directUrl } = store;
    if (followers !== undefined)
      leads.set(followers, new Map(leads.get(followers)).set(directUrl, largestOf([clockLeadOf([store]), lead])));
  }
}
