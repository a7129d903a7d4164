/** A property that is violated and not required does not fail `verify`, so it gets a remark. */
import { type Remark, remark } from '../../properties/results/remarks/index.ts';
import type { ExploredProperty } from '../../properties/results/result.ts';
import { LACKS_ASSUMPTION } from '../../sims/systems/composite/required.ts';

const textOf = (ids: readonly string[]): string => `violated, but not required here: ${ids.join(', ')}`;

/** An option such as `--without` asks for a violation. A switch of the draft drops a claim without saying so. */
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
