/** A composite act as a scene: an end is good if nothing is violated that the draft claims, and nothing stays open. */

import type { Draft } from '../../../../model/composite/draft.ts';
import { propertySet } from '../../../../properties/property-set.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { type Act, childAt } from '../../../composite/act.ts';
import type { ExplorationContext } from '../../../model-checker/no-return/context.ts';
import { StateSpace } from '../../../model-checker/successors/state-space.ts';
import { isRequired } from '../required.ts';
import { compositeAssembly } from './assembly.ts';
import type { CompositeBounds } from './bounds.ts';

/** Time bounds need a clock. */
const JUDGED = PROPERTIES.filter(({ id }) => id !== 'TB');

/** A sink's own refusal, or an answer that never comes: it may happen at any time, but it need not. */
const LUCK = /\bact:(refused|at_once)\b|\bverification:EF-081\b|\bpresented:(?!bound\b)/;

export function compositeContext(draft: Draft, act: Act, bounds: CompositeBounds): ExplorationContext {
  const rows = new StateSpace(compositeAssembly(draft, act, bounds, JUDGED), { deadMessages: true });
  const { observer } = rows.assembly;
  const required = propertySet(JUDGED.flatMap((each, index) => (isRequired(each, draft) ? [index] : [])));
  const isUnheard = (letter: number) => {
    const heard = observer?.observation(letter, 0, undefined, 0);
    return heard?.type === 'log.answered' && (heard.outcome === 'unknown' || heard.outcome === 'refused_no_value');
  };
  return {
    rows,
    nameOf: (place) => childAt(act, place),
    required,
    isLuck: ({ name, said }) => LUCK.test(name) || said.some(({ letter }) => isUnheard(letter)),
  };
}
