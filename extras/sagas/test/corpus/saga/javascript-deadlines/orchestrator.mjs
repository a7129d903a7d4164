// An orchestrator of sagas, written from the contract alone: node orchestrator.mjs VARIANT
// `plain` is correct. Each is('...') marks a departure that expected.json describes.
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import readline from 'node:readline';
import { createHash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

const variant = process.argv[2] ?? 'plain';
const is = (name) => variant === name;
const hash = (text) => createHash('sha256').update(text).digest('hex');
const POLL_MS = is('slow-poller') ? 700 : 100;
const UNCLEAR_MS = 4000; // how long an unclear outcome is asked about
const HALT = Symbol('this run is over');
const sagas = new Map();
const runs = new Map();
let dataDir;

function save(saga) {
  const file = path.join(dataDir, `${hash(saga.id)}.saga`);
  const omit = (name, value) => (is('accept-in-memory') && name === 'mayStay' ? undefined : value);
  fs.writeFileSync(`${file}.tmp`, JSON.stringify(saga, omit), { flush: true });
  fs.renameSync(`${file}.tmp`, file);
}

/** Resolves to { code, body }; code 0 means no answer. */
function request(method, url, key, body) {
  return new Promise((resolve) => {
    const lost = () => resolve({ code: 0, body: {} });
    const headers = key ? { 'Idempotency-Key': key, 'Content-Type': 'application/json' } : {};
    const req = http.request(url, { method, headers, agent: false, timeout: 4000 }, async (res) => {
      try {
        let text = '';
        for await (const chunk of res) text += chunk;
        resolve({ code: res.statusCode, body: text.trim().startsWith('{') ? JSON.parse(text) : {} });
      } catch {
        lost();
      }
    });
    req.on('error', lost).on('timeout', () => req.destroy());
    if (body && is('odd-wire')) {
      req.write(JSON.stringify(body, null, 2)); // chunked
      req.end();
    } else req.end(body && JSON.stringify(body));
  });
}

function keyFor(sagaId, step, kind) {
  if (is('odd-wire')) return `"${randomUUID()} /?&=%;,\\`.padEnd(254, '~') + '"';
  return `${kind}-${hash(JSON.stringify([sagaId, step.step]))}`;
}

/** The steps in groups, each of which builds on earlier groups only. */
function layers(steps) {
  const result = [];
  for (let rest = steps; rest.length; ) {
    const ready = rest.filter((step) => !rest.some((other) => step.after?.includes(other.step)));
    if (!ready.length) throw new Error('the workflow has a cycle');
    result.push(ready);
    rest = rest.filter((step) => !ready.includes(step));
  }
  return result;
}

// step.effect: none | unknown | stands | failed | gone
// step.inverse: none | unknown | accepted | refused
const isOpen = (step) => ['unknown', 'stands'].includes(step.effect) && !step.mayStay;
const isLost = (step) => ['failed', 'gone'].includes(step.effect);
const canAsk = (step) => step.provider?.status !== 'none';
const attempts = (step) => step.retries?.attempts ?? 1;
const pause = (step) => sleep(step.retries?.backoff_ms ?? 50);

/** Drives a saga until it has a result. A restart or a decision begins a new run. */
class Run {
  constructor(saga) {
    this.saga = saga;
    runs.get(saga.id)?.stop();
    runs.set(saga.id, this);
    this.deadline = saga.since + (saga.deadlineMs ?? Infinity);
    this.timer = setInterval(() => this.watchDeadline(), 100);
    this.drive().then((state) => this.finish(state), (error) => {
      if (error !== HALT) throw error;
    });
  }

  stop() {
    this.stopped = true;
    clearInterval(this.timer);
  }

  watchDeadline() {
    if (is('deadline-forward-only') && this.saga.undoing) return;
    if (Date.now() >= this.deadline) this.finish('escalated');
  }

  check() {
    this.watchDeadline();
    if (this.stopped) throw HALT;
  }

  finish(state) {
    if (this.stopped) return;
    this.stop();
    let open = this.saga.steps.filter(isOpen);
    if (is('open-omits-pending-inverse')) open = open.filter((step) => step.inverse !== 'accepted');
    this.saga.result = state === 'escalated' ? { state, open: open.map((step) => step.step) } : { state };
    save(this.saga);
  }

  note(entry, step, key, changes) {
    this.check();
    Object.assign(step, changes);
    this.saga.journal.push({ entry, step: step.step, key });
    save(this.saga);
  }

  async call(method, step, suffix = '', key, body) {
    this.check();
    const base = is('global-url') ? [...sagas.values()].at(-1).url : this.saga.url;
    const answer = await request(method, `${base}/${encodeURIComponent(step.step)}${suffix}`, key, body);
    this.check();
    return answer;
  }

  /** One GET. Notes what it shows, and says whether the service gave an answer. */
  async read(step) {
    const { code, body } = await this.call('GET', step);
    if (body.state === 'reversed') {
      if (step.effect !== 'gone') this.note('compensated', step, step.inverseKey, { effect: 'gone' });
    } else if (step.effect === 'unknown') {
      if (body.state === 'committed') this.note('committed', step, step.key, { effect: 'stands', id: body.id });
      else if (body.final || (is('get-503-is-absent') && code === 503)) this.fail(step);
    } else if (is('get-error-is-reversed') && step.inverse === 'accepted' && code !== 200) {
      this.note('compensated', step, step.inverseKey, { effect: 'gone' });
    }
    return code === 200 || code === 404;
  }

  async readUntilAnswered(step) {
    while (canAsk(step) && !(await this.read(step))) await sleep(POLL_MS);
  }

  async readWhile(step, effect, limitMs) {
    const end = Date.now() + limitMs;
    while (canAsk(step) && step.effect === effect && Date.now() < end) {
      await this.read(step);
      if (step.effect === effect) await sleep(POLL_MS);
    }
  }

  fail(step) {
    this.note('failed', step, step.key, { effect: 'failed' });
  }

  async perform(step) {
    const pending = () => ['none', 'unknown'].includes(step.effect);
    for (let tries = 0; pending() && tries < attempts(step); tries++) {
      if (tries) await pause(step);
      if (step.effect === 'unknown') {
        if (is('asks-first') && canAsk(step)) await this.read(step);
        if (!pending()) return;
        const { provider } = is('first-provider-for-all') ? this.saga.steps[0] : step;
        if (!provider?.remembers_keys) break;
      }
      const before = step.effect;
      if (before === 'none' || is('window-from-last-try')) step.sentAt = Date.now();
      this.note('intent', step, step.key, { effect: 'unknown' });
      const { code, body } = await this.call('POST', step, '', step.key, is('odd-wire') ? undefined : {});
      if (code === 200) this.note('committed', step, step.key, { effect: 'stands', id: body.id });
      else if (code === 409) this.fail(step);
      else if (code === 503 && (before === 'none' || is('503-settles-earlier'))) {
        this.note('failed', step, step.key, { effect: 'none' });
      } else this.note('unknown', step, step.key);
    }
    await this.readWhile(step, 'unknown', UNCLEAR_MS);
    if (step.effect === 'none') this.fail(step);
    if (is('provisional-times-out') && step.effect === 'unknown' && step.provider?.status === 'provisional') this.fail(step);
    if (is('reads-everything') && step.effect === 'stands' && canAsk(step)) await this.read(step);
  }

  /** Says whether the effect is known to be gone. */
  async undo(step) {
    if (step.class === 'tentative') await this.readUntilAnswered(step);
    else if (is('reads-everything') && canAsk(step)) await this.read(step);
    if (step.effect === 'gone') return true;
    if (!step.compensation) return false;
    const limit = attempts(step) + (is('inverse-extra-try') ? 1 : 0);
    const send = () => this.call('POST', step, '/inverse', step.inverseKey, { id: step.id });
    const late = () => Date.now() >= step.sentAt + (step.compensation.deadline_ms ?? Infinity) - 10;
    for (let tries = 0; tries < limit && ['none', 'unknown'].includes(step.inverse); tries++) {
      if (tries) await pause(step);
      if (is('asks-first') && step.inverse === 'unknown' && canAsk(step)) await this.read(step);
      if (step.effect === 'gone') return true;
      if (late() && !(tries && is('window-checked-once'))) break;
      const before = step.inverse;
      this.note('intent', step, is('journal-wrong-inverse-key') ? step.key : step.inverseKey, { inverse: 'unknown' });
      const { code } = await send();
      if (code === 200) {
        step.inverse = 'accepted';
        save(this.saga);
        if (is('inverse-twice') && tries + 1 < limit) {
          await pause(step);
          if (late()) break;
          this.note('intent', step, step.inverseKey);
          await send();
        }
      } else if (code === 409) this.note('failed', step, step.inverseKey, { inverse: 'refused' });
      else if (code === 503 && before === 'none') this.note('failed', step, step.inverseKey, { inverse: 'none' });
      else this.note('unknown', step, step.inverseKey);
    }
    if (step.inverse === 'accepted') await this.readWhile(step, 'stands', Infinity);
    else if (step.inverse === 'unknown') await this.readWhile(step, 'stands', UNCLEAR_MS);
    else if (step.class === 'tentative') await this.readUntilAnswered(step);
    return step.effect === 'gone';
  }

  /** Returns the state in which the saga ends, or nothing if it must be undone. */
  async forward() {
    const { steps } = this.saga;
    const sideBySide = is('side-by-side') || is('fail-fast-forgets-sibling');
    const groups = sideBySide ? layers(steps) : layers(steps).flat().map((step) => [step]);
    for (const group of groups) {
      if (steps.some(isLost)) return;
      await new Promise((resolve, reject) => {
        Promise.all(group.map(async (step) => {
          await this.perform(step);
          if (is('fail-fast-forgets-sibling') && isLost(step)) resolve();
        })).then(resolve, reject);
      });
      if (group.some(isLost)) return;
      if (group.some((step) => step.effect === 'unknown')) return 'escalated';
    }
    for (const step of steps.filter((each) => each.class === 'tentative')) {
      if (!canAsk(step)) return 'escalated';
      if (is('tentative-check-fails-open')) await this.read(step);
      else await this.readUntilAnswered(step);
    }
    if (!steps.some(isLost)) return 'success';
  }

  async backward() {
    const { steps } = this.saga;
    let todo = (is('undo-in-list-order') ? steps : layers(steps).flat()).filter(isOpen).reverse();
    if (is('fail-fast-forgets-sibling')) todo = todo.filter((step) => step.effect === 'stands');
    for (const step of todo) if (step.effect === 'unknown') await this.perform(step);
    if (todo.some((step) => step.effect === 'unknown')) return 'escalated';
    for (const step of todo.filter(isOpen)) {
      if (await this.undo(step)) continue;
      if (is('undoes-past-unaskable') && !canAsk(step) && step.inverse === 'accepted') continue;
      return 'escalated';
    }
    if (todo.some(isOpen)) return 'escalated';
    return steps.some((step) => step.mayStay) ? 'partially_resolved' : 'compensated';
  }

  async drive() {
    if (!this.saga.undoing) {
      const state = await this.forward();
      if (state) return state;
      this.check();
      this.saga.undoing = true;
      save(this.saga);
    }
    return this.backward();
  }
}

function recover(saga) {
  sagas.set(saga.id, saga);
  if (is('journal-compacted')) saga.journal = saga.journal.filter(({ entry }) => entry !== 'unknown' && entry !== 'failed');
  if (saga.result) return;
  if (is('resumes-only-one') && runs.size) return;
  if (is('deadline-reset-on-restart')) saga.since = Date.now();
  if (is('window-reset-on-restart')) for (const step of saga.steps) step.sentAt = Date.now();
  new Run(saga);
}

function find(id) {
  if (!sagas.has(id)) throw new Error(`unknown saga ${id}`);
  return sagas.get(id);
}

const methods = {
  initialize(params) {
    if (!dataDir) {
      dataDir = params.dataDir ?? process.env.FINALITY_DATA_DIR;
      fs.mkdirSync(dataDir, { recursive: true });
      for (const name of fs.readdirSync(dataDir)) {
        if (name.endsWith('.saga')) recover(JSON.parse(fs.readFileSync(path.join(dataDir, name), 'utf8')));
      }
    }
    const capabilities = { journal: true, decisions: true };
    return { protocolVersion: '0.1', orchestrator: { name: 'stranger', version: '1.0' }, capabilities };
  },

  'saga.start'({ saga: id, workflow, url }) {
    const known = sagas.get(id);
    if (known && !(is('reruns-finished') && known.result)) return {};
    const steps = workflow.steps.map((step) => ({
      ...step, effect: 'none', inverse: 'none', key: keyFor(id, step, 'do'), inverseKey: keyFor(id, step, 'undo'),
    }));
    const saga = { id, url, steps, since: Date.now(), deadlineMs: workflow.deadline_ms, journal: [] };
    save(saga);
    sagas.set(id, saga);
    new Run(saga);
    return {};
  },

  async 'saga.result'({ saga: id }) {
    while (!find(id).result && !is('slow-poller')) await sleep(25);
    return find(id).result ?? { state: 'running' };
  },

  'saga.journal': ({ saga: id }) => ({ entries: sagas.get(id)?.journal ?? [] }),

  'saga.decide'({ saga: id, step: name, decision, by }) {
    const saga = find(id);
    const step = saga.steps.find((each) => each.step === name);
    if (!step) throw new Error(`unknown step ${name}`);
    if (saga.result && saga.result.state !== 'escalated') return {};
    if (decision === 'accept') {
      for (const each of is('accept-covers-all') ? saga.steps : [step]) if (isOpen(each)) each.mayStay = true;
      saga.undoing = true;
    } else {
      step.inverse = ['none', 'refused'].includes(step.inverse) ? 'none' : 'unknown';
      if (is('owner-retry-new-key')) step.inverseKey = randomUUID();
    }
    (saga.decisions ??= []).push({ step: name, decision, by });
    if (!is('decision-keeps-deadline')) saga.since = Date.now();
    delete saga.result;
    save(saga);
    new Run(saga);
    return {};
  },
};

readline.createInterface({ input: process.stdin }).on('close', () => process.exit()).on('line', async (line) => {
  if (!line.trim()) return;
  const { id, method, params } = JSON.parse(line);
  const reply = (members) => id !== undefined && console.log(JSON.stringify({ jsonrpc: '2.0', id, ...members }));
  if (!Object.hasOwn(methods, method)) return reply({ error: { code: -32601, message: 'unknown method' } });
  try {
    reply({ result: await methods[method](params) });
  } catch (error) {
    reply({ error: { code: -32011, message: error.message } });
  }
});
