/**
 * Tracks which values the composite's register may hold. A trace does not always show the moment at which a CAS takes
 * effect, so a monitor may know only a set of possible values.
 */
import type { Decision, LogValue } from '../../model/names.ts';
import type { Observation } from '../../model/observation.ts';
import type { TraceSource } from '../property.ts';
import { decisionProvenBy, isOfSecondRegister, LOG_ANSWER_OBSERVATIONS } from './evidence.ts';

export type KnownLog =
  /** The trace has shown nothing of the log yet. It may omit the log altogether, so any value is possible. */
  | 'UNSEEN'
  | 'EMPTY'
  /** A party has sent a CAS of that value (or parties have sent both), and the trace has not shown the result. */
  | 'MAYBE_COMMIT'
  | 'MAYBE_ABORT'
  | 'MAYBE_EITHER'
  | 'COMMIT'
  | 'ABORT';

/** A question about a trace has the answer `perhaps` if the trace allows both `yes` and `no`. */
export type YesNoOrPerhaps = 'yes' | 'no' | 'perhaps';

/** `knownLogAfter` reads these observations. */
export const KNOWN_LOG_OBSERVATIONS = [
  'composite.issued',
  'log.invoked',
  'log.effective',
  ...LOG_ANSWER_OBSERVATIONS,
] as const;

export function knownLogAfter(log: KnownLog, observation: Observation, traceSource: TraceSource): KnownLog {
  if (observation.type === 'log.effective')
    return isOfSecondRegister(observation) || observation.value === 'RETIRED' ? log : observation.value;
  if (log === 'UNSEEN') {
    /** If one of our engines issues the composite, the log starts empty, and the trace has every access to it. */
    const isOfEngine = traceSource !== 'recorder' && observation.role === 'engine';
    if (observation.type === 'composite.issued' && isOfEngine) return 'EMPTY';
    /** Any other trace that shows one access is taken to show all of them, so the log was empty until now. */
    if (observation.type === 'log.invoked' || observation.type === 'log.answered')
      return knownLogAfter('EMPTY', observation, traceSource);
  }
  const evidence = decisionProvenBy(observation);
  if (evidence !== undefined) return evidence;
  if (observation.type !== 'log.invoked' || observation.operation !== 'cas' || observation.value === undefined)
    return log;
  /** The harness runs the log of a coordinator under test, and will show this CAS if it takes effect. */
  if (traceSource === 'harness' && observation.role === 'coordinator') return log;
  return withCasInFlight(log, observation.value);
}

function withCasInFlight(log: KnownLog, value: Decision): KnownLog {
  switch (log) {
    case 'UNSEEN':
    case 'EMPTY':
      return value === 'COMMIT' ? 'MAYBE_COMMIT' : 'MAYBE_ABORT';
    case 'MAYBE_COMMIT':
      return value === 'ABORT' ? 'MAYBE_EITHER' : log;
    case 'MAYBE_ABORT':
      return value === 'COMMIT' ? 'MAYBE_EITHER' : log;
    case 'MAYBE_EITHER':
    case 'COMMIT':
    case 'ABORT':
      return log;
  }
}

/** Returns whether this observation proves that the trace covers the log, and so omits none of its values. */
export const provesTraceCoversLog = (observation: Observation, traceSource: TraceSource): boolean =>
  knownLogAfter('UNSEEN', observation, traceSource) !== 'UNSEEN';

/** Returns whether the register holds this decision now. */
export function logHolds(log: KnownLog, decision: Decision): YesNoOrPerhaps {
  if (log === decision) return 'yes';
  return possibleValues(log).includes(decision) ? 'perhaps' : 'no';
}

/** Returns every value that the register may hold now. */
export function possibleValues(log: KnownLog): readonly LogValue[] {
  switch (log) {
    case 'EMPTY':
    case 'COMMIT':
    case 'ABORT':
      return [log];
    case 'MAYBE_COMMIT':
      return ['EMPTY', 'COMMIT'];
    case 'MAYBE_ABORT':
      return ['EMPTY', 'ABORT'];
    case 'MAYBE_EITHER':
    case 'UNSEEN':
      return ['EMPTY', 'COMMIT', 'ABORT'];
  }
}
