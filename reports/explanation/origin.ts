/** Tells where the evidence of a failure comes from. `../evidence.ts` has recorded that in the field `where.name`. */
import type { Evidence } from '../check.ts';

/** A property is violated in a run of a model (`draft`), or in a recorded `trace`. */
export const isModelViolation = ({ where }: Evidence): boolean => where.name === 'draft' || where.name === 'trace';

/** The properties of a model that a user has written cite no clauses of our specification. */
export const isUserModelViolation = ({ where, clauses }: Evidence): boolean =>
  where.name === 'draft' && clauses.length === 0;

/** A real program has failed a case of its test. */
export const isTestCaseFailure = ({ where }: Evidence): boolean => where.name === 'case';

/** The evidence of a case is about one clause, or about the whole case. In the latter, its label names the case. */
export const isLabelledWithCase = (evidence: Evidence): boolean =>
  isTestCaseFailure(evidence) && evidence.label === evidence.where.value;

/** The linter has refused a document, and `where` has a JSON pointer into the document. */
export const isLintFinding = ({ where }: Evidence): boolean => where.name === 'pointer';
