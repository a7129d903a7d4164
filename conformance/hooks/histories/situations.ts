/**
 * Chooses situations that together have every possible pair of values. For each pair that is still missing, fast-check draws some situations with that pair,
 * and the one that adds the most further pairs is kept. So every seed reaches every pair, each by other situations.
 *
 * The pairs are divided among three *slices*, each of which is one case. A pair belongs to the first slice that can have it.
 */
import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import {
  type Abilities,
  combinationsBeyondPairs,
  DIMENSION_NAMES,
  isPossible,
  pairsOf,
  type Situation,
  takesMostFunds,
  valuesFor,
} from './dimensions.ts';

export const SLICES = ['repeats', 'many orders', 'time'] as const;
export type Slice = (typeof SLICES)[number];

const CANDIDATES = 40;

/** Returns so many values of the arbitrary. */
export type Draw = <Value>(arbitrary: fc.Arbitrary<Value>, count: number) => Promise<readonly Value[]>;

/** Returns a source of values that depends only on the seed, and on how often it was used before. */
export function drawWithSeed(seed: string): Draw {
  let draws = 0;
  return <Value>(arbitrary: fc.Arbitrary<Value>, numRuns: number) => {
    const seedOfDraw = hash('sha256', `${seed} ${draws++}`, 'buffer').readInt32BE();
    return fc.sample<Value>(arbitrary, { seed: seedOfDraw, numRuns, plugins: [fc.unbiased()] });
  };
}

/** Returns undefined for a situation that would keep the funds of the one account with many orders from its other orders while time passes. */
function sliceOf(situation: Situation): Slice | undefined {
  const { age, length, holds } = situation;
  if (age === 'fresh' && length === 'short') return holds === 'many' ? 'many orders' : 'repeats';
  return holds === 'many' && takesMostFunds(situation) ? undefined : 'time';
}

function possibleSituations(abilities: Abilities): readonly Situation[] {
  const values = valuesFor(abilities);
  let partial: readonly Partial<Situation>[] = [{}];
  for (const name of DIMENSION_NAMES)
    partial = partial.flatMap((situation) => values[name].map((value) => ({ ...situation, [name]: value })));
  return (partial as readonly Situation[]).filter((situation) => isPossible(situation, abilities));
}

interface Choices {
  readonly situations: readonly Situation[];
  /** Each pair that belongs to the slice, with the situations that have that pair. */
  readonly byPair: ReadonlyMap<string, readonly Situation[]>;
}

function choicesFor(abilities: Abilities): ReadonlyMap<Slice, Choices> {
  const bySlice = Map.groupBy(possibleSituations(abilities), sliceOf);
  const ofEarlierSlices = new Set<string>();
  return new Map(
    SLICES.map((slice) => {
      const situations = bySlice.get(slice) ?? [];
      const byPair = new Map<string, Situation[]>();
      for (const situation of situations)
        for (const pair of pairsOf(situation))
          if (!ofEarlierSlices.has(pair)) byPair.getOrInsert(pair, []).push(situation);
      for (const pair of byPair.keys()) ofEarlierSlices.add(pair);
      return [slice, { situations, byPair }];
    }),
  );
}

/** There are tens of thousands of possible situations, so they are listed once for each set of abilities. */
const knownChoices = new Map<string, ReadonlyMap<Slice, Choices>>();

function choicesIn(slice: Slice, abilities: Abilities): Choices {
  const choices = knownChoices.getOrInsertComputed(JSON.stringify(abilities), () => choicesFor(abilities));
  return choices.get(slice) ?? { situations: [], byPair: new Map() };
}

/** Returns the pairs of the slice that none of these situations has. */
export function pairsMissingIn(
  situations: readonly Situation[],
  slice: Slice,
  abilities: Abilities,
): readonly string[] {
  const reached = new Set(situations.flatMap(pairsOf));
  return [...choicesIn(slice, abilities).byPair.keys()].filter((pair) => !reached.has(pair));
}

/** Each value but the first of these dimensions costs further calls. */
const furtherWorkOf = ({ holds, lookups, before }: Situation): number =>
  Number(holds === 'some') + Number(lookups !== 'none') + Number(before !== 'nothing');

const hasValues = (situation: Situation, values: Partial<Situation>): boolean =>
  DIMENSION_NAMES.every((name) => values[name] === undefined || values[name] === situation[name]);

export async function drawSituations(draw: Draw, slice: Slice, abilities: Abilities): Promise<readonly Situation[]> {
  const { situations, byPair } = choicesIn(slice, abilities);
  const missing = new Set(byPair.keys());
  const kept: Situation[] = [];
  async function keepBestOf(possible: readonly Situation[]): Promise<void> {
    const indexes = await draw(fc.nat(possible.length - 1), CANDIDATES);
    const candidates = indexes.flatMap((index) => possible[index] ?? []);
    const rated = candidates.map((situation) => ({
      situation,
      gain: pairsOf(situation).filter((pair) => missing.has(pair)).length,
    }));
    const [best] = rated.toSorted(
      (one, other) => other.gain - one.gain || furtherWorkOf(one.situation) - furtherWorkOf(other.situation),
    );
    if (best === undefined) return;
    kept.push(best.situation);
    for (const pair of pairsOf(best.situation)) missing.delete(pair);
  }
  for (const values of combinationsBeyondPairs(abilities)) {
    const possible = situations.filter((situation) => hasValues(situation, values));
    if (possible.length > 0) await keepBestOf(possible);
  }
  for (const [pair, possible] of byPair) if (missing.has(pair)) await keepBestOf(possible);
  return kept;
}
