/** Decides for `compare --vectors --sink` which draft a real sink follows, by looking up its outcome after each vector in the sets that A and B allow. */

import type { ChangeVector, ChangeVectors, ChildOutcome, SinkOnVectors } from '../../../properties/results/result.ts';
import { outcomeText } from './sentences.ts';
import { isOutcomeAmong } from './situation.ts';

/**
 * The sink's outcome after one vector, or why there is none. `seesWithdrawals` is true if the harness would have seen a reservation that was released without
 * a promise.
 */
export type SinkAfterVector =
  { readonly outcome: ChildOutcome; readonly seesWithdrawals: boolean } | { readonly whyNotJudged: string };

type VectorVerdict = SinkOnVectors['vectors'][number];

const notJudged = (text: string): VectorVerdict => ({ follows: 'not judged', text });

function followed({ allowed: [byA, byB] }: ChangeVector, outcome: ChildOutcome): VectorVerdict['follows'] {
  if (isOutcomeAmong(outcome, byB)) return isOutcomeAmong(outcome, byA) ? 'both' : 'B';
  return isOutcomeAmong(outcome, byA) ? 'A' : 'neither';
}

function verdictOn(vector: ChangeVector, seen: SinkAfterVector): VectorVerdict {
  if ('whyNotJudged' in seen) return notJudged(seen.whyNotJudged);
  const { outcome, seesWithdrawals } = seen;
  const follows = followed(vector, outcome);
  if (outcome.child === 'never reserved' && !seesWithdrawals) {
    /**
     * The sink may have reserved and released without the harness seeing it (`withdrawn`). That matters only if one of the drafts would do so, and B would
     * judge it differently.
     */
    const ifUnseen = followed(vector, { ...outcome, child: 'withdrawn' });
    const isB = (each: VectorVerdict['follows']): boolean => each === 'B' || each === 'both';
    if (ifUnseen !== 'neither' && isB(ifUnseen) !== isB(follows))
      return notJudged('the harness cannot see whether this sink reserves for a prepare that it refuses');
  }
  return { follows, seen: outcome, text: outcomeText(outcome) };
}

function numbersText(numbers: readonly number[]): string {
  return numbers.length === 1
    ? `vector ${numbers[0]}`
    : `the vectors ${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`;
}

function overall(
  vectors: ChangeVectors,
  verdicts: readonly VectorVerdict[],
): Pick<SinkOnVectors, 'verdict' | 'summary'> {
  const numbersWhere = (follows: VectorVerdict['follows']): readonly number[] =>
    verdicts.flatMap((each, index) => (each.follows === follows ? [index + 1] : []));
  const [onlyA, neither, open] = [numbersWhere('A'), numbersWhere('neither'), numbersWhere('not judged')];
  if (onlyA.length + neither.length > 0) {
    const parts = [
      ...(onlyA.length === 0 ? [] : [`follows A in ${numbersText(onlyA)}`]),
      ...(neither.length === 0 ? [] : [`follows neither draft in ${numbersText(neither)}`]),
    ];
    return { verdict: 'does not follow', summary: `The sink must change to follow B: it ${parts.join(', and ')}.` };
  }
  const doubts = [
    ...(vectors.missingMessages.length === 0 ? [] : [`the wire lacks ${vectors.missingMessages.join(', ')}`]),
    ...(verdicts.length === 0 ? ['there is no vector to run'] : []),
    ...(open.length === 0 ? [] : [`${numbersText(open)} could not be judged`]),
  ];
  if (doubts.length > 0)
    return { verdict: 'not judged', summary: `Whether the sink follows B is not judged: ${doubts.join(', and ')}.` };
  const alsoA = numbersWhere('B').length === 0 ? ', and A allows the same outcomes' : '';
  return {
    verdict: 'follows',
    summary: `The sink follows B in every vector${alsoA}. That is no run of the suite for sinks.`,
  };
}

/** `seen` has one entry for each vector. */
export function sinkVerdict(target: string, vectors: ChangeVectors, seen: readonly SinkAfterVector[]): SinkOnVectors {
  const verdicts = vectors.list.map((vector, index) => verdictOn(vector, seen[index] as SinkAfterVector));
  return { target, ...overall(vectors, verdicts), vectors: verdicts };
}

export const verdictOnHooks = (target: string, { list }: ChangeVectors): SinkOnVectors => ({
  target,
  verdict: 'not judged',
  summary:
    'The target is hooks, and was not run. The kit implements the protocol for hooks, so a change of the child does not concern them. Give --sink a whole sink.',
  vectors: list.map(() => notJudged('hooks do not implement the child')),
});

export const verdictOnError = (
  target: string,
  { list }: ChangeVectors,
  errorOf: NonNullable<SinkOnVectors['errorOf']>,
  why: string,
): SinkOnVectors => ({
  target,
  verdict: 'not judged',
  summary: `The vectors could not run, by fault of the ${errorOf}: ${why.replace(/\.$/, '')}.`,
  errorOf,
  vectors: list.map(() => notJudged('the vector could not run')),
});
