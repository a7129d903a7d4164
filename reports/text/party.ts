/** The facts of `finality test party`, and of a party's log: what was compared with which model, and how much of the model. */
import type { ConformanceResult } from '../../properties/results/result.ts';
import { counted, grouped } from '../characters.ts';
import type { Fact } from './conclusion.ts';

type Party = NonNullable<ConformanceResult['party']>;

export function partyFacts({ target, sink, requirements }: ConformanceResult, party: Party): readonly Fact[] {
  const { parties, tests, events, lines, search } = party;
  if (lines !== undefined)
    return [
      ['Log', `${target}: ${counted(events, 'event')} of ${parties.join(', ') || 'no party'} compared`],
      ['Model', requirements],
    ];
  const name = sink === null ? 'never answered' : `${sink.name} ${sink.version}`;
  const asEach = parties.length > 1 ? `, as each of its ${parties.length} parties` : '';
  const facts: readonly Fact[] = [
    ['Target', `${target} (${name})`],
    ['Model', `${requirements}${asEach}${search === undefined ? '' : `; ${searchText(search)}`}`, 'always'],
  ];
  if (search === undefined) return facts;
  const { bounds = [] } = search;
  const share = ([covered, total]: readonly [number, number], what: string): string =>
    `${grouped(covered)} of ${counted(total, what)}`;
  const shares = [share(search.states, 'state'), share(search.transitions, 'transition'), share(search.pairs, 'pair')];
  return [
    ...facts,
    ['Covered', `${shares.join(', ')}${search.isExhaustive ? '' : ', of those that were found'}`, 'always'],
    ...(bounds.length === 0 ? [] : [['Bounds', bounds.map(({ name }) => name).join(', '), 'always'] as const]),
    ['Tests', `${grouped(tests)} passed, with ${counted(events, 'event')}; seed ${search.seed}`],
  ];
}

/** For the last line of a report. */
export function partyCaveats({ search }: Party, hasPassed: boolean): readonly string[] {
  if (search === undefined) return [];
  if (!search.isExhaustive) return ['the model was too large to cover'];
  const { bounds = [] } = search;
  return hasPassed && bounds.length > 0 ? ["only within the model's bounds"] : [];
}

function searchText({ isExhaustive, systemStates, seededRuns }: NonNullable<Party['search']>): string {
  if (isExhaustive) return `all ${counted(systemStates, 'state')} of the system were searched`;
  return `it is too large to search, so the tests come from its first states and ${counted(seededRuns, 'seeded run')} (${counted(systemStates, 'state')} in all)`;
}
