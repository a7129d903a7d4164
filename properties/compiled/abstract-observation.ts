/**
 * This file defines the input of compiled monitors. An *abstract observation* is an observation without its index, its time, and the names
 * of its composite and child, such as "a required child posts". Runs have few different ones, so each gets an id, and a table can have a
 * transition for each. A monitor that is compiled must therefore not read the omitted fields.
 */
import type { Role } from '../../model/names.ts';
import type { Observation, ObservationBody } from '../../model/observation.ts';
import type { ChildMembership } from '../property.ts';

export interface AbstractObservation {
  /** This is the role of the party that has made the observation. */
  readonly role: Role;
  /** The body says what has happened, such as `{ type: 'posted' }`. */
  readonly body: ObservationBody;
  /** The observation is about the whole composite, or about a child of this kind. An `unprepared` child is required, but cannot prepare. */
  readonly about: 'composite' | 'required' | 'unprepared' | 'optional';
  /** The party is named only if the role does not identify it, as with a second coordinator. */
  readonly party?: string;
  /** The child is named only if monitors must tell children apart, as with the steps of a saga. */
  readonly child?: string;
}

/** Returns the kind of child that an abstract observation is about, in the form that a monitor's step takes. */
export function toChildMembership(about: AbstractObservation['about']): ChildMembership {
  return about === 'composite' ? 'none' : about;
}

const fullObservations = new WeakMap<AbstractObservation, Observation>();

/** Returns a full observation that a monitor's function can take, with placeholders in the omitted fields. */
export function withPlaceholderFields(abstracted: AbstractObservation): Observation {
  const known = fullObservations.get(abstracted);
  if (known !== undefined) return known;
  const { role, body, about, party = role, child = 'child' } = abstracted;
  const childField = about === 'composite' ? {} : { child };
  const observation = { ...body, seq: 0, at: 0, composite: 'composite', party, role, ...childField } as Observation;
  fullObservations.set(abstracted, observation);
  return observation;
}
