/**
 * Collects the evidence that a violation of a clause would be noticed, for `finality explain` and the generated docs. A `Witness` is one known way to violate
 * the clause (`breach`), such as a mutation or a sink with a built-in bug (`habit`), with the checks that catch it.
 */
import { DELEGATION_MUTATIONS } from '../../model/delegation/mutations.ts';
import type { ClauseId } from '../../model/registry/clauses.ts';
import { ACCEPTED_DIFFERENCES, clause, EXPECTED_VERDICTS, mutationRow } from '../../model/registry/index.ts';
import { CLAUSES_WITHOUT_CHECK } from '../../properties/clauses-without-check.ts';
import { KNOWN_VIOLATIONS, type KnownViolation } from '../../properties/composite/known-violations.ts';
import { documentOf } from './clause-coverage.ts';

export interface Witness {
  readonly breach: KnownViolation;
  /** The properties, vector checks, lint rules or cases that catch the violation. */
  readonly by: readonly [string, ...string[]];
}

/**
 * Whether the clause is a MUST in one of the two Internet-Drafts. Some check must then catch its violation, or there must be a recorded reason why none does.
 * The source of sagas is an article, which has no such levels.
 */
export const needsWitness = (id: ClauseId): boolean =>
  documentOf(id) !== 'SAGA' && /^MUST/.test(clause(id)?.level ?? '');

/** Returns the known violations of a clause, the clearest first. */
export function witnessesOf(id: ClauseId): readonly Witness[] {
  const known = (KNOWN_VIOLATIONS[id] ?? []).map((breach): Witness => ({ breach, by: [breach.by] }));
  const ids = known.flatMap(({ breach }) => (breach.kind === 'mutation' ? [breach.id] : []));
  return [...known, ...mutationsOf(id).filter(({ breach }) => !ids.includes(breach.id))];
}

/** Returns why no check catches a violation of the clause, or undefined if one does. */
export function whyUnnoticed(id: ClauseId): string | undefined {
  return witnessesOf(id).length > 0 ? undefined : CLAUSES_WITHOUT_CHECK[id]?.why;
}

type MutationWitness = Witness & { readonly breach: Extract<KnownViolation, { readonly kind: 'mutation' }> };

/** Mutations whose row in the registry says that they break the clause. */
function mutationsOf(id: ClauseId): readonly MutationWitness[] {
  const composite = EXPECTED_VERDICTS.filter((row) => mutationRow(row.id)?.breaks.includes(id)).map((row) => ({
    id: row.id,
    by: row.caughtBy.map(({ by }) => by).filter((by) => !isAccepted(row.id, by)),
  }));
  const gate = DELEGATION_MUTATIONS.filter(({ clauses }) => clauses.includes(id)).flatMap(({ id: row, caughtBy }) =>
    isRegistryRow(row) ? [{ id: row, by: caughtBy }] : [],
  );
  return [...composite, ...gate].flatMap(({ id: row, by: [first, ...others] }) =>
    first === undefined ? [] : [{ breach: { kind: 'mutation', id: row, by: first }, by: [first, ...others] }],
  );
}

const isAccepted = (mutation: string, by: string): boolean =>
  ACCEPTED_DIFFERENCES.some((each) => each.id === mutation && each.by === by);

const isRegistryRow = (id: string): id is `M-${string}` => id.startsWith('M-');

/** Names the violation in a few words, in the notation of the commands. */
export function knownViolationName(breach: KnownViolation): string {
  switch (breach.kind) {
    case 'mutation':
      return breach.id;
    case 'omission':
      return `omit=${breach.omission}`;
    case 'sink':
      return `sink ${breach.habit}`;
    case 'document':
      return `${breach.example} ${breach.value === undefined ? `without ${breach.at}` : `with ${breach.at} = ${JSON.stringify(breach.value)}`}`;
    case 'trace':
      return `trace "${breach.trace}"`;
    case 'receipt':
      return `receipt "${breach.receipt}"`;
  }
}

/** Returns the command or test that shows the violation being caught. */
export function commandShowing(breach: KnownViolation): string {
  switch (breach.kind) {
    case 'mutation':
      return `finality mutate --simulate --only ${breach.id}`;
    case 'omission':
      return `finality mutate --omit --only ${breach.omission}`;
    case 'sink':
      return `finality test sink builtin:reference+${breach.habit}`;
    case 'document':
      return `finality lint, on examples/${breach.example}.composite.json changed so`;
    case 'trace':
      return 'package/test/properties/pairs.test.ts';
    case 'receipt':
      return 'test/properties/vectors/vectors.test.ts';
  }
}
