/**
 * Lists the remarks of the suites for hooks, sinks and other roles, each with its kind and its meaning for the manual. A `warning` stops a
 * pass until the user accepts it, `notTested` names a gap, and a `note` is a hint. The *subject* follows the id after a colon, so that a user
 * can accept `clock-not-moved:store` alone.
 *
 * Users' files name these ids, so a deleted id moves to `RETIRED_IDS`. Each id has its advice in `advice/suites.ts`.
 */
import { note, notTested, type RemarkTable, warning } from './definition.ts';

export const SUITE_REMARKS = {
  'balance-after-many-orders': warning('After many orders of one account, the balance differs from what is due.'),
  'no-outcome-after-many-orders': warning(
    'After many orders of one account, a hook gives no definite response at any try. The subject is the hook.',
  ),
  'forgets-keys': warning(
    '26 hours or more after an order has ended, the service no longer knows its key or its payment.',
  ),
  'received-differs': warning(
    '`ledger.received` has not grown by what was paid, but others may pay into the same books, or a job could not be given its time.',
  ),
  'obeys-any-caller': warning('Hooks over HTTP obey a call that lacks the right `Finality-Secret`.'),
  'clock-not-moved': warning(
    'A clock could not be put forward, so no release on a timeout was tested. The subject is `hooks`, `service`, `store` or `sink`.',
  ),
  'violated-behind-fence': {
    ...warning(
      'A program breaks a rule after the test has kept it from data outside the test, while its clock was ahead. This warning cannot be accepted.',
    ),
    cannotBeAccepted: true,
  },
  'power-not-cut': warning(
    'The machine cannot simulate a power cut, so a missing sync would pass. Outside CI this is only a gap, but the CI gate counts it as a warning.',
  ),
  'hold-length-not-stated': warning(
    'An existing API ends a hold after more than an hour, and its effects file does not state how long a hold lasts.',
  ),
  'books-not-seen': warning('The service keeps the funds, and the suite can neither read nor measure them.'),
  'currency-ignored': warning('An order in another currency is debited one to one.'),
  'service-not-killed': warning('The service cannot survive a restart, so the suite has not killed it.'),
  'needs-one-replica': warning(
    'The program fails only if it runs in two processes, or its second process cannot start.',
  ),
  'failed-on-moved-clock': warning(
    'Hooks break a rule while their clock is some seconds ahead, and not in a second run in real time. The subject is the case.',
  ),
  'violated-once': warning(
    'A case has failed in a way that lateness does not explain, and has passed when it was repeated. The subject is the rule.',
  ),
  'money-missing-once': warning(
    'Money of hooks is missing after a fault in a store. A second run, which looks for a job that moves the money, does not repeat that.',
  ),
  'balance-after-restart': warning(
    'A service that may be killed has a wrong balance after the restart that puts it behind the relays to its stores.',
  ),
  'webhook-refused': warning('The service refuses a webhook of its provider at every try.'),
  'outside-contract': warning('The program sends a message that its contract does not define.'),
  'foreign-effect': warning(
    'The real system behind a sink has an effect or a reservation with an id that this run has not issued.',
  ),
  'left-standing': warning('An agent leaves an effect of a canceled task standing.'),
  'cancel-error': warning('An agent answers a cancel with an error that A2A does not define for a cancel.'),
  'card-signature': warning("The signature of an agent's card verifies only in a form that some verifiers refuse."),
  'unknown-effect': warning("An agent's statement lists an effect that the probe does not know."),
  'violated-in-some-order': warning(
    'The logs of several parties allow an order of their steps that violates a property. The subject is the property.',
  ),
  misdelivered: warning("A party's log has a message that the network of its model cannot deliver."),
  'changes-ignored': notTested(
    'Hooks tried to change something outside the test after their clock had been far ahead.',
  ),
  'balance-not-read': notTested('After many orders of one account, the balance could not be read.'),
  'reverse-not-tested': notTested('The suite could not see what `reverse` does.'),
  'passed-with-more-time': notTested(
    'A case failed in a way that lateness explains, and passed when it got more time.',
  ),
  'schedules-without-verdict': notTested('Some generated schedules came to no verdict.'),
  'call-timed-out': notTested('A call or a task took longer than `--call-timeout`.'),
  'attempt-not-found': note('An attempt that was selected by its name did not come about, so its whole case was run.'),
  'late-hold': note(
    'A reserve that arrives after its release makes a hold, unless the kit runs in front of the hooks.',
  ),
  'future-in-store': note(
    'A store that is given by its URL may hold work that a job has queued while its clock was far ahead.',
  ),
  'lower-level': note('The program breaks a clause that does not count at this `--level`. The subject is the clause.'),
  'unknown-capability': note('The program declares a capability that its contract does not have.'),
  'unknown-field': note('A party sends or logs a field that its model does not know.'),
  'system-file': note('A field of the file of `test system` has no effect, or may not be meant.'),
} as const satisfies RemarkTable;
