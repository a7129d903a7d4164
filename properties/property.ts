/**
 * This file defines what a property is: a rule, the clauses that it comes from, the assumptions under which it must hold, and a monitor
 * that checks it.
 *
 * A monitor is a pure reducer over observations. It keeps one small *global state* for the composite (`whole`), and one *local state* for
 * each child (`child`). A step sees only the global state and the local state of the child that the observation is about. So a monitor
 * cannot tell children apart, its states can be numbered and compiled to tables, and the same object checks a simulated run, an exhaustive
 * search, a vendor's process and a recorded log. States must be plain JSON values. The package exports the type `Monitor`, so its fields
 * keep their names.
 */

import type { Switches } from '../model/composite/switches.ts';
import type { DelegationPropertyName } from '../model/delegation/property-names.ts';
import type { Observation, ObservationType } from '../model/observation.ts';
import type { SagaPropertyName } from '../model/saga/property-names.ts';
import type { Reason } from './results/reasons/index.ts';

/** These are the properties of a composite. `DELEGATION_PROPERTY_NAMES` and `SAGA_PROPERTY_NAMES` list those of a delegated task and of a saga. */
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

/** A property may make these assumptions. `assumptions.ts` states each in full. */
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

/** This says how the child that an observation is about belongs to the composite. */
export type ChildMembership =
  /** The composite needs the child's effect, and the child can prepare. */
  | 'required'
  /** The composite needs the child's effect, but the child is post-only: it cannot prepare (CEF-PRE-12). */
  | 'unprepared'
  | 'optional'
  /** The composite does not list the child. */
  | 'unlisted'
  /** The observation is about no child. */
  | 'none';

/** The source of a trace decides what the trace may leave out. */
export type TraceSource =
  /** Our own state machines have written the trace. They show everything, and report their real state. */
  | 'model'
  /** Our test harness has written the trace around a real program. It sees all real effects, but the program's reports may be false. */
  | 'harness'
  /** A real system has written the trace into its own log files, in which any line may be missing. */
  | 'recorder';

/** These settings tell a monitor about the trace, and about the variant of the protocol that it checks. */
export interface MonitorSettings {
  /** This says who has written the trace. */
  readonly witness: TraceSource;
  /** The trace omits nothing, so a missing alert or answer is a violation. A trace file states this in its header. */
  readonly isComplete: boolean;
  /** An empty log counts as ABORT, so aborts are not recorded: two-phase commit with presumed abort. */
  readonly presumedAbort: boolean;
  /** These are the values of all switches, each of which selects the reading of an ambiguous clause that the parties must follow. */
  readonly readings: Switches;
}

export function monitorSettingsFor(readings: Switches, witness: TraceSource = 'model'): MonitorSettings {
  return { witness, isComplete: witness === 'model', presumedAbort: false, readings };
}

/** One step of a monitor returns the next global and local states, and what the observation means for the verdict. */
export interface MonitorStep<GlobalState, LocalState> {
  readonly whole: GlobalState;
  readonly child: LocalState;
  /** The situation came up in which a wrong implementation would have been noticed. */
  readonly exercised?: boolean | undefined;
  readonly violated?: boolean | undefined;
  /** This says why the property is violated, if more is known than its rule. */
  readonly reason?: Reason | undefined;
  /** The observations allow both verdicts (a moment known only as an interval, or a run that was cut short). */
  readonly unjudged?: boolean | undefined;
  /** If the step is `unjudged`, this names the line or field that would have allowed a verdict. */
  readonly lacks?: string | undefined;
}

export interface Monitor<GlobalState, LocalState> {
  /** These are the initial global state, and the initial local state of each child. */
  readonly whole: GlobalState;
  readonly child: LocalState;
  /** Returns a string that is equal only for equal global states. A monitor has this only if such a string is much shorter than the state's JSON. */
  keyOfWhole?(whole: GlobalState): string;
  /** `child` is the state of the child that the observation is about, or the initial state if there is none. */
  step(
    whole: GlobalState,
    child: LocalState,
    observation: Observation,
    membership: ChildMembership,
  ): MonitorStep<GlobalState, LocalState>;
  /**
   * This is called at the end of a recorded trace. If the verdict is still open, for example because a party's report was never confirmed,
   * it returns the line that would settle the verdict.
   */
  readonly doubt?: (whole: GlobalState, children: ReadonlyMap<string, LocalState>) => string | undefined;
}

export interface Property {
  readonly id: PropertyId;
  /** This states the rule in one sentence. */
  readonly rule: string;
  readonly clauses: readonly string[];
  readonly assumptions: readonly AssumptionId[];
  readonly kind: 'safety' | 'liveness';
  /** The monitor follows these children: the required ones that can prepare (`promising`), all `required` ones, or all `listed` ones. */
  readonly scope: 'promising' | 'required' | 'listed';
  /** Only a composite with two children that promise, or with two that post, can exercise the property. */
  readonly occasion?: 'two promises' | 'two effects';
  /** This says in words when the property counts as exercised. */
  readonly exercisedWhen: string;
  readonly observes: readonly ObservationType[];
  readonly monitor: (judgement: MonitorSettings) => Monitor<unknown, unknown>;
  /** A report shows two observations: the violating one, and an earlier one that it contradicts. This returns whether `earlier` can be that one. */
  readonly counterpart: (violating: Observation, earlier: Observation) => boolean;
  /** Returns whether such a counterpart is still in force after the `later` observations. If this is absent, it always is. */
  readonly standsAfter?: (earlier: Observation, later: readonly Observation[]) => boolean;
}

const ABOUT_THE_LOG: ReadonlySet<ObservationType> = new Set([
  'log.invoked',
  'log.answered',
  'log.effective',
  'certificate.accepted',
]);

/**
 * Returns whether a property's monitor reads an observation. Of a child outside its scope it reads only the accesses to the log, since
 * those show what the log holds.
 */
export function readsObservation(property: Property, type: ObservationType, membership: ChildMembership): boolean {
  if (!property.observes.includes(type)) return false;
  return followsChild(property, membership) || ABOUT_THE_LOG.has(type);
}

/** Returns whether the property's monitor keeps a local state for such a child. */
export function followsChild({ scope }: Pick<Property, 'scope'>, membership: ChildMembership): boolean {
  switch (scope) {
    case 'listed':
      return true;
    case 'required':
      return membership === 'required' || membership === 'unprepared' || membership === 'none';
    case 'promising':
      return membership === 'required' || membership === 'none';
  }
}

/** Checks the state types of a monitor at its definition, and erases them for the engines. */
export function defineProperty<GlobalState, LocalState>(
  property: Omit<Property, 'monitor'> & {
    readonly monitor: (judgement: MonitorSettings) => Monitor<GlobalState, LocalState>;
  },
): Property {
  return property as unknown as Property;
}
