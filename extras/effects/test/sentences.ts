/** The patterns of the core's tests, with the reasons that only `test effects` gives. */
import { REASONS, type ReasonRow } from '../../../extras/effects/advice/causes.ts';
import * as core from '../../../test/sentences.ts';

export { pattern } from '../../../test/sentences.ts';

const reasonOf = (key: string) => (REASONS as Readonly<Record<string, ReasonRow>>)[key];

export function causeOf(key: string, facts?: core.Facts): RegExp {
  const reason = reasonOf(key);
  return reason === undefined ? core.causeOf(key, facts) : core.filled(reason.cause, facts);
}

export function fixOf(key: string, facts?: core.Facts): RegExp {
  const reason = reasonOf(key);
  return reason === undefined ? core.fixOf(key, facts) : core.filled(reason.fix, facts);
}
