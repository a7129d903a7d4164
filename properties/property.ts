/**
 * Defines what a property is: a rule, the clauses that it comes from, the assumptions under which it must hold, and a
 * monitor that checks it.
 *
 * A monitor is a pure reducer over observations. It keeps one small state for the composite as a whole and one for each
 * child, and a step sees only the whole and the child that the observation is about. So a monitor cannot tell children
 * apart, its states can be numbered and compiled to tables, and the same object judges a simulated run, an exhaustive
 * search, a vendor's process and a recorded log. States are plain JSON values.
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
/** The author of a protocol may give its properties any names. The empty brand keeps the known ids in completions. */
type OwnPropertyId = string & { readonly own?: never };

/** What a property may assume. `assumptions.ts` states each in full. */
export type AssumptionId =
  /** After COMMIT, every required child is able to post. */
  | 'A4'
  /** A party that can retry does so in the end. */
  | 'A5'
  /** The log stays reachable in the end. */
  | 'A6'
  /** Some child promises, or a coordinator's write reaches the log. */
  | 'A7'
  /** The coordinator may crash, but follows its rules. */
  | 'honest coordinator'
  /** Children do not act on the coordinator's word alone. */
  | 'decision_trust is not relay'
  | 'decision_trust is not relay, unless no log decides'
  /** The log checks the composite's handle as part of the write of COMMIT. */
  | 'ehc_check is in_cas'
  /** The profile under test claims all or nothing (CEF-PRF-09). */
  | 'prevention is claimed'
  /** There is a log that every child can ask (CEF-LOG-08). */
  | 'a log decides';

/** How the child that an observation is about belongs to the composite. */
export type Standing =
  /** The composite needs the child's effect, and the child can prepare. */
  | 'required'
  /** The composite needs its effect, but it is post-only: it cannot prepare (CEF-PRE-12). */
  | 'unprepared'
  | 'optional'
  /** The composite does not list the child. */
  | 'unlisted'
  /** The observation is about no child. */
  | 'none';

/** Who has written a trace, and so what the trace may leave out. */
export type Witness =
  /** Our own machines, which show everything and report their real state. */
  | 'model'
  /** Our test harness around a real program. It sees all real effects, but the program's reports may be false. */
  | 'harness'
  /** A real system in its own log files, in which any line may be missing. */
  | 'recorder';

/** What a monitor must know about the trace, and about the variant of the protocol that it judges. */
export interface Judgement {
  readonly witness: Witness;
  /** The trace omits nothing, so a missing alert or answer is a violation. A trace file states this in its header. */
  readonly isComplete: boolean;
  /** An empty log counts as ABORT, so aborts are not recorded: two-phase commit with presumed abort. */
  readonly presumedAbort: boolean;
  /** For each ambiguity of the specification, the reading that the parties are held to. */
  readonly readings: Switches;
}

export function judgementFor(readings: Switches, witness: Witness = 'model'): Judgement {
  return { witness, isComplete: witness === 'model', presumedAbort: false, readings };
}

/** The result of one step of a monitor: the next states, and what the observation means for the verdict. */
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
  /** The initial states of the composite, and of each child. */
  readonly whole: Whole;
  readonly child: Child;
  /** A text that is equal exactly for equal states of the whole, if one is much shorter than their JSON. */
  keyOfWhole?(whole: Whole): string;
  /** `child` is the state of the child that the observation is about, or the initial state if there is none. */
  step(whole: Whole, child: Child, observation: Observation, standing: Standing): Step<Whole, Child>;
  /**
   * Is asked at the end of a recorded trace. If the verdict is still open, for example because a party's report was
   * never confirmed, it names the line that would settle it.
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
  /** The children that the monitor follows: the required ones that can prepare, all required ones, or all children. */
  readonly scope: 'promising' | 'required' | 'listed';
  /** Only a composite with two children that promise, or with two that post, can exercise the property. */
  readonly occasion?: 'two promises' | 'two effects';
  /** In words: when this property counts as exercised. */
  readonly exercisedWhen: string;
  readonly observes: readonly ObservationType[];
  readonly monitor: (judgement: Judgement) => Monitor<unknown, unknown>;
  /** A report shows two observations: the violating one, and an earlier one that it contradicts. This selects those. */
  readonly counterpart: (violating: Observation, earlier: Observation) => boolean;
  /** Whether such a counterpart is still in force after `later` observations. If absent, it always is. */
  readonly standsAfter?: (earlier: Observation, later: readonly Observation[]) => boolean;
}

const ABOUT_THE_LOG: ReadonlySet<ObservationType> = new Set([
  'log.invoked',
  'log.answered',
  'log.effective',
  'certificate.accepted',
]);

/**
 * Whether a property looks at an observation. Of a child outside its scope it sees only the accesses to the log, since
 * those tell what the log holds.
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
