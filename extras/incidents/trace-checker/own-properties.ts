/**
 * A draft's own properties, judged on a recorded trace. They speak of states, and a trace shows only those of the children
 * and of the log; a property that asks for more is not judged, unless one of our engines has written its violation down.
 */

import { placeOfKey } from '../../../model/machine/statechart.ts';
import { childOf, type Observation } from '../../../model/observation.ts';
import type { Claim, Condition, PartyView, World } from '../../../model/system/model.ts';
import { evidenceOf } from '../../../properties/composite/evidence.ts';
import { defineProperty, type Property } from '../../../properties/property.ts';
import { anyOf } from '../../own-models/system/state-view.ts';

/** The states that a trace shows, each with its tags. */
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

interface Seen {
  /** In the order of `composite.issued`; null before that line. */
  readonly children: readonly { readonly name: string; readonly state: string; readonly isUp: boolean }[] | null;
  /** Null as long as a trace that may omit lines has not shown it. */
  readonly log: string | null;
  /** Of a `leadsTo`: its first condition has held, and its second not since. */
  readonly isOwed: boolean;
}

/** Thrown through a property that asks for what a trace does not show. */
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

function after(seen: Seen, observation: Observation): Seen {
  const { type, role } = observation;
  if (type === 'composite.issued' && seen.children === null)
    return {
      ...seen,
      children: observation.children.map(({ child }) => ({ name: child, state: 'NEVER_PREPARED', isUp: true })),
    };
  const isChanged = type === 'log.effective' && observation.register === undefined && observation.value !== 'RETIRED';
  const log = isChanged ? observation.value : (evidenceOf(observation) ?? seen.log);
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
      const place = placeOfKey(JSON.stringify([wanted]));
      return place in states ? `${name}.`.startsWith(`${place}.`) : notShown(`the state ${place}`);
    }),
  };
}

/** The answer of a condition, or what it has asked for in vain. An unseen log is taken for empty. */
function answerOf(condition: Condition, { children, log }: Seen): boolean | string {
  const shown: World = {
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

export function ownProperty(claim: Claim): Property {
  const { id, rule, kind } = claim;
  return defineProperty<Seen, null>({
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
      whole: { children: null, log: isComplete ? 'EMPTY' : null, isOwed: false },
      child: null,
      step(before, child, observation) {
        const whole = after(before, observation);
        if (observation.type === 'stepped') return { whole, child, violated: observation.violates === id };
        if (whole.children === null)
          return { whole, child, unjudged: true, lacks: '"composite.issued": the list of children' };
        const holds = answerOf(claim.holds, whole);
        const arises = claim.kind === 'leadsTo' && (before.isOwed || answerOf(claim.from, whole));
        const lacks = [kind === 'always' || arises !== false ? holds : false, arises].find(
          (each) => typeof each === 'string',
        );
        const isLogUnseen = lacks === 'what the log held' && kind === 'leadsTo';
        if (lacks !== undefined && !isLogUnseen)
          return { whole, child, unjudged: true, lacks: `${lacks}, which the trace does not show` };
        if (kind !== 'leadsTo')
          return { whole, child, exercised: holds === true, violated: kind === 'always' && holds === false };
        const isOwed = arises === true && holds !== true;
        const hasEnded = observation.type === 'run.ended' && observation.quiet;
        const isExcused = hasEnded && observation.coordinator === 'gone';
        const violated = isOwed && hasEnded && !isExcused && !isLogUnseen;
        return { whole: { ...whole, isOwed: isOwed && !isExcused }, child, exercised: arises === true, violated };
      },
      doubt: ({ isOwed }) => (isOwed ? `the lines after which ${id} is met, or "run.ended"` : undefined),
    }),
    counterpart: (_, earlier) =>
      earlier.type === 'posted' || earlier.type === 'released' || earlier.type === 'log.effective',
  });
}
