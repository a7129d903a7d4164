/**
 * Lists the causes and fixes for a tested orchestrator of sagas. The first row that applies is taken, so the order matters.
 *
 * The orchestrator starts a step by a POST under an idempotency key, and asks for its outcome by a GET. An *inverse* is the call that undoes a
 * step, and a *bounce* takes a confirmed inverse back. An *intent* is the record that a call is about to be sent.
 */
import type { ReasonCode } from '../../../properties/results/reasons/index.ts';
import { type AdviceRow, advice, because, certain } from './row.ts';

/** Makes a row whose cause was observed, and is therefore not called "likely". */
const seen = (code: ReasonCode, cause: string, fix: string): AdviceRow => certain(because(code, cause, fix));

const SETTLE =
  'keep the step unknown until a 200, a 409 without "code" or a final 404 settles it; if none comes, escalate';
const CONFIRM = 'count a step as undone only when a GET says "reversed"; until then undo nothing that it builds on';
const WINDOW = 'count "compensation.deadline_ms" from the first POST of the step';
const HOLDS =
  'before you report success, GET every tentative step until it says committed or reversed, also after a restart';

// biome-ignore format: a row is its reason or its rules and its cause, then its fix
export const SAGA_ADVICE: readonly AdviceRow[] = [
  seen('saga/new-key', '{call} was repeated under another key', 'derive the key from saga and step alone, and use it for every try'),
  because('saga/new-key-after-restart', 'the key of {call} has a part that does not outlive a restart', 'derive the key from saga and step alone, or write it to disk before the first POST'),
  seen('saga/new-key-after-decision', '{call} got a new key when the owner had it tried again', 'after "retry" use the key of the earlier tries'),
  seen('saga/new-key-when-busy', '{call} got a new key when its key was in use', '"key_in_use" means that your first request still runs: keep the key, and ask or repeat later'),
  seen('saga/key-of-its-step', 'the inverse of {step} has the key of the step itself', 'give each inverse a key of its own, such as "undo/STEP/SAGA"'),
  seen('saga/key-of-another-step', '{step} shares a key with another step at the same service', 'put the name of the step into its keys: two steps may have the same service and operation'),
  because('saga/key-of-another-saga', 'another saga had used the key of {step}, so the service replayed its answer', 'put the whole, unchanged id of the saga into every key'),
  seen('saga/inverse-key-of-another-saga', 'the inverse of {step} has the same key in two sagas', 'put the whole, unchanged id of the saga into the key of every inverse'),
  seen('saga/key-of-the-bounce', 'after the bounce, the inverse of {step} was sent under the key that is spent', 'give the inverse a new key after a bounce, and write that key to disk with the bounce'),
  seen('saga/repeat-after-forgetting', '{call} was repeated when the service may have forgotten its key',
    'keep the time of the first POST under each key on disk, and compare it with "forgets_keys_after_ms" right before every repeat; after that, only GET'),
  seen('saga/repeat-without-keys', '{step} was repeated after an unclear answer, and its service remembers no keys', 'read "remembers_keys" of each step; if it is false, settle an unclear POST by GET, or escalate'),
  because('saga/repeat-without-keys-after-restart', 'recovery repeats {step}, which may have happened, at a service that remembers no keys',
    'have the intent on disk before the POST; after a restart settle an intent without a result by GET, or escalate'),
  because('saga/repeat-without-keys-after-restarts', 'the record that {step} was under way did not outlive a second crash', 'leave the intent on disk until the step is settled, also during recovery'),
  because('saga/repeat-of-a-done-step', 'the result of {step} was not kept, so it was called again', 'write the result of each step to disk, and call no step that has one'),
  because('saga/run-twice', 'a repeated start began the saga once more', 'store the saga under its id at the first start; a repeated start changes nothing'),

  because('saga/left-unclear', '{answer} to {step} was taken for a definite outcome', SETTLE),
  because('saga/left-after-not-now', 'a 503 or 429 to a repeat of {step} wiped out an earlier try whose outcome is unknown', `a 503 or 429 speaks about one try only: ${SETTLE}`),
  because('saga/left-not-found-yet', '"not found yet" about {step} was taken for "failed"', 'a 404 with "final": false settles nothing, however often it comes and also after a restart: go on asking, or escalate'),
  because('saga/left-after-failed-read', 'a GET of {step} that failed was taken for an answer', 'a GET that gets an error or no answer settles nothing: ask again, or escalate'),
  because('saga/left-cut-off', 'recovery does not know that the outcome of {step} was open at the crash', 'have the intent on disk before the POST; after a restart settle each intent without a result before you undo or close anything'),
  because('saga/left-beside-a-failure', 'when another step failed, {step} was dropped although it was under way', 'when a step fails, first settle all that are under way, and undo those that took effect'),
  seen('saga/unknown-step-undone', '{step} was undone before it was known whether it had happened', 'settle the step first, by GET or by a repeat under its key, and undo it only if it took effect'),

  because('saga/never-undone', '{step} took effect, and is missing from the steps to undo', 'undo every step that took effect, by the document and the results of this very saga'),
  seen('saga/undone-out-of-order', '{base} was undone before {step}, which builds on it',
    'undo by "after", also through skipped and read-only steps, and not by the list: a step only when all that build on it are reversed'),
  seen('saga/no-inverse', '{step} has no inverse, and was passed over', 'if a step without "compensation" stands, undo nothing that it builds on, and escalate'),
  because('saga/left-after-acceptance', 'the acceptance of one step was applied to {step} too', 'keep a decision with the step that it names, and undo all others'),
  because('saga/left-after-restart', 'recovery does not know that {step} took effect and is still to be undone', "restore each saga's own document and results from disk, and go on undoing from there"),
  seen('saga/inverse-failed', 'it went on although the inverse of {step} had failed', 'when an inverse is refused or has used up its tries, its effect stands: begin no other inverse, and escalate'),
  because('saga/inverse-failed-before-restart', 'that the inverse of {step} had failed did not outlive the restart', 'write the failure of an inverse to disk, and begin no other inverse after it, also after a restart'),
  because('saga/inverse-unclear', 'the inverse of {step} was counted as done without a clear answer', CONFIRM),
  because('saga/inverse-unread', 'the 200 to the inverse of {step} was taken for proof', `${CONFIRM}; where nothing can be read, escalate`),
  because('saga/inverse-unread-after-restart', 'recovery takes the accepted inverse of {step} for a confirmed one', 'keep "accepted" and "read as reversed" apart on disk, and after a restart GET each step that is only accepted'),
  because('saga/inverse-read-failed', 'a GET of {step} that failed was taken for "reversed"', 'a GET that gets an error or no answer confirms nothing: ask again up to the deadline, then escalate'),
  because('saga/inverse-read-standing', 'it stopped waiting for the inverse of {step}, which was still committed after {reads} GETs', `${CONFIRM}; at the deadline, escalate`),
  seen('saga/bounce-ignored', 'the bounce of the inverse of {step} changed nothing', 'on saga.bounced, however late it comes, escalate with the step in "open", or undo it again under a new key'),
  because('saga/bounce-ignored-after-restart', 'the bounce of the inverse of {step} did not outlive the restart', 'write a bounce to disk before you answer it, also for a saga that has ended'),
  seen('saga/undone-without-effect', 'the inverse of {step} was called, and the step has had no effect', 'undo only steps that a 200 or a GET has shown to have taken effect'),

  seen('saga/hold-unread', 'the hold {step} had expired, and was not read after the last step', HOLDS),
  because('saga/hold-read-failed', 'a GET of the hold {step} that failed was taken for "it still stands"', 'repeat that GET until it says committed or reversed; if it never does, escalate'),
  because('saga/step-not-called', '{step} was taken for done or skipped, and was never called', 'skip a step only if its "when" is not true in the input of this saga; keep input and document on disk with each saga'),
  seen('saga/passes-alone', 'one saga passes alone, and {sagas} sagas in one orchestrator fail', 'look for what the sagas share, such as one object, variable, file or row, and keep it for each saga apart, under the exact id of that saga'),
  because('saga/no-call-arrived', 'the saga was mixed up with another one: its calls do not arrive at its url', 'compare ids exactly as they are given, and keep url, document and results for each saga apart'),
  because('saga/forward-after-undo', 'it forgot that the saga was being undone, and went forward although {step} was reversed', 'write to disk that a step has failed before you undo anything, and never go forward after that'),

  seen('saga/called-too-soon', '{step} was called before {base} had taken effect', 'call a step only when all that it builds on, also through skipped steps, are confirmed; the order of the list means nothing'),
  seen('saga/skipped-step-called', '{step} was called although its condition is not true', 'take a step with "when" only if that field of the input is exactly true, also after a restart'),
  seen('saga/input-changed', 'a POST of {step} does not carry the input as it was given', 'keep the input on disk as it is, and send it unchanged with every POST of a step, also after a restart'),
  because('saga/id-of-a-read-missing', 'the id that a GET of {step} gave was not kept', 'write the id of the effect to disk also when a GET settles the step, and send it with the inverse'),
  seen('saga/id-missing-in-a-retry', 'a repeat of the inverse of {step} lacks the id of the effect', 'send the same body with every try of an inverse, also after a restart'),
  seen('saga/id-missing', 'the inverse of {step} lacks the id of the effect', 'write the id from the answer to each step to disk, and send it with the inverse'),
  seen('saga/id-changed', 'the inverse of {step} names another id than its effect has', 'keep the id of each effect with its step, as the text that it is'),
  because('saga/inverse-late-in-a-retry', 'the deadline of the inverse of {step} is checked only before its first try', 'check "compensation.deadline_ms" right before every try; once it is over, escalate'),
  because('saga/inverse-late-after-restart', 'the time for the inverse of {step} was counted from the restart or from later', `${WINDOW}, keep that time on disk, and escalate once it is over`),
  because('saga/inverse-late-after-unclear-step', 'the time for the inverse of {step} was counted from when its effect was learnt', `${WINDOW}, and escalate once it is over`),
  seen('saga/inverse-late', 'the inverse of {step} was sent after its deadline', `${WINDOW}, check it before every try, and escalate once it is over`),
  seen('saga/too-many-tries', '{call} had more than its {attempts} tries', '"attempts" is the number of all POSTs: count the first one, and those without an answer'),
  seen('saga/pause-too-short', '{call} was repeated without its pause', 'wait for "backoff_ms" between two POSTs of a step or an inverse, whatever the answer was and however long that is'),
  seen('saga/before-retry-after', '{call} was repeated before its Retry-After was over', 'after a 429 wait for its Retry-After, which is in seconds, for GETs as for POSTs'),

  seen('saga/entry-lost-after-restart', 'entries of the journal are missing or changed after the restart', 'have every entry on disk, and load all of them as they were written: compact nothing'),
  seen('saga/intent-under-another-key', 'the intent about {step} has another key than the call', 'journal the key that the POST will really carry, for an inverse its own'),

  because('saga/late-after-restart', 'the deadline does not count the time before the restart, or the time down', 'keep the deadline on disk as a point in time, and check it before the first call after a restart'),
  because('saga/late-after-second-start', 'a repeated start moved the deadline, or revived the saga', 'count the deadline from the first saga.start: a repeated one changes nothing, also for an escalated saga'),
  because('saga/late-while-undoing', 'the deadline is not watched while the saga is undone', 'check the deadline before every call and pause, also while you undo or wait for a reversal; then escalate'),
  seen('saga/open-lacks-unknown', '"open" leaves out {step}, whose outcome is unknown', 'name in "open" every step that was POSTed and is not settled, beside those that stand'),
  seen('saga/open-lacks-unconfirmed', '"open" leaves out {step}, whose inverse was sent and never confirmed', 'keep a step in "open" until a GET has said "reversed"'),
  because('saga/not-resumed', 'recovery does not take up a saga in this state', 'at the start resume every saga that has no end on disk, whatever it was doing'),
  because('saga/not-resumed-among-others', 'recovery takes up only some of the {sagas} sagas', 'at the start resume every open saga, however many others there are: read all records, and not one page of them'),
  seen('saga/resumed-when-asked', 'after the restart the saga went on only when it was asked for', 'resume every open saga at the start, without waiting for saga.result'),
  because('saga/ended-at-restart', 'recovery ends an interrupted saga instead of resuming it', 'after a restart settle the last call and go on, with the document and the deadline that are on disk'),
  because('saga/lost', 'a saga that it had confirmed was not kept (one of {sagas})', 'have a saga on disk before you answer its start, and keep its id and its end for good'),
  because('saga/end-changed-after-restart', 'the end of the saga did not outlive the restart', 'write every end to disk before you report it, also "escalated", and resume no saga that has one'),
  because('saga/end-changed-after-second-start', 'a repeated start ran a saga that had ended', 'keep the id and the end of every saga, also an escalated one; a start under a known id changes nothing'),
  because('saga/decision-without-effect', 'after the decision the old deadline or the old count of tries still applied', 'after saga.decide count the deadline and all tries anew, and go on'),
  because('saga/decision-lost-in-restart', 'the decision, or the new deadline that it brings, did not outlive the restart', 'write the decision and its time to disk before you answer it'),
  seen('saga/acceptance-called-compensated', 'an effect that the owner accepted was reported as undone', 'after an acceptance the end is partially_resolved'),
  because('saga/ended-with-tries-left', '{call} was given up after {tries} of its {attempts} tries, so its count or its time is shared or too small',
    'give each step and each inverse of each saga its own "attempts" and times, and try again after a 503 or 429'),
  because('saga/ended-when-busy', '"key_in_use" to {call} was taken for a refusal', 'a 409 with "code": "key_in_use" leaves the outcome unknown: keep the key, and GET or repeat later'),
  because('saga/ended-on-unclear', 'it gave up at an unclear answer to {call}, which it could have settled', 'after an unclear answer GET the step, or repeat the POST while it has tries and its key is remembered'),
  because('saga/ended-while-asking', 'it stopped asking about {step} long before the deadline', 'repeat a GET that settles nothing, with pauses, up to the deadline of the saga'),
  because('saga/ended-before-a-far-limit', 'a time of more than 2^31 ms (24.8 days) overflowed, or was cut', 'keep times as 64-bit numbers, and wait for a far one in several shorter timers'),
  because('saga/starved', 'the saga got no turn while {sagas} others were waiting', 'let a saga that waits hold no worker, lock or connection that another one needs'),
  seen('saga/stranger-has-an-end', 'an unknown saga was given an end', 'answer with an error about a saga that you do not know'),

  // By the rule alone.
  advice('CONTRACT-START', null, 'accept every start; one under a known id is the same saga, and changes nothing'),
  advice('CONTRACT-ORDER', null, 'call a step only when all that it builds on have taken effect, and its condition holds'),
  advice('CONTRACT-SERVICES', null, 'use the paths, methods and keys of "The services" in docs/extras/sagas/orchestrator-contract.md'),
  advice('SAGA-15', 'a step has no key of its own that stays the same', 'derive the key from saga and step alone, and use it for every try, also after a restart'),
  advice('SAGA-31 SAGA-33 SAGA-KEY', null, 'give each step and each inverse of each saga one key of its own, and repeat a call only while its service remembers that key'),
  advice('SAGA-51 SAGA-DOUBLE', 'a call was repeated, and the service did not recognize it', 'repeat a call only under a key that the service still knows; otherwise read its status, or hand the saga to a person'),
  advice('SAGA-16 SAGA-PHANTOM', 'an undo was sent for an effect that this saga does not have', 'undo only steps that are confirmed to have taken effect'),
  advice('SAGA-17', 'a step without an inverse was counted as undone', 'if a step without "compensation" stands, undo nothing that it builds on, and escalate'),
  advice('SAGA-09 SAGA-50 SAGA-52 SAGA-UNKNOWN', 'a call without a clear answer was treated as if its outcome were known',
    'keep the step unknown until a definite answer or a final status settles it, and undo or close nothing before'),
  advice('SAGA-14', 'a hold had expired, and that was not noticed', HOLDS),
  advice('SAGA-43', 'it went on undoing after an undo had failed', 'when an inverse fails, begin no other one, and hand the saga to a person'),
  advice('SAGA-66 SAGA-67 SAGA-PROOF', 'a step was counted as undone or expired without an answer that says so',
    'read each such step until it says reversed or expired; an error says neither. Only then undo the next one or report compensated'),
  advice('SAGA-41 SAGA-ORDER', null, 'undo a step only when all that build on it are reversed, and no inverse has failed'),
  advice('SAGA-34', null, 'send the id of the effect with every try of its inverse'),
  advice('SAGA-35 SAGA-32 SAGA-STATE', 'the deadline or the state of the target was not checked before the undo',
    'before an inverse check its deadline and the state of its target; if it no longer applies, hand the saga to a person'),
  advice('SAGA-10 SAGA-59', null, 'after a decision go on with the saga; if the owner has accepted an effect, undo the others and report partially_resolved'),
  advice('SAGA-71', 'a call or a pause does not look at the deadline of the saga', 'check the deadline before every call, and let no pause last beyond it; then escalate'),
  advice('SAGA-53', null, 'give each step and each inverse exactly its "attempts", and keep to "backoff_ms" and Retry-After'),
  advice('SAGA-57', null, 'list in "open" every step whose effect stands or is unknown'),
  advice('SAGA-25', 'an entry of the journal was changed or lost', 'only append to the journal: never replace or delete an entry'),
  advice('SAGA-22 JRN', null, 'append the intent to the journal, durably, before every call, and keep every entry'),
  advice('SAGA-79 SAGA-VERSION', 'a running saga switched to a new definition', 'store the version with the saga, and undo by that version'),
  advice('SAGA-63 SAGA-PERMIT', 'an undo was sent without permission', 'wait for the person or rule that must permit an inverse before you call it'),
  advice('SAGA-61 SAGA-MANUAL', 'a manual step was not fully recorded', 'record who did it, what permitted it, and the evidence'),
  advice('SAGA-64 SAGA-DUTIES', 'one person approved a step and decided about its undo', 'require another person for the inverse and for what remains'),
  advice('SAGA-CONTAINED SAGA-DISCHARGED', 'the saga closed before another party had undone its part', 'close only after each composite is compensated and each organization has acknowledged, or an owner accepts'),
  advice('SAGA-68 SAGA-LEAK', null, 'undo every step that took effect and confirm it before you report compensated; otherwise escalate'),
  advice('SAGA-82 SAGA-SUCCESS', null, 'report success only when every step is confirmed and still stands'),
  advice('SAGA-06 SAGA-INVARIANT', 'the invariants were not checked at the end', 'read the services and evaluate the invariants before you close; escalate if one fails'),
  advice('SAGA-26', null, 'after a restart go on with every open saga from where it was, and keep every end'),
  advice('CONTRACT-END', null, 'end a saga only for a reason that "What is right" in docs/extras/sagas/orchestrator-contract.md names, and send no POST after the end'),
  advice('SAGA-56 SAGA-CLOSE', 'nothing drives the saga on', 'give every wait a timer that retries, undoes or hands the saga to a person'),
];
