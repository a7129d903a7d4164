/**
 * This file gives each observation the phrase that it has in a failure file of the model checker. These phrases are a part of that file
 * format: a replay picks the outcome of a step by them, the file's id is a digest of them, and the links of `finality explore` number the
 * steps in their order. So they must stay as they were released. In them, "the act" is the composite, and C' is a compensation.
 *
 * The cases here are those that reports (`event-words.ts`) have since reworded. For any other, `storedPhraseOf` uses the report's phrase.
 */
import { childOf, type Observation, type ObservationOf } from '../model/observation.ts';
import { phraseOfObservation } from './event-words.ts';

const withCode = (code: string | undefined): string => (code === undefined ? '' : ` (${code})`);

export const storedPhraseOf = (observation: Observation): string =>
  releasedWords(observation) ?? phraseOfObservation(observation);

function releasedWords(observation: Observation): string | undefined {
  const child = childOf(observation) ?? 'a child';
  switch (observation.type) {
    case 'composite.issued':
      return `begins ${observation.children.map((each) => each.child).join(', ')} as one act`;
    case 'prepared':
      return `${observation.repeat === true ? 'promises again' : 'promises'}: it answers PREPARED`;
    case 'rejected':
      return `refuses: it answers REJECTED (${observation.code})`;
    case 'vote.received':
      return `hears from ${child}: ${observation.vote}${withCode(observation.code)}`;
    case 'log.invoked':
      return observation.operation === 'read' ? 'reads the log' : undefined;
    case 'log.effective':
      return observation.value === 'EMPTY' ? 'holds nothing any more' : `holds ${observation.value} from now on`;
    case 'log.answered':
      return answerWords(observation);
    case 'timer.fired':
      return TIMERS[observation.timer] ?? `comes to the end of its timer "${observation.timer}"`;
    case 'held':
      return 'cannot reach the log, and keeps its reservation until it can (HOLD)';
    case 'hold.left':
      return 'no longer waits for the log (end of HOLD)';
    case 'posted':
      return observation.changed === true ? undefined : 'POSTS: its part is real (EFFECTUATED)';
    case 'released':
      return 'RELEASES: it says that its reservation is given back';
    case 'cannot.post':
      return 'proves that it can never post';
    case 'declared':
      return `takes the act for ${observation.state} without asking the log`;
    case 'receipt':
      return `reports on the whole act: ${observation.state}${withCode(observation.code)}`;
    case 'fault':
      return FAULTS[observation.fault];
    case 'revoked':
      return childOf(observation) === undefined ? 'sees EH_C revoked' : `sees the handle of ${child} revoked`;
    case 'stopped':
      return `sees ${child} stopped by law`;
    case 'compensation.issued':
      return `issues C' ${observation.attempt} for ${child}`;
    case 'compensation.posted':
      return observation.through === 'fresh' ? "REVERSES under C'" : undefined;
    case 'compensation.answered':
      return `answers C' ${observation.attempt} ${observation.outcome}`;
    case 'stepped':
      return observation.text;
    default:
      return undefined;
  }
}

function answerWords({ operation, outcome, value }: ObservationOf<'log.answered'>): string {
  switch (outcome) {
    case 'won':
      return `has written ${value ?? 'its decision'}`;
    case 'refused':
      return `is too late to write: the log holds ${value ?? 'something'}`;
    case 'refused_no_value':
      return 'is too late to write, and does not learn what the log holds';
    case 'refused_handle':
      return 'may not write, because the handle of the act is revoked';
    case 'unknown':
      return operation === 'read' ? 'gets no answer from the log' : 'does not learn whether the log took its write';
    case 'value':
      return value === 'EMPTY' ? 'hears that nothing was decided when it asked' : `reads ${value ?? 'the log'}`;
  }
}

const TIMERS: Readonly<Record<string, string>> = {
  reservation: 'has kept its reservation as long as it promised',
  retry: 'tries again after a pause',
  deadline: 'has waited until its deadline',
  resend: 'repeats what was not answered',
  redrive: 'repeats the decision to those that have not confirmed it',
  hold_limit: 'has waited for the log as long as it may',
  provider: 'has a provider that ends the reservation by itself now',
};

const FAULTS: Readonly<Record<string, string>> = {
  'message lost': 'has a message that gets LOST on its way',
  'message repeated': 'has a message that arrives twice',
  'reply lost after the write': 'LOSES the answer of the log',
};
