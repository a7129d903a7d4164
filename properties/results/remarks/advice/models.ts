/**
 * The advice that `finality explain ID` and the generated reference print for each remark of `compare`, `verify`, `prove` and `sim`. The keys
 * are the ids of `../models.ts`. `tried` says what the run did and saw, `why` what that can cost, and `repair` what to change. The *subject*
 * of a remark is the part after the colon in an id such as `lost-proof:T1`.
 */
import type { AdviceTable } from '../definition.ts';

export const MODEL_ADVICE = {
  'lost-proof': {
    tried:
      'The prover was asked for a property of the changed draft. The message says what stopped the proof, or why none could be attempted.',
    why: 'The property is then known to hold at most within the bounds of the searches. It may fail with more children or more faults.',
    repair:
      'Run `finality prove --draft FILE` to see where the proof fails, and look for a violation with `finality verify` and more `--children` or faults. Accept the id with its subject if the bounded result is enough for you.',
  },
  'violated-unclaimed': {
    tried:
      'The search found a run that violates a property. The violation does not fail the command, because a switch of the draft drops an assumption that the property needs.',
    why: 'The draft has given up a guarantee, and anyone who implements it can meet that violation.',
    repair:
      'Set the switch back, or add a rule that restores the property. If you mean to give the guarantee up, accept the id with that property as its subject.',
  },
  'violated-beyond-within': {
    tried:
      'The search stops at states in which your condition `within` is false. One step across that bound violates a property.',
    why: 'A real system does not stop at the bound, so the pass may only come from cutting the failing run short.',
    repair:
      'Widen `within` until the run lies inside it, and repair the violation if it stays. Accept the warning if the bound is an assumption that the real system enforces.',
  },
  'vacuous-property': {
    tried:
      'After the pass, the search tried the property on made-up states or events. None of those made it fail, or the property reads only values that never change.',
    why: 'A property that cannot fail checks nothing, so the bug that it was written for would pass.',
    repair:
      'Look for a missing `return`, a misspelt field or value, or a step that should change what the property reads. Accept the warning once you have seen the property fail for a bug that you planted.',
  },
  'unchecked-invariant': {
    tried:
      "An entry of the workflow's `invariants` names a step of the class `read-only`. Such a step has no effect, so the model leaves the invariant out.",
    why: 'No run checks that invariant, and a pass says nothing about it.',
    repair: 'Remove the step from the invariant, or give the step the class of the effect that it really has.',
  },
  'no-commit': {
    tried: 'The comparison searched the runs of the changed draft without faults. No child posts in any of them.',
    why: 'A protocol that never commits keeps every safety property, so the other answers say little.',
    repair:
      'Look for a guard that is never true, or a message that is no longer sent, on the way from prepare to post. `finality explore --draft FILE` lets you step through such a run.',
  },
  deadlock: {
    tried: 'The search reached a state in which the parties in the message wait for ever, outside their proper ends.',
    why: 'In production those parties would hang, and keep their locks and reservations.',
    repair:
      'Add the missing timeout, retry or handler; `--deadlock` makes this a failure and shows its run. If the state is a proper end, list it in `ends` of its role.',
  },
  'never-ran': {
    tried:
      'The command noted which of your transitions its searches, proofs or seeded runs took. None took the transitions in the message.',
    why: 'A pass says nothing about a transition that never ran. Its guard may be wrong, or its event may never come in that state.',
    repair:
      "Correct the guard or the source state, or allow the fault that leads there. If the transition is meant never to run, list its event under `unreachable`, as in `unreachable: { child: ['TIMER.retry'] }`.",
  },
  'lost-edit': {
    tried:
      "The draft's edits were applied to a machine, and one had no effect. It returns a new object, deletes a name that is not there, or belongs to a `redraw` whose result is not returned.",
    why: 'The checks would run on another machine than the one that you meant, so the draft is refused.',
    repair:
      'Change the given states in place, make all changes in one `redraw`, and return its result. Accepting this id does not help.',
  },
  'unchanged-machine': {
    tried: 'The edited machine was compared with the original one. It reacts to every event as before.',
    why: 'The checks would pass without testing your change, so the draft is refused.',
    repair:
      'The edit may have gone to a state or a branch that this draft never uses: look at `finality draft show FILE --editable MACHINE`, and correct or remove the edit. Accepting this id does not help.',
  },
  'surplus-argument': {
    tried:
      'Your file calls a function with more arguments than it takes, as in `tell(\'ASK\', { epoch: 1 })`. The surplus is ignored, except that a test of a state or a tag reads several names as "any of these".',
    why: 'The model may not say what you meant, for example because a message lacks the data that you gave it.',
    repair: 'Remove the surplus argument, or write one call for each value.',
  },
  'dead-handler': {
    tried:
      'Your machine was examined for the events that can reach each of its handlers. Nothing can trigger the handler in the message.',
    why: 'That handler is never checked, and the behaviour that you meant it to add is missing from the model.',
    repair:
      'Check its state and its guard, whether an earlier branch always wins, and whether anything sends its event. If the handler is meant never to run, remove it or list its event under `unreachable`.',
  },
  'overlapping-accesses': {
    tried:
      'One of your transitions reads or writes the decision log while an earlier access still has no response. The model then drops the earlier response.',
    why: 'A real party can still get that late response, and take it for the response to the later access. No run checks that mistake.',
    repair:
      'Wait for the response or for its timeout before the next access. Accept the warning if your specification demands that each response is matched with its request.',
  },
  'instant-message': {
    tried:
      'Your operator machine sends a message of its own. The model delivers such a message at once, and exactly once.',
    why: 'A real message can be late, lost or duplicated, and no run checks what follows from that.',
    repair:
      'Send the message from a role of your own, under `roles` of the draft. Accept the warning if the message stands for a local action that cannot fail.',
  },
  'lost-in-crash': {
    tried:
      "A machine's reaction to `CRASH` starts a timer or calls the log. The party is down at that moment, so the model ignores that output.",
    why: 'The recovery that relies on that timer or response never takes place.',
    repair: "Move the output to the machine's reaction to `RESTART`.",
  },
  'unobserved-vote': {
    tried:
      'A child sends a vote, and no observation goes with that vote. The properties read only observations, and not messages.',
    why: 'The properties do not know that the child has promised or refused, so they can miss a violation or report a false one.',
    repair:
      "Observe `prepared` or `rejected` in the step that sends the vote. If the child has nothing to post, observe `{ type: 'prepared', readOnly: true }`.",
  },
  'ignored-observation': {
    tried:
      'A machine observes a fact about the outside in reaction to an event that does not show that fact. The model has dropped the observation there.',
    why: 'A machine could otherwise satisfy a property just by claiming the fact. The properties are checked as if the observation had not been made.',
    repair: 'Move the observation to the transition for the event that reports the fact, or remove it.',
  },
  'reads-others': {
    tried: 'The condition `when` of an event reads the state of another party. No message has carried that state.',
    why: 'A real party has no such knowledge, so the model can pass by leaving out the very races that break an implementation.',
    repair:
      "Let the other party send a message, and read your own party's state. If the condition stands for an assumption, such as a perfect failure detector, write `readsOthers: true` beside `when`.",
  },
  'reset-by-crash': {
    tried:
      'A crash resets a field that is not `durable`. Either a delay reads that field, and its timer keeps the old length after the restart, or a property reads the field while its party is down.',
    why: 'The model then uses a value that a real party would not have, so a verdict may be wrong.',
    repair:
      'For a delay, list the field in `durable`, or enter the state anew on `RESTART`. For a property, let its condition ask for `isUp` too.',
  },
  'observer-reenters': {
    tried:
      'Within one step of the system, an observer left its state `pending` and entered it again. That does not count as leaving the state.',
    why: 'A system that makes progress can then look as if it left one request pending for ever.',
    repair: 'Let the observer leave `pending` on an event of an earlier step, such as the sending of the response.',
  },
  'unassigned-field': {
    tried:
      "Your file reads a field of a role's context. The context did not have that field after any step of the search.",
    why: 'The field is always undefined, so a condition on it may never be true, and a property may check nothing.',
    repair:
      'Correct the name, or add the action that assigns the field. If the field may be absent, list it in `optional` of the role.',
  },
  'busy-steps': {
    tried:
      'The model checker searched every schedule in which only so many steps are busy at once. A step rests before its call, and once its calls were carried out or refused, and answered in time.',
    why: 'A violation that needs faults at more steps at the same time would not be found.',
    repair:
      'Run `finality sim`, which samples all schedules. `--allow usual` searches them all, but each step multiplies the time by about nine.',
  },
  'lasting-holds': {
    tried:
      'The workflow has a step of the class `tentative`, and the faults of this run lack `lapses`. So no hold has expired.',
    why: 'A real hold can expire before the saga confirms it, and the run has not checked what the saga does then.',
    repair: 'Add `lapses` to `--allow`, or to `--faults` of `sim`. Nothing needs to change if your holds never expire.',
  },
  'needs-more-faults': {
    tried:
      'No run under the allowed faults took the transitions in the message. A further fault reaches them, or may do so.',
    why: 'Those transitions are not checked, and they are often the code for recovery.',
    repair:
      "Add the fault that the message names, to `--allow` or to your system's file. For a draft, leave out `--allow`, so that the command chooses the faults.",
  },
  'proofs-not-compared': {
    tried:
      '`compare` ran with a `--max-states` below its default. To stay quick, it left out the proofs of the rules other than its main claims.',
    why: 'The change may have lost the proof of one of those rules, and the report would not say so.',
    repair: 'Before you rely on the result, run `compare` again without `--max-states`.',
  },
  'crash-inside-step': {
    tried:
      'A step both writes a durable field and sends a message, and no crash was tried between the two. Or an action sends to so many parties that only some subsets of its messages were tried.',
    why: 'A real process can crash in the middle of a step, and leave a write without its message or a message without its write.',
    repair:
      'Give the role `atomic: false` to try those crashes, or `atomic: true` if it writes its messages to an outbox in the same transaction. For an action with many receivers, also verify a system with fewer parties.',
  },
  'plain-actions': {
    tried: 'A machine has actions that are plain functions. The model never runs such a function.',
    why: 'That is harmless for logging or metrics. If such an action changes state or sends a message, the model lacks that behaviour.',
    repair: 'Write each action that matters to the protocol as an `assign`, or as an action that sends a message.',
  },
  'values-sampled': {
    tried:
      'A machine reads the clock, a random number or the error of a promise. The search tried only a few values for it.',
    why: 'A branch that needs another value was not checked.',
    repair:
      "Model a timeout with `after`, and a random choice as several `spontaneous` events. List the possible errors in the role's `invokes: { NAME: { errors: […] } }`.",
  },
  'older-duplicates': {
    tried:
      "The `network` has `order: 'fifo'` and `repeats`. On such a link, the search duplicates only the newest message.",
    why: 'A broker that redelivers after a reconnection also repeats older messages, and that was not checked.',
    repair: 'Add `redelivers: true` to `network` if your transport can do so.',
  },
  'ends-unknown': {
    tried:
      'The search looked for deadlocks, and a role never changes its state and has no `ends`. The search cannot tell whether such a party is done or is waiting.',
    why: 'A deadlock of that role shows only if it leaves a message waiting.',
    repair:
      'Give the role `ends`: a list of the states in which it may stay for ever, or a condition `(self) => …` on its context.',
  },
  'runs-given-up': {
    tried:
      'After the search, seeded runs of the simulator checked the same system as a second opinion. They ended early with the error in the message, such as a state that grows without end.',
    why: 'The verdicts of the search stand, but fewer runs have cross-checked them.',
    repair:
      'Bound the counter or the list that grows, by a guard or by `within`. If the search has found a violation, repair that first.',
  },
  'violated-as-asked': {
    tried:
      'An option such as `--without` dropped an assumption, and the search found a run that violates a property which needs that assumption.',
    why: 'The run shows why the assumption is needed. It is no fault of the draft, and does not change the exit code.',
    repair: 'Nothing needs to change. Leave the option out to check the property under its assumptions.',
  },
  'chained-redraws': {
    tried:
      'A function of the draft calls `redraw` several times, and returns only the last result. Each call has gone on from the one before.',
    why: 'The returned machine has the edits of all those calls, which is wrong only if you meant them as alternatives.',
    repair: 'Make all changes in one `redraw`.',
  },
  'unread-name': {
    tried: 'A machine has a tag that nothing reads, or observes a code that no property knows.',
    why: 'The name has no effect on any verdict. If it is misspelt, the check that you meant does not see it.',
    repair:
      'Compare the name with the nearest known one, which the message gives. Nothing needs to change if the name is only for readers.',
  },
  'undeclared-field': {
    tried: "An action assigns a field that the machine's initial context does not have.",
    why: 'The model works, but a misspelt name would leave the intended field unchanged.',
    repair: 'Correct the name, give the field an initial value, or list it in `optional` of the role.',
  },
  'spare-handler': {
    tried:
      'The event of a handler never comes in the model. The check ran again with that event allowed at any time, and all properties still held.',
    why: 'The handler does no harm, but nothing in the model needs it.',
    repair:
      'Remove the handler, or list its event under `unreachable`. If the event should come, add the step that sends it.',
  },
  'without-symmetry': {
    tried:
      'The search tested whether parties that should be interchangeable behave alike, and found the difference in the message. It then started again, and told those parties apart.',
    why: 'The verdicts are valid, but the search needs more states and more time.',
    repair:
      "Nothing needs to change if the search completes. To make it smaller, remove what depends on a party's name or on the order of the parties.",
  },
} as const satisfies AdviceTable;
