/**
 * What observations say about the log. The monitors share this, so that "read COMMIT" means the same everywhere. A CAS
 * that returns a value counts as a read of it; verified log evidence counts as a read (AMB-01).
 */

import type { SwitchValue } from '../model/composite/switches.ts';
import type { Decision, LogValue } from '../model/names.ts';
import type { Observation, ObservationType } from '../model/observation.ts';
import type { Witness } from './property.ts';

export const EVIDENCE_TYPES = ['log.answered', 'certificate.accepted'] as const satisfies readonly ObservationType[];

/** The decision that the observing party now has evidence for, if any. */
export function evidenceOf(observation: Observation): Decision | undefined {
  if ('foreign' in observation && observation.foreign === true) return undefined;
  switch (observation.type) {
    case 'certificate.accepted':
      return observation.value;
    case 'log.answered':
      return observation.value === 'COMMIT' || observation.value === 'ABORT' ? observation.value : undefined;
    default:
      return undefined;
  }
}

/** Whether the log answered, with any value. */
export function logAnswered(observation: Observation): boolean {
  return (
    observation.type === 'certificate.accepted' ||
    (observation.type === 'log.answered' &&
      observation.outcome !== 'unknown' &&
      observation.outcome !== 'refused_no_value')
  );
}

/**
 * What is known of the register at a point of the trace. `MAYBE_*`: a party has invoked that CAS, and it is unknown
 * whether it took effect, so the register holds EMPTY or that value (or, after both attempts, either). `UNSEEN`: the
 * trace has shown nothing of the log yet, so it may be a sink's own trace, and the register may hold anything.
 */
export type KnownLog = 'UNSEEN' | 'EMPTY' | 'MAYBE_COMMIT' | 'MAYBE_ABORT' | 'MAYBE_EITHER' | 'COMMIT' | 'ABORT';

export const KNOWN_LOG_TYPES = ['composite.issued', 'log.invoked', 'log.effective', ...EVIDENCE_TYPES] as const;

/**
 * Which accesses to the log a trace shows. `changes`: only changes of the register, as in a trace made from the log's
 * table. `missed`: an act that needs an access has been seen, but no access yet. If the trace shows one later, that act
 * had none.
 */
export type Accesses = 'unknown' | 'changes' | 'missed' | 'shown';

export function accessesAfter(before: Accesses, observation: Observation, witness: Witness): Accesses {
  if (before === 'shown' || !recordsLog(false, observation, witness)) return before;
  if (witness !== 'recorder') return 'shown';
  switch (observation.type) {
    case 'log.answered':
    case 'certificate.accepted':
      return 'shown';
    case 'log.effective':
      return before === 'missed' ? before : 'changes';
    default:
      return before;
  }
}

/**
 * Like `accessesAfter`, for the children's own accesses. A trace with only a coordinator's accesses may come from its
 * log, and does not show what the children have read.
 */
export function childAccessesAfter(before: Accesses, observation: Observation, witness: Witness): Accesses {
  const isAccess =
    observation.type === 'log.invoked' || (EVIDENCE_TYPES as readonly string[]).includes(observation.type);
  const isOther = witness === 'recorder' && isAccess && observation.role !== 'child';
  return isOther ? before : accessesAfter(before, observation, witness);
}

/** Whether an access that the trace does not show did not happen. */
export const showsAccesses = (accesses: Accesses): boolean => accesses === 'shown';

/** Whether this observation proves that an earlier act happened without the access that it needs. */
export const hasMissed = (before: Accesses, after: Accesses): boolean => before === 'missed' && after === 'shown';

/** The new value after an act for which no access was found. */
export const missing = (accesses: Accesses): Accesses => (showsAccesses(accesses) ? accesses : 'missed');

/**
 * Whether the trace shows the log, so that a value that it does not show was not there. A sink's own trace may omit the
 * log. An engine that issues the composite records every access, and a trace with one access is taken to contain all of
 * them.
 */
export function recordsLog(before: boolean, observation: Observation, witness: Witness): boolean {
  return before || knownLog('UNSEEN', observation, witness) !== 'UNSEEN';
}

export function knownLog(log: KnownLog, observation: Observation, witness: Witness): KnownLog {
  /** The second register of a wrong log is not the state of the composite (M-41). */
  if (observation.type === 'log.effective')
    return observation.register === undefined && observation.value !== 'RETIRED' ? observation.value : log;
  /**
   * An engine that issues the composite records every access to the log. In other traces, the first access shows that
   * they are recorded.
   */
  if (log === 'UNSEEN') {
    const isEngine = witness !== 'recorder' && observation.role === 'engine';
    if (observation.type === 'composite.issued' && isEngine) return 'EMPTY';
    if (observation.type === 'log.invoked' || observation.type === 'log.answered')
      return knownLog('EMPTY', observation, witness);
  }
  const evidence = evidenceOf(observation);
  if (evidence !== undefined) return evidence;
  if (observation.type !== 'log.invoked' || observation.operation !== 'cas' || observation.value === undefined)
    return log;
  /** The harness plays the log of a coordinator under test, and shows every write that takes effect. */
  if (witness === 'harness' && observation.role === 'coordinator') return log;
  switch (log) {
    case 'UNSEEN':
    case 'EMPTY':
      return observation.value === 'COMMIT' ? 'MAYBE_COMMIT' : 'MAYBE_ABORT';
    case 'MAYBE_COMMIT':
      return observation.value === 'ABORT' ? 'MAYBE_EITHER' : log;
    case 'MAYBE_ABORT':
      return observation.value === 'COMMIT' ? 'MAYBE_EITHER' : log;
    case 'MAYBE_EITHER':
    case 'COMMIT':
    case 'ABORT':
      return log;
  }
}

/** Whether the register may hold this decision now. */
export function mayHold(log: KnownLog, decision: Decision): 'yes' | 'no' | 'perhaps' {
  if (log === decision) return 'yes';
  return possibleValues(log).includes(decision) ? 'perhaps' : 'no';
}

/** Every value that the register may hold now. */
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

/** CEF-OPS-03: an operator's label for an act by hand, which is allowed only for composites without a log. */
export const isUnproven = (value: string): boolean => value === 'post, unproven' || value === 'release, unproven';

/**
 * Whether an operator acts by hand and is allowed to. The protocol claims nothing after that, because a person has
 * decided.
 */
export const isByHand = (observation: Observation, profile: SwitchValue<'profile'>): boolean =>
  profile === 'mitigation_nocdl' && observation.type === 'operator.act' && isUnproven(observation.value);
