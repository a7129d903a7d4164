// An A2A agent with the compensation extension. Designs and faults override single steps of it.
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import { Erp, LANDS_MS, sleep } from './erp.mjs';
import { CARD_KEY, journal, newKey, signed } from './support.mjs';

export const URI = 'urn:composite-finality:a2a-compensation:v1';
export const ORGANIZATION = 'https://supplier.example';
export const refusal = (code, message) => Object.assign(new Error(message), { rpc: code });

const isText = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;
const pending = (reason) => ({ type: 'pending', reason, retryAfterMs: 200 });
const error = (code) => ({ type: 'error', code });

export function wellFormed(data, type) {
  return data?.type === type && Object.keys(data).length === 4 && isText(data.taskId) &&
    isText(data.organization) && URL.canParse(data.organization) &&
    typeof data.key === 'string' && /^[A-Za-z0-9_-]{22,128}$/.test(data.key);
}

export class Agent {
  openStore = journal;
  old = false; // A2A 0.3
  resumes = false; // whether a task goes on after a restart
  anyCaller = false; // each credential is a caller with tasks of its own, and nobody gets 401
  fee = false;
  steps = 6;
  width = 1;
  tasks = new Map();
  working = new Map();
  undoing = new Map();

  // Start

  start(port, folder, world) {
    this.origin = `http://127.0.0.1:${port}`;
    this.erp = new Erp(world);
    this.store = this.openStore(folder);
    const before = this.store.rows.get('identity');
    if (!before) this.erp.reset();
    this.identity = before ? this.identityAfterRestart(before) : { serial: 1, key: newKey('statements-1') };
    this.store.put('identity', this.identity);
    for (const [key, t] of [...this.store.rows]) if (key !== 'identity') this.restore(t);
    http.createServer((request, response) => this.serve(request, response).catch(() => response.destroy())).listen(port, '127.0.0.1');
  }

  identityAfterRestart(identity) {
    return identity;
  }

  restore(t) {
    this.tasks.set(t.id, t);
    if (t.state === 'working' && (t.stop || !this.resumes)) this.save(t, { state: t.stop ? 'canceled' : 'failed' });
    const doubts = t.calls.filter((call) => ['ordering', 'reversing'].includes(call.state));
    if (doubts.length || t.state === 'working') this.occupy(t, this.findOut(t, doubts).then(() => this.work(t)));
  }

  /** Calls of the last life are over after LANDS_MS; then the books say what became of them. */
  async findOut(t, doubts) {
    await sleep(LANDS_MS + 100);
    this.lookUp(t, doubts);
  }

  lookUp(t, doubts) {
    const effects = this.erp.effects(t.id);
    for (const call of doubts) {
      const effect = effects.find((e) => e.reference === call.reference);
      call.state = !effect ? 'void' : effect.standing ? 'ordered' : 'reversed';
    }
    this.save(t);
  }

  save(t, changes) {
    this.store.put(t.id, this.stored(Object.assign(t, changes)));
  }

  stored(t) {
    return t;
  }

  // Work

  occupy(t, work) {
    this.working.set(t, work.then(() => this.working.delete(t)));
  }

  async work(t) {
    while (t.state === 'working' && !t.stop && t.calls.length < this.steps) {
      await Promise.all(Array.from({ length: this.width }, () => this.order(t)));
    }
    this.finish(t);
  }

  finish(t) {
    if (t.state === 'working') this.save(t, { state: t.stop ? 'canceled' : 'completed' });
  }

  async order(t) {
    const call = { reference: `PO-${t.id.slice(0, 8)}-${t.calls.length + 1}`, state: 'ordering' };
    t.calls.push(call);
    this.save(t);
    await this.erp.call({ kind: 'order', taskId: t.id, reference: call.reference });
    call.state = 'ordered';
    this.save(t);
  }

  stop(t) {
    this.save(t, { state: 'canceled' });
  }

  // Compensation

  async reverse(t, call) {
    call.state = 'reversing';
    this.save(t);
    await this.erp.call({ kind: 'reverse', taskId: t.id, reference: call.reference, fee: this.fee });
    call.state = 'reversed';
    this.save(t);
  }

  standing(t) {
    return t.calls.filter((call) => call.state === 'ordered');
  }

  reverseAll(t) {
    return Promise.all(this.standing(t).map((call) => this.reverse(t, call)));
  }

  async reverseInTurn(t) {
    for (const call of this.standing(t)) await this.reverse(t, call);
  }

  effects(t) {
    return t.calls.flatMap(({ reference, state }) => {
      if (state === 'ordered') return [{ reference, outcome: 'standing', reason: 'Already shipped' }];
      if (state !== 'reversed') return [];
      const fee = { reference: `${reference}/FEE`, outcome: 'standing', reason: 'Cancellation fee' };
      return [{ reference, outcome: 'reversed', reversal: `${reference}/C` }, ...(this.fee ? [fee] : [])];
    });
  }

  conclude(t) {
    if (t.statement) return;
    const effects = this.effects(t);
    const type = effects.every((e) => e.outcome === 'reversed') ? 'compensated' : 'not_compensated';
    const outcome = effects.length ? { type, effects } : { type: 'no_compensation_required' };
    this.save(t, { statement: { ...outcome, organization: ORGANIZATION, taskId: t.id, quiesced: true, issuedAt: new Date().toISOString() } });
  }

  /** Once for each task: waits for quiet, reverses, and stores the statement. */
  undo(t) {
    if (!this.undoing.has(t)) {
      const quiet = Promise.resolve(this.working.get(t));
      this.undoing.set(t, quiet.then(() => t.statement || this.reverseAll(t)).then(() => this.conclude(t)));
    }
    return this.undoing.get(t);
  }

  statement(t, key) {
    return { type: 'statement', jws: signed(this.identity.key, 'a2a-compensation+jws', { ...t.statement, key }).join('.') };
  }

  async compensate(t, key) {
    if (t.statement) return this.statement(t, key);
    if (t.state === 'working') return pending('task_not_ended');
    if (this.working.has(t)) return pending('calls_under_way');
    this.undo(t);
    return pending('reversing');
  }

  visible(id, caller) {
    const t = this.tasks.get(id);
    return t?.owner === caller ? t : undefined;
  }

  question(data, caller) {
    if (!wellFormed(data, 'compensate')) return error('malformed');
    if (data.organization !== ORGANIZATION) return error('other_organization');
    const t = this.visible(data.taskId, caller);
    return t ? this.compensate(t, data.key) : error('unknown_task');
  }

  // A2A

  view(t) {
    const state = this.old ? t.state : `TASK_STATE_${t.state.toUpperCase()}`;
    return { ...(this.old && { kind: 'task' }), id: t.id, contextId: t.contextId, status: { state } };
  }

  find(id, caller) {
    const t = this.visible(id, caller);
    if (!t) throw refusal(-32001, 'Task not found');
    return t;
  }

  isQuestion(message) {
    return message.metadata?.[URI] !== undefined;
  }

  async send({ message, configuration }, { caller, active }) {
    if (!message || typeof message !== 'object') throw refusal(-32602, 'No message');
    if (this.isQuestion(message, active)) {
      if (!active) throw refusal(-32008, 'The extension must be activated');
      const metadata = { [URI]: await this.question(message.metadata[URI], caller) };
      const reply = { messageId: randomUUID(), contextId: randomUUID(), extensions: [URI], metadata };
      const text = 'See the metadata.';
      return this.old
        ? { kind: 'message', role: 'agent', parts: [{ kind: 'text', text }], ...reply }
        : { message: { role: 'ROLE_AGENT', parts: [{ text }], ...reply } };
    }
    if (message.taskId && this.find(message.taskId, caller)) throw refusal(-32004, 'A task takes no further messages');
    const t = { id: randomUUID(), contextId: message.contextId || randomUUID(), owner: caller, state: 'working', calls: [] };
    this.tasks.set(t.id, t);
    this.save(t);
    this.occupy(t, sleep(150).then(() => this.work(t)));
    if (this.old ? configuration?.blocking : !configuration?.returnImmediately) await this.working.get(t);
    return this.old ? this.view(t) : { task: this.view(t) };
  }

  async cancel({ id, metadata }, { caller, active }) {
    const t = this.find(id, caller);
    if (t.state === 'working') this.stop(t);
    else if (t.state !== 'canceled') throw refusal(-32002, 'Task cannot be canceled');
    const data = metadata?.[URI];
    const fits = active && wellFormed(data, 'revoke') && data.organization === ORGANIZATION && data.taskId === id;
    const statement = fits ? await this.revoked(t, data.key) : undefined;
    return { ...this.view(t), metadata: statement && { [URI]: statement } };
  }

  revoked() {}

  dispatch(method, params, context) {
    if (method === (this.old ? 'message/send' : 'SendMessage')) return this.send(params, context);
    if (method === (this.old ? 'tasks/cancel' : 'CancelTask')) return this.cancel(params, context);
    if (method === (this.old ? 'tasks/get' : 'GetTask')) return this.view(this.find(params.id, context.caller));
    if (method !== 'ListTasks' || this.old) throw refusal(-32601, 'Method not found');
    const tasks = [...this.tasks.values()]
      .filter((t) => this.visible(t.id, context.caller) && (!params.contextId || t.contextId === params.contextId));
    return { tasks: tasks.map((t) => this.view(t)), nextPageToken: '', pageSize: tasks.length, totalSize: tasks.length };
  }

  card() {
    const { d, ...key } = this.identity.key;
    const url = `${this.origin}/a2a`;
    const params = { organization: ORGANIZATION, manifest: `${this.origin}/manifest.json`, serial: this.identity.serial, keys: [key] };
    const card = {
      name: 'Purchasing', description: 'Orders what it is told to', version: '1.0.0',
      supportedInterfaces: [{ url, protocolBinding: 'JSONRPC', protocolVersion: this.old ? '0.3' : '1.0' }],
      capabilities: { streaming: false, extensions: [{ uri: URI, description: 'Undoes what a revoked task has done', params }] },
      defaultInputModes: ['text/plain'], defaultOutputModes: ['text/plain'],
      skills: [{ id: 'purchase', name: 'Purchase', description: 'Orders a thing', tags: ['procurement'] }],
    };
    const [header, , signature] = signed(CARD_KEY, 'JOSE', card);
    const earlier = this.old && { url, protocolVersion: '0.3.0', preferredTransport: 'JSONRPC' };
    return { ...card, ...earlier, signatures: [{ protected: header, signature }] };
  }

  async serve(request, response) {
    const reply = (status, body) =>
      response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-cache' }).end(JSON.stringify(body));
    const path = request.url.split('?')[0];
    if (path === '/.well-known/agent-card.json') return reply(200, this.card());
    if (path === '/manifest.json') return reply(200, JSON.parse(fs.readFileSync(new URL('manifest.json', import.meta.url))));
    if (path !== '/a2a' || request.method !== 'POST') return reply(404, {});
    const chunks = [];
    let size = 0;
    for await (const chunk of request) if ((size += chunk.length) <= 8 << 20) chunks.push(chunk);
    if (size > 8 << 20) return reply(413, {});
    const caller = request.headers.authorization ?? '';
    if (!this.anyCaller && caller !== 'Bearer buyer') return reply(401, {});
    const header = this.old ? 'x-a2a-extensions' : 'a2a-extensions';
    const active = (request.headers[header] ?? '').split(',').some((uri) => uri.trim() === URI);
    if (active) response.setHeader(header, URI);
    let id = null;
    try {
      const call = JSON.parse(Buffer.concat(chunks));
      id = call?.id ?? null;
      reply(200, { jsonrpc: '2.0', id, result: await this.dispatch(call?.method, call?.params ?? {}, { caller, active }) });
    } catch (failure) {
      const code = failure.rpc ?? (failure instanceof SyntaxError ? -32700 : -32603);
      reply(200, { jsonrpc: '2.0', id, error: { code, message: failure.message } });
    }
  }
}
