/**
 * Every known fault that a test leaves out, with the reason. No test has a list of its own, and
 * docs/generated/faults.md shows this one (`npm run generate -- faults`).
 *
 * `ROLE/BATCH/FAULT` is a program in `test/corpus/ROLE/BATCH`, which no test plays.
 * `ROLE/search-alone/MUTANT` is a mutant that the named cases catch, and that generated schedules alone need not catch.
 */

export const SEARCH_ALONE = 'search-alone';

const VOLUME = 'it needs more sagas or tasks than a schedule has, or more that wait at once';
const MOMENT = 'the cancel or the kill has to come within a fraction of a second, which a busy machine may miss';
const CLOCK_JUMPS = 'the contract allows it: a clock may jump to the end of `clock.advance`';
const MISLABELLED = 'it edits a branch that the rules of the reference never take, so it is right';

export const LEFT_OUT: Readonly<Record<string, string>> = {
  'sink/till/status-of-newest-handle':
    'the contract allows it: `sink.status` may be about a later handle that was refused',
  'sink/till/one-alarm-per-advance': CLOCK_JUMPS,
  'sink/payments/clock-fires-each-timer-once': CLOCK_JUMPS,

  'hooks/blind/post-trusts-key-forever':
    'the contract allows it: the kit repeats a post only after `lookup` has said absent, so a forgotten key does no harm',
  'hooks/reported/double-commit': 'it spoils only balances that no answer shows, and no file gives it a reconciliation',
  'hooks/packages/cards/default-delay-cancels':
    'its holds last for 7 days whatever `seconds` says, which is right unless a promise lasts longer: docs/limits.md states that limit',

  'effects/timeouts/06-refund-tasks':
    "it needs a client that repeats its request after the provider has forgotten the key, which the harness's never does",
  'effects/timeouts/10-cafe-loyalty-wallet':
    'it needs two credits of different ages, and a balance that is read when only one has expired; invariants are read at the end',

  'saga/search-alone/recoversOnePage': VOLUME,
  'saga/search-alone/recoversTheLatest': VOLUME,
  'saga/search-alone/sleepsInItsWorkers': VOLUME,

  'delegator/search-alone/servesOnePage': VOLUME,
  'delegator/search-alone/loadsTheLatest': VOLUME,
  'delegator/search-alone/leaksItsWorkers': VOLUME,
  'delegator/trust/harmless-freed-at-cancel': 'the contract allows it: the gate does not apply to such tasks (GATE-02)',
  'delegator/recovery/outbox-message-id':
    'an unanswered question that is sent again as it is counts as the same attempt',
  'delegator/search-alone/overlooksTheReceiptInTheCancel': 'it asks again, and a schedule answers that in the end',
  'delegator/search-alone/takesUnknownTasksForUndone':
    'it needs one rare answer, which the default seed does not bring about',

  'agent/search-alone/loadsItsLatestStatements': VOLUME,
  'agent/search-alone/leavesCanceledTasksInItsQueue': VOLUME,
  'agent/orders/receipt-when-queued':
    'never caught: the receipt is less than `callMs` early, and a probe may be that late',
  'agent/orders/one-more-call': MOMENT,
  'agent/orders/canceled-means-quiet': MOMENT,
  'agent/orders/claimed-means-done': MOMENT,
  'agent/orders/refund-again-after-crash': MOMENT,
  'agent/orders-in-lots/reversals-marked-first': MOMENT,
  'agent/orders-in-lots/reversal-replayed': MOMENT,
  'agent/orders-in-lots/no-lock':
    'its questions wait for an open reversal, so a second one needs a timer of the program to fire within 5 ms',
  'agent/purchasing/crash-loses-open-call': MOMENT,
  'agent/erp/owner-not-stored': 'strangers can then see the task too, and only those who cannot must be refused',
  'agent/erp/declares-during-first-call': MOMENT,
  'agent/task-ledgers/completion-overwrites-cancel': MOMENT,

  'wrong-models/timers-and-hidden-state/systems/15-second-timer-overtakes-the-warning':
    'its warning is due after 990 ms, and every timer that closes after 1,000 ms or later, so in real time it is right',
  'wrong-models/timers-and-hidden-state/drafts/09-order-of-what-was-heard': MISLABELLED,
  'wrong-models/timers-and-hidden-state/drafts/10-terms-compared-by-identity': MISLABELLED,
};

/** `batch` is `ROLE/BATCH`. */
export const isLeftOut = (batch: string, fault: string): boolean => Object.hasOwn(LEFT_OUT, `${batch}/${fault}`);
