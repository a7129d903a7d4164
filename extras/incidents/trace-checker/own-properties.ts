/**
 * A user's draft may add properties of its own, which are conditions on the states of the parties. `ownProperty` turns one into a monitor
 * for a recorded trace. Such a condition must hold `always` or `sometimes`, or one condition `leadsTo` another.
 *
 * A trace shows only the states of the children and of the log, which this file rebuilds from the observations. A condition that asks for
 * anything else leaves the property unjudged, unless one of our engines has written the violation into the trace (`stepped`).
 *
 * A monitor's `step` gets its state, its state for the line's child (always null here) and the line, and returns both states with its
 * findings. In `run.ended`, `quiet` says that nothing was under way any more. `decisionProvenBy` returns the decision that a line proves to its
 * party.
 */

import { dottedPathOfStateKey } from '../../../model/machine/statechart.ts';
import { childOf, type Observation } from '../../../model/observation.ts';
import { anyOf } from '../../../model/system/compiler/state-view.ts';
import type { GlobalStateView, ModelProperty, PartyView, StateCondition } from '../../../model/system/model.ts';
import { decisionProvenBy } from '../../../properties/composite/evidence.ts';
import { defineProperty, type Property } from '../../../properties/property.ts';

/** A trace can show these states of a child. Each has the tags that a condition may ask for. */
const CHILD_STATES: Readonly<Record<string, readonly string[]>> = {
  NEVER_PREPARED: [],
  PREPARED: ['promised'],
  'PREPARED.HOLD': ['promised', 'in_hold'],
  POSTING: ['promised'],
  EFFECTUATED: ['promised'],
  RELEASED: [],
  REJECTED: [],
  CANNOT_POST: [],
  READ_ONLY: ['nothing_to_post'],
};
const LOG_STATES: typeof CHILD_STATES = { EMPTY: [], COMMIT: ['committed'], ABORT: [] };

interface ShownStates {
  /** The children are in the order of `composite.issued`. The list is null before that line. */
  readonly children: readonly { readonly name: string; readonly state: string; readonly isUp: boolean }[] | null;
  /** The log's value is null as long as a trace that may omit lines has not shown it. */
  readonly log: string | null;
  /** The first condition of a `leadsTo` has held, and its second condition has not held since. */
  readonly isPending: boolean;
}

/** This is thrown through the user's condition when that asks for something that a trace does not show. */
class NotShown extends Error {}

function stateAfter(state: string, observation: Observation): string {
  const isPromised = state.startsWith('PREPARED');
  switch (observation.type) {
    case 'prepared':
      return observation.repeat === true || isPromised || state === 'EFFECTUATED'
        ? state
        : observation.readOnly === true
          ? 'READ_ONLY'
          : 'PREPARED';
    case 'held':
      return isPromised ? 'PREPARED.HOLD' : state;
    case 'hold.left':
    case 'crashed':
      return isPromised ? 'PREPARED' : state;
    case 'posting':
      return 'POSTING';
    case 'posted':
      return 'EFFECTUATED';
    case 'released':
      return 'RELEASED';
    case 'cannot.post':
      return 'CANNOT_POST';
    case 'tombstone':
      return 'REJECTED';
    case 'rejected':
      return !observation.handleUsable && (isPromised || state === 'NEVER_PREPARED') ? 'REJECTED' : state;
    default:
      return state;
  }
}

function statesAfter(seen: ShownStates, observation: Observation): ShownStates {
  const { type, role } = observation;
  if (type === 'composite.issued' && seen.children === null)
    return {
      ...seen,
      children: observation.children.map(({ child }) => ({ name: child, state: 'NEVER_PREPARED', isUp: true })),
    };
  const isChanged = type === 'log.effective' && observation.register === undefined && observation.value !== 'RETIRED';
  const log = isChanged ? observation.value : (decisionProvenBy(observation) ?? seen.log);
  const isUp = (was: boolean) =>
    role === 'child' && type === 'crashed' ? false : role === 'child' && type === 'restarted' ? true : was;
  const children = seen.children?.map((each) =>
    each.name === childOf(observation)
      ? { ...each, state: stateAfter(each.state, observation), isUp: isUp(each.isUp) }
      : each,
  );
  return { ...seen, log, children: children ?? null };
}

function viewOf(id: string, name: string, isUp: boolean, states: typeof CHILD_STATES): PartyView {
  const notShown = (what: string): never => {
    throw new NotShown(`${what} of ${id}`);
  };
  const [outer = '', inner] = name.split('.');
  const value = inner === undefined ? name : { [outer]: inner };
  return {
    id,
    name,
    isUp,
    value,
    context: new Proxy({}, { get: () => notShown('the context') }),
    hasTag: anyOf('hasTag', (tag: string) =>
      Object.values(states).flat().includes(tag) ? states[name]?.includes(tag) === true : notShown(`the tag "${tag}"`),
    ),
    matches: anyOf('matches', (wanted: unknown) => {
      const place = dottedPathOfStateKey(JSON.stringify([wanted]));
      return place in states ? `${name}.`.startsWith(`${place}.`) : notShown(`the state ${place}`);
    }),
  };
}

/**
 * Returns the condition's result, or a string that names what it needs and the trace does not show. A log that was not shown counts as
 * empty, but a false result that has read such a log is not trusted.
 */
function evaluate(condition: StateCondition, { children, log }: ShownStates): boolean | string {
  const shown: GlobalStateView = {
    child: (children ?? []).map(({ state, isUp }, place) => viewOf(`child ${place + 1}`, state, isUp, CHILD_STATES)),
    log: [viewOf('log', log ?? 'EMPTY', true, LOG_STATES)],
  };
  let readsLog = false;
  const world = new Proxy(shown, {
    get: (roles, role) => {
      readsLog ||= role === 'log';
      if (role in roles) return roles[role as string];
      throw new NotShown(`the state of the ${String(role)}`);
    },
  });
  try {
    return condition(world) || (readsLog && log === null && 'what the log held');
  } catch (error) {
    if (error instanceof NotShown) return error.message;
    throw error;
  }
}

export function ownProperty(claim: ModelProperty): Property {
  const { id, rule, kind } = claim;
  return defineProperty<ShownStates, null>({
    id,
    rule,
    clauses: [],
    assumptions: kind === 'leadsTo' ? ['A4', 'A5', 'A6'] : [],
    kind: kind === 'leadsTo' ? 'liveness' : 'safety',
    scope: 'listed',
    exercisedWhen: { always: 'a composite is issued', sometimes: 'it holds', leadsTo: 'its first condition holds' }[
      kind
    ],
    observes: [
      ...(['composite.issued', 'prepared', 'rejected', 'tombstone', 'held', 'hold.left', 'posting', 'posted'] as const),
      ...(['released', 'cannot.post', 'crashed', 'restarted', 'log.effective', 'log.answered'] as const),
      ...(['certificate.accepted', 'run.ended', 'stepped'] as const),
    ],
    monitor: ({ isComplete }) => ({
      whole: { children: null, log: isComplete ? 'EMPTY' : null, isPending: false },
      child: null,
      step(before, child, observation) {
        const whole = statesAfter(before, observation);
        if (observation.type === 'stepped') return { whole, child, violated: observation.violates === id };
        if (whole.children === null)
          return { whole, child, unjudged: true, lacks: '"composite.issued": the list of children' };
        const holds = evaluate(claim.holds, whole);
        const isTriggered = claim.kind === 'leadsTo' && (before.isPending || evaluate(claim.from, whole));
        const lacks = [kind === 'always' || isTriggered !== false ? holds : false, isTriggered].find(
          (each) => typeof each === 'string',
        );
        const isLogUnseen = lacks === 'what the log held' && kind === 'leadsTo';
        if (lacks !== undefined && !isLogUnseen)
          return { whole, child, unjudged: true, lacks: `${lacks}, which the trace does not show` };
        if (kind !== 'leadsTo')
          return { whole, child, exercised: holds === true, violated: kind === 'always' && holds === false };
        const isPending = isTriggered === true && holds !== true;
        const hasEnded = observation.type === 'run.ended' && observation.quiet;
        const isExcused = hasEnded && observation.coordinator === 'gone';
        const violated = isPending && hasEnded && !isExcused && !isLogUnseen;
        return {
          whole: { ...whole, isPending: isPending && !isExcused },
          child,
          exercised: isTriggered === true,
          violated,
        };
      },
      doubt: ({ isPending }) => (isPending ? `the lines after which ${id} is met, or "run.ended"` : undefined),
    }),
    counterpart: (_, earlier) =>
      earlier.type === 'posted' || earlier.type === 'released' || earlier.type === 'log.effective',
  });
}
