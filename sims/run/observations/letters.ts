/**
 * This file gives observations their ids, in the order in which runs first meet them. An id stands for a *template*, which is an observation
 * without its time and the names of its act and child. A system has few different templates, so a run can record and check each observation as
 * one small integer.
 */
import type { Letter } from '../../../properties/compiled/letter.ts';

export class Letters {
  /** The index of a template in this list is its id. */
  readonly all: Letter[] = [];
  /** Ids depend on the order in which a thread has met the templates, so the hash of a run uses these hashes of their contents. */
  readonly hashes: number[] = [];
  private readonly idsByKey = new Map<string, number>();

  /** Returns the id of a template, and adds the template if it is new. The hashes of runs depend on the form of the key. */
  number(template: Letter): number {
    const child = template.child === undefined ? '' : ` ${template.child}`;
    const key = `${template.role} ${template.party ?? ''} ${template.about} ${JSON.stringify(template.body)}${child}`;
    const known = this.idsByKey.get(key);
    if (known !== undefined) return known;
    const number = this.all.length;
    this.all.push(template);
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
