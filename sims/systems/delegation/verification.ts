/** Every schedule of a delegated task up to a bound, judged by every property; in the words of any exploration. */
import type { DelegationDraft } from '../../../model/delegation/draft.ts';
import { DELEGATION_PROPERTIES, property } from '../../../properties/registry.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import type { ClosureScope } from '../../explorer/closure.ts';
import { type Closure, closingOf, closureWords, decisive, openEnds } from '../../explorer/closure.ts';
import { type Way, wayOf } from '../../explorer/counterexample.ts';
import { coverageOf } from '../../explorer/coverage.ts';
import { BOUNDLESS, type Explored, type Progress, type SearchOptions } from '../../explorer/explored.ts';
import { Rows } from '../../explorer/rows.ts';
import { exploring } from '../../explorer/search.ts';
import { boundedBecause, counting, failureOf, type Verified } from '../../explorer/verified.ts';
import { delegationAssembly } from './assembly.ts';
import { type DelegationBounds, namedDelegationBounds } from './bounds.ts';
import { canComeUpIn } from './can-come-up.ts';
import type { Delegation } from './delegation.ts';
import { DelegationSystem } from './system.ts';

export interface DelegationVerificationOptions {
  readonly mostStates: number;
  /** Bytes. */
  readonly mostBytes: number;
  /** Where it is judged that every obligation ends: with one kind of mishap at a time, within the same bounds, or nowhere. */
  readonly closure: ClosureScope['kind'];
}

export const SAFETY = DELEGATION_PROPERTIES.filter(({ kind }) => kind === 'safety');
/** Whether everything ends; what GATE-ASK and GATE-ANSWER ask of one party is a part of it. */
export const LIVENESS = DELEGATION_PROPERTIES.filter(({ id }) => id === 'GATE-CLOSE');
const REDUCTIONS = { deadMessages: true };
const MOST_GRAPH_STATES = 400_000;
/** Everybody comes back, every message that is sent often enough arrives, and escalations are answered. */
const FAIR = { A5: true, A6: true, A7: true };

const nameOf = (): string => 'the record';

/** In slices; who sends `true` back interrupts it and gets what was found so far. */
export function* verifyingDelegation(
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
  options: DelegationVerificationOptions,
): Generator<Progress, Verified, boolean | undefined> {
  const rows = new Rows(delegationAssembly(draft, delegation, bounds, SAFETY), REDUCTIONS);
  const search = { ...BOUNDLESS, mostStates: options.mostStates, mostBytes: options.mostBytes };
  const explored = yield* exploring(rows, search);
  const fallen = explored.ended === 'interrupted' ? [] : explored.violated.map(({ id }) => id);
  const ways = yield* shortestDelegationWays(draft, delegation, bounds, fallen, search);
  const closed =
    explored.ended === 'interrupted' ? undefined : yield* closureOf(draft, delegation, bounds, options.closure);
  const subject = { delegation, bounds };
  const system = { ...new DelegationSystem(draft), ...draft };
  const found = [
    ...ways.map(([id, way]) => failureOf(system, subject, property(id), way, [])),
    ...(closed === undefined
      ? []
      : openEnds(closed.closure).map(([way, seen]) =>
          failureOf(system, { delegation, bounds: closed.bounds }, property('GATE-CLOSE'), way, seen),
        )),
  ];
  return {
    result: {
      draft: draft.name,
      composite: delegation.taskId,
      bounds: namedDelegationBounds(bounds),
      reductions: ['messages that no party reacts to'],
      order: search.order,
      bounded: boundedBecause(explored, options),
      states: explored.states,
      edges: explored.edges,
      changingEdges: explored.changingEdges,
      depth: explored.depth,
      bytes: explored.bytes,
      properties: DELEGATION_PROPERTIES.map(({ id, kind }): ExploredProperty => {
        if (kind === 'safety') return judged(id, delegation, explored);
        if (id !== 'GATE-CLOSE') {
          const excuse = 'a part of GATE-CLOSE here; finality sim judges it by itself';
          return { property: id, required: false, excuse, verdict: 'not judged' };
        }
        if (closed !== undefined) {
          const { verdict } = closed.closure;
          const excuse = verdict === 'not judged' ? 'the graph of all ways has too many states to be judged' : null;
          return { property: id, required: true, excuse, verdict };
        }
        const excuse = 'left out by --no-closure';
        return { property: id, required: false, excuse, verdict: 'not judged' };
      }),
      closure: closureWords(
        closed?.closure,
        options.closure === 'small' ? 'with one kind of mishap at a time' : 'within the same bounds',
      ),
      /** There is neither a head nor a log. */
      coverage: coverageOf(rows.reactions, explored.took).filter(({ transitions }) => transitions > 0),
      failures: found.map(({ summary }) => summary),
    },
    traces: found.map(({ trace }) => trace),
    interrupted: explored.ended === 'interrupted',
  };
}

function judged(id: ExploredProperty['property'], delegation: Delegation, explored: Explored): ExploredProperty {
  const isViolated = explored.violated.some((found) => found.id === id);
  if (isViolated) return { property: id, required: true, excuse: null, verdict: 'violated' };
  const isExercised = explored.exercised.includes(id);
  const excuse = isExercised ? null : canComeUpIn(id, delegation);
  const verdict = explored.ended !== 'complete' ? 'not judged' : isExercised ? 'held' : 'not exercised';
  return { property: id, required: excuse === null, excuse, verdict };
}

/** A shortest schedule of each of these properties that falls: the search goes by registry steps, and ends once it has them. */
export function* shortestDelegationWays(
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
  until: readonly string[],
  search: SearchOptions = BOUNDLESS,
): Generator<Progress, readonly (readonly [string, Way])[], boolean | undefined> {
  if (until.length === 0) return [];
  const rows = new Rows(delegationAssembly(draft, delegation, bounds, SAFETY), REDUCTIONS);
  const shortest = yield* exploring(rows, { ...search, order: 'registry steps', until });
  return shortest.violated
    .filter(({ id }) => until.includes(id))
    .map((found) => [found.id, wayOf(rows, found, false, nameOf)] as const);
}

interface ClosedDelegation {
  readonly closure: Closure;
  readonly bounds: DelegationBounds;
}

/** Forged evidence and visits help no task to its end, so they are left out. */
const PATIENT = { writeOffs: 0, forgeries: false, jobs: false } as const;

/** One kind of mishap each: cheap enough to be judged beside every search. */
export const SMALL: readonly DelegationBounds[] = [
  { losses: 1 },
  { revocations: 1, restarts: 'none' } as const,
  { failures: 1 },
  { identityRevocations: 1 },
].map((mishap) => ({
  revocations: 0,
  failures: 0,
  restarts: 'one each',
  losses: 0,
  identityRevocations: 0,
  lateAnswers: 0,
  refusals: true,
  ...PATIENT,
  ...mishap,
}));

function* closureOf(
  draft: DelegationDraft,
  delegation: Delegation,
  bounds: DelegationBounds,
  scope: ClosureScope['kind'],
): Generator<Progress, ClosedDelegation | undefined, boolean | undefined> {
  if (scope === 'left out') return undefined;
  const scenes = scope === 'small' ? SMALL : [{ ...bounds, losses: Math.max(1, bounds.losses), ...PATIENT }];
  const done: ClosedDelegation[] = [];
  for (const scene of scenes) {
    const rows = new Rows(delegationAssembly(draft, delegation, scene, LIVENESS), REDUCTIONS);
    const closure = yield* counting('closure', closingOf(rows, nameOf, FAIR, MOST_GRAPH_STATES));
    done.push({ closure, bounds: scene });
    if (closure.verdict === 'violated') break;
  }
  return decisive(done);
}
