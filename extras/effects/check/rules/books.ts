/**
 * EFFECT-BOOKS: the program's own book of an effect and the provider of that effect disagree, in their count or in the amount. For example, the program's table
 * has one paid order, and the provider has no charge for it. A book and an effect belong together if they have the same name.
 */

import type { EffectChange } from '../../../../conformance/harness/events/events.ts';
import { sumOfAmounts } from '../../../../conformance/harness/events/money.ts';
import { hasErrorStoredUnderKey } from '../../history/calls.ts';
import { countsOf } from '../../history/counts.ts';
import { type CountedOrder, isOutcomeStillUnknown, operationsFor, type RunHistory } from '../../history/history.ts';
import { type Account, holdRemaindersOf } from '../accounts.ts';
import { namesOf } from '../counting.ts';
import type { Rule, RuleInput, RuleViolation } from '../rule.ts';

interface Pair {
  readonly book: Account;
  readonly provider: Account;
}

export const BOOKS: Rule = {
  statement: "In the end the program's own record agrees with the provider.",
  cases: ({ books, effects }) => namesOf(books).filter((name) => namesOf(effects).includes(name)),
  check: (input) =>
    comparablePairs(input).flatMap((pair) => otherCount(pair) ?? otherAmount(pair, input.history) ?? []),
  situation: {
    otherwise: 'the book could never be compared with its provider',
    aroseFor: (input) => comparablePairs(input).map(({ book }) => book.effect.name),
  },
};

function comparablePairs({ accounts, history }: RuleInput): readonly Pair[] {
  // If a provider has stored a 500 under a key, the program cannot learn the outcome, so its book cannot agree.
  if (hasErrorStoredUnderKey(history.events)) return [];
  const books = accounts.filter(({ isAtProvider, order }) => !isAtProvider && !mayLag(order, history));
  return books.flatMap((book) => {
    const provider = accounts.find(
      ({ isAtProvider, order, effect }) => isAtProvider && order === book.order && effect.name === book.effect.name,
    );
    return provider === undefined ? [] : [{ book, provider }];
  });
}

/** If the client got no clear outcome, the book may lag behind the provider until `recover` has run. `pending` is no such excuse. */
const mayLag = (order: CountedOrder, history: RunHistory): boolean =>
  !history.hasRecovered &&
  operationsFor(order, history).some((each) => isOutcomeStillUnknown(each) && each.isPending !== true);

function otherCount({ book, provider }: Pair): RuleViolation | undefined {
  const { name, at } = provider.effect;
  const [booked, provided] = [countsOf(book.changes).stands, countsOf(provider.changes).stands];
  if (booked === provided) return undefined;
  return { name, order: book.order, text: `${booked} ${name} stands in the books, and ${provided} at ${at}` };
}

/** After a partial refund, the book may have either what was taken or what is left of it. */
function otherAmount({ book, provider }: Pair, history: RunHistory): RuleViolation | undefined {
  const { name, at: service = '' } = provider.effect;
  const isStillApplied = ({ id }: EffectChange) => provider.changes.findLast((each) => each.id === id)?.to === 'stands';
  const applied = provider.changes.filter((change) => change.to === 'stands' && isStillApplied(change));
  const booked = book.changes.find(({ to }) => to === 'stands')?.amount;
  const taken = applied.findLast(({ isPart }) => isPart !== true)?.amount;
  if (booked === undefined || taken === undefined) return undefined;
  const refunded = sumOfAmounts(applied.filter(({ isPart }) => isPart).map(({ amount }) => amount));
  const left = sumOfAmounts([taken, -refunded]);
  const furtherCaptures = holdRemaindersOf(provider, history).filter(({ to }) => to === 'stands');
  const takenInAll = sumOfAmounts([taken, ...furtherCaptures.map(({ amount }) => amount)]);
  if (booked === taken || booked === left || booked === takenInAll) return undefined;
  const text = `the books have ${name} with ${booked}, and ${service} with ${left}`;
  return { name, order: book.order, text, seen: { code: 'books/amount', facts: { service } } };
}
