/** What the server needs of the thing that is explored, whichever engine runs it. */

import { placeOfKey } from '../../../model/machine/statechart.ts';
import type { ExploredPlace } from '../../../properties/results/exploration.ts';
import type { explorerPage } from '../../../reports/index.ts';
import { meaningOf } from '../../../runs/clause-text.ts';
import type { Explorable } from '../../../sims/model-checker/explorer/explorable.ts';
import { Explorer } from '../../../sims/model-checker/explorer/explorer.ts';
import { type SavedPath, savedPathOf } from '../../../sims/model-checker/explorer/saved-path.ts';
import { NearestViolation } from './nearest-violation.ts';

type Surroundings = Parameters<typeof explorerPage>[1];

/** `taken`: the number of each step among those that were possible. */
export interface Exploration {
  /** Undefined if one of the steps is not possible. */
  at(taken: readonly number[]): ExploredPlace | undefined;
  ahead(taken: readonly number[], budget: number): Surroundings['ahead'];
  /** Undefined unless the steps violate something. */
  saved(taken: readonly number[]): SavedPath | undefined;
  readonly words: Pick<Surroundings, 'meaningOf' | 'protocol'>;
}

export function tunedExploration(explorable: Explorable): Exploration & { readonly places: Explorer } {
  const places = new Explorer(explorable);
  const nearest = new NearestViolation(places);
  return {
    places,
    at: (taken) => places.pageAfter(taken),
    ahead: (taken, budget) => nearest.from(taken, budget),
    saved: (taken) => savedPathOf(explorable, places.choices.stepsOf(taken) ?? []),
    words: wordsOf(places),
  };
}

/** A protocol of one's own brings its rules and its participants, and its ids may be the same as ours. */
function wordsOf({ explorable: { context, system } }: Explorer): Exploration['words'] {
  const { role, keys, initial } = context.space.machines.child;
  if (role !== 'participant') return { meaningOf };
  const participants = Array.from({ length: context.space.assembly.children }, (_, child) => context.nameOf(child));
  const parties = ['coordinator', ...participants].map((party) => system.names?.[party] ?? party);
  return {
    meaningOf: (id: string) => system.properties.find((each) => each.id === id)?.rule,
    protocol: { parties, initial: placeOfKey(keys[initial] ?? '[]') },
  };
}
