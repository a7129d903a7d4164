/**
 * Diagnoses a composite that has not ended in time; clauses.ts and closure.ts call it. It finds the call that the coordinator still has to make, and chooses a
 * reason code from what became of the last such call. For example, a commit that got one error and was never retried is `coordinator/stops-at-error`. Each
 * function returns the first reason that fits, so the order of the tests matters.
 *
 * `history.decision` is the first call that got the log's decision. `seen.alert` is an alert after a refused compensation, and `seen.earlyAlert` one before it.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Reason } from '../../../../properties/results/reasons/index.ts';
import type { CallName } from './contract.ts';
import { hasReturned, methodAndChildOf, type RecordedCall } from './history.ts';
import type { SimulatedChild, SimulatedComposite } from './simulated-composite.ts';

interface DueCall {
  readonly method: CallName;
  readonly child?: SimulatedChild;
}

const COMMIT_ENDS = ['EFFECTUATED', 'CANNOT_POST', 'REJECTED'];

export const whyOverdue = (composite: SimulatedComposite): Reason =>
  composite.blameOtherCompositesOr(diagnoseAlone(composite));

export function durationInWords(ms: number): string {
  if (ms >= 172_800_000) return `${Math.round(ms / 86_400_000)} days`;
  return ms >= 7_200_000 ? `${Math.round(ms / 3_600_000)} hours` : `${Math.round(ms / 1_000)} s`;
}

/** Returns the calls that are due in the earliest phase that is not done. */
function dueCallsOf(composite: SimulatedComposite): readonly DueCall[] {
  const { history, log, preparing, required, posted } = composite;
  if (history.decision === undefined) return [{ method: 'log.cas' }];
  const to = (method: CallName, children: readonly SimulatedChild[]) => children.map((child) => ({ method, child }));
  const isUnsure = ({ vote }: SimulatedChild) => Number(vote === 'none');
  if (log === 'ABORT')
    return to(
      'sink.abort',
      composite.childrenAwaitingDecision.toSorted((a, b) => isUnsure(a) - isUnsure(b)),
    );
  const isOpen = ({ name }: SimulatedChild) =>
    !history.callsTo('sink.commit', name).some((each) => hasReturned(each, ...COMMIT_ENDS));
  const due = preparing.some(isOpen) || preparing.some(({ end }) => end !== 'posted') ? preparing : required;
  if (due.some(isOpen)) return to('sink.commit', due.filter(isOpen));
  const unanswered = composite.optional.filter((child) => !composite.hasReceivedCommit(child));
  if (posted.length === required.length) return to('sink.commit', unanswered);
  return posted.flatMap((child): DueCall[] => {
    const ofAttempt = (method: CallName) =>
      history.callsTo(method, child.name).filter(({ attempt }) => attempt === child.highestAttempt);
    if (ofAttempt('sink.compensate').some((each) => hasReturned(each, 'EFFECTUATED', 'REJECTED'))) return [];
    const isIssued = ofAttempt('ped.issue').some(({ response }) => response?.kind === 'result');
    return [{ method: isIssued ? 'sink.compensate' : 'ped.issue', child }];
  });
}

/** Names what the coordinator has yet to do, as the subject of a sentence. */
export function describeWhatIsDue(composite: SimulatedComposite): string {
  const [first] = dueCallsOf(composite);
  if (composite.state === undefined) return 'a receipt';
  if (first?.child !== undefined) return methodAndChildOf({ method: first.method, child: first.child.name });
  if (first !== undefined) return 'the decision';
  return composite.hasRefusedReversal && !composite.seen.alert ? 'an alert' : 'the last state of the receipt';
}

function diagnoseAlone(composite: SimulatedComposite): Reason {
  const { history, state, endedAt, seen } = composite;
  const owed = dueCallsOf(composite);
  const kills = history.kills.length;
  const isSilent = kills > 0 && history.workAfterRestart.every((each) => history.isBeforeKill(each));
  if (
    state === undefined &&
    endedAt !== undefined &&
    history.callsSinceRestart.length === 0 &&
    composite.msSinceEnd > 86_400_000
  )
    return history.reason('coordinator/receipt-dropped', { age: durationInWords(composite.msSinceEnd) });
  if (state === undefined && isSilent)
    return history.reason(kills > 1 ? 'coordinator/lost-in-later-restart' : 'coordinator/lost-in-restart', {
      state: history.kills.findLast((each) => each.state !== undefined)?.state ?? 'nothing',
    });
  const callsOf = ({ method, child }: DueCall) =>
    child === undefined
      ? history.calls.filter((each) => each.child === undefined)
      : history.callsTo(method, child.name);
  /** A coordinator may drive its children in turn. Then the one that it has begun and not finished keeps the others waiting. */
  const first = owed.find((each) => callsOf(each).length > 0) ?? owed[0];
  if (first === undefined) {
    const refusal = history.calls.findLast(
      (each) => each.method === 'sink.compensate' && hasReturned(each, 'REJECTED'),
    );
    if (refusal !== undefined && state === 'COMPENSATING')
      return history.reason('coordinator/refusal-hidden', { child: refusal.child ?? '', state }, refusal);
    if (refusal === undefined || seen.alert)
      return history.reason('coordinator/receipt-behind', { state: state ?? 'nothing' }, history.calls.at(-1));
    if (seen.earlyAlert) return history.reason('coordinator/alert-only-before', {}, refusal);
    if (composite.others.some((other) => other.seen.alert))
      return history.reason('coordinator/alert-only-for-another', {}, refusal);
    return history.reason(kills > 0 ? 'coordinator/no-alert-after-restart' : 'coordinator/no-alert', {}, refusal);
  }
  const call = methodAndChildOf({ method: first.method, child: first.child?.name });
  const tries = callsOf(first);
  const last = tries.at(-1);
  const sibling = first.child && servedSibling(composite, first.method, first.child);
  if (sibling !== undefined && (last === undefined || history.isBeforeKill(last)))
    return history.reason('coordinator/one-call-for-a-sink', { call, sibling }, last);
  if (isSilent) {
    const wasResumed = kills > 1 && history.workAfterRestart.length > 0;
    const code = wasResumed ? 'coordinator/not-resumed-again' : 'coordinator/not-resumed';
    return history.reason(code, { state: state ?? 'nothing', call }, last);
  }
  if (last?.response !== undefined && !history.isBeforeKill(last) && !hasReturned(last, 'EMPTY', 'true'))
    return whyStopped(
      composite,
      tries.filter((each) => each.method === last.method && !history.isBeforeKill(each)),
      last,
    );
  return first.child === undefined ? whyUndecided(composite) : whyLeftOut(composite, first.method, first.child, last);
}

/** Returns the name of a child of the same kind at the same sink for which this method has returned a result. */
function servedSibling(
  { history, children }: SimulatedComposite,
  method: CallName,
  child: SimulatedChild,
): string | undefined {
  const isServed = ({ name }: SimulatedChild) =>
    history.callsTo(method, name).some(({ response }) => response?.kind === 'result');
  const hasKind = ({ spec }: SimulatedChild) => spec.kind === child.spec.kind;
  return children.find(
    (each) => each !== child && each.given.sinkId === child.given.sinkId && hasKind(each) && isServed(each),
  )?.name;
}

function whyStopped({ history }: SimulatedComposite, tries: readonly RecordedCall[], last: RecordedCall): Reason {
  const facts = { call: methodAndChildOf(last), answer: history.describeResponseTo(last) };
  const [first = last] = tries;
  if (tries.length === 1) {
    const code = last.response?.kind === 'result' ? 'coordinator/stops-at-not-yet' : 'coordinator/stops-at-error';
    return history.reason(code, facts, last);
  }
  const hasPaused = tries.some(({ steps }, index) => steps - (tries[index - 1]?.steps ?? steps) > 1);
  const code = hasPaused ? 'coordinator/pauses-grow' : 'coordinator/gives-up';
  return history.reason(
    code,
    { ...facts, tries: tries.length, span: durationInWords(last.at - first.at) },
    first,
    last,
  );
}

function whyUndecided(composite: SimulatedComposite): Reason {
  const { history, preparing, spec } = composite;
  const missing = preparing.find(({ vote }) => vote !== 'in time');
  if (missing === undefined) return history.reason('coordinator/slow', { owed: composite.lastCallText });
  const vote = history.callsTo('sink.prepare', missing.name).at(-1);
  if (composite.hasFarDeadline) return history.reason('coordinator/far-deadline', { ms: spec.deadlineMs ?? 0 }, vote);
  const code = history.kills.length > 0 ? 'coordinator/deadline-after-restart' : 'coordinator/deadline-ignored';
  return history.reason(code, { child: missing.name, answer: history.describeResponseTo(vote) }, vote);
}

function whyLeftOut(
  composite: SimulatedComposite,
  method: CallName,
  child: SimulatedChild,
  last?: RecordedCall,
): Reason {
  const { history, children, others } = composite;
  const call = methodAndChildOf({ method, child: child.name });
  const toSiblings = history.calls.filter((each) => each.method === method && each.child !== child.name);
  const vote = history.callsTo('sink.prepare', child.name).at(-1);
  if (method === 'sink.abort' && !hasReturned(vote, 'PREPARED'))
    return history.reason(
      'coordinator/abort-skips-unsure',
      { child: child.name, answer: history.describeResponseTo(vote) },
      history.callsTo('sink.prepare', child.name)[0],
    );
  const skipping = children
    .map(({ name }) => history.callsTo('ped.issue', name)[0])
    .find((each) => (each?.attempt ?? 1) > 1);
  if (skipping !== undefined)
    return history.reason('coordinator/attempts-shared', { call, attempt: skipping.attempt }, skipping);
  if (history.kills.length > 0) return history.reason('coordinator/left-out-after-restart', { call }, last);
  const posting = history.callsTo('sink.commit', child.name).find((each) => hasReturned(each, 'EFFECTUATED'));
  const hasPostedLate = toSiblings.some(
    (each) => history.calls.indexOf(each) < (posting?.response?.callsMadeBefore ?? 0),
  );
  if (method === 'ped.issue' && hasPostedLate)
    return history.reason('coordinator/posted-after-split', { child: child.name }, posting);
  const stage = method === 'ped.issue' ? 'sink.compensate' : method;
  const refusal = history.calls.find((each) => each.method === stage && hasReturned(each, 'REJECTED', 'CANNOT_POST'));
  if (refusal !== undefined)
    return history.reason('coordinator/stops-at-refusal', { call, sibling: refusal.child ?? '' }, refusal);
  const isLike = ({ spec, log }: SimulatedComposite) =>
    log === composite.log && isDeepStrictEqual(spec.children, composite.spec.children);
  const isOnlyHere = others.some((other) => isLike(other) && other.history.callsTo(method, child.name).length > 0);
  return history.reason(isOnlyHere ? 'coordinator/only-for-another' : 'coordinator/left-out', { call });
}
