/**
 * Remembers how far the clock of each store has been ahead. A queue keeps locks and due times in its store. For example, a case has skipped
 * a day, and the queue's next sweep is due a minute later. If the next case began at the real time, no sweep would run in its first day.
 */

import type { Followers } from '../../harness/clock/followers.ts';
import type { Store } from '../stores/store.ts';

type StoreOnClock = Pick<Store, 'followers' | 'directUrl'>;

/** The databases of one server share its clock, but each has seen only the times of its own cases. So each server has a map by URL. */
const furthestSkips = new WeakMap<Followers, Map<string, number>>();

const furthestSkipOfOne = ({ followers, directUrl }: StoreOnClock): number =>
  (followers && furthestSkips.get(followers)?.get(directUrl)) ?? 0;

/** Returns how far the clocks of these stores have been ahead in earlier cases. */
export const furthestSkipOf = (stores: readonly StoreOnClock[]): number =>
  Math.max(0, ...stores.map(furthestSkipOfOne));

export function noteSkipOf(stores: readonly StoreOnClock[], skippedMs: number): void {
  for (const store of stores) {
    const { followers, directUrl } = store;
    if (followers === undefined || skippedMs <= furthestSkipOfOne(store)) continue;
    furthestSkips.set(followers, new Map(furthestSkips.get(followers)).set(directUrl, skippedMs));
  }
}
