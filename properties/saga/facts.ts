/**
 * This file has the reducer that all properties of a saga share. It sums up what the trace has shown so far as `Facts`, and `sagaProperty`
 * turns a rule about these facts into a property with a monitor. The dependencies between steps matter, so the facts contain the names of
 * steps, whereas the monitors of a composite never name a child.
 */
import type { Observation, ObservationType } from '../../model/observation.ts';
import { childOf } from '../../model/observation.ts';
import { isInverseTakenBack, type SagaEnd } from '../../model/saga/observations.ts';
import { defineProperty, type Property } from '../property.ts';
import type { Reason } from '../results/reasons/index.ts';
import { keyOfFacts } from './facts-key.ts';
import { NO_STEP, recordedStepAfter, type StepFacts, stepAfter, stepWith } from './step-facts.ts';

export type { StepFacts };

/** An invariant forbids a closed saga in which every step of `stands` has an applied effect, and no step of `without` has one. */
interface Invariant {
  readonly stands: readonly string[];
  readonly without: readonly string[];
}

/**
 * A trace is taken to contain all lines of a kind, or none. This says which kinds it has: the calls of steps, the real
 * effects of steps and their inverses, and the permissions to call an inverse.
 */
interface Shown {
  readonly calls: boolean;
  readonly effects: boolean;
  readonly permits: boolean;
}

export interface Facts {
  readonly shows: Shown;
  /** The trace comes from our own model, which sets `bounced` whenever a confirmed inverse is taken back. */
  readonly isModel: boolean;
  readonly steps: Readonly<Record<string, StepFacts>>;
  /** This is the version of the workflow that the saga began under, if the trace names it. */
  readonly version: string | null;
  readonly invariants: readonly Invariant[];
  /** The person who has approved a step may decide neither about its inverse nor about what remains of it. */
  readonly separatesDuties: boolean;
  readonly hasJournal: boolean;
  /** The invariants held when they were last evaluated, and there was no effect or call since. */
  readonly isReconciled: boolean;
  /** The invariants did not hold when they were last evaluated. */
  readonly hasReconciliationFailed: boolean;
  /** An owner has accepted everything that remains. */
  readonly isAccepted: boolean;
  readonly isEscalated: boolean;
  readonly closed: SagaEnd | null;
}

const NOTHING: Facts = {
  shows: { calls: false, effects: false, permits: false },
  isModel: false,
  steps: {},
  version: null,
  invariants: [],
  separatesDuties: false,
  hasJournal: false,
  isReconciled: false,
  hasReconciliationFailed: false,
  isAccepted: false,
  isEscalated: false,
  closed: null,
};

/** This equals `{ ...facts, ...changes }`, but V8 copies an object literal much faster than a spread. A new field must be added here too. */
function factsWith(facts: Facts, changes: Partial<Facts>): Facts {
  const copy: Facts = {
    shows: facts.shows,
    isModel: facts.isModel,
    steps: facts.steps,
    version: facts.version,
    invariants: facts.invariants,
    separatesDuties: facts.separatesDuties,
    hasJournal: facts.hasJournal,
    isReconciled: facts.isReconciled,
    hasReconciliationFailed: facts.hasReconciliationFailed,
    isAccepted: facts.isAccepted,
    isEscalated: facts.isEscalated,
    closed: facts.closed,
  };
  return Object.assign(copy, changes);
}

const TYPES = [
  'saga.started',
  'journal.appended',
  'journal.lost',
  'step.called',
  'step.answered',
  'key.forgotten',
  'step.timed.out',
  'step.committed',
  'step.resolved',
  'inverse.permitted',
  'inverse.called',
  'inverse.answered',
  'inverse.committed',
  'inverse.proved',
  'target.changed',
  'saga.reconciled',
  'residual.accepted',
  'manual.action',
  'saga.escalated',
  'saga.closed',
  'saga.ended',
  'crashed',
  'restarted',
] as const satisfies readonly ObservationType[];

export const factsOfObservedStep = ({ steps }: Facts, observation: Observation): StepFacts =>
  steps[childOf(observation) ?? ''] ?? NO_STEP;

/** Returns what remains of the effects of a step, in percent of one effect. */
export const remainingPercent = ({ effects, reversedPercent }: StepFacts): number => effects * 100 - reversedPercent;

/** Returns whether an effect of the step remains that no owner has accepted. */
export const hasUnacceptedEffect = ({ isAccepted }: Facts, step: StepFacts): boolean =>
  remainingPercent(step) > 0 && !isAccepted && !step.isAccepted;

export const anyStep = ({ steps }: Facts, holds: (step: StepFacts, name: string) => boolean): boolean =>
  Object.entries(steps).some(([name, step]) => holds(step, name));

function shownAfter(shows: Shown, { type }: Observation): Shown {
  switch (type) {
    case 'step.called':
      return shows.calls ? shows : { ...shows, calls: true };
    case 'step.committed':
      return shows.effects ? shows : { ...shows, effects: true };
    case 'inverse.permitted':
      return shows.permits ? shows : { ...shows, permits: true };
    default:
      return shows;
  }
}

/** Forgets every Retry-After, since an orchestrator that crashes may lose a response before it has stored that response. */
function withoutRetryAfter(facts: Facts): Facts {
  if (!anyStep(facts, (step) => (step.keyTimes.notBefore ?? step.inverseKeyTimes.notBefore) !== null)) return facts;
  const steps = Object.entries(facts.steps).map(([name, step]): readonly [string, StepFacts] => [
    name,
    stepWith(step, {
      keyTimes: { ...step.keyTimes, notBefore: null },
      inverseKeyTimes: { ...step.inverseKeyTimes, notBefore: null },
    }),
  ]);
  return factsWith(facts, { steps: Object.fromEntries(steps) });
}

function factsAfter(before: Facts, observation: Observation): Facts {
  const shows = shownAfter(before.shows, observation);
  const facts = shows === before.shows ? before : factsWith(before, { shows });
  switch (observation.type) {
    case 'saga.started': {
      const listed = observation.steps.map(
        ({
          step,
          after: dependsOn = [],
          closures: requiredProofs = [],
          approvedBy = null,
          conditional = false,
          provider = null,
          forgetsKeysAfterMs: keyLifetime = null,
        }) =>
          [
            step,
            stepWith(NO_STEP, {
              dependsOn,
              requiredProofs,
              approvedBy,
              isConditional: conditional,
              provider,
              keyLifetime,
            }),
          ] as const,
      );
      const { version = null, invariants = [], separatesDuties = false } = observation;
      return factsWith(facts, {
        version,
        invariants,
        separatesDuties,
        steps: { ...facts.steps, ...Object.fromEntries(listed) },
      });
    }
    case 'saga.reconciled':
      return factsWith(facts, { isReconciled: observation.holds, hasReconciliationFailed: !observation.holds });
    case 'saga.escalated':
      return factsWith(facts, { isEscalated: true });
    case 'saga.closed':
      return factsWith(facts, { closed: observation.state });
    case 'saga.ended':
      return facts;
    case 'crashed':
    case 'restarted':
      /** The orchestrator's observations have the role `coordinator`. */
      return observation.role === 'coordinator' ? withoutRetryAfter(facts) : facts;
    default: {
      const name = childOf(observation);
      const hasJournal = facts.hasJournal || observation.type === 'journal.appended';
      if (name === undefined)
        return factsWith(facts, {
          hasJournal,
          isAccepted: facts.isAccepted || observation.type === 'residual.accepted',
        });
      const earlier = factsOfObservedStep(facts, observation);
      const step = facts.isModel
        ? stepAfter(earlier, observation)
        : recordedStepAfter(earlier, observation, facts.isReconciled || facts.closed !== null);
      const hasChangedEffects =
        observation.type === 'step.committed' ||
        observation.type === 'inverse.committed' ||
        isInverseTakenBack(observation) ||
        (step.isBounced && !earlier.isBounced);
      return factsWith(facts, {
        hasJournal,
        isReconciled: facts.isReconciled && !hasChangedEffects,
        steps: step === facts.steps[name] ? facts.steps : { ...facts.steps, [name]: step },
      });
    }
  }
}

/** All properties are shown the same line after the same facts, so they share the result, and with it the memory. */
let latest: { readonly before: Facts; readonly observation: Observation; readonly after: Facts } | undefined;

function sharedFactsAfter(before: Facts, observation: Observation): Facts {
  if (latest?.before !== before || latest.observation !== observation)
    latest = { before, observation, after: factsAfter(before, observation) };
  return latest.after;
}

export interface SagaVerdict {
  readonly exercised?: boolean;
  readonly violated?: boolean;
  readonly reason?: Reason | undefined;
  readonly unjudged?: boolean;
  readonly lacks?: string;
}

/** Returns whether a step's effect is still applied, and not accepted, after the `later` observations. */
export function isStillApplied(effect: Observation, later: readonly Observation[]): boolean {
  const ofIt = later.filter((each) => childOf(each) === childOf(effect));
  const step = ofIt.reduce(stepAfter, stepWith(NO_STEP, { effects: 1 }));
  return hasUnacceptedEffect(NOTHING, step);
}

/** Returns the names of the steps for which `holds` is true. */
export const namesOfStepsWhere = (
  { steps }: Facts,
  holds: (step: StepFacts, name: string) => boolean,
): readonly string[] => Object.entries(steps).flatMap(([name, step]) => (holds(step, name) ? [name] : []));

/** Returns whether a step may have had an effect that the trace omits: the trace shows no effects at all, and nothing contradicts one. */
export const mayHaveCommitted = ({ shows }: Facts, { effects, reported, isCalled }: StepFacts): boolean =>
  effects === 0 && !shows.effects && reported !== 'not done' && (isCalled || !shows.calls);

/** Makes a property from `judge`, which gets the facts before and after each observation, and returns the verdict on that observation. */
export function sagaProperty(
  property: Pick<Property, 'id' | 'rule' | 'clauses' | 'exercisedWhen' | 'standsAfter'> & {
    /** A report shows the violating observation together with an earlier one. It takes the latest of these types. */
    readonly counterpartTypes: readonly ObservationType[];
    /** Selects further observations for that purpose. */
    readonly isCounterpart?: (earlier: Observation) => boolean;
    readonly judge: (before: Facts, observation: Observation, after: Facts) => SagaVerdict;
    /** Returns the line that a recorded trace lacks for a verdict, if the trace ends with these facts. */
    readonly doubt?: (facts: Facts) => string | undefined;
  },
): Property {
  const { counterpartTypes, isCounterpart, judge, doubt, ...rest } = property;
  return defineProperty<Facts, null>({
    ...rest,
    assumptions: [],
    kind: 'safety',
    /** This makes the monitor follow every step. All its state is in `whole`, so `child` is null. */
    scope: 'listed',
    observes: TYPES,
    /** `isComplete` says that the trace omits no line. The trace's source is our model, our harness, or a real system (`recorder`). */
    monitor: ({ isComplete, witness: traceSource }) => ({
      /** Only the model shows every permission: neither a harness nor a recorder sees who has agreed to what. */
      whole: isComplete
        ? {
            ...NOTHING,
            isModel: traceSource === 'model',
            shows: { calls: true, effects: true, permits: traceSource === 'model' },
          }
        : NOTHING,
      child: null,
      keyOfWhole: keyOfFacts,
      ...(doubt && { doubt }),
      step(before, child, observation) {
        const whole = sharedFactsAfter(before, observation);
        const { exercised, violated, reason, unjudged, lacks } = judge(before, observation, whole);
        return { whole, child, exercised, violated, reason, unjudged, lacks };
      },
    }),
    counterpart: (_violating, earlier) => counterpartTypes.includes(earlier.type) || isCounterpart?.(earlier) === true,
  });
}
