/**
 * Computes the digest of an act, and the digest of a composite, which the source calls d(C). Handles are signed over
 * these digests, so any change of the hashed text makes existing handles and documents invalid.
 *
 * d(C) covers the join rule and four fields of each child, and nothing else (CEF-DIG-06 to CEF-DIG-09, AMB-30).
 */
import { hash } from 'node:crypto';
import { canonicalJson } from '../json/canonical-json.ts';
import { type BindingRules, REFERENCE_BINDING } from './binding-rules.ts';

/** The fields of one child that d(C) covers. The source writes them as (id_i, d(C_i), S_i, required_i). */
export interface ChildTuple {
  readonly childId: string;
  readonly actDigest: string;
  readonly sinkId: string;
  readonly required: boolean;
}

/**
 * Returns `sha256:` and the lower-case hex SHA-256 of the act's canonical JSON (RFC 8785). It throws `NotIJson` for a
 * value that JSON cannot hold exactly.
 */
export function actDigest(act: unknown): string {
  return hashOf(canonicalJson(act));
}

function hashOf(text: string): string {
  return `sha256:${hash('sha256', text)}`;
}

/**
 * Computes d(C) = Hash(Canon(join_rule, sort_by_id[(id_i, d(C_i), S_i, required_i)])), as CEF-DIG-06 defines it. Canon
 * is the canonical JSON of nested arrays, in which no two lists have the same text. Only mutations pass `rules`, in
 * order to plant a bug.
 */
export function compositeDigest(
  joinRule: string,
  tuples: readonly ChildTuple[],
  rules: BindingRules = REFERENCE_BINDING,
): string {
  const rows = tuples.map(({ childId, actDigest: act, sinkId, required }) =>
    rules.digestCovers === 'required_flag' ? [childId, act, sinkId, required] : [childId, act, sinkId],
  );
  const text = rules.canon === 'json' ? canonicalJson : concatenated;
  // Lint reports equal ids (CEF-DIG-05). The second key keeps the digest independent of the document's order even then.
  const ordered =
    rules.digestOrder === 'as_presented'
      ? rows
      : rows
          .map((row) => ({ id: String(row[0]), text: canonicalJson(row), row }))
          .sort((a, b) => byCodeUnit(a.id, b.id) || byCodeUnit(a.text, b.text))
          .map(({ row }) => row);
  return hashOf(text([joinRule, ordered]));
}

/** The planted bug M-04 joins the fields without boundaries, so two different lists can give the same text. */
function concatenated(value: readonly unknown[]): string {
  return value.flat(2).map(String).join('');
}

/** Compares by UTF-16 code units, as RFC 8785 does. The order of a locale would differ between computers. */
function byCodeUnit(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
