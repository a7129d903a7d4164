/**
 * Runs `verify` on a system of the generic engine, and assembles its result. One search checks safety, and a second one, which keeps its graph,
 * checks liveness. If the network's capacity is only a default and has cut something, smaller searches with more room follow. A pass is then examined
 * for vacuous properties and for handlers that never ran.
 *
 * A search's `ended` says why it has stopped. A `blindSpot` is something that a condition reads and can never see, which refuses a pass. A *spare*
 * handler is one whose event never comes. The result's `closure` says how liveness was checked.
 */

import { harmlessHandlerWarning } from '../../model/machine/unreachable.ts';
import { GrowsWithoutEnd, PartlySymmetric, SystemRefused, type UntriggeredHandler } from '../../model/system/model.ts';
import type { Property } from '../../properties/property.ts';
import { hasProperty, propertySet } from '../../properties/property-set.ts';
import { remark } from '../../properties/results/remarks/index.ts';
import { engineRemarks, remarkOfModel } from '../../properties/results/remarks/of-models.ts';
import type { MachineCoverage, VerificationResult } from '../../properties/results/result.ts';
import type { InterruptibleWork } from '../model-checker/slices.ts';
import { allHold, type VerificationOutput, whySearchStoppedEarly } from '../model-checker/verification-result.ts';
import { beyondWithinWarning, runsBeyondWithin } from './beyond-within.ts';
import { MAX_HOSTS_FOR_ALL_SPLITS } from './compiled.ts';
import { counterexampleOf, walkToViolation } from './counterexamples.ts';
import { crossChecking } from './cross-check.ts';
import { checkingDeadlocks, type DeadlockCheck, deadlockVerdict, deadlockWarnings } from './deadlock-verdict.ts';
import { noRoomText } from './hidden-by-bounds.ts';
import { refuseHiddenState } from './hidden-state.ts';
import { type Liveness, livenessOf, NEVER_ARISES, type PropertyVerdictOfSearch } from './liveness-verdicts.ts';
import { NO_DEADLOCK } from './no-deadlock.ts';
import { GenericSearch, type Limits } from './search.ts';
import { Space } from './space.ts';
import { GenericSystem } from './system.ts';
import { unreachedIn } from './unreached.ts';
import { type TrialRunner, vacuityWarnings } from './vacuity.ts';
import { Walk } from './walk.ts';

export interface GenericVerificationOptions extends Limits {
  readonly symmetry: boolean;
  /** False leaves the liveness properties unjudged. */
  readonly liveness?: boolean;
  /** Once something is violated, the search ends at this many states. */
  readonly ample?: number;
  /** Replaces the capacity of the model's network. */
  readonly capacity?: number;
  /** The number of seeded runs within the same bounds, whose violations count too. */
  readonly crossCheckRuns?: number;
  /** What a deadlock leads to. Without this option, none is looked for. */
  readonly deadlock?: 'warns' | 'fails';
  /** Whether a search that finds no violation reports the handlers that it has never triggered. */
  readonly namesIdleHandlers?: boolean;
  /** Before a pass, steps are repeated to find state outside the contexts. That takes up to a second if a guard is in doubt. */
  readonly refusesHiddenState?: boolean;
  /** If given, a pass is followed by the check whether each `always` could have failed. */
  readonly madeUpTries?: TrialRunner | undefined;
}

const AMPLE_STATES = 1_000_000;
const MAX_CAPACITY = 64;
/** The limit on each search with more than the default capacity, which only looks for violations. Under `time` it is a tenth, since zones cost more. */
const ROOMIER_STATES = 30_000;

interface Searched {
  readonly search: GenericSearch;
  /** The results of the liveness search, if one was needed. */
  readonly ends: Liveness | undefined;
  readonly verdicts: readonly PropertyVerdictOfSearch[];
  readonly deadlocks: DeadlockCheck | undefined;
  readonly interrupted: boolean;
  /** True if the capacity has cut a step or dropped a message. */
  readonly isFull: boolean;
  /** Why time cannot pass somewhere, if that is so. */
  readonly standstill: string | undefined;
}

function* searching(system: GenericSystem, options: GenericVerificationOptions): InterruptibleWork<Searched> {
  const { compiled, properties } = system;
  const { network, time } = compiled.model;
  const space = new Space(compiled, { ...options, isExact: false });
  if (space.conditions.within?.holds(space.partyStatesOf(space.start().state)) === false)
    throw new SystemRefused('`within` does not hold in the first state, so there is nothing to explore');
  const isJudged = (each: Property): boolean => system.unjudged(each, 'search') === undefined;
  const among = propertySet(
    properties.flatMap((each, propertyIndex) => (system.countsViolationOf(each) ? propertyIndex : [])),
  );
  const ample = { states: options.ample ?? AMPLE_STATES, among };
  const search = yield* new GenericSearch(space, { ...limitsOf(options), ample }).run();
  const isComplete = search.ended === 'complete';
  if (
    isComplete &&
    space.timerOutrunningNetwork !== undefined &&
    network.isCapacityAssumed &&
    space.capacity < MAX_CAPACITY &&
    !search.hasViolationThatCounts
  )
    return yield* searching(system, { ...options, capacity: space.capacity * 2 });
  /** Says whether the safety search decides a property. That includes a deadline, which is missed by a step, unless a bound may have cut that step. */
  const isOfSteps = (propertyIndex: number): boolean =>
    properties[propertyIndex]?.kind === 'safety' ||
    (space.conditions.claims.some((each) => each.propertyIndex === propertyIndex && each.within !== undefined) &&
      (search.cuts === 0 || search.found.has(propertyIndex)));
  const livenessProperties = properties.filter(
    (each, propertyIndex) => !isOfSteps(propertyIndex) && isJudged(each) && options.liveness !== false,
  );
  const hasInstants = time?.latency === 0 || compiled.tables.timers.all.some(({ ms, stacks }) => ms === 0 && stacks);
  const mayStandStill = time === undefined ? network.timely : hasInstants || space.capacityCuts > 0;
  const ends =
    isComplete && (livenessProperties.length > 0 || mayStandStill)
      ? yield* livenessOf(system, livenessProperties, options, mayStandStill, space)
      : undefined;
  const isRequired = options.deadlock === 'fails';
  /** Beside a violation, a warning of a deadlock would only distract. */
  const isAsked = isRequired || (options.deadlock === 'warns' && !search.hasViolationThatCounts);
  const deadlocks = isAsked ? yield* checkingDeadlocks(search, isRequired, limitsOf(options)) : undefined;
  return {
    search,
    ends,
    deadlocks,
    verdicts: properties.map((property, propertyIndex): PropertyVerdictOfSearch => {
      if (!isJudged(property)) return { verdict: 'not judged', excuse: system.unjudged(property, 'search') ?? null };
      if (isOfSteps(propertyIndex)) return safetyOf(system, search, propertyIndex);
      return ends?.verdicts.get(property) ?? { verdict: 'not judged', excuse: 'liveness was left out' };
    }),
    interrupted: search.ended === 'interrupted' || ends?.isInterrupted === true || deadlocks?.isInterrupted === true,
    isFull: space.hasHitCapacity || ends?.isFull === true,
    standstill:
      space.timerOutrunningNetwork === undefined ? ends?.standstill : noRoomText(space.timerOutrunningNetwork),
  };
}

/** Repeats the search with larger capacities, and adds what they show: a violation, or the goal of a `sometimes`. */
function* withMoreRoom(
  system: GenericSystem,
  first: Searched,
  options: GenericVerificationOptions,
): InterruptibleWork<Searched> {
  const { capacity: assumed, compiled } = first.search.space;
  let { verdicts, deadlocks } = first;
  let last = first;
  if (compiled.model.network.isCapacityAssumed !== true || first.search.ended !== 'complete') return first;
  for (const capacity of [2 * assumed, 4 * assumed, MAX_CAPACITY]) {
    if (!last.isFull || last.interrupted || verdicts.some(({ counterexample }) => counterexample !== undefined)) break;
    try {
      last = yield* searching(system, {
        ...options,
        capacity,
        mostStates: Math.min(
          options.mostStates,
          compiled.model.time === undefined ? ROOMIER_STATES : ROOMIER_STATES / 10,
        ),
      });
    } catch (error) {
      if (error instanceof GrowsWithoutEnd) break;
      throw error;
    }
    if (deadlocks?.found === undefined && last.deadlocks?.found !== undefined) deadlocks = last.deadlocks;
    verdicts = last.verdicts.map((now, propertyIndex) => {
      const before = verdicts[propertyIndex] as PropertyVerdictOfSearch;
      const isNews = now.counterexample !== undefined || (before.verdict !== 'held' && now.verdict === 'held');
      return isNews ? { ...now, excuse: `with a capacity of ${capacity}` } : before;
    });
  }
  return { ...first, verdicts, deadlocks, interrupted: last.interrupted };
}

/**
 * Yields its progress. Passing `true` to `next` interrupts it, and the result is then what was found so far. It starts again if symmetry or order was
 * assumed wrongly.
 */
export function* verifyingGeneric(
  system: GenericSystem,
  options: GenericVerificationOptions,
): InterruptibleWork<VerificationOutput> {
  try {
    const searched = yield* verifying(system, options);
    const runs = searched.interrupted ? 0 : (options.crossCheckRuns ?? 0);
    return runs === 0 ? searched : yield* crossChecking(system, searched, runs);
  } catch (error) {
    if (!(error instanceof PartlySymmetric))
      return yield* verifyingGeneric(system.keepingOrderOrRethrow(error), options);
    const { result, ...rest } = yield* verifyingGeneric(system, { ...options, symmetry: false });
    const note = remark('without-symmetry', `${error.message}, so the search has done without symmetry`);
    return { ...rest, result: { ...result, ...engineRemarks([note], result) } };
  }
}

function* verifying(system: GenericSystem, options: GenericVerificationOptions): InterruptibleWork<VerificationOutput> {
  const {
    properties,
    compiled: { model },
  } = system;
  const first = yield* searching(system, options);
  const { search, ends, standstill } = first;
  const { space } = search;
  const bounds = boundsOf(first);
  const cutBy = bounds.flatMap(({ name }) =>
    name === 'capacity' || (name === 'within' && search.cuts > search.capacityCuts) ? name : [],
  );
  const { verdicts: own, deadlocks, interrupted } = yield* withMoreRoom(system, first, options);
  const isDeadlockRequired = options.deadlock === 'fails' && deadlocks !== undefined;
  const all = isDeadlockRequired ? [...own, deadlockVerdict(system, deadlocks)] : own;
  const verdicts = all.map(
    (each): PropertyVerdictOfSearch =>
      standstill === undefined || each.counterexample !== undefined
        ? each
        : { verdict: 'not judged', excuse: standstill },
  );
  const blindSpot = search.ended === 'complete' && !search.hasViolationThatCounts ? model.blindSpot?.() : undefined;
  if (blindSpot !== undefined) throw new SystemRefused(blindSpot);
  const hasLiveness = properties.some(
    (each) => each.kind === 'liveness' && system.unjudged(each, 'search') === undefined,
  );
  const byDeadlines =
    model.time !== undefined && model.claims.every((each) => each.kind !== 'leadsTo' || each.within !== undefined);
  const found = verdicts.flatMap(({ counterexample }) => counterexample ?? []);
  const isCompletePass =
    search.ended === 'complete' && !search.hasViolationThatCounts && found.length === 0 && !interrupted;
  if (options.refusesHiddenState === true && found.length === 0 && !search.hasViolationThatCounts && !interrupted)
    refuseHiddenState(model);
  const unreached = options.namesIdleHandlers === true && isCompletePass ? unreachedIn(system.compiled) : undefined;
  const beyondWithin = runsBeyondWithin(search);
  /** The model's warnings are read first, since a made-up state may make a condition read what no run does. */
  const ofModel = model.warnings?.() ?? [];
  const vacuous =
    options.madeUpTries && isCompletePass ? vacuityWarnings(system.compiled.tables, options.madeUpTries) : undefined;
  const remarks = [
    ...ofModel.map(remarkOfModel),
    ...[...(vacuous ?? [])].map(([id, text]) => remark('vacuous-property', text, { subject: id, rules: [id] })),
    ...(unreached?.warnings ?? []),
    ...(deadlocks === undefined ? [] : deadlockWarnings(system, deadlocks, isDeadlockRequired)),
    ...beyondWithin.map(beyondWithinWarning),
  ];
  const result: VerificationResult = {
    draft: system.name,
    composite: system.nameOf(),
    bounds,
    reductions:
      space.clocks !== undefined
        ? ['zones that others include; no symmetry under time']
        : space.symmetry === undefined
          ? []
          : ['symmetry'],
    order: 'breadth first',
    bounded: whySearchStoppedEarly({ ended: search.ended, states: search.visited.size }, options) ?? standstill ?? null,
    states: search.visited.size,
    edges: search.edges,
    changingEdges: search.changingEdges,
    depth: search.depth,
    bytes: search.bytes,
    properties: [...properties, ...(isDeadlockRequired ? [NO_DEADLOCK] : [])].map((property, propertyIndex) => {
      const { verdict, excuse } = verdicts[propertyIndex] as PropertyVerdictOfSearch;
      const required = system.countsViolationOf(property);
      return { property: property.id, required, excuse: system.excuse(property) ?? excuse, verdict };
    }),
    closure: ends?.verdicts.size
      ? ends.scopeText
      : !hasLiveness
        ? 'no property asks for it'
        : byDeadlines
          ? 'by deadlines'
          : null,
    coverage: coverageOf(system),
    failures: found.map(({ summary }) => summary),
    ...(cutBy.length > 0 && { cutBy }),
    ...(beyondWithin.length > 0 && { beyondWithin }),
    ...engineRemarks(remarks),
    ...(unreached !== undefined && unreached.unchecked.length > 0 && { unchecked: unreached.unchecked }),
    ...(deadlocks?.found && { deadlock: { waiting: deadlocks.found.waiting, schedule: deadlocks.found.schedule } }),
  };
  const verified: VerificationOutput = {
    result,
    traces: found.map(({ trace }) => trace),
    files: found.map(({ saved }) => saved),
    interrupted,
  };
  const spare = unreached?.mistaken ?? [];
  return spare.length > 0 && allHold(verified) ? yield* withSpareHandlers(system, verified, spare, options) : verified;
}

/** Handlers whose events never come are harmless if all properties also hold when those may come at any time. */
function* withSpareHandlers(
  system: GenericSystem,
  first: VerificationOutput,
  spare: readonly UntriggeredHandler[],
  options: GenericVerificationOptions,
): InterruptibleWork<VerificationOutput> {
  const model = system.compiled.model.withEventsOf?.(spare);
  if (model === undefined) return first;
  try {
    const plain = {
      ...options,
      namesIdleHandlers: false,
      refusesHiddenState: false,
      madeUpTries: undefined,
      crossCheckRuns: 0,
      ample: 0,
    };
    const second = yield* verifyingGeneric(
      new GenericSystem({ ...system.sent, name: `${system.name} widened`, model }),
      plain,
    );
    const isHarmless = allHold(second) && second.result.beyondWithin === undefined;
    if (!isHarmless) return { ...first, interrupted: second.interrupted };
  } catch (error) {
    /** The model is refused if, for example, a handler reads data of its event, which nothing supplies. */
    if (error instanceof SystemRefused) return first;
    throw error;
  }
  const { unchecked: _, ...result } = first.result;
  const harmless = new Set(spare.map(({ role, event }) => harmlessHandlerWarning(role, event)));
  const notes = [...harmless].map((text) => remark('spare-handler', text));
  return { ...first, result: { ...result, ...engineRemarks(notes, result) } };
}

const limitsOf = ({ mostStates, mostBytes }: Limits): Limits => ({ mostStates, mostBytes });

function safetyOf(system: GenericSystem, search: GenericSearch, propertyIndex: number): PropertyVerdictOfSearch {
  const { space, found, ended } = search;
  const claim = space.conditions.claims.find((each) => each.propertyIndex === propertyIndex);
  const violation = found.get(propertyIndex);
  if (claim?.kind === 'sometimes') {
    if (violation !== undefined)
      return {
        verdict: 'held',
        excuse: `after ${search.statesOnPathTo(violation.state).length - 1} steps at the earliest`,
      };
    if (ended === 'complete') return { verdict: 'violated', excuse: 'it holds in no state of any schedule' };
  } else if (violation !== undefined) {
    const walk = walkToViolation(new Walk(space), search, violation);
    const counterexample = counterexampleOf(system, walk, system.properties[propertyIndex] as Property);
    return { verdict: 'violated', excuse: null, counterexample };
  }
  if (ended !== 'complete' || hasProperty(space.unjudged, propertyIndex))
    return { verdict: 'not judged', excuse: null };
  if (claim?.within !== undefined && space.clocks?.triggeredDeadlines.has(propertyIndex) !== true) return NEVER_ARISES;
  if (claim?.exercisedBy !== undefined && space.compiled.tables.eventsTo(claim.exercisedBy).length === 0)
    return { verdict: 'not exercised', excuse: 'no step causes an event that its observer handles' };
  return {
    verdict: claim !== undefined || hasProperty(space.exercised, propertyIndex) ? 'held' : 'not exercised',
    excuse: null,
  };
}

function boundsOf({
  search: { space, cuts, capacityCuts: full },
  isFull: hasCut,
}: Searched): VerificationResult['bounds'] {
  const { network, faults, within, time } = space.compiled.model;
  const { order, loses, repeats, timely, partitions } = network;
  const times = (count: number | undefined): string =>
    count === undefined ? 'any number of times' : `at most ${count}`;
  const links = [
    order === 'fifo' ? 'in order' : 'reordered',
    ...(loses ? ['lost'] : []),
    ...(repeats ? ['repeated'] : []),
  ];
  const cutOff = space.compiled.tables.actors.length > MAX_HOSTS_FOR_ALL_SPLITS ? ', each cutting off one party' : '';
  return [
    { name: 'messages', value: `${links.join(' or ')}${time ? `, within ${time.latency} ms` : ''}` },
    {
      name: 'timers',
      value: time
        ? `when due${time.drift > 0 ? `, with a drift of ${time.drift}` : ''}`
        : timely
          ? 'never early'
          : 'at any moment',
    },
    ...faults.map((fault) => ({ name: fault.name, value: times(fault.times) })),
    ...(partitions > 0 ? [{ name: 'partitions', value: `${times(partitions)}${cutOff}` }] : []),
    ...(within === undefined ? [] : [{ name: 'within', value: `leaves out ${cuts - full} steps` }]),
    ...(hasCut
      ? [
          {
            name: 'capacity',
            value: `${space.capacity} ${full === 0 && space.dropped > 0 ? 'drops a message' : 'makes a sender wait'}`,
          },
        ]
      : []),
  ];
}

function coverageOf({ compiled }: GenericSystem): readonly MachineCoverage[] {
  const { parties } = compiled.model;
  return [...new Set(parties.map(({ role }) => role))].flatMap((role) => {
    const all = parties.flatMap((party) => (party.role === role ? (party.behaviour.coverage?.() ?? []) : []));
    const [first] = all;
    if (first === undefined) return [];
    const missed = (what: 'states' | 'transitions'): readonly string[] =>
      [...first[what].keys()].filter((name) => !all.some((each) => each[what].get(name) === true));
    const [neverReached, neverTaken] = [missed('states'), missed('transitions')];
    const [states, transitions] = [first.states.size, first.transitions.size];
    const reached = { statesReached: states - neverReached.length, transitionsTaken: transitions - neverTaken.length };
    return [{ role, states, transitions, ...reached, neverReached, neverTaken }];
  });
}
