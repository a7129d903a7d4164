/** The names in a trace or journal that nothing defines, each with the first line that has it. */
import { excerpt } from '../../../model/excerpt.ts';
import { nearestName } from '../../../model/nearest-name.ts';
import type { UnknownName } from '../../../properties/results/unknown-name.ts';

/** For those that may change the verdict, and again for the others, so that harmless ones never crowd one out. */
const MOST_KEPT = 100;

export interface Stranger extends Pick<UnknownName, 'kind' | 'name' | 'mayChangeVerdict'> {
  /** The names that could have stood there. */
  readonly known: Iterable<string>;
  /** What is wrong with it, if it is more than that it is unknown. */
  readonly why?: string;
  /** It is harmless after all if another line shows that, as for a field that a recorder writes on lines of many types. */
  readonly isInDoubt?: boolean;
  /** If it is not the line that is being read. */
  readonly line?: number;
}

export type Note = (stranger: Stranger) => unknown;

export class UnknownNames {
  /** The line that is being read. */
  line = 0;
  private readonly grave = new Map<string, UnknownName>();
  private readonly harmless = new Map<string, UnknownName>();
  private readonly inDoubt = new Set<string>();

  readonly note: Note = ({ kind, name, mayChangeVerdict, isInDoubt, known, why = 'is unknown', line = this.line }) => {
    const kept = mayChangeVerdict ? this.grave : this.harmless;
    const key = `${kind} ${name}`;
    if (isInDoubt === true && this.harmless.has(key)) return;
    if (isInDoubt !== true && this.inDoubt.delete(key) && !mayChangeVerdict) this.grave.delete(key);
    if (kept.size >= MOST_KEPT || kept.has(key)) return;
    if (isInDoubt === true) this.inDoubt.add(key);
    const nearest = nearestName(name, known) ?? null;
    const hint = nearest === null ? '' : `; the nearest known name is ${JSON.stringify(nearest)}`;
    const says = `the ${kind} ${excerpt(JSON.stringify(name))} ${why}${hint}`;
    kept.set(key, { kind, name: excerpt(name), nearest, line, mayChangeVerdict, says });
  };

  all(): readonly UnknownName[] {
    return [...this.grave.values(), ...this.harmless.values()].sort((a, b) => a.line - b.line);
  }
}
