/** RCPT: a composite receipt is true when it is issued. */
import { derivedState } from '../../model/composite/derived-state.ts';
import type { CompositeState } from '../../model/names.ts';
import type { Observation, ObservationType } from '../../model/observation.ts';
import { mayHold, possibleValues } from '../evidence.ts';
import { defineProperty, type Judgement, type Standing, type Witness } from '../property.ts';
import { counted, EMPTY_TALLY, givenUp, TALLY_TYPES, type Tally } from '../tally.ts';
import { type ChildFacts, isPromised, NEW_CHILD } from './promise.ts';

type Truth = 'yes' | 'no' | 'perhaps';

interface Whole {
  readonly tally: Tally;
  /** The number of posted children whose C' is effective, and of those whose C' failed. */
  readonly reversed: number;
  readonly failed: number;
  readonly issued: boolean;
  /** The trace shows every effect, so an effect that is not shown did not happen. */
  readonly complete: boolean;
  /** Every required child has voted read-only, so COMMIT is the whole effect. */
  readonly isReadOnly?: true;
  /** Promises without any sign that there is something to post; these children may have voted read-only. */
  readonly idle: number;
  /**
   * Recorded traces only: a receipt was issued that is true only if the idle children have nothing to post, or only if
   * lines about the other children are missing.
   */
  readonly pending: 'nothing' | 'idle children' | 'missing lines';
}

interface Child {
  readonly facts: ChildFacts;
  /** The child has reserved something or was told a decision. */
  readonly isActive: boolean;
  readonly compensation: 'none' | 'failed' | 'reversed';
  /** How much of the child's effect was reversed so far, in percent. */
  readonly percent: number;
}

const NEW: Child = { facts: NEW_CHILD, isActive: false, compensation: 'none', percent: 0 };

/** Observations that show that a child takes part in the second phase. */
const ACTIVE: readonly ObservationType[] = ['reserved', 'posting', 'posted', 'decision.sent', 'decision.received'];

/** Whether a receipt is true if the composite is in the state `derived` (AMB-08). */
function matches(receipt: CompositeState, derived: CompositeState, seen: Whole): Truth {
  const split = derived === 'COMPENSATING' || derived === 'CONTAINED' || derived === 'UNKNOWN';
  switch (receipt) {
    /** "Stays NON_EFFECTIVE" only means that Effect(C) is false (CEF-JOIN-12). */
    case 'NON_EFFECTIVE':
      return derived === 'EFFECTUATED' || derived === 'QUORUM_MET' || derived === 'ATTEMPTED' ? 'no' : 'yes';
    /** Also true afterwards, because the coordinator may not have heard yet that C is CONTAINED or UNKNOWN. */
    case 'COMPENSATING':
      return split ? 'yes' : 'no';
    case 'CONTAINED':
      if (derived === receipt) return 'yes';
      return split && !seen.complete && seen.failed === 0 ? 'perhaps' : 'no';
    case 'UNKNOWN':
      if (!split) return 'no';
      if (seen.failed > 0) return 'yes';
      return seen.complete ? 'no' : 'perhaps';
    default:
      return receipt === derived ? 'yes' : 'no';
  }
}

function compensationOf({ tally, reversed, failed, issued }: Whole, { readings }: Judgement) {
  const covering = readings.contained === 'existential' ? reversed > 0 : reversed > 0 && reversed === tally.posted;
  return covering ? 'covering' : failed > 0 ? 'failed' : issued ? 'open' : 'none';
}

/** A child that claims to have released may still have its reservation, so a receipt is judged for both cases. */
function truthOf(receipt: CompositeState, seen: Whole, judgement: Judgement): Truth {
  const { cannot, open, claimed } = seen.tally;
  const truth = truthIn(receipt, seen, judgement);
  if (claimed === 0) return truth;
  const tally = { ...seen.tally, cannot: cannot + claimed, open: open - claimed, claimed: 0 };
  return truthIn(receipt, { ...seen, tally }, judgement) === truth ? truth : 'perhaps';
}

/** Whether the receipt would be true if the idle children had nothing to post. */
function isTrueWithoutIdle(receipt: CompositeState, seen: Whole, judgement: Judgement): boolean {
  const { required, least, posted, open } = seen.tally;
  if (seen.idle === 0 || required === null || posted === 0) return false;
  const tally = { ...seen.tally, required: required - seen.idle, least: least - seen.idle, open: open - seen.idle };
  return truthIn(receipt, { ...seen, tally }, judgement) === 'yes';
}

/** Whether the receipt can be true because the trace shows no effects at all, and may therefore omit them. */
function isTrueWithMissing(receipt: CompositeState, seen: Whole, judgement: Judgement): boolean {
  const { required, posted, cannot } = seen.tally;
  if (required === null || posted > 0 || required === cannot) return false;
  const left = required - cannot;
  const posts = [left, left - 1, 1].map((more) => ({ posted: more, cannot: required - more, open: 0 }));
  return [...posts, { posted, cannot, open: left }].some(
    (facts) => truthIn(receipt, { ...seen, tally: { ...seen.tally, ...facts } }, judgement) !== 'no',
  );
}

/** Judged for every value that the register may hold; certain only if all of them agree. */
function truthIn(receipt: CompositeState, seen: Whole, judgement: Judgement): Truth {
  const { required, least, posted, open, log: known } = seen.tally;
  /** Presumed abort records no aborts, so an empty log does not contradict the receipt. */
  if (judgement.presumedAbort && receipt === 'ABORTED' && mayHold(known, 'COMMIT') !== 'yes')
    return posted === 0 ? 'yes' : 'no';
  /** Without the list of children, only ABORTED can be judged: an abort has no posts, and the log decides the rest. */
  if (required === null && receipt !== 'ABORTED') return 'perhaps';
  const truths = possibleValues(seen.tally.log).map((log) => {
    const { stalled_state: stalledState, effect_def: effectDef, quorum_outcome: quorumOutcome } = judgement.readings;
    const facts = {
      required: required ?? Number.MAX_SAFE_INTEGER,
      least: required === null ? Number.MAX_SAFE_INTEGER : least,
      outcome: quorumOutcome === 'effectuated' ? 'EFFECTUATED' : seen.tally.outcome,
      posted,
      prepared: open,
      cannotPost: givenUp(seen.tally),
      log,
    } as const;
    if (seen.isReadOnly === true && log === 'COMMIT' && receipt === facts.outcome) return 'yes';
    const compensation = compensationOf(seen, judgement);
    return matches(receipt, derivedState({ ...facts, compensation, stalledState, effectDef }), seen);
  });
  const [first = 'perhaps', ...rest] = truths;
  return rest.every((truth) => truth === first) ? first : 'perhaps';
}

/**
 * The outcome of C' for a child. An effective reversal overrides earlier answers. Answers count as effects only if the
 * trace shows no effects, because an accepted refund may still fail.
 */
function compensated(
  { compensation, percent }: Child,
  observation: Observation,
  complete: boolean,
): Pick<Child, 'compensation' | 'percent'> {
  const before = { compensation, percent };
  if (observation.type === 'compensation.posted') {
    if (observation.through !== 'fresh') return before;
    const all = percent + (observation.percent ?? 100);
    return all >= 100 ? { compensation: 'reversed', percent: 0 } : { compensation, percent: all };
  }
  if (observation.type !== 'compensation.answered' || compensation === 'reversed') return before;
  if (observation.outcome === 'REJECTED') return { ...before, compensation: 'failed' };
  return complete ? before : { compensation: 'reversed', percent: 0 };
}

const isUndecided = ({ end }: ChildFacts): boolean => end === 'fresh' || isPromised({ end });

/** An assumption of the receipt was wrong: a child still had something to do. */
function isRefuted(before: Whole, after: Whole): boolean {
  switch (before.pending) {
    case 'nothing':
      return false;
    case 'idle children':
      return after.idle < before.idle;
    case 'missing lines':
      return after.tally.posted > before.tally.posted;
  }
}

const count = (child: Child, wanted: Child['compensation']): number => (child.compensation === wanted ? 1 : 0);
const idle = ({ facts, isActive }: Child): number => (facts.end === 'promised' && !isActive ? 1 : 0);

function after(
  whole: Whole,
  child: Child,
  observation: Observation,
  standing: Standing,
  witness: Witness,
): { readonly whole: Whole; readonly child: Child } {
  const { tally, child: facts } = counted(whole.tally, child.facts, observation, standing, witness);
  const to: Child = {
    facts,
    /** A complete trace would have shown a read-only vote. */
    isActive: witness === 'recorder' && (child.isActive || ACTIVE.includes(observation.type)),
    ...compensated(child, observation, whole.complete || witness === 'recorder'),
  };
  /** An engine shows every effect. A recorded trace does if it has shown one of them. */
  const showsEffects =
    witness === 'recorder'
      ? observation.type === 'posted'
      : observation.type === 'composite.issued' && observation.role === 'engine';
  return {
    whole: {
      tally,
      reversed: whole.reversed + count(to, 'reversed') - count(child, 'reversed'),
      failed: whole.failed + count(to, 'failed') - count(child, 'failed'),
      issued: whole.issued || observation.type === 'compensation.issued',
      complete: whole.complete || showsEffects,
      idle: witness === 'recorder' ? whole.idle + idle(to) - idle(child) : 0,
      pending: whole.pending,
      ...((whole.isReadOnly === true || (facts.end === 'read only' && tally.required === 0)) && { isReadOnly: true }),
    },
    child: to,
  };
}

export const RCPT = defineProperty<Whole, Child>({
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
    ...TALLY_TYPES,
    'posting',
    'decision.sent',
    'compensation.issued',
    'compensation.posted',
    'compensation.answered',
    'receipt',
  ],
  monitor: (judgement) => ({
    whole: {
      tally: EMPTY_TALLY,
      reversed: 0,
      failed: 0,
      issued: false,
      complete: false,
      idle: 0,
      pending: 'nothing',
    },
    child: NEW,
    step(whole, child, observation, standing) {
      const seen = after(whole, child, observation, standing, judgement.witness);
      /** The receipt reported that everything had taken effect, but a child still had something to do. */
      if (observation.type !== 'receipt') return { ...seen, violated: isRefuted(whole, seen.whole) };
      const truth = truthOf(observation.state, seen.whole, judgement);
      if (truth === 'no' && isTrueWithoutIdle(observation.state, seen.whole, judgement))
        return { ...seen, whole: { ...seen.whole, pending: 'idle children' }, exercised: true };
      const isRecorded = judgement.witness === 'recorder';
      if (truth === 'no' && isRecorded && isTrueWithMissing(observation.state, seen.whole, judgement))
        return { ...seen, whole: { ...seen.whole, pending: 'missing lines' }, exercised: true };
      return {
        ...seen,
        exercised: true,
        violated: truth === 'no',
        unjudged: truth === 'perhaps',
        lacks:
          observation.state === 'CONTAINED'
            ? '"compensation.posted" of each child that had posted'
            : 'what the log held, and what became of each child, before the receipt',
      };
    },
    doubt({ pending, tally }, children) {
      const named = (holds: (child: Child) => boolean) =>
        [...children].flatMap(([name, child]) => (holds(child) ? [name] : [])).join(', ') || 'each child';
      switch (pending) {
        case 'nothing':
          return undefined;
        case 'idle children':
          return `"posted" of ${named((child) => idle(child) > 0)}, or "readOnly" in its line "prepared"`;
        case 'missing lines': {
          const isOpen = tally.required !== null && tally.posted + tally.cannot < tally.required;
          return isOpen ? `"posted" or "cannot.post" of ${named(({ facts }) => isUndecided(facts))}` : undefined;
        }
      }
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'receipt' && violating.state === 'ABORTED'
      ? earlier.type === 'log.effective' || earlier.type === 'posted' || earlier.type === 'restarted'
      : earlier.type === 'log.effective' || earlier.type === 'log.answered',
});
