/** Answers a sink's calls with the faults that the injector has for them, and starts the sink again after a kill. */

import type { Injector } from '../../harness/search/injector.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { ScriptedFault } from '../../harness/simulated/script.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { HarnessMethod } from '../../kit/contract/harness-methods.ts';
import { ScheduleRunner } from '../schedules/schedule-runner.ts';
import type { Trial } from '../trial.ts';
import { type Call, SINK_FAULTS } from './faults.ts';
import { issued } from './issued.ts';
import { HistoryMonitor } from './monitor.ts';
import type { Scenario } from './scenario.ts';

/** A sink may make up every retry or poll of the months in which it was down. That is right, and too slow to wait for. */
const MAX_CALLS = 4_000;
/** In these a sink calls log and world, where it may be killed anyway, so the play can take a power cut at its syncs too. */
const INTERRUPTIBLE = ['sink.prepare', 'sink.commit', 'sink.abort', 'clock.advance'];

export class FaultInjectingRunner extends ScheduleRunner {
  private readonly injector: Injector<string>;
  protected readonly monitor = new HistoryMonitor(this.context);
  protected readonly delayedCalls: ScriptedFault[] = [];
  protected isInjectionPaused = false;
  protected wasKilled = false;
  private calls = 0;
  /** How much work is under way that expects a kill. */
  private killableSections = 0;

  constructor(trial: Trial, scenario: Scenario, injector: Injector<string>) {
    super(trial, issued(trial, scenario));
    this.injector = injector;
    trial.driver.service.chooseFault = (method, params, scriptedFault) => this.arrived(method, params, scriptedFault);
    const mayBeKilled = () =>
      this.killableSections > 0 && !this.isInjectionPaused && trial.incarnations.isAnswering(INTERRUPTIBLE);
    trial.interruption = () => (mayBeKilled() ? () => trial.driver.traceWriter.killTarget() : undefined);
  }

  private arrived(
    method: HarnessMethod,
    params: object,
    scripted: ScriptedFault | undefined,
  ): ScriptedFault | undefined {
    const { trial, monitor } = this;
    const child = method === 'alert' ? undefined : this.childIn(method, params);
    if (++this.calls === MAX_CALLS && trial.cannotCrash === null) {
      this.endFaults();
      return new ScriptedFault(method, { kind: 'crash', at: 'call' }, 1);
    }
    if (child === undefined) return scripted;
    const siblings = this.siblings(child);
    if (method === 'log.cas') monitor.proposes(siblings);
    const scriptedFault = scripted ?? (this.isInjectionPaused ? undefined : this.faultAt(method, child));
    if (scriptedFault === undefined) return undefined;
    const { behaviour } = scriptedFault;
    if (behaviour.kind === 'refused' && behaviour.final && method === 'world.reserve')
      monitor.of(child).wasRefused = true;
    if (behaviour.kind === 'arrives late') this.delayedCalls.push(scriptedFault);
    if (method.startsWith('log.') && behaviour.kind !== 'crash')
      for (const each of siblings) Object.assign(monitor.of(each), { isDisturbed: true, logFaultAt: trial.now() });
    return trial.isDown ? undefined : scriptedFault;
  }

  private childIn(method: HarnessMethod, params: object): IssuedChild | undefined {
    const { provider } = this.trial.driver.service;
    const {
      compositeId,
      compositeDigest,
      handleId,
      reservationId = '',
      idempotencyKey,
    } = params as Record<string, string | undefined>;
    const handle = handleId ?? provider.reservations.get(reservationId)?.handleId;
    return this.children.find((child) => {
      if (method.startsWith('log.'))
        return child.compositeId === compositeId && child.compositeDigest === compositeDigest;
      return method === 'world.lookup' ? provider.keyOf(child) === idempotencyKey : child.handle.handleId === handle;
    });
  }

  private faultAt(method: HarnessMethod, child: IssuedChild): ScriptedFault | undefined {
    const { trial, context } = this;
    const call: Call = {
      method,
      canKill: trial.cannotCrash === null,
      value: this.monitor.valueOf(child),
      isPromised: this.siblings(child).every((each) => trial.driver.hasPromised(each)),
      isDone:
        method === 'world.post'
          ? context.effects(child).length > 0 || this.delayedCalls.length > 0
          : context.isReserved(child),
    };
    const number = [...this.numbered].find(([, each]) => each === child)?.[0] ?? 0;
    const menu = Object.keys(SINK_FAULTS).filter((name) => SINK_FAULTS[name]?.at?.(call) ?? true);
    const fault = SINK_FAULTS[this.injector.at(`child ${number + 1} ${method}`, menu) ?? ''];
    if (fault === undefined) return undefined;
    const behaviour = typeof fault.behaviour === 'function' ? fault.behaviour(call) : fault.behaviour;
    if (fault.decided !== undefined) trial.driver.decide(child, fault.decided);
    if (fault.times !== undefined)
      this.context.faults.push(trial.driver.inject(method, behaviour, fault.times - 1, child.compositeId));
    return new ScriptedFault(method, behaviour, 1);
  }

  protected async unlessKilled(work: () => Promise<void>): Promise<void> {
    this.killableSections++;
    try {
      await work();
    } catch (error) {
      if (!(error instanceof NotReached && this.trial.isDown)) throw error;
    } finally {
      this.killableSections--;
    }
  }

  protected override async restartIfDown(): Promise<void> {
    while (this.trial.isDown) {
      if (this.calls >= MAX_CALLS) throw new NotApplicable(`it makes more than ${MAX_CALLS} calls in this schedule`);
      this.wasKilled = true;
      await this.unlessKilled(() => super.restartIfDown());
    }
  }

  protected endFaults(): void {
    for (const scriptedFault of [...this.context.faults.splice(0), ...this.logOutage.faults]) scriptedFault.end();
  }
}
