/**
 * Searches every schedule of a composite up to a bound, judged by every property that needs neither a clock nor the end
 * of a run. If a draft violates something, it is searched again in the order of registry steps, for the shortest
 * schedules.
 */

import { startOf, withoutEffect } from '../../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { judgementFor, type PropertyId } from '../../../../properties/property.ts';
import { PROPERTIES, property } from '../../../../properties/registry.ts';
import type { VerificationResult } from '../../../../properties/results/result.ts';
import type { ClosureScope } from '../../../explorer/closure.ts';
import { closureWords, openEnds } from '../../../explorer/closure.ts';
import { type Way, wayOf } from '../../../explorer/counterexample.ts';
import { coverageOf } from '../../../explorer/coverage.ts';
import { type Explored, LARGE_LEVEL, type Progress, type SearchOptions } from '../../../explorer/explored.ts';
import { type Reductions, Rows } from '../../../explorer/rows.ts';
import { exploring } from '../../../explorer/search.ts';
import { boundedBecause, counting, failureOf, type Verified } from '../../../explorer/verified.ts';
import { type Act, childAt } from '../act.ts';
import { isLeftOut, isRequired } from '../required.ts';
import { compositeAssembly } from './assembly.ts';
import { type CompositeBounds, namedBounds } from './bounds.ts';
import { closing } from './closure.ts';
import { type Estimate, tooLarge } from './estimate.ts';
import { isJudgedByStep } from './observer.ts';
import { inSeededRuns } from './seeded-runs.ts';
import { closingSmall, SMALL_SCENES, type SmallClosure } from './small-closure.ts';
import { unseen } from './unseen.ts';
import { judged, judgedBeside, withoutOccasion } from './verdicts.ts';

export interface VerificationOptions extends Reductions, Pick<SearchOptions, 'order' | 'symmetry' | 'packed'> {
  readonly mostStates: number;
  /** In bytes. */
  readonly mostBytes: number;
  /** Where Theorem 2 is judged. */
  readonly closure: ClosureScope;
  /** Limit for the graph in which Theorem 2 is judged. */
  readonly mostGraphStates: number;
  /** Number of additional seeded runs for what the search cannot judge; 0: none. */
  readonly runs: number;
}

const BY_STEP = PROPERTIES.filter(isJudgedByStep);

/** Limit for a wrong draft, which may have endlessly many states that show nothing new. */
const AMPLE_STATES = 300_000;

/** Yields progress. A caller that sends `true` interrupts the search and gets the results so far. */
export function* verifying(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  options: VerificationOptions,
): Generator<Progress, Verified, boolean | undefined> {
  const inRuns = yield* counting('seeded runs', inSeededRuns(draft, act, bounds, options.runs));
  const rows = new Rows(compositeAssembly(draft, act, bounds, BY_STEP), options);
  const estimate = yield* tooLarge(draft, act, bounds, BY_STEP, options);
  /** A search that cannot fit is not started: the result has one state and the reason. */
  const mostStates = estimate === undefined ? options.mostStates : 0;
  const claimed = BY_STEP.filter((each) => isRequired(each, draft)).map(({ id }) => id);
  const ample = { states: AMPLE_STATES, violated: claimed };
  /** A draft that has passed the seeded runs is likely to be searched to the end. */
  const groupedFrom = inRuns.runs > 0 && inRuns.violated.size === 0 ? LARGE_LEVEL : undefined;
  const all = yield* exploring(rows, { ...options, mostStates, never: [], ample, groupedFrom });
  const violated = all.violated.filter(({ id }) => !isLeftOut(property(id as PropertyId), draft));
  const explored: Explored = { ...all, violated };
  const ways = yield* shortestWays(draft, act, bounds, options, rows, explored);
  const closed = yield* closureOf(draft, act, bounds, options, explored);
  const judgedDraft = { ...draft, properties: PROPERTIES, judgement: judgementFor(draft.switches) };
  const found = [
    ...[...ways].map(([id, way]) => failureOf(judgedDraft, { act, bounds }, property(id), way, [])),
    ...(closed === undefined
      ? []
      : openEnds(closed.closure).map(([way, seen]) =>
          failureOf(judgedDraft, { act: closed.act, bounds: closed.bounds }, property('T2'), way, seen),
        )),
  ];
  const known = new Set<string>(found.map(({ summary }) => summary.property));
  for (const [id, { way, scenario, timeline }] of inRuns.violated) {
    if (known.has(id) || (id === 'T2' && options.closure.kind === 'left out')) continue;
    const { summary, trace } = failureOf(judgedDraft, { act, scenario }, property(id), way, []);
    found.push({ summary: { ...summary, scenario: `seeded runs, ${scenario}`, timeline }, trace });
  }
  const result: VerificationResult = {
    draft: draft.name,
    composite: act.compositeId,
    children: act.children.length,
    bounds: namedBounds(bounds),
    reductions: [
      ...(options.symmetry ? ['symmetry'] : []),
      ...(options.deadMessages ? ['messages that no party reacts to'] : []),
    ],
    order: options.order,
    bounded: estimate === undefined ? boundedBecause(explored, options) : doesNotFit(estimate, options),
    states: explored.states,
    edges: explored.edges,
    changingEdges: explored.changingEdges,
    depth: explored.depth,
    bytes: explored.bytes,
    properties: PROPERTIES.map((each) =>
      withoutOccasion(
        judgedBeside(judged(each, draft, act, bounds, explored, closed?.closure, options.closure), draft, inRuns, {
          scope: options.closure,
          isComplete: explored.ended === 'complete',
        }),
        unseen(draft, act, bounds, options.closure.kind !== 'left out'),
      ),
    ),
    closure: closureWords(closed?.closure, options.closure.kind === 'small' ? SMALL_SCENES : 'within the same bounds'),
    coverage: coverageOf(rows.reactions, explored.took),
    failures: found.map(({ summary }) => summary),
  };
  return {
    result,
    traces: found.map(({ trace }) => trace),
    interrupted: explored.ended === 'interrupted' || inRuns.interrupted,
    withoutEffect: withoutEffect(draft, startOf(draft), [rows.reactions, ...(closed?.tables ?? [])]),
  };
}

function doesNotFit({ states, bytes }: Estimate, { mostBytes }: VerificationOptions): string {
  const rounded = (count: number) => (count < 1_000 ? count.toFixed(1) : count.toExponential(0));
  const gibibytes = (count: number) => rounded(count / 2 ** 30);
  const about = rounded(states);
  return `not begun: about ${about} states are estimated, ${gibibytes(bytes)} GiB where ${gibibytes(mostBytes)} are allowed`;
}

/** The graph is built after the search, and only for a draft that claims Theorem 2. */
function* closureOf(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  { closure, mostGraphStates }: VerificationOptions,
  { ended }: Explored,
): Generator<Progress, SmallClosure | undefined, boolean | undefined> {
  if (closure.kind === 'left out' || ended === 'interrupted') return undefined;
  if (closure.kind === 'small')
    return isRequired(property('T2'), draft) ? yield* counting('closure', closingSmall(draft, act)) : undefined;
  const slices = closing(draft, act, bounds, closure.fairness, mostGraphStates);
  const whole = yield* counting('closure', slices);
  return { act, bounds, closure: whole, tables: [whole.tables] };
}

/** The shortest schedule in registry steps, or the known one if the second search ends early. */
function* shortestWays(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  options: VerificationOptions,
  rows: Rows,
  explored: Explored,
): Generator<Progress, ReadonlyMap<string, Way>, boolean | undefined> {
  const nameOf = (place: number) => childAt(act, place);
  const ways = new Map(explored.violated.map((found) => [found.id, wayOf(rows, found, options.symmetry, nameOf)]));
  if (ways.size === 0 || options.order === 'registry steps' || explored.ended === 'interrupted') return ways;
  const again = new Rows(compositeAssembly(draft, act, bounds, BY_STEP), options);
  const until = [...ways.keys()];
  /** A search that did not end breadth first would not end in this order either. */
  const mostStates = explored.ended === 'ample' ? AMPLE_STATES : options.mostStates;
  const shortest = yield* exploring(again, { ...options, mostStates, order: 'registry steps', never: [], until });
  for (const found of shortest.violated) {
    const way = wayOf(again, found, options.symmetry, nameOf);
    const known = ways.get(found.id);
    if (known === undefined || way.length < known.length) ways.set(found.id, way);
  }
  return ways;
}
