/**
 * This file translates a simulated run of one composite for the model checker, which then looks for the same path in its own
 * state space. It returns the act, the smallest bounds that allow the run's faults, and the observations that must be matched.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { Role } from '../../../../model/names.ts';
import type { Observation } from '../../../../model/observation.ts';
import type { Act } from '../../../composite/act.ts';
import { SECOND_COORDINATOR_NAME } from '../../../composite/engine-observation-ids.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

/** A trace does not show how many of a coordinator's acts were rogue, so it gets this budget. */
const ROGUE_ACTS = 4;

/** Only the simulator makes these observations in this form, so they are removed from the trace. */
const NOT_EXPLORED: ReadonlySet<Observation['type']> = new Set([
  'composite.issued',
  'bound.passed',
  'fault',
  'log.down',
  'log.up',
  'run.ended',
]);
/** These observations show that a sink has refused something, or that somebody has attacked it by changing its effect or by trying to undo that effect. */
const REFUSALS: ReadonlySet<Observation['type']> = new Set(['rejected', 'prepare.failed', 'compensation.answered']);
const ATTACKS: ReadonlySet<Observation['type']> = new Set(['effect.changed', 'undo.refused', 'compensation.posted']);

/** With these outcomes, the caller does not know what the log holds. */
const LOST_ANSWERS: ReadonlySet<string> = new Set(['unknown', 'refused_no_value']);

interface SimulatedRun {
  readonly act: Act;
  readonly bounds: CompositeBounds;
  readonly trace: readonly Observation[];
}

export function simulatedRunForModelChecker(
  draft: Draft,
  act: Act,
  scenario: CompositeScenario,
  trace: readonly Observation[],
): SimulatedRun {
  const explored = trace.filter(({ type }) => !NOT_EXPLORED.has(type));
  return { act: asIssued(act, trace), bounds: boundsOf(draft, explored, scenario), trace: explored };
}

/** Returns the act as the run has issued it, since a scenario can make the last child optional. */
function asIssued(act: Act, trace: readonly Observation[]): Act {
  const issued = trace.find((each) => each.type === 'composite.issued');
  if (issued === undefined) return act;
  const children = act.children.map((child, index) => ({
    ...child,
    required: issued.children[index]?.required === true,
  }));
  return { ...act, joinRule: issued.joinRule, children };
}

/** Allows each fault as often as the trace shows it. Larger budgets would only add states. */
function boundsOf(draft: Draft, trace: readonly Observation[], { logAccess }: CompositeScenario): CompositeBounds {
  const count = (is: (each: Observation) => boolean) => trace.filter(is).length;
  const happened = (type: Observation['type']) => count((each) => each.type === type);
  const crashes = (role: Role) => count((each) => each.type === 'crashed' && each.role === role);
  const hasLostAnswer = trace.some((each) => each.type === 'log.answered' && LOST_ANSWERS.has(each.outcome));
  const isRefused = trace.some(({ type }) => REFUSALS.has(type));
  const promised = new Set(trace.filter(({ type }) => type === 'prepared').map(({ party }) => party));
  return {
    ...FAULT_FREE,
    // The simulator's `atomic` access has its effect one step after the request, which the model checker calls `late`.
    logAccess: logAccess === 'split' ? 'split' : 'late',
    coordinatorCrashes: crashes('coordinator'),
    childCrashes: crashes('child'),
    unreachable: hasLostAnswer,
    lostReplies: hasLostAnswer ? 'all' : 'none',
    refusedWithoutValue: hasLostAnswer,
    refusals: isRefused,
    storeDown: isRefused,
    atOnce: trace.some(({ type, party }) => type === 'posted' && !promised.has(party)),
    secondCoordinator: trace.some(({ party }) => party === SECOND_COORDINATOR_NAME),
    revocations: happened('revoked'),
    stops: happened('stopped'),
    operatorActs: happened('operator.act'),
    // Any write of ABORT by a child may have come before its timer, so each one adds to this budget.
    impatience: count((each) => each.type === 'log.invoked' && each.role === 'child' && each.value === 'ABORT'),
    attacks: count(
      (each) => (each.type === 'prepare.received' && each.presented !== undefined) || ATTACKS.has(each.type),
    ),
    rogueActs: draft.rules.coordinator === 'rogue' ? ROGUE_ACTS : 0,
    logRestarts: crashes('log'),
    // The value of the log becomes RETIRED when its decision is collected.
    logCollections: count((each) => each.type === 'log.effective' && each.value === 'RETIRED'),
  };
}
