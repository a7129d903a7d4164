/**
 * SAGA-PHANTOM: the program has undone something that never happened, as by refunding a charge whose request was lost. A provider normally refuses that. So the
 * rule has a case only for an effect whose undo route is marked `unchecked` in the file, which makes the mock accept it.
 */

import { isCreating, routeOf } from '../../../../conformance/harness/effects-file/spec.ts';
import { callsIn } from '../../../../conformance/harness/events/events.ts';
import { property } from '../../../../properties/registry.ts';
import type { Account } from '../accounts.ts';
import { namesOf, violationOf } from '../counting.ts';
import { violatesSagaRule } from '../monitors.ts';
import type { Rule } from '../rule.ts';

/** Whether a wrong program might undo nothing in this run: the effect never came about, or a try to make it had no effect. */
function couldUndoNothing({ events, changes }: Account): boolean {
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
      .filter((account) => violatesSagaRule('SAGA-PHANTOM', account))
      .map((account) => violationOf(account, `${account.effect.name} was undone although it never happened`)),
  situation: {
    otherwise: 'every try to make it took effect, so the program had no cause to undo what never happened',
    aroseFor: ({ accounts }) => accounts.filter(couldUndoNothing).map(({ effect }) => effect.name),
  },
};
