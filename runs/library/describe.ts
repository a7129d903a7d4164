/**
 * Implements `describeConformance`, which registers a role's suite with the user's test runner: one test for each case, one for the search
 * over generated schedules, and a last one that fails if nothing was checked. This file decides the names, the groups and the time limits of
 * those tests. `suite-tests.ts` runs them, and `test-runner.ts` hides the differences between runners.
 */

import { notePathsOfPipes } from '../../conformance/harness/fence/javascript/sockets.ts';
import type { Role } from '../../conformance/harness/role.ts';
import { candidateCasesOf } from '../../conformance/harness/runner/selection.ts';
import type { CreateHooks } from '../../conformance/kit/hooks/instance.ts';
import type { AnyAct } from '../../conformance/kit/sink/hooks.ts';
import { asksForShortRun } from '../../properties/results/short-run.ts';
import { type ConformanceOptions, problemOfCases, unknownCaseIn } from './conformance-plan.ts';
import { checkOptionNames } from './option-names.ts';
import type { AsRole, OptionsFor } from './options-for.ts';
import { RUNNER_OPTIONS } from './suite-options.ts';
import { SuiteTests, type Test } from './suite-tests.ts';
import { type AnyTarget, type RoleName, roleFrom, type TargetInput } from './target.ts';
import { type RunnerTest, registerSuite, type TestRunner } from './test-runner.ts';

/** These options apply only to a whole run, and a test runner has its own means for them. */
type OfWholeRun = 'resume' | 'shard' | 'onlyFailed' | 'failFast';

export interface DescribeOptions extends TestRunner, Omit<ConformanceOptions, OfWholeRun> {}

/**
 * The time limits of a test: `case` for one case, `several` for a case in a group or the default search, and `ofChosenSize` for a search whose
 * size the caller sets. Correct targets wait about a minute at most. A call that hangs is reported much sooner, after its own timeout.
 */
const SECONDS = { case: 300, several: 900, ofChosenSize: 86_400 } as const;
/** The harness ends a test before the runner does, since it can say why, and stop the target. */
const MARGIN_SECONDS = 30;
/** A timer of Node fires at once if it is set for longer. */
const LONGEST_SECONDS = Math.floor(2 ** 31 / 1000);

/**
 * Registers the suite for hooks with your test runner, as one test for each case. The suite repeats, races and interrupts the calls of
 * your hooks. A test fails if its case failed, could not run or was not judged. If `hooks-plain` fails, the other tests are skipped.
 * Cases that need `reverse` or an option that is missing share one test for each need, unless you list them in `cases`.
 * For daily work, `cases: ['short']` selects the short run.
 *
 * @example
 * describeConformance('hooks', createHooks, { describe, it, ledger, provider: process.env.PAYMENTS_URL });
 */
export function describeConformance<Act = AnyAct>(
  role: 'hooks',
  createHooks: CreateHooks<Act>,
  options: OptionsFor<'hooks', DescribeOptions>,
): void;
/**
 * Registers the suite of a role with your test runner, as one test for each case.
 *
 * A test fails if its case failed, could not run or was not judged, but it is skipped if the failure of the first test keeps it from
 * running. If several tests fail for the same cause, only the first test explains
 * the cause; with `verbose: true`, every test shows all steps. A case that does not apply to the target is skipped. Cases that apply only
 * to some sinks or hooks are in groups, such as `the cases for hooks with reverse`, unless you list them in `cases`.
 *
 * @example
 * describeConformance('log', 'sqlite:decisions.db', { describe, it });
 */
export function describeConformance<const Name>(
  role: AsRole<Name>,
  target: TargetInput,
  options: OptionsFor<AsRole<Name>, DescribeOptions>,
): void;
/** These signatures take the options of all roles. The suite fails if its role would ignore one of them. */
export function describeConformance<Act = AnyAct>(
  role: 'hooks',
  createHooks: CreateHooks<Act>,
  options: DescribeOptions,
): void;
export function describeConformance(role: RoleName, target: TargetInput, options: DescribeOptions): void;
export function describeConformance(roleName: RoleName, target: AnyTarget, options: DescribeOptions): void {
  checkOptionNames('describeConformance', options, Object.keys(RUNNER_OPTIONS));
  const { describe, it, ...asked } = options;
  const role = roleFrom(roleName, target);
  /** A `beforeAll` may connect the ledger's pool by a Unix socket, and the fence must know that this leads to a store of the test. */
  if (roleName === 'hooks') notePathsOfPipes();
  const problem = problemOfCases(role, options.cases);
  if (problem !== undefined) throw new RangeError(problem);
  const unknown = unknownCaseIn(role, options.cases);
  if (unknown !== undefined) throw new RangeError(`the role ${role.name} has no case ${unknown}`);
  const tests = inOrderOfRun(role, testsOfCases(role, asked), testOfSearch(role, asked));
  if (tests.length === 0) throw new RangeError('no case has one of these ids');
  /** Options that several suites share may have some for a search that this one does not have. */
  const { seed, depth: _depth, timeBudget: _budget, maxFailures: _most, ...withoutSearch } = asked;
  const hasSearch = tests.some((each) => each.cases.length === 0);
  const ofHistories = roleName === 'hooks' && seed !== undefined && { seed };
  const suite = new SuiteTests(roleName, target, hasSearch ? asked : { ...withoutSearch, ...ofHistories }, tests);
  const ofRunner = runnerTestsOf(suite, tests, Number(asked.jobs) > 1);
  const title = `${options.name ?? role.name} conformance`;
  const conclusion: RunnerTest = {
    name: asksForShortRun(asked.cases) ? 'some case of the short run applies' : 'some case applies',
    /** A runner may start it together with the others, and it waits for them. */
    seconds: Math.max(...ofRunner.map(({ seconds }) => seconds)),
    async run({ note, place }) {
      const notTested = suite.conclude(title, place);
      if (notTested !== undefined) note(notTested);
    },
  };
  registerSuite({ describe, it }, title, [...ofRunner, conclusion]);
}

/** A test of several cases has each of their ids in its name, with the colon that ends an id in every name. So any filter by id selects it. */
function runnerTestsOf(suite: SuiteTests, tests: readonly Test[], hasJobs: boolean): readonly RunnerTest[] {
  return tests.flatMap((test): readonly RunnerTest[] => {
    const parts = test.isPartOfOneTest === true ? tests.filter(({ group }) => group === test.group) : [test];
    if (test !== parts[0]) return [];
    const isAlone = parts.length === 1;
    /** With several jobs, a case may start before its test. It may have to wait for its turn, and has a limit of its own. */
    const hasNoLimit = test.seconds === 0 || hasJobs;
    const seconds = hasNoLimit ? Infinity : parts.reduce((sum, part) => sum + part.seconds, MARGIN_SECONDS);
    const runnerTest: RunnerTest = {
      name: isAlone ? test.name : `${parts.map(({ id }) => `${id}:`).join(' ')} Each of these cases that applies.`,
      group: test.group,
      seconds: Math.min(seconds, LONGEST_SECONDS),
      async run({ place, skip, note }) {
        const ended = isAlone ? suite.run(test, place) : suite.runAsOne(parts, place);
        const whySkipped = await ended.finally(() => {
          for (const warning of suite.warningsOf(parts)) note(warning);
        });
        if (whySkipped !== undefined) skip(whySkipped);
      },
    };
    return [runnerTest];
  });
}

/** A target whose calls may take long gets time for ten of them. */
const secondsFor = (usual: number, { timeout, callTimeout = 0 }: ConformanceOptions): number =>
  Number(timeout) || Math.max(usual, (10 * Number(callTimeout)) / 1000 || 0);

/** A case of hooks makes the same attempts on any machine, however long that takes. So by default it is ended only if it hangs. */
function limitsOfCase(role: Role, usual: number, options: ConformanceOptions): Pick<Test, 'seconds' | 'limits'> {
  if (role.hasUnlimitedCases !== true) return { seconds: secondsFor(usual, options) };
  const caseSeconds = Number(options.timeout) || undefined;
  return { seconds: 0, limits: caseSeconds === undefined ? { stallSeconds: SECONDS.case } : { caseSeconds } };
}

/**
 * Which cases apply is known only once the target runs, and that must wait for `beforeAll`. So each case is a test. The cases that are
 * only for some targets come last, in one group for each kind of target, unless they are named.
 */
function testsOfCases(role: Role, options: ConformanceOptions): readonly Test[] {
  const { cases, schedule, searchOnly, powerLoss } = options;
  if (schedule !== undefined || searchOnly === true) return [];
  const tests = candidateCasesOf(role, { only: cases, cutsPower: powerLoss }).map((each): Test => {
    const { id, title } = each;
    const group = cases?.includes(id) ? undefined : role.groupOf?.(each, options);
    const test = { id, name: `${id}: ${title}`, cases: [id], ...limitsOfCase(role, SECONDS.case, options) };
    if (group === undefined) return test;
    /** Such a case may try every fault of a slow provider. */
    const limits = limitsOfCase(role, SECONDS.several, options);
    return { ...test, group: `the cases for ${group.targets}`, isPartOfOneTest: group.isOneTest === true, ...limits };
  });
  const groups = new Set([undefined, ...tests.map(({ group }) => group)]);
  return [...groups].flatMap((group) => tests.filter((test) => test.group === group));
}

/** The first test stays first, since the others depend on what it finds out. A test in a group stays in that group. */
function inOrderOfRun(role: Role, ofCases: readonly Test[], ofSearch: readonly Test[]): readonly Test[] {
  const lastIds = role.cases.filter((each) => role.runsLast?.(each)).map(({ id }) => id);
  const last = ofCases.slice(1).filter(({ id, group }) => group === undefined && lastIds.includes(id));
  return [...ofCases.filter((test) => !last.includes(test)), ...ofSearch, ...last];
}

/** Returns the test of the generated or saved schedules, if the run has any. Other code knows that test by its empty list of cases. */
function testOfSearch(role: Role, options: ConformanceOptions): readonly Test[] {
  const { runs, cases, corpus, schedule, depth, timeBudget, searchOnly } = options;
  const isAsked = runs === undefined ? (depth ?? timeBudget) !== undefined || searchOnly === true : Number(runs) !== 0;
  const isDefault = runs === undefined && cases === undefined && role.generator !== undefined;
  if (!isAsked && !isDefault && (corpus ?? schedule) === undefined) return [];
  const usual = (runs ?? depth ?? timeBudget) === undefined ? SECONDS.several : SECONDS.ofChosenSize;
  const limits =
    options.timeout === undefined ? limitsOfCase(role, usual, options) : { seconds: secondsFor(usual, options) };
  return [{ id: 'random schedules', name: 'random schedules', cases: [], ...limits }];
}
