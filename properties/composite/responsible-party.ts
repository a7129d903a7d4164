/**
 * Tells a report which party is responsible for a property. That is not always the party at which the violation
 * showed: a child's post may reveal a fault of the log.
 */
import { clause } from '../../model/registry/index.ts';
import type { Property } from '../property.ts';

/** No single party can break such a property. It fails because some other rule was broken. */
const TOGETHER = 'all parties together';

/** A property lists its main clause first, and the registry notes whom each clause addresses as its `role`. */
export function responsiblePartyOf({ clauses: [mainClause = ''] }: Pick<Property, 'clauses'>): string {
  const role = clause(mainClause)?.role;
  /** These clauses are about the whole transaction, or about what a whole deployment may claim. */
  if (role === undefined || role === 'composite' || role === 'profile') return TOGETHER;
  /** A clause about handles and digests is enforced by the sink that verifies them. */
  return role === 'handle/digest' ? 'child sink' : role;
}
