/**
 * Tells the fields of a role's context from misspelt names, which would make a guard or a property constant. A field that the first context lacks is
 * accepted if the role lists it as `optional`, or an action assigns it. `strict-data.ts` asks `mayLack` whenever the user's code reads an absent
 * field.
 */
import { intendedNameIfTypo, nearestNameAdvice } from '../../../model/nearest-name.ts';
import type { Chart } from '../../../model/system/chart.ts';

const REMEDY = "if that is meant, list it in the role's `optional`";

export class ContextFields {
  private readonly role: string;
  private readonly chart: Chart;
  private readonly declared: readonly string[];
  private readonly acceptsAll: boolean;
  /** The fields that any party has when it has started. */
  private readonly first = new Set<string>();
  /** The other fields that a step has assigned, unless they are declared. */
  private readonly added = new Set<string>();
  /** The fields that were read before any step had assigned them. A computed assignment, whose fields the chart does not show, may still do so. */
  private readonly awaited = new Set<string>();

  /** `acceptsAll` is set for a mutant, which may lack the action that assigns a field. */
  constructor(role: string, chart: Chart, declared: readonly string[], acceptsAll: boolean) {
    this.role = role;
    this.chart = chart;
    this.declared = declared;
    this.acceptsAll = acceptsAll;
  }

  noteFirstContext(context: object): void {
    for (const field of Object.keys(context)) this.first.add(field);
  }

  /** Notes the fields of a new context. Throws if a new field looks like a misspelling of a known one. */
  checkAssigned(context: object): void {
    for (const field in context) {
      if (this.isSettled(field)) continue;
      const meant = intendedNameIfTypo(
        field,
        this.known.filter((each) => each !== field),
      );
      if (meant !== undefined)
        throw new TypeError(
          `"${field}" is assigned, and the first context lacks it: ${nearestNameAdvice(field, [meant])}; ${REMEDY}`,
        );
      this.added.add(field);
    }
  }

  /** Says whether code may read this field although a context lacks it. */
  mayLack(field: string): boolean {
    if (this.isSettled(field) || this.chart.assignedFields.includes(field)) return true;
    if (!this.chart.hasComputedAssignments || intendedNameIfTypo(field, this.known) !== undefined) return false;
    this.awaited.add(field);
    return true;
  }

  /** Returns the end of the message about a name that `mayLack` has refused. */
  advice(field: string): string {
    return `${nearestNameAdvice(field, this.known)}; ${REMEDY}`;
  }

  /** At the end of a search or campaign, describes the fields that were read, and that no step has assigned. */
  neverAssigned(): readonly string[] {
    return [...this.awaited]
      .filter((field) => !this.isSettled(field))
      .map((field) => `the context of ${this.role} has no field "${field}" after any step: ${this.advice(field)}`);
  }

  warnings(): readonly string[] {
    if (this.added.size === 0) return [];
    return [
      `${this.role} assigns fields that its first context lacks: ${[...this.added].sort().join(', ')}; ${REMEDY}`,
    ];
  }

  private get known(): readonly string[] {
    return [...this.first, ...this.declared, ...this.added, ...this.chart.assignedFields];
  }

  private isSettled(field: string): boolean {
    return this.first.has(field) || this.added.has(field) || this.declared.includes(field) || this.acceptsAll;
  }
}
