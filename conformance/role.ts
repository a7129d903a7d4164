/**
 * What a role under test is to the rest of the house. How a trial is set up, and which parties the harness plays in it,
 * stays inside the role's own folder. `roles/index.ts` lists them all.
 */
import type { Parsed } from '../model/input.ts';
import type { CaseResult, ConformanceResult } from '../properties/results/result.ts';
import type { Published } from './contract/adapter-schemas.ts';
import type { HttpCommands } from './process/targets/http.ts';
import type { CreateTarget } from './process/targets/in-process.ts';
import type { Target } from './process/targets/target.ts';
import type { Attempt, AttemptOptions, TrialSettings } from './runner/attempt.ts';
import type { Checkup, ExamineOptions } from './runner/doctor.ts';
import type { Schedules } from './search/schedules.ts';

export interface Role {
  /** As on the command line, and as `initialize` calls the role. */
  readonly name: string;
  /** Version of the suite: it rises with every change of what is judged. */
  readonly suite: string;
  /** In the order in which they run; the others depend on what the first one learns. */
  readonly cases: readonly CaseRow[];
  /** What a revision of the draft requires of the role. A list is never changed; a new revision gets a new one. */
  readonly requirements: { readonly id: string };
  /** What the contract itself demands, beside the clauses of the draft: a sentence for each id. */
  readonly rules: Readonly<Record<string, string>>;
  /** The methods of an implementation, and those of a probe that looks at the real system behind it. */
  readonly published: { readonly methods: Published; readonly probe?: Published };
  /** The function that a module exports (`module:FILE`). */
  readonly factory: string;
  /** What comes after `builtin:`. */
  builtin(name: string): Parsed<CreateTarget>;
  /** They keep files, and call over HTTP. */
  readonly builtinUsesFiles?: true;
  /** Targets of kinds that only this role has, such as a store by its URL; undefined if the name is none of them. */
  own?(name: string, commands: HttpCommands): Parsed<Target> | Promise<Parsed<Target>> | undefined;
  /** What a module exports may have an interface of the role's own. */
  adapted?(create: CreateTarget): CreateTarget;
  /** An implementation that nothing is known of yet. */
  subject(): Subject;
  /** Random schedules; absent if the role has none. */
  readonly schedules?: Schedules;
  checkup(options: ExamineOptions): Checkup;
  /** What `finality init` writes, by language. */
  readonly starters: Readonly<Record<string, Starter>>;
}

export interface CaseRow {
  /** Permanent. */
  readonly id: string;
  /** What is done, in a sentence. */
  readonly title: string;
  /** Every clause of the draft and rule of the contract that it judges. */
  readonly clauses: readonly string[];
  /** The usual fix. */
  readonly hint: string;
}

/** A file in `starters/`, and the target that runs it; FILE stands for the name of the copy. */
export interface Starter {
  readonly file: string;
  /** Other files, which go into the same folder. */
  readonly beside?: readonly string[];
  /** Packages that it needs, as npm installs them. */
  readonly needs?: readonly string[];
  readonly run: string;
}

/** One implementation over all its cases. What a case shows of it decides how later ones are played. */
export interface Subject {
  /** False if the case is for implementations of another profile. */
  isAsked(id: string): boolean;
  attempt(id: string, settings: TrialSettings, options: AttemptOptions): Attempt;
  /** Whether more time could not have changed a result that was seen in real time. */
  isCertain(result: CaseResult): boolean;
  /** What was learnt, as JSON: it is kept with every result. */
  learnt(): object;
  /** Takes over what was kept; false, and nothing is changed, if it is not what `learnt` returns. */
  recall(learnt: unknown): boolean;
  summary(question: SummaryQuestion): Summary;
}

export interface SummaryQuestion {
  /** Ids of the cases that passed or failed. */
  readonly judged: readonly string[];
  readonly failed: readonly string[];
  readonly isDriven: boolean;
  readonly probe: string | undefined;
}

/** What only the role can say of a result. */
export type Summary = Pick<ConformanceResult, 'profile' | 'coverage' | 'oddities' | 'unseen' | 'posture'>;
