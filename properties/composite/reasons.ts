/**
 * This file diagnoses a violated property of a composite from its trace, for monitors that give no reason themselves. A diagnosis is a
 * permanent code with facts, such as `composite/acted-on-timer` with the child's name, and the `seq` of the events that show it.
 * `../timeline.ts` attaches the diagnosis to a counterexample, and a report derives the cause and the fix from it. A diagnosis never
 * changes a verdict, so each function returns undefined if the trace does not clearly fit.
 */
import { childOf, type Observation } from '../../model/observation.ts';
import type { PropertyId } from '../property.ts';
import { type Reason, reason } from '../results/reasons/index.ts';

/** `trace` has the observations of one composite, and ends with the one that completes the violation. */
export function diagnoseViolationFromTrace(property: PropertyId, trace: readonly Observation[]): Reason | undefined {
  switch (property) {
    case 'I1':
    case 'I1w':
    case 'I2':
    case 'I2w':
    case 'I4':
    case 'NO-TIMEOUT-RELEASE':
      return actWithoutDecision(trace);
    case 'CUR':
      return afterRevocation(trace);
    case 'TB':
      return stuckChild(trace) ?? repeatedPromise(trace);
    case 'T2':
      return stuckChild(trace) ?? openPromise(trace) ?? neverDecided(trace);
    case 'T1':
    case 'NoSplit':
      return commitOfChild(trace);
    default:
      return undefined;
  }
}

/** A child may be reacting to one of these observations. */
const STIMULI: readonly Observation['type'][] = [
  'log.answered',
  'certificate.accepted',
  'decision.received',
  'timer.fired',
  'restarted',
  'revoked',
  'operator.act',
  'prepare.received',
];

/** The engines observe a message that a draft has added in one of these two ways. */
const isMessageAtChild = ({ type, role }: Observation): boolean =>
  role === 'child' && (type === 'message.received' || type === 'moved');

/** Explains a post or a release without the decision for it, by the last two events that have reached the child. */
function actWithoutDecision(trace: readonly Observation[]): Reason | undefined {
  const act = trace.at(-1);
  const child = act && childOf(act);
  if (child === undefined || (act?.type !== 'posted' && act?.type !== 'dropped')) return undefined;
  /** `needs` is the decision that would have allowed what the child did. */
  const [did, needs] = act.type === 'posted' ? ['posted', 'COMMIT'] : ['released', 'ABORT'];
  const [before, last] = [
    undefined,
    undefined,
    ...trace.filter((each) => childOf(each) === child && (STIMULI.includes(each.type) || isMessageAtChild(each))),
  ].slice(-2);
  if (last === undefined) return undefined;
  const events = [last.seq];
  if ('foreign' in last && last.foreign === true) return reason('composite/foreign-decision', { child, did }, events);
  switch (last.type) {
    case 'revoked':
      return reason('composite/revocation-ended-promise', { child }, events);
    case 'restarted':
      return reason('composite/acted-at-restart', { child, did }, events);
    case 'message.received':
      return reason('composite/acted-on-added-message', { child, did, message: last.message }, events);
    case 'moved':
      return reason('composite/acted-on-added-message', { child, did, message: last.event }, events);
    case 'timer.fired':
      return last.timer === 'provider'
        ? reason('composite/expired-at-provider', { child }, events)
        : reason('composite/acted-on-timer', { child, did }, events);
    case 'decision.received':
      return last.value === needs
        ? reason('composite/message-believed', { child, did, value: needs }, events)
        : undefined;
    case 'log.answered': {
      const { value, outcome, operation } = last;
      if (value === needs) return undefined;
      if (value === 'COMMIT' || value === 'ABORT')
        return outcome === 'refused'
          ? reason('composite/lost-write-ignored', {}, events)
          : reason('composite/acted-against-decision', { child, did, value }, events);
      if (operation === 'read' && before?.type === 'decision.received' && before.value === needs)
        return reason('composite/message-believed', { child, did, value: needs }, [before.seq, last.seq]);
      return value === 'EMPTY' ? undefined : reason('composite/unclear-answer-acted-on', { child, did }, events);
    }
    default:
      return undefined;
  }
}

function afterRevocation(trace: readonly Observation[]): Reason | undefined {
  const revoked = trace.find((each) => each.type === 'revoked' && childOf(each) === undefined);
  const last = trace.at(-1);
  const isCommit = last !== undefined && 'value' in last && last.value === 'COMMIT';
  return revoked && isCommit ? reason('composite/commit-after-revocation', {}, [revoked.seq]) : undefined;
}

function commitOfChild(trace: readonly Observation[]): Reason | undefined {
  const write = trace.find(
    (each) =>
      each.role === 'child' && each.type === 'log.answered' && each.outcome === 'won' && each.value === 'COMMIT',
  );
  return write && reason('composite/child-wrote-commit', { child: write.party }, [write.seq]);
}

/**
 * Finds a child whose reservation timer has fired, and which has then either found the log empty and not written, or stayed in HOLD. `bound.passed` reports
 * that a time bound has run out.
 */
function stuckChild(trace: readonly Observation[]): Reason | undefined {
  const late = trace.at(-1);
  for (const fired of trace) {
    const child = childOf(fired);
    if (fired.type !== 'timer.fired' || fired.timer !== 'reservation' || child === undefined) continue;
    /** If the violation is a missed time bound of one child, only that child can explain it. */
    if (late?.type === 'bound.passed' && (childOf(late) ?? child) !== child) continue;
    const ofChild = trace.filter((each) => each.seq > fired.seq && childOf(each) === child);
    if (
      ofChild.some(
        (each) =>
          each.type === 'posted' ||
          each.type === 'dropped' ||
          (each.type === 'log.invoked' && each.operation === 'cas'),
      )
    )
      continue;
    const answer = ofChild.findLast((each) => each.type === 'log.answered');
    if (answer?.value === 'EMPTY') return reason('composite/waits-on-empty-log', { child }, [fired.seq, answer.seq]);
    const held = ofChild.find(({ type }) => type === 'held');
    if (held !== undefined && !ofChild.some(({ type, seq }) => type === 'log.invoked' && seq > held.seq))
      return reason('composite/stays-in-hold', { child }, [held.seq]);
  }
  return undefined;
}

/**
 * Finds a duplicate prepare that has restarted a child's timer. That can explain only a missed `T_abort`, the time
 * bound from the child's promise to the decision, and only if the timer has not fired.
 */
function repeatedPromise(trace: readonly Observation[]): Reason | undefined {
  const late = trace.at(-1);
  const child = late?.type === 'bound.passed' && late.bound === 'T_abort' ? childOf(late) : undefined;
  if (child === undefined) return undefined;
  const ofChild = trace.filter((each) => childOf(each) === child);
  const repeat = ofChild.findLast((each) => each.type === 'prepared' && each.repeat === true);
  const hasFired = ofChild.some((each) => each.type === 'timer.fired' && each.timer === 'reservation');
  return repeat === undefined || hasFired ? undefined : reason('composite/promise-repeated', { child }, [repeat.seq]);
}

function openPromise(trace: readonly Observation[]): Reason | undefined {
  const hasEnded = (child: string | undefined): boolean =>
    trace.some((each) => (each.type === 'posted' || each.type === 'dropped') && childOf(each) === child);
  const open = trace.find((each) => each.type === 'prepared' && !hasEnded(childOf(each)));
  return open && reason('composite/promise-left-open', { child: `${childOf(open)}` }, [open.seq]);
}

/** No child has promised, so none has a timer, and no party has tried to decide or has missed the log. */
export function neverDecided(trace: readonly Observation[]): Reason | undefined {
  const speaksAgainst = (each: Observation): boolean =>
    ['prepared', 'posted', 'log.effective', 'log.down'].includes(each.type) ||
    (each.type === 'log.answered' && each.value !== 'EMPTY');
  return trace.some(speaksAgainst) ? undefined : reason('composite/never-decided', {}, []);
}
