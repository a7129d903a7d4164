/**
 * Runs `finality prove`, under which only a proof counts as a pass. Searches and seeded runs can still break a property. A `ProverInput` is the prover's
 * description of a draft, and a *view* is one of the prover's abstract states.
 */

import type { Property } from '../../../properties/property.ts';
import { remarksField } from '../../../properties/results/remarks/index.ts';
import type { ProofResult, ProvedProperty } from '../../../properties/results/result.ts';
import type { FailureFile, FoundTrace } from '../../../sims/model-checker/counterexamples/failure.ts';
import { splitFailures } from '../../../sims/model-checker/verification-result.ts';
import type { Attempt } from '../../../sims/prover/attempt.ts';
import { isAttempted, type ProverInput, settingsWithout } from '../../../sims/prover/provable.ts';
import { judge } from '../judge/judge.ts';
import type { JudgeAnswer, PlannedCheck, Question, StopAndProgressCallbacks } from '../judge/plan.ts';
import {
  counterexampleSearchCheck,
  type ProofFindings,
  proofCheck,
  type ShownFailure,
  seededRunsCheck,
} from '../judge/proof-checks.ts';
import { untakenTransitionWarnings, type VerifiedChange } from './change.ts';
import { isUndecidedForUntakenTransition, UNTAKEN_TRANSITION_NOTE } from './one-engine.ts';

export interface ProofOptions {
  readonly maxViews: number;
  /** The seeded runs that cross-check the proof. */
  readonly runs?: number;
  /** Only these properties are asked for, and no counterexample is sought. */
  readonly only?: readonly string[];
  readonly change?: VerifiedChange | undefined;
}

export interface Proved {
  readonly result: ProofResult;
  readonly traces: readonly FoundTrace[];
  readonly files: readonly FailureFile[];
}

type Verdict = Pick<ProvedProperty, 'verdict' | 'remark' | 'view' | 'exercised'>;

const LEFT_TO_VERIFY = { verdict: 'left to verify', remark: null, view: null } as const;

export async function proofOfDraft(
  provable: ProverInput,
  { maxViews, runs = 0, only, change }: ProofOptions,
  control: StopAndProgressCallbacks,
): Promise<Proved> {
  const { system, subject, assumptions, settings } = provable;
  const properties = system.properties.filter(({ id }) => only?.includes(id) ?? true);
  const claimed = properties.filter((each) => provable.unclaimed(each) === null).map(({ id }): string => id);
  const isClaimed = ({ property }: Question): boolean => claimed.includes(property);
  const questions = properties.map(({ id }) => ({ property: id }));
  const proof: PlannedCheck<ProverInput, ShownFailure, ProofFindings> = {
    ...proofCheck((draft) => draft, maxViews),
    takes: ({ property }) => isAttempted(provable, property),
    isIndispensable: true,
  };
  const refutation: PlannedCheck<ProverInput, ShownFailure> = {
    ...counterexampleSearchCheck((draft) => draft),
    takes: (question, status) => only === undefined && isClaimed(question) && status === 'unproved',
  };
  /** Seeded runs check every claimed property, including those that are proved or left to `verify`. */
  const seededRuns = {
    ...seededRunsCheck(runs),
    takes: ((question, status) => runs > 0 && isClaimed(question) && status !== 'broken') as typeof proof.takes,
  };
  const judgment = await judge(
    provable,
    {
      questions,
      checks: [proof, refutation, seededRuns],
      written: change?.written,
      mayLeaveUntaken: () => change?.mayLeaveUntaken === true,
    },
    control,
  );

  const { attempt } = judgment.findingsOf(proof) as ProofFindings;
  const rows = properties.map((property): ProvedProperty => {
    const { id, rule } = property;
    const verdict = verdictOn(property, judgment.answerOn(id), provable, attempt);
    const needsProof = isAttempted(provable, id) && claimed.includes(id) && verdict.exercised !== false;
    return { property: id, rule, required: verdict.verdict === 'violated' || needsProof, ...verdict };
  });
  const ofFile = provable.own.map((property) => ({
    property,
    rule: "A property of the draft's file.",
    required: false,
    ...LEFT_TO_VERIFY,
  }));
  const { summaries, files, traces } = splitFailures(
    properties.flatMap(({ id }) => {
      const answer = judgment.answerOn(id);
      return answer?.verdict === 'broken' ? [answer.counterexample] : [];
    }),
  );
  const hasSomeProof = attempt.tables.length > 0;
  const result: ProofResult = {
    draft: system.name,
    subject,
    assumptions,
    settings: settings.map(({ name }) => ({ name, views: attempt.viewCounts.get(name) ?? 0 })),
    invariant: [...attempt.summary.keys()]
      .sort()
      .map((given) => ({ given, states: [...(attempt.summary.get(given) ?? [])].sort() })),
    seededRuns: judgment.findingsOf(seededRuns)?.runs ?? 0,
    unreached: hasSomeProof ? (change?.written.untakenNames ?? []) : [],
    ...remarksField(hasSomeProof ? untakenTransitionWarnings(change) : []),
    ...(provable.unchecked && { unchecked: provable.unchecked }),
    properties: [...rows, ...ofFile],
    failures: summaries,
  };
  return { result, traces, files };
}

/** A property that is proved is reported as proved even if the draft does not claim it. */
function verdictOn(
  property: Property,
  answer: JudgeAnswer<ProverInput, ShownFailure> | undefined,
  provable: ProverInput,
  attempt: Attempt,
): Verdict {
  const unproved = attempt.unproved.get(property.id);
  const skippedSettings = settingsWithout(provable, property.id);
  if (answer?.verdict === 'broken') {
    const isProvedToo = unproved === undefined && skippedSettings.length === 0;
    const remark = 'the prover had found a proof, which is a bug of the prover: please report it with this draft';
    return { verdict: 'violated', remark: isProvedToo ? remark : null, view: null };
  }
  const isVacuous = isAttempted(provable, property.id) && unproved === undefined && !attempt.exercised.has(property.id);
  if (answer?.verdict === 'proved' || isVacuous) {
    const remarks = [
      ...(isVacuous ? ['it never comes up under these faults'] : []),
      ...skippedSettings.map(({ name }) => `with ${name}, it is left to verify`),
    ];
    return { verdict: 'proved', remark: remarks.join('; ') || null, view: null, exercised: !isVacuous };
  }
  const whyUnclaimed = provable.unclaimed(property);
  if (whyUnclaimed !== null) return { verdict: 'not claimed', remark: whyUnclaimed, view: null };
  if (unproved !== undefined) return { verdict: 'not proved', remark: unproved.why, view: unproved.view };
  if (!isAttempted(provable, property.id)) return LEFT_TO_VERIFY;
  return {
    verdict: 'not proved',
    remark: isUndecidedForUntakenTransition(answer) ? UNTAKEN_TRANSITION_NOTE : 'the proof was interrupted',
    view: null,
  };
}
