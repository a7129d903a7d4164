/**
 * Every reason that a failure can have. A code names what was seen. Its cause says that first; what it then infers about
 * the inside of the program it calls likely. `{name}` is a fact. Records keep the codes, so each keeps its meaning.
 */

import { FILE } from './file-causes.ts';
import { FLOWS } from './flow-causes.ts';
import { MISREAD } from './provider-causes.ts';

export interface Row {
  readonly cause: string;
  /** Empty if nothing that was seen says what to change. */
  readonly fix: string;
  /** If another schedule has this reason for the same request, that one explains both. */
  readonly follows?: string;
}

const STABLE_KEY = 'derive the key from the order and the step, and send it with every try, also after a restart';
const KEEP_UNKNOWN =
  'only a refusal means that nothing happened: after any other error repeat the request under its key, or look it up, and report "unknown" until you know';
const RESERVE =
  'claim the {identity} atomically before the work begins (a unique index, or a lock), and let a second request wait or get 409';
const ATOMIC = 'check the state and change it in one atomic step, before the provider is called';
const RESUME = 'record it as done only after its answer; until then a restart or a repeat must {resume}';
const REPEATED = 'twice/repeated';

const TWICE = {
  'twice/no-fault': {
    cause: 'no fault was injected, and the program sent {call} again although the first was {reply}',
    fix: 'find the second place that sends it, or what the program misses in the mock\'s "answer". If the two are meant to differ, name the field that tells them apart as "same"',
  },
  'twice/mock-answer': {
    cause:
      'no fault was injected, and the program sent {call} again: likely it does not understand the mock, which {reply} {text}',
    fix: 'first make the mock answer as the real provider does, by "answer" of the effect (JSON) or "reply": { "text": … } of the route (XML, text). If the program does understand it, find the second place that sends the request',
  },
  'twice/no-fault-unclear': {
    cause: 'no fault was injected: {request} was {reply}, which gives no outcome, so the client repeated it',
    fix: 'answer a success with 2xx, and make a repeat return the first result',
  },
  'twice/no-key': { cause: '{when}, without an idempotency key', fix: STABLE_KEY },
  'twice/key-dropped': { cause: '{when}, and only one of the two had an idempotency key', fix: STABLE_KEY },
  'twice/new-key': { cause: '{when}, under a new idempotency key', fix: STABLE_KEY },
  'twice/key-elsewhere': {
    cause: '{when}. It has "{sent}", but the file says that {service} takes its key from {place}',
    fix: 'correct "key" in the file, or send the key where {service} reads it',
  },
  'twice/same-key': {
    cause: '{when}, and {service} carried it out although the key was the same',
    fix: 'check that {service} really deduplicates by {place}',
  },
  'twice/confirmed-no-keys': {
    cause: '{when}, to a service that does not deduplicate',
    fix: 'record each step durably before its call and after its answer; skip one that is done, and look up one that is open',
  },
  'twice/no-lookup': {
    cause: '{when}, without a lookup, to a service that does not deduplicate',
    fix: 'record the intent before the call; if its outcome is unknown, look it up, and hand it to a person if it is not found. If the service has idempotency keys, use them and name its "key" in the file',
  },
  'twice/lookup-failed': {
    cause: '{when}, after a lookup that failed: likely its error counts as "not found"',
    fix: 'a lookup without a clear answer says nothing: repeat the lookup, and report "unknown" until it succeeds',
  },
  'twice/lookup-too-early': {
    cause: '{when}: the lookup found nothing, because the first was still on its way',
    fix: '"not found" is no proof while a request may still arrive: do not send it again, but hand it to a person, or use idempotency keys',
  },
  'twice/lookup-unused': {
    cause: '{when}, although {lookup} was answered after the first had taken effect',
    fix: 'check that the lookup asks for this order, and that what it finds prevents the second request',
  },
  [REPEATED]: {
    cause: 'a plain repeat of {request}, which had succeeded, was carried out anew',
    fix: 'store the result under the {identity}, and return it for every repeat without doing the work again',
  },
  'twice/overlap': {
    cause: 'two copies of {request} arrived together, and both were carried out',
    fix: RESERVE,
    follows: REPEATED,
  },
  'twice/hang-up': {
    cause: 'the client gave up on {request} and repeated it, and both were carried out',
    fix: `${RESERVE}; keep the claim if the client goes away`,
    follows: REPEATED,
  },
  'twice/restart': {
    cause: 'after a restart, a repeat of {request} was carried out anew: likely only memory knew of the first',
    fix: 'store the {identity} and the result durably before answering, and look there after a restart',
    follows: REPEATED,
  },
  'twice/kill-during': {
    cause: 'the write of {request} outlived a kill, and the repeat did not recognize it',
    fix: 'store the effect and its {identity} in one transaction',
    follows: REPEATED,
  },
  'twice/unclear-answer': {
    cause: '{request} wrote it and was then {reply}; the repeat wrote it again',
    fix: 'keep the {identity} with the record also if the request fails, and let a repeat go on with that record',
    follows: REPEATED,
  },
  'twice/repeat-late': {
    cause: '{request} came again after a later step, and was carried out anew',
    fix: 'recognize a repeat by its {identity} in every later state too, also after a commit, abort or undo',
    follows: REPEATED,
  },
  'twice/other-payload': {
    cause: '{request} came with a used key and another payload, and was carried out as a new one',
    fix: 'look the key up by itself, and answer 422 if the payload differs',
    follows: REPEATED,
  },
  'twice/other-key': {
    cause: '{request} had succeeded, and under a new key it was carried out again: likely the state is not checked',
    fix: ATOMIC,
    follows: REPEATED,
  },
  'twice/written-again': {
    cause: 'the program was started again, and then had it twice in its own store',
    fix: 'make the write idempotent: give it a unique key from the order, or look for it first',
  },
} as const;

const KEYS = {
  'key/shared-by-steps': {
    cause: '{call} had the key of {other}, so it was not carried out',
    fix: 'give each step a key of its own: derive it from the order and the step',
  },
  'key/shared-by-orders': {
    cause: '{call} had a key that another order had used, so it was not carried out',
    fix: 'give each order keys of its own: derive them from the order and the step',
  },
  'key/payload-changed': {
    cause: 'the repeat of {call} had the same key and another payload, so it was {reply}',
    fix: 'send the same payload with every try: store it with the key, or leave out times, counters and random values',
  },
} as const;

const LEFT = {
  'left/made-again': {
    cause: 'it was undone, and {call} then made it again',
    fix: 'record the decision to undo before the first undo, and never go forward after it',
  },
  'left/conflict': {
    cause: 'an earlier try had taken effect, so the repeat was {reply}; likely that counts as a failure',
    fix: 'a conflict on a repeat may be your own earlier try: look the effect up, and go on with it if it is there',
  },
  'left/repeat-refused': {
    cause: 'the refusal of a repeat was likely taken for proof that the earlier try has no effect',
    fix: 'after a try without a clear answer, a refusal proves nothing: look the effect up, and report "unknown" while that try may still arrive',
  },
  'left/commit-refused': {
    cause: 'its commit was refused, and no abort was sent to {service}',
    fix: 'a refused commit leaves the hold: send the abort, and record it as aborted only once that is confirmed',
  },
  'left/commit-unclear': {
    cause: 'its commit got no clear answer, and was neither repeated until it did nor followed by an abort',
    fix: 'repeat the commit under its key, and report "unknown" until it is answered; after a refusal, abort the hold',
  },
  'left/undo-overtook': {
    cause: '{call} found nothing, because the first request was still on its way; that arrived later',
    fix: `"not found" is no proof while a request may be on its way; ${KEEP_UNKNOWN}`,
  },
  'left/lookup-too-early': {
    cause: 'the lookup found nothing, because the request was still on its way; it arrived later',
    fix: '"not found" is no proof while a request may be on its way: repeat it under its key, or hand it to a person',
  },
  'left/undo-not-found': {
    cause: '{call} was {reply}: it names nothing that {service} has',
    fix: 'undo by the id that the first answer gave, keep that id where a restart finds it, and check the answer',
  },
  'left/abort-after-commit': {
    cause: 'its commit took effect without a clear answer, so the abort was {reply}, and no undo followed',
    fix: 'repeat an unclear commit under its key until you know; check the answer to an abort, and undo what was committed',
  },
  'left/undo-ineffective': {
    cause: '{call} was {reply}, and did not reverse it',
    fix: 'check the answer, and reverse the whole of it: a hold needs an abort, and what was committed an undo',
  },
  'left/undo-not-resumed': {
    cause: '{call} did not go through, and {later} did not send it again: likely it counts as done too early',
    fix: RESUME,
  },
  'left/undo-unconfirmed': {
    cause: '{call} did not go through, and the program went on: likely its error is ignored',
    fix: 'check the answer to an undo, repeat it until it is confirmed, and report "unknown" until then',
  },
  'left/lookup-failed': {
    cause: 'it took effect, and {lookup} then failed: likely an error of the lookup counts as "it did not happen"',
    fix: 'a lookup without a clear answer says nothing: repeat it, and report "unknown" until it succeeds',
  },
  'left/lookup-unused': {
    cause: 'it took effect without a clear answer; {lookup} was answered, and the program still did not count it',
    fix: 'check that the lookup asks for this order, and go on with what it finds',
  },
  'left/open-at-kill': {
    cause: 'it took effect just before a kill, and after the restart {service} was not asked about it',
    fix: 'record the intent before the call; after a restart repeat every open call under its key, or look it up',
  },
  'left/throttled': {
    cause: 'it took effect without a clear answer, and a 429 for the repeat was likely taken for a refusal',
    fix: KEEP_UNKNOWN,
  },
  'left/unclear': {
    cause: 'a call that took effect got no clear answer, and was likely taken for a failure',
    fix: KEEP_UNKNOWN,
  },
  'left/undo-not-passed-on': {
    cause: '{request} was acknowledged, and nothing that reverses it was sent to {service}',
    fix: 'send the abort or undo to {service}, and record and acknowledge it only once that is confirmed',
  },
  'left/not-undone-after-restart': {
    cause: 'it was confirmed before a restart, and no undo followed: likely the restart lost what was left to undo',
    fix: 'record durably each step that is done, and close the order only when all of them are undone',
  },
  'left/not-undone-after-undo': {
    cause: '{other} did not go through, and the undo of this step was never sent',
    fix: 'repeat each undo until it is confirmed, go on with the others, and report "unknown" until all are done',
  },
  'left/not-undone': {
    cause: 'it was confirmed; then {other} was refused, and no undo was sent',
    fix: 'after a refusal, undo every earlier step before reporting failure; do last what cannot be undone',
  },
  'left/other-unclear': {
    cause: 'it was confirmed; then {other} got no clear answer, and the program gave up without an undo',
    fix: 'repeat an unclear call under its key, and report "unknown" until you know; report failure only after a refusal, and when the earlier steps are undone',
  },
  'left/failed-after-restart': {
    cause: 'it was confirmed and no call was refused, yet after the restart the program gave up',
    fix: 'after a restart, go on with the order from its recorded state, and report the outcome that it really has',
  },
  'left/no-call-failed': {
    cause: '{service} confirmed it and no call failed, yet {said}',
    fix: 'let the outcome follow what {service} has: finish the order, and report "unknown" (a service: 409 or 503) while it is not finished',
  },
  'left/after-recover': {
    cause: '{call} took effect, the client got no clear answer, and "recover" did not bring the record in line',
    fix: 'record the intent before the call, and let the repair ask {service} about every order whose outcome is not confirmed',
  },
} as const;

const MISSING = {
  'missing/stored-success': {
    cause: 'it was undone, and the repeat under its old key got the stored success',
    fix: 'record the decision to undo before the first undo, and never go forward after it; undo only after a refusal',
  },
  'missing/undone': {
    cause: 'it was undone by {call}, and the program went on as if it stood',
    fix: 'record the decision to undo before the first undo, and never go forward after it; undo only after a refusal',
  },
  'missing/never-sent': { cause: 'the program never sent its {verb} to {service}', fix: '' },
  'missing/skipped': {
    cause: 'the first try ended before its {verb}, and {later} did not send it: likely begun work counts as done',
    fix: 'record the order as done only after its last step; a restart or a repeat must take up every open step',
  },
  'missing/skipped-after-error': {
    cause: '{other} did not succeed; the {verb} of this step was never sent, and the program went on',
    fix: 'check every answer, and report success only when every step is confirmed',
  },
  'missing/refusal-forgotten': {
    cause: '{call} was refused, and {later} reported success: likely the refusal was recorded like a success',
    fix: 'record a refusal as a refusal, so that a restart or a repeat reports it too',
  },
  'missing/refused': {
    cause: '{call} was refused ({reply}), and the program went on',
    fix: 'check every answer: after a refusal undo the earlier steps, and report failure (a service: 4xx)',
  },
  'missing/not-resumed': {
    cause: '{call} did not go through, and {later} did not send it again: likely it counts as done too early',
    fix: RESUME,
  },
  'missing/unclear': {
    cause: '{call} got no clear answer, and was likely taken for a success',
    fix: 'count a step as done only when its own answer, or a lookup, says so: {resume}, and report "unknown" until then',
  },
  'missing/after-recover': {
    cause: '{service} never carried it out, the client got no clear answer, and "recover" left it recorded as done',
    fix: 'record it as done only when {service} has confirmed it, in the repair too',
  },
  'phantom/unclear': {
    cause: 'its request got no clear answer and had no effect, and the undo was sent without knowing that',
    fix: `undo only what is confirmed; ${KEEP_UNKNOWN}`,
  },
  'phantom/never-done': {
    cause: 'the undo was sent although its request {fate}',
    fix: 'undo only the steps that were confirmed',
  },
} as const;

const SERVED = {
  'served/race': {
    cause: 'commit and abort arrived together, and both were acted on',
    fix: ATOMIC,
    follows: 'served/opposite',
  },
  'served/opposite': {
    cause: '{request} came after the opposite decision, and was acted on: likely the state is not checked',
    fix: 'refuse a commit after an abort, and an abort after a commit, and change nothing then',
  },
  'served/orders-mixed': {
    cause: 'it happened while a request for another order was open: likely the two share a variable or a key',
    fix: 'keep the state of a request apart from that of other orders',
  },
  'served/lost-in-kill': {
    cause: '{request} was acknowledged, and after a kill its write was gone',
    fix: 'write durably, and replace files atomically, before answering',
  },
  'served/lost-update': {
    cause: 'two requests were open together, and a write was lost: likely the second write replaced the first',
    fix: 'make read, change and write one step: a lock, a queue or a transaction',
  },
  'served/changed-by-repeat': {
    cause: 'a repeat of {request}, which had succeeded, changed the state again',
    fix: 'let a repeat change nothing: set the state that is asked for, and return the first result',
  },
  'served/not-resumed': {
    cause: '{request} did not finish, and its repeat was acknowledged without the write',
    fix: 'store the {identity} as done only together with the write; a repeat must finish what is open',
  },
  'served/kept-after-refusal': {
    cause: '{request} was {reply}, and its record is listed all the same',
    fix: 'give the record its final state only when the provider has confirmed, and roll it back after a refusal',
  },
  'served/not-as-answered': {
    cause: '{request} was {reply}, and "list" does not show that',
    fix: 'store the new state before answering. If it is stored later, raise "limits": { "settleMs": … }',
  },
  'served/payload': {
    cause: 'it made no second effect, so its key was recognized: likely the payload is not compared',
    fix: 'store a digest of the payload with the key, and answer 422 if it differs',
  },
  'served/new-id': {
    cause: 'a repeat under the same key was answered with a new id',
    fix: 'store the first answer under the key, durably, and return it for every repeat',
  },
} as const;

const WHOLE = {
  'ends/refusal-retried': {
    cause: '{call} was {reply}, which no retry changes; the program kept trying, and {end}',
    fix: 'take a refusal as final: stop, undo the earlier steps, and report failure',
  },
  'ends/many-calls': {
    cause: 'it made more than {calls} calls, the last of them {call}, and was ended',
    fix: 'limit the retries, and wait between them. If it needs so many calls, raise "limits": { "calls": … }',
  },
  'ends/silent-restarts': {
    cause: 'it was started {restarts} more times without a fault, made no call, and last {said}',
    fix: 'let a restart take up what the earlier start left behind, such as a lock, an open step or half a file. If a person must decide, list that exit code under "escalated"',
  },
  'ends/restarts': {
    cause: 'it was started {restarts} more times without a fault, and last {said}',
    fix: 'let a restart finish the order. If that exit is an outcome, or a person must decide, list it under "outcome"',
  },
  'ends/hang-at-call': {
    cause: 'it made no call after {call}, where {fault}: likely it still waits for that answer',
    fix: 'handle an error in every part of a call, also in its body, and give the call a timeout. If it only needs longer, raise "limits": { "runMs": … }',
  },
  'ends/hang-after-restart': {
    cause: 'after the restart it made no call: likely it waits for something that the killed process left behind',
    fix: 'let locks and leases end with their process, or take them over. If it only needs longer, raise "limits": { "runMs": … }',
  },
  'ends/hang-after-error': {
    cause: 'an earlier request had failed, and {request} got no answer: likely it waits for what that one left behind',
    fix: 'release locks and claims on every path, also after an error. If it only needs longer, raise "limits": { "runMs": … }',
  },
  'ends/hang': { cause: '{what} was ended {ms} ms after the last fault', fix: '' },
  'split/ended': {
    cause: 'the program ended although only some of its steps had taken effect',
    fix: 'finish the other steps, or undo those that stand, before the program ends',
  },
  /** Nothing that was seen points to a cause. */
  unexplained: { cause: 'the calls do not show why; {seen}', fix: '' },
} as const;

export const REASONS = {
  ...MISREAD,
  ...TWICE,
  ...KEYS,
  ...LEFT,
  ...MISSING,
  ...SERVED,
  ...FLOWS,
  ...FILE,
  ...WHOLE,
} as const satisfies Record<string, Row>;
