/**
 * The reason codes for a vendor's hooks. Hooks are the four functions through which our sink calls the vendor's payment
 * provider: `reserve` puts a hold on funds, `post` captures the hold, `release` cancels it, and the look-up reports
 * what has become of it. Each *order* that the test suite makes has an idempotency *key*. The suite interrupts the
 * calls, and compares their responses with the *books*, which are the holds, payments and balances that really exist.
 *
 * The keys and the values here are stored in records, so never rename one. `reports/explanation/rules/` has the harm and the fix of each code.
 */

/** Every code has the fact `hook`, the name of the function to repair. */
const FACTS = ['hook'] as const;

/** Further facts, by which a report chooses its advice. A record may have none of them. */
export type Circumstances = {
  /** What came before the violation. An interruption is named only if the same calls have gone well without it. */
  readonly after:
    | 'plain call'
    | 'repeat'
    /** A reserve has arrived after its order was posted or released. */
    | 'late reserve'
    | 'release without reservation'
    /** At the same time there ran: the same call; another hook for the same order; a call for another order. */
    | 'concurrent copy'
    | 'rival of its key'
    | 'rival of another key'
    /** `ledger.deposit` has added funds to the account while the call was paused. */
    | 'top-up'
    /** More calls than a pool has connections have come to one process. */
    | 'crowd'
    | 'lagging reads'
    | 'kill'
    | 'restart'
    | 'lost request'
    | 'late request'
    | 'lost reply'
    | 'error'
    | 'unusual reply'
    | 'wait'
    | 'slow call'
    /** Each poll of a call has got the reply that its operation is not over. */
    | 'pending operation'
    /** An earlier call has responded with its SQL transaction open. */
    | 'open transaction'
    | 'many orders'
    /** Several lookups of the key have run at once, before its post and after it. */
    | 'concurrent lookups'
    /** The run shows no cause. */
    | 'unknown';
  /** Where the call has met its fault or its kill. */
  readonly at?: 'provider' | 'store';
  /**
   * A background job moves the money. The fault has hit the job that finishes a call, or a `timed` job, such as a sweep of expired holds.
   * With `not interrupted`, the fault has hit the call that hands its work to the job.
   */
  readonly job?: 'of the call' | 'timed' | 'not interrupted';
  /** A hold of more than 24.8 days, which is the longest delay of a timer with 32 bits, has ended at once. */
  readonly timer?: 'overflows';
  /**
   * A *control run* repeats the calls without the interruption. `after` names an interruption only if that run has passed, unless this field
   * is `none`. A wait and many orders are named in any case, and this field then says whether their control run has `passed`.
   */
  readonly control?: 'passed' | 'none';
  /** The hook whose call was interrupted. */
  readonly interrupted?: string;
  /** The hook whose call was stopped meanwhile, or `top-up`, if that was not the `interrupted` call. */
  readonly stopped?: string;
  /** No call has made the write that the report marks. */
  readonly writer?: 'job' | 'top-up';
  /** The kill or the restart has hit the vendor's service, and not the hooks. Or it has hit one replica of either, and no other. */
  readonly killed?: 'service' | 'one replica';
  /** The same calls, with the same interruption, pass if the vendor's service runs as one process. */
  readonly needs?: 'another replica';
  /** The response of the interrupted call, or else of the blamed hook's last call. */
  readonly response?: string;
  /** The payer's three sums are right. What is wrong is the invariant `always`, the sum `received`, the `parts` of the balance, or the balance in another `currency`. */
  readonly books?: 'always' | 'received' | 'parts' | 'currency';
  /** How much money the blamed hook has moved, if the books show that. */
  readonly moved?: 'too much' | 'too little' | 'another amount' | 'more than the funds' | 'a new reservation';
  /**
   * After a failure the suite repeats the calls without the interruption. If that control run fails too, but with
   * another hook or code, the report shows the simpler control run. This field then keeps the first ones, such as
   * "post hooks/twice", because a baseline of known failures identifies the bug by them. It does so too if the
   * report blames a transaction that was left open.
   */
  readonly foundAs?: string;
};

export const HOOKS_REASONS = {
  /** The hook took effect twice for one key. */
  'hooks/twice': FACTS,
  /** The hook did something else than the order says, for example with a rounded amount. */
  'hooks/other-act': FACTS,
  /** The hook changed the hold or payment of another key. */
  'hooks/wrong-thing': FACTS,
  /** The hook did what only another hook may do. */
  'hooks/wrong-step': FACTS,
  /** The hook took two orders with different keys for the same order. */
  'hooks/key-shared': FACTS,
  /**
   * After a call with an unknown outcome, the hook responded "done" (this code), "refused" or "not now" (the next two).
   * "Not now" promises that nothing has happened.
   */
  'hooks/unclear-as-done': FACTS,
  'hooks/unclear-as-refusal': FACTS,
  'hooks/unclear-as-not-now': FACTS,
  /** The hook responded "done", and the books show no effect. */
  'hooks/done-without-effect': FACTS,
  /** The hook refused an order that it must accept. */
  'hooks/refused-without-reason': FACTS,
  /** The look-up failed, and responded that there is no payment. */
  'hooks/failure-as-absent': FACTS,
  /** The look-up did not find a payment that exists. */
  'hooks/look-up-lags': FACTS,
  /** The hook responded "done", and the effect was gone later. */
  'hooks/forgotten': FACTS,
  /** A day after its post or release, a key was taken for a new one. */
  'hooks/forgets-key': FACTS,
  /** A hold ended before the time that `reserve` was given. */
  'hooks/hold-ends-early': FACTS,
  /**
   * A post failed after a kill or a wait. Nothing shows whether its hold was still there, so `reserve` may be to blame.
   */
  'hooks/hold-not-posted': FACTS,
  /** A post or a release of a hold whose time was over has used funds that the expiry had given back. */
  'hooks/uses-expired-hold': FACTS,
  /** A release responded "done", and the hold is still there. */
  'hooks/hold-left': FACTS,
  /** Every released hold can be posted. No books show whether `release` leaves it, or `post` does not look. */
  'hooks/posted-after-release': FACTS,
  /** `stack`: the frames in the vendor's files. */
  'hooks/throws': [...FACTS, 'exception', 'stack'],
  /** A release came before its reserve, and the late reserve then left a hold. */
  'hooks/overtaken': FACTS,
  /** A late reserve made a new hold for a key whose hold had ended. */
  'hooks/revived': FACTS,
  /** After a late reserve, a payment was no longer found. */
  'hooks/reopened': FACTS,
  /** The hook's responses were right at first, and wrong after several failures in a row. */
  'hooks/gives-up': FACTS,
  /** The hook was killed at work, and the calls after that went wrong. */
  'hooks/half-done': FACTS,
  /** The hook responded without COMMIT or ROLLBACK, and a later check failed. */
  'hooks/transaction-left-open': FACTS,
  /** The balance of an account does not fit its holds and payments. */
  'hooks/wrong-balance': FACTS,
  /** The provider has declined permanently, and the hook still responds "unknown" or "not now". */
  'hooks/refusal-not-told': FACTS,
  /** A post was not done, and the lookup of its key never became definite, although that of another key is. */
  'hooks/stays-open': FACTS,
  /** The hook never gave a definite response, however often it was called. */
  'hooks/never-clear': FACTS,
} as const;
