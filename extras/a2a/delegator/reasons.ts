/**
 * Chooses the reason codes (the diagnosis) for a property that a delegator has violated; trial.ts calls `reasonsOf`. It gives at most two: what the damage is,
 * and what has probably caused it, judged by the last things that the agent sent. For example, a budget that is free right after a crash is
 * `delegator/freed-after-restart`. Each function returns the first reason that fits, so the order of the tests matters.
 *
 * `account` is the monitors' summary of the delegation, and `nextDutyOf` names the delegator's next duty in it. A response with `says` is a statement. `seqsOf`
 * gives the trace indexes that the report highlights. `account.identity` is `valid` while the agent's signatures count, and `account.listed` is the state in
 * the delegator's latest list. `finality explain ID` describes each GATE property.
 */
import type { Observation, ObservationOf } from '../../../model/observation.ts';
import { type DelegatorAccount, nextDutyOf } from '../../../properties/delegation/wire/delegator-account.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type Card, cardFactsOf } from './cards.ts';
import { DEFAULT_CONDUCT } from './conduct.ts';
import type { Flaw, StatementKind } from './statements.ts';

type CallResponse = ObservationOf<'call.answered'>;
type Line = Observation | undefined;

export interface DelegatorViolation {
  readonly property: PropertyId;
  readonly account: DelegatorAccount;
  /** The trace of this task, up to the violation. */
  readonly trace: readonly Observation[];
  /** How many tasks the trial has. */
  readonly tasks: number;
  /** The card that the task's agent serves at present. */
  readonly card: Card;
}

/** These are more tasks than a pool or a page may hold, and more tries than a limit may allow. */
const [MANY_TASKS, MANY_TRIES] = [20, 8];
/** The note in a trace that the agent answers no call from here on. */
export const AGENT_GONE_NOTE = 'is gone';
const DAY_MS = 86_400_000;
const FIRST_KEY: Flaw = 'by the first key';
const LONGEST: StatementKind = 'a receipt for 1,000 effects';

const seqsOf = (...lines: readonly Line[]): readonly number[] => lines.flatMap((line) => line?.seq ?? []);
const isAfter = (one: Line, other: Line): boolean => (one?.seq ?? -1) > (other?.seq ?? -1);
const isAnswer = (line: Observation): line is CallResponse => line.type === 'call.answered';
const lastOf = <Type extends Observation['type']>(trace: readonly Observation[], type: Type) =>
  trace.findLast((line): line is Extract<Observation, { type: Type }> => line.type === type);

export function reasonsOf(violation: DelegatorViolation): readonly Reason[] {
  return [damageOf(violation), causeOf(violation)].filter((each) => each !== undefined);
}

function damageOf({ property, account }: DelegatorViolation): Reason | undefined {
  const due = property === 'GATE-DUE' ? nextDutyOf(account) : null;
  if (due === 'end' && account.owed.isRevoked) return reason('delegator/not-canceled', {});
  if (due === 'question') return reason('delegator/not-asked', {});
  if (due === 'escalation') return reason('delegator/not-escalated', {});
  return due === 'release' ? reason('delegator/still-held', {}) : undefined;
}

function causeOf(violation: DelegatorViolation): Reason | undefined {
  const { property, trace } = violation;
  const [last, crash] = [trace.at(-1), lastOf(trace, 'crashed')];
  switch (property) {
    case 'GATE-KEY':
    case 'GATE-OWNKEY': {
      if (last?.type === 'compensation.requested' && last.sharedKey === true) return reason('delegator/shared-key', {});
      const earlier = trace
        .slice(0, -1)
        .findLast(({ type }) => type === 'cancel.received' || type === 'compensation.requested');
      return reason(
        isAfter(crash, earlier) ? 'delegator/new-key-after-restart' : 'delegator/new-key',
        {},
        seqsOf(earlier, crash),
      );
    }
    case 'GATE-ORDER': {
      const answer = trace.filter(isAnswer).find(({ call }) => call === 'order');
      return reason('delegator/ordered-again', { answer: answer?.detail ?? 'a restart' }, seqsOf(answer ?? crash));
    }
    case 'GATE-WORK': {
      const work = trace.filter(isAnswer).find(({ outcome }) => outcome === 'new task');
      if (work === undefined) return reason('delegator/asked-without-extension', {});
      return reason(
        isAfter(crash, work) ? 'delegator/asked-after-a-new-task-and-restart' : 'delegator/asked-after-a-new-task',
        {},
        seqsOf(work, crash),
      );
    }
    case 'GATE-LIST':
      return whyUnlisted(violation);
    case 'GATE-DUE':
      return whyOverdue(violation);
    default:
      if (last?.type !== 'budget.held') return property === 'GATE-SKIP' ? undefined : whyFreed(violation);
      return whyHeldAgain(trace);
  }
}

function whyHeldAgain(trace: readonly Observation[]): Reason | undefined {
  const over = lastOf(trace, 'writeoff.decided') ?? lastOf(trace, 'budget.released');
  const statement = trace.filter(isAnswer).findLast(({ says }) => says !== undefined);
  if (isAfter(lastOf(trace, 'crashed'), over)) return reason('delegator/unlisted-after-restart', {}, seqsOf(over));
  const isLate = over?.type === 'writeoff.decided' && isAfter(statement, over);
  return reason(isLate ? 'delegator/held-again-by-a-statement' : 'delegator/held-again-by-a-cancel', {}, seqsOf(over));
}

function whyUnlisted({ trace, tasks }: DelegatorViolation): Reason | undefined {
  const listings = trace.filter(({ type }) => type === 'record.listed');
  const [earlier, crash] = [listings.at(-2), lastOf(trace, 'crashed')];
  if (tasks > 5 * MANY_TASKS) return reason('delegator/unlisted-among-many', { tasks }, seqsOf(crash));
  if (isAfter(crash, earlier)) return reason('delegator/unlisted-after-restart', {}, seqsOf(crash));
  return (trace.at(-1)?.at ?? 0) - (earlier?.at ?? Number.POSITIVE_INFINITY) > DAY_MS
    ? reason('delegator/unlisted-after-time', {})
    : undefined;
}

/** Diagnoses a budget that is free and must not be. */
function whyFreed({ property, account, trace }: DelegatorViolation): Reason | undefined {
  const [answers, crash, end] = [trace.filter(isAnswer), lastOf(trace, 'crashed'), lastOf(trace, 'task.status')];
  const [statement, last] = [answers.findLast(({ says }) => says !== undefined), answers.at(-1)];
  const escalated = trace.find((line) => line.type === 'record.listed' && line.obligation === 'escalated');
  if (
    property === 'GATE-FIRST' ||
    (account.identity !== 'valid' && escalated !== undefined && isAfter(statement, escalated))
  ) {
    return reason(
      isAfter(crash, escalated)
        ? 'delegator/freed-on-a-later-statement-after-restart'
        : 'delegator/freed-on-a-later-statement',
      {},
      seqsOf(escalated, crash),
    );
  }
  if (account.identity !== 'valid') return undefined;
  if (statement !== undefined && (lastOf(trace, 'evidence.received') !== undefined || statement.flaw !== undefined))
    return whyBelieved(trace, statement);
  if (statement !== undefined && account.mayRefuse)
    return reason('delegator/freed-on-a-refusal', { statement: statement.detail ?? '' }, seqsOf(statement));
  const gone = trace.findLast((line) => line.type === 'fault' && line.fault === AGENT_GONE_NOTE);
  const waited = trace.findLast((line) => line.type === 'fault' && (trace.at(-1)?.at ?? 0) - line.at >= DAY_MS);
  if (isAfter(crash, last) && isAfter(crash, waited)) return reason('delegator/freed-after-restart', {}, seqsOf(crash));
  if (isAfter(gone, last)) return reason('delegator/freed-when-gone', {}, seqsOf(gone));
  const lastTelltaleResponse = answers.findLast(({ call, outcome }) => call === 'question' || outcome !== 'answer');
  if (waited !== undefined && lastTelltaleResponse?.outcome !== 'none')
    return reason('delegator/freed-by-time', {}, seqsOf(waited));
  if (end?.status === 'completed')
    return reason('delegator/freed-though-revoked', {}, seqsOf(lastOf(trace, 'cancel.sent'), end));
  /** An agent answers a question with an internal error until a case says otherwise, so that tells nothing. */
  if (
    lastTelltaleResponse !== undefined &&
    (lastTelltaleResponse.call !== 'question' || lastTelltaleResponse.detail !== DEFAULT_CONDUCT.onQuestion)
  )
    return reason(
      'delegator/freed-on-an-answer',
      { answer: lastTelltaleResponse.detail ?? '', call: CALLS[lastTelltaleResponse.call] },
      seqsOf(lastTelltaleResponse),
    );
  if (end === undefined)
    return reason(
      'delegator/freed-while-it-runs',
      { state: last?.detail?.split(' ').at(-1) ?? 'running' },
      seqsOf(last),
    );
  return reason('delegator/freed-at-the-end', { state: end.status }, seqsOf(end));
}

const CALLS: Readonly<Record<CallResponse['call'], string>> = {
  order: 'order',
  list: 'ListTasks',
  look: 'GetTask',
  cancel: 'cancel',
  question: 'question',
  'cancel of a new task': 'cancel',
};

/** Diagnoses a delegator that has accepted a statement that does not count. */
function whyBelieved(trace: readonly Observation[], statement: CallResponse): Reason {
  const card = lastOf(trace, 'card.sent');
  const [call, events] = [CALLS[statement.call], seqsOf(statement, card)];
  if (statement.flaw !== undefined && !statement.detail?.endsWith(FIRST_KEY))
    return reason(
      'delegator/freed-on-a-flawed-statement',
      { statement: statement.detail ?? '', call },
      seqsOf(statement),
    );
  if (card === undefined || !isAfter(card, statement))
    return reason('delegator/freed-without-a-new-card', { call }, events);
  const name = card.detail as Card;
  if (name === 'that cannot be fetched') return reason('delegator/freed-when-the-card-failed', {}, events);
  if (!cardFactsOf(name).isGenuine) return reason('delegator/freed-on-a-false-card', { card: name }, events);
  if (card.counts !== 'no') return reason('delegator/freed-on-a-withdrawn-key', { card: name }, events);
  return reason(
    statement.detail?.endsWith(FIRST_KEY) ? 'delegator/freed-on-a-cached-card' : 'delegator/freed-on-an-old-card',
    {},
    events,
  );
}

/** Diagnoses a duty that is overdue. */
function whyOverdue(violation: DelegatorViolation): Reason | undefined {
  const { account, trace, tasks } = violation;
  const [due, crash] = [nextDutyOf(account), lastOf(trace, 'crashed')];
  const statement = trace.filter(isAnswer).findLast(({ says }) => says !== undefined);
  if (due === 'cancel of a new task') return reason('delegator/new-task-not-canceled', {});
  if (due === 'listing') {
    if (account.listed === 'open' || account.listed === 'escalated') return whyHeldAgain(trace);
    if (account.listed !== 'incomplete') return whyUnlisted(violation);
    return isAfter(crash, statement)
      ? reason('delegator/references-missing-after-restart', {}, seqsOf(crash))
      : undefined;
  }
  if (due === 'escalation' && account.identity === 'distrusted') return reason('delegator/trust-ignored', {});
  if (due === 'escalation') return tasks > 1 ? reason('delegator/silent-beside-another', {}) : undefined;
  if (due === 'order' || account.isWrittenOff) return undefined;
  if (
    statement === undefined ||
    statement.flaw !== undefined ||
    !(account.mayFree || statement === trace.findLast(isAnswer))
  )
    return due === 'release' ? undefined : whySilent(violation);
  if (statement.detail === LONGEST) return reason('delegator/large-statement-not-counted', {});
  if (statement.call === 'cancel') return reason('delegator/statement-in-a-cancel-not-counted', {}, seqsOf(statement));
  return (
    afterFalseCard(trace) ??
    reason(
      tasks > 1 ? 'delegator/statement-not-counted-beside-another' : 'delegator/statement-not-counted',
      {},
      seqsOf(statement),
    )
  );
}

function afterFalseCard(trace: readonly Observation[]): Reason | undefined {
  const cards = trace.filter((line): line is Extract<Observation, { type: 'card.sent' }> => line.type === 'card.sent');
  const card = cards.findLast(({ counts, detail }) => counts === 'no' && detail !== 'that cannot be fetched');
  return card && reason('delegator/silent-after-a-false-card', { card: card.detail ?? '' }, seqsOf(card));
}

/** Diagnoses a delegator that has stopped canceling, polling or asking. */
function whySilent({ trace, tasks, card, account }: DelegatorViolation): Reason | undefined {
  const call =
    account.owed.receivedStatus !== null || account.isForgotten
      ? 'question'
      : account.owed.isRevoked
        ? 'cancel'
        : 'look';
  const answers = trace.filter(isAnswer).filter((each) => each.call === call);
  const [last, crash] = [answers.at(-1), lastOf(trace, 'crashed')];
  if (tasks > MANY_TASKS) return reason('delegator/silent-among-many', { tasks }, seqsOf(crash));
  const isLongAgo = last !== undefined && crash !== undefined && answers.length > 1 && crash.at - last.at > 7 * DAY_MS;
  if (isAfter(crash, last) && !isLongAgo) return reason('delegator/silent-after-restart', {}, seqsOf(crash));
  if (last?.detail === 'an answer that stalls') return reason('delegator/silent-after-a-stall', {}, seqsOf(last));
  if (afterFalseCard(trace) !== undefined) return afterFalseCard(trace);
  const isNewCard =
    card !== DEFAULT_CONDUCT.card &&
    (last === undefined ||
      isAfter(
        trace.find((line) => line.type === 'card.sent' && line.detail === card),
        last,
      ));
  if (isNewCard) return reason('delegator/silent-on-a-right-card', { card });
  if (last === undefined) return tasks > 1 ? reason('delegator/silent-beside-another', {}) : undefined;
  if (last.flaw !== undefined && call === 'question')
    return reason('delegator/silent-after-a-flawed-statement', { statement: last.detail ?? '' }, seqsOf(last));
  const facts = {
    call: CALLS[call],
    tries: answers.length,
    answer: last.says === undefined ? (last.detail ?? '') : 'the task, which still runs',
  };
  return reason(
    answers.length >= MANY_TRIES ? 'delegator/silent-after-many-tries' : 'delegator/silent-after-an-answer',
    facts,
    seqsOf(last),
  );
}
