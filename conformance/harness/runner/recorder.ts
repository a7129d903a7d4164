/**
 * Records the trace of a trial as numbered observations. Each transaction (a *composite*) has a `CompositeJudge`, which runs the monitors of all properties
 * on the observations of that transaction. The recorder collects the violations that the monitors find, and passes each to `report`.
 */
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import { CompositeJudge } from '../../../properties/judge.ts';
import type { MonitorSettings, Property, PropertyId } from '../../../properties/property.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';

export interface PropertyViolation {
  readonly property: PropertyId;
  readonly composite: string;
  /** The position in the trace of the observation that has completed the violation. */
  readonly seq: number;
  /** The position of the earlier observation that is contradicted. Only a check of the whole history sets this, since it has no monitor. */
  readonly otherSeq?: number;
  readonly reason?: Reason | undefined;
}

/** The transaction that an observation is about. `handleId` names the signed permission with which a child was asked to prepare. */
export interface ObservationScope {
  readonly compositeId: string;
  readonly childId?: string;
  readonly handleId?: string;
  /** The name of the party, if several have the same role in the protocol. The default is that role's name. A child is always called by its id. */
  readonly party?: string;
}

export class Recorder {
  readonly trace: Observation[] = [];
  readonly violations: PropertyViolation[] = [];
  readonly properties: readonly Property[];
  /** The assumptions under which the monitors check the trace. */
  readonly judgement: MonitorSettings;
  private readonly judges = new Map<string, CompositeJudge>();
  private readonly report: ((violation: PropertyViolation) => void) | undefined;

  constructor(
    properties: readonly Property[],
    judgement: MonitorSettings,
    report?: (violation: PropertyViolation) => void,
  ) {
    this.report = report;
    this.properties = properties;
    this.judgement = judgement;
  }

  /** `at` is the time in ms, and `role` is the kind of party in the protocol, such as `child` or `log`. */
  record(
    at: number,
    role: Role,
    { compositeId, childId, handleId, party }: ObservationScope,
    body: ObservationBody,
  ): void {
    const seq = this.trace.length;
    const composite = compositeId;
    // A schedule has about a hundred observations. One literal for each shape is faster than spreading optional fields.
    const observation = (
      childId === undefined
        ? { seq, at, composite, role, party: party ?? role, ...body }
        : role !== 'child'
          ? { seq, at, composite, role, party: party ?? role, child: childId, ...body }
          : handleId === undefined
            ? { seq, at, composite, role, party: childId, child: childId, ...body }
            : { seq, at, composite, role, party: childId, child: childId, handle: handleId, ...body }
    ) as Observation;
    this.trace.push(observation);
    const judge = this.judgeOf(compositeId);
    for (const property of judge.observe(observation)) {
      const reason = judge.reasonOf(property);
      this.violated({ property, composite: compositeId, seq, ...(reason && { reason }) });
    }
  }

  /** Records a violation. A role calls this directly for a property that it checks on the whole history. */
  violated(violation: PropertyViolation): void {
    this.violations.push(violation);
    this.report?.(violation);
  }

  private judgeOf(composite: string): CompositeJudge {
    const known = this.judges.get(composite);
    if (known !== undefined) return known;
    const made = new CompositeJudge(this.properties, this.judgement);
    this.judges.set(composite, made);
    return made;
  }
}
