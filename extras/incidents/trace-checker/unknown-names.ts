/**
 * `UnknownNames` collects the names in a trace or journal that nothing defines, each with its first line and the nearest known name. The
 * checks of fields, children and steps report to `note`. A name that may change the verdict prevents a pass, and any other is only a
 * warning.
 */
import { excerpt } from '../../../model/excerpt.ts';
import { nearestName } from '../../../model/nearest-name.ts';
import type { UnknownName } from '../../../properties/results/unknown-name.ts';

/** At most so many serious names are kept, and as many harmless ones, so that harmless names never crowd a serious one out. */
const MOST_KEPT = 100;

export interface UnknownNameReport extends Pick<UnknownName, 'kind' | 'name' | 'mayChangeVerdict'> {
  /** These names could have stood there. */
  readonly known: Iterable<string>;
  /** This says what is wrong with the name, if there is more to say than that it is unknown. */
  readonly why?: string;
  /** The report is provisional, and is withdrawn if another line shows the name to be harmless, as with a field on lines of many types. */
  readonly isProvisional?: boolean;
  /** This is the name's line, if that is not the line that is being read. */
  readonly line?: number;
}

export type NoteUnknownName = (report: UnknownNameReport) => unknown;

export class UnknownNames {
  /** The reader sets this to the number of the line that is being read. */
  line = 0;
  private readonly serious = new Map<string, UnknownName>();
  private readonly harmless = new Map<string, UnknownName>();
  private readonly inDoubt = new Set<string>();

  readonly note: NoteUnknownName = ({
    kind,
    name,
    mayChangeVerdict,
    isProvisional: isInDoubt,
    known,
    why = 'is unknown',
    line = this.line,
  }) => {
    const kept = mayChangeVerdict ? this.serious : this.harmless;
    const key = `${kind} ${name}`;
    if (isInDoubt === true && this.harmless.has(key)) return;
    if (isInDoubt !== true && this.inDoubt.delete(key) && !mayChangeVerdict) this.serious.delete(key);
    if (kept.size >= MOST_KEPT || kept.has(key)) return;
    if (isInDoubt === true) this.inDoubt.add(key);
    const nearest = nearestName(name, known) ?? null;
    const hint = nearest === null ? '' : `; the nearest known name is ${JSON.stringify(nearest)}`;
    const says = `the ${kind} ${excerpt(JSON.stringify(name))} ${why}${hint}`;
    kept.set(key, { kind, name: excerpt(name), nearest, line, mayChangeVerdict, says });
  };

  all(): readonly UnknownName[] {
    return [...this.serious.values(), ...this.harmless.values()].sort((a, b) => a.line - b.line);
  }
}
