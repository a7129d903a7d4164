/** Prints the result of `finality prove`: what is proved, under which assumptions, and by which invariant. */

import type { ProofResult, ProvedProperty } from '../../properties/results/result.ts';
import { countWithNoun } from '../characters.ts';
import { checksOf } from '../checks.ts';
import type { TextColours } from '../colours.ts';
import { proofCaveat, untakenTransitionsCaveat } from '../proof-checks.ts';
import { remarksOf } from '../remarks.ts';
import { type LabelledFact, terminalReport } from './conclusion.ts';
import { indented, wrapped } from './layout.ts';

const LONG_NAMES: Readonly<Record<string, string>> = { T1: 'T1 (Theorem 1)', T2: 'T2 (Theorem 2, closure)' };

export function proofText(result: ProofResult, colours: TextColours, isVerbose = false): string {
  const { draft, subject, assumptions, properties, seededRuns = 0 } = result;
  const facts: readonly LabelledFact[] = [
    ['Subject', `the draft ${draft}, for ${subject}`],
    ...result.settings.map(faultsFact),
    ['Cross-check', seededRuns === 0 ? 'none' : `${countWithNoun(seededRuns, 'seeded run')} under the same faults`],
    ...assumptions.map((text): LabelledFact => ['Assumed', text]),
    ...result.invariant.map(invariantFact),
    ...listOf('Proved', 'proved', result),
    ...remarkFacts(properties),
    ...listOf('Violated', 'violated', result),
    ...listOf('Not proved', 'not proved', result),
    ...listOf('Not claimed', 'not claimed', result),
    /** The prover does not attempt these properties, and `finality verify` can search them. */
    ...listOf('Left to verify', 'left to verify', result),
  ];
  const details = [
    colours.bold('Properties'),
    ...indented(properties.flatMap(({ property, verdict, rule }) => wrapped(`${property}, ${verdict}: ${rule}`))),
  ];
  const checks = checksOf({ kind: 'proof', result });
  const remarks = remarksOf({ kind: 'proof', result });
  return terminalReport(
    { checks, facts, remarks, showsAllFacts: true, details, verdictCaveat: proofCaveat(result) },
    colours,
    isVerbose,
  );
}

/**
 * The proof has an inductive invariant for each set of faults. The invariant is a set of views, and a view is the state
 * of one participant together with the state that all participants share.
 */
function faultsFact({ name, views }: ProofResult['settings'][number]): LabelledFact {
  return ['Faults', `${name}, each any number of times (${countWithNoun(views, 'view')} checked)`];
}

/** One line of the invariant's summary: under the condition `given`, a party can be only in these states. */
function invariantFact({ given, states }: ProofResult['invariant'][number]): LabelledFact {
  return ['Invariant', `${given}: ${states.join(', ')}`];
}

/** Lists the properties that have this verdict, except those that hold only because their situation never arises. */
function listOf(label: string, wanted: ProvedProperty['verdict'], result: ProofResult): readonly LabelledFact[] {
  const isVacuous = ({ exercised }: ProvedProperty): boolean => exercised === false;
  const names = result.properties
    .filter((each) => each.verdict === wanted && !isVacuous(each))
    .map(({ property }) => (Object.hasOwn(LONG_NAMES, property) ? LONG_NAMES[property] : property));
  if (names.length === 0) return [];
  const caveat = wanted === 'proved' ? untakenTransitionsCaveat(result.unreached ?? []) : undefined;
  return [[label, caveat === undefined ? names.join(', ') : `${names.join(', ')}; ${caveat}`]];
}

/** No other line of the report shows the remarks on these verdicts. */
const REMARKED: readonly ProvedProperty['verdict'][] = ['proved', 'violated', 'left to verify'];

/** Properties with the same remark share one line. */
function remarkFacts(properties: readonly ProvedProperty[]): readonly LabelledFact[] {
  const remarked = properties.filter(({ verdict, remark }) => REMARKED.includes(verdict) && remark !== null);
  return [...new Set(remarked.map(({ remark }) => remark))].map((remark): LabelledFact => {
    const ids = remarked.filter((each) => each.remark === remark).map(({ property }) => property);
    return ['Note', `${ids.join(', ')}: ${remark}`];
  });
}
