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
import type { Ambiguity, Control, MutationRow } from './types.ts';

export type { Ambiguity, Clause, ClauseId, Control, ExpectedVerdict, MutationRow };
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
 * A mutation that can be run, with title and clauses of its row here. It brings a title if the row covers more than what is
 * run, or uses the registry's letters for roles; it brings clauses if the row names only an ambiguity.
 */
export function withRegisteredText<const Own extends Partial<RegisteredText> & { readonly id: `M-${string}` }>(
  own: Own,
): Own & RegisteredText {
  const row = mutationRowById.get(own.id);
  if (row === undefined) throw new RangeError(`the registry has no mutation ${own.id}`);
  return { title: row.mutation, clauses: row.breaks.filter(isClauseId), ...own };
}

/** What must notice a mutation of the composite draft here, decided before it first ran. */
export function expectedVerdict(id: string): ExpectedVerdict | undefined {
  return expectedById.get(id);
}

export function control(id: string): Control | undefined {
  return controlById.get(id);
}
