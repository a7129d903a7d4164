/**
 * Makes the remarks for properties that `verify` has found violated, but that are not required and so do not fail the run. The `excuse` of
 * such a property says why it is not required.
 */
import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import type { ExploredProperty } from '../../properties/results/result.ts';
import { LACKS_ASSUMPTION } from '../../sims/systems/composite/required.ts';

const textOf = (ids: readonly string[]): string => `violated, but not required here: ${ids.join(', ')}`;

/**
 * A violation that an option such as `--without` has asked for gets a note. If a switch of the draft has dropped an assumption, the user may
 * not expect the violation, so it gets a warning.
 */
export function remarksOfUnrequired(properties: readonly ExploredProperty[]): readonly Remark[] {
  const violated = properties.filter(({ verdict, required }) => verdict === 'violated' && !required);
  const unasked = violated.filter(({ excuse }) => excuse?.startsWith(LACKS_ASSUMPTION) === true);
  const asked = violated.filter((each) => !unasked.includes(each)).map(({ property }) => property);
  return [
    ...unasked.map(({ property }) =>
      remark('violated-unclaimed', textOf([property]), { subject: property, rules: [property] }),
    ),
    ...(asked.length === 0 ? [] : [remark('violated-as-asked', textOf(asked))]),
  ];
}
