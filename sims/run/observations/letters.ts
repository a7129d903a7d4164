/**
 * This file numbers letters in the order in which runs first meet them. A letter is an observation without its time and the names of
 * its act and child. A system has few different letters, so a run can record and check each observation as one small integer.
 */
import type { Letter } from '../../../properties/compiled/letter.ts';

export class Letters {
  /** The index of a letter in this list is its number. */
  readonly all: Letter[] = [];
  /** Numbers depend on the order in which a thread has met the letters, so the hash of a run uses these hashes of their contents. */
  readonly hashes: number[] = [];
  private readonly numbersByKey = new Map<string, number>();

  number(letter: Letter): number {
    const child = letter.child === undefined ? '' : ` ${letter.child}`;
    const key = `${letter.role} ${letter.party ?? ''} ${letter.about} ${JSON.stringify(letter.body)}${child}`;
    const known = this.numbersByKey.get(key);
    if (known !== undefined) return known;
    const number = this.all.length;
    this.all.push(letter);
    this.numbersByKey.set(key, number);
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
