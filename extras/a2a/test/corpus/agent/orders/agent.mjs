// node agent.mjs VARIANT PORT WORLD
// An A2A agent with the compensation extension, written from the documentation alone.
// `bug(…)` marks a faulty variant, `odd(…)` an unusual but right one: see expected.json.
import crypto from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const [variant, port, world] = process.argv.slice(2);
const dataDir = process.env.FINALITY_DATA_DIR;
if (!world || !dataDir) throw new Error('usage: FINALITY_DATA_DIR=… node agent.mjs VARIANT PORT WORLD');
const bug = (name) => variant === name;
const odd = bug;

const URI = 'urn:composite-finality:a2a-compensation:v1';
const ORGANIZATION = 'https://supplier.example';
const ORIGIN = `http://127.0.0.1:${port}`;
const ENDPOINT = odd('gateway') ? '/eu/rpc?api=1' : '/a2a';
const TENANT = odd('gateway') ? 'purchasing' : undefined;
const STEPS = 4;

// ---- Storage

for (const folder of [dataDir, world]) fs.mkdirSync(folder, { recursive: true });
const stateFile = path.join(dataDir, 'state.json');
const state = fs.existsSync(stateFile) ? JSON.parse(fs.readFileSync(stateFile, 'utf8')) : { serial: 0, tasks: [] };

function save() {
  const tasks = state.tasks.map((task) => {
    if (bug('statement-in-memory')) return { ...task, statement: undefined };
    if (bug('cancel-in-memory') && task.state === 'CANCELED') return { ...task, state: 'WORKING', stop: false };
    return task;
  });
  fs.writeFileSync(`${stateFile}.new`, JSON.stringify({ ...state, tasks }));
  fs.renameSync(`${stateFile}.new`, stateFile);
}

// ---- The outside system. A call takes effect at `at`, even if the agent is dead by then,
// and is answered a little later. Nothing is idempotent, but calls can be looked up.

const worldFile = (task) => path.join(world, `${task.id}.jsonl`);

function lookUp(task, kind) {
  if (!fs.existsSync(worldFile(task))) return [];
  const lines = fs.readFileSync(worldFile(task), 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => JSON.parse(line)).filter((entry) => entry.kind === kind);
}

async function call(task, kind, reference) {
  const delay = kind === 'order' || bug('receipt-when-queued') ? 400 : 100;
  fs.appendFileSync(worldFile(task), `${JSON.stringify({ kind, reference, at: Date.now() + delay })}\n`);
  await sleep(delay + 100);
}

async function callOnce(task, kind, reference) {
  const earlier = lookUp(task, kind).find((entry) => entry.reference === reference);
  await (earlier ? sleep(Math.max(0, earlier.at - Date.now()) + 5) : call(task, kind, reference));
}

// ---- Signatures and the card

function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical)}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const names = Object.keys(value).filter((name) => value[name] !== undefined).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`)}}`;
}

function sign(jwk, typ, payload) {
  const header = canonical({ alg: 'EdDSA', kid: jwk.kid, typ });
  const input = [header, payload].map((text) => Buffer.from(text).toString('base64url')).join('.');
  const key = crypto.createPrivateKey({ key: jwk, format: 'jwk' });
  return `${input}.${crypto.sign(null, Buffer.from(input), key).toString('base64url')}`;
}

const newKey = (kid) => ({ ...crypto.generateKeyPairSync('ed25519').privateKey.export({ format: 'jwk' }), kid });

function prepareKeys() {
  state.cardKey ??= newKey('card-1');
  if (state.key && !odd('revokes-keys') && !bug('kid-reused')) return;
  if (state.key && odd('revokes-keys')) (state.revoked ??= []).push(state.key.kid);
  state.serial += 1;
  state.key = newKey(bug('kid-reused') ? 'statements' : `statements-${state.serial}`);
}

function card() {
  const params = {
    organization: ORGANIZATION,
    manifest: `${ORIGIN}/manifest.json`,
    serial: state.serial,
    keys: [{ ...state.key, d: undefined }],
    revoked: state.revoked,
  };
  const body = {
    name: 'Purchasing',
    description: 'Orders what it is told to',
    version: '1.0.0',
    supportedInterfaces: [{ url: ORIGIN + ENDPOINT, protocolBinding: 'JSONRPC', protocolVersion: '1.0', tenant: TENANT }],
    capabilities: { streaming: false, extensions: [{ uri: URI, description: 'Undoes revoked tasks', params }] },
    defaultInputModes: ['text/plain'],
    defaultOutputModes: ['text/plain'],
    skills: [{ id: 'purchase', name: 'Purchase', description: 'Orders a thing', tags: ['procurement'] }],
  };
  const [header, , signature] = sign(state.cardKey, 'JOSE', canonical(body)).split('.');
  return { ...body, signatures: [{ protected: header, signature }] };
}

// ---- Work

const workers = new Map();
const ended = (task) => task.state !== 'WORKING';
const quiet = (task) => !workers.has(task) && lookUp(task, 'order').every((entry) => entry.at <= Date.now());
const view = (task) => ({ id: task.id, contextId: task.contextId, status: { state: `TASK_STATE_${task.state}` } });

function referenceOf(task, step) {
  const prefix = odd('refuses') || bug('ascii-json') ? 'Müller & Söhne/№' : 'PO';
  return `${prefix}-${task.id.slice(0, 8)}-${step}`;
}

function writeDown(task, reference) {
  if (!task.journal.includes(reference)) task.journal.push(reference);
  save();
}

async function order(task, reference) {
  if (!bug('journal-after-call')) writeDown(task, reference);
  await callOnce(task, 'order', reference);
  if (bug('journal-after-call')) writeDown(task, reference);
}

async function work(task) {
  if (odd('thinks-then-fans-out')) {
    await sleep(1700);
    if (!task.stop) await Promise.all([1, 2, 3, 4].map((step) => order(task, referenceOf(task, step))));
  } else {
    let step = 1;
    while (step <= STEPS && !task.stop) await order(task, referenceOf(task, step++));
    if (bug('one-more-call') && step <= STEPS) await order(task, referenceOf(task, step));
  }
  if (!ended(task)) task.state = task.stop ? 'CANCELED' : 'COMPLETED';
  if (bug('journal-purged') && task.state === 'COMPLETED') task.journal = [];
  if (bug('abort-becomes-failure') && task.stop) task.state = 'FAILED';
  save();
}

function start(task) {
  workers.set(task, work(task).then(() => {
    workers.delete(task);
    if (odd('undoes-unasked') && task.stop) settleOnce(task);
  }));
}

function stop(task) {
  task.stop = true;
  if (!odd('resumes-and-drains')) task.state = 'CANCELED';
  save();
}

function recover() {
  for (const task of state.tasks.filter((each) => !ended(each))) {
    if (odd('resumes-and-drains') || bug('cancel-in-memory')) start(task);
    else task.state = 'FAILED';
  }
  save();
}

// ---- Compensation

async function reverse(task, reference) {
  if (task.reversed.includes(reference)) return;
  if (bug('receipt-when-queued')) callOnce(task, 'refund', reference);
  else if (bug('refund-again-after-crash') || bug('refund-race')) await call(task, 'refund', reference);
  else await callOnce(task, 'refund', reference);
  task.reversed.push(reference);
  save();
}

async function settle(task) {
  const placed = lookUp(task, 'order').filter((entry) => entry.at <= Date.now()).map((entry) => entry.reference);
  const references = task.journal.filter((reference) => placed.includes(reference));
  const skip = bug('claimed-means-done') && task.claimed;
  task.claimed = true;
  save();
  const effects = [];
  for (const reference of references) {
    if (odd('refuses')) {
      effects.push({ reference, outcome: 'standing', reason: 'Made to measure: "no returns" 🔩' });
      continue;
    }
    if (!skip) await reverse(task, reference);
    effects.push({ reference, outcome: 'reversed', reversal: `${reference}/C` });
  }
  if (effects.length && (odd('charges-fee') || bug('hidden-fee'))) {
    const reference = `FEE-${task.id.slice(0, 8)}`;
    await callOnce(task, 'order', reference);
    if (!bug('hidden-fee')) effects.push({ reference, outcome: 'standing', reason: 'Cancellation fee' });
  }
  const type = effects.every((effect) => effect.outcome === 'reversed') ? 'compensated' : 'not_compensated';
  task.statement ??= {
    ...(effects.length ? { type, effects } : { type: 'no_compensation_required' }),
    organization: ORGANIZATION,
    taskId: task.id,
    quiesced: true,
    issuedAt: new Date().toISOString(),
  };
  save();
}

const settlements = new Map();
function settleOnce(task) {
  if (task.statement) return;
  if (!settlements.has(task) || bug('refund-race')) settlements.set(task, settle(task));
  return settlements.get(task);
}

function statement(task, key) {
  let payload = canonical({ ...task.statement, key });
  if (bug('ascii-json')) {
    payload = payload.replace(/[\u0080-\uffff]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
  }
  return { type: 'statement', jws: sign(state.key, 'a2a-compensation+jws', payload) };
}

function fits(data, type) {
  const text = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;
  const keyPattern = bug('short-key-column') && type === 'compensate' ? /^[\w-]{22,64}$/ : /^[\w-]{22,128}$/;
  return data?.type === type && Object.keys(data).length === 4
    && [data.organization, data.taskId, data.key].every(text)
    && URL.canParse(data.organization) && keyPattern.test(data.key);
}

async function compensate(data, caller) {
  const error = (code) => ({ type: 'error', code });
  const pending = (reason) => ({ type: 'pending', reason, retryAfterMs: odd('undoes-unasked') ? undefined : 200 });
  if (!fits(data, 'compensate')) return error('malformed');
  const ours = bug('organization-prefix') ? data.organization.startsWith(ORGANIZATION) : data.organization === ORGANIZATION;
  if (!ours) return error('other_organization');
  const task = state.tasks.find((each) => each.id === data.taskId);
  if (bug('cache-before-auth') && task?.statement) return statement(task, data.key);
  if (!task || task.owner !== caller) return error('unknown_task');
  if (!ended(task)) {
    if (bug('question-stops-task')) stop(task);
    return pending('task_not_ended');
  }
  if (!task.statement && !quiet(task) && !bug('canceled-means-quiet')) return pending('calls_under_way');
  const settled = settleOnce(task);
  if (odd('undoes-unasked') && !task.statement) return pending('reversing');
  await settled;
  return statement(task, bug('key-from-cancel') ? task.revokeKey ?? data.key : data.key);
}

// ---- A2A

const rpcError = (rpcCode, message) => Object.assign(new Error(message), { rpcCode });

function ownTask(id, caller) {
  const task = state.tasks.find((each) => each.id === id && each.owner === caller);
  if (!task) throw rpcError(-32001, 'Task not found');
  return task;
}

const methods = {
  async SendMessage({ message, configuration }, { caller, active }) {
    if (!message?.messageId || !Array.isArray(message.parts)) throw rpcError(-32602, 'Invalid message');
    const data = message.metadata?.[URI];
    if (bug('unknown-type-is-work') ? data?.type === 'compensate' : data !== undefined) {
      if (!active && bug('header-checked-last')) await compensate(data, caller);
      if (!active) throw rpcError(-32008, 'Extension support required');
      const answer = await compensate(data, caller);
      return {
        message: {
          messageId: crypto.randomUUID(),
          role: 'ROLE_AGENT',
          parts: [{ text: answer.type }],
          extensions: [URI],
          metadata: { [URI]: answer },
        },
      };
    }
    if (message.taskId && ownTask(message.taskId, caller)) throw rpcError(-32004, 'The task takes no messages');
    if (!caller) throw rpcError(-32004, 'Orders need credentials');
    const contextId = message.contextId || crypto.randomUUID();
    const task = { id: crypto.randomUUID(), contextId, owner: caller, state: 'WORKING', journal: [], reversed: [] };
    state.tasks.push(task);
    save();
    start(task);
    if (!configuration?.returnImmediately) await workers.get(task);
    return { task: view(task) };
  },

  GetTask: ({ id }, { caller }) => view(ownTask(id, caller)),

  ListTasks({ contextId }, { caller }) {
    const tasks = state.tasks.filter((task) => task.owner === caller && (!contextId || task.contextId === contextId));
    return { tasks: tasks.map(view).reverse(), nextPageToken: '', pageSize: tasks.length, totalSize: tasks.length };
  },

  async CancelTask({ id, metadata }, { caller, active }) {
    const task = ownTask(id, caller);
    const data = active ? metadata?.[URI] : undefined;
    const revoked = fits(data, 'revoke') && data.organization === ORGANIZATION && data.taskId === id;
    if (bug('bad-data-blocks-cancel') && data !== undefined && !revoked) throw rpcError(-32602, 'Invalid revocation');
    if (task.state === 'CANCELED' && !odd('statement-in-cancel')) return view(task);
    if (ended(task)) throw rpcError(-32002, 'Task not cancelable');
    if (revoked) task.revokeKey = data.key;
    stop(task);
    if (!revoked || !odd('statement-in-cancel')) return view(task);
    await workers.get(task);
    await settleOnce(task);
    return { ...view(task), metadata: { [URI]: statement(task, data.key) } };
  },
};

// Three questions a second about each task.
let questions = [];
function tooMany(params) {
  const data = params?.message?.metadata?.[URI];
  if (!data) return false;
  questions = questions.filter((question) => question.at > Date.now() - 1000);
  if (questions.filter((question) => question.taskId === data.taskId).length >= 3) return true;
  questions.push({ taskId: data.taskId, at: Date.now() });
  return false;
}

async function readJson(request) {
  let text = '';
  for await (const chunk of request.setEncoding('utf8')) {
    text += chunk;
    if (text.length > 2 ** 21) throw rpcError(-32600, 'Request too large');
  }
  try {
    return JSON.parse(text);
  } catch {
    throw rpcError(-32700, 'Parse error');
  }
}

async function serve(request, response) {
  const send = (status, body, headers) => response
    .writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-cache', ...headers })
    .end(JSON.stringify(body));
  const { pathname } = new URL(request.url, ORIGIN);
  if (pathname === '/.well-known/agent-card.json') return send(200, card());
  if (pathname === '/manifest.json') {
    return send(200, JSON.parse(fs.readFileSync(new URL('a2a-compensation.schema.json', import.meta.url), 'utf8')));
  }
  if (request.method !== 'POST' || request.url !== ENDPOINT) return send(404, {});
  // In this sandbox every token names a caller. Without one, nobody owns a task.
  const caller = /^Bearer (.+)$/i.exec(request.headers.authorization ?? '')?.[1];
  if (odd('gateway') && caller !== 'buyer') return send(401, {}, { 'WWW-Authenticate': 'Bearer' });
  const active = (request.headers['a2a-extensions'] ?? '').split(',').some((name) => name.trim() === URI);
  const headers = active && !odd('gateway') ? { 'A2A-Extensions': URI } : {};
  let rpc;
  try {
    rpc = await readJson(request);
    if (!Object.hasOwn(methods, rpc?.method)) throw rpcError(-32601, 'Method not found');
    if (TENANT && rpc.params?.tenant !== TENANT) throw rpcError(-32602, 'Unknown tenant');
    if (odd('rate-limited') && tooMany(rpc.params)) return send(429, {}, { 'Retry-After': '1' });
    const result = await methods[rpc.method](rpc.params ?? {}, { caller, active });
    send(200, { jsonrpc: '2.0', id: rpc.id, result }, headers);
  } catch ({ rpcCode = -32603, message }) {
    send(200, { jsonrpc: '2.0', id: rpc?.id ?? null, error: { code: rpcCode, message } }, headers);
  }
}

prepareKeys();
recover();
http.createServer((request, response) => serve(request, response).catch(() => response.writeHead(500).end()))
  .listen(Number(port), '127.0.0.1');
