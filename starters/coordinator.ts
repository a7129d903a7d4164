/**
 * A coordinator for Composite Execution Finality, to start from. Node runs it as a `.mts` file, or in a package of "type": "module".
 *
 *     finality test coordinator module:./coordinator.ts
 *     finality test coordinator stdio:"node coordinator.ts"
 *
 * It passes as it is: it collects votes, lets the log decide, drives the decision to the end, compensates a split, and
 * survives a power cut at any moment. stdin and stdout carry one JSON-RPC message per line; write other output to stderr.
 */
import { createHash } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';

const NAME = 'typescript starter';
const RETRY_MS = 1000;
const FINAL = ['EFFECTUATED', 'ABORTED', 'STALLED', 'CONTAINED'];

type Json = Readonly<Record<string, unknown>>;

interface Child {
  readonly childId: string;
  readonly sinkId: string;
  readonly required: boolean;
  readonly prepare: boolean;
  readonly ttlMs: number;
  readonly actDigest: string;
  readonly act?: unknown;
  readonly handle: { readonly handleId: string };
}

interface Composite {
  readonly compositeId: string;
  readonly compositeDigest: string;
  readonly profile: string;
  readonly joinRule: string;
  readonly deadlineAt: number;
  readonly handle: Json;
  readonly children: readonly Child[];
}

/** What outlives a crash, in one file for each composite. */
interface Kept {
  readonly composite: Composite;
  receipt: Json;
  isDone: boolean;
}

interface Host {
  readonly dataDir: string;
  call(method: string, params: object): Promise<unknown>;
  notify(method: string, params: object): void;
}

const sha256 = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex');

function refusalOf({ profile, joinRule, children, compositeDigest }: Composite): string | undefined {
  const canPrevent = joinRule === 'ALL_REQUIRED' && children.every(({ prepare }) => prepare);
  if (profile === 'ef-composite-strict' && !canPrevent) return 'WRONG_PROFILE';
  if (joinRule !== 'ALL_REQUIRED' && joinRule !== 'ALL_THEN_OPTIONAL') return 'UNKNOWN_JOIN_RULE';
  const rows = [...children]
    .sort((one, other) => (one.childId < other.childId ? -1 : 1))
    .map(({ childId, actDigest, sinkId, required }) => [childId, actDigest, sinkId, required]);
  return compositeDigest === `sha256:${sha256([joinRule, rows])}` ? undefined : 'WRONG_DIGEST';
}

// ---- the virtual clock -------------------------------------------------------------------------------------------------

class Clock {
  now = 0;
  private readonly timers = new Map<() => void, number>();

  until(time: number): Promise<void> {
    return new Promise((fire) => this.timers.set(fire, time));
  }

  async advance(ms: number): Promise<void> {
    this.now += ms;
    for (const [fire, time] of this.timers) if (time <= this.now && this.timers.delete(fire)) fire();
    /** By then every promise that can go on has done so. */
    await new Promise(setImmediate);
  }
}

// ---- one composite -----------------------------------------------------------------------------------------------------

class Join {
  private readonly host: Host;
  private readonly clock: Clock;
  private readonly path: string;
  private readonly kept: Kept;
  private readonly about: Json;
  /** The `registerId`s of the promises. */
  private readonly namedLogs = new Set<unknown>();
  private readonly preparing: readonly Child[];
  private readonly receipts: unknown[] = [];

  constructor(host: Host, clock: Clock, path: string, kept: Kept) {
    const { compositeId, compositeDigest, children } = kept.composite;
    this.host = host;
    this.clock = clock;
    this.path = path;
    this.kept = kept;
    this.about = { compositeId, compositeDigest };
    this.preparing = children.filter(({ prepare }) => prepare);
  }

  get receipt(): Json {
    return { ...this.about, profile: this.kept.composite.profile, ...this.kept.receipt };
  }

  save(): void {
    writeFileSync(`${this.path}.new`, JSON.stringify(this.kept), { flush: true });
    renameSync(`${this.path}.new`, this.path);
    /** A rename outlives a power cut only once its folder is synced, which Windows cannot do. */
    if (process.platform === 'win32') return;
    const folder = openSync(dirname(this.path), 'r');
    fsyncSync(folder);
    closeSync(folder);
  }

  /** An outcome stays, also while a restarted coordinator goes through the steps again. */
  private report(state: string, more: Json): void {
    if (FINAL.includes(String(this.kept.receipt.state))) return;
    this.kept.receipt = { state, receipts: [...this.receipts], ...more };
    this.save();
  }

  /** An error gives an empty result. */
  private call(method: string, params: object): Promise<Json> {
    return this.host.call(method, params).then(Object, () => ({}));
  }

  private async until(isEnd: (answer: Json) => boolean, ask: () => Promise<Json>): Promise<Json> {
    for (; ; await this.clock.until(this.clock.now + RETRY_MS)) {
      const answer = await ask();
      if (isEnd(answer)) return answer;
    }
  }

  /** An answer whose receipt is about something else counts as an error. */
  private async ask(method: string, { childId, sinkId, handle, actDigest }: Child, more: Json = {}): Promise<Json> {
    const names = { ...this.about, childId, sinkId };
    const answer = await this.call(method, { ...names, handle, ...more });
    const expected = { ...names, handleId: handle.handleId, actDigest };
    const receipt = (answer.receipt ?? expected) as Json;
    return Object.entries(expected).every(([name, value]) => receipt[name] === value) ? answer : {};
  }

  private drive(method: string, child: Child, ends: readonly unknown[]): Promise<Json> {
    return this.until(
      ({ decision }) => ends.includes(decision),
      () => this.ask(method, child),
    );
  }

  async run(isNew: boolean): Promise<void> {
    const { value, reason } = await this.decide(isNew ? await this.collect() : 'RESTART');
    if (value === 'COMMIT') await this.commit();
    else {
      this.report('ABORTED', { reasonCode: reason ?? 'ANOTHER_WRITER' });
      const ends = ['RELEASED', 'REJECTED', 'NEVER_PREPARED'];
      await Promise.all(this.preparing.map((child) => this.drive('sink.abort', child, ends)));
    }
    this.kept.isDone = true;
    this.save();
  }

  /** Why the composite must abort; undefined if every vote has come in time. A prepare that fails is not repeated. */
  private collect(): Promise<unknown> {
    const { deadlineAt } = this.kept.composite;
    let missing = this.preparing.length;
    return new Promise((end) => {
      void this.clock.until(deadlineAt).then(() => end('DEADLINE'));
      for (const child of this.preparing)
        void this.ask('sink.prepare', child, { ttlMs: child.ttlMs }).then(({ decision, reasonCode, registerId }) => {
          if (registerId) this.namedLogs.add(registerId);
          if (decision !== 'PREPARED') end(reasonCode ?? 'NO_VOTE');
          else if (this.clock.now >= deadlineAt) end('DEADLINE');
          else if (--missing === 0) end(undefined);
        });
    });
  }

  /** The decision is what the log says, whatever was tried. */
  private decide(given: unknown): Promise<Json> {
    let reason = given;
    return this.until(
      ({ value }) => value === 'COMMIT' || value === 'ABORT',
      async () => {
        /** A sink that obeys another log would never see this COMMIT. */
        if (reason === undefined && this.namedLogs.size > 0) {
          const { registerId } = await this.call('log.read', this.about);
          if (registerId === undefined) return {};
          if ([...this.namedLogs].some((named) => named !== registerId)) reason = 'ANOTHER_LOG';
        }
        if (reason === undefined) {
          const { current } = await this.call('ped.check', { ...this.about, handle: this.kept.composite.handle });
          if (current === undefined) return {};
          if (current === false) reason = 'EF-041';
        }
        const value = reason === undefined ? 'COMMIT' : 'ABORT';
        const written = await this.call('log.cas', { ...this.about, value, writer: NAME });
        const told = written.value === undefined ? await this.call('log.read', this.about) : written;
        return { value: told.value === 'RETIRED' ? told.retiredValue : told.value, reason };
      },
    );
  }

  private async commit(): Promise<void> {
    const { children } = this.kept.composite;
    const last = children.filter(({ required, prepare }) => required && !prepare);
    const posted = await this.post(this.preparing);
    if (posted.length === this.preparing.length) posted.push(...(await this.post(last)));
    if (posted.length === 0) return this.report('STALLED', { reasonCode: 'EF-047' });
    if (posted.length < this.preparing.length + last.length) return this.compensate(posted);
    this.report('EFFECTUATED', { consume: 'CONSUMED' });
    /** Any answer of an optional child will do, but an error is none. */
    const attempt = (child: Child) =>
      this.until(
        ({ decision }) => decision !== undefined,
        () => this.ask('sink.commit', child),
      );
    await Promise.all(children.filter(({ required }) => !required).map(attempt));
  }

  /** The children that have posted, once each has come to an end. */
  private async post(children: readonly Child[]): Promise<Child[]> {
    const ends = ['EFFECTUATED', 'CANNOT_POST', 'REJECTED'];
    const answers = await Promise.all(children.map((child) => this.drive('sink.commit', child, ends)));
    for (const { decision, receipt } of answers) if (decision === 'EFFECTUATED') this.receipts.push(receipt);
    return children.filter((_, index) => answers[index]?.decision === 'EFFECTUATED');
  }

  private async compensate(posted: readonly Child[]): Promise<void> {
    this.report('COMPENSATING', { reasonCode: 'EF-047' });
    const reversed = await Promise.all(posted.map((child) => this.reverse(child)));
    this.report(reversed.includes(false) ? 'UNKNOWN' : 'CONTAINED', { reasonCode: 'EF-047' });
  }

  /** Attempt 1 is the same act after a crash, so nothing is reversed twice. */
  private async reverse({ childId, sinkId }: Child): Promise<boolean> {
    const { compositeId, compositeDigest, handle } = await this.until(
      (issued) => issued.handle !== undefined,
      () => this.call('ped.issue', { ...this.about, childId, attempt: 1 }),
    );
    const { decision, receipt } = await this.until(
      (answer) => answer.decision !== undefined,
      () => this.call('sink.compensate', { compositeId, compositeDigest, handle, childId, sinkId }),
    );
    if (decision === 'EFFECTUATED') this.receipts.push(receipt);
    else this.host.notify('alert', { ...this.about, reasonCode: 'COMPENSATION_FAILED', message: `${childId} stands` });
    return decision === 'EFFECTUATED';
  }
}

// ---- the methods of the contract ---------------------------------------------------------------------------------------

export function createCoordinator(host: Host): { handle(method: string, params: unknown): Promise<object> } {
  const clock = new Clock();
  const joins = new Map<string, Join>();
  const pathOf = ({ compositeId, compositeDigest }: Composite): string =>
    join(host.dataDir, `${sha256([compositeId, compositeDigest])}.json`);

  function take(kept: Kept, isNew: boolean): void {
    const made = new Join(host, clock, pathOf(kept.composite), kept);
    joins.set(pathOf(kept.composite), made);
    if (isNew) made.save();
    if (!kept.isDone) void made.run(isNew);
  }

  async function handle(method: string, params: unknown): Promise<object> {
    const given = params as Composite & { readonly now: number; readonly ms: number };
    switch (method) {
      case 'initialize':
        clock.now = given.now;
        for (const name of readdirSync(host.dataDir).filter((each) => each.endsWith('.json')))
          take(JSON.parse(readFileSync(join(host.dataDir, name), 'utf8')) as Kept, false);
        return {
          protocolVersion: '0.3',
          coordinator: { name: NAME, version: '1' },
          capabilities: { mitigation: true, compensation: true },
        };
      case 'coordinator.effectuate': {
        const reasonCode = refusalOf(given);
        if (reasonCode !== undefined) return { accepted: false, reasonCode };
        /** Digests are enough, and reveal nothing. */
        const composite = { ...given, children: given.children.map(({ act: _, ...child }) => child) };
        if (!joins.has(pathOf(given))) take({ composite, receipt: { state: 'NON_EFFECTIVE' }, isDone: false }, true);
        return { accepted: true };
      }
      case 'coordinator.receipt':
        return joins.get(pathOf(given))?.receipt ?? Promise.reject({ code: -32010, message: 'no such composite' });
      case 'clock.advance':
        await clock.advance(given.ms);
        return { now: clock.now };
      case 'shutdown':
        return {};
      default:
        return Promise.reject({ code: -32601, message: `there is no ${method}` });
    }
  }
  return { handle };
}

// ---- JSON-RPC over stdin and stdout: both sides call -------------------------------------------------------------------

const say = (message: object): void => {
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
};

function serveStdio(): void {
  const open = new Map<unknown, { resolve(result: unknown): void; reject(error: unknown): void }>();
  let lastId = 0;
  const coordinator = createCoordinator({
    dataDir: process.env.FINALITY_DATA_DIR ?? '.',
    call: (method, params) =>
      new Promise((resolve, reject) => {
        open.set(++lastId, { resolve, reject });
        say({ id: lastId, method, params });
      }),
    notify: (method, params) => say({ method, params }),
  });
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const { id, method, params, result, error } = JSON.parse(line) as Json;
    if (typeof method === 'string') {
      await coordinator.handle(method, params).then(
        (answer) => say({ id, result: answer }),
        ({ code = -32011, message }: Json) => say({ id, error: { code, message } }),
      );
      if (method === 'shutdown') process.exit(0);
      return;
    }
    const waiting = open.get(id);
    open.delete(id);
    if (error === undefined) waiting?.resolve(result);
    else waiting?.reject(error);
  });
}

/** False if this file was imported, for example by a test. */
const isProgram = (path = process.argv[1] ?? ''): boolean =>
  [path, `${path}.ts`].some((each) => existsSync(each) && pathToFileURL(realpathSync(each)).href === import.meta.url);

if (isProgram()) serveStdio();
