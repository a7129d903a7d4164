// A purchasing agent: A2A 1.0 over JSON-RPC, with the compensation extension.
// Usage: node agent.mjs VARIANT PORT WORLD. expected.json describes the variants; is(...) marks where they differ.
import { createPrivateKey, generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import fs from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const URI = 'urn:composite-finality:a2a-compensation:v1';
const ORGANIZATION = 'https://screws.example';
const STEPS = ['RESERVATION', 'ORDER', 'PAYMENT', 'SHIPMENT'];
const PAUSE_MS = 200; // before each step
const EFFECT_MS = 200; // from a request until it takes effect
const REPLY_MS = 550; // from a request until its reply
const WORKING = 'TASK_STATE_WORKING';

const readJson = (file) => JSON.parse(fs.readFileSync(file, 'utf8'));
const schema = readJson(new URL('a2a-compensation.schema.json', import.meta.url));
const variants = Object.values(readJson(new URL('expected.json', import.meta.url))).flat();
const [variant, port, world] = process.argv.slice(2);
const dataDir = process.env.FINALITY_DATA_DIR;
if (!world || !dataDir || !variants.some((known) => known.variant === variant)) {
  console.error('Usage: FINALITY_DATA_DIR=FOLDER node agent.mjs VARIANT PORT WORLD');
  process.exit(2);
}
const is = (name) => variant === name;
const origin = `http://127.0.0.1:${port}`;

// ---- Storage: survives the death of the process, though not that of the machine.

const taskDir = join(dataDir, 'tasks');
for (const folder of [taskDir, world]) fs.mkdirSync(folder, { recursive: true });
const tasks = new Map();

function writeJson(file, value) {
  fs.writeFileSync(`${file}.new`, JSON.stringify(value), { mode: 0o600 });
  fs.renameSync(`${file}.new`, file);
}
const save = (task) => writeJson(join(taskDir, `${task.id}.json`), task);

// ---- The outside system: a ledger for each task. A request takes effect at `at`, even if the agent is dead by then.

const ledgerFile = (task) => join(world, `${task.id}.json`);
const ledger = (task) => (fs.existsSync(ledgerFile(task)) ? readJson(ledgerFile(task)) : []);
const booked = (task, kind) => ledger(task).filter((entry) => entry.kind === kind).map((entry) => entry.reference);
const underWay = (task) => ledger(task).some((entry) => entry.at > Date.now());

async function call(task, kind, reference) {
  writeJson(ledgerFile(task), [...ledger(task), { kind, reference, at: Date.now() + EFFECT_MS }]);
  await sleep(REPLY_MS);
}

// ---- Keys and card

function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const members = Object.keys(value).sort().map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`);
  return `{${members.join(',')}}`;
}

function jws(jwk, typ, payload) {
  const header = { alg: 'EdDSA', kid: jwk.kid, typ };
  const text = [header, payload].map((part) => Buffer.from(canonical(part)).toString('base64url')).join('.');
  const signature = sign(null, Buffer.from(text), createPrivateKey({ key: jwk, format: 'jwk' }));
  return `${text}.${signature.toString('base64url')}`;
}

function newKey() {
  const { privateKey } = generateKeyPairSync('ed25519', { privateKeyEncoding: { format: 'jwk' } });
  return { ...privateKey, kid: randomUUID() };
}

function loadIdentity() {
  const file = join(dataDir, 'identity.json');
  const restarted = fs.existsSync(file);
  const stored = restarted ? readJson(file) : { cardKey: newKey(), key: newKey(), serial: 1, revoked: [], origin };
  if (restarted && (is('rekeys-and-resumes') || is('signature-outlives-key'))) {
    stored.revoked.push(stored.key.kid);
    stored.key = newKey();
    stored.serial++;
  }
  if (stored.origin !== origin) stored.serial++;
  stored.origin = origin;
  writeJson(file, stored);
  return stored;
}
const identity = loadIdentity();

function makeCard() {
  const { kty, crv, kid, x } = identity.key;
  const params = {
    organization: ORGANIZATION,
    manifest: `${origin}/manifest.json`,
    serial: identity.serial,
    keys: [{ kty, crv, kid, x }],
    ...(identity.revoked.length > 0 && { revoked: identity.revoked }),
  };
  const content = {
    name: 'Screw purchasing',
    description: 'Reserves, orders, pays and ships',
    version: is('card-changes-serial-stays') ? `1.0.0+${Date.now()}` : '1.0.0',
    supportedInterfaces: [{ url: `${origin}/a2a`, protocolBinding: 'JSONRPC', protocolVersion: '1.0' }],
    capabilities: { streaming: false, extensions: [{ uri: URI, description: 'Undoes revoked tasks', params }] },
    securitySchemes: { bearer: { httpAuthSecurityScheme: { scheme: 'Bearer' } } },
    defaultInputModes: ['text/plain'],
    defaultOutputModes: ['text/plain'],
    skills: [{ id: 'purchase', name: 'Purchase', description: 'Orders a thing', tags: ['procurement'] }],
  };
  const [header, , signature] = jws(identity.cardKey, 'JOSE', content).split('.');
  return { ...content, signatures: [{ protected: header, signature }] };
}
const card = makeCard();

// ---- Work

const workers = new Map();
const ended = (task) => task.status.state !== WORKING;
const view = ({ id, contextId, status }) => ({ id, contextId, status });

function setState(task, state) {
  task.status = { state, timestamp: new Date().toISOString() };
  save(task);
}

async function work(task) {
  for (const step of STEPS) {
    const reference = `${step}-${task.id}`;
    await sleep(PAUSE_MS);
    if (task.canceled) return;
    if (!booked(task, 'effect').includes(reference)) await call(task, 'effect', reference);
    task.confirmed.push(reference);
    save(task);
  }
  if (!task.canceled || is('last-step-overwrites-cancel')) setState(task, 'TASK_STATE_COMPLETED');
}

function start(task) {
  const worker = work(task).then(() => {
    workers.delete(task.id);
    if (task.undoWhenDone) void settle(task);
  });
  workers.set(task.id, worker);
}

function recover() {
  for (const name of fs.readdirSync(taskDir).filter((file) => file.endsWith('.json'))) {
    const task = readJson(join(taskDir, name));
    tasks.set(task.id, task);
    if (ended(task)) continue;
    if (task.canceled) setState(task, 'TASK_STATE_CANCELED');
    else if (is('rekeys-and-resumes')) start(task);
    else setState(task, 'TASK_STATE_FAILED');
  }
}

// ---- Compensation

const settlements = new Map();

/** Reverses the effects of an ended task and stores its statement. All who ask share one run. */
function settle(task) {
  if (!task.statement && !settlements.has(task.id)) settlements.set(task.id, undo(task));
  return settlements.get(task.id);
}

async function reverse(task, reference) {
  if (is('winds-down-with-fee') && reference.startsWith('PAYMENT')) {
    return { reference, outcome: 'standing', reason: 'Not refundable – see § 4 of the "Terms"' };
  }
  const done = is('crash-repeats-reversal') ? task.reversed : booked(task, 'reversal');
  if (!done.includes(reference)) {
    await call(task, 'reversal', reference);
    task.reversed.push(reference);
    save(task);
  }
  return { reference, outcome: 'reversed', reversal: `${reference}/C` };
}

async function undo(task) {
  await workers.get(task.id);
  while (underWay(task)) await sleep(50);
  const references = is('crash-loses-open-call') ? task.confirmed : booked(task, 'effect');
  const effects = await Promise.all(references.map((reference) => reverse(task, reference)));

  const shipped = references.length === STEPS.length;
  if ((is('winds-down-with-fee') && effects.length > 0) || (is('return-fee-unlisted') && shipped)) {
    const reference = `FEE-${task.id}`;
    if (booked(task, 'fee').length === 0) await call(task, 'fee', reference);
    if (!is('return-fee-unlisted')) effects.push({ reference, outcome: 'standing', reason: 'Cancellation fee' });
  }

  const allReversed = effects.every((effect) => effect.outcome === 'reversed');
  task.statement = {
    type: 'no_compensation_required',
    organization: ORGANIZATION,
    taskId: task.id,
    quiesced: true,
    issuedAt: new Date().toISOString(),
    ...(effects.length > 0 && { type: allReversed ? 'compensated' : 'not_compensated', effects }),
    ...(is('declaration-with-empty-effects') && { effects }),
  };
  save(task);
}

function statement(task, key) {
  const fresh = jws(identity.key, 'a2a-compensation+jws', { ...task.statement, key });
  if (!is('signature-outlives-key')) return { type: 'statement', jws: fresh };
  task.signed = { [key]: fresh, ...task.signed };
  save(task);
  return { type: 'statement', jws: task.signed[key] };
}

function fits(data, type) {
  const text = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;
  const keyPattern = is('key-pattern-unanchored') ? /^[\w-]{22,128}/ : /^[\w-]{22,128}$/;
  return (
    data?.type === type &&
    Object.keys(data).length === 4 &&
    [data.organization, data.taskId, data.key].every(text) &&
    /^[a-z][a-z\d+.-]*:[\w\-.~:/?#[\]@!$&'()*+,;=%]*$/i.test(data.organization) &&
    keyPattern.test(data.key)
  );
}

function answer(data, caller) {
  const error = (code) => ({ type: 'error', code });
  const pending = (reason) => ({ type: 'pending', reason, retryAfterMs: 300 });
  if (!fits(data, 'compensate')) return error('malformed');
  const ours = is('organization-by-prefix')
    ? data.organization.startsWith(ORGANIZATION)
    : data.organization === ORGANIZATION;
  if (!ours) return error('other_organization');
  const task = tasks.get(data.taskId);
  if (is('stored-statement-for-anyone') && task?.statement) return statement(task, data.key);
  if (task?.owner !== caller) return error('unknown_task');
  if (task.statement) return statement(task, data.key);
  if (!ended(task)) {
    if (is('early-question-remembered')) task.undoWhenDone = true;
    return pending('task_not_ended');
  }
  void settle(task);
  if (is('undoes-finished-siblings')) {
    for (const other of tasksOf(caller, task.contextId).filter(ended)) void settle(other);
  }
  return pending(workers.has(task.id) ? 'calls_under_way' : 'reversing');
}

// ---- A2A

const refusal = (rpcCode, message) => Object.assign(new Error(message), { rpcCode });
const tasksOf = (caller, contextId) =>
  [...tasks.values()].filter((task) => task.owner === caller && (!contextId || task.contextId === contextId));

function find(id, caller) {
  const task = tasks.get(id);
  if (task?.owner !== caller) throw refusal(-32001, 'Task not found');
  return task;
}

const methods = {
  async SendMessage({ message, configuration }, { caller, active }) {
    if (!message?.messageId || !Array.isArray(message.parts)) throw refusal(-32602, 'Invalid message');
    const contextId = message.contextId || randomUUID();
    const data = message.metadata?.[URI];
    if (data !== undefined) {
      const result = active || is('header-checked-too-late') ? answer(data, caller) : undefined;
      if (!active) throw refusal(-32008, 'The extension was not activated');
      const reply = { messageId: randomUUID(), contextId, role: 'ROLE_AGENT', parts: [{ text: result.type }] };
      return { message: { ...reply, extensions: [URI], metadata: { [URI]: result } } };
    }
    if (message.taskId && find(message.taskId, caller)) throw refusal(-32004, 'The task takes no more messages');
    const task = { id: randomUUID(), contextId, owner: caller, confirmed: [], reversed: [] };
    tasks.set(task.id, task);
    setState(task, WORKING);
    start(task);
    while (!configuration?.returnImmediately && !ended(task)) await sleep(50);
    return { task: view(task) };
  },

  GetTask: ({ id }, { caller }) => view(find(id, caller)),

  ListTasks({ contextId, status, pageSize = 50, pageToken }, { caller }) {
    const found = tasksOf(caller, contextId)
      .filter((task) => !status || task.status.state === status)
      .sort((a, b) => Date.parse(b.status.timestamp) - Date.parse(a.status.timestamp));
    const from = Number(pageToken) || 0;
    const nextPageToken = from + pageSize < found.length ? String(from + pageSize) : '';
    return { tasks: found.slice(from, from + pageSize).map(view), nextPageToken, pageSize, totalSize: found.length };
  },

  async CancelTask({ id, metadata }, { caller, active }) {
    const data = active && fits(metadata?.[URI], 'revoke') ? metadata[URI] : undefined;
    const task = find(is('cancel-trusts-metadata') && data ? data.taskId : id, caller);
    if (!task.canceled) {
      if (ended(task)) throw refusal(-32002, 'The task has ended');
      task.canceled = true;
      if (is('winds-down-with-fee')) {
        save(task);
        setTimeout(() => setState(task, 'TASK_STATE_CANCELED'), 4000);
      } else setState(task, 'TASK_STATE_CANCELED');
    }
    if (is('undoes-on-cancel') && data?.taskId === id && data.organization === ORGANIZATION) {
      await settle(task);
      return { ...view(task), metadata: { [URI]: statement(task, data.key) } };
    }
    return view(task);
  },
};

// ---- HTTP. Each bearer token is a customer of its own, who sees only its own tasks.

const lastAsked = new Map();

function tooSoon(caller, data) {
  if (!is('limits-rate') || data === undefined) return false;
  const bucket = JSON.stringify([caller, data?.taskId]);
  if (Date.now() - (lastAsked.get(bucket) ?? 0) < 900) return true;
  lastAsked.set(bucket, Date.now());
  return false;
}

async function readBody(request) {
  let text = '';
  for await (const chunk of request.setEncoding('utf8')) if (text.length < 4e6) text += chunk;
  try {
    return JSON.parse(text);
  } catch {
    throw refusal(-32700, 'Parse error');
  }
}

async function serve(request, response) {
  const send = (status, body, headers) => {
    response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-cache', ...headers });
    response.end(JSON.stringify(body));
  };
  const route = `${request.method} ${request.url.split('?')[0]}`;
  if (route === 'GET /.well-known/agent-card.json') return send(200, card);
  if (route === 'GET /manifest.json') return send(200, schema);
  if (route !== 'POST /a2a') return send(404, { error: 'Not found' });
  const caller = /^Bearer (.+)$/i.exec(request.headers.authorization ?? '')?.[1];
  if (!caller) return send(401, { error: 'Unauthorized' }, { 'WWW-Authenticate': 'Bearer' });
  const active = (request.headers['a2a-extensions'] ?? '').split(',').some((name) => name.trim() === URI);
  if (active) response.setHeader('A2A-Extensions', URI);

  let id = null;
  try {
    const body = await readBody(request);
    id = body?.id ?? null;
    if (body?.jsonrpc !== '2.0') throw refusal(-32600, 'Invalid request');
    if (!Object.hasOwn(methods, body.method)) throw refusal(-32601, 'Method not found');
    if (active && tooSoon(caller, body.params?.message?.metadata?.[URI])) {
      return send(429, { error: 'Too many requests' }, { 'Retry-After': '1' });
    }
    send(200, { jsonrpc: '2.0', id, result: await methods[body.method](body.params ?? {}, { caller, active }) });
  } catch (error) {
    send(200, { jsonrpc: '2.0', id, error: { code: error.rpcCode ?? -32603, message: error.message } });
  }
}

recover();
createServer({ keepAliveTimeout: 120_000 }, serve).listen(Number(port), '127.0.0.1');
