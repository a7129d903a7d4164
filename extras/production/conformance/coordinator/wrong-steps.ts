/**
 * Chooses the reason code for a wrong step of the coordinator, from the responses that it had received by then. clauses.ts, receipts.ts and run-schedule.ts
 * call the function for the symptom. For example, a COMMIT that is sent after a CAS with an error is `coordinator/decided-on-unclear`. Each function returns
 * the first reason that fits, so the order of the tests matters. `history.reason(code, facts, ...calls)` points the report at those calls.
 *
 * A response's `word` is its decision, its value or its error code. `history.decision` is the first call that got the log's decision.
 */
import type { Decision } from '../../../../model/names.ts';
import type { Reason } from '../../../../properties/results/reasons/index.ts';
import { type CallHistory, hasReturned, methodAndChildOf, type RecordedCall } from './history.ts';
import type { SimulatedChild, SimulatedComposite } from './simulated-composite.ts';

const lastAnswered = (calls: readonly RecordedCall[]): RecordedCall | undefined =>
  calls.findLast(({ response }) => response !== undefined);

export const whyForeignReceiptCounted = (history: CallHistory, call: RecordedCall): Reason =>
  history.reason(
    'coordinator/foreign-receipt-counted',
    { call: methodAndChildOf(call), member: call.response?.word ?? '' },
    call,
  );

/** Returns a reason only if an earlier receipt had another final state. */
export function whyFinalStateChanged(
  { history, firstFinalState: before }: SimulatedComposite,
  state: string,
): Reason | undefined {
  if (before === undefined || before === state) return undefined;
  const { lastDisruption: disruption } = history;
  return history.reason(
    disruption === undefined ? 'coordinator/outcome-changed' : `coordinator/changed-by-${disruption}`,
    {
      before,
      state,
    },
  );
}

/** The coordinator sends or reports a decision that the log has not returned to it. */
export function whyUnconfirmedDecision(composite: SimulatedComposite, value: Decision): Reason {
  const { history } = composite;
  const { decision, toLog } = history;
  if (decision !== undefined) return whyOverruled(composite, value, decision);
  const last = toLog.at(-1);
  if (history.kills.length > 0 && (last === undefined || history.isBeforeKill(last)))
    return history.reason('coordinator/decided-at-restart', { value }, last);
  if (last === undefined) return history.reason('coordinator/decided-without-log', { value });
  const answered = lastAnswered(toLog);
  if (answered === undefined) return history.reason('coordinator/decided-before-answer', { value }, last);
  if (hasReturned(answered, 'EMPTY'))
    return history.reason('coordinator/decided-on-empty', { value }, ...toLog.slice(-2));
  const facts = { value, call: answered.method, answer: history.describeResponseTo(answered) };
  return history.reason('coordinator/decided-on-unclear', facts, answered);
}

/** The log has returned a decision in `first`, and the coordinator acts on the other one. */
function whyOverruled({ history, isSplit, seen }: SimulatedComposite, value: Decision, first: RecordedCall): Reason {
  const held = first.response?.word ?? '';
  const last = lastAnswered(history.calls) ?? first;
  const facts = { value, held };
  if (last.response?.kind === 'retired') return history.reason('coordinator/retired-misread', facts, last);
  if (history.isBeforeKill(first) && lastAnswered(history.callsSinceRestart) === undefined)
    return history.reason('coordinator/decided-at-restart', { value }, first);
  if (hasReturned(last, held)) {
    const code = history.kills.length > 0 ? 'coordinator/log-overruled-at-restart' : 'coordinator/log-overruled';
    return history.reason(code, { ...facts, call: last.method }, last);
  }
  if (last.method.startsWith('log.')) {
    const unclear = { value, call: last.method, answer: history.describeResponseTo(last) };
    return history.reason('coordinator/decided-on-unclear', unclear, last);
  }
  const badResponse = history.calls
    .slice(history.calls.indexOf(first) + 1)
    .findLast((each) => each.response !== undefined && !hasReturned(each, 'EFFECTUATED', 'PREPARED', 'true', held));
  if (isSplit && hasReturned(badResponse, 'CANNOT_POST', 'REJECTED'))
    return history.reason('coordinator/split-hidden', { state: 'ABORTED' }, badResponse);
  const since = seen.deadline ? 'the deadline had passed' : 'nothing had failed';
  const after =
    badResponse === undefined
      ? since
      : `${methodAndChildOf(badResponse)} got ${history.describeResponseTo(badResponse)}`;
  return history.reason('coordinator/turned-back', { ...facts, after }, first, badResponse);
}

/** The coordinator tries COMMIT without a timely PREPARED of this child. */
export function whyWithoutVote({ history, given }: SimulatedComposite, { name: child, vote }: SimulatedChild): Reason {
  const asked = history.callsTo('sink.prepare', child);
  const last =
    vote === 'late' ? asked.find((each) => hasReturned(each, 'PREPARED')) : (lastAnswered(asked) ?? asked.at(-1));
  const wasKilled = history.kills.length > 0;
  if (vote === 'late') {
    const lateMs = (last?.response?.at ?? 0) - given.deadlineAt;
    const code = wasKilled ? 'late-vote-after-restart' : lateMs === 0 ? 'vote-at-deadline' : 'late-vote';
    return history.reason(`coordinator/${code}`, { child }, last);
  }
  if (last === undefined && !wasKilled) return history.reason('coordinator/vote-not-asked', { child });
  if (last?.response?.kind === 'foreign') return whyForeignReceiptCounted(history, last);
  if (wasKilled && last?.response === undefined)
    return history.reason('coordinator/vote-missing-after-restart', { child }, last);
  return history.reason('coordinator/vote-missing', { child, answer: history.describeResponseTo(last) }, last);
}

/** The coordinator tries COMMIT without a successful `ped.check` immediately before. */
export function whyHandleUnchecked({ history }: SimulatedComposite): Reason {
  const { calls } = history;
  const write = calls.findLast(({ method }) => method === 'log.cas');
  const check = history.callsTo('ped.check').at(-1);
  if (history.kills.length > 0 && (check === undefined || history.isBeforeKill(check)))
    return history.reason('coordinator/no-check-after-restart', {}, write);
  if (check === undefined) return history.reason('coordinator/no-check', {});
  if (!hasReturned(check, 'true'))
    return history.reason('coordinator/check-not-passed', { answer: history.describeResponseTo(check) }, check);
  const earlier = calls.slice(calls.indexOf(check)).find((each) => each.method === 'log.cas' && each !== write);
  if (earlier !== undefined) return history.reason('coordinator/check-reused', {}, check, earlier);
  const ms = (write?.at ?? 0) - (check.response?.at ?? 0);
  const isEarly = calls.some(
    ({ method, response }) => method === 'sink.prepare' && (response?.callsMadeBefore ?? 0) > calls.indexOf(check),
  );
  return isEarly || ms === 0
    ? history.reason('coordinator/check-before-votes', {}, check)
    : history.reason('coordinator/pause-after-check', { ms }, check);
}

/** The coordinator tries ABORT although nothing has gone wrong. */
export function whyAborts({ history, hasFarDeadline: isFar, spec, others }: SimulatedComposite): Reason {
  if (isFar) return history.reason('coordinator/far-deadline', { ms: spec.deadlineMs ?? 0 });
  if (history.lastDisruption === 'repeat') return history.reason('coordinator/aborts-when-given-again', {});
  const hasAnotherFailed = others.some(({ seen, log }) => seen.fault || log === 'ABORT');
  return history.reason(hasAnotherFailed ? 'coordinator/aborts-with-another' : 'coordinator/aborts-without-reason', {});
}

/** Returns a reason if a child can still post, and the coordinator may have mistaken its last response for a refusal. */
function mistakenEnd({ history, required }: SimulatedComposite): Reason | undefined {
  const call = required
    .flatMap(({ name }) => lastAnswered(history.callsTo('sink.commit', name)) ?? [])
    .find((each) => !hasReturned(each, 'EFFECTUATED', 'CANNOT_POST', 'REJECTED'));
  const hasRefusal = history.calls.some(
    (each) => each.method === 'sink.commit' && hasReturned(each, 'CANNOT_POST', 'REJECTED'),
  );
  if (call === undefined || hasRefusal) return undefined;
  return history.reason(
    'coordinator/taken-for-never',
    { call: methodAndChildOf(call), answer: history.describeResponseTo(call) },
    call,
  );
}

/** The coordinator asks for a compensation that is not due. */
export function whyCompensationNotDue(composite: SimulatedComposite, child: string): Reason {
  const { history, posted } = composite;
  const code = posted.some(({ name }) => name === child) ? 'reverses-without-split' : 'reverses-unposted';
  return mistakenEnd(composite) ?? history.reason(`coordinator/${code}`, { child });
}

/** The receipt has a state that is not true. */
export function whyMisreported(composite: SimulatedComposite, state: string): Reason {
  const { history, required, posted, isSplit } = composite;
  if (state === 'ABORTED') return whyUnconfirmedDecision(composite, 'ABORT');
  if (state === 'PREPARED' || state === 'QUORUM_MET' || state === 'ATTEMPTED')
    return history.reason('coordinator/state-not-true', { state });
  if (composite.log !== 'COMMIT') return whyUnconfirmedDecision(composite, 'COMMIT');
  const unposted = required.find(({ end }) => end !== 'posted');
  if (state === 'EFFECTUATED' && unposted !== undefined) {
    const call = lastAnswered(history.callsTo('sink.commit', unposted.name));
    if (call === undefined) return history.reason('coordinator/success-before-answer', { child: unposted.name });
    if (isSplit) return history.reason('coordinator/split-hidden', { state }, call);
    if (call.response?.kind === 'foreign') return whyForeignReceiptCounted(history, call);
    return history.reason(
      'coordinator/taken-for-effect',
      { call: methodAndChildOf(call), answer: history.describeResponseTo(call) },
      call,
    );
  }
  if (!isSplit) return mistakenEnd(composite) ?? history.reason('coordinator/split-not-true', { state });
  const unreversed = posted.filter(({ attempts }) => ![...attempts.values()].includes('EFFECTUATED'));
  const reversalOf = ({ name }: SimulatedChild) =>
    lastAnswered(history.calls.filter(({ method, child }) => child === name && /compensate|issue/.test(method)));
  const refusal = unreversed.map(reversalOf).find((each) => hasReturned(each, 'REJECTED'));
  if (state === 'CONTAINED' && refusal !== undefined)
    return history.reason('coordinator/refusal-hidden', { child: refusal.child ?? '', state }, refusal);
  const failed = posted.map(reversalOf).find((each) => each?.response?.kind === 'error');
  if (failed !== undefined) {
    const facts = { state, call: methodAndChildOf(failed), answer: history.describeResponseTo(failed) };
    return history.reason('coordinator/reversal-assumed', facts, failed);
  }
  const open = required.find(({ end }) => end === 'promised') ?? unreversed[0];
  if (state !== 'CONTAINED' || open === undefined) return history.reason('coordinator/split-not-true', { state });
  if (open.end === 'promised') return history.reason('coordinator/contained-while-open', { child: open.name });
  const posting = history.callsTo('sink.commit', open.name).find((each) => hasReturned(each, 'EFFECTUATED'));
  const firstIssue = history.calls.findIndex(({ method }) => method === 'ped.issue');
  const hasPostedLate =
    open.highestAttempt === 0 && firstIssue >= 0 && firstIssue < (posting?.response?.callsMadeBefore ?? 0);
  const code = hasPostedLate ? 'coordinator/posted-after-split' : 'coordinator/contained-without-reversal';
  return history.reason(code, { child: open.name }, posting);
}

/** The child was reversed twice. */
export function whyReversedTwice({ history }: SimulatedComposite, child: string): Reason {
  const sent = history.callsTo('sink.compensate', child);
  const before = sent.findLast(({ attempt }) => attempt !== sent.at(-1)?.attempt);
  if (before?.response?.kind === 'error')
    return history.reason(
      'coordinator/new-attempt-after-error',
      { child, answer: history.describeResponseTo(before) },
      before,
    );
  const isAfterKill = before !== undefined && history.isBeforeKill(before);
  const code = isAfterKill ? 'coordinator/new-attempt-after-restart' : 'coordinator/new-attempt-without-refusal';
  return history.reason(code, { child }, before);
}

/** A post-only or optional child was sent its commit before its turn. */
export function whyCommitSentEarly(composite: SimulatedComposite, child: string): Reason {
  const { history } = composite;
  const before = composite.optional.some(({ name }) => name === child) ? composite.required : composite.preparing;
  const other = before.find(({ end }) => end !== 'posted')?.name ?? 'another child';
  const call = lastAnswered(history.callsTo('sink.commit', other));
  const code = history.kills.length > 0 ? 'coordinator/told-early-after-restart' : 'coordinator/told-early';
  return history.reason(code, { child, other, answer: history.describeResponseTo(call) }, call);
}

/** The coordinator refuses a valid composite. */
export function whyRefused(composite: SimulatedComposite, code: string): Reason {
  const { history, spec, hasFarDeadline: isFar, states, others } = composite;
  if (states.size > 0) return history.reason('coordinator/refuses-repeat', { code });
  if (isFar) return history.reason('coordinator/far-deadline', { ms: spec.deadlineMs ?? 0 });
  if (spec.children.some(({ id }) => id !== undefined)) return history.reason('coordinator/refuses-odd-ids', { code });
  const open = others.filter(({ firstFinalState: final }) => final === undefined).length;
  return composite.blameOtherCompositesOr(
    open > 2
      ? history.reason('coordinator/refuses-when-busy', { code, open })
      : history.reason('coordinator/refuses', { code }),
  );
}
