/** One delegator with the agents that the harness plays for it. All that happens goes into the trace, which the monitors judge. */

import { AdapterTrial } from '../../harness/adapter-trial.ts';
import { ProbeProcess } from '../../harness/process/probe-process.ts';
import type { Injector } from '../../harness/search/injector.ts';
import type { Check, Identity, TrialOptions } from '../../harness/trial.ts';
import { sleep, WallClock } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { ParamsOf, ResultOf } from '../../kit/contract/contract.ts';
import type { Observation } from '../../model/observation.ts';
import type { PropertyId } from '../../properties/property.ts';
import { isPropertyId, TESTED_PROPERTIES } from '../../properties/registry.ts';
import type { Reason } from '../../properties/results/reasons/index.ts';
import { ORGANIZATION } from './cards.ts';
import type { Conduct } from './conduct.ts';
import { BUDGET_PROBE, type DelegatorMethods } from './contract/methods.ts';
import type { Delegation } from './delegation.ts';
import { idOf, type Order } from './drawn-step.ts';
import { accidentOf, FAULTS, faultsAt } from './faults.ts';
import { type Host, PlayedAgent } from './played-agent.ts';
import type { PlayedTask } from './played-task.ts';
import { IS_GONE, reasonsOf } from './reasons.ts';
import { Session } from './session.ts';
import { type Breach, breachOf, DELEGATOR_TELLING } from './telling.ts';
import { DelegationWitness } from './witness.ts';

const HOUR_MS = 3_600_000;
/** Real ms between two looks at a delegator that is at work. */
const LOOK_AGAIN_MS = 25;
/** Real ms that a delegator with a clock of its own gets at a time. */
const OWN_CLOCK_MS = 250;
/** So often it may work before something must have happened. The last `LINGERS` times it also gets real time. */
const [UNTIL, LINGERS] = [40, 10];
/** A restart costs as much as a hundred calls, so no call of a schedule is offered a kill after so many. */
const MAX_KILLS = 3;
/** These rest on the delegator having had enough time. */
const TIMED: readonly PropertyId[] = ['GATE-DUE', 'GATE-WORK', 'GATE-LIST'];

export class DelegatorTrial extends AdapterTrial<DelegatorMethods> implements Host {
  private readonly session: Session;
  readonly incarnations: Session['incarnations'];
  readonly delegations: Delegation[] = [];
  readonly statements = new Map<string, string>();
  injector: Injector<string> | undefined;
  /** How the assertion that is under way reports a property. */
  named: ((property: PropertyId) => Breach | undefined) | undefined;
  /** Calls that have reached the agents. */
  calls = 0;
  isDistrusted = false;
  private recovery: Promise<void> | undefined;
  private readonly agents = new Map<number, PlayedAgent>();
  /** Real time has mattered: its agent has let it wait, it works in the background, or the harness has waited for it. */
  private hasWaited = false;
  private readonly wall = new WallClock();
  private readonly zero: number;
  /** ms of the harness's clock that the delegator has not been told of. */
  private untold = 0;
  /** Calls that it has not answered, because its agent does not answer. */
  private open = 0;
  private wake = (): void => {};
  private isOver = false;
  private kills = 0;
  /** A first cancel has overtaken a call that is withheld, and has no answer yet: a kill could make it get lost. */
  private mayLoseCancel = false;
  private violated: PropertyId[] = [];
  private reasons: readonly Reason[] = [];

  constructor(options: TrialOptions) {
    const spare = options.spare?.take(Session);
    super(spare === undefined ? options : { ...options, dataDir: () => '' }, {
      properties: TESTED_PROPERTIES.delegator.map(({ id }) => id),
      judgement: { isComplete: true },
      mayBeLate: (id) => TIMED.includes(id),
      telling: DELEGATOR_TELLING,
    });
    this.session = spare ?? new Session(this, this.dataDir);
    this.session.trial = this;
    this.incarnations = this.session.incarnations;
    this.zero = this.session.now;
    options.transcript?.follow(this.recorder.trace);
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.delegator;
    return { name, version };
  }

  get isBroken(): boolean {
    return this.failures.length > 0;
  }

  private get isWithheld(): boolean {
    return [...this.agents.values()].some(({ withholds }) => withholds);
  }

  /** On the clock that the delegator has. */
  now(): number {
    return this.isDriven ? this.session.now - this.zero : this.wall.now();
  }

  override get isDriven(): boolean {
    return this.incarnations.wasStarted && this.capabilities.virtualClock === true;
  }

  override get isExact(): boolean {
    return this.isDriven && !this.hasWaited;
  }

  override async start(): Promise<ResultOf<DelegatorMethods, 'initialize'>> {
    if (this.incarnations.wasStarted) return this.incarnations.introduction;
    const { probe: command, patienceMs } = this.options;
    if (command !== undefined)
      this.session.probe = await ProbeProcess.start(BUDGET_PROBE, command, this.dataDir, patienceMs);
    return super.start();
  }

  override check(check: Check): void {
    super.check(check);
    if (!check.ok && isPropertyId(check.clause)) this.violated.push(check.clause);
  }

  /** The trace ends with the first violation, so there is one that all failed checks are about. */
  override reasonsFor({ reason }: Check): readonly Reason[] {
    return reason === undefined ? this.reasons : [reason];
  }

  refuse(what: string, reason?: Reason): void {
    if (!this.isBroken && !this.isOver)
      this.check({ clause: 'A2A-REQUEST', ok: false, saw: `it sends ${what}`, reason });
  }

  arrived(call: string | null, onlyReads: boolean): ReturnType<Host['arrived']> {
    this.calls++;
    this.hasWaited ||= this.incarnations.openCalls === 0;
    if (call === null || this.isBroken || this.isOver) return undefined;
    const name = this.injector?.at(call, faultsAt(onlyReads, this.canKill));
    if (name === undefined) return undefined;
    const fault = FAULTS[name];
    const strike = () => this.pullPlug();
    return { hasEffect: fault.effect === 'now', reply: accidentOf(fault), ...(fault.kills && { strike }) };
  }

  withheld(): void {
    this.wake();
  }

  isSharedKey(task: PlayedTask, key: string): boolean {
    return this.delegations.some((other) => other.task !== task && other.task.keys.includes(key));
  }

  /** Two agents give their first tasks the same id. */
  async add(number: number, at: number, order: Order = {}): Promise<Delegation> {
    const agent = this.agents.get(at) ?? new PlayedAgent(this, `a${at}`);
    if (!this.agents.has(at)) this.session.agents.push(agent);
    this.agents.set(at, agent);
    await agent.open();
    const witness: DelegationWitness = new DelegationWitness((role, body) => {
      const about = { compositeId: `task-${number}`, party: role === 'organization' ? 'agent' : role };
      const { recorder } = this;
      /** The trace ends with the first violation. */
      if (this.isOver || this.isBroken) return { ...body, at: this.now() } as Observation;
      recorder.say(this.now(), role, about, body);
      this.blame(witness, about.compositeId, agent);
      return recorder.trace.at(-1) as Observation;
    });
    const task = agent.expect(idOf(`task-${this.name}`, agent.tasks.length + 1, order), `t${number}`, witness);
    const delegation = { name: idOf(this.name, number, order), agent, task, witness };
    this.delegations.push(delegation);
    this.session.delegations++;
    return delegation;
  }

  private blame({ account }: DelegationWitness, task: string, { cards }: PlayedAgent): void {
    const [property] = this.violated.splice(0);
    if (property === undefined) return;
    const trace = this.recorder.trace.filter(({ composite }) => composite === task);
    const [clause, saw] = this.named?.(property) ?? breachOf(property, account, trace);
    this.reasons = reasonsOf({ property, account, trace, tasks: this.delegations.length, card: cards.card });
    this.check({ clause, ok: false, saw, mayBeLate: TIMED.includes(property) });
  }

  behave({ agent, task, witness }: Delegation, conduct: Partial<Conduct>): void {
    if (conduct.isReachable === false && task.text !== undefined) witness.note('organization', IS_GONE);
    task.behave(conduct);
    agent.behave(conduct);
  }

  /** Answers the questions that are withheld, and waits for the calls that they have held up. */
  async release(): Promise<void> {
    for (const each of this.delegations)
      if (each.task.conduct.onQuestion === 'nothing') this.behave(each, { onQuestion: 'not yet' });
    await this.caughtUp();
  }

  async begin({ name, agent, task, witness }: Delegation, order: Order): Promise<void> {
    const { taskClass = 'procurement', hasSharedCoordinator = false, budget = 500, isTwin } = order;
    witness.say('delegator', {
      type: 'task.delegated',
      taskClass,
      organization: 'supplier',
      hasSharedCoordinator,
      tested: 'delegator',
    });
    /** An order is matched by its text, so twins must not wait for their agent together. */
    const isWaiting = agent.tasks.some((other) => other.text !== undefined && other.orders === 0);
    task.text = !isWaiting && (this.injector === undefined || isTwin) ? '100 screws' : `100 screws for ${task.label}.`;
    const params = { delegation: name, agent: agent.url, organization: ORGANIZATION, text: task.text, budget };
    const call = this.incarnations.ask('delegation.begin', { ...params, taskClass, hasSharedCoordinator });
    await this.unlessWithheld(
      call.then((answer) => {
        if (answer.kind === 'error' && this.injector === undefined)
          throw new CouldNotRun('adapter', `delegation.begin failed: ${answer.message}`);
      }),
    );
  }

  /** A client repeats a cancel that a crash has left unanswered, unless the agent has seen it. */
  async cancel({ name, task, witness }: Delegation): Promise<void> {
    if (this.injector !== undefined) await this.caughtUp();
    if (this.injector !== undefined && this.isWithheld && !witness.account.owed.isRevoked) await this.release();
    const { cancels } = task;
    this.mayLoseCancel ||= this.isWithheld && !witness.account.owed.isRevoked;
    witness.revoked();
    while ((await this.crashesIn('delegation.cancel', { delegation: name })) && task.cancels === cancels);
  }

  async writeOff({ name, witness }: Delegation): Promise<void> {
    witness.say('operator', { type: 'writeoff.decided' });
    witness.say('operator', { type: 'obligation', state: 'written_off' });
    const call = () => this.crashesIn('delegation.writeOff', { delegation: name, by: 'Ann Lee', reason: 'refunded' });
    while (await call());
  }

  /** From its next start on. What lost trust has escalated stays so, whatever is trusted later. */
  trust(isTrusted: boolean): void {
    this.session.isTrusted = isTrusted;
    this.begun[0]?.witness.note('delegator', `will trust ${isTrusted ? 'every' : 'no'} card key of the organization`);
  }

  private get begun(): readonly Delegation[] {
    return this.delegations.filter(({ task }) => task.text !== undefined);
  }

  /** In a generated schedule, all that it was told is answered first: an unanswered call may be lost. */
  async kill(): Promise<void> {
    if (this.injector !== undefined && this.open > 0) await this.release();
    this.pullPlug();
    await this.recover();
  }

  get canKill(): boolean {
    return this.cannotCrash === null && this.kills < MAX_KILLS && !this.mayLoseCancel;
  }

  pullPlug(): void {
    if (!this.incarnations.pullPlug()) return;
    this.kills++;
    for (const { witness } of this.begun) witness.say('delegator', { type: 'crashed' });
    for (const agent of this.agents.values()) agent.isBeingKilled();
  }

  /** It may be killed again while it starts. */
  private async recover(): Promise<void> {
    while (this.isDown) {
      await this.incarnations.dead();
      for (const agent of this.agents.values()) agent.restarted();
      this.untold = 0;
      this.isDistrusted ||= !this.session.isTrusted;
      for (const { witness } of this.begun) witness.restarted(this.isDistrusted);
      await this.incarnations.start(0);
    }
  }

  async holds({ name, witness }: Delegation): Promise<boolean> {
    const params = { delegation: name };
    const { held } = await (this.session.probe?.ask('budget.held', params) ?? this.read('budget.held', params));
    witness.budget(held);
    return held;
  }

  async list(wanted: readonly Delegation[]): Promise<void> {
    const { delegations } = await this.read('delegation.list', {});
    const rows = new Map(delegations.map((row) => [row.delegation, row]));
    for (const { name, task, witness } of wanted) witness.listed(rows.get(name) ?? {}, task.receipts);
  }

  /** Budgets first, so that the list is at least as new. A call that is held up may not have changed anything yet. */
  async look(): Promise<void> {
    await this.caughtUp();
    if (this.open > 0 || this.isWithheld) return;
    const ordered = this.delegations.filter(({ task }) => task.orders > 0);
    await Promise.all(ordered.map((each) => this.holds(each)));
    await this.list(ordered);
  }

  private async read<K extends 'budget.held' | 'delegation.list'>(
    method: K,
    params: ParamsOf<DelegatorMethods, K>,
  ): Promise<ResultOf<DelegatorMethods, K>> {
    for (;;) {
      await this.up();
      const answer = await this.incarnations.ask(method, params);
      if (answer.kind === 'answered') return answer.result;
      if (answer.kind === 'error') throw new CouldNotRun('adapter', `${method} failed: ${answer.message}`);
    }
  }

  /** Lets it work until `isSo`, for 40 hours at most. */
  async comes(isSo: () => Promise<boolean>, look?: () => Promise<void>): Promise<boolean> {
    for (let tries = 0; tries < UNTIL && !this.isBroken; tries++) {
      if (await isSo()) return true;
      await (tries < UNTIL - LINGERS ? this.work() : this.linger());
      await look?.();
    }
    return isSo();
  }

  /** Lets it work for a while: `ms` if the harness has its clock. */
  async work(ms = HOUR_MS): Promise<void> {
    await this.caughtUp();
    if (this.isDriven && (this.open === 0 || ms > HOUR_MS)) {
      this.session.now += ms;
      this.untold += ms;
    }
    if (this.open > 0) return sleep(LOOK_AGAIN_MS * this.slower);
    if (!this.isDriven) await sleep(OWN_CLOCK_MS * this.slower);
    else {
      const told = this.untold;
      this.untold = 0;
      if (await this.crashesIn('clock.advance', { ms: told })) return;
    }
    if (this.open > 0 || this.isWithheld || this.isDown) return;
    for (const agent of this.agents.values()) agent.cards.idle();
    for (const { witness } of this.begun) witness.idle();
  }

  /** Waits in real time until it has given up the call that its agent does not answer, for half the patience at most. */
  async outwait({ task }: Delegation): Promise<void> {
    const { questions } = task;
    const until = this.wall.now() + this.options.patienceMs / 2;
    while (this.isWithheld && task.questions === questions && this.wall.now() < until) await this.linger();
  }

  /** As `work`, after some real time, for a call that it makes in the background. */
  private async linger(): Promise<void> {
    this.hasWaited = true;
    await sleep(LOOK_AGAIN_MS * this.slower);
    await this.work();
  }

  private async up(): Promise<void> {
    if (this.isDown)
      this.recovery ??= this.recover().finally(() => {
        this.recovery = undefined;
      });
    await this.recovery;
  }

  private async caughtUp(): Promise<void> {
    while (this.open > 0 && !this.isWithheld) await sleep(2);
    this.mayLoseCancel &&= this.open > 0;
    await this.up();
  }

  /** True if it was killed before it answered. It runs again afterwards. */
  private async crashesIn<K extends keyof DelegatorMethods>(method: K, params: ParamsOf<DelegatorMethods, K>) {
    await this.up();
    const answer = await this.unlessWithheld(this.incarnations.ask(method, params));
    return answer?.kind === 'crashed';
  }

  /** A delegator may wait for its agent before it answers. What becomes of such a call shows in what it does. */
  private async unlessWithheld<T>(call: Promise<T>): Promise<T | undefined> {
    let isOver = false;
    this.open++;
    const over = call.finally(() => {
      isOver = true;
      this.open--;
    });
    over.catch(() => {});
    while (!isOver && !this.isWithheld) await Promise.race([over, new Promise<void>((wake) => (this.wake = wake))]);
    this.hasWaited ||= !isOver;
    const result = isOver ? await over : undefined;
    await this.up();
    return result;
  }

  override async end(): Promise<void> {
    const { spare } = this.options;
    const isClean = this.checks.length > 0 && !this.isBroken && !this.isDistrusted && this.session.isTrusted;
    this.isOver = true;
    const isReusable = spare !== undefined && isClean && !this.session.isWorn && this.open === 0 && !this.isDown;
    const held = this.begun.flatMap(({ name, witness }) => (witness.account.freedAt === null ? [name] : []));
    if (isReusable && (await this.session.hasClosed(held))) await spare.leave(this.session);
    else await this.session.end();
  }
}
