// This file states the claims, and what must be remembered of a run to check them. `steps.ts` calls the `note…` functions during a step.
// They change the step's memories in place, and add violated claims to `step.violated`. See "The claims" in docs/reference/tables.md.
import type { DecisionValue, TypedRecord } from './tables.ts';

export type SafetyClaim = 'T1' | 'NoSplit' | 'NO-TIMEOUT-RELEASE';
/** `unable`: the child can never post. `lost`: it has dropped a reservation or denied its promise. `read only`: it has nothing to post. */
type Phase = 'fresh' | 'refused' | 'promised' | 'read only' | 'posted' | 'unable' | 'lost';

/** The monitors remember this of the composite. */
export interface SharedMemory {
  decision: DecisionValue | null;
  someChildPosted: boolean;
}

/** The monitors remember this of each required child. */
export interface ChildMemory {
  phase: Phase;
  everPromised: boolean;
  /** An open promise is `timed out` once a timer has fired, and permanently `excused` once the child has learned ABORT. */
  promise: 'none' | 'open' | 'timed out' | 'excused';
}

/** This is a step in progress, as the monitors see and change it. Only a required child has a memory. */
interface Watched {
  readonly party: { readonly memory: ChildMemory | null };
  readonly store: SharedMemory;
  readonly violated: SafetyClaim[];
}

/** `dropped`: a reservation has ended without a post. `tombstone`: the child has learned the decision unprepared, and will never prepare. */
export function isAboutPhase({ type }: TypedRecord): boolean {
  const types = ['posted', 'dropped', 'cannot.post', 'prepared', 'rejected', 'tombstone', 'reserved', 'child.receipt'];
  return types.includes(type);
}

/** An observation for which this is false has no effect on any monitor. */
export function isWatched(observation: TypedRecord): boolean {
  return isAboutPhase(observation) || ['certificate.accepted', 'log.effective'].includes(observation.type);
}

/** Whether the child acts or answers as if it had no promise, for example by reserving again. */
function isDenial({ type, handleUsable, state }: TypedRecord): boolean {
  if (type === 'rejected') return handleUsable === false;
  if (type === 'child.receipt') return state === 'NEVER_PREPARED' || state === 'REJECTED' || state === 'RELEASED';
  return type === 'reserved' || type === 'tombstone';
}

function nextPhase(phase: Phase, observation: TypedRecord): Phase {
  const { type } = observation;
  if (type === 'posted') return 'posted';
  if (phase === 'posted' || phase === 'read only') return phase;
  if (type === 'dropped' || phase === 'lost') return 'lost';
  if (type === 'cannot.post') return 'unable';
  if (phase === 'promised' && isDenial(observation)) return 'lost';
  if (phase !== 'fresh' && phase !== 'refused') return phase;
  if (type === 'prepared') return observation.readOnly === true ? 'read only' : 'promised';
  if (type === 'rejected') return 'refused';
  return type === 'tombstone' ? 'unable' : phase;
}

/** Returns the claims that are violated at this moment, as far as the shared memory and one child show. */
export function violations(shared: SharedMemory, child: ChildMemory | null): SafetyClaim[] {
  if (!shared.someChildPosted) return [];
  if (child?.phase === 'lost') return ['T1', 'NoSplit'];
  const isSplit = shared.decision !== 'COMMIT' || child?.phase === 'refused' || child?.phase === 'unable';
  return isSplit ? ['NoSplit'] : [];
}

/** A state is closed if and only if this holds for each required child. */
export function isClosed({ decision }: SharedMemory, { phase }: ChildMemory): boolean {
  if (decision === 'COMMIT') return phase === 'posted' || phase === 'read only';
  return decision === 'ABORT' && phase !== 'posted' && phase !== 'promised';
}

export function noteDecision(step: Watched, value: DecisionValue): void {
  step.store.decision = value;
  step.violated.push(...violations(step.store, step.party.memory));
}

/** The party learns the decision: from the log's reply, or from a certificate, which is the log's signed answer inside a message. */
export function noteLearning(step: Watched, value: DecisionValue): void {
  const { memory } = step.party;
  if (memory && memory.promise !== 'none' && value === 'ABORT') memory.promise = 'excused';
  noteDecision(step, value);
}

export function noteTimeout({ party: { memory } }: Watched): void {
  if (memory?.promise === 'open') memory.promise = 'timed out';
}

/** Notes an observation of the party whose step it is. */
export function noteObservation(step: Watched, observation: TypedRecord): void {
  const { type, value } = observation;
  if (type === 'certificate.accepted' && (value === 'COMMIT' || value === 'ABORT')) noteLearning(step, value);
  const { memory } = step.party;
  if (!memory) return;

  const breaksPromise = type === 'dropped' || isDenial(observation);
  if (breaksPromise && memory.promise === 'timed out') step.violated.push('NO-TIMEOUT-RELEASE');
  if (breaksPromise || type === 'posted' || type === 'cannot.post') memory.promise = 'none';
  if (type === 'prepared' && observation.readOnly !== true && memory.promise === 'none') memory.promise = 'open';

  // A child leaves the phase `lost` only by posting. With that case reported here, Theorem 1 needs no
  // memory of children that were lost in the past.
  if (type === 'posted' && memory.phase === 'lost') step.violated.push('T1');
  memory.phase = nextPhase(memory.phase, observation);
  if (memory.phase === 'promised') memory.everPromised = true;
  if (memory.phase === 'posted') step.store.someChildPosted = true;
  step.violated.push(...violations(step.store, memory));
}
