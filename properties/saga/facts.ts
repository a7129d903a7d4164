/**
 * What a trace has shown of a saga so far: one reducer for all properties in this folder. Which step builds on which
 * matters, so the facts contain names of steps, unlike what monitors remember of a composite.
 */
import type { Observation, ObservationType } from '../../model/observation.ts';
import { childOf } from '../../model/observation.ts';
import { type Closure, isBounce, type SagaEnd } from '../../model/saga/observations.ts';
import { defineProperty, type Property } from '../property.ts';

export interface StepFacts {
  /** Steps that this one depends on. */
  readonly after: readonly string[];
  /** The workflow may leave the step out. */
  readonly isConditional: boolean;
  /** The service that remembers its keys: as `saga.started` names it, else the party at which it took effect. */
  readonly provider: string | null;
  readonly isIntended: boolean;
  /** The journal has an intention that was written after the last forward call. */
  readonly isInverseIntended: boolean;
  readonly isCalled: boolean;
  readonly isInverseCalled: boolean;
  /** The keys that further calls must carry. Null before the first call, and once a key is known to have no effect. */
  readonly key: string | null;
  readonly inverseKey: string | null;
  /** `none`: every call was refused, or the step is finally absent. `awaited`: but for one call, which is open. */
  readonly possibleEffect: 'none' | 'awaited' | 'possible';
  /** An inverse that was confirmed has been taken back, and no other one has taken effect since. */
  readonly isBounced: boolean;
  readonly effects: number;
  /** How much of its effects was reversed, in percent: 100 for each whole effect. */
  readonly reversed: number;
  /** An owner has accepted what remains of the step's effect. */
  readonly isAccepted: boolean;
  /** A call timed out, and its outcome is still unknown. */
  readonly isUnknown: boolean;
  /** The inverse has failed and has not succeeded since. */
  readonly isStuck: boolean;
  /** What the API has answered; this does not prove an effect. */
  readonly told: 'nothing' | 'done' | 'not done';
  readonly isPermitted: boolean;
  /** The state in which the inverse applies is over. */
  readonly isPast: boolean;
  /** Only some sinks of a composite have posted, and the others never will. */
  readonly isPart: boolean;
  /** What others must show before the effect counts as gone, and what they have shown (AMB-X02). */
  readonly closures: readonly Closure[];
  readonly proved: readonly Closure[];
  readonly approvedBy: string | null;
}

/** Not allowed when a saga is closed: all of `stands` have an effect that stands, and none of `without` has. */
interface Invariant {
  readonly stands: readonly string[];
  readonly without: readonly string[];
}

/** A trace contains all lines of a kind, or none. `effects`: real effects of steps and their inverses. */
interface Shown {
  readonly calls: boolean;
  readonly effects: boolean;
  readonly permits: boolean;
}

export interface Facts {
  readonly shows: Shown;
  readonly steps: Readonly<Record<string, StepFacts>>;
  /** The version of the workflow that the saga began under, if the trace names it. */
  readonly version: string | null;
  readonly invariants: readonly Invariant[];
  /** Who has approved a step decides neither about its inverse nor about what remains of it. */
  readonly separatesDuties: boolean;
  readonly hasJournal: boolean;
  /** The invariants held when they were last evaluated, and there was no effect or call since. */
  readonly isReconciled: boolean;
  /** The invariants did not hold when they were last evaluated. */
  readonly isRefuted: boolean;
  /** An owner has accepted everything that remains. */
  readonly isAccepted: boolean;
  readonly isEscalated: boolean;
  readonly closed: SagaEnd | null;
}

const NO_STEP: StepFacts = {
  after: [],
  isConditional: false,
  provider: null,
  isIntended: false,
  isInverseIntended: false,
  isCalled: false,
  isInverseCalled: false,
  key: null,
  inverseKey: null,
  possibleEffect: 'none',
  isBounced: false,
  effects: 0,
  reversed: 0,
  isAccepted: false,
  isUnknown: false,
  isStuck: false,
  told: 'nothing',
  isPermitted: false,
  isPast: false,
  isPart: false,
  closures: [],
  proved: [],
  approvedBy: null,
};
const NOTHING: Facts = {
  shows: { calls: false, effects: false, permits: false },
  steps: {},
  version: null,
  invariants: [],
  separatesDuties: false,
  hasJournal: false,
  isReconciled: false,
  isRefuted: false,
  isAccepted: false,
  isEscalated: false,
  closed: null,
};

const TYPES = [
  'saga.started',
  'journal.appended',
  'journal.lost',
  'step.called',
  'step.answered',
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
] as const satisfies readonly ObservationType[];

export const stepOf = ({ steps }: Facts, observation: Observation): StepFacts =>
  steps[childOf(observation) ?? ''] ?? NO_STEP;

/** What remains of the effects of a step, in percent of one effect. */
export const standing = ({ effects, reversed }: StepFacts): number => effects * 100 - reversed;

/** Whether an effect of the step remains that no owner has accepted. */
export const isLeft = ({ isAccepted }: Facts, step: StepFacts): boolean =>
  standing(step) > 0 && !isAccepted && !step.isAccepted;

export const anyStep = ({ steps }: Facts, holds: (step: StepFacts, name: string) => boolean): boolean =>
  Object.entries(steps).some(([name, step]) => holds(step, name));

function stepAfter(step: StepFacts, observation: Observation): StepFacts {
  switch (observation.type) {
    case 'journal.appended':
      if (observation.entry !== 'intent') return step;
      /** The first intention is that of the step itself, unless the step has been called without one. */
      return { ...step, isIntended: true, isInverseIntended: step.isIntended || step.possibleEffect !== 'none' };
    case 'step.called':
      return {
        ...step,
        isCalled: true,
        isInverseIntended: step.isInverseIntended && step.isInverseCalled,
        key: step.key ?? observation.key,
        possibleEffect: step.possibleEffect === 'none' ? 'awaited' : 'possible',
      };
    case 'step.answered': {
      if (observation.outcome !== 'failed')
        return { ...step, isUnknown: false, told: 'done', possibleEffect: 'possible' };
      /** A refusal speaks about one call, and does not settle an earlier one. */
      const possibleEffect = step.possibleEffect === 'possible' ? 'possible' : 'none';
      return { ...step, isUnknown: false, told: 'not done', possibleEffect };
    }
    case 'step.timed.out':
      return { ...step, isUnknown: true, possibleEffect: 'possible' };
    case 'step.resolved':
      return resolved(step, observation.status);
    case 'step.committed':
      return {
        ...step,
        effects: step.effects + 1,
        isPart: observation.isPart === true,
        possibleEffect: 'possible',
        provider: step.provider ?? observation.party,
      };
    case 'inverse.proved':
      return { ...step, proved: [...new Set([...step.proved, observation.closure])] };
    case 'inverse.permitted':
      return { ...step, isPermitted: true };
    case 'target.changed':
      return { ...step, isPast: true };
    case 'inverse.called':
      return { ...step, isInverseCalled: true, inverseKey: step.inverseKey ?? observation.key };
    case 'inverse.answered':
      if (isBounce(observation)) return { ...step, isBounced: true, reversed: 0, inverseKey: null, proved: [] };
      return { ...step, isStuck: observation.outcome === 'failed' };
    case 'inverse.committed':
      return { ...step, reversed: step.reversed + (observation.percent ?? 100), isStuck: false, isBounced: false };
    case 'residual.accepted':
      return { ...step, isAccepted: true, isStuck: false };
    default:
      return step;
  }
}

function resolved(step: StepFacts, status: 'committed' | 'absent' | 'unknown'): StepFacts {
  if (status === 'unknown') return { ...step, isUnknown: true, told: 'nothing' };
  if (status === 'committed') return { ...step, isUnknown: false, told: 'done', possibleEffect: 'possible' };
  const absent: StepFacts = { ...step, isUnknown: false, told: 'not done' };
  /** After an effect or an inverse, `absent` does not say that the key has had no effect. */
  return step.effects > 0 || step.isInverseCalled ? absent : { ...absent, key: null, possibleEffect: 'none' };
}

function shownAfter(shows: Shown, { type }: Observation): Shown {
  switch (type) {
    case 'step.called':
      return { ...shows, calls: true };
    case 'step.committed':
      return { ...shows, effects: true };
    case 'inverse.permitted':
      return { ...shows, permits: true };
    default:
      return shows;
  }
}

function factsAfter(before: Facts, observation: Observation): Facts {
  const facts = { ...before, shows: shownAfter(before.shows, observation) };
  switch (observation.type) {
    case 'saga.started': {
      const listed = observation.steps.map(
        ({ step, after = [], closures = [], approvedBy = null, conditional = false, provider = null }) =>
          [step, { ...NO_STEP, after, closures, approvedBy, isConditional: conditional, provider }] as const,
      );
      const { version = null, invariants = [], separatesDuties = false } = observation;
      return {
        ...facts,
        version,
        invariants,
        separatesDuties,
        steps: { ...facts.steps, ...Object.fromEntries(listed) },
      };
    }
    case 'saga.reconciled':
      return { ...facts, isReconciled: observation.holds, isRefuted: !observation.holds };
    case 'saga.escalated':
      return { ...facts, isEscalated: true };
    case 'saga.closed':
      return { ...facts, closed: observation.state };
    case 'saga.ended':
      return facts;
    default: {
      const name = childOf(observation);
      const hasJournal = facts.hasJournal || observation.type === 'journal.appended';
      if (name === undefined)
        return { ...facts, hasJournal, isAccepted: facts.isAccepted || observation.type === 'residual.accepted' };
      const step = stepAfter(stepOf(facts, observation), observation);
      const moved =
        observation.type === 'step.committed' || observation.type === 'inverse.committed' || isBounce(observation);
      return {
        ...facts,
        hasJournal,
        isReconciled: facts.isReconciled && !moved,
        steps: { ...facts.steps, [name]: step },
      };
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

export interface Judged {
  readonly exercised?: boolean;
  readonly violated?: boolean;
  readonly unjudged?: boolean;
  readonly lacks?: string;
}

/** Whether an effect of a step is left after what followed it. */
export function isLeftAfter(effect: Observation, later: readonly Observation[]): boolean {
  const ofIt = later.filter((each) => childOf(each) === childOf(effect));
  const step = ofIt.reduce(stepAfter, { ...NO_STEP, effects: 1 });
  return isLeft(NOTHING, step);
}

/** The names of the steps for which `holds` is true. */
export const stepsThat = ({ steps }: Facts, holds: (step: StepFacts) => boolean): readonly string[] =>
  Object.entries(steps).flatMap(([name, step]) => (holds(step) ? [name] : []));

/**
 * Whether a step may have had an effect that the trace does not show, because it shows no effects and nothing
 * contradicts it.
 */
export const mayHaveCommitted = ({ shows }: Facts, { effects, told, isCalled }: StepFacts): boolean =>
  effects === 0 && !shows.effects && told !== 'not done' && (isCalled || !shows.calls);

/** A rule over the facts before and after an observation. */
export function sagaProperty(
  property: Pick<Property, 'id' | 'rule' | 'clauses' | 'exercisedWhen' | 'standsAfter'> & {
    /** Types of observations that can be the other half of a violation. */
    readonly witnesses: readonly ObservationType[];
    readonly judge: (before: Facts, observation: Observation, after: Facts) => Judged;
    /** What a recorded trace lacks for a verdict, if it ends with these facts. */
    readonly doubt?: (facts: Facts) => string | undefined;
  },
): Property {
  const { witnesses, judge, doubt, ...rest } = property;
  return defineProperty<Facts, null>({
    ...rest,
    assumptions: [],
    kind: 'safety',
    scope: 'listed',
    observes: TYPES,
    monitor: ({ isComplete, witness }) => ({
      /** Only the model shows every permission: neither a harness nor a recorder sees who has agreed to what. */
      whole: isComplete ? { ...NOTHING, shows: { calls: true, effects: true, permits: witness === 'model' } } : NOTHING,
      child: null,
      ...(doubt && { doubt }),
      step(before, child, observation) {
        const whole = sharedFactsAfter(before, observation);
        return { whole, child, ...judge(before, observation, whole) };
      },
    }),
    counterpart: (_violating, earlier) => witnesses.includes(earlier.type),
  });
}
