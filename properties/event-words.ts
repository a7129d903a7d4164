/**
 * Gives each observation its English phrase, such as "asks pay to prepare". Every diagram and every printed run uses
 * these phrases. A phrase lacks the name of its party, which `results/step-grammar.ts` puts before it.
 *
 * The saved failures of `finality verify` contain such phrases, and must still replay. So before you reword a case,
 * copy it to `stored-words.ts`.
 */

import { childOf, type Observation, type ObservationOf, type ObservationType } from '../model/observation.ts';
import { delegationPhraseOf } from './delegation/steps.ts';
import type { StepForm } from './results/step-grammar.ts';
import { LOG_IS_BACK } from './results/timeline-steps.ts';
import { sagaPhraseOf } from './saga/words.ts';

/** Returns whether the observation is about the run as a whole. Its phrase is then a full sentence that names no party. */
export const isAboutEntireRun = ({ type, role }: Observation): boolean =>
  ENDS.has(type) || (type === 'stepped' && role === 'engine');
const ENDS: ReadonlySet<ObservationType> = new Set(['run.ended', 'task.ended', 'protocol.ended']);

/** Returns whether the phrase describes an `event` at the party or a `fault` that the party suffers, or undefined if the party acts. */
export function stepFormOf(observation: Observation): StepForm | undefined {
  switch (observation.type) {
    case 'timer.fired':
    case 'step.timed.out':
    case 'key.forgotten':
      return 'event';
    case 'stepped':
      return observation.step === 'timer' && TRACED_TIMER.test(observation.text) ? 'event' : undefined;
    case 'revoked':
    case 'stopped':
    case 'effect.changed':
      return 'fault';
    case 'fault':
      return Object.hasOwn(FAULTS, observation.fault) ? 'fault' : undefined;
    default:
      return undefined;
  }
}

/** Returns the phrase of each observation of a trace. A phrase here can say more than `phraseOfObservation`, since a request shows what its reply is about. */
export function phrasesOfTrace(trace: readonly Observation[]): readonly string[] {
  const attempts = new Map<string, string | undefined>();
  return trace.map((observation, index) => {
    const writer = `${observation.composite}\n${observation.party}`;
    if (observation.type === 'log.invoked' && observation.operation === 'cas') attempts.set(writer, observation.value);
    const attempted = attempts.get(writer);
    const isBareRefusal = observation.type === 'log.answered' && observation.outcome === 'refused_no_value';
    const why =
      isBareRefusal && attempted === 'COMMIT' ? whyCommitIsRefused(observation, trace.slice(0, index)) : undefined;
    return why === undefined ? wordsOf(observation, attempted) : `writes COMMIT: refused, ${why}`;
  });
}

/**
 * Explains why a log that is still empty has refused COMMIT. Undefined if the write may simply have lost to another
 * one. That can be ruled out only if one of our engines has issued the composite, and so shows every change of the log.
 */
function whyCommitIsRefused({ composite, role }: Observation, earlier: readonly Observation[]): string | undefined {
  const own = earlier.filter((each) => each.composite === composite);
  const issued = own.find((each) => each.type === 'composite.issued');
  if (issued?.role !== 'engine' || own.some(({ type }) => type === 'log.effective')) return undefined;
  if (role === 'child') return 'because the log takes no COMMIT from a child';
  const hasPromised = (child: string): boolean => own.some(({ type, party }) => type === 'prepared' && party === child);
  const missing = issued.children.find(({ child, required }) => required && !hasPromised(child));
  return missing === undefined ? 'although the log is empty' : `because ${missing.child} has not promised`;
}

export const phraseOfObservation = (observation: Observation): string => wordsOf(observation, undefined);

/** `attempted` is the value of the party's latest write to the log, if that is known. */
function wordsOf(observation: Observation, attempted: string | undefined): string {
  const child = childOf(observation) ?? 'a child';
  switch (observation.type) {
    case 'composite.issued':
      return `begins ${observation.children.map((each) => each.child).join(', ')} as one composite`;
    case 'prepare.sent':
      return `asks ${child} to prepare`;
    /** `truth` is the result of the harness's own verification of the handle: `ok`, or the error code that the child ought to answer. */
    case 'prepare.received':
      return observation.truth === 'ok'
        ? 'is asked to prepare'
        : `is asked to prepare with ${observation.presented ?? 'a handle'} that it must refuse (${observation.truth})`;
    case 'prepare.failed':
      return `cannot prepare: ${observation.reason}`;
    case 'reserved':
      return 'reserves what it needs';
    case 'prepared':
      return observation.repeat === true ? 'answers PREPARED again' : 'answers PREPARED';
    case 'rejected':
      return `answers REJECTED (${observation.code})`;
    /** The child records that it will never prepare. */
    case 'tombstone':
      return `will never prepare, because the log holds ${observation.value}`;
    case 'vote.received':
      return `receives ${observation.vote}${observation.code === undefined ? '' : ` (${observation.code})`} from ${child}`;
    case 'log.invoked':
      return observation.operation === 'read'
        ? 'tries to read the log'
        : `tries to write ${observation.value ?? 'a decision'}`;
    case 'log.effective':
      if (observation.foreign === true)
        return `records ${observation.value} for another list of children with the same id`;
      return observation.value === 'EMPTY'
        ? 'forgets its decision, and is EMPTY again'
        : `records ${observation.value}`;
    case 'log.answered':
      return answerWords(observation, attempted);
    case 'certificate.accepted':
      return `accepts a proof that the log holds ${observation.value}`;
    case 'decision.sent':
      return `tells ${child}: ${observation.value}`;
    case 'decision.received':
      return `is told ${observation.value}${observation.foreign === true ? ', which is about another act' : ''}`;
    case 'message.sent':
      return `sends ${observation.message}${observation.role === 'child' ? '' : ` to ${child}`}`;
    case 'message.received':
      return `receives ${observation.message}${observation.role === 'child' ? '' : ` from ${child}`}`;
    case 'timer.armed':
      return `starts its timer "${observation.timer}"`;
    case 'timer.fired':
      return TIMERS.get(observation.timer) ?? `timer "${observation.timer}" expires`;
    case 'held':
      return 'enters HOLD: it cannot reach the log, and keeps its reservation';
    case 'hold.left':
      return 'leaves HOLD';
    case 'posted':
      return observation.changed === true ? 'POSTS something else than it has prepared' : 'POSTS (EFFECTUATED)';
    case 'released':
      return 'RELEASES (reports RELEASED)';
    case 'dropped':
      return 'no longer has its reservation';
    case 'cannot.post':
      return 'declares that it cannot post';
    case 'declared':
      return `declares the composite ${observation.state} without asking the log`;
    case 'receipt':
      return `reports the composite as ${observation.state}${observation.code === undefined ? '' : ` (${observation.code})`}`;
    case 'child.receipt':
      return `reports: ${observation.state}`;
    case 'alert':
      return `calls an operator (${observation.code})`;
    case 'crashed':
      return 'CRASHES';
    case 'restarted':
      return 'is running again';
    case 'log.up':
      return LOG_IS_BACK;
    case 'fault':
      if (BEGINS_WITH_VERB.test(observation.fault)) return observation.fault;
      return FAULTS[observation.fault] ?? `meets a fault: ${observation.fault}`;
    case 'handle.checked':
      return observation.current ? 'sees that its handle is current' : 'sees that its handle is revoked';
    case 'undo.refused':
      return 'refuses to undo through a used handle';
    case 'bound.passed':
      return BOUND_WORDS[observation.bound];
    /** A party of a user's own protocol handles an event. A coordinator may do so in the state machine that it keeps for one participant. */
    case 'moved':
      return observation.child === undefined || observation.role === 'child'
        ? `takes ${observation.event}, now "${observation.state}"`
        : `notes about ${child}: ${observation.event}, now "${observation.state}"`;
    case 'task.delegated':
      return `delegates a task (${observation.taskClass})`;
    case 'status.received':
      return `learns that the task is ${observation.status}${observation.recorded ? '' : ', and keeps its record as it is'}`;
    case 'obligation':
      return OBLIGATIONS[observation.state];
    /** A run is `quiet` if the faults have ended and only retries are under way. */
    case 'run.ended':
    case 'task.ended':
      return observation.quiet ? 'The run ends: nothing more happens' : 'The run is cut short: too much happens';
    case 'protocol.ended':
      return 'The run ends: nothing more happens';
    case 'protocol.begun':
      return `begins with ${observation.participants} participants`;
    case 'log.down':
      return 'can no longer reach the log';
    case 'operator.act':
      return observation.value.startsWith('CAS')
        ? `tries ${observation.value}`
        : `${observation.value.startsWith('post') ? 'posts' : 'releases'} ${child} by hand`;
    case 'revoked':
      return childOf(observation) === undefined ? 'has its handle EH_C revoked' : 'has its handle revoked';
    case 'stopped':
      return 'is forbidden to post, for example by a frozen account';
    case 'posting':
      return 'records that it is about to post';
    case 'effect.changed':
      return 'has its pending effect altered';
    case 'compensation.issued':
      return `issues compensation ${observation.attempt} for ${child}`;
    /** `through` is the kind of handle that the reversal has used. Only a `fresh` one is allowed. */
    case 'compensation.posted':
      return observation.through === 'fresh'
        ? 'REVERSES its post under a new handle'
        : `REVERSES through the ${observation.through} handle`;
    case 'compensation.answered':
      return `answers compensation ${observation.attempt}: ${observation.outcome}`;
    /** A step of a user's own system brings its text along. */
    case 'stepped':
      return observation.step === 'timer' ? rewordedTimerPhrase(observation.text) : observation.text;
    default:
      return delegationPhraseOf(observation) ?? sagaPhraseOf(observation) ?? observation.type;
  }
}

function answerWords({ operation, outcome, value }: ObservationOf<'log.answered'>, attempted = 'to the log'): string {
  switch (outcome) {
    case 'won':
      return `writes ${value ?? attempted}: won`;
    case 'refused':
      return `writes ${attempted}: lost, the log holds ${value ?? 'a decision'}`;
    case 'refused_no_value':
      return `writes ${attempted}: lost, and the reply does not say what the log holds`;
    case 'refused_handle':
      return `writes ${attempted}: refused, because EH_C is revoked`;
    case 'unknown':
      return operation === 'read' ? 'reads the log: no reply' : `writes ${attempted}: no reply`;
    case 'value':
      return value === undefined ? 'reads the log' : `reads the log: ${value}`;
  }
}

/** Stored traces of a user's own system say "times out (NAME)", which reports reword. */
const TRACED_TIMER = /^times out \((.*?)\)(?=$|: | \[)/;

export const rewordedTimerPhrase = (traced: string): string => traced.replace(TRACED_TIMER, 'timer "$1" expires');

const TIMERS: ReadonlyMap<string, string> = new Map([
  ['reservation', 'reservation timer expires'],
  ['retry', 'retry timer expires'],
  ['deadline', 'deadline expires'],
  ['resend', 'resend timer expires'],
  ['redrive', 're-drive timer expires'],
  ['hold_limit', 'maximum HOLD duration expires'],
  ['provider', 'authorization expires at its provider'],
]);

/** The name of a fault that begins with one of these verbs is already a phrase. */
const BEGINS_WITH_VERB = /^(?:is|has|will|waits|does|answers|expires|calls|gets)\b/;

const FAULTS: Readonly<Record<string, string>> = {
  'cut off from the other parties': 'is CUT OFF from the other parties',
  'message lost': 'has a message LOST on its way',
  'message repeated': 'has a message delivered twice',
  'reply lost after the write': 'LOSES the reply of the log',
  'log gone for good': 'can never reach the log again',
  'clock skewed': 'has a skewed clock',
};

/** These are the phrases for the states of a delegator's record of the compensation that it is owed. */
const OBLIGATIONS: Readonly<Record<ObservationOf<'obligation'>['state'], string>> = {
  none: 'is owed nothing',
  revocation_pending_compensation: 'is owed compensation from now on',
  compensation_unconfirmed: 'has waited too long for the compensation',
  escalated: 'hands the missing compensation over to a person',
  discharged_by_acknowledgement: 'takes the acknowledgement as proof that nothing is owed any more',
  discharged_by_declaration: 'takes the declaration as proof that nothing is owed any more',
  written_off: 'has the compensation WRITTEN OFF',
};

/** These are the phrases for the time bounds of the property TB, at the moment at which each runs out. */
const BOUND_WORDS: Readonly<Record<ObservationOf<'bound.passed'>['bound'], string>> = {
  T_prepare: 'must have answered the request by now',
  T_abort: 'must have a decision by now',
  T_hold: 'must be out of HOLD by now',
  T_close: 'must have done what was decided by now',
  T_collect: 'must have decided by now',
};
