/**
 * Reports misspelt names in an effects file that only a run can check, such as the field of a request that `same` names. Each run notes, by the name's path in
 * the file, whether it has found the name (`noteFound`) or looked for it in vain (`noteMissed`). A name is reported only if some run misses it and no run
 * finds it.
 */
import * as z from 'zod';
import { pointerOf } from '../../../model/input.ts';
import { intendedNameIfTypo, nearestName } from '../../../model/nearest-name.ts';
import { pointerInSource, type Spec } from './spec.ts';

const missSchema = z.object({
  /** The JSON pointer of the name in the file. */
  id: z.string(),
  text: z.string(),
  /** True if the right name could change the verdict. No run passes then. */
  isDecisive: z.boolean(),
  /** True if the miss only concerns the set-up, and leaves nothing untested. */
  isHint: z.literal(true).optional(),
  /** The name of the store, if the miss is a store that the program has not used. */
  store: z.string().optional(),
});
export type MissedName = z.infer<typeof missSchema>;

export const lookedUpSchema = z.object({ found: z.array(z.string()), missed: z.array(missSchema) });
export type NameLookupResults = z.infer<typeof lookedUpSchema>;

export type EffectsFilePath = readonly (string | number)[];

export class NameLookupLog {
  private readonly spec: Spec;
  private readonly found = new Set<string>();
  private readonly missed = new Map<string, MissedName>();

  constructor(spec: Spec) {
    this.spec = spec;
  }

  noteFound(path: EffectsFilePath): void {
    this.found.add(pointerOf(path));
  }

  noteMissed(path: EffectsFilePath, text: string, isDecisive: boolean): void {
    const id = pointerOf(path);
    const known = this.missed.get(id);
    if (known === undefined || (isDecisive && !known.isDecisive))
      this.missed.set(id, { id, text: `${placeInFileText(this.spec, path)}: ${text}`, isDecisive });
  }

  /** A system may have a store that its actions do not need. But the program may also use another one, where it gets no faults. */
  missStore(path: EffectsFilePath, store: string): void {
    const id = pointerOf(path);
    const text = `${placeInFileText(this.spec, path)}: the program neither read nor wrote ${store} while it was tested`;
    this.missed.set(id, { id, text, isDecisive: false, store });
  }

  /** Notes a field that has no effect. */
  hint(path: EffectsFilePath, text: string): void {
    const id = pointerOf(path);
    if (!this.missed.has(id))
      this.missed.set(id, {
        id,
        text: `${placeInFileText(this.spec, path)}: ${text}`,
        isDecisive: false,
        isHint: true,
      });
  }

  get all(): NameLookupResults {
    return { found: [...this.found].sort(), missed: [...this.missed.values()].filter(({ id }) => !this.found.has(id)) };
  }
}

export function placeInFileText({ lineOf, source }: Spec, path: EffectsFilePath): string {
  const line = lineOf?.(pointerOf(path));
  return line === undefined ? pointerInSource(source, pointerOf(path)) : `line ${line} of the file`;
}

/** Returns each miss once whose name no run has found, the decisive misses first. */
export function namesMissedInAllRuns(runs: readonly NameLookupResults[]): readonly MissedName[] {
  const found = new Set(runs.flatMap((run) => run.found));
  return runs
    .flatMap((run) => run.missed)
    .sort((a, b) => Number(b.isDecisive) - Number(a.isDecisive))
    .filter(({ id }) => !found.has(id) && found.add(id));
}

const wordsOf = (name: string): readonly string[] =>
  name
    .replace(/(?<=[a-z\d])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? [];

/** Whether all words of `part` are in `whole`, as those of `order` are in `metadata.orderId`. */
export const isPartOf = (part: string, whole: string): boolean =>
  wordsOf(part).length > 0 && wordsOf(part).every((word) => wordsOf(whole).includes(word));

/** Returns the known name that the user has very likely meant, if any. */
export const meantName = (name: string, known: readonly string[]): string | undefined =>
  intendedNameIfTypo(name, known) ?? known.find((each) => isPartOf(name, each) || isPartOf(each, name));

/** Returns an ending for a message, such as `; the nearest is "order"`, or an empty string. */
export function nearestNameSuffix(name: string, known: readonly string[]): string {
  const nearest = meantName(name, known) ?? nearestName(name, known);
  return nearest === undefined ? '' : `; the nearest is "${nearest}"`;
}
