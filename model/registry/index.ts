/**
 * What the sources say, as data: every clause, ambiguity, mutation and negative control, by permanent id. Code outside
 * this folder imports only this file. Like all of `model/`, it imports nothing from outside `model/` and reads no file
 * at run time.
 */
import { ACCEPTED_DIFFERENCES } from './accepted-differences.ts';
import { AMBIGUITIES_ACROSS } from './ambiguities-across.ts';
import { AMBIGUITIES_COMPOSITE } from './ambiguities-composite.ts';
import { AMBIGUITIES_GATE } from './ambiguities-gate.ts';
import { AMBIGUITIES_SAGA } from './ambiguities-saga.ts';
import { CHECK_KINDS } from './clause-row.ts';
import { CLAUSES, type Clause, type ClauseId } from './clauses.ts';
import { CONTROLS } from './controls.ts';
import { EXPECTED_VERDICTS, type ExpectedVerdict } from './expected-verdicts.ts';
import { MUTATIONS_CHILD } from './mutations-child.ts';
import { MUTATIONS_CLAIM } from './mutations-claim.ts';
import { MUTATIONS_COORDINATOR } from './mutations-coordinator.ts';
import { MUTATIONS_GATE } from './mutations-gate.ts';
import { MUTATIONS_HANDLE } from './mutations-handle.ts';
import { MUTATIONS_SAGA } from './mutations-saga.ts';
import type { Ambiguity, MutationRow, NegativeControl } from './types.ts';

export type { Ambiguity, Clause, ClauseId, ExpectedVerdict, MutationRow, NegativeControl };
export { ACCEPTED_DIFFERENCES, CHECK_KINDS, CLAUSES, CONTROLS, EXPECTED_VERDICTS };

export const AMBIGUITIES: readonly Ambiguity[] = [
  AMBIGUITIES_COMPOSITE,
  AMBIGUITIES_GATE,
  AMBIGUITIES_SAGA,
  AMBIGUITIES_ACROSS,
].flat();

export const MUTATION_ROWS: readonly MutationRow[] = [
  MUTATIONS_HANDLE,
  MUTATIONS_CHILD,
  MUTATIONS_COORDINATOR,
  MUTATIONS_CLAIM,
  MUTATIONS_GATE,
  MUTATIONS_SAGA,
].flat();

const byId = <Row extends { readonly id: string }>(rows: readonly Row[]): ReadonlyMap<string, Row> =>
  new Map(rows.map((row) => [row.id, row]));

const clauseById = byId(CLAUSES);
const ambiguityById = byId(AMBIGUITIES);
const mutationRowById = byId(MUTATION_ROWS);
const controlById = byId(CONTROLS);
const expectedById = byId(EXPECTED_VERDICTS);

export function isClauseId(text: string): text is ClauseId {
  return clauseById.has(text);
}

export function clause(id: string): Clause | undefined {
  return clauseById.get(id);
}

export function ambiguity(id: string): Ambiguity | undefined {
  return ambiguityById.get(id);
}

export function mutationRow(id: string): MutationRow | undefined {
  return mutationRowById.get(id);
}

/** What a mutation that can be run takes from its row here. */
interface RegisteredText {
  readonly title: string;
  readonly clauses: readonly ClauseId[];
}

/**
 * Adds the title and the clauses from the registry to a mutation that can be run. The mutation's own fields win. It has
 * its own title if the row covers more than what is run, or abbreviates roles. It has its own clauses if the row names
 * only an ambiguity.
 */
export function withRegisteredText<const Runnable extends Partial<RegisteredText> & { readonly id: `M-${string}` }>(
  runnable: Runnable,
): Runnable & RegisteredText {
  const row = mutationRowById.get(runnable.id);
  if (row === undefined) throw new RangeError(`the registry has no mutation ${runnable.id}`);
  return { title: row.mutation, clauses: row.breaks.filter(isClauseId), ...runnable };
}

/** Returns the checks that must catch a mutation of the composite protocol. They were chosen before it first ran. */
export function expectedVerdict(id: string): ExpectedVerdict | undefined {
  return expectedById.get(id);
}

export function control(id: string): NegativeControl | undefined {
  return controlById.get(id);
}
