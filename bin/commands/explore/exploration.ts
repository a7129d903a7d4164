/** Defines what the server of `finality explore` needs of a model, whichever engine runs it, and implements that for the specialised engine. */

import { dottedPathOfStateKey } from '../../../model/machine/statechart.ts';
import type { ExploredPlace } from '../../../properties/results/exploration.ts';
import type { explorerPage } from '../../../reports/index.ts';
import { meaningOf } from '../../../runs/clause-text.ts';
import type { ExplorerInput } from '../../../sims/model-checker/explorer/explorable.ts';
import { Explorer } from '../../../sims/model-checker/explorer/explorer.ts';
import { type SavedPath, savedPathOf } from '../../../sims/model-checker/explorer/saved-path.ts';
import { NearestViolation } from './nearest-violation.ts';

type PageContext = Parameters<typeof explorerPage>[1];

/** A position is given by `taken`: for each step so far, its index among the steps that were possible then. */
export interface Exploration {
  /** Returns the state after these steps with the steps that may follow, or undefined if one of them is not possible. */
  placeAfter(taken: readonly number[]): ExploredPlace | undefined;
  /** Searches for the nearest violation after these steps, looking at about `budget` steps at most. */
  findNearestViolation(taken: readonly number[], budget: number): PageContext['ahead'];
  /** Returns the failure file of these steps, or undefined if they violate nothing. */
  failureFileAfter(taken: readonly number[]): SavedPath | undefined;
  /** The texts of the properties and, for a user's model, the names of the parties. */
  readonly pageTexts: Pick<PageContext, 'meaningOf' | 'protocol'>;
}

export function specialisedExploration(explorable: ExplorerInput): Exploration & { readonly places: Explorer } {
  const places = new Explorer(explorable);
  const nearest = new NearestViolation(places);
  return {
    places,
    placeAfter: (taken) => places.pageAfter(taken),
    findNearestViolation: (taken, budget) => nearest.from(taken, budget),
    failureFileAfter: (taken) => savedPathOf(explorable, places.choices.stepsOf(taken) ?? []),
    pageTexts: wordsOf(places),
  };
}

/** A user's protocol has its own properties and participants, and its ids may equal ours. So their texts come from that protocol. */
function wordsOf({ explorable: { context, system } }: Explorer): Exploration['pageTexts'] {
  const { role, keys, initial } = context.space.machines.child;
  if (role !== 'participant') return { meaningOf };
  const participants = Array.from({ length: context.space.assembly.children }, (_, child) => context.nameOf(child));
  const parties = ['coordinator', ...participants].map((party) => system.names?.[party] ?? party);
  return {
    meaningOf: (id: string) => system.properties.find((each) => each.id === id)?.rule,
    protocol: { parties, initial: dottedPathOfStateKey(keys[initial] ?? '[]') },
  };
}
