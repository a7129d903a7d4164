// A durable saga orchestrator, written from the orchestrator contract 0.1 alone.
// Usage: node orchestrator.mjs VARIANT      (expected.json describes the variants)
// Every departure from `plain` is marked by fault(...) or design(...).
// The contract has no virtual clock for orchestrators, so all times are the machine's.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const FAULTS = [
  'downtime-not-counted', 'second-start-extends-deadline', 'window-from-last-try', 'window-checked-once',
  'busy-clears-doubt', 'acceptance-not-stored', 'owner-retry-new-key', 'decision-keeps-deadline',
  'open-omits-unproved', 'resumes-one-saga', 'shared-try-budget', 'lost-inverses-not-counted',
  'journal-compacted', 'expiry-check-fails-open', 'restart-skips-proof', 'inverse-without-pause',
];
const DESIGNS = ['plain', 'side-by-side', 'repeat-before-asking', 'odd-wire', 'insistent-inverse'];
const variant = process.argv[2] ?? 'plain';
if (![...FAULTS, ...DESIGNS].includes(variant)) {
  console.error(`unknown variant: ${variant}`);
  process.exit(2);
}
const fault = (name) => variant === name;
const design = (name) => variant === name;

const POLL_MS = 100;
const UNCLEAR_ANSWERS = 30; // so many about one step, and a person takes over
const sagas = new Map();
const runs = new Map();
let dataDir;

// ---- Storage: one file per saga, replaced atomically ----

const digest = (...parts) => createHash('sha256').update(JSON.stringify(parts)).digest('hex');

function flush(file) {
  const fd = fs.openSync(file, 'r');
  fs.fsyncSync(fd);
  fs.closeSync(fd);
}

function save(saga) {
  const file = path.join(dataDir, `${digest(saga.id)}.saga`);
  const stored = { ...saga, savedAt: Date.now() };
  if (fault('acceptance-not-stored')) stored.mayStay = [];
  fs.writeFileSync(`${file}.new`, JSON.stringify(stored));
  flush(`${file}.new`);
  fs.renameSync(`${file}.new`, file);
  flush(dataDir);
}

function recover() {
  for (const name of fs.readdirSync(dataDir).filter((file) => file.endsWith('.saga'))) {
    const saga = JSON.parse(fs.readFileSync(path.join(dataDir, name), 'utf8'));
    sagas.set(saga.id, saga);
    if (fault('journal-compacted')) saga.journal = saga.journal.filter(({ entry }) => entry !== 'unknown');
    if (saga.result) continue;
    if (fault('downtime-not-counted')) saga.since += Date.now() - saga.savedAt;
    if (fault('restart-skips-proof')) {
      for (const step of saga.steps) if (step.inverse === 'accepted') step.state = 'reversed';
    }
    if (fault('resumes-one-saga') && runs.size > 0) continue;
    launch(saga);
  }
}

// ---- Steps ----
// state:   new | unknown | committed | failed | reversed
// inverse: new | unknown | accepted | refused

function plan(workflow) {
  const ordered = new Map();
  const visit = (name) => {
    if (ordered.has(name)) return;
    const step = workflow.steps.find((candidate) => candidate.step === name);
    step.after?.forEach(visit);
    ordered.set(name, { after: [], retries: { attempts: 3, backoff_ms: 50 }, ...step, state: 'new', inverse: 'new' });
  };
  workflow.steps.forEach(({ step }) => visit(step));
  return [...ordered.values()];
}

const mayStand = (step) => step.class !== 'read-only' && ['unknown', 'committed'].includes(step.state);
const isLost = (step) => ['failed', 'reversed'].includes(step.state);
const canAsk = (step) => step.provider.status !== 'none';
const inWindow = (step) => Date.now() < step.sentAt + (step.compensation.deadline_ms ?? Infinity);

/** One HTTP call. Status 0 means that there was no usable answer. */
function request(url, options, body) {
  return new Promise((resolve) => {
    const lost = () => resolve({ status: 0, body: {} });
    const outgoing = http.request(url, { ...options, agent: false }, async (response) => {
      try {
        let text = '';
        for await (const chunk of response.setEncoding('utf8')) text += chunk;
        resolve({ status: response.statusCode, body: JSON.parse(text || '{}') });
      } catch {
        lost();
      }
    });
    outgoing.on('error', lost);
    if (body && design('odd-wire')) {
      outgoing.write(JSON.stringify(body, null, 2));
      outgoing.end();
    } else outgoing.end(body && JSON.stringify(body));
  });
}

// ---- A run: from a start, a restart or a decision to a result ----

function launch(saga) {
  const run = new Run(saga);
  runs.set(saga.id, run);
  run.watchDeadline();
  run.drive().catch((error) => {
    if (error.name !== 'AbortError') throw error;
  });
}

class Run {
  constructor(saga) {
    this.saga = saga;
    this.stop = new AbortController();
    this.forwardTries = new Map();
    this.finished = new Promise((resolve) => (this.announce = resolve));
  }

  watchDeadline() {
    const left = this.saga.since + (this.saga.deadlineMs ?? Infinity) - Date.now();
    if (left <= 0) this.finish('escalated');
    else this.timer = setTimeout(() => this.watchDeadline(), Math.min(left, 60_000));
  }

  finish(state) {
    if (this.stop.signal.aborted) return;
    this.stop.abort();
    clearTimeout(this.timer);
    let open = this.saga.steps.filter(mayStand);
    if (fault('open-omits-unproved')) open = open.filter((step) => step.inverse !== 'accepted');
    this.saga.result = state === 'escalated' ? { state, open: open.map(({ step }) => step) } : { state };
    save(this.saga);
    this.announce(this.saga.result);
  }

  key(step, direction) {
    const round = fault('owner-retry-new-key') && direction === 'undo' ? this.saga.ownerRetries : 0;
    const hash = digest(this.saga.id, step.step, direction, round);
    return design('odd-wire') ? hash.padStart(255, 'k="a, b";\\%/{}~') : `${direction}-${hash.slice(0, 32)}`;
  }

  /** Changes a step and writes the journal entry in one durable write. */
  note(step, direction, entry, changes) {
    this.stop.signal.throwIfAborted();
    Object.assign(step, changes);
    this.saga.journal.push({ entry, step: step.step, key: this.key(step, direction) });
    save(this.saga);
  }

  pause(ms) {
    return sleep(ms, undefined, { signal: this.stop.signal });
  }

  async call(step, suffix, options, body) {
    const { signal } = this.stop;
    signal.throwIfAborted();
    const url = `${this.saga.url}/${encodeURIComponent(step.step)}${suffix}`;
    const answer = await request(url, { ...options, signal }, body);
    signal.throwIfAborted();
    return answer;
  }

  post(step, direction) {
    const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': this.key(step, direction) };
    if (direction === 'undo') return this.call(step, '/inverse', { method: 'POST', headers }, { id: step.id });
    return this.call(step, '', { method: 'POST', headers }, design('odd-wire') ? undefined : {});
  }

  /** Reads a step at its service and records what is new. Says whether the answer was clear. */
  async read(step) {
    if (!canAsk(step)) return false;
    const { status, body } = await this.call(step, '', { method: 'GET' });
    if (status === 200 && body.state === 'committed') {
      if (step.state !== 'committed') this.note(step, 'do', 'committed', { state: 'committed', id: body.id });
    } else if (status === 200 && body.state === 'reversed') {
      if (step.inverse === 'new') this.note(step, 'do', 'failed', { state: 'reversed' });
      else this.note(step, 'undo', 'compensated', { state: 'reversed' });
    } else if (status === 404 && body.final) this.note(step, 'do', 'failed', { state: 'failed' });
    else return false;
    return true;
  }

  async readUntilClear(step) {
    for (let asked = 0; canAsk(step) && asked < UNCLEAR_ANSWERS; asked++) {
      if (await this.read(step)) return true;
      await this.pause(POLL_MS);
    }
    return false;
  }

  async drive() {
    const { saga } = this;
    if (saga.result) return;
    if (!saga.undoing) {
      await this.goForward();
      if (saga.steps.every((step) => step.state === 'committed')) {
        for (const step of saga.steps.filter((each) => each.class === 'tentative')) {
          if (fault('expiry-check-fails-open')) await this.read(step);
          else if (!(await this.readUntilClear(step))) return this.finish('escalated');
        }
        if (!saga.steps.some(isLost)) return this.finish('success');
      }
      if (!saga.steps.some(isLost)) return this.finish('escalated');
      saga.undoing = true;
      save(saga);
    }
    this.finish(await this.goBack());
  }

  async goForward() {
    const { steps } = this.saga;
    const done = (name) => steps.find(({ step }) => step === name).state === 'committed';
    while (!steps.some(isLost)) {
      const ready = steps.filter((step) => !done(step.step) && step.after.every(done));
      const wave = design('side-by-side') ? ready.reverse() : ready.slice(0, 1);
      await Promise.all(wave.map((step) => this.perform(step)));
      if (wave.length === 0 || wave.some((step) => step.state === 'unknown')) return;
    }
  }

  /** Brings a step to a known outcome, or leaves it unknown if that is impossible. */
  async perform(step) {
    for (let tries = 0; tries < step.retries.attempts; tries++) {
      if (tries > 0) await this.pause(step.retries.backoff_ms);
      const doubt = step.state === 'unknown';
      if (doubt && !step.provider.remembers_keys) break;
      if (doubt && !design('repeat-before-asking') && (await this.read(step))) return;

      const sentAt = doubt && !fault('window-from-last-try') ? step.sentAt : Date.now();
      this.note(step, 'do', 'intent', { state: 'unknown', sentAt });
      this.forwardTries.set(step, tries + 1);
      const { status, body } = await this.post(step, 'do');
      if (status === 200) return this.note(step, 'do', 'committed', { state: 'committed', id: body.id });
      if (status === 409) {
        if (doubt && (await this.read(step))) return;
        return this.note(step, 'do', 'failed', { state: 'failed' });
      }
      if (status === 503 && (!doubt || fault('busy-clears-doubt'))) this.note(step, 'do', 'failed', { state: 'new' });
      else this.note(step, 'do', 'unknown');
    }
    if (step.state === 'unknown') await this.readUntilClear(step);
    else {
      step.state = 'failed';
      save(this.saga);
    }
  }

  async goBack() {
    const { steps, mayStay } = this.saga;
    const left = () => steps.filter((step) => mayStand(step) && !mayStay.includes(step.step));
    for (const step of left().filter(({ state }) => state === 'unknown')) {
      if (!this.forwardTries.has(step)) await this.perform(step);
      if (step.state === 'unknown') return 'escalated';
    }
    for (const step of left().reverse()) {
      await this.undo(step);
      if (mayStand(step)) return 'escalated';
    }
    return steps.some(mayStand) ? 'partially_resolved' : 'compensated';
  }

  async undo(step) {
    if (step.class === 'tentative') await this.read(step);
    if (!mayStand(step) || !step.compensation) return;
    await this.sendInverse(step);
    // An accepted inverse is awaited up to the deadline, one that may never have arrived only for a while.
    const limit = { accepted: Infinity, unknown: UNCLEAR_ANSWERS }[step.inverse] ?? 0;
    for (let asked = 0; canAsk(step) && mayStand(step) && asked < limit; asked++) {
      if (asked > 0) await this.pause(POLL_MS);
      await this.read(step);
    }
  }

  async sendInverse(step) {
    let budget = step.retries.attempts;
    if (fault('shared-try-budget')) budget -= (this.forwardTries.get(step) ?? 1) - 1;
    for (let tries = 0; tries < budget; tries++) {
      const before = step.inverse;
      if (before === 'refused' || (before === 'accepted' && !design('insistent-inverse'))) return;
      if (tries > 0 && !fault('inverse-without-pause')) await this.pause(step.retries.backoff_ms);
      if (design('insistent-inverse')) await this.read(step);
      if (!mayStand(step)) return;
      if (!inWindow(step) && !(fault('window-checked-once') && tries > 0)) return;

      this.note(step, 'undo', 'intent', { inverse: before === 'accepted' ? before : 'unknown' });
      const { status } = await this.post(step, 'undo');
      if (status === 200 || before === 'accepted') {
        step.inverse = 'accepted';
        save(this.saga);
      } else if (status === 409) this.note(step, 'undo', 'failed', { inverse: 'refused' });
      else if (status === 503 && before === 'new') this.note(step, 'undo', 'failed', { inverse: 'new' });
      else this.note(step, 'undo', 'unknown');
      if (status === 0 && fault('lost-inverses-not-counted')) budget++;
    }
  }
}

// ---- The adapter ----

function find(id) {
  if (!sagas.has(id)) throw new Error(`unknown saga: ${id}`);
  return sagas.get(id);
}

const methods = {
  initialize(params) {
    if (!dataDir) {
      dataDir = params.dataDir ?? process.env.FINALITY_DATA_DIR;
      fs.mkdirSync(dataDir, { recursive: true });
      recover();
    }
    return {
      protocolVersion: '0.1',
      orchestrator: { name: 'third-party-saga', version: '1.0' },
      capabilities: { journal: true, decisions: true },
    };
  },

  'saga.start'({ saga: id, workflow, url }) {
    if (!sagas.has(id)) {
      const saga = {
        id, url, since: Date.now(), deadlineMs: workflow.deadline_ms, steps: plan(workflow),
        undoing: false, mayStay: [], ownerRetries: 0, journal: [], result: null,
      };
      save(saga);
      sagas.set(id, saga);
      launch(saga);
    } else if (fault('second-start-extends-deadline')) save(Object.assign(find(id), { since: Date.now() }));
    return {};
  },

  'saga.result'({ saga: id }) {
    const pending = design('odd-wire') ? undefined : runs.get(id)?.finished;
    return find(id).result ?? pending ?? { state: 'running' };
  },

  'saga.journal': ({ saga: id }) => ({ entries: sagas.get(id)?.journal ?? [] }),

  'saga.decide'({ saga: id, step: name, decision }) {
    const saga = find(id);
    const step = saga.steps.find((each) => each.step === name);
    if (!step || !['accept', 'retry'].includes(decision)) throw new Error('unknown step or decision');
    if (saga.result?.state !== 'escalated') return {}; // a repeat of a decision that was acted on
    if (decision === 'accept') {
      saga.mayStay.push(name);
      saga.undoing = true;
    } else {
      saga.ownerRetries++;
      if (step.inverse !== 'new') step.inverse = step.inverse === 'refused' ? 'new' : 'unknown';
    }
    if (!fault('decision-keeps-deadline')) saga.since = Date.now();
    saga.result = null;
    save(saga);
    launch(saga);
    return {};
  },
};

async function serve(line) {
  if (!line.trim()) return;
  const { id, method, params } = JSON.parse(line);
  const reply = (message) => id !== undefined && console.log(JSON.stringify({ jsonrpc: '2.0', id, ...message }));
  if (!Object.hasOwn(methods, method)) return reply({ error: { code: -32601, message: `unknown method: ${method}` } });
  try {
    reply({ result: await methods[method](params) });
  } catch (error) {
    reply({ error: { code: -32011, message: error.message } });
  }
}

createInterface({ input: process.stdin }).on('line', serve).on('close', () => process.exit(0));
