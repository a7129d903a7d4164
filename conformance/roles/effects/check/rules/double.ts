/** SAGA-DOUBLE: an effect is there twice, or was undone twice. */
import { property } from '../../../../../properties/registry.ts';
import { type History, snapshotAt } from '../../history/history.ts';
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
      return doubledWhenIdle(account, history) ?? [];
    }),
};

/** A second hold in the program's records may have expired by the end, so the reading before time passed counts too. */
function doubledWhenIdle(account: Account, history: History): RuleViolation | undefined {
  const idle = snapshotAt('idle', history);
  if (idle === undefined || account.isAtProvider) return undefined;
  const then = { ...account, changes: changesAt(idle, account.order, account.effect, history) };
  return breaks('SAGA-DOUBLE', then) ? { ...violationOf(account, doubledText(then)), seenIn: idle } : undefined;
}
