/**
 * Runs the tests that `describeConformance` has registered, and turns each result into a pass, a skip or an exception. Together the tests are
 * one run, whose record ends only once every test has run.
 *
 * Each test runs one *piece* of the suite: a case, or the search. With several jobs, the second test starts the remaining cases *ahead*, and
 * each later test only waits for its result. If the run is stored, its *ruling* says whether a failure fails its test, is accepted by a
 * baseline, or is left to the CI gate.
 */

import { resolve } from 'node:path';
import type { SuiteOptions } from '../../conformance/harness/runner/suite.ts';
import { SuiteInPieces } from '../../conformance/harness/runner/suite-in-pieces.ts';
import { areTimersFake } from '../../conformance/io/timers.ts';
import { isWarning, type Remark, textsOf } from '../../properties/results/remarks/index.ts';
import type { ConformanceResult } from '../../properties/results/result.ts';
import { asksForShortRun } from '../../properties/results/short-run.ts';
import { conformanceChecks } from '../../reports/conformance-checks.ts';
import { type Cause, causesOf, isSameCause } from '../../reports/explanation/causes.ts';
import { type Check, sanitizedLine } from '../../reports/index.ts';
import {
  checksOfWarnings,
  failingWarnings,
  gapsWithoutWarning,
  remarksOf,
  warningText,
} from '../../reports/remarks.ts';
import { causeMessage, unpassedCheckMessages, withOptionNames } from '../../reports/text/test-failure.ts';
import { InputError } from '../input-error.ts';
import { type GateEffectOnExitCode, NO_GATE_EFFECT } from '../store/gating.ts';
import { ConformanceRun } from './conformance.ts';
import type { ConformanceOptions } from './conformance-plan.ts';
import { withinWordLimit, withoutGapsAlreadyPrinted } from './named-gaps.ts';
import { optionsInProject, targetInProject } from './project-paths.ts';
import { type AnyTarget, type RoleName, roleFrom } from './target.ts';
import type { SuiteLocation } from './test-runner.ts';

export interface Test {
  /** The name by which the messages of other tests refer to this one. */
  readonly id: string;
  readonly name: string;
  /** The name of the group of tests that it belongs to. */
  readonly group?: string;
  /** The runner shows all tests of the group as one. */
  readonly isPartOfOneTest?: boolean;
  /** The ids of the test's cases. The list is empty for the test of the search. */
  readonly cases: readonly string[];
  /** The limit of the whole test, or 0 if it has none. */
  readonly seconds: number;
  /** The limits of each case in the test. */
  readonly limits?: Pick<SuiteOptions, 'caseSeconds' | 'stallSeconds'>;
}

interface Verdict {
  readonly is: 'passed' | 'skipped' | 'failed';
  readonly text: string;
  /** The checks of a failed test. */
  readonly checks?: readonly Check[];
  /** The test has no verdict only because the first test of the suite has failed. */
  readonly isBlocked?: boolean;
}

interface BegunSuite {
  readonly run: ConformanceRun;
  readonly suite: SuiteInPieces;
}

/** Only the running target shows which cases its short run has, and the tests are registered before that. */
const NOT_IN_SHORT_RUN: Verdict = { is: 'skipped', text: 'the short run of this target leaves the case out' };

/** These remarks say what has happened to the user's data, so they are printed in full, also after a failure. */
const ABOUT_DATA: readonly string[] = ['changes-ignored', 'future-in-store'];

const FAKE_TIMERS =
  'Fake timers are on. The harness keeps real ones, but the timers of your own code do not fire. If it waits for one, use vi.useFakeTimers({ shouldAdvanceTime: true }). In Jest, that option is advanceTimers.';

/** Makes the error of a failed test. Its stack has only these frames of the user's code, so that the runner shows that code and not ours. */
function testFailure(message: string, frames: readonly string[] = []): Error {
  const stack = [`Error: ${message}`, ...frames.map((frame) => `    at ${resolve(frame)}`)].join('\n');
  return Object.assign(new Error(message), { stack });
}

interface CaseFailure {
  readonly id: string;
  readonly error: Error;
}

/** Has the message of each failed case after its id, and the stack of the first. */
function jointFailure(failures: readonly CaseFailure[]): Error {
  const message = failures.map(({ id, error }) => `${id}: ${error.message}`).join('\n\n');
  const first = failures[0]?.error;
  const frames = first?.stack?.split(first.message).at(-1) ?? '';
  return Object.assign(new Error(message), { stack: `Error: ${message}${frames}` });
}

function framesOf({ example: { evidence, explanation } }: Cause): readonly string[] {
  const ofException =
    evidence.reasons?.flatMap(({ facts: { stack } }) => (stack ? String(stack).split(', ') : [])) ?? [];
  const { codeFrame } = explanation;
  if (ofException.length > 0 || codeFrame === undefined) return ofException;
  return [`${codeFrame.file}:${codeFrame.line}:${codeFrame.column ?? 1}`];
}

const whySkipped = ({ verdict, why }: Check): string =>
  verdict === 'violated' ? `it breaks only clauses that do not count at this level: ${why}` : why;

export class SuiteTests {
  private readonly begin: (place: SuiteLocation) => ConformanceRun;
  private readonly options: ConformanceOptions;
  private readonly tests: readonly Test[];
  private readonly verdicts = new Map<Test, Verdict>();
  private readonly explained: { readonly cause: Cause; readonly test: Test }[] = [];
  /** Each warning belongs to the first test after which the run had it. */
  private readonly warnings = new Map<string, Test>();
  /** Some case or schedule has held, or has shown a violation. */
  private hasVerdict = false;
  private hasThrown = false;
  private begun: BegunSuite | undefined;
  /** Settles once the cases that run ahead of their tests have ended, and the target is closed. */
  private ahead: Promise<unknown> | undefined;

  constructor(role: RoleName, target: AnyTarget, options: ConformanceOptions, tests: readonly Test[]) {
    this.begin = (place) => {
      const { projectRoot = '' } = place;
      const located = targetInProject(roleFrom(role, target), target, projectRoot);
      return new ConformanceRun(role, located, optionsInProject(options, projectRoot), place);
    };
    this.options = options;
    this.tests = tests;
  }

  /** Throws if the test fails, and returns why it is skipped. A retry gets the first verdict, or it could hide a race. */
  async run(test: Test, place: SuiteLocation): Promise<string | undefined> {
    const {
      is,
      text,
      checks = [],
      isBlocked = false,
    } = this.verdicts.get(test) ?? (await this.judged(test, place).catch(inTermsOfOptions));
    if (is !== 'failed') return is === 'skipped' ? text : undefined;
    /** A baseline may have accepted the first failure, and then the suite is not red yet. */
    if (isBlocked && this.hasThrown) return text.split('\n', 1)[0];
    const ruling = this.ruling(checks);
    const { kind } = ruling;
    if (kind === 'accepted by the baseline' || kind === 'left to the gate') return `${kind}: ${text.split('\n', 1)[0]}`;
    this.hasThrown = true;
    const own = this.explained.find((each) => each.test === test);
    const remark = ruling.kind === 'refused' && ruling.isUnreadable ? `\n\n${ruling.why}` : '';
    throw testFailure(`${text}${remark}`, own && framesOf(own.cause));
  }

  /**
   * Runs several tests as one test of the runner. Throws if any of them fails. Returns why the whole is skipped: no case applies, or a
   * failure is left to a baseline, to the CI gate or to an earlier test.
   */
  async runAsOne(tests: readonly Test[], place: SuiteLocation): Promise<string | undefined> {
    const failures: CaseFailure[] = [];
    const skips = new Map<Test, string>();
    for (const test of tests) {
      try {
        const whySkipped = await this.run(test, place);
        if (whySkipped !== undefined) skips.set(test, whySkipped);
      } catch (error) {
        /** Without a verdict, the mistake is in the options, and every further case would report it again. */
        if (!(error instanceof Error) || this.verdicts.get(test)?.is !== 'failed') throw error;
        failures.push({ id: test.id, error });
      }
    }
    if (failures.length > 0) throw jointFailure(failures);
    const excused = tests.find((test) => this.verdicts.get(test)?.is === 'failed');
    if (excused !== undefined) return skips.get(excused);
    return skips.size === tests.length ? [...new Set(skips.values())].join('; ') : undefined;
  }

  /** Returns the lines of the warnings that these tests have found. */
  warningsOf(tests: readonly Test[]): readonly string[] {
    return [...this.warnings].flatMap(([text, test]) =>
      tests.includes(test) ? `Warning: ${withOptionNames(sanitizedLine(text))}` : [],
    );
  }

  /** Throws if the suite would be green without a verdict, or with a record that the CI gate will refuse. Returns what its pass does not cover. */
  conclude(title: string, place: SuiteLocation): string | undefined {
    const verdicts = [...this.verdicts.values()];
    if (verdicts.every(({ is }) => is === 'skipped'))
      throw testFailure(`nothing was judged: ${verdicts.at(-1)?.text ?? 'no case was run'}`);
    if (!this.hasVerdict) throw testFailure(`nothing was judged: see the test ${this.tests[0]?.id}`);
    const ruling = this.hasThrown ? NO_GATE_EFFECT : this.ruling();
    if (ruling.kind === 'refused') throw testFailure(ruling.why);
    if (this.begun === undefined) return undefined;
    const { run, suite } = this.begun;
    const result = run.resultForReport(suite.result(run.shown));
    const remarks = remarksOf({ kind: 'conformance', result });
    const { ofData = [], others = [] } = Object.groupBy(remarks, ({ id }) =>
      ABOUT_DATA.includes(id) ? 'ofData' : 'others',
    );
    const dataLines = textsOf(ofData).map((text) => sanitizedLine(`Note: ${text}.`));
    if (verdicts.some(({ is }) => is === 'failed')) return dataLines.join('\n') || undefined;
    const textsOfKind = (kind: Remark['kind']) => textsOf(others.filter((each) => each.kind === kind));
    const allGaps = [...gapsWithoutWarning(result.unseen, remarks), ...textsOfKind('not tested')];
    /** The first gap of a short run says that it is one, which each suite must say for itself. */
    const ownGaps = result.isShortRun === true ? allGaps.slice(0, 1) : [];
    const gaps = [...ownGaps, ...withoutGapsAlreadyPrinted(allGaps.slice(ownGaps.length), title, place)];
    const lines = [...gaps.map((gap) => `Not tested: ${gap}.`), ...textsOfKind('note').map((text) => `Note: ${text}.`)];
    const all = lines.map((line) => withOptionNames(sanitizedLine(line)));
    return [...(this.options.verbose === true ? all : withinWordLimit(all)), ...dataLines].join('\n') || undefined;
  }

  private ruling(ofTest?: readonly Check[]): GateEffectOnExitCode {
    const stored = this.options.store === true ? this.begun?.run.record : undefined;
    return stored?.ruling(ofTest) ?? NO_GATE_EFFECT;
  }

  private async judged(test: Test, place: SuiteLocation): Promise<Verdict> {
    if (this.begun === undefined) {
      const run = this.begin(place);
      this.begun = { run, suite: new SuiteInPieces(run.role, run.suiteRequest) };
    }
    const { run, suite } = this.begun;
    if (this.mayRunAhead(test, place, this.begun)) this.runAhead(test, this.begun);
    const isLeftOut = asksForShortRun(this.options.cases) && !test.cases.every((id) => suite.hasCase(id));
    const verdict = isLeftOut ? NOT_IN_SHORT_RUN : await this.runPiece(test, this.begun);
    this.verdicts.set(test, verdict);
    if (this.verdicts.size < this.tests.length) {
      /** Under a filter of names, or if the runner stops at a failure, the other tests never come. */
      if (place.isFiltered === true || verdict.is === 'failed')
        run.record?.keepChecksSoFar({ kind: 'conformance', result: run.resultForReport(suite.result(run.shown)) });
      return verdict;
    }
    await this.ahead;
    run.finish(suite.result(run.shown));
    const { store, events } = this.options;
    if ((store === true || events !== undefined) && run.record?.isWritten !== true)
      throw new Error(`the record of this suite could not be written to ${events ?? '.finality/runs'}`);
    return verdict;
  }

  /** Cases must not run ahead of tests that never come, as under a filter of names. So only the second test of a whole suite starts them. */
  private mayRunAhead(test: Test, place: SuiteLocation, { run, suite }: BegunSuite): boolean {
    const [first, second] = this.tests;
    const followsFirst = test === second && first !== undefined && this.verdicts.has(first);
    const hasManyJobs =
      this.options.jobs === undefined ? run.role.lanesOf !== undefined : Number(this.options.jobs) > 1;
    return followsFirst && hasManyJobs && test.cases.length > 0 && place.isFiltered !== true && !suite.hasFailedFatally;
  }

  /**
   * Starts the remaining cases. A `beforeEach` of the user may empty the tables of a running case. So unless the user has given `jobs`, this needs *lanes*:
   * private copies of the service and its stores, one for each running case.
   */
  private runAhead({ seconds, limits }: Test, { run, suite }: BegunSuite): void {
    const needsLanes = this.options.jobs === undefined;
    const limitsOfCase = limits ?? { caseSeconds: seconds };
    this.ahead = run.judge((asked) => suite.runAhead({ ...asked, ...limitsOfCase }, { needsLanes }), 0);
    /** The test that awaits a result gets the error. */
    this.ahead.catch(() => {});
  }

  /** Returns the result of the test's case if that has run ahead. Otherwise it waits until no case is running. */
  private async resultAhead({ cases }: Test, suite: SuiteInPieces): Promise<ConformanceResult | undefined> {
    if (this.ahead === undefined) return undefined;
    return Promise.race([...cases.map((id) => suite.resultAhead(id)), this.ahead.then(() => undefined)]);
  }

  private async runPiece(test: Test, { run, suite }: BegunSuite): Promise<Verdict> {
    const isSearch = test.cases.length === 0;
    const hadFailedFatally = suite.hasFailedFatally;
    const runNow = ({ search, ...asked }: SuiteOptions): Promise<ConformanceResult> =>
      suite.run({ ...asked, ...test.limits, only: test.cases, ...(isSearch && search && { search }) });
    const piece = (await this.resultAhead(test, suite)) ?? (await run.judge(runNow, test.seconds));
    /** The case about all power cuts of the run belongs to the search, which follows every case that has such cuts. */
    const cases = piece.cases.filter(({ id }) => isSearch || test.cases.includes(id));
    const own = this.verdictOn(run.resultForReport({ ...piece, cases }), test);
    const isBlocked = hadFailedFatally && own.checks?.every(({ verdict }) => verdict !== 'violated') === true;
    return { ...own, isBlocked };
  }

  private verdictOn(result: ConformanceResult, test: Test): Verdict {
    const isOwn = ({ suite, name }: Check): boolean =>
      suite === 'schedules' || result.cases.some(({ id }) => id === name);
    const checks = conformanceChecks(result).filter(isOwn);
    this.hasVerdict ||= checks.some(({ verdict }) => verdict === 'held' || verdict === 'violated');
    const problems = [
      ...causesOf(checks).map((cause) => this.explanationOf(cause, test)),
      ...unpassedCheckMessages(checks),
    ];
    /** A timer that never fires can show as any failure: a missing response, a missing retry, or a start that does not end. */
    const hints = areTimersFake() ? [FAKE_TIMERS] : [];
    const ofWarnings = this.checksOfNewWarnings(result, test);
    const messages = [
      ...problems,
      ...(problems.length > 0 ? hints : []),
      ...ofWarnings.map(({ why }) => sanitizedLine(why)),
    ];
    if (messages.length > 0) return { is: 'failed', text: messages.join('\n\n'), checks: [...checks, ...ofWarnings] };
    if (checks.some(({ verdict }) => verdict === 'held')) return { is: 'passed', text: '' };
    const [first] = checks;
    return {
      is: 'skipped',
      text: first ? whySkipped(first) : (result.unseen.at(-1) ?? 'no schedule applies to the target'),
    };
  }

  /** Gives the test the warnings that no earlier test has found. Returns a check for those that fail the run. */
  private checksOfNewWarnings(result: ConformanceResult, test: Test): readonly Check[] {
    const report = { kind: 'conformance', result } as const;
    for (const text of remarksOf(report).filter(isWarning).map(warningText))
      if (!this.warnings.has(text)) this.warnings.set(text, test);
    return checksOfWarnings(failingWarnings(report).filter((each) => this.warnings.get(warningText(each)) === test));
  }

  private explanationOf(cause: Cause, test: Test): string {
    const first = this.explained.find((each) => isSameCause(each.cause.example, cause.example));
    if (first !== undefined && this.options.verbose !== true)
      return sanitizedLine(`the same cause as in the test ${first.test.id}: ${first.cause.example.explanation.harm}`);
    this.explained.push({ cause, test });
    return causeMessage(cause, this.options);
  }
}

function inTermsOfOptions(error: unknown): never {
  if (error instanceof InputError) error.message = withOptionNames(error.message);
  throw error;
}
