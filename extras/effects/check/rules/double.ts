/**
 * SAGA-DOUBLE: an effect is there twice, or was undone twice. Under the virtual clock, a second hold may have expired by the end of the run. It still blocked
 * the customer's money meanwhile, so the count is also checked at the moments before time made it disappear.
 */

import { changesIn, type Event } from '../../../../conformance/harness/events/events.ts';
import { property } from '../../../../properties/registry.ts';
import { type RecordsSnapshot, type RunHistory, snapshotAt } from '../../history/history.ts';
import { msPassedIn } from '../../history/time.ts';
import { checkedEffectsOf } from '../../history/writers.ts';
import { type Account, changesAt } from '../accounts.ts';
import { doubledText, namesOf, violationOf } from '../counting.ts';
import { violatesSagaRule } from '../monitors.ts';
import type { Rule, RuleViolation } from '../rule.ts';

export const DOUBLE: Rule = {
  statement: property('SAGA-DOUBLE').rule,
  cases: (spec) => namesOf(checkedEffectsOf(spec).filter(({ atLeastOnce }) => atLeastOnce !== true)),
  check: ({ accounts, history }) =>
    accounts.flatMap((account) => {
      if (violatesSagaRule('SAGA-DOUBLE', account)) return violationOf(account, doubledText(account));
      return doubledEarlier(account, history) ?? [];
    }),
};

function doubledEarlier(account: Account, history: RunHistory): RuleViolation | undefined {
  for (const seenIn of earlierMomentsOf(account, history)) {
    const earlier = { ...account, changes: changesAt(seenIn, account.order, account.effect, history) };
    if (violatesSagaRule('SAGA-DOUBLE', earlier)) return { ...violationOf(account, doubledText(earlier)), seenIn };
  }
  return undefined;
}

/** A provider can be counted at any moment. The program's own records are known only from the snapshot before time passed. */
function earlierMomentsOf(account: Account, history: RunHistory): readonly RecordsSnapshot[] {
  if (account.isAtProvider) return momentsBeforeExpiry(account, history);
  const idle = snapshotAt('idle', history);
  return idle === undefined ? [] : [idle];
}

/**
 * Returns the moments just before the provider let a hold of this account expire, unless the program had renewed that hold. An expiry is recorded as an event
 * of the type `note`, followed by one of the type `late` with the change.
 */
function momentsBeforeExpiry(account: Account, { events }: RunHistory): readonly RecordsSnapshot[] {
  return events.flatMap((event, index) => {
    const expiry = event.type === 'note' && event.isExpiry ? events[index + 1] : undefined;
    if (expiry?.type !== 'late' || !account.events.includes(expiry)) return [];
    const [hold] = expiry.changes;
    if (hold === undefined || wasRenewed(hold.id, account, events.slice(0, index))) return [];
    return { moment: 'before-clock', eventCount: index, records: [], invariants: [] } as const;
  });
}

/**
 * A program may replace a hold that is about to expire. So a hold counts as renewed if all others were made in the second half
 * of its lifetime. If it expires after 7 days, a second hold on day 6 is a renewal, and one on day 1 is a double.
 */
function wasRenewed(id: string, account: Account, untilExpiry: readonly Event[]): boolean {
  const ageAtExpiry = (resourceId: string): number => {
    const madeAt = untilExpiry.findIndex((event) => changesIn(event).some((change) => change.id === resourceId));
    return madeAt < 0 ? 0 : untilExpiry.slice(madeAt).reduce((ms, event) => ms + msPassedIn(event), 0);
  };
  const lifetime = ageAtExpiry(id);
  const stateById = new Map(untilExpiry.flatMap(changesIn).map((change) => [change.id, change.to]));
  const existsAtExpiry = (resourceId: string) => stateById.has(resourceId) && stateById.get(resourceId) !== 'gone';
  const others = account.changes.filter((change) => change.id !== id && existsAtExpiry(change.id));
  return others.every((other) => ageAtExpiry(other.id) < lifetime / 2);
}
