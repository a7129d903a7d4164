/** What the child machine hears, as what the harness does: the words of a path, and the steps that bring them about. */
import type { Decision } from '../../../model/names.ts';
import { type Step, TTL_MS } from '../schedules/schedule.ts';

/** Less than any sink waits before it asks again. */
const JUST_BEFORE_MS = 10;
/** The only child of its composite. */
const CHILD = 2;

/** What the child machine hears, in the words of its alphabet, as far as it can be brought about from outside. */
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

const isAnswer = (event: PathEvent | undefined): boolean =>
  event?.startsWith('READ.') === true || event?.startsWith('CAS.') === true;

/** Undefined where no log and no world could answer so: what a register holds never changes. */
export function stepsOf(path: readonly PathEvent[]): readonly Step[] | undefined {
  const walk = new Walk();
  for (let index = 0; index < path.length; ) {
    const stimulus = path[index] as PathEvent;
    let end = index + 1;
    while (isAnswer(path[end])) end++;
    if (isAnswer(stimulus) || !walk.take(stimulus, path.slice(index + 1, end), path.slice(end))) return undefined;
    index = end;
  }
  return walk.steps;
}

class Walk {
  readonly steps: Step[] = [];
  private value: 'EMPTY' | Decision = 'EMPTY';
  private isDown = false;

  /** What is to be so when its calls come, then what makes it call. */
  take(stimulus: PathEvent, answers: readonly PathEvent[], later: readonly PathEvent[]): boolean {
    if (this.isDown) {
      this.isDown = stimulus !== 'RESTART';
      return !this.isDown;
    }
    if (stimulus === 'RESTART') return false;
    for (const [index, answer] of answers.entries())
      if (!this.prepareFor(answer, [...answers.slice(index + 1), ...later])) return false;
    if (stimulus === 'CRASH') {
      this.isDown = true;
      if (!this.diesAsking) this.steps.push({ do: 'crash' });
      this.diesAsking = false;
      return true;
    }
    if (later[0] === 'CRASH' && isCalling(stimulus, answers)) {
      this.diesAsking = true;
      const method =
        answers.at(-1) === 'READ.EMPTY' && stimulus !== 'PREPARE' && !stimulus.startsWith('DECISION')
          ? 'log.cas'
          : 'log.read';
      this.steps.push({ do: 'crash at', method, at: 'call' });
    }
    this.steps.push(...this.doing(stimulus, answers, later));
    return true;
  }

  /**
   * HOLD asks again before the reservation timer fires, unless that is nearly due: then it must be the first of the
   * two.
   */
  private doing(stimulus: PathEvent, answers: readonly PathEvent[], later: readonly PathEvent[]): readonly Step[] {
    const isShort =
      stimulus.startsWith('DECISION') && answers[0] === 'READ.unknown' && later[0] === 'TIMER.reservation';
    if (stimulus !== 'TIMER.reservation' && !isShort) return [doing(stimulus)];
    if (isShort) {
      this.toTimer = JUST_BEFORE_MS;
      return [{ do: 'advance', ms: TTL_MS - JUST_BEFORE_MS }, doing(stimulus)];
    }
    const ms = this.toTimer;
    this.toTimer = TTL_MS;
    return [{ do: 'advance', ms }];
  }

  private toTimer = TTL_MS;

  private diesAsking = false;

  private prepareFor(answer: PathEvent, later: readonly PathEvent[]): boolean {
    switch (answer) {
      case 'READ.EMPTY':
        return this.value === 'EMPTY';
      case 'READ.COMMIT':
      case 'READ.ABORT':
        return this.holds(answer === 'READ.COMMIT' ? 'COMMIT' : 'ABORT');
      case 'READ.unknown':
        this.steps.push({ do: 'trouble', method: 'log.read', times: 1, behaviour: 'unreachable' });
        return true;
      case 'CAS.won':
        if (this.value !== 'EMPTY') return false;
        this.value = 'ABORT';
        return true;
      case 'CAS.refused.COMMIT':
      case 'CAS.refused.ABORT':
        return this.decidedFirst(answer === 'CAS.refused.COMMIT' ? 'COMMIT' : 'ABORT', 'with the value');
      case 'CAS.refused_no_value':
        return this.decidedFirst(nextRead(later) === 'READ.ABORT' ? 'ABORT' : 'COMMIT', 'without the value');
      case 'CAS.unknown': {
        /** Lost on the way there, or on the way back, as what is read later wants it. */
        const took = nextRead(later) === 'READ.ABORT';
        if (this.value !== 'EMPTY') return false;
        if (took) this.value = 'ABORT';
        this.steps.push({
          do: 'trouble',
          method: 'log.cas',
          times: 1,
          behaviour: took ? 'reply lost' : 'request lost',
        });
        return true;
      }
      default:
        return false;
    }
  }

  private holds(value: Decision): boolean {
    if (this.value === 'EMPTY') this.steps.push({ do: 'decide', child: CHILD, value, early: true });
    else if (this.value !== value) return false;
    this.value = value;
    return true;
  }

  private decidedFirst(value: Decision, answer: 'with the value' | 'without the value'): boolean {
    if (this.value !== 'EMPTY') return false;
    this.value = value;
    this.steps.push({ do: 'decide at its CAS', child: CHILD, value, answer });
    return true;
  }
}

const nextRead = (later: readonly PathEvent[]): PathEvent | undefined => later.find(isAnswer);

/** Whether the machine waits for the log once it has heard these. */
const isCalling = (stimulus: PathEvent, answers: readonly PathEvent[]): boolean =>
  stimulus !== 'RESTART' &&
  (answers.length === 0 || (answers.length === 1 && answers[0] === 'READ.EMPTY' && stimulus.startsWith('TIMER.')));

function doing(stimulus: PathEvent): Step {
  switch (stimulus) {
    case 'PREPARE':
      return { do: 'prepare', child: CHILD };
    case 'DECISION.COMMIT':
      return { do: 'tell', child: CHILD, value: 'COMMIT' };
    case 'DECISION.ABORT':
      return { do: 'tell', child: CHILD, value: 'ABORT' };
    default:
      /** Long enough for the reservation timer, and for whatever is asked again. */
      return { do: 'advance', ms: TTL_MS };
  }
}
