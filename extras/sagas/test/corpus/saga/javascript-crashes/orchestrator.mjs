// An orchestrator of sagas, written from orchestrator-contract.md alone.
// Usage: node orchestrator.mjs VARIANT. expected.json describes the variants.
// bug(name) marks a mistake, odd(name) an unusual design that the page allows.
import crypto from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import readline from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const variant = process.argv[2] ?? 'plain';
const bug = (name) => variant === name;
const odd = bug;
const POLL_MS = odd('unhurried') ? 250 : 50;
const PATIENCE_MS = 4000; // how long the outcome of a step may stay unclear
const BOOT = crypto.randomUUID();
const HALTED = Symbol('the deadline has ended this run');
const agent = odd('strange-wire') && new http.Agent({ keepAlive: true, timeout: 1000 });
const sha = (text) => crypto.createHash('sha256').update(text).digest('hex');

/** Never rejects: status 0 is "no answer". */
function request(method, url, key, body) {
  return new Promise((resolve) => {
    const lost = () => resolve({ status: 0, body: {} });
    const headers = key ? { 'Idempotency-Key': key, 'Content-Type': 'application/json' } : {};
    const req = http.request(url, { method, headers, agent }, async (res) => {
      try {
        let text = '';
        for await (const chunk of res.setEncoding('utf8')) text += chunk;
        resolve({ status: res.statusCode, body: JSON.parse(text || '{}') });
      } catch {
        lost();
      }
    });
    req.on('error', lost);
    if (!odd('strange-wire')) return req.end(body && JSON.stringify(body));
    if (body?.id) req.write(JSON.stringify(body, null, 2)); // chunked
    req.end();
  });
}

/** What is kept of a saga. A step is new, unknown, failed, committed or gone. */
function newRecord({ saga, workflow, url }) {
  const steps = workflow.steps.map((step) => ({ ...step, state: 'new' }));
  const span = workflow.deadline_ms ?? 2 ** 30;
  return { saga, url, steps, span, startedAt: Date.now(), journal: [], undoing: false, result: null };
}

const mayStand = (step) => !step.accepted && ['unknown', 'committed'].includes(step.state);
const canAsk = (step) => ['final', 'provisional'].includes(step.provider?.status);
const attempts = (step) => step.retries?.attempts ?? 1;
const backoff = (step) => sleep((step.retries?.backoff_ms ?? 50) + 1);

/** Drives a saga until it has a result. A decision of the owner begins a new run. */
class Run {
  constructor(record) {
    this.record = record;
    this.steps = record.steps;
  }

  async start() {
    const { record } = this;
    const left = record.startedAt + record.span - Date.now();
    if (left <= 0) return this.finish('escalated');
    this.timer = setTimeout(() => this.finish('escalated'), left);
    try {
      this.finish((await this.forward()) ?? (await this.backward()));
    } catch (error) {
      if (error !== HALTED) throw error;
    }
  }

  finish(state) {
    if (this.halted) return;
    this.halted = true;
    clearTimeout(this.timer);
    let open = this.steps.filter(mayStand);
    if (bug('open-omits-unknown')) open = open.filter((s) => s.state !== 'unknown');
    if (bug('open-omits-pending-inverse')) open = open.filter((s) => s.inverse !== 'accepted');
    this.record.result = state === 'escalated' ? { state, open: open.map((s) => s.step) } : { state };
    save(this.record);
  }

  key(step, inverse) {
    let key = `${inverse ? 'undo' : 'do'}-${sha(JSON.stringify([this.record.saga, step.step])).slice(0, 24)}`;
    if (inverse && bug('inverse-key-per-boot')) key += BOOT;
    if (inverse && bug('owner-retry-new-key')) key += `-${step.ownerRetries ?? 0}`;
    return odd('strange-wire') ? `${key.padStart(254, 'k "\\,;%/?#=')}~` : key;
  }

  /** Writes a journal entry and a change of its step in one atomic move. */
  note(entry, step, inverse, change = {}) {
    if (this.halted) throw HALTED;
    Object.assign(step, change);
    this.record.journal.push({ entry, step: step.step, key: this.key(step, inverse) });
    save(this.record);
  }

  async call(method, tail, key, body) {
    if (this.halted) throw HALTED;
    const answer = await request(method, `${this.record.url}/${tail}`, key, body);
    if (this.halted) throw HALTED;
    return answer;
  }

  /** One reading: committed, reversed, never, not-yet or unclear. */
  async read(step) {
    const get = () => this.call('GET', step.step);
    const answers = await Promise.all(odd('paranoid-reader') ? [get(), get()] : [get()]);
    const { status, body } = answers.find((a) => a.status === 200) ?? answers[0];
    if (status === 200) return body;
    return { state: status !== 404 ? 'unclear' : body.final ? 'never' : 'not-yet' };
  }

  async readClearly(step) {
    for (; ; await sleep(POLL_MS)) {
      const seen = await this.read(step);
      if (seen.state !== 'unclear') return seen;
    }
  }

  parents(step) {
    return this.steps.filter((s) => step.after?.includes(s.step));
  }

  buildsOn(step, base) {
    return this.parents(step).some((p) => p === base || this.buildsOn(p, base));
  }

  /** Returns the result, or nothing if the saga has to be undone. */
  async forward() {
    const { record, steps } = this;
    if (record.undoing) return;
    const unknown = (s) => s.state === 'unknown' && !s.accepted;
    const done = (s) => s.state === 'committed';
    const doomed = () => steps.some((s) => s.accepted || ['failed', 'gone'].includes(s.state));
    for (const step of steps.filter(unknown)) await this.perform(step);
    while (!doomed() && !steps.some(unknown)) {
      const ready = steps.filter((s) => s.state === 'new' && this.parents(s).every(done));
      if (!ready.length) break;
      if (odd('parallel-forward')) await Promise.all(ready.map((s) => this.perform(s)));
      else await this.perform(ready.at(odd('last-first') ? -1 : 0));
    }
    if (steps.some(unknown)) return 'escalated';
    for (const step of steps.filter((s) => s.class?.includes('tentative'))) {
      if (doomed() || (bug('tentative-check-lost-in-restart') && step.boot !== BOOT)) continue;
      if (!canAsk(step)) return 'escalated';
      const seen = await (bug('tentative-check-fails-open') ? this.read(step) : this.readClearly(step));
      if (seen.state === 'reversed') this.note('failed', step, false, { state: 'gone' });
    }
    if (steps.every(done) && !doomed()) return 'success';
    record.undoing = true;
    save(record);
  }

  /** Takes a step to committed, failed or gone, or leaves it unknown. */
  async perform(step) {
    const fail = () => this.note('failed', step, false, { state: 'failed' });
    const commit = (id) => this.note('committed', step, false, { state: 'committed', id, boot: BOOT });
    const repeatable = step.provider?.remembers_keys;
    let replay = step.state === 'unknown' && bug('blind-replay-after-restart');
    let tries = attempts(step);
    let lastPost = Date.now();
    for (;;) {
      const doubt = step.state === 'unknown';
      const mayPost = tries > 0 && (!doubt || repeatable || replay);
      if (doubt && !replay && !(mayPost && odd('repeat-first'))) {
        const seen = canAsk(step) ? await this.read(step) : {};
        if (seen.state === 'committed') return commit(bug('id-from-get-dropped') ? undefined : seen.id);
        if (seen.state === 'reversed') return this.note('failed', step, false, { state: 'gone' });
        if (seen.state === 'never') return fail();
        if (seen.state === 'unclear' && bug('get-error-means-absent')) return fail();
        if (seen.state === 'not-yet' && !mayPost && bug('provisional-becomes-failed')) return fail();
        if (!mayPost) {
          if (!canAsk(step) || Date.now() - lastPost > PATIENCE_MS) return;
          await sleep(POLL_MS);
          continue;
        }
      }
      replay = false;
      tries--;
      this.note('intent', step, false, { state: 'unknown', sentAt: doubt ? step.sentAt : Date.now() });
      const { status, body } = await this.call('POST', step.step, this.key(step), {});
      lastPost = Date.now();
      if (status === 200) {
        commit(body.id);
        if (odd('paranoid-reader')) await this.read(step);
        return;
      }
      if (status === 409) return fail();
      // A 503 speaks of this attempt only, not of an earlier one without an answer.
      if (status === 503 && (!doubt || bug('503-erases-doubt'))) {
        if (!tries) return fail();
        this.note('failed', step, false, { state: 'new' });
      } else this.note('unknown', step, false);
      await backoff(step);
    }
  }

  async backward() {
    const { steps } = this;
    // As in rule 5 of the page: an accepted inverse that cannot be read stays open, but blocks nothing.
    const pending = (s) => mayStand(s) && !(s.inverse === 'accepted' && !canAsk(s));
    for (let left; (left = steps.filter(pending)).length; ) {
      if (left.some((s) => s.inverse === 'refused')) return 'escalated';
      const ready = left.filter((s) => !left.some((other) => this.buildsOn(other, s)));
      let step = ready.find((s) => s.inverse) ?? ready.find((s) => !this.undoable(s)) ?? ready.at(-1);
      if (bug('undo-in-list-order')) step = left.at(-1);
      if (!(await this.undo(step))) return 'escalated';
    }
    if (bug('confirm-only-at-end') || odd('paranoid-reader')) {
      for (const step of steps.filter((s) => s.state === 'gone')) {
        if (bug('confirm-only-at-end')) step.state = 'committed';
        await this.confirm(step);
      }
    }
    if (steps.some(mayStand)) return 'escalated';
    return steps.some((s) => s.accepted) ? 'partially_resolved' : 'compensated';
  }

  undoable(step) {
    return Boolean(step.compensation) && Date.now() < step.sentAt + (step.compensation.deadline_ms ?? Infinity);
  }

  /** Returns whether the undoing of the saga may go on. */
  async undo(step) {
    const askFirst = step.class?.includes('tentative') || odd('paranoid-reader');
    for (let tries = 0; step.inverse !== 'accepted'; tries++) {
      const doubt = step.inverse === 'unknown';
      const inTime = () => this.undoable(step) || (tries > 0 && bug('inverse-window-checked-once'));
      const mayPost = () => tries < attempts(step) && inTime();
      const ask = doubt ? !(odd('repeat-first') && step.provider.remembers_keys && mayPost()) : askFirst;
      if (ask && canAsk(step) && (await this.readClearly(step)).state === 'reversed') return this.gone(step);
      if (tries >= attempts(step) && bug('exhausted-inverse-swallowed')) return this.gone(step);
      if (!mayPost()) return false;
      if (tries > 0 && bug('inverse-retry-loses-body')) delete step.id;
      this.note('intent', step, true, { inverse: 'unknown' });
      const { status } = await this.call('POST', `${step.step}/inverse`, this.key(step, true), { id: step.id });
      if (status === 200) {
        step.inverse = 'accepted';
        save(this.record);
      } else if (status === 409) {
        this.note('failed', step, true, { inverse: 'refused' });
        return false;
      } else {
        if (status === 503 && !doubt) this.note('failed', step, true, { inverse: null });
        else this.note('unknown', step, true);
        await backoff(step);
      }
    }
    if (!canAsk(step)) this.note('unknown', step, true);
    else if (bug('confirm-only-at-end')) step.state = 'gone';
    else await this.confirm(step);
    return true;
  }

  /** Reads until the step is reversed, or the deadline ends the run. */
  async confirm(step) {
    for (; ; await sleep(POLL_MS)) {
      const { state } = await this.read(step);
      if (state === 'reversed' || (state === 'unclear' && bug('confirmation-fails-open'))) return this.gone(step);
    }
  }

  gone(step) {
    if (step.state !== 'gone') this.note('compensated', step, true, { state: 'gone' });
    return true;
  }
}

// Storage: one file for each saga, replaced atomically.
const records = new Map();
let directory;

function save(record) {
  const file = path.join(directory, `${sha(record.saga)}.json`);
  fs.writeFileSync(`${file}.tmp`, JSON.stringify(record), { flush: true });
  fs.renameSync(`${file}.tmp`, file);
}

function launch(record) {
  if (odd('eager-start')) new Run(record).start();
  else setTimeout(() => new Run(record).start(), odd('unhurried') ? 200 : 0);
}

function recover() {
  let resumed = 0;
  for (const name of fs.readdirSync(directory).filter((n) => n.endsWith('.json'))) {
    const record = JSON.parse(fs.readFileSync(path.join(directory, name), 'utf8'));
    records.set(record.saga, record);
    if (bug('journal-compacted-at-restart')) {
      record.journal = record.journal.filter((e, i, all) => all.findLastIndex((o) => o.key === e.key) === i);
    }
    if (bug('accepted-inverse-trusted-after-restart')) {
      for (const step of record.steps) if (step.inverse === 'accepted') step.state = 'gone';
    }
    if (bug('deadline-reset-at-restart')) record.startedAt = Date.now();
    if (bug('inverse-window-reset-at-restart')) for (const step of record.steps) step.sentAt = Date.now();
    if (record.result || (resumed++ > 0 && bug('recovers-one-saga'))) continue;
    launch(record);
  }
}

function find(saga) {
  if (!records.has(saga)) throw new Error(`no such saga: ${saga}`);
  return records.get(saga);
}

const methods = {
  initialize({ dataDir }) {
    if (!directory) {
      directory = path.join(dataDir ?? process.env.FINALITY_DATA_DIR, 'sagas');
      fs.mkdirSync(directory, { recursive: true });
      recover();
    }
    const orchestrator = { name: 'stranger-saga', version: '1.0' };
    return { protocolVersion: '0.1', orchestrator, capabilities: { journal: true, decisions: true } };
  },

  async 'saga.start'(params) {
    const known = records.get(params.saga);
    if (known && !(known.result && bug('finished-saga-starts-anew'))) return {};
    const record = newRecord(params);
    save(record);
    records.set(record.saga, record);
    launch(record);
    if (odd('eager-start')) await sleep(300);
    return {};
  },

  async 'saga.result'({ saga }) {
    while (!find(saga).result && !odd('always-running')) await sleep(20);
    return find(saga).result ?? { state: 'running' };
  },

  'saga.journal': ({ saga }) => ({ entries: records.get(saga)?.journal ?? [] }),

  async 'saga.decide'({ saga, step: name, decision, by }) {
    const record = find(saga);
    const step = record.steps.find((s) => s.step === name);
    if (!step || !['accept', 'retry'].includes(decision)) throw new Error('no such step or decision');
    while (!record.result) await sleep(20); // an earlier decision is being carried out
    if (record.result.state !== 'escalated') return {};
    if (decision === 'accept') {
      for (const s of bug('accept-covers-all') ? record.steps : [step]) if (mayStand(s)) s.accepted = { by };
    } else {
      step.ownerRetries = (step.ownerRetries ?? 0) + 1;
      if (step.inverse) step.inverse = 'unknown';
    }
    Object.assign(record, { result: null, startedAt: Date.now() }); // the owner grants new time
    save(record);
    launch(record);
    return {};
  },
};

async function serve(line) {
  if (!line.trim()) return;
  let id = null;
  const reply = (rest) => id !== undefined && console.log(JSON.stringify({ jsonrpc: '2.0', id, ...rest }));
  try {
    const message = JSON.parse(line);
    id = message.id;
    if (!Object.hasOwn(methods, message.method)) return reply({ error: { code: -32601, message: 'no such method' } });
    reply({ result: await methods[message.method](message.params ?? {}) });
  } catch (error) {
    reply({ error: { code: id === null ? -32700 : -32011, message: error.message } });
  }
}

readline.createInterface({ input: process.stdin }).on('line', serve).on('close', () => process.exit(0));
