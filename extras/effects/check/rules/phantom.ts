/** SAGA-PHANTOM: the program has undone something that never happened. Only an `unchecked` undo lets a provider accept that. */

import { isCreating, routeOf } from '../../../../conformance/harness/effects-file/spec.ts';
import { callsIn } from '../../../../conformance/harness/events/events.ts';
import { property } from '../../../../properties/registry.ts';
import type { Account } from '../accounts.ts';
import { namesOf, violationOf } from '../counting.ts';
import { breaks } from '../monitors.ts';
import type { Rule } from '../rule.ts';

/** Whether a wrong program might undo nothing in this run: the effect never came about, or a try to make it had no effect. */
function mayTemptToUndo({ events, changes }: Account): boolean {
  return (
    changes.length === 0 ||
    callsIn(events).some((call) => isCreating(call.verb) && call.changes.length === 0 && !call.isReplay)
  );
}

export const PHANTOM: Rule = {
  statement: property('SAGA-PHANTOM').rule,
  cases: ({ effects }) => namesOf(effects.filter((effect) => routeOf(effect, 'undo')?.unchecked === true)),
  check: ({ accounts }) =>
    accounts
      .filter((account) => breaks('SAGA-PHANTOM', account))
      .map((account) => violationOf(account, `${account.effect.name} was undone although it never happened`)),
  situation: {
    otherwise: 'every try to make it took effect, so the program had no cause to undo what never happened',
    aroseFor: ({ accounts }) => accounts.filter(mayTemptToUndo).map(({ effect }) => effect.name),
  },
};
