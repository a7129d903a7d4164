/**
 * A partial step is a step while it is being computed: the global state and the one local state that it works on, and
 * all that it has recorded so far. It is immutable, since a step can branch. Each function here returns a changed copy.
 *
 * The copies list every field instead of using a spread. That gives them all one shape, which is several times faster.
 */

import type { RoleStep } from '../../../model/composite/called-roles.ts';
import type { MachineTable } from '../../../model/machine/table.ts';
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { MachineRole } from '../assembly.ts';
import { headOfParty, type ObservedParty, type RecordedObservation } from '../observer.ts';
import type { CompositeState, GlobalState, HeadState, LocalState } from '../state/state.ts';
import type { FollowUp } from './follow-ups.ts';
import { type Guard, NO_GUARD } from './guard.ts';
import { NO_ANSWER, NO_OUTCOME_FAULT, type OutcomeFaults } from './outcome-faults.ts';
import { type TransitionId, transitionId } from './transition-id.ts';

export interface PartialStep {
  readonly global: GlobalState;
  /** The local state of the child that the step is about. A step that is about no child ignores it. */
  readonly local: LocalState;
  /** The composite whose party is reacting now. */
  readonly composite: number;
  /** What must still be applied to all children, in this order. */
  readonly followUps: readonly FollowUp[];
  /** The step is enabled only in the states where this guard holds. */
  readonly guard: Guard;
  /** What the monitors have found in the observations so far. */
  readonly exercised: PropertySet;
  readonly violated: PropertySet;
  readonly unjudged: PropertySet;
  /** The number of registry steps from the beginning of this step to its first violation. */
  readonly lengthToViolation: number;
  readonly observations: readonly RecordedObservation[];
  readonly transitions: readonly TransitionId[];
  readonly outcomeFaults: OutcomeFaults;
}

export const beginStep = (global: GlobalState, local: LocalState, composite: number): PartialStep => ({
  global,
  local,
  composite,
  followUps: [],
  guard: NO_GUARD,
  exercised: NO_PROPERTIES,
  violated: NO_PROPERTIES,
  unjudged: NO_PROPERTIES,
  lengthToViolation: 0,
  observations: [],
  transitions: [],
  outcomeFaults: NO_OUTCOME_FAULT,
});

export const withStepFields = (step: PartialStep, change: Partial<PartialStep>): PartialStep => ({
  global: change.global ?? step.global,
  local: change.local ?? step.local,
  composite: change.composite ?? step.composite,
  followUps: change.followUps ?? step.followUps,
  guard: change.guard ?? step.guard,
  exercised: change.exercised ?? step.exercised,
  violated: change.violated ?? step.violated,
  unjudged: change.unjudged ?? step.unjudged,
  lengthToViolation: change.lengthToViolation ?? step.lengthToViolation,
  observations: change.observations ?? step.observations,
  transitions: change.transitions ?? step.transitions,
  outcomeFaults: change.outcomeFaults ?? step.outcomeFaults,
});

/** This is a faster `withStepFields` for the most frequent change. */
const withStates = (step: PartialStep, global: GlobalState, local: LocalState): PartialStep => ({
  global,
  local,
  composite: step.composite,
  followUps: step.followUps,
  guard: step.guard,
  exercised: step.exercised,
  violated: step.violated,
  unjudged: step.unjudged,
  lengthToViolation: step.lengthToViolation,
  observations: step.observations,
  transitions: step.transitions,
  outcomeFaults: step.outcomeFaults,
});

export const withLocal = (step: PartialStep, change: Partial<Omit<LocalState, 'kind'>>): PartialStep =>
  withStates(step, step.global, {
    kind: step.local.kind,
    legs: change.legs ?? step.local.legs,
    child: change.child ?? step.local.child,
    toChild: change.toChild ?? step.local.toChild,
    toLeg: change.toLeg ?? step.local.toLeg,
    timers: change.timers ?? step.local.timers,
    pending: change.pending ?? step.local.pending,
    down: change.down ?? step.local.down,
    revoked: change.revoked ?? step.local.revoked,
    memory: change.memory ?? step.local.memory,
  });

export function withGlobal(step: PartialStep, change: Partial<GlobalState>): PartialStep {
  const global: GlobalState = {
    heads: change.heads ?? step.global.heads,
    composites: change.composites ?? step.global.composites,
    operator: change.operator ?? step.global.operator,
    orphanedWrites: change.orphanedWrites ?? step.global.orphanedWrites,
    budgetsUsed: change.budgetsUsed ?? step.global.budgetsUsed,
    logDown: change.logDown ?? step.global.logDown,
    roles: change.roles ?? step.global.roles,
    history: change.history ?? step.global.history,
  };
  return withStates(step, global, step.local);
}

export function headStateOf({ global }: PartialStep, head: number): HeadState {
  const headState = global.heads[head];
  if (headState === undefined) throw new RangeError(`no head ${head}`);
  return headState;
}

export function withHead(step: PartialStep, head: number, change: Partial<HeadState>): PartialStep {
  const old = headStateOf(step, head);
  const { state = old.state, timers = old.timers, pending = old.pending } = change;
  const { down = old.down, started = old.started } = change;
  const isSame = state === old.state && timers === old.timers && pending === old.pending;
  if (isSame && down === old.down && started === old.started) return step;
  return withGlobal(step, { heads: step.global.heads.with(head, { state, timers, pending, down, started }) });
}

/** Changes a field that both a head and a child have. The operator has none of these fields. */
export function withParty(
  step: PartialStep,
  party: ObservedParty,
  change: Partial<Pick<HeadState & LocalState, 'timers' | 'pending' | 'down'>>,
): PartialStep {
  if (party === 'operator') return step;
  return party === 'child' ? withLocal(step, change) : withHead(step, headOfParty(party), change);
}

/** Makes this composite the current one. */
export const withCurrentComposite = (step: PartialStep, composite: number): PartialStep =>
  step.composite === composite ? step : withStepFields(step, { composite });

/** Returns the state of the current composite. */
export function compositeStateOf({ global, composite }: PartialStep): CompositeState {
  const compositeState = global.composites[composite];
  if (compositeState === undefined) throw new RangeError(`no composite ${composite}`);
  return compositeState;
}

/** Changes the state of the current composite. */
export function withCompositeState(step: PartialStep, change: Partial<CompositeState>): PartialStep {
  const old = compositeStateOf(step);
  const { log = old.log, revoked = old.revoked, memory = old.memory } = change;
  if (log === old.log && revoked === old.revoked && memory === old.memory) return step;
  return withGlobal(step, { composites: step.global.composites.with(step.composite, { log, revoked, memory }) });
}

/**
 * Applies a step of the further parties that a draft file adds, whose joint state is `roles`. A call that such a party has missed is a fault,
 * like an access that the log has not answered.
 */
export const withStepOfAddedRoles = (step: PartialStep, { roles, missesCall }: RoleStep): PartialStep =>
  withStepFields(withGlobal(step, { roles }), {
    outcomeFaults: step.outcomeFaults | (missesCall ? NO_ANSWER : NO_OUTCOME_FAULT),
  });

export const withOutcomeFault = (step: PartialStep, fault: OutcomeFaults): PartialStep =>
  withStepFields(step, { outcomeFaults: step.outcomeFaults | fault });

export const withFollowUp = (step: PartialStep, followUp: FollowUp): PartialStep =>
  withStepFields(step, { followUps: [...step.followUps, followUp] });

/** Records that a machine has taken this row of its table. A row in which the machine ignores the event is no transition. */
export function withTransition(step: PartialStep, role: MachineRole, table: MachineTable, row: number): PartialStep {
  if (table.ignored[row] === 1) return step;
  return withStepFields(step, { transitions: [...step.transitions, transitionId(role, row)] });
}
