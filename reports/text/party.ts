/**
 * Makes the labelled lines (*facts*) at the top of a report that compares real behaviour with a user's model. `finality test party` runs a
 * program in the place of one party of the model, and `finality check --system` reads a log file instead. A fact with `'always'` is shown in a
 * short report too.
 */
import type { ConformanceResult } from '../../properties/results/result.ts';
import { countWithNoun, formatNumber } from '../characters.ts';
import type { LabelledFact } from './conclusion.ts';

type Party = NonNullable<ConformanceResult['party']>;

/** Only the result for a log file counts the lines that were read. */
export const isLogFile = (party: Party | undefined): boolean => party?.lines !== undefined;

export function partyFacts(result: ConformanceResult, party: Party): readonly LabelledFact[] {
  const { target, sink: program, requirements: model } = result;
  const { parties, tests, events, search } = party;
  if (isLogFile(party))
    return [
      ['Log', `${target}: ${countWithNoun(events, 'event')} of ${parties.join(', ') || 'no party'} compared`],
      ['Model', model],
    ];
  const name = program === null ? 'never answered' : `${program.name} ${program.version}`;
  const asEach = parties.length > 1 ? `, as each of its ${parties.length} parties` : '';
  const facts: readonly LabelledFact[] = [
    ['Target', `${target} (${name})`],
    ['Model', `${model}${asEach}${search === undefined ? '' : `; ${searchText(search)}`}`, 'always'],
  ];
  /** The tests are derived from a search of the model's states. The replay of a saved failure has no such search. */
  if (search === undefined) return facts;
  const { bounds = [] } = search;
  const share = ([covered, total]: readonly [number, number], what: string): string =>
    `${formatNumber(covered)} of ${countWithNoun(total, what)}`;
  /** A pair is two transitions of the model that follow each other. */
  const shares = [share(search.states, 'state'), share(search.transitions, 'transition'), share(search.pairs, 'pair')];
  return [
    ...facts,
    ['Covered', `${shares.join(', ')}${search.isExhaustive ? '' : ', of those that were found'}`, 'always'],
    ...(bounds.length === 0 ? [] : [['Bounds', bounds.map(({ name }) => name).join(', '), 'always'] as const]),
    ['Tests', `${formatNumber(tests)} passed, with ${countWithNoun(events, 'event')}; seed ${search.seed}`],
  ];
}

/** What the verdict does not cover. The last line of the report says this. */
export function partyCaveats({ search }: Party, hasPassed: boolean): readonly string[] {
  if (search === undefined) return [];
  if (!search.isExhaustive) return ['the model was too large to cover'];
  const { bounds = [] } = search;
  return hasPassed && bounds.length > 0 ? ["only within the model's bounds"] : [];
}

function searchText({ isExhaustive, systemStates, seededRuns }: NonNullable<Party['search']>): string {
  if (isExhaustive) return `all ${countWithNoun(systemStates, 'state')} of the system were searched`;
  return `it is too large to search, so the tests come from its first states and ${countWithNoun(seededRuns, 'seeded run')} (${countWithNoun(systemStates, 'state')} in all)`;
}
