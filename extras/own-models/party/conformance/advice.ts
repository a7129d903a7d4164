/**
 * Words the advice for a failed test of a party: the violation in one line (`harm`), a likely cause, and a fix. It goes by the rule that the last
 * step has broken, and by whether a crash or an inconsistent result is involved. None of it changes a verdict.
 *
 * In the texts, `within` is the model's condition that bounds a search, `when` is the condition of one event, and `durable` lists the fields that
 * survive a crash.
 */
import type { ComparedStep } from '../comparison.ts';
import type { PartyRule } from '../difference.ts';

export interface PartyAdvice {
  readonly harm: string;
  readonly cause: string;
  readonly fix: string;
}

const OR_THE_MODEL = 'If the program is right, change the model and verify it again';

const BY_RULE: Readonly<Record<PartyRule, PartyAdvice>> = {
  'PARTY-STATE': {
    harm: 'ends up in another state than its model',
    cause: 'it takes another transition here, or computes a field in another way',
    fix: `follow the guards and assignments of the machine for this event. ${OR_THE_MODEL}`,
  },
  'PARTY-MESSAGES': {
    harm: 'treats messages differently from its model',
    cause: 'it takes another transition here, or builds or addresses a message in another way',
    fix: `send what the machine sends for this event, with the same data and receivers. ${OR_THE_MODEL}`,
  },
  'PARTY-TIMERS': {
    harm: 'runs other timers than its model',
    cause: 'it starts, keeps or cancels a timer where the machine does not',
    fix: 'start the `after` timers of each state that is entered, cancel those of each state that is left, and let all others run',
  },
  'PARTY-PROMISES': {
    harm: 'makes other calls than its model',
    cause: 'it starts, keeps or gives up a promise where the machine does not, or gives it another input',
    fix: 'start the promises of each state that is entered, with their input, and cancel those of each state that is left',
  },
};

const AFTER_CRASH = {
  cause: 'the crash has left it with other data or timers than the model has',
  fix: 'save what is `durable` before each response, and at party.restart load just that, and start again what the machine starts',
};

const INCONSISTENT = {
  cause:
    'it has passed the same events in another test, so it shares data between tests, writes after it responds, or depends on chance',
  fix: 'keep data only in the data folder of the test, write it before each response, and let nothing but the events decide a reaction',
};

const UNANSWERED: PartyAdvice = {
  harm: 'gives no response to an event that its model takes',
  cause: 'it hangs, exits or throws at this event',
  fix: 'respond to every event, also to one that the machine ignores, and flush the output',
};

/**
 * Advises on an event that the model has disabled, which means that its machine takes no transition for it. The harness cannot tell a rule of the
 * protocol from a bound that keeps the model finite, so the advice covers both.
 */
function ofDisabled({ kind, disabled }: ComparedStep): PartyAdvice | undefined {
  const isOwnEvent = kind === 'event';
  if (disabled === undefined || (disabled === 'in this state' && !isOwnEvent)) return undefined;
  const why = disabled === 'by a guard' ? 'its guard is false' : 'this state has no transition that acts on it';
  const places = isOwnEvent ? "the event's `when` or into `within`, which leave" : '`within`, which leaves';
  return {
    harm: 'does not ignore an event that its model has disabled',
    cause: `the last event is not enabled here in the model, since ${why}`,
    fix: `if that is a rule of the protocol, respond to the event and change nothing. If it only keeps the model small, move that bound into ${places} the step out of the tests`,
  };
}

interface Circumstances {
  /** True if the failing steps need a restart, so that the crash is part of the cause. */
  readonly needsCrash: boolean;
  /** True if the program has passed the same steps in another test. */
  readonly isInconsistent: boolean;
}

export function adviceFor(
  party: string,
  steps: readonly ComparedStep[],
  { needsCrash, isInconsistent }: Circumstances,
): PartyAdvice {
  const last = steps.at(-1);
  const disabled = last && !isInconsistent ? ofDisabled(last) : undefined;
  if (disabled !== undefined) {
    const orCrash = needsCrash ? `; it may also be that ${AFTER_CRASH.cause}` : '';
    return { harm: `${party} ${disabled.harm}`, cause: `${disabled.cause}${orCrash}`, fix: disabled.fix };
  }
  const rule = last?.differences[0]?.rule;
  const advice = rule === undefined ? UNANSWERED : { ...BY_RULE[rule], ...(needsCrash && AFTER_CRASH) };
  const { cause, fix } = isInconsistent ? INCONSISTENT : advice;
  return { harm: `${party} ${advice.harm}`, cause: `likely: ${cause}`, fix };
}
