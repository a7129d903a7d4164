/**
 * A *role* is a kind of program that can be tested, such as a sink, a vendor's hooks or a decision log. Its definition has its test suite,
 * and is all that the runner and the commands know of it. `runs/roles.ts` lists the roles.
 *
 * For `finality test sink stdio:./bank`, the members are used in this order:
 *
 * 1. `RoleTargets` turns the name `stdio:./bank` and the options into the *target*, which is the program under test.
 * 2. `RoleSelection` chooses among the `cases`.
 * 3. For each case, the runner calls `open`, starts the trial, and calls `learn`, `notApplicable`, `run` and `learn` again.
 * 4. The `generator` gives further, generated cases, and `summary` ends the result.
 */

import * as z from 'zod';
import type { DocumentKind } from '../../model/files/document.ts';
import type { Parsed } from '../../model/input.ts';
import type { Remark } from '../../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import type { MethodSchemas } from '../kit/contract/adapter-schemas.ts';
import type { CaseRow } from './case-row.ts';
import type { HooksOptions } from './hooks-options.ts';
import type { MutantRow } from './mutant.ts';
import type { HttpCommands } from './process/targets/http.ts';
import type { CreateTarget } from './process/targets/in-process.ts';
import type { Target, TargetBase } from './process/targets/target.ts';
import type { Checkup, CheckupOptions, RecordCheckupStep } from './runner/doctor.ts';
import type { RoleOptions } from './runner/role-options.ts';
import type { ScheduleGenerator } from './search/generator.ts';
import type { Trial, TrialOptions } from './trial.ts';

/** Cases that are only for some targets. A test runner shows them together. */
export interface CaseGroup {
  /** Such as "sinks that cannot reserve". */
  readonly targets: string;
  /** True if the cases will probably be skipped for this target. The runner then shows one skipped test in place of many. */
  readonly isOneTest?: boolean;
}

/**
 * How a role gets its target. The harness itself knows the names `stdio:COMMAND`, `http://…`, `module:FILE` and `builtin:NAME`.
 * A name goes to `file`, then to `targetNamed`, and then to the harness. An object from a user's test goes to `targetOfValue`.
 * `Named` is the target that a name, a file or a value stands for. `Tested` is the target that a trial gets, after `withExtras`.
 */
interface RoleTargets<Named extends TargetBase, Tested extends TargetBase> {
  /** Reads a kind of name that only this role has, such as the URL of a store. It returns undefined for other names. */
  targetNamed?(name: string, commands: HttpCommands): Parsed<Named> | Promise<Parsed<Named>> | undefined;
  /** For a role whose targets are described in files: `of` returns the file that a name stands for, and `jsonSchema` the schema of such files. */
  readonly file?: { of(name: string): TargetFile<Named> | undefined; jsonSchema?(): object };
  /** For a role that speaks no JSON-RPC: turns the value that a user's test passes to the library into a target. */
  targetOfValue?(name: string, value: object): Parsed<Named>;
  /** The name of the function that the module of `module:FILE` exports. */
  readonly factory: string;
  /** Wraps that function, if what it returns has an interface of the role's own in place of JSON-RPC methods. */
  adaptFactory?(create: CreateTarget): CreateTarget;
  /** Reads what follows `builtin:`, such as `reference`, which is the role's correct implementation. */
  builtin(name: string): Parsed<CreateTarget>;
  /** The built-in targets that differ from the reference: mutants, which must fail, and correct variants. */
  readonly mutants?: readonly MutantRow[];
  /** True if the built-in targets need a real data folder, and call the harness over HTTP. */
  readonly builtinUsesFiles?: true;
  /** Of the flags that not every role has, those that this role obeys. Any other is refused. */
  readonly options?: RoleOptions;
  /** Adds the options of the user's test, such as `database`, to the target. This is the last step. */
  withExtras?(target: Named, extras: TargetExtras): Parsed<Tested>;
}

/** Which cases a run has, and how a test runner shows them. A case that these leave out is not in the result at all. */
interface RoleSelection<Case, Learnt> {
  /** The cases, in the order in which they run. The others depend on what the first one finds out. */
  readonly cases: readonly Case[];
  /** Returns the part of the case that the user selects by `CASE.NAME`, or undefined if no part can have that name. */
  partOfCase?(testCase: Case, name: string): Case | undefined;
  /** True if a case takes as long as the target needs for it. A test runner then ends only a trial whose `progress` stands still. */
  readonly hasUnlimitedCases?: true;
  /** The faults of its schedules by name, for `finality explain`. */
  readonly faults?: Readonly<Record<string, { readonly text: string }>>;
  /** False if the case is for another *profile* of the specification, such as that of sinks which cannot reserve. A case that the user has named runs all the same. */
  isInProfile?(testCase: Case, learnt: Learnt): boolean;
  /** True if `--case short` has the case. Without `learnt`, true if it has the case for some target. */
  isInShortRun?(testCase: NoInfer<Case>, learnt?: NoInfer<Learnt>): boolean;
  /** Returns the group of a case that is only for some targets. */
  groupOf?(testCase: Case, extras: TargetExtras): CaseGroup | undefined;
}

/**
 * `defineRole` infers the type parameters, so no role writes them. `Learnt` is what the cases so far have found out about the target; it is
 * JSON, and is stored with the result of each case. `Scenario` is what the `generator` draws.
 * `test/conformance/harness/one-case.test.ts` defines the smallest possible role.
 */
export interface RoleDefinition<
  Case extends CaseRow,
  RoleTrial extends Trial,
  Learnt extends object,
  Scenario = unknown,
  Named extends TargetBase = Target,
  Tested extends TargetBase = Named,
> extends RoleTargets<Named, Tested>,
    RoleSelection<Case, Learnt> {
  /** The name on the command line, which the harness also sends in `initialize`. */
  readonly name: string;
  /** The version of the suite. It rises with every change of what is checked. */
  readonly suite: string;
  /** What a revision of the specification requires of the role. A list is never changed; a new revision gets a new one. */
  readonly requirements: { readonly id: string };
  /** What the contract between harness and target demands, beside the clauses of the specification. It has a sentence for each id. */
  readonly rules: Readonly<Record<string, string>>;
  /** The methods that `finality schema` prints: those of the target, and those of a probe that looks at the real system behind it. */
  readonly published: { readonly methods: MethodSchemas; readonly probe?: MethodSchemas };
  /** The example programs that `finality init` writes, by language. */
  readonly starters: Readonly<Record<string, Starter>>;

  /** Returns a trial that has not started. There is no `testCase` if the trial only starts the target, or serves `finality doctor`. */
  open(options: TrialOptions<Tested>, learnt: Learnt, testCase?: Case): RoleTrial;
  /** Returns why the case does not apply to the started target, or null if it applies. The result lists the case with that reason. */
  notApplicable(testCase: Case, trial: RoleTrial): string | null;
  /** Runs the case, which reports through `trial.check` alone. */
  run(testCase: Case, trial: RoleTrial): Promise<void>;
  /** True if a target that is a module runs this case in a process of its own, so that a kill makes it forget its variables. */
  isolates?(testCase: Case): boolean;
  /**
   * For a target whose cases must take turns: returns up to `most` copies of it that share no data, so that a case can run in each. Such a copy is a worker
   * slot, which the code calls a *lane*. The list is empty if the target cannot be copied. It is asked after the first case.
   */
  lanesOf?(options: TrialOptions<Tested>, learnt: Learnt, most: number): Promise<readonly Tested[]>;
  /** True if the case leaves the target in a state that other cases should not meet, so that it follows even the search. Without `target`, true if it may. */
  runsLast?(testCase: NoInfer<Case>, target?: NoInfer<Tested>): boolean;
  /** Takes the steps of `finality doctor`, beginning with the start of the trial. */
  doctor(trial: RoleTrial, note: RecordCheckupStep): Promise<void>;
  /** Generates the schedules that are searched after the named cases. A role without it has no search. */
  readonly generator?: ScheduleGenerator<Scenario, Case, Learnt>;

  /** The schema of `Learnt`, in which every field has a default. Over the cases, lists grow, and any other field keeps its first real value. */
  readonly learnt?: z.ZodType<Learnt>;
  /** Returns what the trial has found out so far. */
  learn?(trial: RoleTrial): Partial<Learnt>;
  summary?(learnt: Learnt, input: SummaryInput): Summary;
}

/** A role as the runner sees it, without the types of its own cases and trials. */
export interface Role extends RoleDefinition<CaseRow, Trial, object, unknown, TargetBase> {
  readonly learnt: z.ZodType<object>;
  /** Prepares the trial of `finality doctor`. */
  checkup(options: CheckupOptions): Checkup;
}

export function defineRole<
  Case extends CaseRow,
  RoleTrial extends Trial,
  Learnt extends object,
  Scenario,
  Named extends TargetBase = Target,
  Tested extends TargetBase = Named,
>(definition: RoleDefinition<Case, RoleTrial, Learnt, Scenario, Named, Tested>): Role {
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

/** The options of a user's test that change the target. */
export type TargetExtras = HooksOptions & {
  /** The user confirms that the target's provider is a sandbox, in which payments cost nothing. */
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
  /** The name of the target, such as `stdio:"python3 FILE"`. */
  readonly run: string;
}

/** What the runner tells a role about a finished run. */
export interface SummaryInput {
  /** Ids of the cases that passed or failed. */
  readonly judged: readonly string[];
  readonly failed: readonly string[];
  /** Ids of the cases that apply and have no verdict. */
  readonly unjudged: readonly string[];
  /** Ids of the cases that the run has, and that do not apply to the target. */
  readonly inapplicable: readonly string[];
  readonly hasVirtualClock: boolean;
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

/**
 * The fields of a result that only the role can fill. `profile` names the profile that the target was tested for, `coverage` says how much
 * of the role's state machine the cases have walked, and `posture`, only for an agent, what its callers must do about what was seen.
 */
export interface Summary extends Partial<Pick<ConformanceResult, 'profile' | 'coverage' | 'posture'>> {
  readonly remarks?: readonly Remark[];
  /** What the run cannot have shown. */
  readonly limitations?: readonly string[];
}
