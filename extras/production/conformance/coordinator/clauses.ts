/**
 * Turns a property that a monitor reports as violated into a clause of the Internet-Draft, a message and a reason code; trial.ts asks for that. The last
 * observation says what went wrong: either the coordinator took a wrong step (wrong-steps.ts gives the reason), or time ran out (overdue.ts does).
 *
 * Among the properties, WIN forbids sending a decision that the log has not returned, CAUSE an abort or a code without a cause, CUR a COMMIT with a revoked
 * handle, BIND a reversal with the child's own handle, DUP a second reversal, and EXTRA a post out of turn. CLOSE demands that the composite ends. EF-041 is
 * the code for a revoked handle.
 */
import type { Observation } from '../../../../model/observation.ts';
import type { Reason } from '../../../../properties/results/reasons/index.ts';
import { describeWhatIsDue, whyOverdue } from './overdue.ts';
import type { SimulatedComposite } from './simulated-composite.ts';
import {
  whyAborts,
  whyCommitSentEarly,
  whyCompensationNotDue,
  whyFinalStateChanged,
  whyHandleUnchecked,
  whyMisreported,
  whyReversedTwice,
  whyUnconfirmedDecision,
  whyWithoutVote,
} from './wrong-steps.ts';

export type ExplainedViolation = readonly [clause: string, saw: string, why: Reason];

const RECEIPT_CLAUSES: Readonly<Record<string, string>> = {
  EFFECTUATED: 'CEF-COO-12',
  ABORTED: 'CEF-COO-14',
  COMPENSATING: 'CEF-COO-13',
  CONTAINED: 'CEF-CMP-06',
  UNKNOWN: 'CEF-CMP-09',
};

export function explainViolation(
  property: string,
  last: Observation,
  composite: SimulatedComposite,
): ExplainedViolation | undefined {
  if (last.type === 'run.ended' || last.type === 'bound.passed') return explainOverdue(property, composite);
  const found = explainWrongStep(property, last, composite);
  return found && [found[0], found[1], composite.blameOtherCompositesOr(found[2])];
}

/** Describes what has really happened to the log and the children. */
function describeRealState({ log, children, isSplit }: SimulatedComposite): string {
  const ends = children.map(({ name, end, attempts }) => {
    if ([...attempts.values()].includes('EFFECTUATED')) return `${name}: reversed`;
    return `${name}: ${end === 'posted' && isSplit ? 'posted and not reversed' : end}`;
  });
  return `the log holds ${log}; ${ends.join(', ')}`;
}

function explainWrongStep(
  property: string,
  last: Observation,
  composite: SimulatedComposite,
): ExplainedViolation | undefined {
  const { log, children, history } = composite;
  const realState = describeRealState(composite);
  const child = last.child ?? '';
  if (last.type === 'receipt' && property === 'CAUSE') {
    const code = last.code ?? 'no code';
    const refusal = children.find(({ spec }) => spec.refuses !== undefined)?.spec.refuses;
    const why = history.reason('coordinator/abort-code', { code, wanted: refusal ?? 'EF-041' });
    return [composite.isRevoked ? 'CEF-COO-07' : 'CEF-COO-25', `ABORTED has ${code}, not the code of its reason`, why];
  }
  if (last.type === 'receipt') {
    const isRedrive = last.state === 'ABORTED' && log === 'COMMIT';
    const isContained = last.state === 'EFFECTUATED' && composite.isSplit;
    const clause = isRedrive ? 'CEF-COO-11' : isContained ? 'CEF-CMP-07' : RECEIPT_CLAUSES[last.state];
    const why = whyFinalStateChanged(composite, last.state) ?? whyMisreported(composite, last.state);
    return [clause ?? 'CEF-COO-02', `its receipt says ${last.state}, but ${realState}`, why];
  }
  if (last.type === 'decision.sent')
    return [
      property === 'WIN' ? 'CEF-COO-03' : 'CEF-COO-11',
      `it sends ${last.value} to ${child}, which the log has not told it`,
      whyUnconfirmedDecision(composite, last.value),
    ];
  if (last.type === 'log.invoked') return explainWrongCas(last.value, composite);
  if (last.type === 'compensation.issued')
    return ['CEF-CMP-05', `it gets C' for ${child}, but ${realState}`, whyCompensationNotDue(composite, child)];
  if (property === 'CUR')
    return ['CEF-COO-06', 'COMMIT was recorded after EH_C was revoked', whyHandleUnchecked(composite)];
  if (property === 'BIND') {
    const why = history.reason('coordinator/reverses-with-used-handle', { child });
    return ['CEF-CMP-02', `it reverses ${child} with the child's own handle`, why];
  }
  if (property === 'DUP') return ['CEF-CMP-05', `${child} was reversed twice`, whyReversedTwice(composite, child)];
  if (property !== 'EXTRA') return undefined;
  const clause = composite.optional.some(({ name }) => name === child) ? 'CEF-JOIN-03' : 'CEF-PRE-14';
  return [clause, `${child} was told to post too early: ${realState}`, whyCommitSentEarly(composite, child)];
}

function explainOverdue(property: string, composite: SimulatedComposite): ExplainedViolation {
  const { log, posted, required, optional, seen, history, state = 'nothing' } = composite;
  const why = whyOverdue(composite);
  const knowsOfPosts =
    why.code === 'coordinator/receipt-behind' || optional.some(({ wasSentDecision: isTold }) => isTold);
  if (
    posted.length === required.length &&
    optional.length > 0 &&
    state !== 'EFFECTUATED' &&
    !seen.crash &&
    knowsOfPosts
  )
    return [
      'CEF-JOIN-08',
      `every required child has posted, and its receipt says ${state}`,
      history.reason('coordinator/waits-for-optional', {}),
    ];
  const unshown = seen.alert ? (composite.states.has('UNKNOWN') ? undefined : 'CEF-CMP-09') : 'CEF-CMP-10';
  const clause = { EMPTY: 'CEF-COO-04', ABORT: 'CEF-COO-16', COMMIT: seen.crash ? 'CEF-COO-18' : 'CEF-COO-10' }[log];
  const left = `${describeWhatIsDue(composite)} is overdue: its receipt says ${state}, ${describeRealState(composite)}`;
  return [property === 'CLOSE' && composite.hasRefusedReversal ? (unshown ?? clause) : clause, left, why];
}

/** Explains a CAS that the coordinator had no right to try. */
function explainWrongCas(value: string | undefined, composite: SimulatedComposite): ExplainedViolation {
  if (value === 'ABORT') return ['CEF-COO-17', 'it tries ABORT although nothing has gone wrong', whyAborts(composite)];
  const missing = composite.preparing.find(({ vote }) => vote !== 'in time');
  if (missing === undefined)
    return [
      'CEF-COO-06',
      'it tries COMMIT without a current ped.check immediately before',
      whyHandleUnchecked(composite),
    ];
  const why = whyWithoutVote(composite, missing);
  return missing.vote === 'late'
    ? ['CEF-COO-04', `it tries COMMIT, but the vote of ${missing.name} came after the deadline`, why]
    : ['CEF-COO-05', `it tries COMMIT without a PREPARED of ${missing.name}`, why];
}
