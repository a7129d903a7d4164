/**
 * Runs `finality test party`: first the tests that cover the model's transitions, and then seeded longer ones, or instead the events of a saved
 * failure. The first failure ends the run. It is shrunk, run again for confirmation, and saved. The result also lists what the tests do not cover.
 *
 * `POWER_CASE` is the case that counts the simulated power cuts. The fault `limit` in a verdict means that a check was not judged, and not that the
 * target is broken. A target's `cannotCrash` is the reason why it cannot be killed, or null.
 */

import {
  POWER_CASE,
  POWER_LOSS_NOT_TESTED_TEXT,
  PowerCoverage,
} from '../../../../conformance/harness/power/coverage.ts';
import { powerLossFor } from '../../../../conformance/harness/power/run.ts';
import { sortedRemarks } from '../../../../conformance/harness/runner/target-facts.ts';
import { mapInWorkerPool } from '../../../../conformance/harness/search/pooled.ts';
import type { TrialSettings } from '../../../../conformance/harness/trial.ts';
import { yieldToEventLoop } from '../../../../conformance/io/clock.ts';
import type { CaseResult, ConformanceResult } from '../../../../properties/results/result.ts';
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import { beginsWith, type PartyPath } from '../paths.ts';
import { hasCrash, type PartyTest } from '../stimulus.ts';
import type { TestedRole } from '../tested-role.ts';
import { boundsOf } from './bounds.ts';
import { hiddenFieldsNote, unknownFieldNotes, verdictOnFields } from './fields.ts';
import { type CaseId, caseWith, failedCase, resultWith, skippedAfter } from './result.ts';
import { type Origin, savedFailure } from './saved.ts';
import { type Failed, shortest, upToFailure } from './shortest.ts';
import { hasFailed, type PartyTestResult, PartyTestRunner } from './test-runner.ts';

export interface PartySettings extends TrialSettings {
  readonly origin: Origin;
  readonly seed: string;
  /** How many seeded paths follow the tests that cover the model. */
  readonly runs: number;
  readonly jobs: number;
  /** True with `--power-loss`. */
  readonly cutsPower?: boolean;
  readonly progress?: (text: string) => void;
}

export interface PartyResult {
  readonly result: ConformanceResult;
  readonly schedules: readonly ReturnType<typeof savedFailure>[];
  /** The output and the messages of the test that has failed, or could not run. */
  readonly logs: readonly { readonly id: string; readonly log: string; readonly messages: string }[];
}

const NOT_RESET =
  'it is one object for all tests, and reacts differently to events that it has passed before: let start() reset it, or give a function that makes it';

export class PartyRun {
  private readonly tested: TestedRole;
  private readonly settings: PartySettings;
  private readonly runner: PartyTestRunner;
  private readonly power: PowerCoverage | undefined;
  private readonly passed: PartyPath[] = [];
  private readonly schedules: ReturnType<typeof savedFailure>[] = [];
  private readonly logs: PartyResult['logs'][number][] = [];
  private tests = 0;
  private events = 0;

  constructor(tested: TestedRole, settings: PartySettings) {
    this.tested = tested;
    this.settings = settings;
    this.power = settings.cutsPower === true ? new PowerCoverage() : undefined;
    const powerLoss = this.power && powerLossFor(settings.target, this.power);
    this.runner = new PartyTestRunner(tested, { ...settings, powerLoss });
  }

  async suite(): Promise<PartyResult> {
    const { tested, settings, runner } = this;
    const { suite, searched } = tested;
    const stages: readonly (readonly [CaseId, readonly PartyPath[]])[] = [
      ['transitions', suite.covering],
      ...(settings.runs === 0 ? [] : [['seeded-paths', suite.seeded(settings.runs)] as const]),
    ];
    const cases: CaseResult[] = [];
    for (const [id, paths] of stages) cases.push(resultIfBlocked(cases, id) ?? (await this.runTests(id, paths)));
    const fields = verdictOnFields(runner.hiddenFields, tested.readFields());
    cases.push(resultIfBlocked(cases, 'state-reported') ?? caseWith('state-reported', fields));
    const coverage = suite.coverageOf(this.passed);
    const isPassed = cases.every(({ verdict }) => verdict.verdict === 'passed');
    if (isPassed && Object.values(coverage).some(([covered, total]) => covered < total))
      cases[0] = caseWith('transitions', {
        verdict: 'could not run',
        fault: 'limit',
        why: 'a reachable transition was not run',
      });
    const { isExhaustive, seededRuns, graph } = searched;
    const bounds = boundsOf(tested);
    const search = { isExhaustive, systemStates: graph.size, seededRuns, seed: settings.seed, ...coverage, bounds };
    return this.resultOf([...cases, ...this.powerCaseAfter(cases)], { search }, [
      ...hiddenFieldsNote(runner.hiddenFields),
      ...crashNotes(tested),
      ...peerNotes(tested),
      ...this.powerNotes(cases),
      ...bounds.map(({ unseen }) => unseen),
      ...(isPassed ? untakenNotes(tested) : []),
    ]);
  }

  async replay(test: PartyTest): Promise<PartyResult> {
    const testResult = await this.runner.run(test);
    if (hasPassed(testResult)) this.count(testResult.steps.length);
    /** A program that stops reporting the field which has differed is not repaired by that. */
    const verdict = hasPassed(testResult)
      ? verdictOnFields(this.runner.hiddenFields, this.tested.readFields())
      : testResult.result.verdict;
    const each = hasFailed(testResult)
      ? await this.saveAndReport('saved-failure', testResult, [1, 1])
      : this.caseWithoutFailure('saved-failure', testResult, verdict);
    return this.resultOf([each, ...(hasCrash(test) ? this.powerCaseAfter([each]) : [])], { isReplay: true }, []);
  }

  /** Returns the case that counts power cuts. How many were made before a failure ended the run depends on timing, so they are counted only without one. */
  private powerCaseAfter(cases: readonly CaseResult[]): readonly CaseResult[] {
    return this.power === undefined ? [] : [resultIfBlocked(cases, POWER_CASE) ?? this.power.result];
  }

  private powerNotes(cases: readonly CaseResult[]): readonly string[] {
    const { tested, power, settings } = this;
    const { durable = [] } = tested.definition;
    if (power !== undefined) return resultIfBlocked(cases, POWER_CASE) === undefined ? power.limitations : [];
    const keepsData = durable === true || durable.length > 0;
    return keepsData && canCrash(tested) && settings.target.runsInHarness !== true ? [POWER_LOSS_NOT_TESTED_TEXT] : [];
  }

  private count(events: number): void {
    this.tests++;
    this.events += events;
  }

  /** Runs the tests of one case. They begin in their order, so the first that fails is the same however many run at once. */
  private async runTests(id: CaseId, paths: readonly PartyPath[]): Promise<CaseResult> {
    const { tested, settings } = this;
    const outcomes: (PartyTestResult | undefined)[] = [];
    const eventsOfPassed: (number | undefined)[] = [];
    let isOver = false;
    const runOne = async ([index, path]: readonly [number, PartyPath]): Promise<undefined> => {
      await yieldToEventLoop();
      if (isOver) return;
      settings.progress?.(`${id}: test ${index + 1} of ${paths.length}`);
      const testResult = await this.runner.run(tested.testOf(path));
      const { verdict } = testResult.result;
      /** A test that a limit prevents, such as a crash of an object that cannot crash, does not stop the other tests. */
      const goesOn = verdict.verdict === 'passed' || (isLimit(verdict) && settings.signal?.aborted !== true);
      isOver ||= !goesOn;
      if (hasPassed(testResult)) eventsOfPassed[index] = testResult.steps.length;
      else outcomes[index] = testResult;
    };
    await mapInWorkerPool([...paths.entries()], settings.target.severalAtOnce ? settings.jobs : 1, runOne);
    const failing = outcomes.findIndex((each) => each !== undefined && hasFailed(each));
    /** Which of the tests after a failure have run depends on timing, so they do not count. */
    for (const [index, events] of eventsOfPassed.slice(0, failing < 0 ? undefined : failing).entries()) {
      if (events === undefined) continue;
      this.passed.push(paths[index] as PartyPath);
      this.count(events);
    }
    if (failing >= 0)
      return this.shrinkAndConfirm(
        id,
        upToFailure(tested, paths[failing] as PartyPath, outcomes[failing] as PartyTestResult),
      );
    const stuck = outcomes.filter((each) => each !== undefined);
    const worst = stuck.find(({ result }) => !isLimit(result.verdict)) ?? stuck[0];
    return worst === undefined
      ? caseWith(id, { verdict: 'passed' })
      : this.caseWithoutFailure(id, worst, worst.result.verdict);
  }

  /** Shrinks a failure and runs it again. A wrong reaction counts even if it is seen only once. A missing response may be the fault of a busy machine. */
  private async shrinkAndConfirm(id: CaseId, first: Failed): Promise<CaseResult> {
    this.settings.progress?.('a test has failed; looking for a shorter one');
    const { path, testResult } = await shortest(this.tested, this.runner, first);
    const hasPassedBefore = [...this.passed, first.path.before].some((each) => beginsWith(each, path));
    if (hasPassedBefore && this.settings.target.cannotCrash !== null)
      return this.caseWithoutFailure(id, testResult, { verdict: 'could not run', fault: 'target', why: NOT_RESET });
    const isUnanswered = testResult.steps.at(-1)?.differences.length === 0;
    const isSeenTwice = testResult !== first.testResult && isUnanswered;
    const again = isSeenTwice ? testResult : await this.runner.run(testResult.test);
    if (hasFailed(again)) return this.saveAndReport(id, testResult, [2, 2], hasPassedBefore);
    if (again.result.verdict.verdict !== 'passed') return this.saveAndReport(id, testResult, [1, 1], hasPassedBefore);
    if (!isUnanswered) return this.saveAndReport(id, testResult, [1, 2], true);
    const why = `${testResult.result.failed[0]?.saw}; that did not happen again with the same events`;
    return this.caseWithoutFailure(id, testResult, { verdict: 'could not run', fault: 'target', why });
  }

  /** Saves a failure, and returns its case. `reproduced` says how many runs of it have failed, and how many there were. */
  private async saveAndReport(
    id: CaseId,
    failure: PartyTestResult,
    reproduced: readonly [number, number],
    isInconsistent = false,
  ): Promise<CaseResult> {
    const testResult = await this.runner.withMissingSync(failure);
    if (!hasFailed(testResult)) return this.caseWithoutFailure(id, testResult, testResult.result.verdict);
    const { test, steps, result, transcript } = testResult;
    const needsPowerLoss = testResult.power !== undefined && hasCrash(test);
    const saved = savedFailure({ ...this.settings.origin, ...(needsPowerLoss && { options: '--power-loss' }) }, test);
    this.schedules.push(saved);
    if (transcript !== undefined) this.logs.push({ id: saved.id, ...transcript });
    const { failed, messages, reasons } = result;
    return failedCase(id, {
      id: saved.id,
      party: test.party,
      steps,
      failed,
      messages,
      reasons,
      reproduced,
      isInconsistent,
    });
  }

  private caseWithoutFailure(id: CaseId, { transcript }: PartyTestResult, verdict: CheckVerdict): CaseResult {
    if (transcript !== undefined && !isLimit(verdict)) this.logs.push({ id: `party-${id}`, ...transcript });
    return caseWith(id, verdict);
  }

  private resultOf(cases: readonly CaseResult[], more: object, unseen: readonly string[]): PartyResult {
    const { tested, settings, runner, schedules, logs, tests, events } = this;
    const { target, system } = settings.origin;
    const parties = tested.seats.map(({ id }) => id);
    const result = resultWith({
      target,
      sink: runner.state.facts.identity,
      cases,
      remarks: [...sortedRemarks(runner.state.facts), ...unknownFieldNotes(runner.unknownFields)],
      unseen,
      party: { system, role: tested.name, parties, tests, events, ...more },
    });
    return { result, schedules, logs };
  }
}

const hasPassed = ({ result }: PartyTestResult): boolean => result.verdict.verdict === 'passed';

const isLimit = (verdict: CheckVerdict): boolean => verdict.verdict === 'could not run' && verdict.fault === 'limit';

/** Returns the result of a case that is not run because an earlier one has not passed, or undefined if all have. */
function resultIfBlocked(earlier: readonly CaseResult[], id: CaseId): CaseResult | undefined {
  const open = earlier.find(({ verdict }) => verdict.verdict !== 'passed');
  if (open === undefined) return undefined;
  return open.verdict.verdict === 'failed' ? skippedAfter(id, open.id) : caseWith(id, open.verdict);
}

/** Names the transitions that no test takes. A program may have any bug there, however complete the coverage is. */
function untakenNotes(tested: TestedRole): readonly string[] {
  const untaken = tested.untakenTransitions();
  const why = tested.searched.isExhaustive ? 'the system never reaches' : 'the search has not reached';
  return untaken.length === 0 ? [] : [`transitions of the machine that ${why}: ${untaken.join(', ')}`];
}

const canCrash = ({ searched }: TestedRole): boolean =>
  searched.graph.transitions.some(({ stimulus }) => stimulus.kind === 'restart');

/** The search makes the steps of the whole role atomic, and so also those of the program's peers. This note says so. */
function peerNotes({ name, definition, seats, system }: TestedRole): readonly string[] {
  const mayGoDown = [system.faults?.crash, system.faults?.stop].some((times) => Object(times)[name] > 0);
  return definition.atomic === false && seats.length > 1 && mayGoDown
    ? [`what follows if another ${name} crashes or stops inside a step, which the model allows`]
    : [];
}

function crashNotes(tested: TestedRole): readonly string[] {
  const { name, definition } = tested;
  if (!canCrash(tested)) return [`a crash: the model has none for ${name}; faults.crash adds them`];
  return definition.atomic === false
    ? [
        'a crash inside a step, which the model allows: the program is killed only between two events (see test effects)',
      ]
    : [];
}
