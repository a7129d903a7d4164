/**
 * An orchestrator of sagas, to start from. Node runs it as a `.mts` file, or in a package of "type": "module".
 *
 *     finality test saga stdio:"node saga.ts"
 *     finality test saga module:./saga.ts            or import createOrchestrator in a test
 *
 * It passes as it is: it writes every call down before it makes it, finds out what became of a call without an answer,
 * undoes by dependency, and goes on after a SIGKILL at any moment. To test an engine of your own, keep the last part, and
 * replace `Saga` at the places marked YOURS. stdin and stdout carry one JSON-RPC message per line; write other output to
 * stderr.
 */
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  realpathSync,
  truncateSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';

interface Step {
  readonly step: string;
  readonly class: string;
  readonly after: readonly string[];
  readonly when?: string;
  readonly provider: { readonly remembers_keys: boolean; readonly forgets_keys_after_ms?: number };
  readonly compensation?: { readonly deadline_ms: number };
  readonly retries: { readonly attempts: number; readonly backoff_ms: number };
}

interface Begun {
  readonly workflow: { readonly deadline_ms: number; readonly steps: readonly Step[] };
  readonly url: string;
  readonly input?: Readonly<Record<string, unknown>> | undefined;
}

interface Ended {
  readonly state: 'success' | 'compensated' | 'escalated';
  readonly open?: readonly string[];
}

interface Entry {
  readonly saga: string;
  readonly entry: 'begun' | 'intent' | 'committed' | 'failed' | 'unknown' | 'compensated' | 'ended';
  readonly at: number;
  readonly step?: string;
  readonly key?: string;
  /** Of the effect. */
  readonly id?: string | undefined;
  readonly begun?: Begun;
  readonly ended?: Ended;
}

// ---- the journal: a file that is only ever added to --------------------------------------------------------------------

class Journal {
  readonly entries: Entry[];
  /** Once it is closed, the sagas that write to it make no further call. */
  isClosed = false;
  private readonly file: number;

  constructor(path: string) {
    const text = existsSync(path) ? readFileSync(path, 'utf8') : '';
    /** A line that a crash has cut off was never acted on. */
    const whole = text.slice(0, text.lastIndexOf('\n') + 1);
    this.entries = whole
      .split('\n')
      .flatMap((line) => (line.startsWith('{') && line.endsWith('}') ? [JSON.parse(line)] : []));
    this.file = openSync(path, 'a');
    if (whole.length < text.length) truncateSync(path, Buffer.byteLength(whole));
  }

  close(): void {
    if (!this.isClosed) closeSync(this.file);
    this.isClosed = true;
  }

  write(saga: string, entry: Omit<Entry, 'saga' | 'at'>): void {
    if (this.isClosed) throw new Error('the journal is closed');
    const line: Entry = { saga, at: Date.now(), ...entry };
    writeSync(this.file, `${JSON.stringify(line)}\n`);
    fsyncSync(this.file);
    this.entries.push(line);
  }

  of(saga: string): readonly Entry[] {
    return this.entries.filter((each) => each.saga === saga);
  }
}

// ---- one saga ----------------------------------------------------------------------------------------------------------

/** Nothing that this program may do settles it. */
class NeedsPerson extends Error {}

interface Answer {
  /** 0: there was none. */
  readonly status: number;
  readonly body: { readonly id?: string; readonly state?: string; readonly final?: boolean; readonly code?: string };
}

/** 429 and 503 mean "not now". Every other failure, such as a 504 or a key in use, leaves the outcome unknown. */
const isRefusal = ({ status, body }: Answer): boolean => status === 409 && body.code !== 'key_in_use';
const hasEffect = (step: Step): boolean => step.class !== 'read-only';

/** The steps that the input takes, each after all that it builds on, also through others. */
function takenSteps({ workflow: { steps }, input = {} }: Begun): readonly Step[] {
  const taken = steps.filter(({ when }) => when === undefined || input[when] === true);
  return taken.map((each) => {
    const found = new Set(each.after);
    for (const name of found)
      for (const before of steps.find(({ step }) => step === name)?.after ?? []) found.add(before);
    return { ...each, after: taken.map(({ step }) => step).filter((step) => found.has(step)) };
  });
}

/** YOURS: a workflow of your engine, if it has one. This one goes by the workflow document. */
class Saga {
  private readonly name: string;
  private readonly begun: Begun;
  private readonly journal: Journal;
  private readonly deadline: number;
  private readonly steps: readonly Step[];
  private retryAfterMs = 0;

  constructor(name: string, begun: Begun, since: number, journal: Journal) {
    this.name = name;
    this.begun = begun;
    this.steps = takenSteps(begun);
    this.journal = journal;
    this.deadline = since + begun.workflow.deadline_ms;
  }

  async run(): Promise<void> {
    this.write({ entry: 'ended', ended: await this.end() });
  }

  private async end(): Promise<Ended> {
    try {
      if (await this.forward()) return { state: 'success' };
      await this.backward();
      return { state: 'compensated' };
    } catch (error) {
      if (!(error instanceof NeedsPerson)) throw error;
      const open = this.steps
        .filter(hasEffect)
        .map(({ step }) => step)
        .filter((step) => ['called', 'done'].includes(this.about(step).is));
      return { state: 'escalated', open };
    }
  }

  private write(entry: Omit<Entry, 'saga' | 'at'>): void {
    this.journal.write(this.name, entry);
  }

  /** What the journal says of a step; `since`: when it was first called. */
  private about(step: string) {
    let is: 'new' | 'called' | 'done' | 'failed' | 'compensated' = 'new';
    let id: string | undefined;
    const entries = this.journal.of(this.name).filter((each) => each.step === step);
    for (const each of entries) {
      if (each.entry === 'intent' && is === 'new') is = 'called';
      else if (each.entry === 'committed') [is, id] = ['done', each.id];
      else if (each.entry === 'failed' || each.entry === 'compensated') is = each.entry;
    }
    return { is, id, since: entries[0]?.at ?? 0 };
  }

  // ---- forward -----------------------------------------------------------------------------------------------------------

  /** Whether every step stands; if not, what has taken effect must be undone. */
  private async forward(): Promise<boolean> {
    for (;;) {
      const states = new Map(this.steps.map(({ step }) => [step, this.about(step).is]));
      if ([...states.values()].some((is) => is === 'failed' || is === 'compensated')) return false;
      const isDone = (step: string) => states.get(step) === 'done';
      const next = this.steps.find(({ step, after }) => !isDone(step) && after.every(isDone));
      if (next === undefined) return this.holdsStand();
      await this.do(next);
    }
  }

  private async do(step: Step): Promise<void> {
    const { step: name, retries } = step;
    const key = `${name}/${this.name}`;
    let isUnknown = hasEffect(step) && this.about(name).is === 'called';
    for (let tries = 0; tries < retries.attempts; tries++) {
      if (isUnknown && (await this.isSettled(step))) return;
      this.mustHaveTime();
      this.write({ entry: 'intent', step: name, key });
      const { status, body } = await this.call('POST', name, key);
      if (status === 200) return this.write({ entry: 'committed', step: name, key, id: body.id });
      if (isRefusal({ status, body })) return this.write({ entry: 'failed', step: name, key });
      if (status !== 429 && status !== 503 && hasEffect(step)) {
        this.write({ entry: 'unknown', step: name, key });
        isUnknown = true;
      }
      await this.pause(retries);
    }
    if (!isUnknown) return this.write({ entry: 'failed', step: name, key });
    for (let reads = 0; reads < 3; reads++, await this.pause(retries)) if (await this.isSettled(step)) return;
    throw new NeedsPerson();
  }

  /** After no answer: false if the call may be repeated. */
  private async isSettled({ step, provider, retries }: Step): Promise<boolean> {
    for (; ; await this.pause(retries)) {
      this.mustHaveTime();
      const { status, body } = await this.call('GET', step);
      if (status === 200 && body.state === 'committed') {
        this.write({ entry: 'committed', step, id: body.id });
        return true;
      }
      if (status === 200 || (status === 404 && body.final === true)) {
        this.write({ entry: 'failed', step });
        return true;
      }
      if (
        (status === 404 || status === 501) &&
        provider.remembers_keys &&
        this.isRemembered(provider, `${step}/${this.name}`)
      )
        return false;
      if (status === 501) throw new NeedsPerson();
    }
  }

  /** A hold may have expired while other steps were done. */
  private async holdsStand(): Promise<boolean> {
    let stand = true;
    for (const hold of this.steps.filter((each) => each.class === 'tentative')) {
      if (!(await this.isReversed(hold))) continue;
      this.write({ entry: 'compensated', step: hold.step });
      stand = false;
    }
    return stand;
  }

  // ---- backward ----------------------------------------------------------------------------------------------------------

  private async backward(): Promise<void> {
    for (;;) {
      const left = this.steps.filter((each) => hasEffect(each) && this.about(each.step).is === 'done');
      const next = left.find(({ step }) => !left.some(({ after }) => after.includes(step)));
      if (next === undefined) return;
      await this.undo(next);
    }
  }

  private async undo(step: Step): Promise<void> {
    const { step: name, compensation, retries } = step;
    const { id, since } = this.about(name);
    const key = `undo ${name}/${this.name}`;
    for (let tries = 0; tries < retries.attempts; tries++) {
      this.mustHaveTime();
      if (compensation === undefined || Date.now() > since + compensation.deadline_ms) throw new NeedsPerson();
      if (!this.isRemembered(step.provider, key)) throw new NeedsPerson();
      this.write({ entry: 'intent', step: name, key });
      const { status, body } = await this.call('POST', `${name}/inverse`, key, { id });
      if (status === 200) return this.confirm(step);
      if (isRefusal({ status, body })) throw new NeedsPerson();
      await this.pause(retries);
    }
    throw new NeedsPerson();
  }

  /** An inverse that was accepted may take effect later, or never. */
  private async confirm(step: Step): Promise<void> {
    while (!(await this.isReversed(step))) await this.pause(step.retries);
    this.write({ entry: 'compensated', step: step.step });
  }

  /** Of a step that has taken effect. A GET that fails says nothing, so it is repeated. */
  private async isReversed({ step, retries }: Step): Promise<boolean> {
    for (; ; await this.pause(retries)) {
      this.mustHaveTime();
      const { status, body } = await this.call('GET', step);
      if (status === 501) throw new NeedsPerson();
      if (status === 200) return body.state === 'reversed';
    }
  }

  // ---- services and time -------------------------------------------------------------------------------------------------

  /** YOURS: the clients of your services. */
  private async call(method: 'GET' | 'POST', path: string, key?: string, body?: object): Promise<Answer> {
    if (this.journal.isClosed) throw new Error('the journal is closed');
    try {
      const response = await fetch(`${this.begun.url}/${path.split('/').map(encodeURIComponent).join('/')}`, {
        method,
        headers: { 'content-type': 'application/json', ...(key === undefined ? {} : { 'idempotency-key': key }) },
        ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      });
      this.retryAfterMs = Number(response.headers.get('retry-after')) * 1000;
      return { status: response.status, body: (await response.json()) as Answer['body'] };
    } catch {
      return { status: 0, body: {} };
    }
  }

  private isRemembered({ forgets_keys_after_ms: ms = Infinity }: Step['provider'], key: string): boolean {
    return Date.now() < (this.journal.of(this.name).find((each) => each.key === key)?.at ?? Date.now()) + ms;
  }

  private pause({ backoff_ms }: Step['retries']): Promise<void> {
    return sleep(Math.max(1, Math.min(Math.max(backoff_ms, this.retryAfterMs), this.deadline + 1 - Date.now())));
  }

  private mustHaveTime(): void {
    if (Date.now() > this.deadline) throw new NeedsPerson();
  }
}

// ---- the orchestrator as a function ------------------------------------------------------------------------------------

/** `dataDir` outlives a crash. `close` stands for the crash where the orchestrator runs in the process of a test. */
export function createOrchestrator({ dataDir }: { readonly dataDir: string }) {
  const journal = new Journal(join(dataDir, 'sagas.ndjson'));
  const endOf = (saga: string): Ended | undefined =>
    journal.of(saga).findLast(({ ended }) => ended !== undefined)?.ended;

  function run(saga: string): void {
    const first = journal.of(saga)[0];
    if (first?.begun === undefined) return;
    new Saga(saga, first.begun, first.at, journal).run().catch((error: unknown) => {
      if (!journal.isClosed) throw error;
    });
  }

  async function handle(method: string, params: unknown): Promise<object> {
    const { saga, workflow, url, input, step } = Object(params) as Begun & Record<'saga' | 'step', string>;
    switch (method) {
      case 'initialize':
        return {
          protocolVersion: '0.2',
          orchestrator: { name: 'typescript-saga', version: '1' },
          capabilities: { journal: true },
        };
      case 'saga.start':
        if (journal.of(saga).length > 0) return {};
        journal.write(saga, { entry: 'begun', begun: { workflow, url, input } });
        run(saga);
        return {};
      case 'saga.result':
        return endOf(saga) ?? { state: 'running' };
      case 'saga.bounced':
        journal.write(saga, { entry: 'ended', ended: { state: 'escalated', open: [step] } });
        return {};
      case 'saga.journal':
        return { entries: journal.of(saga).filter(({ step }) => step !== undefined) };
      default:
        throw Object.assign(new Error(`there is no method ${method}`), { code: -32601 });
    }
  }

  for (const saga of new Set(journal.entries.map((each) => each.saga))) if (endOf(saga) === undefined) run(saga);
  return { handle, close: () => journal.close() };
}

// ---- the wire ------------------------------------------------------------------------------------------------------------

function serveStdio(): void {
  const { handle } = createOrchestrator({ dataDir: process.env.FINALITY_DATA_DIR ?? '.' });
  const answer = (id: unknown, said: object) =>
    process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, ...said })}\n`);
  createInterface({ input: process.stdin }).on('line', (line) => {
    const { id, method, params } = JSON.parse(line);
    handle(method, params).then(
      (result) => answer(id, { result }),
      (error) => answer(id, { error: { code: -32601, message: String(error) } }),
    );
  });
}

/** False if this file was imported, for example by a test. */
const isProgram = (path = process.argv[1] ?? ''): boolean =>
  [path, `${path}.ts`].some((each) => existsSync(each) && pathToFileURL(realpathSync(each)).href === import.meta.url);

if (isProgram()) serveStdio();
