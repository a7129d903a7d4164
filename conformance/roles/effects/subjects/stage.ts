/** What every run has, whatever its subject: a new order, the services, the starts of its programs, and its limits. */

import { randomBytes } from 'node:crypto';
import { afterWaiting, preciseTime, wallTime } from '../../../../io/clock.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import type { Values } from '../../../../io/values.ts';
import type { FaultName, FaultSchedule } from '../../../search/faults.ts';
import { Injector } from '../../../search/injector.ts';
import type { Limit } from '../advice/why-stuck.ts';
import { watchJob } from '../clock/jobs.ts';
import { Time } from '../clock/time.ts';
import type { Database } from '../database/database.ts';
import { Lookups, nearestOf } from '../file/lookups.ts';
import type { Action, Spec } from '../file/spec.ts';
import { type Host, Provider } from '../provider/provider.ts';
import type { Call } from '../provider/request.ts';
import { type Handlers, Program } from '../sandbox/program.ts';
import type { Site } from '../sandbox/site.ts';
import { type Event, type Phase, PROGRAM } from '../verdict/events.ts';
import type { Aside } from '../verdict/lanes.ts';
import type { Deployment } from './deployment.ts';
import { launchOf, type Variables } from './launch.ts';
import { withLeftovers } from './leftovers.ts';
import { scrubbedIn, valueIn } from './names.ts';
import type { Judged, Play } from './play.ts';
import { Polls } from './polls.ts';
import type { Run } from './run.ts';
import { startServices } from './services.ts';
import type { StageOptions } from './stage-options.ts';
import { recordOf, Tracer } from './tracer.ts';

/** Where faults are tried. */
export interface Scope {
  /** Begins the names of its points. */
  readonly name: string;
  /** Calls are still recorded as points, but none gets a fault. */
  readonly isSpared?: boolean;
}

/** Thrown by what waits for a run that has reached a limit. */
export class Halted extends Error {}

/** A program that does something new in so many waits in a row is judged as it is then. */
const MAX_WAITS = 10;
const NOTHING: Judged = { harms: [], warnings: [], ending: '' };

export class Stage implements Host {
  readonly spec: Spec;
  readonly site: Site;
  readonly here: string;
  readonly deployment: Deployment;
  readonly isHurried: boolean;
  readonly beside: string | undefined;
  readonly root: Run | undefined;
  readonly schedule: FaultSchedule;
  readonly action: Action | undefined;
  readonly nonce = randomBytes(5).toString('hex');
  readonly order = `order-${this.nonce}`;
  readonly injector: Injector;
  readonly provider: Provider;
  readonly lookups: Lookups;
  readonly polls: Polls;
  readonly database: Database | undefined;
  /** Undefined without a clock. */
  readonly time: Time | undefined;
  readonly commandMs: Record<string, number> = {};
  readonly tracer: Tracer | undefined;
  readonly asides: Aside[] = [];
  private readonly log: Event[] = [];
  private readonly state: {
    play?: Play;
    /** Null while no fault is tried. */
    scope: Scope | null;
    life: number;
    phase?: Phase | undefined;
    limit?: Limit;
    problem?: CouldNotRun;
  } = { scope: null, life: 0 };
  private readonly over = new AbortController();
  private readonly halted: Promise<never>;
  private unwatch: (() => void) | undefined;
  /** When the last fault was over. */
  private calmSince = Number.NEGATIVE_INFINITY;

  constructor(options: StageOptions) {
    const { spec, deployment, here, schedule, root, watcher, action, beside, isHurried = false } = options;
    const { site } = deployment;
    this.spec = spec;
    this.site = site;
    this.here = here;
    this.root = root;
    this.schedule = schedule;
    this.action = action;
    this.isHurried = isHurried;
    this.beside = beside;
    this.deployment = deployment;
    this.database = deployment.database;
    if (deployment.victim !== undefined) this.state.life = 1;
    this.injector = new Injector(schedule);
    this.lookups = new Lookups(spec);
    this.polls = new Polls(options.pollingTransactions ?? root?.pollingTransactions ?? [], {
      isIdle: () => this.phase === 'background',
      isClockJumping: () => this.time?.isPassing === true,
    });
    this.provider = new Provider(this);
    this.time = deployment.followers && new Time(this, deployment.followers, options.grain ?? 'coarse');
    const record = recordOf(spec, options.traced ?? null);
    this.tracer = record && new Tracer(this, record, () => this.state.play?.sight?.(record));
    this.halted = new Promise((_, reject) => this.signal.addEventListener('abort', () => reject(new Halted())));
    this.halted.catch(() => {});
    site.visitor = {
      request: (service, raw, response) => {
        watcher?.request(service, raw, this.order);
        deployment.notice(raw);
        deployment.credentials.addCall(raw, spec.services.find(({ name }) => name === service)?.key);
        this.provider.receive(service, raw, response);
      },
      unknownHost: (name) => {
        watcher?.unknownHost(name);
        const hosts = spec.services.flatMap(({ host }) => host ?? []);
        const why = `the program tried to reach ${name}, which the file does not name${nearestOf(name, hosts)}: add a service with this "host"`;
        this.refuse(new CouldNotRun('adapter', why));
      },
      refused: (why) => this.refuse(new CouldNotRun('target', why)),
    };
  }

  get signal(): AbortSignal {
    return this.over.signal;
  }

  get events(): readonly Event[] {
    return this.log;
  }

  /** Counts the starts of the program under test. */
  get life(): number {
    return this.state.life;
  }

  get phase(): Phase | undefined {
    return this.state.phase;
  }

  /** The latest start of the program under test, which kills hit. */
  get victim(): Program | undefined {
    return this.deployment.victim;
  }

  /** The limit that the program has run into. */
  get limit(): Limit | undefined {
    return this.state.limit;
  }

  /** Why the run cannot be judged. */
  get problem(): CouldNotRun | undefined {
    return this.state.problem;
  }

  get isTrying(): boolean {
    return this.state.scope !== null;
  }

  get isFaultless(): boolean {
    return this.root === undefined;
  }

  readonly values: Values = (name) => valueIn(this, name);
  readonly scrubbed = (text: string): string => scrubbedIn(this, text);
  /** What the program's clock shows, in ms since 1970. */
  readonly now = (): number => wallTime() + this.deployment.offset;

  async play(play: Play): Promise<Judged> {
    this.state.play = play;
    try {
      for (const store of this.deployment.stores) await this.until(store.open(this));
      await startServices(this);
      if (this.spec.setup !== undefined && this.life === 0) await this.helper('setup', this.spec.setup);
      return await withLeftovers(this, await play.played());
    } catch (error) {
      if (error instanceof CouldNotRun) this.refuse(error);
      else if (!(error instanceof Halted)) throw error;
      return NOTHING;
    }
  }

  subjectOf(call: Call): string | undefined {
    return this.state.play?.subjectOf(call);
  }

  /** Faults are tried only during work that has a scope. */
  async under<T>(scope: Scope | null, work: () => Promise<T>): Promise<T> {
    const outer = this.state.scope;
    this.state.scope = scope;
    try {
      return await work();
    } finally {
      this.state.scope = outer;
    }
  }

  faultAt<Name extends FaultName>(call: string, faults: readonly Name[]): Name | undefined {
    const { scope } = this.state;
    if (this.time?.spares(call)) return undefined;
    return scope === null ? undefined : this.injector.at(`${scope.name}${call}`, scope.isSpared ? [] : faults);
  }

  /** The program makes the call of this point by itself, again and again, so no run can be told to strike a certain one. */
  isPolled(point: string): boolean {
    return this.polls.polledCalls.some((call) => `/${point} and `.includes(`/${call} and `));
  }

  /** Awaited before a call of the program is carried out. A play may hold it there while another request runs. */
  meet(call: string, label: string, isGone?: () => boolean): Promise<void> {
    const rival = () => this.state.play?.meet?.(call, label, isGone);
    const meeting = () => this.tracer?.holding(rival) ?? rival();
    return this.time?.keeper.holding(meeting) ?? meeting() ?? Promise.resolve();
  }

  /** Waits for the program. Under a clock, it need not sleep meanwhile. */
  hurrying<T>(work: Promise<T>): Promise<T> {
    return this.time?.keeper.hurrying(work, this.time.length) ?? work;
  }

  /** Notes how long work lasts that has just begun, and is no request under test. */
  aside<T>(kind: Aside['kind'], work: Promise<T>): Promise<T> {
    const aside = { kind, from: preciseTime(), to: Infinity };
    this.asides.push(aside);
    return work.finally(() => Object.assign(aside, { to: preciseTime() }));
  }

  async inBackground(work: () => Promise<void>): Promise<void> {
    const { phase } = this;
    this.state.phase ??= 'background';
    await work();
    this.state.phase = phase;
  }

  /** Starts the program under test, or starts it again. */
  startLife(command: string, own: Variables = {}, linger?: Handlers['linger']): Program {
    if (this.state.life++ > 0) this.note('restart', 'is started again');
    this.provider.endOutages();
    this.deployment.victim = this.start(command, own, this.values, linger);
    const { server, worker } = this.spec;
    if (server ?? worker) this.deployment.lasting.set(this.deployment.victim, server ? 'server' : 'worker');
    return this.deployment.victim;
  }

  /** Starts a command that no kill hits. */
  start(command: string, own: Variables, values: Values, linger?: Handlers['linger']): Program {
    if (this.signal.aborted) throw new Halted();
    const { deployment } = this;
    const flooded = () => {
      deployment.isMixed = true;
      this.halt(new CouldNotRun('target', 'the program printed more than 64 MiB, and was ended'));
    };
    const program = new Program(launchOf(this, command, own, values), { flooded, linger });
    deployment.programs.push(program);
    deployment.followers?.add(program.process.child.pid);
    return program;
  }

  /** Runs a command of the file that is not under test, and returns what it prints. */
  async helper(name: string, command: string, values = this.values, patience = 1): Promise<string> {
    this.watch(`"${name}"`, false, patience);
    const program = this.start(command, {}, values);
    program.process.child.stdin?.end();
    const { code, text } = await this.until(program.exited);
    if (code !== 0) throw new CouldNotRun('adapter', `"${name}" ${text}: ${program.said}`);
    return program.process.output.stdout;
  }

  /**
   * Starts the time limit anew. It counts from the end of the last fault, since a program may wait out an outage. After a
   * fault, a program under test that reaches it hangs; anything else is not judged. `patience` multiplies the limit.
   */
  watch(what: string, isUnderTest = true, patience = 1): void {
    const runMs = this.spec.limits.runMs * patience;
    const why = `${what} was ended after ${runMs} ms: it hangs, or needs a higher "limits": { "runMs": … }`;
    const expire = () => {
      const left = this.calmSince + runMs - preciseTime();
      if (left > 0) this.unwatch = afterWaiting(left, expire);
      else if (!isUnderTest || this.injector.struck.length === 0) this.halt(new CouldNotRun('target', why));
      else this.endAt({ kind: 'time', what });
    };
    this.unwatch?.();
    this.unwatch = afterWaiting(runMs, expire);
  }

  disturbed(ms: number): void {
    this.calmSince = Math.max(this.calmSince, preciseTime() + ms);
  }

  /**
   * Waits until the program has done nothing new for `settleMs`. A call that it has made before in this wait, and that
   * changes nothing, is not new: a program that polls is quiet too. Under a clock, the first wait lasts at `least` so long.
   */
  async quiet(least = 0): Promise<void> {
    const { phase } = this;
    const seen = new Set<string>();
    const isNew = (event: Event) =>
      event.type !== 'call' ||
      event.changes.length > 0 ||
      event.fault !== null ||
      seen.size < seen.add(`${event.to} ${event.label}`).size;
    this.state.phase ??= 'background';
    for (let waits = 0; waits < MAX_WAITS; waits++) {
      const from = this.events.length;
      this.unwatch?.();
      const { settleMs } = this.spec.limits;
      await (this.time?.keeper.wait(Math.max(settleMs, waits === 0 ? least : 0)) ?? this.pause(settleMs));
      this.watch('a call to a service', false);
      await this.until(this.provider.idle());
      if (this.signal.aborted) throw new Halted();
      if (this.events.slice(from).filter(isNew).length === 0) break;
    }
    this.state.phase = phase;
  }

  until<T>(work: Promise<T>): Promise<T> {
    return Promise.race([work, this.halted]);
  }

  pause(ms: number): Promise<void> {
    let cancel: (() => void) | undefined;
    const passed = new Promise<void>((done) => {
      cancel = afterWaiting(ms, done);
    });
    return this.until(passed).catch(cancel);
  }

  async kill(): Promise<void> {
    const { victim } = this;
    if (victim !== undefined && !victim.isKilled && victim.exit === undefined) this.note('crash', 'is killed');
    const { worker, commands } = this.deployment;
    await Promise.all([victim, worker, ...commands].map((program) => program?.kill()));
  }

  record(event: Event): void {
    event.at = preciseTime();
    this.log.push(event);
  }

  note(kind: 'crash' | 'restart' | 'other', text: string, party = PROGRAM): void {
    this.record({ type: 'note', kind, party, text });
  }

  refuse(error: CouldNotRun): void {
    if (!this.signal.aborted) this.state.problem ??= error;
  }

  flooded(): void {
    this.endAt({ kind: 'calls' });
  }

  private endAt(limit: Limit): void {
    if (this.signal.aborted) return;
    this.state.limit = limit;
    if (limit.kind === 'time') this.note('other', `is not through after ${this.spec.limits.runMs} ms, and is ended`);
    this.halt();
  }

  halt(error?: CouldNotRun): void {
    if (error !== undefined) this.refuse(error);
    this.over.abort();
  }

  /** Lets everything that is on its way arrive. */
  async settle(): Promise<void> {
    await this.until(this.provider.idle());
    await this.until(this.provider.deliverLate());
  }

  /** Runs the command that repairs, if the file has one. A server or a worker may finish the repair after it. */
  async recover(): Promise<void> {
    if (this.spec.recover === undefined) return;
    this.provider.endOutages();
    await this.tracer?.step();
    this.note('other', 'runs its "recover" command');
    this.state.phase = 'recover';
    const ended = watchJob(this, this.spec.recover);
    await this.aside('recover', this.hurrying(this.helper('recover', this.spec.recover)));
    await this.tracer?.step();
    if (this.victim?.exit === undefined) await this.quiet();
    ended();
    await this.settle();
  }

  end(): void {
    this.unwatch?.();
    this.halt();
    this.state.phase = undefined;
    this.deployment.leave(this.nonce);
  }
}
