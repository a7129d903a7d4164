/**
 * Computes the difference of two judged drafts: which properties the change breaks or repairs, and which proofs it loses. Nothing is searched here. In each
 * `Pair`, the baseline comes first.
 */

import {
  BASELINE,
  CHANGED,
  type ClaimAnswer,
  type ComparedProperty,
  type ComparedVerdict,
  type ComparisonResult,
  isUnderHonestCoordinator,
  type LostProof,
  type SeparatingSchedule,
} from '../../../properties/results/result.ts';
import { CLAIMS_AS_SEVERE_AS_SPLIT } from '../../../properties/theorems.ts';
import { isWorseInChangedDraft } from '../../../reports/comparison-checks.ts';
import type { DraftJudgment, JudgedProperty } from './judgment.ts';
import type { Pair } from './options.ts';

export type Difference = Pick<ComparisonResult, 'settings' | 'properties' | 'schedules'>;

/** The lengths of two counterexamples say something only if each is a shortest one of the same searches. */
export function changeOfVerdict(
  [before, now]: Pair<ComparedVerdict>,
  areShortest: boolean,
): ComparedProperty['change'] {
  if (before.verdict !== 'violated') return now.verdict === 'violated' ? 'broken' : 'same';
  if (now.verdict !== 'violated') return now.verdict === 'not judged' ? 'same' : 'repaired';
  if (!areShortest || before.steps === null || now.steps === null || before.steps === now.steps) return 'same';
  return now.steps < before.steps ? 'sooner' : 'later';
}

export function differenceOf(judgments: Pair<DraftJudgment>, properties: readonly string[]): Difference {
  const [baseline, changed] = judgments;
  const compared = properties.flatMap((id) => {
    const [before, now] = [baseline.properties.get(id), changed.properties.get(id)];
    return before === undefined || now === undefined ? [] : [compareProperty(id, [before, now])];
  });
  return {
    settings: changed.settings.map(({ name, states, upTo }) => {
      const before = baseline.settings.find((each) => each.name === name);
      return { name, states: [before?.states ?? 0, states], upTo: [before?.upTo ?? null, upTo] };
    }),
    properties: compared.map(({ row }) => row),
    schedules: compared.flatMap(({ run }) => run ?? []),
  };
}

function compareProperty(
  property: string,
  judged: Pair<JudgedProperty>,
): { readonly row: ComparedProperty; readonly run: SeparatingSchedule | undefined } {
  const [before, now] = judged;
  // The drafts count as different only if a run fails in one of them and passes in the other.
  const failsInBoth = judged.some(({ violation }) => violation?.failsInBoth === true);
  const verdicts = failsInBoth
    ? ([asViolated(before.verdict), asViolated(now.verdict)] as const)
    : ([before.verdict, withVacuity(now, before)] as const);
  const areShortest = judged.every(({ violation }) => violation?.isShortest === true);
  const row = { property, verdicts, change: changeOfVerdict(verdicts, areShortest) };
  return {
    row,
    run: row.change === 'same' ? undefined : judged[isWorseInChangedDraft(row) ? CHANGED : BASELINE].violation?.run,
  };
}

const asViolated = ({ claimed, steps }: ComparedVerdict): ComparedVerdict => ({
  verdict: 'violated',
  claimed,
  steps,
  upTo: null,
  runs: null,
});

/** Flags a user-defined property that the change makes vacuous: the baseline exercises it, and the changed draft does not. */
function withVacuity({ verdict, isOwn }: JudgedProperty, before: JudgedProperty): ComparedVerdict {
  const isLost = isOwn && verdict.verdict === 'not exercised' && before.verdict.verdict !== 'not exercised';
  return isLost ? { ...verdict, why: 'it cannot come up' } : verdict;
}

/** A claim needs its proof whatever the baseline has. Any other property has lost its proof if the baseline has one. */
export function lostProofsOf(
  [baseline, changed]: Pair<DraftJudgment>,
  claims: readonly ClaimAnswer[],
): readonly LostProof[] {
  const ofClaims = claims
    .filter(isUnderHonestCoordinator)
    .flatMap(({ property, lostProof: why }) => (why === undefined ? [] : [{ property, why }]));
  const ofOthers = [...changed.properties].flatMap(([property, { whyNoProof: why }]) =>
    why !== undefined &&
    baseline.properties.get(property)?.isProved === true &&
    !ofClaims.some((each) => each.property === property)
      ? [{ property, why }]
      : [],
  );
  return [...ofClaims, ...ofOthers];
}

/** `CLAIMS_AS_SEVERE_AS_SPLIT` are guarantees besides the theorems. They have no searches of their own, and get an answer only if the change breaks them. */
export function brokenFurtherClaims({ properties, schedules }: Difference): readonly ClaimAnswer[] {
  return CLAIMS_AS_SEVERE_AS_SPLIT.flatMap(({ name: claim, statement, property }): readonly ClaimAnswer[] => {
    const row = properties.find((each) => each.property === property);
    const run = schedules.find((each) => each.property === property);
    if (row?.change !== 'broken' || run === undefined || !row.verdicts[CHANGED].claimed) return [];
    const { steps } = row.verdicts[CHANGED];
    const found = { detail: run.setting, ...(steps !== null && { steps }), run, inBaseline: false };
    return [{ claim, statement, property, required: true, verdict: 'broken', isFurther: true, ...found }];
  });
}
