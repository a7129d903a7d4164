/**
 * The duty of a call for a hold whose time is over, as a pure function. The hooks may have given the funds of that hold back, and another
 * order of the account may have taken them. For example, an account has 3,000, and each of the two orders is for 2,000:
 *
 *     the expired order is released      { free: 1000, held: 2000, paid: 0 }   is right, and { free: 3000, held: 0, paid: 0 } is not
 *     its post is refused                the same
 *     its post is done                   is wrong with any balance, since the funds do not cover both orders
 */
import type { Outcome } from '../../kit/sink/hooks.ts';
import { type Balance, describeWrongBalance, expectedBalance, type Position } from './expected-balance.ts';

type State = Position['state'];

export interface ExpiredAccount {
  readonly funds: number;
  /** The amount of each of the two orders. */
  readonly amount: number;
  /** The call for the expired order, with its response. It is absent before that call. */
  readonly lateCall?: { readonly hook: 'post' | 'release'; readonly outcome: Outcome };
  /** Where the money of the other order must be. */
  readonly other: State;
}

/** Returns where the money of the expired order may be. Hooks need not give an expired hold back at once, or at all before its release. */
function statesOfExpired({ lateCall }: ExpiredAccount): readonly State[] {
  if (lateCall?.outcome === 'done') return lateCall.hook === 'post' ? ['paid'] : ['released'];
  const mayBePaid = lateCall?.hook === 'post' && lateCall.outcome !== 'refused';
  return mayBePaid ? ['released', 'held', 'paid'] : ['released', 'held'];
}

/** Returns undefined if the responses allow this balance, and otherwise words that continue "the account". */
export function differenceAfterExpiry(account: ExpiredAccount, found: Balance): string | undefined {
  const { funds, amount, other } = account;
  const differences = statesOfExpired(account).map((state) => {
    const positions = [state, other].map((each) => ({ amount, state: each }));
    return describeWrongBalance(found, expectedBalance(funds, positions));
  });
  return differences.includes(undefined) ? undefined : differences[0];
}
