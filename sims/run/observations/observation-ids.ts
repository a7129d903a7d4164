/**
 * This file gives observations their ids, in the order in which runs first meet them. An id stands for an *abstract observation*, which lacks
 * its time and the names of its act and child. A system has few different ones, so a run can record and check each observation as one small
 * integer.
 */
import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';

export class ObservationIds {
  /** The index of an abstract observation in this list is its id. */
  readonly all: AbstractObservation[] = [];
  /** Ids depend on the order in which a thread has met the abstract observations, so the hash of a run uses these hashes of their contents. */
  readonly hashes: number[] = [];
  private readonly idsByKey = new Map<string, number>();

  /** Returns the id of an abstract observation, and adds the abstract observation if it is new. The hashes of runs depend on the form of the key. */
  number(observation: AbstractObservation): number {
    const child = observation.child === undefined ? '' : ` ${observation.child}`;
    const key = `${observation.role} ${observation.party ?? ''} ${observation.about} ${JSON.stringify(observation.body)}${child}`;
    const known = this.idsByKey.get(key);
    if (known !== undefined) return known;
    const number = this.all.length;
    this.all.push(observation);
    this.idsByKey.set(key, number);
    this.hashes.push(hashOf(key));
    return number;
  }
}

/** This is the 32-bit hash FNV-1a, over the UTF-16 code units of the text. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}
