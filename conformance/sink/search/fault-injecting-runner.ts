/**
 * A `ScheduleRunner` for generated tests. At each call of the sink, it asks the *injector*, the part of the search that chooses faults, whether a
 * fault is due. It survives a kill of the sink in the middle of a step. It also tells the `monitor` of the sink's calls, and limits their number.
 * `scenario-runner.ts` extends it, and the test of power loss uses it too. The base class provides the `children`, and two runners of steps: `context` keeps
 * the scripted faults, and `logOutage` keeps that of the step `log away`. The fault `arrives late` gives no response, and takes effect once it is ended.
 */

import type { Injector } from '../../harness/search/injector.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { ScriptedFault } from '../../harness/simulated/script.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { valueAtFieldPath } from '../../io/values.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';
import { ScheduleRunner } from '../schedules/schedule-runner.ts';
import type { Trial } from '../trial.ts';
import { type InterceptedSinkCall, SINK_FAULTS } from './faults.ts';
import { issueComposites } from './issue-composites.ts';
import { HistoryMonitor } from './monitor.ts';
import type { SinkScenario } from './scenario.ts';

/** After months of downtime, a sink may catch up on every missed retry or poll. That is allowed, but too slow, so the calls are limited. */
const MAX_CALLS = 4_000;
/** A fault may kill the sink during these requests anyway, so `--power-loss` may also cut the power when the sink syncs a file. */
const INTERRUPTIBLE = ['sink.prepare', 'sink.commit', 'sink.abort', 'clock.advance'];

export class FaultInjectingRunner extends ScheduleRunner {
  private readonly injector: Injector<string>;
  protected readonly monitor = new HistoryMonitor(this.context);
  /** The faults 'arrives late' of this step. The subclass lets their calls take effect when the step ends. */
  protected readonly delayedCalls: ScriptedFault[] = [];
  /** While true, the injector is not asked. Faults that a step has scripted still apply. */
  protected isInjectionPaused = false;
  /** Whether the sink was killed in this step. The subclass resets it. */
  protected wasKilled = false;
  private calls = 0;
  /** How many calls of `ignoringErrorOfKill` are under way. */
  private killableSections = 0;

  constructor(trial: Trial, scenario: SinkScenario, injector: Injector<string>) {
    super(trial, issueComposites(trial, scenario));
    this.injector = injector;
    trial.driver.service.chooseFault = (method, params, scriptedFault) =>
      this.chooseFault(method, params, scriptedFault);
    const mayBeKilled = () =>
      this.killableSections > 0 && !this.isInjectionPaused && trial.incarnations.isAnswering(INTERRUPTIBLE);
    // The power-loss test asks for a way to kill the sink now, and gets undefined if the runner could not survive that.
    trial.interruption = () => (mayBeKilled() ? () => trial.driver.traceWriter.killTarget() : undefined);
  }

  /** Returns the fault for a call of the sink: the one that a step has scripted, or else the injector's, or none. */
  private chooseFault(
    method: HarnessMethod,
    params: object,
    scripted: ScriptedFault | undefined,
  ): ScriptedFault | undefined {
    const { trial, monitor } = this;
    const child = method === 'alert' ? undefined : this.childOfCall(method, params);
    // A kill is the only way to stop the calls. `restartIfDown` then ends the schedule as not applicable.
    if (++this.calls === MAX_CALLS && trial.cannotCrash === null) {
      this.endFaults();
      return new ScriptedFault(method, { kind: 'crash', at: 'call' }, 1);
    }
    if (child === undefined) return scripted;
    const siblings = this.siblings(child);
    if (method === 'log.cas') monitor.onLogWrite(siblings);
    const scriptedFault = scripted ?? (this.isInjectionPaused ? undefined : this.askInjector(method, child));
    if (scriptedFault === undefined) return undefined;
    const { behaviour } = scriptedFault;
    if (behaviour.kind === 'refused' && behaviour.final && method === 'world.reserve')
      monitor.recordOf(child).hasProviderRefused = true;
    if (behaviour.kind === 'arrives late') this.delayedCalls.push(scriptedFault);
    if (method.startsWith('log.') && behaviour.kind !== 'crash') monitor.onLogFault(siblings);
    return trial.isDown ? undefined : scriptedFault;
  }

  /** Finds the child that a call is about: by its composite for the log, by its key for a look-up, and otherwise by its handle. */
  private childOfCall(method: HarnessMethod, params: object): IssuedChild | undefined {
    const { provider } = this.trial.driver.service;
    const field = (name: string): unknown => valueAtFieldPath(params, [name]);
    const handle = field('handleId') ?? provider.reservations.get(String(field('reservationId') ?? ''))?.handleId;
    return this.children.find((child) => {
      if (method.startsWith('log.'))
        return child.compositeId === field('compositeId') && child.compositeDigest === field('compositeDigest');
      return method === 'world.lookup'
        ? provider.keyOf(child) === field('idempotencyKey')
        : child.handle.handleId === handle;
    });
  }

  /** Offers the injector the faults that are possible at this call, which is named like "child 1 world.post", and sets up the chosen one. */
  private askInjector(method: HarnessMethod, child: IssuedChild): ScriptedFault | undefined {
    const { trial, context } = this;
    const call: InterceptedSinkCall = {
      method,
      canKill: trial.cannotCrash === null,
      value: this.monitor.logValueOf(child),
      isPromised: this.siblings(child).every((each) => trial.driver.hasPromised(each)),
      // A post that is still on its way may yet take effect, so it counts as done.
      isDone:
        method === 'world.post'
          ? context.effects(child).length > 0 || this.delayedCalls.length > 0
          : context.isReserved(child),
    };
    const number = [...this.childrenByNumber].find(([, each]) => each === child)?.[0] ?? 0;
    const possibleFaults = Object.keys(SINK_FAULTS).filter((name) => SINK_FAULTS[name]?.at?.(call) ?? true);
    // The injector returns the name of a fault, or nothing. Saved failures contain the name of the call, so its form must not change.
    const fault = SINK_FAULTS[this.injector.at(`child ${number + 1} ${method}`, possibleFaults) ?? ''];
    if (fault === undefined) return undefined;
    const behaviour = typeof fault.behaviour === 'function' ? fault.behaviour(call) : fault.behaviour;
    if (fault.decided !== undefined) trial.driver.decide(child, fault.decided);
    // The returned fault is for this call. A fault that lasts longer is scripted for the remaining calls.
    if (fault.times !== undefined)
      this.context.faults.push(trial.driver.inject(method, behaviour, fault.times - 1, child.compositeId));
    return new ScriptedFault(method, behaviour, 1);
  }

  /** Runs `work`, and ignores the error with which it ends if the sink is killed meanwhile. */
  protected async ignoringErrorOfKill(work: () => Promise<void>): Promise<void> {
    this.killableSections++;
    try {
      await work();
    } catch (error) {
      if (!(error instanceof NotReached && this.trial.isDown)) throw error;
    } finally {
      this.killableSections--;
    }
  }

  /** A fault may also kill the sink while it starts, so this tries until the sink runs. */
  protected override async restartIfDown(): Promise<void> {
    while (this.trial.isDown) {
      if (this.calls >= MAX_CALLS) throw new NotApplicable(`it makes more than ${MAX_CALLS} calls in this schedule`);
      this.wasKilled = true;
      await this.ignoringErrorOfKill(() => super.restartIfDown());
    }
  }

  protected endFaults(): void {
    for (const scriptedFault of [...this.context.faults.splice(0), ...this.logOutage.faults]) scriptedFault.end();
  }
}
