/**
 * RCPT: a composite receipt is true when it is issued. This file follows the children and their compensations, and
 * `receipt-truth.ts` compares a receipt with those facts.
 *
 * In a recorded trace, a receipt may seem false only because lines are missing. The monitor then remembers the excuse
 * under which the receipt would be true, and reports a violation if a later line refutes that excuse.
 */
import type { CompositeState } from '../../model/names.ts';
import type { Observation, ObservationType } from '../../model/observation.ts';
import { type ChildMembership, defineProperty, type MonitorSettings, type TraceSource } from '../property.ts';
import { type ChildFacts, INITIAL_CHILD_FACTS, isPromiseStillOpen } from './promise.ts';
import { type CompositeFacts, truthOfReceipt, truthOfReceiptGivenCounts, withAssumedCounts } from './receipt-truth.ts';
import { EMPTY_TALLY, TALLY_OBSERVATIONS, tallyAfter } from './tally.ts';

/** `CompositeFacts` has the counts of children by phase (`tally`), and of the compensations that have succeeded (`reversed`) or `failed`. */
interface GlobalState extends CompositeFacts {
  /** In a recorded trace, this counts the idle children (see `isIdle`). */
  readonly idle: number;
  readonly excuse: 'none' | 'idle children are read-only' | 'posts are omitted';
}

interface Child {
  readonly facts: ChildFacts;
  /** In recorded traces only: a line has shown that the child has something to post. */
  readonly hasWork: boolean;
  readonly compensation: 'none' | 'failed' | 'reversed';
  /** This is the sum of the partial reversals. It returns to 0 when the post is reversed in full, which saves states. */
  readonly reversedPercent: number;
}

const SIGNS_OF_WORK: readonly ObservationType[] = [
  'reserved',
  'posting',
  'posted',
  'decision.sent',
  'decision.received',
];

/** An idle child has voted yes without any sign of work. Its vote may be read-only, although the trace omits that. */
const isIdle = ({ facts, hasWork }: Child): boolean => facts.phase === 'promised' && !hasWork;

export const RCPT = defineProperty<GlobalState, Child>({
  id: 'RCPT',
  rule: 'A composite receipt is true at the moment it is issued.',
  clauses: [
    'CEF-COO-02',
    'CEF-COO-08',
    'CEF-COO-09',
    'CEF-COO-11',
    'CEF-COO-12',
    'CEF-COO-13',
    'CEF-COO-14',
    'CEF-COO-17',
    'CEF-COO-18',
    'CEF-COO-20',
    'CEF-COO-22',
    'CEF-COO-23',
    'CEF-COO-27',
    'CEF-CMP-06',
    'CEF-CMP-07',
    'CEF-CMP-09',
    'CEF-CMP-10',
    'CEF-CMP-12',
    'CEF-CMP-13',
    'CEF-THM-19',
    'CEF-THM-07',
    'CEF-THM-01',
    'CEF-THM-03',
    'CEF-THM-10',
    'CEF-THM-15',
    'CEF-LOG-08',
    'CEF-LOG-09',
    'CEF-LOG-10',
    'CEF-JOIN-01',
    'CEF-DIG-22',
    'CEF-OPS-04',
    'CEF-PRF-17',
  ],
  assumptions: ['honest coordinator'],
  kind: 'safety',
  scope: 'required',
  exercisedWhen: 'a composite receipt is issued',
  observes: [
    ...TALLY_OBSERVATIONS,
    'posting',
    'decision.sent',
    'compensation.issued',
    'compensation.posted',
    'compensation.answered',
    'receipt',
  ],
  monitor: (settings) => ({
    whole: {
      tally: EMPTY_TALLY,
      reversed: 0,
      failed: 0,
      hasIssuedCompensation: false,
      showsEffects: false,
      idle: 0,
      excuse: 'none',
    },
    child: { facts: INITIAL_CHILD_FACTS, hasWork: false, compensation: 'none', reversedPercent: 0 },
    step(before, childBefore, observation, membership) {
      const { whole, child } = statesAfter(before, childBefore, observation, membership, settings.witness);
      if (observation.type !== 'receipt') return { whole, child, violated: refutesExcuse(before, whole) };
      const truth = truthOfReceipt(observation.state, whole, settings);
      const excuse = truth === 'no' ? excuseFor(observation.state, whole, settings) : 'none';
      if (excuse !== 'none') return { whole: { ...whole, excuse }, child, exercised: true };
      return {
        whole,
        child,
        exercised: true,
        violated: truth === 'no',
        unjudged: truth === 'perhaps',
        lacks:
          observation.state === 'CONTAINED'
            ? '"compensation.posted" of each child that had posted'
            : 'what the log held, and what became of each child, before the receipt',
      };
    },
    /** An excuse that the trace has neither refuted nor confirmed leaves the verdict open. */
    doubt({ excuse, tally }, children) {
      const namesOf = (isMeant: (child: Child) => boolean) =>
        [...children].flatMap(([name, child]) => (isMeant(child) ? [name] : [])).join(', ') || 'each child';
      switch (excuse) {
        case 'none':
          return undefined;
        case 'idle children are read-only':
          return `"posted" of ${namesOf(isIdle)}, or "readOnly" in its line "prepared"`;
        case 'posts are omitted': {
          const isAnyEndUnknown = tally.required !== null && tally.posted + tally.cannotPost < tally.required;
          return isAnyEndUnknown ? `"posted" or "cannot.post" of ${namesOf(hasNotEnded)}` : undefined;
        }
      }
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'receipt' && violating.state === 'ABORTED'
      ? earlier.type === 'log.effective' || earlier.type === 'posted' || earlier.type === 'restarted'
      : earlier.type === 'log.effective' || earlier.type === 'log.answered',
});

const hasNotEnded = ({ facts }: Child): boolean => facts.phase === 'fresh' || isPromiseStillOpen(facts);

function statesAfter(
  whole: GlobalState,
  before: Child,
  observation: Observation,
  membership: ChildMembership,
  traceSource: TraceSource,
): { readonly whole: GlobalState; readonly child: Child } {
  const isRecorded = traceSource === 'recorder';
  const { tally, child: facts } = tallyAfter(whole.tally, before.facts, observation, membership, traceSource);
  /** An accepted refund may still fail. So an answer stands for a reversal only in a run of ours that does not show the real effects. */
  const trustsAnswers = !isRecorded && !whole.showsEffects;
  const child: Child = {
    facts,
    hasWork: isRecorded && (before.hasWork || SIGNS_OF_WORK.includes(observation.type)),
    ...compensationAfter(before, observation, { trustsAnswers }),
  };
  const changeIn = (isCounted: (each: Child) => boolean) => Number(isCounted(child)) - Number(isCounted(before));
  /** An engine that issues the composite shows every effect. A recorded trace does if it has shown one post. */
  const revealsEffects = isRecorded
    ? observation.type === 'posted'
    : observation.type === 'composite.issued' && observation.role === 'engine';
  const isReadOnly = whole.isReadOnly === true || (facts.phase === 'read only' && tally.required === 0);
  return {
    whole: {
      tally,
      reversed: whole.reversed + changeIn(({ compensation }) => compensation === 'reversed'),
      failed: whole.failed + changeIn(({ compensation }) => compensation === 'failed'),
      hasIssuedCompensation: whole.hasIssuedCompensation || observation.type === 'compensation.issued',
      showsEffects: whole.showsEffects || revealsEffects,
      idle: isRecorded ? whole.idle + changeIn(isIdle) : 0,
      excuse: whole.excuse,
      ...(isReadOnly && { isReadOnly: true }),
    },
    child,
  };
}

type Compensation = Pick<Child, 'compensation' | 'reversedPercent'>;

const REVERSED: Compensation = { compensation: 'reversed', reversedPercent: 0 };

/** A real reversal overrides any earlier answer, but only one under a new, verified handle is a compensation. */
function compensationAfter(
  { compensation, reversedPercent }: Child,
  observation: Observation,
  { trustsAnswers }: { readonly trustsAnswers: boolean },
): Compensation {
  const unchanged = { compensation, reversedPercent };
  if (observation.type === 'compensation.posted') {
    if (observation.through !== 'fresh') return unchanged;
    const sum = reversedPercent + (observation.percent ?? 100);
    return sum >= 100 ? REVERSED : { compensation, reversedPercent: sum };
  }
  if (observation.type !== 'compensation.answered' || compensation === 'reversed') return unchanged;
  if (observation.outcome === 'REJECTED') return { ...unchanged, compensation: 'failed' };
  return trustsAnswers ? REVERSED : unchanged;
}

/** Returns what the trace may have omitted, so that a receipt which seems false is true after all. */
function excuseFor(reported: CompositeState, whole: GlobalState, settings: MonitorSettings): GlobalState['excuse'] {
  if (isTrueIfIdleAreReadOnly(reported, whole, settings)) return 'idle children are read-only';
  const mayOmitPosts = settings.witness === 'recorder';
  return mayOmitPosts && mayBeTrueIfPostsAreOmitted(reported, whole, settings) ? 'posts are omitted' : 'none';
}

function isTrueIfIdleAreReadOnly(reported: CompositeState, whole: GlobalState, settings: MonitorSettings): boolean {
  const { idle } = whole;
  const { required, needed, posted, openPromises } = whole.tally;
  if (idle === 0 || required === null || posted === 0) return false;
  const withoutIdle = { required: required - idle, needed: needed - idle, openPromises: openPromises - idle };
  return truthOfReceiptGivenCounts(reported, withAssumedCounts(whole, withoutIdle), settings) === 'yes';
}

/** A trace that has shown no post at all may omit them. So the children without a known end may have ended anyhow. */
function mayBeTrueIfPostsAreOmitted(reported: CompositeState, whole: GlobalState, settings: MonitorSettings): boolean {
  const { required, posted, cannotPost } = whole.tally;
  if (required === null || posted > 0 || required === cannotPost) return false;
  const unknown = required - cannotPost;
  const endedWith = (posts: number) => ({ posted: posts, cannotPost: required - posts, openPromises: 0 });
  /** All of them have posted, or all but one, or just one, or all are still waiting. */
  const possibilities = [endedWith(unknown), endedWith(unknown - 1), endedWith(1), { openPromises: unknown }];
  return possibilities.some(
    (counts) => truthOfReceiptGivenCounts(reported, withAssumedCounts(whole, counts), settings) !== 'no',
  );
}

function refutesExcuse(before: GlobalState, after: GlobalState): boolean {
  switch (before.excuse) {
    case 'none':
      return false;
    /** An idle child had work after all. */
    case 'idle children are read-only':
      return after.idle < before.idle;
    /** The trace does show posts, and this one came after the receipt. */
    case 'posts are omitted':
      return after.tally.posted > before.tally.posted;
  }
}
