/** A search computes each step once, so it must not pass a system whose machines keep state outside their contexts. */
import { hiddenStateIn } from '../../model/machine/hidden-state.ts';
import { type Model, SystemRefused } from '../../model/system/model.ts';

/** Throws `SystemRefused`. */
export function refuseHiddenState({ parties }: Model): void {
  const problem = hiddenStateIn(parties.flatMap(({ behaviour }) => behaviour.computed?.() ?? []));
  if (problem !== undefined) throw new SystemRefused(problem);
}
