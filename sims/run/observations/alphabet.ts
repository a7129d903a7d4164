/**
 * This class translates between the observations of one act and their integer ids, and owns the monitors that read those ids. An id stands
 * for an *abstract observation*, which lacks its time and the names of its act, party and child. Each system has a subclass that
 * supplies these names.
 */
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';
import { CompiledMonitor } from '../../../properties/compiled/compiled-monitor.ts';
import { JointMonitor } from '../../../properties/compiled/joint-monitor.ts';
import { monitorSettingsFor, type Property } from '../../../properties/property.ts';
import { ObservationIds } from './observation-ids.ts';
import { NO_CAUSE, type Recorder } from './recorder.ts';

/** The subject of an observation is the act, and perhaps the child, that it is about. */
export interface ObservationSubject {
  /** This is the index of the act among those that run side by side. */
  readonly act: number;
  readonly child?: string | undefined;
}

/** The field `composite` of an observation has the name of its act, also if that act is a task or a saga. */
export type SubjectNames = Pick<Observation, 'composite' | 'party'> & Pick<ObservationSubject, 'child'>;

export abstract class ObservationCodec {
  /** This monitor checks all properties at once. */
  readonly jointMonitor: JointMonitor;
  readonly observationIds = new ObservationIds();

  constructor(properties: readonly Property[]) {
    /** Only the monitors of composites read the switches in these settings, and composites do not use this class. */
    const monitorSettings = monitorSettingsFor(REFERENCE_SWITCHES);
    this.jointMonitor = new JointMonitor(properties.map((property) => new CompiledMonitor(property, monitorSettings)));
  }

  /** Returns the id of an observation by this role, about a required child or else about the whole act. */
  observationId(role: Role, body: ObservationBody, isAboutChild = false): number {
    return this.observationIds.number({ role, body, about: isAboutChild ? 'required' : 'composite' });
  }

  /** Turns an id back into a full observation, with the index `seq` and the time `at`. `cause` is the `seq` of the observation that has led to it. */
  observation(
    id: number,
    seq: number,
    at: number,
    { cause = NO_CAUSE, ...subject }: ObservationSubject & { readonly cause?: number },
  ): Observation {
    const abstractObservation = this.observationIds.all[id];
    if (abstractObservation === undefined) throw new RangeError(`no observation has the id ${id}`);
    const { composite, party, child } = this.namesIn(abstractObservation, subject);
    const optionalFields = { ...(child !== undefined && { child }), ...(cause >= 0 && { cause }) };
    return {
      seq,
      at,
      composite,
      role: abstractObservation.role,
      party,
      ...optionalFields,
      ...abstractObservation.body,
    } as Observation;
  }

  /** Returns the recorded observations whose `seq` is below `end`. */
  trace({ observationIds: ids, times, composites, causes }: Recorder, end?: number): readonly Observation[] {
    return ids.slice(0, end).map((id, seq) =>
      this.observation(id, seq, times[seq] as number, {
        act: composites[seq] as number,
        cause: causes[seq] as number,
      }),
    );
  }

  protected abstract namesIn(abstractObservation: AbstractObservation, subject: ObservationSubject): SubjectNames;
}
