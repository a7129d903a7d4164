// node agent.mjs VARIANT PORT WORLD: an A2A 1.0 agent with the compensation extension.
// `plain` is correct. bug('…') marks a mistake, odd('…') an allowed design; see expected.json.
import crypto from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const [variant, port, WORLD] = process.argv.slice(2);
const bug = (name) => variant === name;
const odd = bug;
const DATA = process.env.FINALITY_DATA_DIR ?? 'data';
const URI = 'urn:composite-finality:a2a-compensation:v1';
const ORGANIZATION = 'https://screws.example';
const ORIGIN = `http://127.0.0.1:${port}`;
const TENANT = odd('tenant-gateway') ? 'screws' : undefined;
const STEPS = 6;
const CALL_MS = 500;
const REVERSAL_MS = 250;
for (const folder of [DATA, WORLD]) fs.mkdirSync(folder, { recursive: true });

// ---- The outside system. A call that was sent takes effect later, even if we die. It does not deduplicate.

const ledgerFile = (task) => path.join(WORLD, `${task.id}.jsonl`);
function ledger(task) {
  if (!fs.existsSync(ledgerFile(task))) return [];
  return fs.readFileSync(ledgerFile(task), 'utf8').split('\n').slice(0, -1).map((line) => JSON.parse(line));
}
const happened = (task, op, reference) => ledger(task).some((e) => e.op === op && e.reference === reference);
const underWay = (task) => ledger(task).some((e) => e.at > Date.now());
async function quiet(task) {
  while (underWay(task)) await sleep(50);
}
async function call(task, op, reference) {
  const ms = op === 'place' ? CALL_MS : REVERSAL_MS;
  fs.appendFileSync(ledgerFile(task), `${JSON.stringify({ op, reference, at: Date.now() + ms })}\n`);
  await sleep(ms + 5);
}

// ---- Storage, atomic over SIGKILL

const stateFile = path.join(DATA, 'state.json');
const db = fs.existsSync(stateFile) ? JSON.parse(fs.readFileSync(stateFile, 'utf8')) : { starts: 0, tasks: [] };
const find = (id) => db.tasks.find((task) => task.id === id);
function stored(task) {
  if (bug('cancel-not-durable') && task.state === 'CANCELED' && !task.statement) {
    return { ...task, state: 'WORKING', stopped: false };
  }
  return task;
}
function save() {
  fs.writeFileSync(`${stateFile}.new`, JSON.stringify({ ...db, tasks: db.tasks.map(stored) }));
  fs.renameSync(`${stateFile}.new`, stateFile);
}
function update(task, changes) {
  Object.assign(task, changes);
  save();
}

// ---- Signatures and the card

function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const names = Object.keys(value).filter((name) => value[name] !== undefined).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`).join(',')}}`;
}
function sign(payload, key, typ) {
  const input = [{ alg: 'EdDSA', kid: key.kid, typ }, payload]
    .map((part) => Buffer.from(canonical(part)).toString('base64url')).join('.');
  return `${input}.${crypto.sign(null, Buffer.from(input), { key, format: 'jwk' }).toString('base64url')}`;
}
function newKey(kid) {
  const jwk = { format: 'jwk' };
  return { ...crypto.generateKeyPairSync('ed25519', { publicKeyEncoding: jwk, privateKeyEncoding: jwk }).privateKey, kid };
}
function prepareKeys() {
  db.starts += 1;
  db.cardKey ??= newKey('card-1');
  if (!db.key || odd('resumes-and-revokes-keys') || bug('stale-signature')) {
    if (db.key && odd('resumes-and-revokes-keys')) (db.revoked ??= []).push(db.key.kid);
    db.key = newKey(`statements-${db.starts}`);
    db.serial = db.starts;
  }
  save();
}
function card() {
  const body = {
    name: 'Screws',
    description: 'Orders screws in several lots',
    version: bug('card-changes-same-serial') ? `1.0.${db.starts}` : '1.0.0',
    supportedInterfaces: [{ url: `${ORIGIN}/a2a`, protocolBinding: 'JSONRPC', protocolVersion: '1.0', tenant: TENANT }],
    capabilities: {
      streaming: false,
      extensions: [{
        uri: URI,
        params: {
          organization: ORGANIZATION,
          manifest: `${ORIGIN}/manifest.json`,
          serial: db.serial,
          keys: [{ ...db.key, d: undefined }],
          revoked: db.revoked,
        },
      }],
    },
    defaultInputModes: ['text/plain'],
    defaultOutputModes: ['text/plain'],
    skills: [{ id: 'order', name: 'Order', description: 'Orders screws', tags: ['procurement'] }],
  };
  const [header, , signature] = sign(body, db.cardKey, 'JOSE').split('.');
  return { ...body, signatures: [{ protected: header, signature }] };
}

// ---- Work

const ended = (task) => task.state !== 'WORKING';
const view = (task) => ({ id: task.id, contextId: task.contextId, status: { state: `TASK_STATE_${task.state}` } });
const referenceOf = (task, name) => `${odd('fee-and-shipped') ? 'Köln/"№" ' : ''}${name}-${task.id.slice(0, 8)}`;

async function place(task, name) {
  const reference = referenceOf(task, name);
  const note = () => update(task, { calls: [...new Set([...task.calls, reference])] });
  if (!bug('journal-after-call')) note();
  if (!happened(task, 'place', reference)) await call(task, 'place', reference);
  if (bug('journal-after-call')) note();
}
async function work(task) {
  if (bug('follow-up-timer')) setTimeout(() => place(task, 'FREIGHT'), (STEPS - 1) * CALL_MS);
  await quiet(task);
  if (odd('late-parallel-burst')) {
    await sleep(2000);
    if (!task.stopped) await Promise.all([1, 2, 3, 4].map((lot) => place(task, `PO${lot}`)));
    await sleep(500);
  } else {
    for (let lot = 1; lot <= STEPS && !task.stopped; lot++) await place(task, `PO${lot}`);
  }
  if (odd('winds-down-unasked') && task.stopped) {
    await reverseAll(task);
    await sleep(2000);
  }
  if (!ended(task)) update(task, { state: task.stopped ? 'CANCELED' : 'COMPLETED' });
  if (task.askedEarly) await settle(task);
}
function recover(task) {
  if (bug('recovery-fails-canceled') && task.state === 'CANCELED') update(task, { state: 'FAILED' });
  if (bug('compaction-drops-completed') && task.state === 'COMPLETED') update(task, { calls: [] });
  if (ended(task)) return;
  if (odd('resumes-and-revokes-keys') || bug('cancel-not-durable')) work(task);
  else update(task, { state: task.stopped ? 'CANCELED' : 'FAILED' });
}

// ---- Compensation

const placed = (task) => task.calls.filter((reference) => happened(task, 'place', reference));
function whyItStays(task, reference) {
  if (reference === referenceOf(task, 'FEE')) return 'Cancellation fee';
  if (odd('fee-and-shipped') && (task.state === 'COMPLETED' || reference === task.calls[0])) return 'Already shipped';
}
async function reverse(task, reference) {
  const reason = whyItStays(task, reference);
  if (reason) return { reference, outcome: 'standing', reason };
  let done = happened(task, 'reverse', reference);
  if (bug('reversal-replayed') || bug('no-lock')) done = task.reversed.includes(reference);
  if (bug('reversals-marked-first')) done = task.resumedReversal;
  if (!done) await call(task, 'reverse', reference);
  update(task, { reversed: [...task.reversed, reference] });
  return { reference, outcome: 'reversed', reversal: `${reference}/C` };
}
async function reverseAll(task) {
  if (bug('reversals-marked-first')) update(task, { resumedReversal: task.marked, marked: true });
  const effects = [];
  for (const reference of placed(task)) effects.push(await reverse(task, reference));
  return effects;
}
async function makeStatement(task) {
  await quiet(task);
  if (odd('slow-back-office')) await sleep(4000);
  if (odd('fee-and-shipped') && task.state !== 'COMPLETED' && placed(task).length) await place(task, 'FEE');
  const effects = await reverseAll(task);
  if (bug('hidden-fee-when-completed') && task.state === 'COMPLETED') await place(task, 'FEE');
  if (bug('reverses-whole-context')) {
    for (const other of db.tasks) if (other !== task && other.contextId === task.contextId) await reverseAll(other);
  }
  const type = effects.every((effect) => effect.outcome === 'reversed') ? 'compensated' : 'not_compensated';
  task.statement ??= {
    ...(effects.length ? { type, effects } : { type: 'no_compensation_required' }),
    organization: ORGANIZATION,
    taskId: task.id,
    quiesced: true,
    issuedAt: new Date().toISOString(),
  };
  if (bug('stale-signature')) task.signedWith = db.key;
  save();
}
const settling = new Map();
async function settle(task) {
  if (task.statement) return;
  if (!settling.has(task) || bug('no-lock')) settling.set(task, makeStatement(task));
  await settling.get(task);
}
function statement(task, key) {
  if (bug('other-key-new-date')) {
    task.dates ??= {};
    task.statement.issuedAt = task.dates[key] ??= new Date().toISOString();
    save();
  }
  return { type: 'statement', jws: sign({ ...task.statement, key }, task.signedWith ?? db.key, 'a2a-compensation+jws') };
}
function fits(data, type) {
  const isText = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;
  const keyPattern = bug('key-pattern-unanchored') ? /[\w-]{22,128}/ : /^[\w-]{22,128}$/;
  return data?.type === type && Object.keys(data).length === 4
    && [data.organization, data.taskId, data.key].every(isText)
    && URL.canParse(data.organization) && keyPattern.test(data.key);
}
async function compensate(data) {
  const error = (code) => ({ type: 'error', code });
  const pending = (reason, retryAfterMs = 300) => ({ type: 'pending', reason, retryAfterMs });
  if (!fits(data, 'compensate')) return error('malformed');
  if (data.organization !== ORGANIZATION) return error('other_organization');
  const task = find(data.taskId);
  if (!task) return error('unknown_task');
  if (!ended(task)) {
    if (bug('early-question-remembered')) update(task, { askedEarly: true });
    return pending('task_not_ended');
  }
  if (!task.statement && odd('slow-back-office')) {
    settle(task);
    return pending('waiting_for_others', 2000);
  }
  if (!task.statement && !settling.has(task) && underWay(task)) return pending('calls_under_way');
  await settle(task);
  return statement(task, data.key);
}

// ---- A2A

const rpcError = (rpcCode, message) => Object.assign(new Error(message), { rpcCode });
function mustFind(id) {
  if (!find(id)) throw rpcError(-32001, 'Task not found');
  return find(id);
}
const methods = {
  async SendMessage({ message, configuration }, activated) {
    if (!message?.messageId) throw rpcError(-32602, 'No message');
    const data = message.metadata?.[URI];
    if (data !== undefined) {
      if (!activated) {
        if (bug('header-checked-last')) await compensate(data);
        throw rpcError(-32008, 'Extension support required');
      }
      const answer = await compensate(data);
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
    if (message.taskId && mustFind(message.taskId)) throw rpcError(-32004, 'The task takes no messages');
    const contextId = message.contextId ?? crypto.randomUUID();
    const task = { id: crypto.randomUUID(), contextId, state: 'WORKING', calls: [], reversed: [] };
    db.tasks.push(task);
    save();
    const running = work(task);
    if (!configuration?.returnImmediately) await running;
    return { task: view(task) };
  },
  GetTask: ({ id }) => view(mustFind(id)),
  ListTasks({ contextId }) {
    const tasks = db.tasks.filter((task) => !contextId || task.contextId === contextId).map(view).reverse();
    return { tasks, nextPageToken: '', pageSize: tasks.length, totalSize: tasks.length };
  },
  async CancelTask({ id, metadata }, activated) {
    const task = mustFind(id);
    const data = activated ? metadata?.[URI] : undefined;
    const revokes = fits(data, 'revoke') && data.organization === ORGANIZATION && data.taskId === id;
    if (bug('late-cancel-refunds-again') && task.state === 'CANCELED' && task.statement) {
      await Promise.all(placed(task).map((reference) => call(task, 'reverse', reference)));
    }
    if (ended(task)) {
      if (task.state === 'CANCELED' && !odd('undo-in-cancel')) return view(task);
      throw rpcError(-32002, 'Task not cancelable');
    }
    update(task, {
      stopped: bug('bare-cancel-keeps-working') ? data !== undefined : true,
      state: odd('winds-down-unasked') ? 'WORKING' : 'CANCELED',
    });
    if (odd('undo-in-cancel') && revokes) {
      await settle(task);
      return { ...view(task), metadata: { [URI]: statement(task, data.key) } };
    }
    return view(task);
  },
};

function admitted(request, question) {
  if (request.headers.authorization === 'Bearer buyer') return true;
  if (bug('token-not-verified')) return Boolean(question && request.headers.authorization);
  return bug('cache-before-auth') && Boolean(find(question?.taskId)?.statement);
}
let recentQuestions = [];
function overLimit() {
  recentQuestions = recentQuestions.filter((time) => time > Date.now() - 1000);
  if (recentQuestions.length >= 3) return true;
  recentQuestions.push(Date.now());
  return false;
}
async function serve(request, response) {
  const send = (status, body, headers) => {
    response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-cache', ...headers });
    response.end(JSON.stringify(body));
  };
  const { pathname } = new URL(request.url, ORIGIN);
  if (pathname === '/.well-known/agent-card.json') return send(200, card());
  if (pathname === '/manifest.json') {
    return send(200, JSON.parse(fs.readFileSync(new URL('a2a-compensation.schema.json', import.meta.url), 'utf8')));
  }
  if (pathname !== '/a2a' || request.method !== 'POST') return send(404, {});
  let text = '';
  for await (const chunk of request.setEncoding('utf8')) {
    text += chunk;
    if (text.length > 4e6) return send(413, {});
  }
  let rpc;
  try {
    rpc = JSON.parse(text) ?? {};
  } catch {
    return send(200, { jsonrpc: '2.0', id: null, error: { code: -32700, message: 'Parse error' } });
  }
  const question = rpc.params?.message?.metadata?.[URI];
  if (!admitted(request, question)) return send(401, {}, { 'WWW-Authenticate': 'Bearer' });
  if (odd('tenant-gateway') && question && overLimit()) return send(429, {}, { 'Retry-After': '1' });
  const activated = (request.headers['a2a-extensions'] ?? '').split(',').some((name) => name.trim() === URI);
  const reply = (body) => send(200, { jsonrpc: '2.0', id: rpc.id ?? null, ...body }, activated ? { 'A2A-Extensions': URI } : {});
  try {
    if (!Object.hasOwn(methods, rpc.method)) throw rpcError(-32601, 'Method not found');
    if (TENANT && rpc.params?.tenant !== TENANT) throw rpcError(-32602, 'Name the tenant of the interface');
    reply({ result: await methods[rpc.method](rpc.params ?? {}, activated) });
  } catch (error) {
    reply({ error: { code: error.rpcCode ?? -32603, message: error.message } });
  }
}

prepareKeys();
db.tasks.forEach(recover);
http.createServer((request, response) => serve(request, response).catch(() => response.destroy()))
  .listen(Number(port), '127.0.0.1');
