/**
 * Runs one test against a fresh instance of the program. The program gets the test's events one by one over JSON-RPC, until a response differs from
 * the model's reaction. `incarnations` are the program's successive processes: a restart kills one, and starts the next on the same data folder.
 *
 * The base class's `check` records whether a rule holds, and adds a broken one to `failures`. Throwing `NotJudged` or `CouldNotRun` ends the test
 * without a verdict. `killAtOnce` kills the process at once, and `cannotCrash` is the reason why the target cannot be killed, or null.
 */

import { AdapterTrial } from '../../../../conformance/harness/adapter-trial.ts';
import type { Incarnations } from '../../../../conformance/harness/process/incarnations.ts';
import type { Identity, TrialOptions } from '../../../../conformance/harness/trial.ts';
import { CouldNotRun, NotJudged, TimedOut, UnansweredCall } from '../../../../conformance/io/could-not-run.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import type { Timeline } from '../../../../properties/results/timeline.ts';
import type { ComparedStep, Comparison } from '../comparison.ts';
import { PARTY_RULES } from '../difference.ts';
import type { Stimulus } from '../stimulus.ts';
import type { PartyRequest, Response } from '../wire.ts';
import { PARTY_CONTRACT, type PartyMethods } from './contract.ts';
import { scheduleOf, timelineOf } from './timeline.ts';

export class PartyTrial extends AdapterTrial<PartyMethods> {
  readonly incarnations: Incarnations<PartyMethods>;
  readonly party: string;
  readonly comparison: Comparison;
  readonly steps: ComparedStep[] = [];
  /** True if the test has failed because a response did not come in time. */
  hasTimedOut = false;

  constructor(options: TrialOptions, party: string, comparison: Comparison) {
    super(options, { properties: [], traceFormat: { isShown: () => true } });
    this.party = party;
    this.comparison = comparison;
    this.incarnations = this.connect(PARTY_CONTRACT, { opening: (common) => ({ ...common, role: 'party' }) });
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.party;
    return { name, version };
  }

  /** No check depends on real time, since the harness fires timers as events. */
  override get isFreeOfRealTime(): boolean {
    return true;
  }

  now(): number {
    return 0;
  }

  async runStimuli(stimuli: readonly Stimulus[]): Promise<void> {
    for (const [index, stimulus] of stimuli.entries()) {
      await this.take(stimulus, stimuli[index + 1]?.kind === 'restart');
      if (this.failures.length > 0) return;
    }
    for (const clause of [...Object.keys(PARTY_RULES), 'CONTRACT-ANSWERS']) this.check({ clause, ok: true, saw: '' });
  }

  /** Sends one stimulus, and checks the response. If `isLastBeforeCrash`, a simulated power cut follows that response at once. */
  async take(stimulus: Stimulus, isLastBeforeCrash = false): Promise<void> {
    const { comparison } = this;
    const request = comparison.requestFor(stimulus);
    if (request === undefined) {
      const { subject, happened } = comparison.unanswered(stimulus);
      throw new NotJudged(`the model no longer allows step ${this.steps.length + 1}: ${subject} ${happened}`);
    }
    if (stimulus.kind === 'restart' && this.cannotCrash !== null) throw new NotJudged(this.cannotCrash);
    const response = await this.responseTo(request, stimulus, isLastBeforeCrash);
    if (typeof response === 'string') {
      /** A program that cannot even start as a party is unusable, which is no verdict on its behaviour. */
      if (stimulus.kind === 'start') throw new CouldNotRun('target', response);
      this.steps.push(comparison.unanswered(stimulus));
      return this.check({ clause: 'CONTRACT-ANSWERS', ok: false, saw: response });
    }
    const step = comparison.take(stimulus, response);
    this.steps.push(step);
    for (const { rule, model, program } of step.differences)
      this.check({ clause: rule, ok: false, saw: differenceText(model, program) });
  }

  /** Returns the response, or a text that says why there is none. A malformed response is the adapter's fault, and ends the test without a verdict. */
  private async responseTo(
    { method, params }: PartyRequest,
    stimulus: Stimulus,
    isLastBeforeCrash: boolean,
  ): Promise<Response | string> {
    try {
      const whyDown = stimulus.kind === 'restart' ? await this.killAndRestart() : undefined;
      if (whyDown !== undefined) return whyDown;
      let hasResponded = false;
      if (isLastBeforeCrash) this.options.power?.cutAfterResponse(this.dataDir, () => hasResponded);
      const answer = await this.incarnations.ask(method, params, () => {
        hasResponded = true;
      });
      if (answer.kind === 'crashed') throw new NotJudged('the test was ended');
      return answer.kind === 'answered'
        ? answer.result
        : `it answers ${method} with an error: ${excerpt(answer.message)}`;
    } catch (error) {
      if (error instanceof TimedOut) this.hasTimedOut = true;
      if (error instanceof UnansweredCall) return error.message;
      if (!(error instanceof CouldNotRun) || error.fault !== 'adapter') throw error;
      const { subject, happened } = this.comparison.unanswered(stimulus);
      throw new CouldNotRun('adapter', `when ${subject} ${happened}, ${error.message}`);
    }
  }

  /** Kills and restarts the program. Returns why it does not come back, if so. It has started once, so its saved data is to blame. */
  private async killAndRestart(): Promise<string | undefined> {
    this.incarnations.killAtOnce();
    try {
      await this.start();
      return undefined;
    } catch (error) {
      if (error instanceof CouldNotRun && error.fault === 'adapter') return error.message;
      throw error;
    }
  }

  override schedule(): readonly ScheduleStep[] {
    return scheduleOf(this.party, this.steps);
  }

  override timeline(): Timeline {
    return timelineOf(this.party, this.steps);
  }
}

export const differenceText = (model: string, program: string): string =>
  `model: ${excerpt(model)}; program: ${excerpt(program)}`;
