// The lower half of the base: records, budgets, the clock, and the methods of the contract.
// Every change of a record is synchronous and on disk before anything else runs.
import { randomBytes, randomUUID } from 'node:crypto';
import { listOf } from './proofs.mjs';
import { journal } from './stores.mjs';

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

/**
 * Besides the parameters of `begin`, a record has:
 *   sent, endpoint, search   the order may have left; where it went; where ListTasks goes
 *   extension                the agent declares the extension
 *   taskId, state            the task, and its first final state
 *   missing, gone            the task cannot be found; the agent denies the revoked task
 *   revoked, cancelHeard     a cancel was asked for; the agent has answered one
 *   obligation, key          the obligation, and the key of all requests about it
 *   told, silenced, stray    why a person was told; no more questions; a task that a question has started
 */
export class Books {
  records = new Map();
  facts = new Map(); // durable values that belong to no single record
  jobs = new Map(); // record -> { due, tries, running }, while the record has work left
  capabilities = { virtualClock: true, earlierA2a: true };

  openStore(dir) { return journal(dir); }
  stored(r) { return r; }
  restored(r) { return r; }
  now() { return this.time; }
  makeKey() { return randomBytes(24).toString('base64url'); }
  delay(tries) { return Math.min(HOUR, 1000 * 2 ** tries); }
  cardKeys(organization) { return listOf(this.trust.get(organization)); }
  exempt(r) { return r.taskClass === 'read_only' || r.hasSharedCoordinator === true; }

  change(r, members) {
    if (Object.entries(members).every(([name, value]) => r[name] === value)) return;
    this.store.put(`record:${r.id}`, this.stored({ ...r, ...members }));
    Object.assign(r, members);
  }

  remember(name, value) {
    this.store.put(`fact:${name}`, value);
    this.facts.set(name, value);
  }

  tell(r, reason) {
    if (r.told === reason) return;
    this.change(r, { told: reason });
    console.error(`for a person: ${JSON.stringify(r.id)}: ${reason}`);
  }

  escalate(r, reason) {
    if (r.obligation !== 'open') return;
    this.change(r, { obligation: 'escalated' });
    this.tell(r, reason);
  }

  checkTrust(r) {
    if (!this.cardKeys(r.organization).length) this.escalate(r, 'no card key is trusted');
  }

  initialize(params, name) {
    this.time = params.now ?? 0;
    this.trust = new Map(Object.entries(params.trust ?? {}));
    if (!this.store) this.load(params.dataDir ?? process.env.FINALITY_DATA_DIR);
    for (const r of this.records.values()) this.checkTrust(r);
    for (const r of this.records.values()) if (this.hasWork(r)) this.resume(r);
    return { protocolVersion: '0.1', delegator: { name, version: '1.0' }, capabilities: this.capabilities };
  }

  load(dir) {
    this.store = this.openStore(dir);
    for (const [key, value] of this.store.load()) {
      if (key.startsWith('fact:')) this.facts.set(key.slice('fact:'.length), value);
      else if (this.restored(value)) this.records.set(value.id, value);
    }
  }

  resume(r) { this.wake(r); }

  newRecord({ delegation, agent, organization, taskClass, hasSharedCoordinator, text, budget }) {
    const order = { organization, taskClass, hasSharedCoordinator, text, budget, contextId: randomUUID() };
    return { id: delegation, agent: agent.replace(/\/+$/, ''), ...order, begunAt: this.now(), obligation: 'none' };
  }

  async begin(params) {
    if (!this.records.has(params.delegation)) {
      const r = { id: params.delegation };
      this.change(r, this.newRecord(params));
      this.records.set(r.id, r);
    }
    await this.wake(this.records.get(params.delegation));
  }

  alreadyRevoked(r) { return r.revoked || r.obligation !== 'none'; }

  revoke({ delegation }) {
    const r = this.records.get(delegation);
    if (!r || this.alreadyRevoked(r)) return;
    this.change(r, { revoked: true, key: r.key ?? this.makeKey(r), obligation: this.exempt(r) ? 'none' : 'open' });
    this.checkTrust(r);
    if (!r.sent) this.tell(r, 'revoked before the order left');
    this.wake(r);
  }

  writeOff({ delegation, by, reason }) {
    const r = this.records.get(delegation);
    if (!r || !['open', 'escalated'].includes(this.shown(r))) return;
    this.change(r, { obligation: 'written_off', writtenOff: { by, reason, at: this.now() } });
  }

  shown(r) { return r.obligation === 'none' && r.missing && !this.exempt(r) ? 'escalated' : r.obligation; }

  list() {
    const entry = (r) => ({ delegation: r.id, obligation: this.shown(r), references: r.references });
    return { delegations: [...this.records.values()].map(entry) };
  }

  held(r) {
    if (r.obligation !== 'none') return r.obligation === 'open' || r.obligation === 'escalated';
    if (!this.exempt(r)) return r.state !== 'completed';
    return !r.state && !(r.revoked && (r.gone || !r.taskId));
  }

  budget({ delegation }) {
    const r = this.records.get(delegation);
    return { held: Boolean(r && this.held(r)) };
  }

  async advance({ ms }) {
    const now = (this.time += ms);
    await this.runDue();
    return { now };
  }

  runDue() { return Promise.all([...this.jobs.keys()].map((r) => this.run(r))); }

  plan(r, due) {
    if (!this.jobs.has(r)) this.jobs.set(r, {});
    Object.assign(this.jobs.get(r), { due, tries: 0 });
  }

  wake(r) {
    this.plan(r, this.now());
    return this.run(r);
  }

  postpone(r, ms) {
    const job = this.jobs.get(r);
    job.due = Math.max(job.due, this.now() + Math.min(ms, DAY));
  }

  /** A record has one round at a time; records never wait for each other. */
  run(r) {
    const job = this.jobs.get(r);
    if (!job.running && job.due <= this.now()) {
      job.running = this.step(r, job).then(() => {
        job.running = undefined;
        if (this.hasWork(r)) return this.run(r);
        this.jobs.delete(r);
      });
    }
    return job.running;
  }

  async step(r, job) {
    job.due = this.now() + this.delay(job.tries++);
    try {
      if (this.hasWork(r)) await this.round(r);
    } catch (error) {
      console.error(error);
    }
  }
}
