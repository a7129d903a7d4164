/**
 * Collects what the checks have shown about one question, and derives the answer by the table in the README. `judge.ts` calls `add` after each check. `Shown`
 * is the type of the command's counterexamples. A *gap* is the reason why a check has not settled a property.
 *
 * A check with the role `search` must end, and an `extra search` need not. A check that `repeats` an earlier search finishes it, and one that `widens` an
 * earlier search covers it.
 */

import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import { notRunThereCaveat, untakenTransitionsCaveat } from '../../../reports/proof-checks.ts';
import type {
  CheckFindings,
  FailedProof,
  JudgeAnswer,
  JudgedCounterexample,
  PlannedCheck,
  Question,
  QuestionStatus,
  WhyUndecided,
} from './plan.ts';
import type { TablesBehindAnswer } from './written-transitions.ts';

/** The reasons from outside the checks that keep a property from passing: the plan's doubt, an untaken transition, or an interruption. */
export interface ReasonsNotToPass {
  readonly doubt: string | undefined;
  readonly untaken: string | undefined;
  readonly isInterrupted: boolean;
}

/** `notRun` names the written transitions that the checks behind an answer have not taken, and `neverRan` those that no check has. */
export interface UntakenTransitions {
  readonly notRun: readonly string[];
  readonly neverRan: readonly string[];
}

function caveatsOf({ notRun, neverRan }: UntakenTransitions): readonly string[] {
  const runElsewhere = notRun.filter((name) => !neverRan.includes(name));
  return [notRunThereCaveat(runElsewhere) ?? [], untakenTransitionsCaveat(neverRan) ?? []].flat();
}

export class Evidence<Draft, Shown extends JudgedCounterexample> {
  private readonly property: string;
  private violation: { readonly counterexample: Shown; readonly by: PlannedCheck<Draft, Shown> } | undefined;
  /** Each search that had to end and has not, with the limit that it has met. */
  private readonly limits = new Map<object, string>();
  private proof: PlannedCheck<Draft, Shown> | undefined;
  private failedProof: FailedProof<Draft, Shown> | undefined;
  private isChecked = false;
  private isExercisedInSearch = false;
  /** Each search that has taken the question, with whether it has ended. */
  private readonly searches = new Map<PlannedCheck<Draft, Shown>, boolean>();

  private tablesOfProof: readonly TablesAfterRun[] = [];
  private readonly tablesOfSearches: TablesAfterRun[] = [];

  constructor(property: string) {
    this.property = property;
  }

  /** A counterexample outranks a proof, which may have had fewer faults. A proof outranks an unfinished search. */
  get standing(): QuestionStatus {
    if (this.violation !== undefined) return 'broken';
    if (this.proof !== undefined) return 'proved';
    if (this.limits.size > 0) return 'cut off';
    return this.failedProof === undefined ? 'open' : 'unproved';
  }

  /** Undefined if the question is broken, has had no check yet, or is answered by one run. */
  get tablesBehindAnswer(): TablesBehindAnswer | undefined {
    const hasWitness = [...this.searches.keys()].some(({ isWitness }) => isWitness);
    if (!this.isChecked || this.violation !== undefined || hasWitness) return undefined;
    const isOfSearches = this.proof === undefined;
    return { tables: isOfSearches ? this.tablesOfSearches : this.tablesOfProof, isOfSearches };
  }

  /** A later proof has other faults, and a later counterexample was sought because it is shorter. So each replaces the earlier one. */
  add(
    by: PlannedCheck<Draft, Shown>,
    { counterexamples = [], exercised = [], gaps, doubts, tables = [] }: CheckFindings<Shown>,
  ): void {
    const { property } = this;
    const counterexample = counterexamples.find((each) => each.property === property);
    const gap = gaps?.get(property);
    const isExercised = exercised.includes(property);
    this.isChecked = true;
    if (counterexample !== undefined) this.violation = { counterexample, by };
    if (by.role === 'proof') {
      // The proof under fewer faults still covers the searches that it has replaced.
      this.isExercisedInSearch ||= this.proof !== undefined;
      this.tablesOfProof = tables;
      this.failedProof = gap === undefined ? undefined : { by, obstacle: gap };
      this.proof = gap === undefined && isExercised ? by : undefined;
      return;
    }
    this.searches.set(by, gap === undefined);
    this.tablesOfSearches.push(...tables);
    this.isExercisedInSearch ||= isExercised;
    if (by.repeats !== undefined) this.limits.delete(by.repeats);
    const limit = doubts?.get(property) ?? (by.role === 'search' ? gap : undefined);
    if (limit !== undefined) this.limits.set(by, limit);
  }

  /** The scope of a kept claim says which written transitions did not run there, so that no caller can print the one without the other. */
  answer(
    question: Question,
    { doubt, untaken, isInterrupted }: ReasonsNotToPass,
    transitions: UntakenTransitions,
  ): JudgeAnswer<Draft, Shown> {
    const { violation, proof, failedProof } = this;
    const [limit] = this.limits.values();
    const undecided = (why: WhyUndecided, detail = '') =>
      ({ question, verdict: 'undecided', why, detail, failedProof }) as const;
    if (violation !== undefined) return { question, verdict: 'broken', ...violation };
    if (isInterrupted && (proof === undefined || untaken !== undefined)) return undecided('interruption');
    if (doubt !== undefined) return undecided('doubt', doubt);
    if (limit !== undefined && proof === undefined) return undecided('limit', limit);
    if (proof === undefined && !this.isExercisedInSearch) {
      const wasSearched = [...this.searches.keys()].some(({ role }) => role === 'search');
      if (failedProof !== undefined && !wasSearched) return undecided('no proof', failedProof.obstacle);
      return undecided(this.isChecked ? 'never comes up' : 'no check');
    }
    if (untaken !== undefined) return undecided('untaken transition', untaken);
    const { notRun } = transitions;
    const caveats = caveatsOf(transitions);
    if (proof !== undefined)
      return {
        question,
        verdict: 'proved',
        scope: [proof.scope?.(question.property) ?? [], caveats].flat().join('; '),
        notRun,
      };
    return {
      question,
      verdict: 'passed',
      scopes: [...this.scopes(true), ...caveats],
      tooLarge: this.scopes(false),
      failedProof,
    };
  }

  /** The scopes of the searches that have ended, or of those that have not. A search that a wider one covers is left out. */
  private scopes(hasEnded: boolean): readonly string[] {
    const searches = [...this.searches].flatMap(([search, ended]) => (ended === hasEnded ? [search] : []));
    const widest = searches.filter((search) => !hasEnded || !searches.some(({ widens }) => widens === search));
    return [...new Set(widest.flatMap(({ scope }) => scope?.(this.property) ?? []))];
  }
}

/** The evidence on one draft. A plan that is given it goes on where an earlier plan has ended. */
export class KnownEvidence<Draft, Shown extends JudgedCounterexample> {
  private readonly byQuestion = new Map<string, Evidence<Draft, Shown>>();

  about({ property, coordinator }: Question): Evidence<Draft, Shown> {
    return this.byQuestion.getOrInsertComputed(`${coordinator ?? 'honest'} ${property}`, () => new Evidence(property));
  }
}
