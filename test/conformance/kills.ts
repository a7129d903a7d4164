/**
 * Mutants on two levels. `.ci/search` runs every case on a mutant and checks the role's `kills.json`, which has one case for each mutant
 * that breaks an expected clause. Elsewhere a mutant meets only that case. This command rewrites the file:
 * `CHECKS=search SEED=1 npx vitest run test/conformance/ROLE/mutants.full.test.ts --update` (for agents, `mutants.realtime.test.ts`).
 */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import type { CaseResult } from '../../properties/results/result.ts';
import { expectAdvised } from './advised.ts';
import { fileOfRole } from './role-files.ts';

export interface Expected<Name extends string = string> {
  readonly mutant: Name;
  /** Row of the registry, field case, clause, or public report that the fault comes from. */
  readonly from: string;
  /** Clauses and properties, each of which the suite must report. */
  readonly breaks: readonly string[];
}

/** The clauses that failed. The sink's expected sets also name violated properties. */
export function brokenIn(cases: readonly CaseResult[], withProperties = false): readonly string[] {
  const found = cases.flatMap(({ failed, violated }) => [
    ...failed.map(({ clause }) => clause),
    ...(withProperties ? violated : []).map(({ property }) => property),
  ]);
  return [...new Set(found)].sort();
}

/** Cases that broke off by a fault of the target or the harness. A mutant may keep a trigger from coming: that is not judged. */
export const erredIn = (cases: readonly CaseResult[]): readonly CaseResult[] =>
  cases.filter(({ verdict }) => verdict.verdict === 'could not run' && verdict.fault !== 'limit');

export class Kills {
  readonly recorded: Readonly<Record<string, string>>;
  private readonly found: Record<string, string> = {};
  private readonly file: string;
  private readonly role: string;
  private readonly withProperties: boolean;

  constructor(role: string) {
    this.role = role;
    this.withProperties = role === 'sink';
    this.file = fileOfRole(role, 'kills.json');
    this.recorded = JSON.parse(readFileSync(this.file, 'utf8'));
  }

  /** Plays the recorded case, which must fail for an expected clause and for none outside `allowed`. */
  async replay(
    { mutant, breaks }: Omit<Expected, 'from'>,
    play: (only: readonly string[]) => Promise<{ readonly cases: readonly CaseResult[] }>,
    allowed: readonly string[] | 'any' = breaks,
  ): Promise<void> {
    const id = this.recorded[mutant];
    if (id === undefined) throw new Error(`${this.file} has no case for ${mutant}: run the search with --update`);
    const { cases } = await play([id]);
    const broken = brokenIn(cases, this.withProperties);
    expect(cases.map((each) => [each.id, each.verdict.verdict])).toEqual([[id, 'failed']]);
    expect(
      breaks.filter((label) => broken.includes(label)),
      `expected clauses among ${broken}`,
    ).not.toEqual([]);
    expect(
      broken.filter((label) => allowed !== 'any' && !allowed.includes(label)),
      'clauses that are not expected',
    ).toEqual([]);
    expectAdvised(`${this.role}/mutants/${mutant}`, cases);
  }

  /** The recorded case stays while it kills; otherwise the first one that breaks most of what is expected replaces it. */
  note({ mutant, breaks }: Omit<Expected, 'from'>, cases: readonly CaseResult[]): void {
    const score = (each: CaseResult) =>
      brokenIn([each], this.withProperties).filter((label) => breaks.includes(label)).length;
    const killers = cases.filter((each) => score(each) > 0).sort((one, other) => score(other) - score(one));
    const killer = killers.find(({ id }) => id === this.recorded[mutant]) ?? killers[0];
    if (killer !== undefined) this.found[mutant] = killer.id;
  }

  /** After the search has noted every mutant. */
  async check(): Promise<void> {
    const sorted = Object.entries(this.found).sort(([one], [other]) => (one < other ? -1 : 1));
    await expect(`${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`).toMatchFileSnapshot(this.file);
  }
}
