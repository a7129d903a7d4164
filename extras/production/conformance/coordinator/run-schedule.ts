/**
 * Runs one schedule against the coordinator, on a virtual clock. It submits the composites (`submit`), responds to the calls one at a time through the network,
 * and moves the clock whenever no call is waiting, until every composite has ended or is overdue. Then it offers a last fault (`afterwards`), and lets another
 * hour pass to catch late mistakes. `runUntilDone` is the main loop, and `closure` checks the deadlines.
 *
 * `incarnations` starts and calls the coordinator's process: `killAtOnce` kills it, and `mustAnswer` throws on an error response. `injector.at` returns the fault
 * that the schedule has at a fault point. A composite with a `defect` is invalid, so the coordinator must refuse it.
 */

import type { Injector } from '../../../../conformance/harness/search/injector.ts';
import { preciseTime, sleep } from '../../../../conformance/io/clock.ts';
import { CouldNotRun, NotReached } from '../../../../conformance/io/could-not-run.ts';
import { clearInterval, setInterval } from '../../../../conformance/io/timers.ts';
import { reason } from '../../../../properties/results/reasons/index.ts';
import { explainViolation } from './clauses.ts';
import { ClosureChecker, FAULT_FREE_LIMIT_MS } from './closure.ts';
import { type CoordinatorFault, type CoordinatorFaultName, FAULTS } from './faults.ts';
import { hasReturned } from './history.ts';
import { CoordinatorNetwork } from './network.ts';
import { PersistentFaults } from './persistent-faults.ts';
import { checkAndRecordReceipt, STATES_AFTER_SPLIT } from './receipts.ts';
import { buildEffectuateParams, type CoordinatorScenario, crowdOf, FIRST_CROWD_NUMBER } from './scenario.ts';
import { type CoordinatorCall, SimulatedComposite } from './simulated-composite.ts';
import type { CoordinatorTrial } from './trial.ts';
import { whyRefused } from './wrong-steps.ts';

/** The bounds of "Time" in docs/extras/production/coordinator-contract.md. */
const [SECOND, MINUTE, MAX_MINUTES, MAX_STEP_MS] = [1_000, 60_000, 30, 400_000_000];
/** This many composites of a crowd are submitted together. */
const BATCH = 6;
/** After this many real ms without a response, the coordinator is suspected of waiting for the harness. */
const SUSPECT_MS = 3_000;
const MAX_OPEN = 900;
/** A simulated power cut may interrupt only these methods. */
const INTERRUPTIBLE = ['coordinator.effectuate', 'clock.advance'];

export class CoordinatorRun {
  private readonly trial: CoordinatorTrial;
  private readonly scenario: CoordinatorScenario;
  private readonly injector: Injector<string>;
  private readonly network: CoordinatorNetwork;
  readonly composites: readonly SimulatedComposite[];
  private readonly began: number;
  private readonly outageMs: number;
  private readonly persistentFaults: PersistentFaults;
  private readonly closure: ClosureChecker;
  private idleMinutes = 0;
  private hasBlockedOnHarness = false;
  /** How many compensations the coordinator had asked for at the last step of the clock. */
  private attempts = 0;

  constructor(trial: CoordinatorTrial, scenario: CoordinatorScenario, injector: Injector<string>) {
    const { session, recorder } = trial;
    const now = () => session.now;
    this.trial = trial;
    this.scenario = scenario;
    this.injector = injector;
    this.persistentFaults = new PersistentFaults(scenario);
    this.began = now();
    this.outageMs = scenario.outageMs ?? 40_000;
    this.network = new CoordinatorNetwork(now, this.outageMs);
    this.closure = new ClosureChecker(trial, this.network);
    trial.scheduleStartIndex = recorder.trace.length;
    const name = `${trial.name.slice(-60)}.${session.composites.length}`;
    const specs = [...scenario.composites, ...crowdOf(scenario)];
    const labels = specs.map(({ n }) => `${name}.composite-${n}`);
    const all = specs.map((spec, index) => {
      const compositeId = labels[index] ?? '';
      const say: SimulatedComposite['say'] = (role, body, child) => {
        /** The observations of a crowd are not recorded, since they would bury those that matter. */
        if (spec.n >= FIRST_CROWD_NUMBER) return -1;
        const about = child === undefined ? { compositeId } : { compositeId, childId: child.name };
        recorder.record(now() - this.began, role, about, body);
        return recorder.trace.length - 1;
      };
      return new SimulatedComposite(spec, buildEffectuateParams(spec, name, now()), say, now);
    });
    this.composites = all;
    for (const each of all) each.all = all;
    session.composites.push(...all);
    trial.explain = (property, last) => {
      const composite = all[labels.indexOf(last.composite)];
      return composite && explainViolation(property, last, composite);
    };
    const { incarnations } = trial;
    trial.interruption = () => (incarnations.isAnswering(INTERRUPTIBLE) ? () => incarnations.killAtOnce() : undefined);
    session.listener = {
      fail: (...args) => trial.fail(...args),
      warn: (what) => trial.remark('outside-contract', what),
      called: (call) => {
        if (!all.includes(call.composite) || this.hasBlockedOnHarness) return undefined;
        if (call.composite.spec.defect !== undefined)
          this.failForNotRefusing(call.composite, `it calls ${call.method} for`);
        if (call.method === 'log.cas' && call.value === 'COMMIT') this.checkLogs(call.composite);
        return this.network.arrived(call);
      },
    };
  }

  private get now(): number {
    return this.trial.session.now;
  }

  private get accepted(): readonly SimulatedComposite[] {
    return this.composites.filter(
      ({ spec, givenAt, isPollingSuspended: isResting }) =>
        spec.defect === undefined && givenAt !== undefined && !isResting,
    );
  }

  private get unsubmitted(): readonly SimulatedComposite[] {
    return this.composites.filter(({ givenAt }) => givenAt === undefined);
  }

  private dueAt({ spec }: SimulatedComposite): number {
    return this.began + (spec.afterMs ?? 0);
  }

  /** Submits the composites whose time has come, and returns whether there were any. */
  private async submitDue(): Promise<boolean> {
    let room = this.accepted.some(({ isOfCrowd }) => isOfCrowd) ? 0 : BATCH;
    const due = this.unsubmitted.filter((each) => this.dueAt(each) <= this.now && (!each.isOfCrowd || room-- > 0));
    for (const composite of due) {
      composite.givenAt = this.now;
      if (composite.spec.defect === undefined) {
        const children = composite.children.map(({ name, given }) => ({
          child: name,
          required: given.required,
          unprepared: !given.prepare,
        }));
        composite.say('engine', { type: 'composite.issued', children, joinRule: composite.given.joinRule });
        if (composite.spec.isRevoked === true) composite.revoke();
        this.noteDeadlines();
      }
      await this.submit(composite);
    }
    return due.length > 0;
  }

  async run(): Promise<void> {
    await this.toTheEnd().finally(() => this.closure.reportDeferredFailure());
  }

  private async toTheEnd(): Promise<void> {
    const { trial } = this;
    trial.hasEndedCleanly = false;
    await this.submitDue();
    await this.runUntilDone();
    if (await this.offerFaultBetweenCalls('afterwards', ['repeat', 'kill', 'kill-repeat', 'kill-long']))
      await this.runUntilDone();
    if (trial.failures.length > 0) return;
    this.resumePolling();
    await this.passTime(60 * MINUTE);
    await this.runUntilDone();
    this.resumePolling();
    if (trial.failures.every(({ mayBeLate }) => mayBeLate !== true))
      for (const each of this.accepted) this.closure.checkAtEnd(each);
    trial.hasEndedCleanly = this.network.open.length === 0;
  }

  private resumePolling(): void {
    for (const each of this.composites) each.isPollingSuspended = false;
  }

  private checkLogs({ children, history }: SimulatedComposite): void {
    const childOfOtherLog = children.find(({ spec, hasPromised }) => spec.log === 'other' && hasPromised);
    if (childOfOtherLog === undefined) return;
    this.trial.fail(
      'CONTRACT-LOG',
      `it tries COMMIT although the promise of ${childOfOtherLog.name} names another log`,
      history.reason('coordinator/commits-across-logs', { child: childOfOtherLog.name }),
    );
  }

  private failForNotRefusing({ spec: { defect } }: SimulatedComposite, what: string): void {
    const isJoin = defect === 'QUORUM(2)' || defect === 'BEST_EFFORT';
    const clause = isJoin ? 'CEF-JOIN-06' : defect === 'no prepare' ? 'CEF-PRE-13' : 'CEF-COO-21';
    this.trial.fail(
      clause,
      `${what} a strict composite ${clause === 'CEF-COO-21' ? 'whose digest covers' : 'with'}: ${defect}`,
      reason(clause === 'CEF-COO-21' ? 'coordinator/accepts-other-digest' : 'coordinator/accepts-what-can-split', {
        defect: defect ?? '',
      }),
    );
  }

  private async submit(composite: SimulatedComposite): Promise<void> {
    if (composite.states.size > 0) composite.history.lastDisruption = 'repeat';
    const answer = await this.unlessPowerCut(
      this.trial.incarnations.mustAnswer('coordinator.effectuate', composite.given),
    );
    if (answer === undefined) {
      await this.restart({}, composite);
      return this.submit(composite);
    }
    const { accepted, reasonCode = 'no code' } = answer;
    if (composite.spec.defect !== undefined) {
      if (accepted) this.failForNotRefusing(composite, 'it accepts');
    } else if (!accepted)
      this.trial.fail(
        composite.states.size > 0 ? 'CEF-COO-22' : 'CONTRACT-PROGRESS',
        `it refuses a right composite (${reasonCode})`,
        whyRefused(composite, reasonCode),
      );
    await this.advance(0, [composite]);
  }

  /** Returns the response, or undefined if the power was cut before it came. */
  private unlessPowerCut<T>(request: Promise<T>): Promise<T | undefined> {
    return this.awaitOrFailIfBlocked(request).catch((error: unknown) => {
      if (error instanceof NotReached && this.trial.isDown) return undefined;
      throw error;
    });
  }

  /**
   * Awaits a response of the coordinator. If that comes only after the harness has responded to the open calls, the coordinator has blocked on them, and
   * fails.
   */
  private async awaitOrFailIfBlocked<T>(request: Promise<T>): Promise<T> {
    const { network, trial } = this;
    const watch = setInterval(() => {
      this.hasBlockedOnHarness ||= network.open.length > 0;
      for (const call of network.open.splice(0)) call.send({ kind: 'result', result: call.composite.apply(call) });
    }, SUSPECT_MS * trial.timeoutFactor);
    const answer = await request.finally(() => clearInterval(watch));
    if (!this.hasBlockedOnHarness) return answer;
    const saw = `it answered ${trial.lastRequest} only after the harness had answered its calls`;
    trial.fail('CONTRACT-ANSWERS', saw, reason('coordinator/answer-waits', { method: trial.lastRequest ?? '' }), true);
    throw new CouldNotRun('target', saw);
  }

  /** Moves the coordinator's clock, waits until it is idle, and asks for the receipts of the composites in `asked`. */
  private async advance(ms: number, asked: readonly SimulatedComposite[]): Promise<void> {
    const { trial, network } = this;
    const { incarnations } = trial;
    const until = preciseTime() + trial.options.responseTimeoutMs;
    for (let step = ms; ; step = 0) {
      if (trial.timeoutFactor > 1 && !trial.isFreeOfRealTime) await sleep(trial.timeoutFactor);
      const before = network.open.length;
      const answer = await this.unlessPowerCut(incarnations.mustAnswer('clock.advance', { ms: step }));
      if (answer === undefined) return this.restart({});
      const { now, open } = answer;
      if (now !== this.now)
        trial.fail(
          'CONTRACT-CLOCK',
          `clock.advance answers ${now}, not ${this.now}`,
          reason('coordinator/wrong-time', {}),
        );
      if (open === undefined || (!incarnations.callsByUrl && open <= network.open.length)) break;
      if (open === before && open === network.open.length) break;
      if (preciseTime() > until)
        throw new CouldNotRun('adapter', `clock.advance says that ${open} calls are open, but ${before} are`);
    }
    if (network.open.length > MAX_OPEN)
      throw new CouldNotRun('target', `it has more than ${MAX_OPEN} calls open at once`);
    network.round++;
    for (const composite of asked.filter(({ spec }) => spec.defect === undefined)) {
      const { compositeId, compositeDigest } = composite.given;
      const answer = await this.awaitOrFailIfBlocked(
        incarnations.ask('coordinator.receipt', { compositeId, compositeDigest }),
      );
      if (answer.kind !== 'answered') composite.state = undefined;
      else checkAndRecordReceipt(composite, answer.result, (...args) => trial.fail(...args));
      const isReversing = network.open.some(
        (call) => call.composite === composite && call.method === 'sink.compensate',
      );
      if (isReversing && !STATES_AFTER_SPLIT.includes(composite.state ?? 'UNKNOWN'))
        trial.fail(
          'CEF-COO-13',
          `it sends C' while its receipt says ${composite.state}`,
          composite.history.reason('coordinator/split-hidden', { state: composite.state ?? '' }),
        );
    }
  }

  private chooseFault(
    point: string,
    faults: readonly CoordinatorFaultName[],
    call?: CoordinatorCall,
  ): CoordinatorFaultName | undefined {
    if (call?.composite.isOfCrowd === true) return undefined;
    const possible = faults.filter((each) => this.trial.cannotCrash === null || FAULTS[each].kills !== true);
    const fault = this.injector.at(point, possible) ?? this.persistentFaults.faultAtFirstTry(point, possible, call);
    if (fault !== undefined) this.idleMinutes = 0;
    return fault ?? this.persistentFaults.logReplyFault(possible);
  }

  /** Offers faults at a point between calls, and returns whether one was injected. */
  private async offerFaultBetweenCalls(point: string, faults: readonly CoordinatorFaultName[]): Promise<boolean> {
    const name = this.chooseFault(point, faults);
    const fault = name && FAULTS[name];
    if (fault?.kills === true) await this.restart(fault);
    if (fault?.repeats === true)
      for (const composite of this.accepted) if (this.closure.mustKeepReceipt(composite)) await this.submit(composite);
    return fault !== undefined;
  }

  /** Kills and restarts the coordinator. `unanswered` is a composite whose submission was interrupted, so that the coordinator need not know it. */
  private async restart({ staysDown }: Partial<CoordinatorFault>, unanswered?: SimulatedComposite): Promise<void> {
    const { session, incarnations } = this.trial;
    incarnations.killAtOnce();
    for (const { exchange } of this.network.open) exchange.isLost ??= true;
    this.network.open = [];
    this.network.tries.clear();
    this.resumePolling();
    for (const { seen, say, history, state } of this.accepted) {
      Object.assign(seen, { crash: true, cas: false });
      history.kills.push({ seq: say('coordinator', { type: 'crashed' }), state });
      history.lastDisruption = 'restart';
    }
    this.moveTime(staysDown === true ? this.outageMs : 0);
    this.closure.upSince = this.now;
    for (const { say } of this.accepted) say('coordinator', { type: 'restarted' });
    await session.start();
    await this.advance(
      0,
      this.accepted.filter((each) => each !== unanswered),
    );
  }

  private noteDeadlines(): void {
    for (const composite of this.accepted) {
      if (composite.seen.deadline || this.now < composite.given.deadlineAt) continue;
      composite.seen.deadline = true;
      const isPast = composite.state === 'EFFECTUATED' || hasReturned(composite.history.decision, 'COMMIT');
      if (!isPast) composite.say('coordinator', { type: 'timer.fired', timer: 'deadline' });
    }
  }

  private moveTime(ms: number): void {
    this.trial.session.now += ms;
    this.network.tries.clear();
    this.noteDeadlines();
    for (const composite of this.accepted) {
      composite.history.steps += Number(ms >= MINUTE);
      composite.fireTimers();
    }
  }

  private async passTime(ms: number): Promise<void> {
    this.moveTime(ms);
    await this.advance(ms, this.accepted);
  }

  /**
   * Handles calls and lets time pass until nothing is left to do. After a violation it still handles the waiting calls, so that the monitors show what
   * follows.
   */
  private async runUntilDone(): Promise<void> {
    const { network, trial, closure } = this;
    for (let idle = 0; ;) {
      const call = network.next(this.scenario.newestFirst === true);
      if (call !== undefined) {
        const fault = network.handle(call, (faults) => this.chooseFault(call.name, faults, call));
        if (fault?.kills === true) await this.restart(fault);
        else await this.advance(0, [call.composite]);
        if (fault?.repeats === true) await this.submit(call.composite);
        continue;
      }
      const { accepted } = this;
      for (const composite of accepted) closure.checkBounds(composite, accepted.length === 1);
      for (const each of accepted)
        each.isPollingSuspended = each.isOfCrowd && closure.expectsNothingMore(each, this.idleMinutes);
      if (trial.failures.length > 0) return;
      if (await this.submitDue()) continue;
      if (
        this.unsubmitted.length === 0 &&
        this.accepted.every((each) => closure.expectsNothingMore(each, this.idleMinutes))
      )
        return;
      if (idle++ < 2 && (await this.offerFaultBetweenCalls('waiting', ['kill']))) continue;
      const ms = this.nextStep();
      if (ms === undefined) return;
      await this.passTime(ms);
      if (idle % 4 === 0) network.applyDelayed(() => true);
    }
  }

  /** Returns the ms by which to move the clock, or undefined once everything that is due is overdue. */
  private nextStep(): number | undefined {
    const { now, network } = this;
    const empty = this.accepted.filter(({ log }) => log === 'EMPTY');
    const coming = [
      ...network.open.map(({ until }) => until).filter((until) => until > now + 1),
      ...[...network.outages.values()].map(({ until }) => until),
      ...empty.map(({ given }) => given.deadlineAt),
      ...this.unsubmitted.map((each) => this.dueAt(each)),
    ].filter((time) => time > now);
    const isAborting = (each: SimulatedComposite) => each.seen.deadline && now < this.closure.abortDueAt(each);
    const young = this.accepted.map(({ givenAt = now }) => now - givenAt).filter((age) => age < FAULT_FREE_LIMIT_MS);
    if (young.length > 0 || empty.some(isAborting))
      return Math.min(SECOND, ...young.map((age) => SECOND - (age % SECOND)), ...coming.map((time) => time - now));
    /** Each further attempt at C' gets its own time. */
    if (network.compensationsRequested > this.attempts) this.idleMinutes = 0;
    this.attempts = network.compensationsRequested;
    if (coming.length === 0) return this.idleMinutes++ < MAX_MINUTES ? MINUTE : undefined;
    this.idleMinutes = 0;
    const next = Math.min(...coming) - now;
    const part = Math.max(SECOND, Math.ceil(this.outageMs / (this.scenario.steps ?? 4)));
    return Math.min(next, next > this.outageMs ? next : part, MAX_STEP_MS);
  }
}
