/**
 * Runs one schedule against a system, in real time. It stages the acts, submits the composites to the coordinator, and polls receipts, log and probes until all
 * composites have closed or the time is up. Meanwhile network.ts injects the faults, and this file restarts what was killed. `network.faultsEndAt` is when the
 * last fault ends. A composite's `claimed` is its last receipt, and `outcome` that state once the probes were read after it.
 *
 * A child's `end` is `fresh` until it has promised or posted. The observation `run.ended` tells the monitors to check closure, with the Internet-Draft's
 * assumptions A4 to A7 taken as true.
 */

import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import { Bystanders } from './bystanders.ts';
import type { Deployment } from './deployment.ts';
import type { Member } from './member.ts';
import { SystemNetwork } from './network.ts';
import { Probes } from './probes.ts';
import { whyNoEffect } from './reasons.ts';
import { type SystemScenario, TIMES } from './scenario.ts';
import { stage } from './staging.ts';
import type { SystemTrial } from './trial.ts';
import { WatchedComposite } from './watched-composite.ts';

/** The pause between two polls grows while no call is made. */
const POLL_MS = { min: 15, max: 150 } as const;

const failed = (step: string, saw: string): CouldNotRun => new CouldNotRun('target', saw, { step });

export class SystemRun {
  private readonly trial: SystemTrial;
  private readonly deployment: Deployment;
  private readonly scenario: SystemScenario;
  private readonly injector: Injector<string>;
  private readonly composites: readonly WatchedComposite[];
  private readonly probes: Probes;
  private readonly network: SystemNetwork;
  private readonly bystanders: Bystanders;
  private readonly ttlMs: number;
  /** False if the promises last longer than the schedule, so that no sink can be blamed for keeping one. */
  private readonly outlastsTimers: boolean;
  private readonly restarting = new Set<Member>();
  private restartFailure: CouldNotRun | undefined;

  constructor(trial: SystemTrial, scenario: SystemScenario, injector: Injector<string>) {
    this.trial = trial;
    this.deployment = trial.deployment;
    this.scenario = scenario;
    this.injector = injector;
    const usual = trial.grantedTtl(trial.ttlMs * (scenario.isPatient ? TIMES.patientTtl : 1));
    const long = scenario.isFar ? TIMES.farMs : scenario.hanging === undefined ? undefined : TIMES.unhurriedMs;
    const ttlMs = long === undefined ? usual : trial.grantedTtl(long);
    this.ttlMs = usual;
    this.outlastsTimers = long === undefined;
    this.bystanders = new Bystanders(trial, scenario.crowd ?? scenario.hanging ?? 0);
    this.composites = scenario.composites.map((each) => new WatchedComposite(trial, each, ttlMs));
    this.probes = new Probes(this.composites, () => trial.now());
    this.network = new SystemNetwork(trial, this.composites, this.probes, injector, scenario, this.bystanders);
  }

  async run(): Promise<void> {
    const { trial, deployment, scenario, bystanders } = this;
    deployment.schedulesRun++;
    try {
      if (scenario.crowd !== undefined) await bystanders.runAllToEnd();
      if (trial.hasViolation) return;
      deployment.listener = this.network;
      if (scenario.hanging !== undefined) await bystanders.startHanging();
      await stage(deployment, this.composites);
      deployment.lastAsked = 'coordinator.effectuate';
      trial.hasEndedCleanly = await this.untilClosed();
      if (!trial.hasViolation) this.checkEnd();
      if (!trial.hasViolation && scenario.crowd !== undefined) await bystanders.checkStillKnown();
    } finally {
      deployment.listener = undefined;
      bystanders.endWithheldCalls();
      trial.turnViolationsIntoChecks(scenario.crowd ?? 0);
    }
  }

  /** Returns true once everything has closed, and false if the time is up or the schedule has failed first. */
  private async untilClosed(): Promise<boolean> {
    const { trial, network, composites, ttlMs } = this;
    const notBefore = this.scenario.lingers ? trial.now() + ttlMs * TIMES.outage : 0;
    network.faultsEndAt = trial.now();
    for (;;) {
      const began = trial.now();
      const isSeen = await this.pollAll();
      const hasOpenPromise = composites.some((each) => each.hasOpenPromise);
      /** After a failure the run goes on while promises are open, since their ends show the damage. */
      if (trial.hasViolation && !hasOpenPromise) return false;
      if (!hasOpenPromise && network.open.size === 0) network.isCoordinatorAway = false;
      const isRunning = this.supervise();
      const isQuiet =
        isSeen && isRunning && network.open.size === 0 && began >= Math.max(network.faultsEndAt, notBefore);
      if (isQuiet && composites.every(isClosed)) return true;
      if (began > network.faultsEndAt + 2 * ttlMs + trial.closeMs) {
        const { hanging: count } = this.scenario;
        for (const { to } of count === undefined ? [] : [...network.open].slice(0, 1))
          trial.fail(
            'SYSTEM-PROGRESS',
            `${to.name} does not answer while other calls hang`,
            reason('system/behind-hanging', { party: to.name, count: count ?? 0 }),
            true,
          );
        if (trial.hasViolation) return false;
        for (const { to, method } of network.open)
          throw failed(`${method} of ${to.name}`, `${to.name} has not answered ${method} by the end of limits.closeMs`);
        if (isSeen) return false;
        throw this.probes.failure ?? failed('log.read of log', 'the log does not answer log.read with a value');
      }
      await trial.pause(Math.min(POLL_MS.max, POLL_MS.min + Math.max(0, trial.now() - network.lastCallAt) / 2));
      if (trial.isOver) throw new CouldNotRun('limit', 'the run is over');
    }
  }

  /** Polls the coordinator, then the log and the probes. It returns false if the log or a probe has not responded. */
  private async pollAll(): Promise<boolean> {
    const { deployment, probes, composites } = this;
    await Promise.all(composites.map((each) => this.askCoordinator(each)));
    const began = this.trial.now();
    const answered = await Promise.all([
      ...deployment.sinks.map((sink) => probes.readSink(sink)),
      ...composites.map(async (each) => {
        const before = each.log;
        if (each.claimed === undefined) return true;
        return each.recordLogResponse(
          await deployment.send(deployment.member('log'), 'log.read', each.register),
          before,
        );
      }),
    ]);
    if (probes.failure !== undefined && !this.network.hasKilledStore) throw probes.failure;
    if (answered.includes(false)) return false;
    for (const each of composites) each.recordClaimedOutcome(began);
    return true;
  }

  private async askCoordinator(composite: WatchedComposite): Promise<void> {
    const coordinator = this.deployment.member('coordinator');
    if (composite.isAccepted) {
      const answer = await this.deployment.send(coordinator, 'coordinator.receipt', composite.register);
      if (answer.kind === 'result') composite.noteClaimedOutcome(answer.result);
      return;
    }
    const answer = await this.deployment.send(coordinator, 'coordinator.effectuate', composite.given);
    composite.isAccepted = answer.kind === 'result' && answer.result.accepted === true;
    if (composite.isAccepted || (answer.kind === 'error' && this.injector.injected.length > 0)) return;
    const response = answer.kind === 'error' ? answer.error.message : JSON.stringify(answer.result);
    throw new CouldNotRun(
      'target',
      `coordinator does not accept the composite: ${excerpt(response)}${coordinator.lastWords}`,
    );
  }

  /** Restarts what is down, and returns whether all processes run. A process may exit by itself only after a store was killed. */
  private supervise(): boolean {
    const { deployment, network } = this;
    if (this.restartFailure !== undefined) throw this.restartFailure;
    const waiting = [...deployment.members.values()].filter(({ state }) => state !== 'up');
    for (const member of waiting) {
      const { name, exit, lastWords } = member;
      if (name === 'coordinator' && network.isCoordinatorAway) continue;
      network.faultsEndAt = Math.max(network.faultsEndAt, this.trial.now());
      if (this.restarting.has(member)) continue;
      if (exit !== undefined && !network.hasKilledStore) throw failed(`run of ${name}`, `${name} ${exit}${lastWords}`);
      if (exit !== undefined) network.recordForAll(name, { type: 'crashed' });
      this.restarting.add(member);
      deployment.restart(member).then(
        () => {
          this.restarting.delete(member);
          network.recordForAll(name, { type: 'restarted' });
        },
        (error: Error) => {
          this.restartFailure = new CouldNotRun('target', `after a kill, ${error.message}`);
        },
      );
    }
    return waiting.length === 0;
  }

  private checkEnd(): void {
    const { trial } = this;
    const coordinator = this.network.isCoordinatorAway ? 'gone' : 'up';
    const assumptions = { A4: true, A5: true, A6: true, A7: true };
    for (const composite of this.composites) {
      const { children, outcome, isAltered, hasOpenPromise } = composite;
      /** Without a coordinator, only a promise has to end. */
      if (coordinator === 'gone' && !hasOpenPromise) continue;
      if (this.outlastsTimers || trial.hasEndedCleanly)
        composite.say('engine', { type: 'run.ended', quiet: true, assumptions, coordinator });
      for (const { sink } of children.filter(({ isReserved, end }) => isReserved && end === 'fresh'))
        trial.fail(
          'CEF-PRE-05',
          `${sink.name} keeps a reservation that it has not promised`,
          reason('system/stray-reservation', { party: sink.name }),
          true,
        );
      if (this.injector.injected.length > 0 || isAltered) continue;
      const saw =
        `without a fault, the receipt says ${outcome ?? 'no outcome'} ${composite.claimed?.code ?? ''}`.trim();
      const ok = outcome === 'EFFECTUATED';
      const why = ok ? undefined : whyNoEffect(trial.observationsOf(composite.register.compositeId), this.scenario);
      trial.check({ clause: 'SYSTEM-PROGRESS', ok, saw, reason: why, mayBeLate: true });
    }
  }
}

const isClosed = ({ outcome, claimed, children }: WatchedComposite): boolean =>
  outcome !== undefined &&
  outcome === claimed?.state &&
  children.every(({ end, isReserved }) => end !== 'promised' && !(isReserved && end === 'fresh'));
