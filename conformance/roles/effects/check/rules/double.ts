/** SAGA-DOUBLE: an effect is there twice, or was undone twice. */
import { property } from '../../../../../properties/registry.ts';
import { changesIn, type Event } from '../../history/events.ts';
import { type History, type Snapshot, snapshotAt } from '../../history/history.ts';
import { passedIn } from '../../history/time.ts';
import { countedEffectsOf } from '../../history/writers.ts';
import { type Account, changesAt } from '../accounts.ts';
import { doubledText, namesOf, violationOf } from '../counting.ts';
import { breaks } from '../monitors.ts';
import type { Rule, RuleViolation } from '../rule.ts';

export const DOUBLE: Rule = {
  statement: property('SAGA-DOUBLE').rule,
  cases: (spec) => namesOf(countedEffectsOf(spec).filter(({ atLeastOnce }) => atLeastOnce !== true)),
  check: ({ accounts, history }) =>
    accounts.flatMap((account) => {
      if (breaks('SAGA-DOUBLE', account)) return violationOf(account, doubledText(account));
      return doubledEarlier(account, history) ?? [];
    }),
};

/** A second hold may have expired by the end, so what was there before counts too. */
function doubledEarlier(account: Account, history: History): RuleViolation | undefined {
  const moments = account.isAtProvider
    ? momentsBeforeExpiry(account, history)
    : [snapshotAt('idle', history) ?? []].flat();
  for (const seenIn of moments) {
    const then = { ...account, changes: changesAt(seenIn, account.order, account.effect, history) };
    if (breaks('SAGA-DOUBLE', then)) return { ...violationOf(account, doubledText(then)), seenIn };
  }
  return undefined;
}

/** The moments just before the provider let a hold of this account expire, which the program had neither released nor renewed. */
function momentsBeforeExpiry(account: Account, { events }: History): readonly Snapshot[] {
  return events.flatMap((event, eventCount) => {
    const lapse = event.type === 'note' && event.isExpiry ? events[eventCount + 1] : undefined;
    if (lapse?.type !== 'late' || !account.events.includes(lapse)) return [];
    const [hold] = lapse.changes;
    if (hold === undefined || wasRenewed(hold.id, account, events.slice(0, eventCount))) return [];
    return { moment: 'before-clock', eventCount, records: [], invariants: [] } as const;
  });
}

/** A program may replace a hold that is about to expire. So it counts as renewed if all others were made in the second half of its life. */
function wasRenewed(id: string, account: Account, untilExpiry: readonly Event[]): boolean {
  const ageOf = (resource: string): number => {
    const made = untilExpiry.findIndex((event) => changesIn(event).some((change) => change.id === resource));
    return made < 0 ? 0 : untilExpiry.slice(made).reduce((ms, event) => ms + passedIn(event), 0);
  };
  const life = ageOf(id);
  const states = new Map(untilExpiry.flatMap(changesIn).map((change) => [change.id, change.to]));
  const others = account.changes.filter((change) => change.id !== id && (states.get(change.id) ?? 'gone') !== 'gone');
  return others.every((other) => ageOf(other.id) < life / 2);
}
