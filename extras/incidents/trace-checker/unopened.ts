/**
 * `UnopenedComposites` reports a composite that has lines, but no line that opens it, such as `composite.issued`. Its name may be misspelt, as "C71"
 * for "C17", and then those lines are missing from the other composite, whose verdict may be wrong. `trace-check.ts` calls `observe` for each line,
 * and `end` after the last.
 */
import type { Observation } from '../../../model/observation.ts';
import { OPENED_BY } from './line-names.ts';
import type { UnknownNames } from './unknown-names.ts';

const MOST_KEPT = 100;

export class UnopenedComposites {
  private readonly unknown: UnknownNames;
  /** These composites were opened last. The report suggests the nearest of these names. */
  private readonly opened: string[] = [];
  /** For each composite that is not opened yet, this has its first line, and the names that had been opened shortly before. */
  private readonly waiting = new Map<string, { readonly line: number; readonly before: readonly string[] }>();

  constructor(unknown: UnknownNames) {
    this.unknown = unknown;
  }

  /** `isFirst` says that no earlier line is about this composite. */
  observe({ composite, type }: Observation, isFirst: boolean): void {
    const { opened, waiting } = this;
    if (OPENED_BY[type] !== undefined) {
      if (opened.push(composite) > 2 * MOST_KEPT) opened.splice(0, MOST_KEPT);
      if (!isFirst) waiting.delete(composite);
    } else if (isFirst && waiting.size < MOST_KEPT)
      waiting.set(composite, { line: this.unknown.line, before: [...opened] });
  }

  /** A trace may leave out all opening lines. Then every child counts as required, which is worth only a warning. */
  end(): void {
    const why = 'is opened by no composite.issued, saga.started or task.delegated';
    const mayChangeVerdict = this.opened.length > 0;
    for (const [name, { line, before }] of this.waiting)
      this.unknown.note({ kind: 'composite', name, known: [...before, ...this.opened], mayChangeVerdict, why, line });
  }
}
