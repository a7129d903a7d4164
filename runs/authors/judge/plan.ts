/**
 * Defines the plan that a command gives to the judge, and the answers that it gets back. The README has the rules that lead from one to the other. `Shown` is
 * the type of the command's counterexamples.
 */

import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import type { InterruptibleWork, Progress } from '../../../sims/model-checker/slices.ts';
import type { EditedTransitionCoverage } from './written-transitions.ts';

/** Does the draft have this property? Theorem 1 is asked twice, the second time of a dishonest coordinator. */
export interface Question {
  readonly property: string;
  readonly coordinator?: 'dishonest' | undefined;
}

/** Each command extends this with what it prints of a counterexample, and with the failure file. */
export interface JudgedCounterexample {
  readonly property: string;
}

/** What the checks so far have shown. `unproved`: the last proof has failed. `cut off`: a search that had to end has not. */
export type QuestionStatus = 'open' | 'proved' | 'unproved' | 'cut off' | 'broken';

/** What one check has found about the properties that it was given. */
export interface CheckFindings<Shown extends JudgedCounterexample> {
  readonly counterexamples?: readonly Shown[];
  /** The properties that could have failed in the check. Only these can be proved or passed by it. */
  readonly exercised?: readonly string[];
  /** Why the check does not settle a property: the limit that a search has met, or what blocks a proof. */
  readonly gaps?: ReadonlyMap<string, string>;
  /** Why a property cannot pass, although the check has no counterexample and need not end. */
  readonly doubts?: ReadonlyMap<string, string>;
  /** The machines' tables, which record the transitions that the check has taken. */
  readonly tables?: readonly TablesAfterRun[];
}

/** One call of an engine, with its sizes, faults and limits. */
export interface PlannedCheck<
  Draft,
  Shown extends JudgedCounterexample,
  Found extends CheckFindings<Shown> = CheckFindings<Shown>,
> {
  /** A `search` must end, or what it takes is undecided. An `extra search` need not. Seeded runs count as a search. */
  readonly role: 'proof' | 'search' | 'extra search';
  /** The sizes and faults that the check covers of a property, in words. */
  readonly scope?: ((property: string) => string) | undefined;
  /** Whether the check is about this question, given the question's status so far. */
  takes(question: Question, status: QuestionStatus): boolean;
  /** The check covers all that this earlier one does. It is tried only if that one has ended. */
  readonly widens?: object | undefined;
  /** The check finishes this earlier search, so the limit that the earlier one has met no longer counts. */
  readonly repeats?: object | undefined;
  /** The check has further faults, and is tried only if a written transition has not run in the scope of any answer. */
  readonly isForUntaken?: boolean;
  /** The check looks for one run that shows the property, so its answer depends on no other transition. */
  readonly isWitness?: boolean;
  isSkipped?(soFar: ChecksSoFar<Shown>): boolean;
  /** The command needs the check's figures, so the check begins even after an interruption. */
  readonly isIndispensable?: boolean;
  run(
    draft: Draft,
    properties: readonly string[],
    control: StopAndProgressCallbacks,
    soFar: ChecksSoFar<Shown>,
  ): Promise<Found>;
}

export interface Plan<Draft, Shown extends JudgedCounterexample> {
  readonly questions: readonly Question[];
  /** The judge tries them in this order, so the cheap ones come first. */
  readonly checks: readonly PlannedCheck<Draft, Shown>[];
  /** Why a property cannot pass, whatever the checks find. */
  doubtAbout?(question: Question): string | undefined;
  /** Tracks which transitions of the draft's file the checks have taken. */
  readonly written?: EditedTransitionCoverage | undefined;
  /** By default, nothing is proved or passed while a written transition is untaken. */
  mayLeaveUntaken?(soFar: ChecksSoFar<Shown>): boolean;
  /** Whether the command can do without a check, given the answers so far. It still runs while a written transition is untaken. */
  leavesOut?(check: PlannedCheck<Draft, Shown>): boolean;
  /** Receives the answers that no later check can change, as soon as they are known. */
  onAnswers?(answers: readonly JudgeAnswer<Draft, Shown>[]): Promise<void>;
}

/** How the caller follows and interrupts the work. */
export interface StopAndProgressCallbacks {
  stop(): boolean;
  /** Is awaited between two slices of work, so that Ctrl-C can be handled. */
  readonly pause?: (() => Promise<unknown>) | undefined;
  readonly onSlice?: ((progress: Progress) => void) | undefined;
}

/** What is known between two checks. */
export interface ChecksSoFar<Shown extends JudgedCounterexample> {
  statusOf(question: Question): QuestionStatus;
  /** Undefined if the check has not run. */
  findingsOf<Found extends CheckFindings<Shown>>(check: PlannedCheck<never, Shown, Found>): Found | undefined;
}

/** A proof that has failed, with what blocks it. */
export interface FailedProof<Draft, Shown extends JudgedCounterexample> {
  readonly by: PlannedCheck<Draft, Shown>;
  readonly obstacle: string;
}

export type WhyUndecided =
  'doubt' | 'limit' | 'interruption' | 'untaken transition' | 'no proof' | 'never comes up' | 'no check';

export type JudgeAnswer<Draft, Shown extends JudgedCounterexample> = { readonly question: Question } & (
  | {
      readonly verdict: 'proved';
      readonly scope: string;
      /** The written transitions that the proof has not taken. `scope` names them too. */
      readonly notRun: readonly string[];
    }
  | {
      readonly verdict: 'passed';
      /** The scopes of the searches that have ended, and of the extra searches that have not. */
      readonly scopes: readonly string[];
      readonly tooLarge: readonly string[];
      readonly failedProof: FailedProof<Draft, Shown> | undefined;
    }
  | { readonly verdict: 'broken'; readonly counterexample: Shown; readonly by: PlannedCheck<Draft, Shown> }
  | {
      readonly verdict: 'undecided';
      readonly why: WhyUndecided;
      readonly detail: string;
      readonly failedProof: FailedProof<Draft, Shown> | undefined;
    }
);

export interface Judgment<Draft, Shown extends JudgedCounterexample> extends ChecksSoFar<Shown> {
  /** One answer for each question, in the order in which they were known. */
  readonly answers: readonly JudgeAnswer<Draft, Shown>[];
  answerOn(property: string): JudgeAnswer<Draft, Shown> | undefined;
}

/** Runs an engine in this thread. `slices` is a generator that yields its progress between slices of work, and is told there whether to stop. */
export async function runUnlessStopped<Result>(
  slices: InterruptibleWork<Result>,
  { stop, pause, onSlice }: StopAndProgressCallbacks,
): Promise<Result> {
  for (let slice = slices.next(); ; slice = slices.next(stop())) {
    if (slice.done !== true) onSlice?.(slice.value);
    await pause?.();
    if (slice.done === true) return slice.value;
  }
}
