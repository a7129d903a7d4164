/**
 * Lists the remarks of `test effects`, each with its kind and its meaning for the manual. A `warning` stops a pass until the user accepts it,
 * `notTested` names a gap, and a `note` is a hint. The *subject* follows the id after a colon, so that a user can accept `hold-expired:charge`
 * alone.
 *
 * Users' files name these ids, so a deleted id moves to `RETIRED_IDS`. Each id has its advice in `advice/effects.ts`.
 */
import { note, notTested, type RemarkTable, warning } from './definition.ts';

export const EFFECTS_REMARKS = {
  'no-outcome': warning(
    'A request gets no clear response at any retry, not even after the last fault has ended. The subject is the action or the effect.',
  ),
  'repeat-refused': warning('A request has succeeded, and its duplicate gets an error. The subject is the effect.'),
  'unsafe-repeat': warning(
    'A repeated request does harm, and the file does not say that clients may repeat it. The subject is the effect.',
  ),
  'doubtful-violation': warning(
    'A rule is broken, but the file says too little to blame the program. The subject is the case.',
  ),
  'undone-double': warning('An effect took place twice, and only one is left in the end. The subject is the effect.'),
  'retry-without-key': warning(
    'A call was retried without the idempotency key of its first try. The subject is the effect.',
  ),
  'acted-while-unknown': warning(
    'An effect was undone or reported while the outcome of its call was unknown. The subject is the effect.',
  ),
  'job-not-done': warning('A job was accepted and not done, and nothing shows its failure. The subject is the action.'),
  'pending-not-done': warning(
    'After a pause, a request stays pending, and its effect never comes. The subject is the action.',
  ),
  'next-action-refused': warning(
    'After a fault, an action is refused that succeeds without faults. The subject is that action.',
  ),
  'hold-expired': warning('A hold ended only because it expired at its provider. The subject is the effect.'),
  'second-payment-page': warning('A paid order has another payment page open. The subject is the effect.'),
  'invariant-awaits-poll': warning(
    "An invariant stays false until a worker's next poll. The subject is the invariant.",
  ),
  'fails-for-slow-client': warning("A rule is broken if the client waits for the program's background work."),
  'store-not-used': warning('The program has not used a store of the file. The subject is the store.'),
  'process-died': warning('A server or a worker ends by itself.'),
  'later-order-fails': warning('An order without faults fails after the program has served other orders.'),
  'doubled-once': warning('One run has made an effect too many, and its repetition has not. The subject is the case.'),
  'failed-once': warning('One run has broken a rule, and its repetition has not. The subject is the case.'),
  'late-once': notTested('One run has failed in a way that a timeout alone explains, and its repetition has passed.'),
  'stored-error': notTested(
    'A provider repeats a stored error at every retry, so that no program can learn the outcome.',
  ),
  escalated: notTested('The program has handed an order to a person, so its outcome was not checked.'),
  'effects-not-compared': notTested('Some effects could not be counted for an order, or compared with each other.'),
  'request-not-sent': notTested('A concurrent request could not be sent, or could not begin.'),
  'faults-left-out': notTested('Some calls or statements did not get all their faults.'),
  'path-not-reached': notTested('The program never came to a path, such as giving up after an outage.'),
  'real-time': notTested('The run needed real time, or could not judge long waits.'),
  'field-never-seen': notTested('No run has seen what a field of the file names.'),
  'refused-after-other-action': note(
    'An action that succeeds alone is refused after another action of its customer. The subject is the refused action.',
  ),
  'effects-file': note('A field of the file has no effect, or the file lacks a route that the program calls.'),
  'database-server': note('The run has changed your own database server, or could guard it only weakly.'),
  'failure-moved': note('A saved failure now happens at another fault point.'),
} as const satisfies RemarkTable;
