/** Records the trace of a trial, and passes each observation to the monitors of its transaction, which report violated properties. */
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import { CompositeJudge } from '../../../properties/judge.ts';
import type { MonitorSettings, Property, PropertyId } from '../../../properties/property.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';

export interface Violation {
  readonly property: PropertyId;
  readonly composite: string;
  /** The observation that completed it. */
  readonly seq: number;
  /** The earlier observation that it contradicts, if a whole history was judged and no monitor knows that. */
  readonly otherSeq?: number;
  readonly reason?: Reason | undefined;
}

/** The transaction that an observation is about. `handleId` names the signed permission with which a child was asked to prepare. */
export interface About {
  readonly compositeId: string;
  readonly childId?: string;
  readonly handleId?: string;
  /** The name of the party, if several have the same role in the protocol. The default is that role's name. A child is always called by its id. */
  readonly party?: string;
}

export class Recorder {
  readonly trace: Observation[] = [];
  readonly violations: Violation[] = [];
  readonly properties: readonly Property[];
  readonly judgement: MonitorSettings;
  private readonly judges = new Map<string, CompositeJudge>();
  private readonly report: ((violation: Violation) => void) | undefined;

  constructor(properties: readonly Property[], judgement: MonitorSettings, report?: (violation: Violation) => void) {
    this.report = report;
    this.properties = properties;
    this.judgement = judgement;
  }

  record(at: number, role: Role, { compositeId, childId, handleId, party }: About, body: ObservationBody): void {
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

  /** Also for a property that is judged on a whole history, and not by a monitor. */
  violated(violation: Violation): void {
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
