/**
 * Turns the result of `finality prove` into one check for each property, and words the caveats that reports print beside a proof. A property that is
 * neither proved nor violated is `not judged`. Its `view` is the state of the invariant at which the proof has failed. The verdict `left to verify`
 * marks a property that the prover does not attempt, and that `finality verify` can search.
 */
import type { ComparisonResult, ProofResult, ProvedProperty } from '../properties/results/result.ts';
import type { Check } from './check.ts';
import { evidenceOfFailure } from './evidence.ts';

const MOST_NAMED = 2;

/** Returns the caveat for a proof of a draft with edited transitions that never ran, or undefined if there are none. */
export function untakenTransitionsCaveat(transitions: readonly string[] = []): string | undefined {
  if (transitions.length === 0) return undefined;
  return `but this says nothing about what never ran: ${someOf(transitions)}`;
}

/** For an answer under whose faults these transitions are not taken, although other checks take them. */
export const notRunThereCaveat = (transitions: readonly string[]): string | undefined =>
  transitions.length === 0 ? undefined : `the change did not run there: ${someOf(transitions)}`;

function someOf(transitions: readonly string[]): string {
  const more = transitions.length > MOST_NAMED ? ` and ${transitions.length - MOST_NAMED} more` : '';
  return `${transitions.slice(0, MOST_NAMED).join(', ')}${more}`;
}

export function proofChecks({ draft, subject, properties, failures, unreached }: ProofResult): readonly Check[] {
  const scope = [subject, untakenTransitionsCaveat(unreached) ?? []].flat().join('; ');
  return properties.map((each): Check => {
    const own = failures.filter(({ property }) => property === each.property);
    return {
      suite: 'properties',
      subject: draft,
      name: `${each.property} of every act`,
      required: each.required,
      ...verdictOf(
        each,
        scope,
        own.flatMap(({ seen }) => seen),
      ),
      shows: own.map(evidenceOfFailure),
    };
  });
}

function verdictOf(
  { verdict, remark, view, exercised }: ProvedProperty,
  subject: string,
  seen: readonly string[],
): Pick<Check, 'verdict' | 'why'> {
  switch (verdict) {
    case 'proved':
      return {
        verdict: exercised === false ? 'not exercised' : 'held',
        why: `proved for ${subject}${remark === null ? '' : `; ${remark}`}`,
      };
    case 'violated':
      return { verdict: 'violated', why: `violated: ${[...seen, ...(remark === null ? [] : [remark])].join('; ')}` };
    case 'not proved':
      return {
        verdict: 'not judged',
        why: `not proved, and no counterexample was found: ${remark}${view === null ? '' : `: ${view}`}`,
      };
    case 'left to verify':
    case 'not claimed':
      return { verdict: 'not judged', why: remark ?? 'left to finality verify' };
  }
}

/** A lost proof is no violation, so it does not decide a comparison. */
export const lostProofChecks = ({ drafts, lostProofs = [] }: ComparisonResult): readonly Check[] =>
  lostProofs.map(({ property, why }) => ({
    suite: 'properties',
    subject: drafts[1],
    name: `${property} keeps its proof`,
    required: false,
    verdict: 'not judged',
    why,
    shows: [],
  }));

/** Returns a caveat if a reader could take a pass for more than it is, such as for a proof of atomicity. */
export function proofCaveat({ properties }: ProofResult): string | undefined {
  const verdictOn = (id: string): string | undefined => properties.find(({ property }) => property === id)?.verdict;
  /** Only a record of version 0.5.0 or earlier has such a remark. */
  const seenViolated = properties.filter(({ verdict, remark }) => verdict === 'left to verify' && remark !== null);
  if (seenViolated.length > 0)
    return `${seenViolated.map(({ property }) => property).join(', ')}: no part of this proof, and violated in a seeded run`;
  if (verdictOn('T1') === 'not claimed') return 'Theorem 1 is neither claimed by this draft nor proved';
  if (verdictOn('T1') === 'proved' && verdictOn('NoSplit') !== 'proved')
    return 'Theorem 1 does not exclude a split act (AMB-05): NoSplit is not proved';
  return undefined;
}
