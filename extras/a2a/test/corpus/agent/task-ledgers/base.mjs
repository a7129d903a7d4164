// The right agent. Every method is a step that a design or a fault may override.
// A call of a task is `sent` (result open), `done`, `lost` (never arrived) or `reversed`.
import { randomBytes, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { cardOf, signed } from './card.mjs';
import { FileStore, readJson, writeJson } from './store.mjs';
import {
  CANCELED, canonical, COMPLETED, FAILED, fits, HttpError, isObject, jws, newKey, ORGANIZATION, pending, refusal, RpcError, URI, WORKING,
} from './wire.mjs';

export const THINK_MS = 250;
export const ended = (task) => task.state !== WORKING;

export class Agent {
  protocolVersion = '1.0';
  extensionHeader = 'A2A-Extensions';
  steps = ['RESERVE', 'PO', 'INVOICE', 'SHIP'];
  workers = new Map();
  settling = new Map();

  constructor(dir, world, origin) { Object.assign(this, { dir, world, origin }); }

  // Starting

  start() {
    this.loadIdentity();
    this.store = this.openStore();
    this.tasks = new Map(this.store.load().map((task) => [task.id, task]));
    for (const task of this.tasks.values()) this.recover(task);
    return this;
  }
  openStore() { return new FileStore(this.dir); }
  save(task) { this.store.save(task); }
  recover(task) { this.end(task, task.revoked ? CANCELED : FAILED); }

  loadIdentity() {
    const file = join(this.dir, 'identity.json');
    const old = readJson(file) ?? { cardKey: newKey(), keys: [], serial: 0 };
    this.keys = this.keysAtStart(old.keys);
    const content = canonical(cardOf(this.origin, this.protocolVersion, this.keys, 0));
    const serial = content === old.content ? old.serial : this.nextSerial(old.serial);
    writeJson(file, { cardKey: old.cardKey, keys: this.keys, serial, content });
    this.card = signed(cardOf(this.origin, this.protocolVersion, this.keys, serial), old.cardKey);
  }
  /** The first key signs. */
  keysAtStart(keys) { return keys.length ? keys : [newKey()]; }
  nextSerial(serial) { return Math.max(serial + 1, Math.floor(Date.now() / 1000)); }

  // Requests

  authenticate(header) {
    if (!/^[Bb]earer +buyer$/.test(header ?? '')) throw new HttpError(401, { 'WWW-Authenticate': 'Bearer' });
    return 'buyer';
  }
  dispatch(method, params, from) {
    if (method === 'SendMessage') return this.sendMessage(params, from);
    if (method === 'GetTask') return this.view(this.need(params.id, from));
    if (method === 'CancelTask') return this.cancelTask(params, from);
    if (method === 'ListTasks') return this.listTasks(params, from);
    if (method === 'SendStreamingMessage' || method === 'SubscribeToTask') throw new RpcError(-32004, 'No streaming');
    throw new RpcError(-32601, 'Method not found');
  }
  find(id, from) {
    const task = this.tasks.get(id);
    return task?.owner === from.caller ? task : undefined;
  }
  need(id, from) {
    const task = this.find(id, from);
    if (!task) throw new RpcError(-32001, 'Task not found');
    return task;
  }
  view(task) { return { id: task.id, contextId: task.contextId, status: { state: task.state, timestamp: task.changedAt } }; }

  listTasks({ contextId, status, pageSize, pageToken }, from) {
    const all = [...this.tasks.values()]
      .filter((t) => t.owner === from.caller && (!contextId || t.contextId === contextId))
      .filter((t) => !status || status === 'TASK_STATE_UNSPECIFIED' || t.state === status)
      .sort((a, b) => Date.parse(b.changedAt) - Date.parse(a.changedAt));
    const size = Math.min(pageSize > 0 ? Math.ceil(pageSize) : 50, 100);
    const first = Number(pageToken) || 0;
    const tasks = all.slice(first, first + size).map((t) => this.view(t));
    return { tasks, nextPageToken: first + size < all.length ? String(first + size) : '', pageSize: size, totalSize: all.length };
  }

  async sendMessage({ message, configuration }, from) {
    if (!isObject(message)) throw new RpcError(-32602, 'No message');
    if (this.isQuestion(message, from)) {
      if (!from.active) throw new RpcError(-32008, `The request does not activate ${URI}`);
      const answer = await this.question(message.metadata[URI], from);
      const parts = [{ text: `See the metadata: ${answer.type}.` }];
      return { message: { messageId: randomUUID(), role: 'ROLE_AGENT', parts, extensions: [URI], metadata: { [URI]: answer } } };
    }
    const task = this.accept(message, from);
    const worker = this.launch(task);
    if (!configuration?.returnImmediately) await worker;
    return { task: this.view(task) };
  }
  isQuestion(message) { return isObject(message.metadata) && Object.hasOwn(message.metadata, URI); }

  // Work

  accept(message, from) {
    if (!Array.isArray(message.parts) || !message.parts.length || typeof (message.contextId ?? '') !== 'string') {
      throw new RpcError(-32602, 'Invalid message');
    }
    if (message.taskId && this.need(message.taskId, from)) throw new RpcError(-32004, 'An order takes no further messages');
    const task = {
      id: randomUUID(), contextId: message.contextId || randomUUID(), owner: from.caller,
      state: WORKING, changedAt: new Date().toISOString(), calls: [],
    };
    this.save(task);
    this.tasks.set(task.id, task);
    return task;
  }
  launch(task) {
    const worker = this.work(task).then(() => this.finish(task)).finally(() => this.workers.delete(task.id));
    this.workers.set(task.id, worker);
    return worker;
  }
  async work(task) {
    await this.resolveCalls(task);
    for (const step of this.stepsLeft(task)) {
      await sleep(THINK_MS);
      if (this.stopped(task)) return;
      await this.call(task, step); // Nothing waits between the check and the sending.
    }
    await sleep(THINK_MS);
  }
  stepsLeft(task) { return this.steps.filter((step) => !task.calls.some((c) => c.step === step && c.state !== 'lost')); }
  stopped(task) { return task.revoked || ended(task); }
  newCall(task, step) { return { taskId: task.id, step, reference: `${step}-${randomBytes(8).toString('hex')}`, state: 'sent' }; }
  async call(task, step) {
    const call = this.newCall(task, step);
    task.calls.push(call);
    this.save(task);
    await this.world.send(task.id, { id: call.reference, fee: step === 'FEE' });
    if (call.state === 'sent') call.state = 'done';
    this.save(task);
  }
  /** Waits until the fate of every open call is known, also of those from before a restart. */
  async resolveCalls(task) {
    for (const call of task.calls.filter((c) => c.state === 'sent')) {
      const arrived = await this.world.received(task.id, call.reference);
      if (call.state === 'sent') call.state = arrived ? 'done' : 'lost';
      this.save(task);
    }
  }
  finish(task) { this.end(task, task.revoked ? CANCELED : COMPLETED); }
  end(task, state) {
    if (ended(task)) return;
    Object.assign(task, { state, changedAt: new Date().toISOString() });
    this.save(task);
  }

  cancelTask(params, from) {
    const task = this.need(params.id, from);
    if (!ended(task)) this.revoke(task);
    else if (task.state !== CANCELED) throw new RpcError(-32002, 'The task has ended');
    return this.view(task);
  }
  revoke(task) {
    task.revoked = true;
    this.end(task, CANCELED);
  }

  // Compensation

  question(data, from) {
    if (!fits(data, 'compensate')) return refusal('malformed');
    if (data.organization !== ORGANIZATION) return refusal('other_organization');
    const task = this.find(data.taskId, from);
    if (!task) return refusal('unknown_task');
    return ended(task) ? this.answer(task, data.key) : this.tooEarly(task);
  }
  tooEarly() { return pending('task_not_ended'); }
  answer(task, key) {
    if (task.statement) return this.statementFor(task, key);
    const open = task.calls.some((c) => c.state === 'sent');
    this.settleOnce(task);
    return pending(open ? 'calls_under_way' : 'reversing');
  }
  statementFor(task, key) { return { type: 'statement', jws: jws(this.keys[0], 'a2a-compensation+jws', { ...task.statement, key }) }; }

  async settleOnce(task) {
    if (task.statement) return;
    if (!this.settling.has(task.id)) this.settling.set(task.id, this.settle(task).finally(() => this.settling.delete(task.id)));
    await this.settling.get(task.id);
  }
  async settle(task) {
    await this.resolveCalls(task);
    await this.undo(task);
    this.conclude(task, this.effectsOf(task));
  }
  effectsOf(task) { return task.calls.filter((c) => c.state === 'done' || c.state === 'reversed'); }
  /** A reason for leaving an effect as it is, if there is one. */
  whyKept(task, call) { return call.step === 'FEE' ? 'Charge for the cancellation' : undefined; }
  toReverse(task) { return this.effectsOf(task).filter((c) => c.state === 'done' && !this.whyKept(task, c)).reverse(); }
  async undo(task) {
    for (const call of this.toReverse(task)) {
      await this.reverse(task, call);
      call.state = 'reversed';
      this.save(task);
    }
  }
  reversalId(task, call) { return `${call.reference}/C`; }
  async reverse(task, call) {
    const id = this.reversalId(task, call);
    if (!(await this.world.received(call.taskId, id))) await this.world.send(call.taskId, { id, reverses: call.reference });
  }
  conclude(task, calls) {
    const effects = calls.map((call) => (call.state === 'reversed'
      ? { reference: call.reference, outcome: 'reversed', reversal: this.reversalId(task, call) }
      : { reference: call.reference, outcome: 'standing', reason: this.whyKept(task, call) ?? 'Not reversed' }));
    const issuedAt = new Date().toISOString();
    task.statement ??= { organization: ORGANIZATION, taskId: task.id, quiesced: true, issuedAt, ...this.verdict(effects) };
    this.save(task);
  }
  verdict(effects) {
    if (!effects.length) return { type: 'no_compensation_required' };
    return { type: effects.every((e) => e.outcome === 'reversed') ? 'compensated' : 'not_compensated', effects };
  }
}
