import { readFileSync } from 'node:fs';
import { inCorpus } from '../../corpus.ts';

export interface Fault {
  readonly id: string;
  readonly role: 'sink' | 'coordinator' | 'saga' | 'effects' | 'log';
  /** The right program, from the root of the repository. */
  readonly base: string;
  readonly edits: readonly { readonly find: string; readonly replace: string }[];
  readonly cause: string;
}

export const faults = JSON.parse(readFileSync(inCorpus('advice/faults.json'), 'utf8')) as readonly Fault[];

export const textOf = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');

/** The faulty program. Throws unless each edit applies exactly once. */
export function faulty({ id, base, edits }: Fault): string {
  return edits.reduce((text, { find, replace }) => {
    const parts = text.split(find);
    if (parts.length !== 2) throw new Error(`${id}: ${base} has ${parts.length - 1} times: ${find}`);
    return parts.join(replace);
  }, textOf(base));
}
