/**
 * Holds the state of one case against the shared agent: its card, the client, the probe, and the trace of all tasks. It also kills and restarts the agent. The
 * harness calls `start`, then `runAgentCase` of run-case.ts, and then `end`, which releases the lock on the agent that `start` took. The `recorder` feeds each
 * observation to the monitors. In the trace, the role `organization` is the agent, and `world` is what the probe sees.
 */
import { setMaxListeners } from 'node:events';
import type { ProbeProcess } from '../../../conformance/harness/process/probe-process.ts';
import type { Server, Service, Target } from '../../../conformance/harness/process/targets/target.ts';
import { WallClock } from '../../../conformance/harness/process/trial-clocks.ts';
import { Recorder } from '../../../conformance/harness/runner/recorder.ts';
import { type Identity, Trial, type TrialCheck, type TrialOptions } from '../../../conformance/harness/trial.ts';
import { sleep } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { reasonOfFetchError } from '../../../conformance/io/http-request.ts';
import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import { monitorSettingsFor } from '../../../properties/property.ts';
import { TESTED_PROPERTIES } from '../../../properties/registry.ts';
import type { Reason } from '../../../properties/results/reasons/index.ts';
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { A2aClient, type SeenTask } from './a2a-client.ts';
import { type Card, cardUrl, readCard } from './card.ts';
import { CALL_MS, type EFFECTS_PROBE, type SeenEffect } from './effects-probe.ts';
import { allowedUrl } from './origin.ts';
import { ReportEvents } from './report-events.ts';
import type { SharedByCases } from './shared.ts';

export const TASK_POLL_MS = 100;
/** The interval at which the probe is polled for the moment of a cancel or a kill, which must come before the agent learns of its effect. */
export const FAST_PROBE_POLL_MS = 5;

const JUDGEMENT = { ...monitorSettingsFor(REFERENCE_SWITCHES, 'harness'), isComplete: true };

/** What the trial needs of a `TaskSequence` (task-sequence.ts). */
interface TrackedSequence {
  crashed(): void;
  restarted(): void;
  end(): Promise<void>;
}

export class AgentTrial extends Trial<Target> {
  readonly recorder = new Recorder(TESTED_PROPERTIES.agent, JUDGEMENT);
  readonly sequences: TrackedSequence[] = [];
  readonly reportEvents = new ReportEvents(() => this.now());
  /** The references of the effects that are still applied after the cancel. */
  left: string[] = [];
  /** The damage that the first failed check has found, as a reason code, if the rule alone does not say it. */
  damageReason: Reason | undefined;
  lastRequest: string | undefined;
  questions = 0;
  restarts = 0;
  /** When the agent was last known to be dead. */
  killedAt = 0;
  private readonly quickest: { agent?: number; probe?: number } = {};
  private readonly shared: SharedByCases;
  private readonly isAlone: boolean;
  private lock: Promise<() => void> | undefined;
  private readonly clock = new WallClock();
  private readonly over = new AbortController();
  readonly client: A2aClient;
  private read: Card | undefined;
  private probe: Promise<ProbeProcess<typeof EFFECTS_PROBE>> | undefined;
  private callMs: number | undefined;
  /** Ids of all tasks of the case. */
  readonly tasks: string[] = [];
  private readonly contexts = new Map<string, string | undefined>();
  private ordering: Promise<unknown> = Promise.resolve();

  /** `isAlone` is true if the case kills the agent or loads it heavily, so that no other case may run meanwhile. */
  constructor(options: TrialOptions, shared: SharedByCases, isAlone: boolean) {
    super(options);
    this.shared = shared;
    this.isAlone = isAlone;
    /** Each open request listens to this signal, so there may be many listeners. */
    setMaxListeners(0, this.over.signal);
    options.transcript?.follow(this.recorder.trace);
    this.client = this.clientWith(options.target.service?.headers ?? {});
  }

  clientWith(headers: Service['headers']): A2aClient {
    const { transcript, responseTimeoutMs } = this.options;
    return new A2aClient({
      headers,
      responseTimeoutMs,
      signal: this.over.signal,
      note: (sign, what) => transcript?.note(sign, what),
    });
  }

  /** Adds a line about a task to the trace; true if a monitor objects to it. */
  recordAndCheck(body: ObservationBody, taskId: string): boolean {
    const { violations } = this.recorder;
    const { length } = violations;
    const isOwn = ['task.delegated', 'cancel.sent', 'compensation.requested'].includes(body.type);
    const role = isOwn ? 'delegator' : body.type === 'effects.seen' ? 'world' : 'organization';
    const about = {
      compositeId: `task-${this.tasks.lastIndexOf(taskId) + 1}`,
      party: role === 'organization' ? 'agent' : role,
    };
    this.recorder.record(this.now(), role, about, body);
    return violations.length > length;
  }

  override reasonsFor(check: TrialCheck): readonly Reason[] {
    return [...super.reasonsFor(check), ...(this.damageReason === undefined ? [] : [this.damageReason])];
  }

  get identity(): Identity {
    return { name: this.card.name, version: this.card.version };
  }

  schedule(): readonly ScheduleStep[] {
    return this.reportEvents.lines();
  }

  timeline(): Timeline {
    return this.reportEvents.timeline();
  }

  now(): number {
    return this.clock.now();
  }

  get card(): Card {
    if (this.read === undefined) throw new CouldNotRun('harness', 'the agent was asked before its card was read');
    return this.read;
  }

  get responseTimeoutMs(): number {
    return this.options.responseTimeoutMs;
  }

  get hasProbe(): boolean {
    return this.shared.probe !== undefined;
  }

  get cannotCrash(): string | null {
    return this.server.cannotCrash;
  }

  get cardLocation(): string {
    return cardUrl(this.service.url);
  }

  async start(): Promise<Card> {
    this.lock = this.shared.exclusion.enter(this.isAlone);
    await this.lock;
    await this.options.target.start(this.shared.dataDir);
    return this.readCard();
  }

  /** Fetches the card again, as a delegator does before it believes a statement. */
  async readCard(): Promise<Card> {
    this.lastRequest = 'the card';
    const card = await this.fetchJson(this.cardLocation).catch((error: unknown) => {
      throw new CouldNotRun('target', `no card can be read: ${reasonOfFetchError(error)}`);
    });
    const { address, ...rest } = readCard(card);
    this.read = { ...rest, address: { ...address, url: allowedUrl(address.url, this.service) } };
    return this.read;
  }

  fetchJson(url: string): Promise<unknown> {
    return this.client.fetchJson(url);
  }

  /**
   * Places one order at a time in the shared A2A context, since a task that no response names is recognized by being new there. `isApart` orders have their
   * own context.
   */
  newTask(order: () => Promise<SeenTask>, isApart: boolean): Promise<SeenTask> {
    const task = (isApart ? order() : this.ordering.then(order)).then((made) => {
      this.tasks.push(made.id);
      this.contexts.set(made.id, made.contextId);
      return made;
    });
    if (!isApart) this.ordering = task.catch(() => {});
    return task;
  }

  private get server(): Server {
    const { server } = this.options.target;
    if (server === undefined) throw new CouldNotRun('harness', 'the target is no agent');
    return server;
  }

  get service(): Service {
    const { service } = this.options.target;
    if (service === undefined) throw new CouldNotRun('harness', 'the target is no agent');
    return service;
  }

  async kill(whileDown?: () => Promise<void>): Promise<void> {
    this.lastRequest = 'the restart';
    await this.server.kill();
    this.killedAt = this.now();
    this.reportEvents.addEvent('agent', 'is killed', 'crash');
    for (const sequence of this.sequences) sequence.crashed();
    await whileDown?.();
    await this.server.start();
    this.restarts++;
    const until = this.now() + this.options.responseTimeoutMs;
    while ((await this.readCard().catch(() => undefined)) === undefined && this.now() < until)
      await sleep(TASK_POLL_MS);
    await this.readCard();
    this.reportEvents.addEvent('agent', 'is started again', 'restart');
    for (const sequence of this.sequences) sequence.restarted();
  }

  /** It waits for a first answer, since a probe that is still starting would miss the first effects of a task. */
  async startProbe(): Promise<void> {
    if (this.probe !== undefined) return;
    this.probe = this.shared.probe?.enter();
    await (await this.probe)?.ask('effects.list', { taskId: 'no-such-task' });
  }

  /** Awaits a poll that has just begun, and notes its duration for `quickestPollMs`. */
  async measurePoll<Seen>(at: 'agent' | 'probe', poll: Promise<Seen>): Promise<Seen> {
    const begun = this.now();
    const seen = await poll;
    this.quickest[at] = Math.min(this.quickest[at] ?? Number.POSITIVE_INFINITY, this.now() - begun);
    return seen;
  }

  /** How long a poll of the agent and one of the probe take at best. */
  get quickestPollMs(): number {
    const { agent = 0, probe = 0 } = this.quickest;
    return agent + probe;
  }

  /** Returns all effects of the task, as the probe sees them. */
  async effects(taskId: string): Promise<readonly SeenEffect[]> {
    if (this.probe === undefined) return [];
    const contextId = this.contexts.get(taskId);
    const { effects, callMs } = await this.measurePoll(
      'probe',
      (await this.probe).ask('effects.list', { taskId }, { contextId }),
    );
    this.callMs = callMs;
    return effects;
  }

  /** Waits long enough for any call of the agent that is under way to end. */
  async waitForOpenCalls(): Promise<void> {
    await sleep(this.longestCallMs * this.timeoutFactor);
  }

  /** Whether the probe has stated `callMs`. If not, a check that depends on the duration of a call is uncertain. */
  get hasProbeStatedCallMs(): boolean {
    return this.callMs !== undefined;
  }

  get longestCallMs(): number {
    return this.callMs ?? CALL_MS;
  }

  async end(): Promise<void> {
    try {
      await Promise.all(this.sequences.map((sequence) => sequence.end()));
    } finally {
      this.over.abort();
      const left = this.probe === undefined ? undefined : this.shared.probe?.leave();
      await Promise.resolve(left).finally(() => void this.lock?.then((leave) => leave()));
    }
  }
}
