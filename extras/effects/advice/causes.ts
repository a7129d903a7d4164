/**
 * The table of all reasons that a failure can have. Each has a code such as `twice/new-key`, a cause and a fix. The files
 * `why-*.ts` choose a code, and `reasons.ts` fills in the *facts*, which are the names in braces:
 *
 *   {call}, {lookup}   a call of the program, such as "POST /charges"
 *   {reply}            what became of it, such as "answered 500"
 *   {said}             what the program claimed, such as "the program reported failure"
 *   {when}, {seen}     a whole clause or sentence that the advice has made from the trace
 *
 * A code names what was seen, and its cause says no more than that. A row has a fix only if a test shows a program that it
 * repairs. Stored results contain their own sentences, so a row may be removed.
 *
 * The prefix of a code is its family: `twice` for a duplicate, `left` for a leftover, `phantom` for an undo of nothing, `served` for what the program does as
 * a server, and `ends` for a program without an outcome. "recover" is the file's repair command.
 */

import { BETWEEN_SERVICES_REASONS } from './edge-causes.ts';
import { EFFECTS_FILE_REASONS } from './file-causes.ts';
import { APPLICATION_REASONS } from './flow-causes.ts';
import { JOB_REASONS } from './job-causes.ts';
import { REFUSED_COMMIT_REASONS } from './promise-causes.ts';
import { MISREAD_PROVIDER_REASONS } from './provider-causes.ts';

export interface ReasonRow {
  readonly cause: string;
  /** The fix is empty if nothing that was seen says what to change. */
  readonly fix: string;
  /** The code of a more basic reason. If another schedule fails for that one, it explains this failure too. */
  readonly follows?: string;
}

const STABLE_KEY = 'derive the key from the order and the step, and send it with every try, also after a restart';
const KEEP_UNKNOWN =
  'only a refusal means that nothing happened: after any other error repeat the request under its key, or look it up, and report "unknown" until you know';
const RESUME = 'record it as done only after its answer; until then a restart or a repeat must {resume}';
const REPEATED = 'twice/repeated';

/** An effect is there twice. */
const TWICE = {
  'twice/no-fault': {
    cause: 'no fault was injected, and the program sent {call} again although the first was {reply}',
    fix: '',
  },
  'twice/mock-answer': {
    cause: 'no fault was injected, and the program sent {call} again after the mock had {reply} {text}',
    fix: 'first make the mock answer as the real provider does, by "answer" of the effect (JSON) or "reply": { "text": … } of the route (XML, text). If the program does understand it, find the second place that sends the request',
  },
  'twice/no-fault-unclear': {
    cause: 'no fault was injected: {request} was {reply}, which gives no outcome, so the client repeated it',
    fix: '',
  },
  'twice/no-key': { cause: '{when}, without an idempotency key', fix: STABLE_KEY },
  'twice/key-dropped': { cause: '{when}, and only one of the two had an idempotency key', fix: '' },
  'twice/new-key': { cause: '{when}, under a new idempotency key', fix: STABLE_KEY },
  'twice/key-elsewhere': {
    cause: '{when}. It has "{sent}", but the file says that {service} takes its key from {place}',
    fix: 'correct "key" in the file, or send the key where {service} reads it',
  },
  'twice/same-key': { cause: '{when}, and {service} carried it out although the key was the same', fix: '' },
  'twice/confirmed-no-keys': { cause: '{when}, to a service that does not deduplicate', fix: '' },
  'twice/no-lookup': {
    cause: '{when}, without a lookup, to a service that does not deduplicate',
    fix: 'record the intent before the call; if its outcome is unknown, look it up, and hand it to a person if it is not found. If the service has idempotency keys, use them and name its "key" in the file',
  },
  'twice/lookup-failed': { cause: '{when}, after a lookup that failed', fix: '' },
  'twice/lookup-too-early': {
    cause: '{when}: the lookup found nothing, because the first was still on its way',
    fix: '"not found" is no proof while a request may still arrive: do not send it again, but hand it to a person, or use idempotency keys',
  },
  'twice/lookup-unused': { cause: '{when}, although {lookup} was answered after the first had taken effect', fix: '' },
  [REPEATED]: {
    cause: '{seen}',
    fix: 'store the result under the {identity}, and return it for every repeat without doing the work again',
  },
  'twice/restart': {
    cause: '{seen}',
    fix: 'store the {identity} and the result durably before answering, and look there after a restart',
    follows: REPEATED,
  },
  'twice/repeat-late': {
    cause: '{seen}',
    fix: 'recognize a repeat by its {identity} in every later state too, also after a commit, abort or undo',
    follows: REPEATED,
  },
} as const;

/** A provider did not carry out a call, because its idempotency key had been used for something else. */
const KEYS = {
  'key/shared-by-steps': { cause: '{call} had the key of {other}, so it was not carried out', fix: '' },
  'key/shared-by-orders': { cause: '{call} had a key that another order had used, so it was not carried out', fix: '' },
  'key/payload-changed': {
    cause: 'the repeat of {call} had the same key and another payload, so it was {reply}',
    fix: '',
  },
} as const;

/** An effect or a hold is left that should be gone. */
const LEFT = {
  'left/conflict': {
    cause: 'an earlier try had taken effect, so the repeat of {call} was {reply}; no undo followed',
    fix: 'a conflict on a repeat may be your own earlier try: look the effect up, and go on with it if it is there',
  },
  'left/repeat-refused': {
    cause:
      'an earlier try of {call} took effect without a clear answer; after the refusal of a repeat, no undo followed',
    fix: 'after a try without a clear answer, a refusal proves nothing: look the effect up, and report "unknown" while that try may still arrive',
  },
  'left/commit-refused': {
    cause: 'its commit was refused, and no abort was sent to {service}',
    fix: 'a refused commit leaves the hold: send the abort, and record it as aborted only once that is confirmed',
  },
  'left/undo-not-found': {
    cause: '{call} was {reply}: it names nothing that {service} has',
    fix: 'undo by the id that the first answer gave, keep that id where a restart finds it, and check the answer',
  },
  'left/undo-not-resumed': {
    cause: '{call} did not go through, and {later} did not send it again',
    fix: RESUME,
  },
  'left/undo-unconfirmed': {
    cause: '{call} did not go through, and was not repeated until it did',
    fix: 'check the answer to an undo, repeat it until it is confirmed, and report "unknown" until then',
  },
  'left/task-canceled': {
    cause: '{call} was {reply}, and the effect of its task stayed, yet {said}',
    fix: 'neither "canceled" nor silence says that a task has left nothing: keep the matter open, and hand it to a person',
  },
  'left/lookup-failed': {
    cause: '{call} took effect without a clear answer; {lookup} then failed, yet {said}',
    fix: 'a lookup without a clear answer says nothing: repeat it, and report "unknown" until it succeeds',
  },
  'left/throttled': {
    cause: '{call} took effect without a clear answer, and got a 429 for the repeat, yet {said}',
    fix: KEEP_UNKNOWN,
  },
  'left/unclear': { cause: '{call} took effect and got no clear answer, yet {said}', fix: KEEP_UNKNOWN },
  'left/not-undone': {
    cause: '{call} was confirmed; then {other} was refused, and no undo was sent',
    fix: 'after a refusal, undo every earlier step before reporting failure; do last what cannot be undone',
  },
  'left/rest': {
    cause: '{call} has captured only a part, and was not final, so {service} keeps the rest on hold',
    fix: 'make the last capture final, or void the authorization after it',
  },
  'left/after-recover': {
    cause: '{call} took effect, the client got no clear answer, and "recover" did not bring the record in line',
    fix: 'record the intent before the call, and let the repair ask {service} about every order whose outcome is not confirmed',
  },
} as const;

/** An effect is missing, or one was undone that never happened. */
const MISSING = {
  'missing/stored-success': {
    cause: 'it was undone, and the repeat under its old key got the stored success',
    fix: '',
  },
  'missing/undone': {
    cause: 'it was undone by {call}, and after the restart {said}',
    fix: 'record the decision to undo before the first undo, and never go forward after it; undo only after a refusal',
  },
  'missing/refusal-forgotten': {
    cause: '{call} was refused, and {later} reported success',
    fix: 'record a refusal as a refusal, so that a restart or a repeat reports it too',
  },
  'missing/refused': {
    cause: '{call} was refused ({reply}), yet {said}',
    fix: 'check every answer: after a refusal undo the earlier steps, and report failure (a service: 4xx)',
  },
  'missing/refused-later': {
    cause: '{call} was refused ({reply}) after {said}',
    fix: 'make that call before the response, or declare the response as "pending" if it only accepts the work. If {service} never declines such a call, give the effect "without": ["refused"]',
  },
  'missing/not-resumed': {
    cause: '{call} did not go through, and {later} did not send it again',
    fix: RESUME,
  },
  'missing/unclear': {
    cause: '{call} had no effect and got no clear answer, yet {said}',
    fix: 'count a step as done only when its own answer, or a lookup, says so: {resume}, and report "unknown" until then',
  },
  'phantom/unclear': {
    cause: '{call} got no clear answer and had no effect, and its undo was sent all the same',
    fix: `undo only what is confirmed; ${KEEP_UNKNOWN}`,
  },
  'phantom/never-done': {
    cause: 'the undo was sent although its request {fate}',
    fix: 'undo only the steps that were confirmed',
  },
} as const;

/** A server has mishandled the idempotency key of its client. */
const SERVED = {
  'served/payload': {
    cause: 'the second request had the key of the first and another payload, and was not refused',
    fix: 'store a digest of the payload with the key, and answer 422 if it differs',
  },
  'served/new-id': {
    cause: 'a repeat under the same key was answered with a new id',
    fix: 'store the first answer under the key, durably, and return it for every repeat',
  },
} as const;

/** The program as a whole came to no outcome, or nothing explains its failure. */
const WHOLE_PROGRAM = {
  'ends/refusal-retried': {
    cause: '{call} was {reply}, which no retry changes; the program kept trying, and {end}',
    fix: '',
  },
  'ends/many-calls': {
    cause: 'it made more than {calls} calls (limits.calls), the last of them {call}, and was ended',
    fix: '',
  },
  'ends/silent-restarts': {
    cause: 'it was started {restarts} more times without a fault, made no call, and last {said}',
    fix: '',
  },
  'ends/restarts': {
    cause: 'it was started {restarts} more times without a fault, and last {said}; "outcome" takes that for no end',
    fix: '',
  },
  'ends/hang-at-call': { cause: 'it made no call after {call}, where {fault}, within limits.runMs', fix: '' },
  'ends/hang-after-restart': { cause: 'after the restart it made no call within limits.runMs', fix: '' },
  'ends/hang-after-error': {
    cause: 'an earlier request had failed, and {request} got no answer within limits.runMs',
    fix: '',
  },
  'ends/hang': { cause: '{what} was ended {ms} ms after the last fault', fix: '' },
  /** No single response explains the violation. `why-seen.ts` then tells what the parts of the program did. */
  unexplained: { cause: 'the calls do not show why', fix: '' },
} as const;

export const REASONS = {
  ...MISREAD_PROVIDER_REASONS,
  ...TWICE,
  ...KEYS,
  ...LEFT,
  ...MISSING,
  ...SERVED,
  ...APPLICATION_REASONS,
  ...JOB_REASONS,
  ...REFUSED_COMMIT_REASONS,
  ...BETWEEN_SERVICES_REASONS,
  ...EFFECTS_FILE_REASONS,
  ...WHOLE_PROGRAM,
} as const satisfies Record<string, ReasonRow>;
