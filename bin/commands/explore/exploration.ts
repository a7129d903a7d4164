/** What the server needs of the thing that is explored, whichever engine runs it. */

import { placeOfKey } from '../../../model/machine/statechart.ts';
import type { ExploredPlace } from '../../../properties/results/exploration.ts';
import type { explorerPage } from '../../../reports/index.ts';
import { meaningOf } from '../../../runs/clause-text.ts';
import type { Explorable } from '../../../sims/model-checker/explorable.ts';
import { Places } from '../../../sims/model-checker/place.ts';
import { type SavedWalk, savedWalk } from '../../../sims/model-checker/saved-walk.ts';
import { NearestViolation } from './nearest-violation.ts';

type Surroundings = Parameters<typeof explorerPage>[1];

/** `taken`: the number of each step among those that were possible. */
export interface Exploration {
  /** Undefined if one of the steps is not possible. */
  at(taken: readonly number[]): ExploredPlace | undefined;
  ahead(taken: readonly number[], budget: number): Surroundings['ahead'];
  /** Undefined unless the steps violate something. */
  saved(taken: readonly number[]): SavedWalk | undefined;
  readonly words: Pick<Surroundings, 'meaningOf' | 'protocol'>;
}

export function tunedExploration(explorable: Explorable): Exploration & { readonly places: Places } {
  const places = new Places(explorable);
  const nearest = new NearestViolation(places);
  return {
    places,
    at: (taken) => places.at(taken),
    ahead: (taken, budget) => nearest.from(taken, budget),
    saved: (taken) => savedWalk(explorable, places.walks.along(taken) ?? []),
    words: wordsOf(places),
  };
}

/** A protocol of one's own brings its rules and its participants, and its ids may be the same as ours. */
function wordsOf({ explorable: { scene, system }, walks }: Places): Exploration['words'] {
  const { role, keys, initial } = scene.rows.reactions.child;
  if (role !== 'participant') return { meaningOf };
  const participants = Array.from({ length: walks.start.length - 1 }, (_, place) => scene.nameOf(place));
  const parties = ['coordinator', ...participants].map((party) => system.names?.[party] ?? party);
  return {
    meaningOf: (id: string) => system.properties.find((each) => each.id === id)?.rule,
    protocol: { parties, initial: placeOfKey(keys[initial] ?? '[]') },
  };
}
