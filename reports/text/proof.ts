/** A proof as text: what is proved, under which assumptions, and its invariant. */
import type { ProofResult, ProvedProperty } from '../../properties/results/result.ts';
import { counted } from '../characters.ts';
import { checksOf } from '../checks.ts';
import type { Paint } from '../paint.ts';
import { neverRanText, proofCaveat } from '../proof-checks.ts';
import { type Fact, framed } from './conclusion.ts';
import { indented, wrapped } from './layout.ts';

const MEANINGS: Readonly<Record<string, string>> = { T1: 'T1 (Theorem 1)', T2: 'T2 (Theorem 2, closure)' };

/** The verdicts whose remarks no other line of the report shows. */
const REMARKED: readonly ProvedProperty['verdict'][] = ['proved', 'violated', 'left to verify'];

export function proofText(result: ProofResult, paint: Paint, isVerbose = false): string {
  const { draft, subject, settings, assumptions, invariant, properties, seededRuns = 0, unreached = [] } = result;
  const listed = (label: string, wanted: ProvedProperty['verdict']): readonly Fact[] => {
    const ids = properties
      .filter(({ verdict, exercised }) => verdict === wanted && exercised !== false)
      .map(({ property }) => (Object.hasOwn(MEANINGS, property) ? MEANINGS[property] : property));
    const caveat = wanted === 'proved' ? neverRanText(unreached) : undefined;
    return ids.length === 0 ? [] : [[label, [ids.join(', '), caveat ?? []].flat().join('; ')]];
  };
  const remarked = properties.filter(({ verdict, remark }) => REMARKED.includes(verdict) && remark !== null);
  const facts: readonly Fact[] = [
    ['Subject', `the draft ${draft}, for ${subject}`],
    ...settings.map(
      ({ name, views }): Fact => ['Faults', `${name}, each any number of times (${counted(views, 'view')} checked)`],
    ),
    ['Cross-check', seededRuns === 0 ? 'none' : `${counted(seededRuns, 'seeded run')} under the same faults`],
    ...(unreached.length === 0
      ? []
      : [['Never reached', `these changes of the draft: ${unreached.join(', ')}`] as const]),
    ...(result.warnings ?? []).map((warning): Fact => ['Warning', warning]),
    ...assumptions.map((text): Fact => ['Assumed', text]),
    ...invariant.map(({ given, states }): Fact => ['Invariant', `${given}: ${states.join(', ')}`]),
    ...listed('Proved', 'proved'),
    ...[...new Set(remarked.map(({ remark }) => remark))].map(
      (remark): Fact => [
        'Note',
        `${remarked
          .filter((each) => each.remark === remark)
          .map(({ property }) => property)
          .join(', ')}: ${remark}`,
      ],
    ),
    ...listed('Violated', 'violated'),
    ...listed('Not proved', 'not proved'),
    ...listed('Not claimed', 'not claimed'),
    ...listed('Left to verify', 'left to verify'),
  ];
  const details = [
    paint.bold('Properties'),
    ...indented(properties.flatMap(({ property, verdict, rule }) => wrapped(`${property}, ${verdict}: ${rule}`))),
  ];
  const checks = checksOf({ kind: 'proof', result });
  return framed({ checks, facts, hasAllFacts: true, details, beside: proofCaveat(result) }, paint, isVerbose);
}
