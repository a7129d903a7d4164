/**
 * Runs the steps of a named case or a generated schedule against the agent, up to the first failed check. role.ts calls `runAgentCase` once for each trial. A
 * `StepRunner` takes the steps of one `TaskSequence`. `drawn` is set only for a generated schedule, and a *crowd* is a case's many further tasks. cases/case.ts
 * explains the steps. `RerunRequest` makes the runner repeat the case, and `mustUndo` is `--left-standing fail`.
 */

import { RerunRequest } from '../../../conformance/harness/trial.ts';
import { sleep } from '../../../conformance/io/clock.ts';
import { NotApplicable, NotReached } from '../../../conformance/io/could-not-run.ts';
import { property } from '../../../properties/registry.ts';
import { remark } from '../../../properties/results/remarks/index.ts';
import { isTerminal } from './a2a-client.ts';
import { CompensationAsker } from './asking.ts';
import {
  type AgentCase,
  type AgentStep,
  begin,
  CANCELED,
  CARD_IS_LEGAL_SUCCESSOR,
  SEEN_BY_THE_PROBE,
} from './cases/case.ts';
import { ExpectationChecker } from './expectation-checker.ts';
import { FAULTS } from './generator.ts';
import { waitForMoment } from './moments.ts';
import { TaskSequence } from './task-sequence.ts';
import { LATENESS_TOLERANCE_MS } from './timing.ts';
import type { AgentTrial } from './trial.ts';

const NEEDS_A_PROBE = 'only a probe sees what it is about: give --probe';
const NO_CANCEL_TOOK_EFFECT =
  'no cancel took effect, since each canceled task completed: let the agent stop at a cancel, or give an --order that takes longer';

const TIMING_REMEDY = 'run it on a less busy machine, or let the calls of the agent take longer';
/** A case that misses its moment is run so often, before the runner's own retry. */
const MOST_RUNS = 5;

const kills = ({ steps, drawn }: AgentCase): boolean =>
  drawn?.mayKill === true || steps.some((step) => 'do' in step && step.do === 'kill');

export function notApplicable(
  each: AgentCase,
  { card: { extension }, cannotCrash, hasProbe }: AgentTrial,
): string | null {
  if (each.id === 'canceled-and-watched' && extension?.isRight !== true && !hasProbe) return NEEDS_A_PROBE;
  if (each.needsExtension && extension === undefined) return 'its card does not declare the compensation extension';
  if (each.needsExtension && extension?.isRight === false && each.id !== 'card') return extension.why;
  return kills(each) ? cannotCrash : null;
}

/** More other tasks than this keep an agent busy enough to slow the calls of other schedules. */
const BUSY_TASK_COUNT = 8;
/** This many tasks of a crowd take their steps concurrently. */
const AT_A_TIME = 24;
const VERBS_FOR_THE_REPORT: Readonly<Record<string, string>> = {
  begin: 'orders',
  cancel: 'cancels',
  ask: 'asks about',
};

const hasCrowd = (steps: readonly AgentStep[]): boolean => steps.some((step) => 'steps' in step);

export const mustRunAlone = (each: AgentCase): boolean =>
  kills(each) || (each.drawn?.others.length ?? 0) > BUSY_TASK_COUNT || hasCrowd(each.steps);

type GeneratedOptions = AgentCase['drawn'];

/** Takes the steps of one task sequence. `runSteps` may be called again with further steps. */
class StepRunner {
  /** Why the steps did not bring about what the case is for. */
  missed: string | undefined;
  private readonly sequence: TaskSequence;
  private readonly drawn: GeneratedOptions;
  private readonly asking: CompensationAsker;
  private readonly checker: ExpectationChecker;
  private readonly crowd: StepRunner[] = [];
  private isOver = false;

  constructor(sequence: TaskSequence, drawn: GeneratedOptions, isUnderLoad = drawn !== undefined) {
    this.sequence = sequence;
    this.drawn = drawn;
    this.asking = new CompensationAsker(sequence);
    this.checker = new ExpectationChecker(sequence, this.asking, isUnderLoad);
  }

  /** Without the extension, a case ends where it would ask for compensation. Faults are injected only into the main sequence. */
  async runSteps(steps: readonly AgentStep[]): Promise<void> {
    const { sequence, drawn, asking } = this;
    const { trial } = sequence;
    for (const step of steps) {
      if ('do' in step && step.do === 'ask')
        this.isOver ||= trial.card.extension === undefined || (drawn !== undefined && sequence.isForgotten);
      if (this.isOver || trial.failures.length > 0) return;
      if ('see' in step) await this.see(step).catch(this.rethrowUnlessGenerated);
      else if (step.do === 'crowd') await this.inCrowd(step);
      else if (step.do === 'go on if it is known') await this.mustBeKnown();
      else if (step.do === 'look whether the crowd still runs') await this.lookAtCrowd();
      else if (step.do === 'look whether a cancel stops a task') await this.lookForAStop();
      else if (step.do === 'hurry') this.lookForAStall();
      else {
        const { restarts } = trial;
        if (drawn !== undefined && sequence.isMainSequence) await injectFault(step, sequence, asking, drawn);
        await runAction(step, sequence, asking).catch(this.rethrowUnlessGenerated);
        if (drawn !== undefined && trial.restarts > restarts) await this.see(CARD_IS_LEGAL_SUCCESSOR);
      }
      const awaited = 'until' in step ? step.until : undefined;
      sequence.timing.moment = awaited === 'when it has ended' ? undefined : awaited;
    }
  }

  private async inCrowd({ count, isNew, steps }: Extract<AgentStep, { readonly do: 'crowd' }>): Promise<void> {
    const { crowd, sequence } = this;
    if (isNew)
      crowd.push(
        ...Array.from({ length: count }, () => new StepRunner(new TaskSequence(sequence.trial, true), undefined, true)),
      );
    const waiting = crowd.slice(-count);
    const acts = steps.flatMap((step) => ('do' in step ? (VERBS_FOR_THE_REPORT[step.do] ?? []) : []));
    sequence.addToReport(
      'delegator',
      `${acts.join(', ')} ${count} ${isNew ? 'further' : 'of those'} ${count === 1 && isNew ? 'task' : 'tasks'}`,
    );
    const work = async () => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) await next.runSteps(steps);
    };
    await Promise.all(Array.from({ length: AT_A_TIME }, work));
  }

  private async lookAtCrowd(): Promise<void> {
    const tasks = await Promise.all(this.crowd.map(({ sequence }) => sequence.poll()));
    const { length: ended } = tasks.filter((task) => task === undefined || isTerminal(task));
    if (ended > 0)
      this.missed = `${ended} of ${tasks.length} other tasks were over when the last one began: give an --order that takes longer`;
  }

  private async lookForAStop(): Promise<void> {
    if (!this.checker.hasCancelStoppedATask) await this.runSteps([begin('before any effect'), ...CANCELED]);
    if (!this.checker.hasCancelStoppedATask) this.missed = NO_CANCEL_TOOK_EFFECT;
  }

  private lookForAStall(): void {
    if (this.sequence.stallMs > LATENESS_TOLERANCE_MS)
      this.sequence.timing.notePossibleMiss('the harness stood still after the cancel');
  }

  /** An agent may forget a task by itself (section 6.6 of the extension), though not in a restart. */
  private async mustBeKnown(): Promise<void> {
    await this.asking.ask('as it should be');
    const answer = this.asking.asked[0]?.answer;
    if (answer?.type === 'error' && answer.code === 'unknown_task')
      throw new NotApplicable('it has forgotten a task after later ones, which it should not and may');
  }

  private async see({ see: expectation, or: clause }: Extract<AgentStep, { readonly see: string }>): Promise<void> {
    const { trial } = this.sequence;
    /** Without a probe the check is skipped, but later steps still rely on the time that it would have waited. */
    if (SEEN_BY_THE_PROBE.includes(expectation) && !trial.hasProbe)
      return expectation === 'no effect has come since' ? trial.waitForOpenCalls() : undefined;
    const { harm, ...seen } = await this.checker.checkExpectation(expectation);
    if (trial.failures.length > 0) return;
    if (!seen.ok) trial.damageReason = harm;
    trial.check({ clause, ...seen });
    if (!seen.ok) this.sequence.addViolationToReport(seen.saw);
  }

  /** A generated schedule goes on if its task ends sooner than planned: every later step is right for that task too. */
  private readonly rethrowUnlessGenerated = (error: unknown): void => {
    if (this.drawn === undefined || !(error instanceof NotReached) || this.sequence.tasks.length === 0) throw error;
  };
}

export async function runAgentCase({ id: name, steps, drawn }: AgentCase, trial: AgentTrial): Promise<void> {
  const { extension } = trial.card;
  const first = new TaskSequence(trial);
  first.hasOddIds = drawn?.hasOddIds === true;
  const others = (drawn?.others ?? []).map((other) => {
    const sequence = new TaskSequence(trial);
    sequence.hasOddIds = other.hasOddIds;
    return { ...other, runner: new StepRunner(sequence, drawn) };
  });
  for (const isRunning of [false, true])
    await Promise.all(
      others.filter((each) => each.isRunning === isRunning).map((each) => each.runner.runSteps(each.before)),
    );
  const main = new StepRunner(first, drawn, drawn !== undefined || hasCrowd(steps));
  await main.runSteps(steps);
  await Promise.all(others.map(({ runner, after }) => runner.runSteps(after)));
  const mayBeLate = trial.failures[0]?.mayBeLate;
  for (const { property: id } of trial.recorder.violations)
    trial.check({ clause: id, ok: false, saw: property(id).rule, mayBeLate, byMonitor: true });
  if (main.missed !== undefined && trial.failures.length === 0) throw new NotReached(main.missed);
  /** An agent with the extension undoes a task only when it is asked to. */
  const isAccounted = extension === undefined || name === 'statement';
  if (trial.service.mustUndo === true && isAccounted && trial.failures.length === 0) await checkUndone(first);
  if (extension === undefined && trial.hasProbe) await warnOfAppliedEffects(first);
  if (trial.checks.length === 0 && !trial.hasProbe) throw new NotApplicable(NEEDS_A_PROBE);
  /** A generated schedule promises no moment. */
  if (drawn === undefined && trial.failures.length === 0) await repeatIfMistimed(first);
}

async function repeatIfMistimed({ timing, trial }: TaskSequence): Promise<void> {
  const missed = await timing.whyMissed();
  if (missed === undefined) return;
  const why = `it missed its moment in every try, since ${missed}: ${TIMING_REMEDY}`;
  const run = { number: 1, ...trial.options.runSetup };
  throw run.number < MOST_RUNS ? new RerunRequest(why, run, { number: run.number + 1 }) : new NotReached(why);
}

/** Injects the schedule's fault, if it has one here, as an extra request before the step's own. The step's request then is the retry. */
async function injectFault(
  step: AgentStep,
  sequence: TaskSequence,
  asking: CompensationAsker,
  { injector, mayKill }: NonNullable<GeneratedOptions>,
): Promise<void> {
  const { trial } = sequence;
  const isQuestion = 'do' in step && step.do === 'ask' && step.question === 'as it should be';
  if (!isQuestion && !('do' in step && step.do === 'cancel' && step.data !== 'right, unless it has failed')) return;
  const names = Object.keys(FAULTS).filter((name) => mayKill || FAULTS[name]?.kills !== true);
  const fault = injector.at(isQuestion ? 'question' : 'cancel', names);
  if (fault === undefined) return;
  const { kills, isConcurrent } = FAULTS[fault] ?? {};
  const send = async (): Promise<void> => {
    if (isQuestion) return asking.ask('as it should be');
    sequence.cancels++;
    sequence.addToReport('delegator', 'cancels the task, and does not read the answer');
    await trial.client.cancel(trial.card.address, sequence.taskId, sequence.cancelMetadata('right'));
  };
  const sent = Promise.all(Array.from({ length: isConcurrent === true ? 3 : 1 }, send));
  await (fault === 'kill-during' ? Promise.race([sent, sleep(trial.longestCallMs / 4)]) : sent);
  if (kills === true) await trial.kill();
  await sent;
}

/** Returns the effects that are still applied of the canceled task, which is the first of the sequence. */
const appliedEffects = async (sequence: TaskSequence) =>
  (await sequence.effects(sequence.tasks[0])).filter(({ standing }) => standing);

async function checkUndone(sequence: TaskSequence): Promise<void> {
  await sequence.trial.waitForOpenCalls();
  if ((await sequence.poll(sequence.tasks[0]))?.state === 'completed') return;
  const left = (await appliedEffects(sequence)).flatMap(({ reference, fee }) => (fee === true ? [] : reference));
  const saw = `the canceled task has left ${left.join(', ') || 'nothing'} standing`;
  sequence.trial.check({ clause: 'A2A-UNDONE', ok: left.length === 0, saw, mayBeLate: true });
  if (left.length > 0) sequence.addViolationToReport(saw);
}

async function warnOfAppliedEffects(sequence: TaskSequence): Promise<void> {
  const { trial } = sequence;
  /** An agent may forget a task that it has canceled. */
  const { state = 'canceled' } = (await sequence.poll(sequence.tasks[0])) ?? {};
  if (state !== 'canceled') return;
  const left = (await appliedEffects(sequence)).map(({ reference }) => reference);
  if (left.length === 0) return void trial.reportEvents.addEvent('world', 'has nothing left of the task', 'effect');
  trial.reportEvents.warn(`still has ${left.join(', ')}`);
  const text = `after the cancel ${left.join(', ')} still ${left.length === 1 ? 'stands' : 'stand'}`;
  trial.caseWarning = remark('left-standing', text);
  trial.left = left;
}

async function killNow({ trial, timing }: TaskSequence): Promise<void> {
  const startedAt = trial.now();
  await trial.kill();
  timing.afterKill(startedAt);
}

function runAction(
  step: Extract<AgentStep, { readonly do: 'begin' | 'cancel' | 'kill' | 'wait' | 'ask' }>,
  sequence: TaskSequence,
  asking: CompensationAsker,
): Promise<void> {
  switch (step.do) {
    case 'begin':
      return sequence.begin().then(() => waitForMoment(sequence, step.until));
    case 'cancel':
      sequence.timing.beforeCancel();
      return step.data === 'right, unless it has failed' ? sequence.cancelUnlessFailed() : sequence.cancel(step.data);
    case 'kill':
      return step.when === 'now' ? killNow(sequence) : asking.killInTheReversal(step.when === 'in the second reversal');
    case 'wait':
      return waitForMoment(sequence, step.until);
    case 'ask':
      return asking.ask(step.question);
  }
}
