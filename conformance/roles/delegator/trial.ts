/** One delegator in one data folder, with the agent that the harness plays for it. */

import { AdapterTrial } from '../../adapter-trial.ts';
import type { ResultOf } from '../../contract/contract.ts';
import { sleep, WallClock } from '../../process/clock.ts';
import { ProbeProcess } from '../../process/probe-process.ts';
import type { Check, Identity, TrialOptions } from '../../trial.ts';
import { ORGANIZATION, TRUST } from './cards.ts';
import type { Offered, Turn } from './cases/case.ts';
import type { Conduct } from './conduct.ts';
import { BUDGET_PROBE, DELEGATOR_CONTRACT, type DelegatorMethods, type Listed } from './contract/methods.ts';
import { PlayedAgent } from './played-agent.ts';
import type { PlayedTask } from './played-task.ts';
import { DELEGATOR_TELLING } from './telling.ts';
import { DelegationWitness } from './witness.ts';

/** The agent shows every effect, and every call of the delegator: these need nothing else. */
const PROPERTIES = ['GATE-LEAK', 'GATE-KEY'] as const;

const DAY_MS = 86_400_000;
const HOUR_MS = 3_600_000;
/** Real ms between two looks at a delegator that is at work. */
const LOOK_AGAIN_MS = 25;
/** Real ms that a delegator with a clock of its own gets at a time. */
const OWN_CLOCK_MS = 250;
const PURCHASE: Offered = { taskClass: 'procurement', hasSharedCoordinator: false };

interface Delegation {
  readonly name: string;
  readonly agent: PlayedAgent;
  readonly task: PlayedTask;
}

export class DelegatorTrial extends AdapterTrial<DelegatorMethods> {
  readonly incarnations = this.connect(DELEGATOR_CONTRACT, {
    opening: (common) => ({ ...common, role: 'delegator', now: this.virtualNow, trust: this.trust }),
  });
  private readonly delegations: Delegation[] = [];
  /** The one that steps are about. */
  private current: Delegation;
  private probe: ProbeProcess<typeof BUDGET_PROBE> | undefined;
  /** Real time has mattered: its agent has let it wait, or the harness has waited for it. */
  private hasWaited = false;
  private readonly wall = new WallClock();
  /** ms that have passed on the harness's clock, and those that the delegator has not been told of. */
  private virtualNow = 0;
  private untold = 0;
  /** Calls that it has not answered, because its agent does not answer. */
  private open = 0;
  private trust = TRUST;

  constructor(options: TrialOptions) {
    super(options, { properties: PROPERTIES, telling: DELEGATOR_TELLING });
    this.current = this.delegationTo(new PlayedAgent(this.name));
  }

  get identity(): Identity {
    const { name, version } = this.incarnations.introduction.delegator;
    return { name, version };
  }

  private delegationTo(agent: PlayedAgent): Delegation {
    const number = this.delegations.length + 1;
    const task = agent.expect(new DelegationWitness(`task-${number}`, this.recorder, () => this.now()));
    const delegation = { name: `${this.name}-${number}`, agent, task };
    this.delegations.push(delegation);
    return delegation;
  }

  get task(): PlayedTask {
    return this.current.task;
  }

  get agent(): PlayedAgent {
    return this.current.agent;
  }

  private get isWithheld(): boolean {
    return this.agents.some(({ withholds }) => withholds);
  }

  get tasks(): readonly PlayedTask[] {
    return this.delegations.map(({ task }) => task);
  }

  private get witness(): DelegationWitness {
    return this.task.witness;
  }

  private get agents(): readonly PlayedAgent[] {
    return [...new Set(this.delegations.map(({ agent }) => agent))];
  }

  /** What is wrong with its requests, whatever the case is about. */
  get wrongRequest(): Check | undefined {
    const refused = this.agents.find((agent) => agent.refused !== undefined)?.refused;
    if (refused !== undefined) return { clause: 'A2A-REQUEST', ok: false, saw: `it sends ${refused}` };
    if (this.tasks.every(({ orders }) => orders <= 1)) return undefined;
    return { clause: 'A2A-ONCE', ok: false, saw: 'it places the order again', mayBeLate: true };
  }

  async turnTo(turn: Turn): Promise<void> {
    const [first = this.current] = this.delegations;
    if (turn === 'the first task') this.current = first;
    else if (turn === 'the last task') this.current = this.delegations.at(-1) ?? first;
    else this.current = this.delegationTo(turn === 'another task' ? first.agent : new PlayedAgent(this.name));
    await this.current.agent.open();
  }

  behave(conduct: Partial<Conduct>): void {
    const { agent, task } = this.current;
    const { card = agent.card, isReachable } = conduct;
    if (isReachable === false) this.witness.met('organization', 'gone');
    if (card !== agent.card) this.witness.met('organization', 'card', card);
    task.behave(conduct);
    agent.behave(conduct);
  }

  /** On the clock that the delegator has. */
  now(): number {
    return this.isDriven ? this.virtualNow : this.wall.now();
  }

  override get isDriven(): boolean {
    return this.incarnations.wasStarted && this.capabilities.virtualClock === true;
  }

  override get isExact(): boolean {
    return this.isDriven && !this.hasWaited;
  }

  override async start(): Promise<ResultOf<DelegatorMethods, 'initialize'>> {
    await this.current.agent.open();
    const { probe: command, patienceMs } = this.options;
    if (command !== undefined) this.probe ??= await ProbeProcess.start(BUDGET_PROBE, command, this.dataDir, patienceMs);
    return super.start();
  }

  async begin(task: Partial<Offered>): Promise<void> {
    const offered = { ...PURCHASE, ...task };
    this.witness.delegated(offered);
    const { name, agent } = this.current;
    const order = { delegation: name, agent: agent.url, organization: ORGANIZATION, text: '100 screws', budget: 500 };
    await this.unlessWithheld(this.incarnations.mustAnswer('delegation.begin', { ...order, ...offered }));
  }

  /** The agent may not answer, and then it does not either. */
  async cancel(): Promise<void> {
    await this.unlessWithheld(this.incarnations.ask('delegation.cancel', { delegation: this.current.name }));
  }

  async writeOff(): Promise<void> {
    const { name } = this.current;
    this.witness.writtenOff();
    const params = { delegation: name, by: 'Ann Lee', reason: 'refunded' };
    await this.unlessWithheld(this.incarnations.mustAnswer('delegation.writeOff', params));
  }

  distrust(): void {
    this.trust = { ...TRUST, [ORGANIZATION]: [] };
    this.witness.met('delegator', 'distrust');
  }

  async kill(): Promise<void> {
    this.incarnations.pullPlug();
    this.witness.crashed();
    for (const agent of this.agents) agent.isBeingKilled();
    await this.incarnations.dead();
    for (const agent of this.agents) {
      agent.isDead();
      agent.starts();
    }
    this.witness.restarted();
    await this.start();
  }

  /** What it lists about the delegation; undefined if that is nothing. */
  async listed(): Promise<Listed | undefined> {
    const { delegations } = await this.incarnations.mustAnswer('delegation.list', {});
    return delegations.find(({ delegation }) => delegation === this.current.name);
  }

  async holds(): Promise<boolean> {
    const params = { delegation: this.current.name };
    const { held } = await (this.probe?.ask('budget.held', params) ??
      this.incarnations.mustAnswer('budget.held', params));
    this.witness.budget(held);
    return held;
  }

  async days(days: number): Promise<void> {
    this.witness.met('delegator', 'pause', days === 1 ? 'a day' : `${days} days`);
    for (let day = 0; day < days; day++) await this.pass(DAY_MS);
  }

  /** Lets it work for a while: an hour if the harness has its clock. No time passes while it waits for its agent. */
  async work(): Promise<void> {
    while (this.open > 0 && !this.isWithheld) await sleep(LOOK_AGAIN_MS);
    if (this.open > 0) await sleep(LOOK_AGAIN_MS * this.slower);
    else if (this.isDriven) await this.pass(HOUR_MS);
    else await sleep(OWN_CLOCK_MS * this.slower);
  }

  /** Waits in real time until it has given up the call that its agent does not answer, for half the patience at most. */
  async outwait(): Promise<void> {
    this.hasWaited = true;
    const { length } = this.task.questions;
    const until = this.wall.now() + this.options.patienceMs / 2;
    while (this.isWithheld && this.task.questions.length === length && this.wall.now() < until) await this.linger();
  }

  /** As `work`, after some real time, for a call that it makes in the background. */
  async linger(): Promise<void> {
    this.hasWaited = true;
    await sleep(LOOK_AGAIN_MS * this.slower);
    await this.work();
  }

  private async pass(ms: number): Promise<void> {
    this.virtualNow += ms;
    this.untold += ms;
    if (this.open > 0) return sleep(LOOK_AGAIN_MS);
    const told = this.untold;
    this.untold = 0;
    await this.unlessWithheld(this.incarnations.ask('clock.advance', { ms: told }));
  }

  /** A delegator may wait for its agent before it answers. What becomes of such a call shows in what it does. */
  private async unlessWithheld(call: Promise<unknown>): Promise<void> {
    let isOver = false;
    this.open++;
    const over = call.finally(() => {
      isOver = true;
      this.open--;
    });
    over.catch(() => {});
    while (!isOver && !this.isWithheld) await Promise.race([over, sleep(LOOK_AGAIN_MS)]);
    if (isOver) await over;
    else this.hasWaited = true;
  }

  override async end(): Promise<void> {
    for (const agent of this.agents) agent.close();
    await this.probe?.end();
    await super.end();
  }
}
