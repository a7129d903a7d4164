/**
 * This file computes one page of `finality explore`. Given the steps that the user has chosen, the page shows their timeline, what they
 * violate, what each party is waiting for, and the possible next steps. For the current state and for each next step, it says whether a good
 * end can still be reached.
 *
 * The answer is `ahead` if one can, `lost` if none can, and `unknown` if the search has used up its budget.
 */
import type { EventObject } from '../../../model/machine/setup.ts';
import type { CompositeMessage } from '../../../model/outputs.ts';
import { observationsOfViolation } from '../../../properties/counterpart.ts';
import { withNames } from '../../../properties/party-names.ts';
import { hasProperty, NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type {
  ExploredPlace,
  GoodEndReachability,
  NextStep,
  PendingInputsOfParty,
} from '../../../properties/results/exploration.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { noReturnInTimeline } from '../../run/timeline/no-return.ts';
import { observationsOf, stepName, stepParts, stepSentence } from '../counterexamples/step-words.ts';
import { pathTimeline, withMessageNames } from '../counterexamples/timeline.ts';
import { type ExplorationContext, isAnyFault } from '../no-return/context.ts';
import { GoodEnds } from '../no-return/good-ends.ts';
import { noReturnOfSteps } from '../no-return/point-of-no-return.ts';
import type { MatchedStep } from '../no-return/trace-matching.ts';
import { type HeadState, type LocalState, NO_ACCESS } from '../state/state.ts';
import type { StateVector } from '../state/state-vector.ts';
import { isArmed } from '../state/timers.ts';
import { deliveryName } from '../successors/action.ts';
import { NO_MESSAGE_TYPES } from '../successors/message-types.ts';
import type { Successor } from '../successors/successors.ts';
import { checkPath } from './checked-path.ts';
import { StepChoices } from './choices.ts';
import type { ExplorerInput } from './explorable.ts';

/** The searches for good ends may look at so many steps for one page. */
const STEP_BUDGET = 30_000;

export class Explorer {
  readonly explorable: ExplorerInput;
  readonly choices: StepChoices;
  private readonly goodEnds: GoodEnds;

  constructor(explorable: ExplorerInput) {
    this.explorable = explorable;
    this.choices = new StepChoices(explorable.context);
    this.goodEnds = new GoodEnds(explorable.context, this.choices.successors, STEP_BUDGET);
  }

  /** `taken` has the index of each chosen step. Returns undefined if one of them is not possible. */
  pageAfter(taken: readonly number[]): ExploredPlace | undefined {
    const { choices, goodEnds } = this;
    const steps = choices.stepsOf(taken);
    if (steps === undefined) return undefined;
    const { context, system, subject } = this.explorable;
    const state = choices.stateAfter(steps);
    const trace = steps.flatMap((step) => observationsOf(context, step));
    const violated = steps.reduce((set, step) => set | step.violated, NO_PROPERTIES);
    const hasFailed = (violated & context.required) !== NO_PROPERTIES;
    const named = (text: string) => withNames(text, system.names);
    const describe = (step: Successor): NextStep => {
      const { party, lead, follows, accessesLog } = stepParts(context, step, trace);
      return {
        step: named(stepName(step, context.nameOf)),
        text: named(stepSentence(context, step, trace)),
        party: party && named(party),
        lead: named(lead),
        follows: named(follows),
        accessesLog,
        isDelivery: step.delivers !== NO_MESSAGE_TYPES,
        // `isMishap` makes the page mark a step as a fault.
        isMishap: isAnyFault(context, step),
        violates: propertyIdsIn(context, step.violated & ~violated),
        goodEnd: hasFailed ? 'lost' : goodEndOf(goodEnds.isReachableAfter(step)),
      };
    };
    goodEnds.resetBudget(STEP_BUDGET);
    const last = steps.at(-1);
    const partyOfSilentStep = last?.observations.length === 0 ? stepParts(context, last, trace).party : undefined;
    return {
      subject,
      draft: system.name,
      taken,
      timeline: this.timelineOf(steps),
      violated: propertyIdsIn(context, violated),
      goodEnd: hasFailed ? 'lost' : goodEndOf(goodEnds.isReachableFrom(state)),
      hasEnded: steps.length > 0 && context.space.isClosed(state),
      isLogDown: context.space.globalStateIn(state).logDown,
      partyOfSilentStep: partyOfSilentStep && named(partyOfSilentStep),
      next: choices.after(steps).map(({ step }) => describe(step)),
      // `underway` lists what has still to reach each party.
      underway: pendingIn(context, state, steps).map(({ party, what }) => ({
        party: named(party),
        what: what.map(named),
      })),
    };
  }

  /** The timeline marks the events that make up the first violation, and the point of no return if it has been passed. */
  private timelineOf(steps: readonly Successor[]): Timeline {
    const { context, system } = this.explorable;
    const { path, violations } = checkPath(this.explorable, steps);
    const { trace, states } = path;
    if (states === undefined) throw new RangeError('a path without states');
    const [first] = violations;
    const property = system.properties.find(({ id }) => id === first?.property);
    const upToViolation = first === undefined ? [] : trace.slice(0, first.traceIndex + 1);
    // The witnesses are the observation that completes the violation, and the earlier one that it conflicts with, if there is one.
    const witnesses = observationsOfViolation(property, upToViolation).map((observation) => trace.indexOf(observation));
    const timeline = withMessageNames(pathTimeline(path, states, system), path);
    const searches = { context, successors: this.choices.successors, goodEnds: this.goodEnds };
    const noReturn = noReturnOfSteps(asMatchedSteps(context, steps), trace, searches);
    return {
      ...timeline,
      witnesses,
      ...('seq' in noReturn && { noReturn: noReturnInTimeline(timeline.events, noReturn) }),
    };
  }
}

/** Adds to each step the state before it, and the index of its first observation in the trace. */
function asMatchedSteps({ space }: ExplorationContext, steps: readonly Successor[]): readonly MatchedStep[] {
  // Index 0 of the trace is the prologue.
  let traceIndex = 1;
  return steps.map((step, index) => {
    const matched = { step, before: steps[index - 1]?.next ?? space.initial, traceIndex };
    traceIndex += step.observations.length;
    return matched;
  });
}

const propertyIdsIn = ({ space }: ExplorationContext, set: PropertySet): readonly string[] =>
  (space.assembly.observer?.properties ?? []).filter((_, index) => hasProperty(set, index));

function goodEndOf(isReachable: boolean | undefined): GoodEndReachability {
  if (isReachable === undefined) return 'unknown';
  return isReachable ? 'ahead' : 'lost';
}

/** Lists what has still to reach each party after these steps: messages, the answer to its access, and its armed timers. */
function pendingIn(
  { space, nameOf }: ExplorationContext,
  state: StateVector,
  steps: readonly Successor[],
): readonly PendingInputsOfParty[] {
  const { machines, assembly } = space;
  /** Unless the network delivers only once, it keeps a delivered message, which may arrive again. */
  function hasArrived(events: readonly EventObject[], to: 'child' | 'leg', child: number): boolean {
    const names = events.map((event) => deliveryName(event, to));
    return assembly.delivery !== 'once' && steps.some((step) => step.child === child && names.includes(step.name));
  }
  const accessAndTimersOf = ({ pending, timers }: HeadState | LocalState): readonly string[] => [
    ...(pending === NO_ACCESS ? [] : ['its access to the log']),
    ...assembly.timers.filter((_, timer) => isArmed(timers, timer)).map((name) => `timer ${name}`),
  ];
  const locals = space.localStatesIn(state);
  const toCoordinator = locals.flatMap(({ toLeg }, child) =>
    machines.toLeg
      .messagesOf(toLeg)
      .filter((message) => !hasArrived(assembly.eventsAtLeg(message), 'leg', child))
      .map((message) => `${messageWords(message)} from ${nameOf(child)}`),
  );
  const coordinators = space.globalStateIn(state).heads.map((head, index) => ({
    party: index === 0 ? 'coordinator' : (assembly.partyNames?.second ?? 'second coordinator'),
    what: [...(index === 0 ? toCoordinator : []), ...accessAndTimersOf(head)],
  }));
  const children = locals.map((local, child) => {
    const messages = machines.toChild
      .messagesOf(local.toChild)
      .filter((message) => !hasArrived(machines.eventsAtChild(message, local.kind, local.revoked), 'child', child));
    return { party: nameOf(child), what: [...messages.map(messageWords), ...accessAndTimersOf(local)] };
  });
  return [...coordinators, ...children].filter(({ what }) => what.length > 0);
}

/** Returns, for example, "DECISION ABORT" or "VOTE PREPARED". */
const messageWords = ({ type, ...fields }: CompositeMessage): string =>
  [type, ...Object.values(fields).filter((value) => typeof value !== 'boolean')].join(' ');
