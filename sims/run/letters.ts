/** The alphabet of observations met so far: a letter is an observation without its place, its time and the names in it. */
import type { Letter } from '../../properties/compiled-monitor.ts';

export class Letters {
  readonly all: Letter[] = [];
  /** Hash of what a letter says, so that the hash of a run does not depend on which letter was met first. */
  readonly hashes: number[] = [];
  private readonly byKey = new Map<string, number>();

  number(letter: Letter): number {
    const child = letter.child === undefined ? '' : ` ${letter.child}`;
    const key = `${letter.role} ${letter.party ?? ''} ${letter.about} ${JSON.stringify(letter.body)}${child}`;
    const known = this.byKey.get(key);
    if (known !== undefined) return known;
    const index = this.all.length;
    this.all.push(letter);
    this.byKey.set(key, index);
    this.hashes.push(hashOf(key));
    return index;
  }
}

/** FNV-1a over code units. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return hash;
}
