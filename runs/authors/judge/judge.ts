/**
 * Runs the checks of a plan in order, and combines what the prover, the model checker and seeded runs find into an answer for each property. `Shown` is the
 * type of the command's counterexamples. `plan.written` tracks which transitions of the draft's file the checks have taken.
 *
 * A check that `isIndispensable` runs even after an interruption. One that `isForUntaken` runs only while such a transition is in the scope of no answer, and one that `widens`
 * an earlier check only if that has ended. A finding's `gaps` say why properties are not settled, and `standing` is a question's status so far.
 */

import { type Evidence, KnownEvidence } from './evidence.ts';
import type {
  CheckFindings,
  JudgeAnswer,
  JudgedCounterexample,
  Judgment,
  Plan,
  PlannedCheck,
  Question,
  QuestionStatus,
  StopAndProgressCallbacks,
} from './plan.ts';
import type { EditedTransitionCoverage } from './written-transitions.ts';

/** Every question gets one answer, also after an interruption. `known` has what earlier plans have shown of the draft, and this one adds to it. */
export async function judge<Draft, Shown extends JudgedCounterexample>(
  draft: Draft,
  plan: Plan<Draft, Shown>,
  control: StopAndProgressCallbacks,
  known = new KnownEvidence<Draft, Shown>(),
): Promise<Judgment<Draft, Shown>> {
  const judgment = new JudgmentInProgress(plan, control, known);
  for (const [index, check] of plan.checks.entries()) {
    await judgment.run(draft, check);
    await judgment.answerWhatIsFinal(plan.checks.slice(index + 1));
  }
  await judgment.answerWhatIsFinal([]);
  return judgment;
}

class JudgmentInProgress<Draft, Shown extends JudgedCounterexample> implements Judgment<Draft, Shown> {
  readonly answers: JudgeAnswer<Draft, Shown>[] = [];
  private readonly plan: Plan<Draft, Shown>;
  private readonly control: StopAndProgressCallbacks;
  private readonly evidence: ReadonlyMap<Question, Evidence<Draft, Shown>>;
  private readonly findings = new Map<object, CheckFindings<Shown>>();

  constructor(plan: Plan<Draft, Shown>, control: StopAndProgressCallbacks, known: KnownEvidence<Draft, Shown>) {
    this.plan = plan;
    this.control = control;
    this.evidence = new Map(plan.questions.map((question) => [question, known.about(question)]));
  }

  statusOf(question: Question): QuestionStatus {
    return this.evidence.get(question)?.standing ?? 'open';
  }

  findingsOf<Found extends CheckFindings<Shown>>(check: PlannedCheck<never, Shown, Found>): Found | undefined {
    return this.findings.get(check) as Found | undefined;
  }

  answerOn(property: string): JudgeAnswer<Draft, Shown> | undefined {
    return this.answers.find(({ question }) => question.property === property);
  }

  async run(draft: Draft, check: PlannedCheck<Draft, Shown>): Promise<void> {
    const asked = this.unanswered().filter(([question, { standing }]) => check.takes(question, standing));
    if (check.isIndispensable !== true && (asked.length === 0 || this.skips(check))) return;
    const properties = asked.map(([{ property }]) => property);
    const findings = await check.run(draft, properties, this.control, this);
    this.findings.set(check, findings);
    for (const tables of findings.tables ?? []) this.plan.written?.note(tables);
    for (const [, evidence] of asked) evidence.add(check, findings);
  }

  /** An answer is final once no later check takes its question. If a transition is untaken, only a broken property is final before the end. */
  async answerWhatIsFinal(later: readonly PlannedCheck<Draft, Shown>[]): Promise<void> {
    const { plan, control } = this;
    const untaken = this.untakenText();
    const needsMoreFaults = later.some(({ isForUntaken }) => isForUntaken) && this.needsMoreFaults();
    const possible = later.filter(({ isForUntaken }) => isForUntaken !== true || needsMoreFaults);
    const isFinal = (question: Question, status: QuestionStatus): boolean => {
      const waitsForTransitions = untaken !== undefined && status !== 'broken' && later.length > 0;
      return !waitsForTransitions && !possible.some((check) => check.takes(question, status));
    };
    const answers = this.unanswered()
      .filter(([question, { standing }]) => isFinal(question, standing))
      .map(([question, evidence]) =>
        evidence.answer(
          question,
          { doubt: plan.doubtAbout?.(question), untaken, isInterrupted: control.stop() },
          { notRun: this.notRunFor(evidence) ?? [], neverRan: plan.written?.untakenNames ?? [] },
        ),
      );
    this.answers.push(...answers);
    if (answers.length > 0) await plan.onAnswers?.(answers);
  }

  private unanswered(): readonly (readonly [Question, Evidence<Draft, Shown>])[] {
    return [...this.evidence].filter(([question]) => !this.answers.some((answer) => answer.question === question));
  }

  private skips(check: PlannedCheck<Draft, Shown>): boolean {
    const hasEnded = (earlier: object): boolean =>
      this.findings.has(earlier) && !this.findings.get(earlier)?.gaps?.size;
    if (this.control.stop() || (check.widens !== undefined && !hasEnded(check.widens))) return true;
    if (this.plan.leavesOut?.(check) === true && this.untakenText() === undefined) return true;
    return (check.isForUntaken === true && !this.needsMoreFaults()) || check.isSkipped?.(this) === true;
  }

  /** The written transitions that the checks behind the question's answer have not taken. Undefined if the question is broken or unchecked. */
  private notRunFor({ tablesBehindAnswer }: Evidence<Draft, Shown>): readonly string[] | undefined {
    return tablesBehindAnswer && this.plan.written?.namesNotTakenBy(tablesBehindAnswer);
  }

  /** Whether some written transition has not run at all, or only in searches that the proofs have replaced in every answer. */
  private needsMoreFaults(): boolean {
    if (this.plan.mayLeaveUntaken?.(this) === true) return false;
    if (this.untakenText() !== undefined) return true;
    let inNoAnswer: readonly string[] | undefined;
    for (const evidence of this.evidence.values()) {
      const notRun = this.notRunFor(evidence);
      if (notRun !== undefined) inNoAnswer = notRun.filter((name) => inNoAnswer?.includes(name) ?? true);
      if (inNoAnswer?.length === 0) return false;
    }
    return inNoAnswer !== undefined;
  }

  /** Undefined if no untaken transition keeps a property from passing. */
  private untakenText(): string | undefined {
    return this.plan.mayLeaveUntaken?.(this) === true ? undefined : this.plan.written?.untakenText;
  }
}

/** Asks one check alone, whatever conditions it has in another plan. An answer that is to be printed needs `written`. */
export function judgeWithOneCheck<Draft, Shown extends JudgedCounterexample>(
  draft: Draft,
  check: Pick<PlannedCheck<Draft, Shown>, 'role' | 'scope' | 'run'>,
  properties: readonly string[],
  control: StopAndProgressCallbacks,
  written?: EditedTransitionCoverage,
): Promise<Judgment<Draft, Shown>> {
  const { role, scope, run } = check;
  const questions = properties.map((property) => ({ property }));
  return judge(
    draft,
    { questions, checks: [{ role, scope, run, takes: () => true }], written, mayLeaveUntaken: () => true },
    control,
  );
}

/**
 * A proof is *lost* if the changed draft has only passed, and the same check proves the property of the baseline. Returns what blocks
 * the proof of each such question.
 */
export async function lostProofs<Draft, Shown extends JudgedCounterexample>(
  baseline: Draft,
  answers: readonly JudgeAnswer<Draft, Shown>[],
  control: StopAndProgressCallbacks,
): Promise<ReadonlyMap<Question, string>> {
  const failed = answers.flatMap((answer) =>
    answer.verdict === 'passed' && answer.failedProof !== undefined
      ? [{ ...answer.failedProof, question: answer.question }]
      : [],
  );
  const lost = new Map<Question, string>();
  for (const check of new Set(failed.map(({ by }) => by))) {
    const own = failed.filter(({ by }) => by === check);
    const ofBaseline = await judgeWithOneCheck(
      baseline,
      check,
      own.map(({ question }) => question.property),
      control,
    );
    for (const { question, obstacle } of own)
      if (ofBaseline.answerOn(question.property)?.verdict === 'proved') lost.set(question, obstacle);
  }
  return lost;
}
