/**
 * Lists the remarks of `compare`, `verify`, `prove` and `sim`, each with its kind and its meaning for the manual. A `warning` stops a pass
 * until the user accepts it, `notTested` names a gap, and a `note` is a hint. The *subject* follows the id after a colon, so that a user can
 * accept `lost-proof:T1` alone.
 *
 * Users' files name these ids, so a deleted id moves to `RETIRED_IDS`. Each id has its advice in `advice/models.ts`.
 */
import { note, notTested, type RemarkTable, warning } from './definition.ts';

export const MODEL_REMARKS = {
  'lost-proof': warning(
    'A claim of the changed draft has no proof, or another property is proved only of the first draft. The subject is the property, or `dishonest-coordinator`.',
  ),
  'violated-unclaimed': warning(
    'A property is violated, and does not count only because a switch of the draft drops its assumption. The subject is the property.',
  ),
  'violated-beyond-within': warning(
    'A property is violated in a state that `within` cuts. The subject is the property.',
  ),
  'vacuous-property': warning(
    'A property may be unable to fail, so that its pass says nothing. The subject is the property.',
  ),
  'unchecked-invariant': warning('An invariant of a workflow names a read-only step, so no run checks the invariant.'),
  'no-commit': warning('Under the changed draft, no child posts in any run without faults.'),
  deadlock: warning('A party can wait for ever.'),
  'never-ran': warning(
    'No check takes a transition that you have written, and your file does not declare it `unreachable`.',
  ),
  'lost-edit': warning('An edit of a machine has no effect, so the draft is refused.'),
  'unchanged-machine': warning('A draft edits a machine, which then behaves as before, so the draft is refused.'),
  'surplus-argument': warning('A function is given an argument that it does not take.'),
  'dead-handler': warning('Nothing can trigger a handler. In a draft, the subject is the machine.'),
  'overlapping-accesses': warning(
    'A machine accesses the log while an earlier access has no response, and may mistake the late response. The subject is the machine.',
  ),
  'instant-message': warning(
    'The operator sends a message of its own, which the model never delays, loses or repeats. The subject is the machine.',
  ),
  'lost-in-crash': warning('A machine starts a timer or calls the log while it is down. The subject is the machine.'),
  'unobserved-vote': warning(
    'A vote comes without the observation that the properties read. The subject is the machine.',
  ),
  'ignored-observation': warning(
    'A machine reports a fact in a step that this fact has not caused. The subject is the machine.',
  ),
  'reads-others': warning(
    'A `when` reads the state of another party, which no message has told. In a system, the subject is the role.',
  ),
  'reset-by-crash': warning('A delay or a property reads a field that a crash resets. The subject is the role.'),
  'observer-reenters': warning(
    'An observer leaves and enters its state `pending` within one step. The subject is the observer.',
  ),
  'unassigned-field': warning('A field is named that no step assigns. The subject is the role.'),
  'lasting-holds': notTested(
    'A workflow has a tentative step, and the chosen faults lack `lapses`, so its hold never expires.',
  ),
  'busy-steps': notTested(
    'A workflow has too many schedules, so `verify` has let only some of its steps be busy at once.',
  ),
  'needs-more-faults': notTested('The allowed faults do not reach a transition that you have written.'),
  'proofs-not-compared': notTested(
    '`--max-states` is below its default, so `compare` has not looked for lost proofs of the other rules.',
  ),
  'crash-inside-step': notTested('Not every crash inside a step was tried. The subject is the role.'),
  'plain-actions': notTested('A machine has plain actions, which were not run. The subject is the role.'),
  'values-sampled': notTested(
    'Only some values of the clock, of chance or of an error were tried. The subject is the role.',
  ),
  'older-duplicates': notTested('On a FIFO link, only the newest message was repeated.'),
  'ends-unknown': notTested('A role has no `ends`, so not every deadlock can be seen.'),
  'runs-given-up': notTested('The seeded runs that cross-check a search have ended early.'),
  'violated-as-asked': note('A property is violated after an option has dropped its assumption, as `--without` does.'),
  'chained-redraws': note(
    'A function calls `redraw` several times, and returns only one result, which builds on the others. The subject is the machine.',
  ),
  'unread-name': note('A machine has a tag or a code that nothing reads. The subject is the machine.'),
  'undeclared-field': note('A machine assigns a field that its first context lacks. The subject is the role.'),
  'spare-handler': note("A handler's event never comes, and all properties also hold if it may come at any time."),
  'without-symmetry': note('The parties of a role are not interchangeable, so the search has done without symmetry.'),
} as const satisfies RemarkTable;
