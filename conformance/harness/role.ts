/** A role under test, as one definition. The runner and the commands know no more of it; `runs/roles.ts` lists them all. */

import * as z from 'zod';
import type { DocumentKind } from '../../model/files/document.ts';
import type { Parsed } from '../../model/input.ts';
import type { Remark } from '../../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import type { Published } from '../kit/contract/adapter-schemas.ts';
import type { CaseRow } from './case-row.ts';
import type { HooksOptions } from './hooks-options.ts';
import type { MutantRow } from './mutant.ts';
import type { HttpCommands } from './process/targets/http.ts';
import type { CreateTarget } from './process/targets/in-process.ts';
import type { Target, TargetBase } from './process/targets/target.ts';
import type { Checkup, ExamineOptions, NoteStep } from './runner/doctor.ts';
import type { RoleOptions } from './runner/role-options.ts';
import type { ScheduleGenerator } from './search/generator.ts';
import type { Trial, TrialOptions } from './trial.ts';

/** Cases that are only for some targets. A test runner shows them together. */
export interface CaseGroup {
  /** Such as "sinks that cannot reserve". */
  readonly targets: string;
  /** No option suggests that the cases apply, so the whole group is one test. */
  readonly isOneTest?: boolean;
}

/**
 * `Learnt`: what the cases so far have shown of the implementation, as JSON that is stored with every result. `Named`: the target that
 * a name, a file or a value stands for. `Tested`: the target that a trial gets, which differs only if the role has `withExtras`.
 */
export interface RoleDefinition<
  Case extends CaseRow,
  T extends Trial,
  Learnt extends object,
  Scenario = unknown,
  Named extends TargetBase = Target,
  Tested extends TargetBase = Named,
> {
  /** As on the command line, and as `initialize` calls the role. */
  readonly name: string;
  /** Version of the suite: it rises with every change of what is judged. */
  readonly suite: string;
  /** In the order in which they run; the others depend on what the first one learns. */
  readonly cases: readonly Case[];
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
  /** The mutants and right variants among the built-in targets. */
  readonly mutants?: readonly MutantRow[];
  /** They keep files, and call over HTTP. */
  readonly builtinUsesFiles?: true;
  /** Targets of kinds that only this role has, such as a store by its URL; undefined if the name is none of them. */
  own?(name: string, commands: HttpCommands): Parsed<Named> | Promise<Parsed<Named>> | undefined;
  /** Of a role whose targets are documents: the file that a name stands for, if any, and the schema of such files. */
  readonly file?: { of(name: string): TargetFile<Named> | undefined; jsonSchema?(): object };
  /** Of a role that speaks no JSON-RPC: the target for a value that the library is given. */
  given?(name: string, value: object): Parsed<Named>;
  /** Of a role that obeys these options: the target that has them. */
  withExtras?(target: Named, extras: TargetExtras): Parsed<Tested>;
  /** Whether a module runs this case in a process of its own, so that a kill takes its variables. */
  isolates?(each: Case): boolean;
  /** The group of a case that is only for some targets. */
  onlyFor?(each: Case, extras: TargetExtras): CaseGroup | undefined;
  /** What a module exports may have an interface of the role's own. */
  adapted?(create: CreateTarget): CreateTarget;
  /** Of the options that not every role has, those that this one obeys. Any other is refused. */
  readonly options?: RoleOptions;
  /** Generated schedules, which are searched after the named cases; absent if the role has none. */
  readonly generator?: ScheduleGenerator<Scenario, Case, Learnt>;
  /** What `finality init` writes, by language. */
  readonly starters: Readonly<Record<string, Starter>>;

  /** A trial that has not started. `learnt` is one object for the whole run; a checkup has no case. */
  open(options: TrialOptions<Tested>, learnt: Learnt, each?: Case): T;
  /** Why the case does not apply, from what the target declared or its kind cannot do; null if it applies. */
  notApplicable(each: Case, trial: T): string | null;
  /** Reports through `trial.check` alone. */
  play(each: Case, trial: T): Promise<void>;
  /** The steps of `finality doctor`, from the start of the trial. */
  doctor(trial: T, note: NoteStep): Promise<void>;

  /** Every member has a default. Over the cases the first value that is not null stays, flags stay set, and lists grow. */
  readonly learnt?: z.ZodType<Learnt>;
  /** Asked when a trial has started, and again when it was played. */
  learn?(trial: T): Partial<Learnt>;
  /** False if the case is for another profile: it is then left out of the result, unless it was named. */
  isAsked?(each: Case, learnt: Learnt): boolean;
  /** Only of a role with a short run: whether that run has the case. Without `learnt`, whether it has the case for some target. */
  isInShortRun?(each: NoInfer<Case>, learnt?: NoInfer<Learnt>): boolean;
  summary?(learnt: Learnt, question: SummaryQuestion): Summary;
}

export interface Role extends RoleDefinition<CaseRow, Trial, object, unknown, TargetBase> {
  readonly learnt: z.ZodType<object>;
  checkup(options: ExamineOptions): Checkup;
}

export function defineRole<
  Case extends CaseRow,
  T extends Trial,
  Learnt extends object,
  Scenario,
  Named extends TargetBase = Target,
  Tested extends TargetBase = Named,
>(definition: RoleDefinition<Case, T, Learnt, Scenario, Named, Tested>): Role {
  const role: Role = {
    ...definition,
    learnt: definition.learnt ?? z.object({}),
    checkup: (options) => ({
      role,
      trial: role.open({ ...options, dataDir: () => options.dataDir, name: 'doctor' }, role.learnt.parse({})),
    }),
  };
  return role;
}

export type { CaseRow };

export type TargetExtras = HooksOptions & {
  readonly yesSandbox?: boolean;
  readonly powerLoss?: boolean;
  readonly timeout?: number | string;
};

export interface TargetFile<Named extends TargetBase = Target> {
  readonly path: string;
  readonly kind: DocumentKind<Named>;
}

/** A file in `starters/`, and the target that runs it; FILE stands for the name of the copy. */
export interface Starter {
  readonly file: string;
  /** Other files, which go into the same folder. */
  readonly beside?: readonly string[];
  /** Packages that it needs, as npm installs them. */
  readonly needs?: readonly string[];
  /** The command that compiles it. */
  readonly build?: string;
  readonly run: string;
}

export interface SummaryQuestion {
  /** Ids of the cases that passed or failed. */
  readonly judged: readonly string[];
  readonly failed: readonly string[];
  /** Ids of the cases that apply and have no verdict. */
  readonly open: readonly string[];
  readonly isDriven: boolean;
  readonly probe: string | undefined;
  /** Only of a short run. */
  readonly omissions?: Omissions | undefined;
}

/** What the whole suite has, and a short run has left out. */
export interface Omissions {
  /** The ids of the cases. */
  readonly cases: readonly string[];
  /** True if no schedules were generated. */
  readonly hasNoSearch: boolean;
}

/** What only the role can say of a result. */
export interface Summary extends Partial<Pick<ConformanceResult, 'profile' | 'coverage' | 'posture'>> {
  readonly remarks?: readonly Remark[];
  /** What the run cannot have shown. */
  readonly limitations?: readonly string[];
}
