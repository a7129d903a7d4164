/**
 * What a property is: an id, the clauses it comes from, the assumptions under which it is required, and a monitor.
 *
 * A monitor is a pure reducer over observations. It keeps one small state for the composite as a whole and one for each
 * child, and a step sees only the whole and the child that the observation is about. So a monitor cannot tell children
 * apart, its states can be numbered like those of the machines (`compiled/`), and the same object judges a
 * simulated run, an exhaustive search, a vendor's process and a recorded log. States are plain JSON values.
 */

import type { Switches } from '../model/composite/switches.ts';
import type { DelegationPropertyName } from '../model/delegation/property-names.ts';
import type { Observation, ObservationType } from '../model/observation.ts';
import type { SagaPropertyName } from '../model/saga/property-names.ts';
import type { Reason } from './results/reasons/index.ts';

/**
 * The properties of a composite. `DELEGATION_PROPERTY_NAMES` has those of a delegated task, `SAGA_PROPERTY_NAMES` those
 * of a saga.
 */
export const PROPERTY_IDS = [
  'T1',
  'NoSplit',
  'I1',
  'I2',
  'I1w',
  'I2w',
  'I3',
  'I4',
  'A1',
  'A2',
  'A3',
  'WIN',
  'REDRIVE',
  'RCPT',
  'DUP',
  'EXTRA',
  'BIND',
  'CUR',
  'LIFE',
  'DURA',
  'LIN',
  'HOLD',
  'CODES',
  'OPS',
  'CAUSE',
  'FENCE',
  'COVER',
  'NO-TIMEOUT-RELEASE',
  'ANSWER',
  'CLOSE',
  'TB',
  'T2',
] as const;
export type CompositePropertyId = (typeof PROPERTY_IDS)[number];
export type PropertyId = CompositePropertyId | DelegationPropertyName | SagaPropertyName | OwnPropertyId;
/** Of a protocol of one's own: any name that its author gives. */
type OwnPropertyId = string & { readonly own?: never };

/** Assumptions of Theorems 1 and 2, and of the properties that need an honest coordinator. */
export type AssumptionId =
  | 'A4'
  | 'A5'
  | 'A6'
  | 'A7'
  | 'honest coordinator'
  | 'decision_trust is not relay'
  | 'decision_trust is not relay, unless no log decides'
  | 'ehc_check is in_cas'
  /** The profile under test claims all or nothing (CEF-PRF-09). */
  | 'prevention is claimed'
  /** There is a log that every child can ask (CEF-LOG-08). */
  | 'a log decides';

/**
 * How the child of an observation relates to the composite: in R; in R but unable to prepare (CEF-PRE-12); listed but
 * optional; not listed. `none` if the observation is not about a child.
 */
export type Standing = 'required' | 'unprepared' | 'optional' | 'unlisted' | 'none';

/**
 * Who recorded the observations. `model`: our own machines, which show everything and report their real state.
 * `harness`: our log and our oracle around an implementation; facts are complete, and reports of the implementation are
 * claims. `recorder`: the log of a real system, in which any line may be missing.
 */
export type Witness = 'model' | 'harness' | 'recorder';

/** What a monitor must know about the draft that it judges, and about the trace. */
export interface Judgement {
  readonly witness: Witness;
  /**
   * Nothing is missing, so a missing alert or answer is a breach. A trace states this in its header (`complete`).
   * Naming a draft there is not enough, because people write such traces too.
   */
  readonly isComplete: boolean;
  /** An empty log counts as ABORT, so aborts are not recorded: two-phase commit with presumed abort. */
  readonly presumedAbort: boolean;
  /** How the draft reads its ambiguities. A mutation changes what machines do, but not what they are held to. */
  readonly readings: Switches;
}

export function judgementFor(readings: Switches, witness: Witness = 'model'): Judgement {
  return { witness, isComplete: witness === 'model', presumedAbort: false, readings };
}

export interface Step<Whole, Child> {
  readonly whole: Whole;
  readonly child: Child;
  /** The situation came up in which a wrong implementation would have been noticed. */
  readonly exercised?: boolean | undefined;
  readonly violated?: boolean | undefined;
  /** If `violated`: why, if more is known than the rule. */
  readonly reason?: Reason | undefined;
  /** The observations allow both verdicts (a moment known only as an interval, or a run that was cut short). */
  readonly unjudged?: boolean | undefined;
  /** If `unjudged`: the line or field that would have allowed a verdict. */
  readonly lacks?: string | undefined;
}

export interface Monitor<Whole, Child> {
  readonly whole: Whole;
  readonly child: Child;
  /** `child` is the state of the child that the observation is about, or the initial state if there is none. */
  step(whole: Whole, child: Child, observation: Observation, standing: Standing): Step<Whole, Child>;
  /**
   * The line that would settle the verdict, if it is still open at the end of a recorded trace: a claim may not have
   * been followed by the fact. Engines show every fact and never ask.
   */
  readonly doubt?: (whole: Whole, children: ReadonlyMap<string, Child>) => string | undefined;
}

export interface Property {
  readonly id: PropertyId;
  /** The rule in one sentence. */
  readonly rule: string;
  readonly clauses: readonly string[];
  readonly assumptions: readonly AssumptionId[];
  readonly kind: 'safety' | 'liveness';
  /** `promising`: only the children in R that can prepare count. `required`: all of R. `listed`: every child. */
  readonly scope: 'promising' | 'required' | 'listed';
  /** What a composite needs so that the situation can come up; a smaller one cannot exercise the property. */
  readonly occasion?: 'two promises' | 'two effects';
  /** In words: when this property counts as exercised. */
  readonly exercisedWhen: string;
  readonly observes: readonly ObservationType[];
  readonly monitor: (judgement: Judgement) => Monitor<unknown, unknown>;
  /** Whether an earlier observation is the other half of a violation that `violating` completed. */
  readonly counterpart: (violating: Observation, earlier: Observation) => boolean;
  /** Whether such an observation still counts after `later` ones; absent: it does. `other-half.ts` asks. */
  readonly standsAfter?: (earlier: Observation, later: readonly Observation[]) => boolean;
}

const ABOUT_THE_LOG: ReadonlySet<ObservationType> = new Set([
  'log.invoked',
  'log.answered',
  'log.effective',
  'certificate.accepted',
]);

/**
 * Whether a property looks at an observation. Log answers to a child outside R count for every property; other
 * observations of that child do not.
 */
export function looksAt(property: Property, type: ObservationType, standing: Standing): boolean {
  if (!property.observes.includes(type)) return false;
  return isInScope(property, standing) || ABOUT_THE_LOG.has(type);
}

/** Whether the child of an observation has its own state for a property. */
export function isInScope({ scope }: Pick<Property, 'scope'>, standing: Standing): boolean {
  switch (scope) {
    case 'listed':
      return true;
    case 'required':
      return standing === 'required' || standing === 'unprepared' || standing === 'none';
    case 'promising':
      return standing === 'required' || standing === 'none';
  }
}

/** Checks the state types of a monitor at its definition, and erases them for the engines. */
export function defineProperty<Whole, Child>(
  property: Omit<Property, 'monitor'> & { readonly monitor: (judgement: Judgement) => Monitor<Whole, Child> },
): Property {
  return property as unknown as Property;
}
