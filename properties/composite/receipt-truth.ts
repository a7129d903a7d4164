/**
 * Decides whether the state that a composite receipt reports is true. `derivedState` computes the real state from the
 * counts of children and the log's value. If a trace leaves one of those open, each possibility is tried, and the
 * answer is `perhaps` unless all agree. `rcpt.ts` collects the facts.
 */
import { derivedState, type StateFacts } from '../../model/composite/derived-state.ts';
import type { CompositeState, LogValue } from '../../model/names.ts';
import type { MonitorSettings } from '../property.ts';
import { logHolds, possibleValues, type YesNoOrPerhaps } from './known-log.ts';
import { countThatWillNotPost, type Tally } from './tally.ts';

export interface CompositeFacts {
  readonly tally: Tally;
  /** These count the children whose post is reversed in full, and those whose compensation has failed. */
  readonly reversed: number;
  readonly failed: number;
  readonly hasIssuedCompensation: boolean;
  /** An effect that the trace does not show did not happen. */
  readonly showsEffects: boolean;
  /** Every required child has voted read-only, so COMMIT alone makes the composite succeed. */
  readonly isReadOnly?: true;
}

/** Returns the same facts with other counts, so that a caller can ask what would be true then. */
export const withAssumedCounts = (facts: CompositeFacts, counts: Partial<Tally>): CompositeFacts => ({
  ...facts,
  tally: { ...facts.tally, ...counts },
});

/** Some children may have lost their reservations without proof in the trace, so both cases must agree. */
export function truthOfReceipt(
  reported: CompositeState,
  facts: CompositeFacts,
  settings: MonitorSettings,
): YesNoOrPerhaps {
  const { cannotPost, openPromises, perhapsLost } = facts.tally;
  const ifKept = truthOfReceiptGivenCounts(reported, facts, settings);
  if (perhapsLost === 0) return ifKept;
  const losses = { cannotPost: cannotPost + perhapsLost, openPromises: openPromises - perhapsLost, perhapsLost: 0 };
  const ifLost = truthOfReceiptGivenCounts(reported, withAssumedCounts(facts, losses), settings);
  return ifLost === ifKept ? ifKept : 'perhaps';
}

/** Takes the counts as certain, and tries each value that the log may hold. */
export function truthOfReceiptGivenCounts(
  reported: CompositeState,
  facts: CompositeFacts,
  settings: MonitorSettings,
): YesNoOrPerhaps {
  const { required, posted, log } = facts.tally;
  /** Under presumed abort, ABORT is never written, so an empty log does not contradict the receipt. */
  if (settings.presumedAbort && reported === 'ABORTED' && logHolds(log, 'COMMIT') !== 'yes')
    return posted === 0 ? 'yes' : 'no';
  /** Only ABORTED can be judged without the list of children, since it needs just the log and the absence of posts. */
  if (required === null && reported !== 'ABORTED') return 'perhaps';
  const [first = 'perhaps', ...rest] = possibleValues(log).map((value) =>
    truthGivenLog(reported, facts, value, settings),
  );
  return rest.every((truth) => truth === first) ? first : 'perhaps';
}

/** Stands for the number of children if the trace has not listed them, so that no count of posts is enough. */
const UNREACHABLE_COUNT = Number.MAX_SAFE_INTEGER;

function truthGivenLog(
  reported: CompositeState,
  facts: CompositeFacts,
  log: LogValue,
  settings: MonitorSettings,
): YesNoOrPerhaps {
  const { tally } = facts;
  const { readings } = settings;
  /** One reading calls every success EFFECTUATED, also that of a mere quorum. */
  const outcome = readings.quorum_outcome === 'effectuated' ? 'EFFECTUATED' : tally.outcome;
  if (facts.isReadOnly === true && log === 'COMMIT' && reported === outcome) return 'yes';
  const real = derivedState({
    required: tally.required ?? UNREACHABLE_COUNT,
    /** So many children must post for the composite to succeed. */
    least: tally.required === null ? UNREACHABLE_COUNT : tally.needed,
    outcome,
    posted: tally.posted,
    prepared: tally.openPromises,
    cannotPost: countThatWillNotPost(tally),
    log,
    compensation: compensationOf(facts, settings),
    /** These two switches say what to call a COMMIT under which no child can post, and whether success needs COMMIT. */
    stalledState: readings.stalled_state,
    effectDef: readings.effect_def,
  });
  return describes(reported, real, facts);
}

/** `covering` means that the reversals suffice to contain the split. */
function compensationOf(facts: CompositeFacts, { readings }: MonitorSettings): StateFacts['compensation'] {
  /** Read literally, the Internet-Draft lets one reversal contain a split, however many children have posted. */
  const isOneReversalEnough = readings.contained === 'existential';
  if (facts.reversed > 0 && (isOneReversalEnough || facts.reversed === facts.tally.posted)) return 'covering';
  if (facts.failed > 0) return 'failed';
  return facts.hasIssuedCompensation ? 'open' : 'none';
}

/** Returns whether a receipt may report `reported` about a composite whose state is `real` (AMB-08). */
function describes(
  reported: CompositeState,
  real: CompositeState,
  { showsEffects, failed }: CompositeFacts,
): YesNoOrPerhaps {
  const isSplit = real === 'COMPENSATING' || real === 'CONTAINED' || real === 'UNKNOWN';
  switch (reported) {
    /** NON_EFFECTIVE says only that the composite has not succeeded (CEF-JOIN-12). */
    case 'NON_EFFECTIVE':
      return real === 'EFFECTUATED' || real === 'QUORUM_MET' || real === 'ATTEMPTED' ? 'no' : 'yes';
    /** COMPENSATING stays true after the compensation has ended, because the coordinator may not know of that end yet. */
    case 'COMPENSATING':
      return isSplit ? 'yes' : 'no';
    case 'CONTAINED':
      if (real === reported) return 'yes';
      return isSplit && !showsEffects && failed === 0 ? 'perhaps' : 'no';
    case 'UNKNOWN':
      if (!isSplit) return 'no';
      if (failed > 0) return 'yes';
      return showsEffects ? 'no' : 'perhaps';
    default:
      return reported === real ? 'yes' : 'no';
  }
}
