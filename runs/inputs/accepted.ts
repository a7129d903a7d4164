/**
 * Parses `finality compare --accept LIST`, which names the properties that the author means to break. A claim of the specification cannot be accepted in this
 * way.
 */
import { nearestNameAdvice } from '../../model/nearest-name.ts';
import { CLAIMS_AS_SEVERE_AS_SPLIT, type Theorem } from '../../properties/theorems.ts';
import { DISHONEST_COORDINATOR } from '../../reports/text/claims.ts';
import { usageError } from '../input-error.ts';

/** `properties` has the ids of all compared properties, and `theorems` has the claims. */
export function acceptedFrom(
  list: string,
  properties: readonly string[],
  theorems: readonly Theorem[],
): readonly string[] {
  const isOfComposites = theorems.some(({ coordinator }) => coordinator === 'dishonest');
  const known = [...new Set(properties), ...(isOfComposites ? [DISHONEST_COORDINATOR] : [])];
  const names = [...new Set(list.split(',').map((name) => name.trim()))].sort();
  for (const name of names) {
    if (!known.includes(name))
      throw usageError(`--accept: these drafts have no rule "${name}"; ${nearestNameAdvice(name, known)}`);
    const theorem = [...theorems, ...CLAIMS_AS_SEVERE_AS_SPLIT].find(({ property }) => property === name);
    if (theorem === undefined) continue;
    if (theorem.isOwn)
      throw usageError(`--accept: ${name} is a claim of the draft itself; repair the draft, or remove that property`);
    const remedy = isOfComposites
      ? 'a draft that gives it up lists what it keeps under `claims`'
      : 'repair the draft, or compare it with a draft that lacks the claim too';
    throw usageError(`--accept: ${name} is the claim "${theorem.name}", which cannot be accepted as broken; ${remedy}`);
  }
  return names;
}
