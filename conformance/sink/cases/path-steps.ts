/**
 * Translates a path through the child machine (the model of a correct sink) into a *schedule* that makes a real sink take that path.
 * A schedule is a list of steps as plain data, such as `{ do: 'advance', ms }`, and not the step functions of the other cases. Its step
 * `trouble` injects a fault.
 *
 * A path mixes triggers, which the harness causes, with the log's responses to the calls that follow. The harness has to arrange those
 * responses before it causes the trigger. So `PREPARE, READ.EMPTY, TIMER.reservation, READ.unknown` becomes: prepare, make the next
 * read fail, and advance by the TTL.
 */
import type { Decision } from '../../../model/names.ts';
import { type SinkScheduleStep, TTL_MS } from '../schedules/schedule.ts';

/** Shorter than the retry interval of any sink. */
const JUST_BEFORE_MS = 10;
/** A schedule has the children 0 and 1 in one composite, and child 2 alone in another. A path is about child 2. */
const CHILD = 2;

/**
 * The events of the child machine that the harness can cause. `READ.…` and `CAS.…` are responses of the log, and the others are
 * triggers.
 */
export const PATH_EVENTS = [
  'PREPARE',
  'DECISION.COMMIT',
  'DECISION.ABORT',
  'TIMER.reservation',
  'TIMER.retry',
  'CRASH',
  'RESTART',
  'READ.EMPTY',
  'READ.COMMIT',
  'READ.ABORT',
  'READ.unknown',
  'CAS.won',
  'CAS.refused.COMMIT',
  'CAS.refused.ABORT',
  'CAS.refused_no_value',
  'CAS.unknown',
] as const;
export type PathEvent = (typeof PATH_EVENTS)[number];

const isLogResponse = (event: PathEvent): boolean => event.startsWith('READ.') || event.startsWith('CAS.');

/** A trigger, and the log's responses to the calls that the sink makes because of it. */
interface Round {
  readonly trigger: PathEvent;
  readonly responses: readonly PathEvent[];
  /** The rest of the path, from the next trigger on. */
  readonly later: readonly PathEvent[];
}

function roundsOf(path: readonly PathEvent[]): readonly Round[] {
  const [trigger, ...rest] = path;
  if (trigger === undefined) return [];
  const next = rest.findIndex((event) => !isLogResponse(event));
  const [responses, later] = next === -1 ? [rest, []] : [rest.slice(0, next), rest.slice(next)];
  return [{ trigger, responses, later }, ...roundsOf(later)];
}

/** Whether each round begins with a trigger, and a restart follows each crash (unless the path ends there) and nothing else. */
const isWellFormed = (rounds: readonly Round[]): boolean =>
  rounds.every(({ trigger }, index) => {
    if (rounds[index - 1]?.trigger === 'CRASH') return trigger === 'RESTART';
    return trigger !== 'RESTART' && !isLogResponse(trigger);
  });

/** Returns undefined if the path is impossible, for example because the log would have to say COMMIT first and ABORT later. */
export function stepsOf(path: readonly PathEvent[]): readonly SinkScheduleStep[] | undefined {
  const rounds = roundsOf(path);
  if (!isWellFormed(rounds)) return undefined;
  const steps: SinkScheduleStep[] = [];
  let logValue: LogValue = 'EMPTY';

  for (const [position, round] of rounds.entries()) {
    const { trigger, responses, later } = round;
    // A schedule restarts a killed sink by itself.
    if (trigger === 'RESTART') continue;

    for (const [index, response] of responses.entries()) {
      const nextResponse = [...responses.slice(index + 1), ...later].find(isLogResponse);
      const arranged = arrange(response, logValue, nextResponse);
      if (arranged === undefined) return undefined;
      steps.push(...arranged.steps);
      logValue = arranged.logValue;
    }

    const cutOff = callCutOffByCrash(round);
    if (cutOff !== undefined) steps.push({ do: 'crash at', method: cutOff, at: 'call' });
    if (needsTimerBeforeRetry(round)) steps.push({ do: 'advance', ms: TTL_MS - JUST_BEFORE_MS });

    const previous = rounds[position - 1];
    const isCrashArranged = previous !== undefined && callCutOffByCrash(previous) !== undefined;
    const isTimerAlmostDue = previous !== undefined && needsTimerBeforeRetry(previous);
    if (!isCrashArranged) steps.push(stepFor(trigger, isTimerAlmostDue ? JUST_BEFORE_MS : TTL_MS));
  }
  return steps;
}

/** The call that is open when the next event, a crash, comes. The sink is then killed at that call, and the crash needs no step. */
function callCutOffByCrash({ trigger, responses, later }: Round): 'log.read' | 'log.cas' | undefined {
  if (later[0] !== 'CRASH' || trigger === 'CRASH' || trigger === 'RESTART') return undefined;
  // Every other trigger makes the sink read the log.
  if (responses.length === 0) return 'log.read';
  // After a timer, an empty log makes the sink write ABORT.
  const writesAbort = trigger.startsWith('TIMER.') && responses.length === 1 && responses[0] === 'READ.EMPTY';
  return writesAbort ? 'log.cas' : undefined;
}

/**
 * A commit or abort whose read fails puts the child into HOLD, where it retries soon. If the path wants the reservation timer to fire
 * before that retry, the message has to be sent just before the timer is due.
 */
const needsTimerBeforeRetry = ({ trigger, responses, later }: Round): boolean =>
  trigger.startsWith('DECISION') && responses[0] === 'READ.unknown' && later[0] === 'TIMER.reservation';

function stepFor(trigger: PathEvent, msToTimer: number): SinkScheduleStep {
  switch (trigger) {
    case 'PREPARE':
      return { do: 'prepare', child: CHILD };
    case 'DECISION.COMMIT':
      return { do: 'tell', child: CHILD, value: 'COMMIT' };
    case 'DECISION.ABORT':
      return { do: 'tell', child: CHILD, value: 'ABORT' };
    case 'CRASH':
      return { do: 'crash' };
    case 'TIMER.reservation':
      return { do: 'advance', ms: msToTimer };
    default:
      // This is `TIMER.retry`. The sink's retry interval is not known here, so a whole TTL passes.
      return { do: 'advance', ms: TTL_MS };
  }
}

/** What the log holds for the composite. A decision never changes. */
type LogValue = 'EMPTY' | Decision;

interface Arrangement {
  readonly steps: readonly SinkScheduleStep[];
  /** What the log holds after the response. */
  readonly logValue: LogValue;
}

/**
 * Returns the steps that make the log give a response, or undefined if a log that holds `logValue` cannot give it. Two responses to a
 * CAS hide what the log holds afterwards, so that is chosen to fit the path's `nextResponse`.
 */
function arrange(response: PathEvent, logValue: LogValue, nextResponse?: PathEvent): Arrangement | undefined {
  if (response === 'READ.unknown')
    return { steps: [{ do: 'trouble', method: 'log.read', times: 1, behaviour: 'unreachable' }], logValue };
  if (response === `READ.${logValue}`) return { steps: [], logValue };
  // All other responses can be arranged only while the log is empty.
  if (logValue !== 'EMPTY') return undefined;

  const readsAbortNext = nextResponse === 'READ.ABORT';
  switch (response) {
    case 'READ.COMMIT':
      return decidedBefore('COMMIT');
    case 'READ.ABORT':
      return decidedBefore('ABORT');
    case 'CAS.won':
      return { steps: [], logValue: 'ABORT' };
    case 'CAS.refused.COMMIT':
      return decidedAtCas('COMMIT', 'with the value');
    case 'CAS.refused.ABORT':
      return decidedAtCas('ABORT', 'with the value');
    case 'CAS.refused_no_value':
      return decidedAtCas(readsAbortNext ? 'ABORT' : 'COMMIT', 'without the value');
    case 'CAS.unknown':
      return readsAbortNext ? lostCas('reply lost', 'ABORT') : lostCas('request lost', 'EMPTY');
    default:
      return undefined;
  }
}

/** `early` writes the decision even if the child has not promised. */
const decidedBefore = (value: Decision): Arrangement => ({
  steps: [{ do: 'decide', child: CHILD, value, early: true }],
  logValue: value,
});

const decidedAtCas = (value: Decision, answer: 'with the value' | 'without the value'): Arrangement => ({
  steps: [{ do: 'decide at its CAS', child: CHILD, value, answer }],
  logValue: value,
});

const lostCas = (behaviour: 'reply lost' | 'request lost', logValue: LogValue): Arrangement => ({
  steps: [{ do: 'trouble', method: 'log.cas', times: 1, behaviour }],
  logValue,
});
