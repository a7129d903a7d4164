// An A2A delegator with the compensation extension, written from the documentation alone.
// Usage: node delegator.mjs VARIANT. expected.json describes the variants:
// bug(name) marks a mistake, odd(name) an unusual choice that the pages allow.
import { createPublicKey, randomBytes, randomUUID, verify } from 'node:crypto';
import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import readline from 'node:readline';

const variant = process.argv[2] ?? 'plain';
const bug = (name) => variant === name;
const odd = bug;

const URI = 'urn:composite-finality:a2a-compensation:v1';
const QUESTION = 'Data of an extension. There is nothing to do for an agent that does not know it.';
const HOUR = 3_600_000;
const MIB = 1_048_576;
const CALL_LIMIT_MS = 3000;
const TASK_NOT_FOUND = -32001;
const TERMINAL = ['COMPLETED', 'CANCELED', 'FAILED', 'REJECTED'].map((name) => `TASK_STATE_${name}`);
if (bug('interrupted-is-ended')) TERMINAL.push('TASK_STATE_INPUT_REQUIRED', 'TASK_STATE_AUTH_REQUIRED');

// ---- The books

let books = { delegations: [], serials: {} };
let booksFile, lastSaved, trust, virtualNow;
const now = () => (odd('own-clock') ? Date.now() : virtualNow);

function save() {
  const text = JSON.stringify(books);
  if (text === lastSaved) return;
  fs.writeFileSync(`${booksFile}.new`, text, { flush: true });
  fs.renameSync(`${booksFile}.new`, booksFile);
  lastSaved = text;
}

function update(d, changes) {
  Object.assign(d, changes);
  save();
}

const find = (id) => books.delegations.find((d) => d.id === id);
const isPending = (d) => d.obligation === 'open' || d.obligation === 'escalated';
const isOver = (d) => Boolean(d.ended || d.gone);
const isHeld = (d) => isPending(d) || (d.obligation === 'none' && !isOver(d));
const binding = (d) => ({ organization: d.organization, taskId: d.taskId, key: d.key });

function openObligation(d) {
  d.key ??= randomBytes(odd('unusual-wire') ? 96 : 16).toString('base64url');
  if (d.obligation === 'none' && d.hasEffects) d.obligation = 'open';
}

function tellPerson(d, why) {
  if (d.told !== why) console.error(`For a person: ${d.id}: ${why}`);
  update(d, { told: why });
}

function loseIdentity(d) {
  if (d.obligation !== 'open') return;
  update(d, { obligation: 'escalated', identityLost: true });
  tellPerson(d, 'the agent has lost its identity');
}

// ---- HTTP

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Resolves with { status, json }, or with {} if there is no answer. */
function request(url, headers, body) {
  return new Promise((resolve) => {
    const req = http.request(url, { method: body ? 'POST' : 'GET', headers, agent: false });
    const finish = (answer) => {
      clearTimeout(timer);
      resolve(answer);
      req.destroy();
    };
    const timer = setTimeout(finish, CALL_LIMIT_MS, {});
    req.on('error', () => finish({}));
    req.on('response', (res) => {
      if (bug('timeout-only-for-headers')) clearTimeout(timer);
      const chunks = [];
      let room = bug('body-limit-100k') ? 102_400 : 8 * MIB;
      res.on('data', (chunk) => ((room -= chunk.length) < 0 ? finish({}) : chunks.push(chunk)));
      res.on('error', () => finish({}));
      res.on('end', () => finish({ status: res.statusCode, json: parse(Buffer.concat(chunks)) }));
    });
    if (body && odd('unusual-wire')) req.write(body, () => req.end()); // chunked
    else req.end(body);
  });
}

let lastCallId = 0;
async function call(d, method, params, withExtension = false) {
  const headers = { 'Content-Type': 'application/json', 'A2A-Version': '1.0' };
  if (withExtension) headers['A2A-Extensions'] = odd('unusual-wire') ? `urn:example:tracing:v1, ${URI}` : URI;
  if (odd('unusual-wire')) headers['Content-Type'] += '; charset=utf-8';
  const tenant = withExtension && bug('tenant-dropped') ? undefined : d.tenant;
  const id = odd('unusual-wire') ? randomUUID() : ++lastCallId;
  const body = JSON.stringify({ jsonrpc: '2.0', id, method, params: { tenant, ...params } });
  const { status, json } = await request(d.url, headers, body);
  return { status, result: status === 200 ? json?.result : undefined, error: json?.error };
}

// ---- Cards and statements

const isObject = (value) => value !== null && typeof value === 'object' && !Array.isArray(value);
const listOf = (value) => (Array.isArray(value) ? value : []);
const decode = (text) => Buffer.from(String(text), 'base64url');
const isText = (value) => typeof value === 'string' && value !== '' && [...value].length <= 256;
const hasOnly = (value, names) => isObject(value) && Object.keys(value).every((name) => names.includes(name));
const pick = (value, names) => Object.fromEntries(names.split(/\s+/).map((name) => [name, value?.[name]]));
const extensionOf = (card) => listOf(card?.capabilities?.extensions).find((e) => e?.uri === URI);

/** RFC 8785. */
function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical)}]`;
  if (!isObject(value)) return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`)}}`;
}

function withoutEmpty(value) {
  if (value === null || value === '') return undefined;
  if (typeof value !== 'object') return value;
  const kept = Object.entries(value).map(([k, v]) => [k, withoutEmpty(v)]).filter(([, v]) => v !== undefined);
  if (kept.length === 0) return undefined;
  return Array.isArray(value) ? kept.map(([, v]) => v) : Object.fromEntries(kept);
}

function signedPartOf(card) {
  return withoutEmpty({
    ...pick(card, `name description version documentationUrl iconUrl securitySchemes securityRequirements
      defaultInputModes defaultOutputModes`),
    provider: pick(card.provider, 'url organization'),
    supportedInterfaces: listOf(card.supportedInterfaces).map((i) => pick(i, 'url protocolBinding protocolVersion tenant')),
    skills: listOf(card.skills).map((s) => pick(s, 'id name description tags examples inputModes outputModes securityRequirements')),
    capabilities: {
      ...pick(card.capabilities, 'streaming pushNotifications extendedAgentCard'),
      extensions: card.capabilities.extensions.map((e) => ({ ...pick(e, 'uri description params'), required: e?.required || null })),
    },
  });
}

function verifies(jwk, text, signature) {
  try {
    const key = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' };
    return verify(jwk.kty === 'OKP' ? null : 'sha256', Buffer.from(text), key, decode(signature));
  } catch {
    return false;
  }
}

/** Check 2 of section 7: the extension's params, if the card passes. */
function checkCard(d, card) {
  const params = extensionOf(card)?.params;
  if (params?.organization !== d.organization || !Number.isSafeInteger(params.serial) || params.serial < 1) return;
  const keys = bug('one-keyring') ? Object.values(trust).flat() : listOf(trust[d.organization]);
  const payload = Buffer.from(canonical(signedPartOf(card))).toString('base64url');
  if (!listOf(card.signatures).some((s) => keys.some((key) => verifies(key, `${s?.protected}.${payload}`, s?.signature)))) return;
  const address = (url) => (bug('interface-by-origin') ? new URL(url).origin : url);
  if (!listOf(card.supportedInterfaces).some((i) => address(i?.url) === address(d.url))) return;
  const scope = bug('serial-per-delegation') ? d.id : bug('serial-per-organization') ? d.organization : d.agent;
  if (params.serial < (books.serials[scope] ?? 0)) return;
  books.serials[scope] = params.serial;
  save();
  return params;
}

async function fetchCard(d) {
  const headers = { 'Cache-Control': odd('unusual-wire') ? 'max-age=0, no-cache, no-store' : 'no-cache', 'A2A-Version': '1.0' };
  const { status, json } = await request(`${d.agent}/.well-known/agent-card.json`, headers);
  return status === 200 && isObject(json) ? json : undefined;
}

async function lookAtCard(d) {
  const card = await fetchCard(d);
  const params = checkCard(d, card);
  if (card && !bug('extension-remembered')) update(d, { declares: Boolean(extensionOf(card)) });
  const believed = bug('unsigned-identity-lost') ? extensionOf(card)?.params : params;
  if (believed?.identityLost === true) loseIdentity(d);
  return { card, params };
}

function isEffect(e) {
  if (!isText(e?.reference)) return false;
  const closed = (last) => bug('effects-open-schema') || hasOnly(e, ['reference', 'outcome', last]);
  if (e.outcome === 'reversed') return closed('reversal') && (e.reversal === undefined || isText(e.reversal));
  return ['standing', 'unknown'].includes(e.outcome) && closed('reason') && isText(e.reason);
}

function isInstant(text) {
  if (typeof text !== 'string' || !/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(text)) return false;
  return new Date(text).toJSON()?.slice(0, 19) === text.slice(0, 19);
}

function fitsSchema(s) {
  if (!hasOnly(s, ['type', 'organization', 'taskId', 'key', 'quiesced', 'issuedAt', 'effects'])) return false;
  if (s.quiesced !== true || !isInstant(s.issuedAt)) return false;
  if (s.type === 'no_compensation_required') return s.effects === undefined;
  const effects = listOf(s.effects);
  if (effects.length < 1 || effects.length > 1000 || !effects.every(isEffect)) return false;
  return s.type === (effects.every((e) => e.outcome === 'reversed') ? 'compensated' : 'not_compensated');
}

/** Checks 1, 3, 4 and 5 of section 7: the statement, if it passes. */
function checkStatement(d, jws, params) {
  if (typeof jws !== 'string' || jws.length > MIB || !/^[\w-]+\.[\w-]+\.[\w-]+$/.test(jws)) return;
  const [head, payload, signature] = jws.split('.');
  const header = parse(decode(head));
  if (!hasOnly(header, ['alg', 'kid', 'typ']) || !isText(header.kid)) return;
  if (header.alg !== 'EdDSA' || header.typ !== 'a2a-compensation+jws') return;
  const statement = parse(decode(payload));
  if (!fitsSchema(statement)) return;
  let text = canonical(statement);
  if (bug('ascii-canonical')) text = text.replace(/[\u0080-\uffff]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);
  if (!decode(payload).equals(Buffer.from(text))) return;
  if (Object.entries(binding(d)).some(([name, value]) => statement[name] !== value)) return;
  if (bug('refusal-unverified') && statement.type === 'not_compensated') return statement;
  const key = listOf(params.keys).find((k) => k?.kid === header.kid && k.crv === 'Ed25519');
  if (!key || listOf(params.revoked).includes(header.kid)) return;
  return verifies(key, `${head}.${payload}`, signature) ? statement : undefined;
}

async function takeStatement(d, jws, cachedParams) {
  if (!isOver(d)) return;
  const params = cachedParams ?? (await lookAtCard(d)).params;
  const statement = params && checkStatement(d, jws, params);
  if (!statement) return;
  if (odd('double-check')) {
    const again = (await lookAtCard(d)).params;
    if (!again || !checkStatement(d, jws, again)) return;
  }
  if (d.obligation !== 'open' && !(bug('late-answer-beats-write-off') && d.obligation === 'written_off')) return;
  if (statement.type === 'not_compensated') {
    update(d, { obligation: 'escalated', jws });
    return tellPerson(d, 'an effect stays');
  }
  update(d, { obligation: 'discharged', jws, references: listOf(statement.effects).map((e) => e.reference) });
}

// ---- The life of a delegation

function noteTask(d, task) {
  if (typeof task?.id !== 'string' || task.id !== (d.taskId ??= task.id)) return;
  const state = task.status?.state;
  if (!d.ended && TERMINAL.includes(state)) {
    d.ended = state;
    const clean = state === 'TASK_STATE_COMPLETED' || (bug('self-cancel-frees') && state === 'TASK_STATE_CANCELED');
    if (!clean) openObligation(d);
  }
  save();
}

function noteAnswer(d, { result, error }) {
  if (error?.code !== TASK_NOT_FOUND) return noteTask(d, result);
  openObligation(d);
  update(d, { gone: true });
}

async function order(d) {
  const card = await fetchCard(d);
  if (d.revoked) return update(d, { ended: 'never sent', obligation: d.writeOff ? 'written_off' : 'none' });
  const face = listOf(card?.supportedInterfaces).find((i) => i.protocolBinding === 'JSONRPC' && /^1\b/.test(i.protocolVersion));
  if (!face) return;
  Object.assign(d, { url: face.url, tenant: face.tenant || undefined, declares: Boolean(extensionOf(card)) });
  update(d, { firstParams: checkCard(d, card), sent: true });
  const params = {
    message: { messageId: randomUUID(), contextId: d.contextId, role: 'ROLE_USER', parts: [{ text: d.text }] },
    configuration: { returnImmediately: true },
  };
  let answer = await call(d, 'SendMessage', params);
  if (bug('order-retried-on-5xx') && answer.status >= 500) answer = await call(d, 'SendMessage', params);
  // With the extension, work that can have effects is always answered with a task.
  if (answer.result?.message && (d.declares || !d.hasEffects)) update(d, { ended: 'answered without a task' });
  noteTask(d, answer.result?.task);
}

async function search(d) {
  const { result } = await call(d, 'ListTasks', { contextId: d.contextId });
  noteTask(d, listOf(result?.tasks).find((task) => task.contextId === d.contextId));
  if (d.taskId) return;
  if (result && bug('empty-list-frees')) update(d, { ended: 'not found', obligation: 'none' });
  else tellPerson(d, 'the task of this order cannot be found');
}

async function poll(d) {
  if (odd('look-first')) await search(d);
  if (!isOver(d)) noteAnswer(d, await call(d, 'GetTask', { id: d.taskId }));
}

async function cancel(d) {
  if (odd('look-first')) {
    await poll(d);
    if (d.ended) return update(d, { cancelSent: true });
  }
  const metadata = d.declares ? { [URI]: { type: 'revoke', ...binding(d) } } : undefined;
  const answer = await call(d, 'CancelTask', { id: d.taskId, metadata }, d.declares);
  update(d, { cancelSent: true, cancelAcknowledged: Boolean(answer.result) });
  noteAnswer(d, answer);
  const data = answer.result?.metadata?.[URI];
  if (data?.type === 'statement') await takeStatement(d, data.jws, bug('inline-receipt-old-card') ? d.firstParams : undefined);
  if (!isOver(d)) await poll(d);
}

async function ask(d) {
  const { card } = await lookAtCard(d);
  if (!d.declares) return tellPerson(d, 'the agent cannot be asked: find out what the task has left');
  if (!card || d.obligation !== 'open') return;
  const message = {
    messageId: randomUUID(),
    role: 'ROLE_USER',
    parts: [{ text: QUESTION }],
    extensions: [URI],
    referenceTaskIds: [d.taskId],
    metadata: { [URI]: { type: 'compensate', ...binding(d) } },
  };
  const { status, result } = await call(d, 'SendMessage', { message }, true);
  if (bug('4xx-is-permanent') && status >= 400 && status < 500) update(d, { stopAsking: true });
  if (result?.task) {
    update(d, { stopAsking: true, strayTask: result.task.id });
    return tellPerson(d, 'the agent took the question for work');
  }
  const data = result?.message?.metadata?.[URI];
  if (data?.type === 'statement') await takeStatement(d, data.jws);
  if (data?.type === 'pending' && Number.isInteger(data.retryAfterMs)) {
    update(d, { notBefore: now() + Math.min(data.retryAfterMs, odd('own-clock') ? 750 : 24 * HOUR) });
  }
  if (data?.type === 'error' && ['malformed', 'other_organization', 'unknown_task'].includes(data.code)) {
    if (odd('quick-to-escalate')) d.stopAsking = true;
    tellPerson(d, `the agent answers ${data.code}`);
  }
}

async function cancelStray(d) {
  const over = ({ result, error }) => TERMINAL.includes(result?.status?.state) || [TASK_NOT_FOUND, -32002].includes(error?.code);
  if (over(await call(d, 'CancelTask', { id: d.strayTask }))) update(d, { strayTask: undefined });
}

async function step(d) {
  if (!d.sent && !isOver(d)) await order(d);
  if (d.sent && !d.taskId && !isOver(d)) await search(d);
  if (!d.taskId) return;
  if (d.declares && listOf(trust[d.organization]).length === 0) loseIdentity(d);
  const mustCancel = d.revoked && (!isOver(d) || !d.cancelSent) && !(bug('cancel-until-acknowledged') && d.cancelAcknowledged);
  if (mustCancel) await (odd('hedged-cancels') ? Promise.all([cancel(d), cancel(d), cancel(d)]) : cancel(d));
  else if (!isOver(d)) await poll(d);
  if (mustCancel && odd('hourly-batch')) return;
  if (isOver(d) && d.obligation === 'open' && !d.stopAsking && now() >= (d.notBefore ?? 0)) await ask(d);
  if (d.strayTask) await cancelStray(d);
  if (d.obligation === 'open' && !d.told) {
    update(d, { openSince: d.openSince ?? now() });
    if (now() - d.openSince >= (odd('quick-to-escalate') ? HOUR : 24 * HOUR)) tellPerson(d, 'still open');
  }
}

// ---- Scheduling: one step at a time for each delegation

const workers = new Map();

function pause(tries) {
  if (odd('own-clock')) return 300;
  return odd('hourly-batch') ? HOUR : Math.min(1000 * 2 ** tries, HOUR);
}

function work(d, atOnce = false) {
  if (!workers.has(d)) workers.set(d, { queue: Promise.resolve(), due: -Infinity, tries: 0 });
  const worker = workers.get(d);
  worker.queue = worker.queue.then(async () => {
    if (atOnce) worker.tries = 0;
    else if (now() < worker.due) return;
    const began = now();
    await step(d).catch((error) => console.error(error));
    worker.due = (odd('own-clock') ? now() : began) + pause(worker.tries++);
  });
  return worker.queue;
}

const workOnAll = () => Promise.all(books.delegations.map((d) => work(d)));

// ---- The adapter

const methods = {
  initialize(params) {
    trust = params.trust ?? {};
    virtualNow = params.now ?? 0;
    fs.mkdirSync(params.dataDir, { recursive: true });
    booksFile = path.join(params.dataDir, 'books.json');
    if (fs.existsSync(booksFile)) books = JSON.parse(fs.readFileSync(booksFile, 'utf8'));
    for (const d of books.delegations) {
      if (bug('stop-asking-in-memory')) d.stopAsking = false;
      if (bug('identity-lost-in-memory') && d.identityLost && isPending(d)) d.obligation = 'open';
    }
    if (odd('own-clock')) setInterval(workOnAll, 100);
    else if (!odd('hourly-batch')) setImmediate(workOnAll);
    return {
      protocolVersion: '0.1',
      delegator: { name: 'stranger', version: '1.0' },
      capabilities: { virtualClock: !odd('own-clock') },
    };
  },

  async 'delegation.begin'({ delegation: id, agent, organization, taskClass, hasSharedCoordinator, text, budget }) {
    if (find(id)) return;
    const hasEffects = taskClass !== 'read_only' && hasSharedCoordinator !== true;
    const d = { id, agent: agent.replace(/\/$/, ''), organization, text, budget, hasEffects, contextId: randomUUID(), obligation: 'none' };
    books.delegations.push(d);
    save();
    await work(d, true);
  },

  async 'delegation.cancel'({ delegation }) {
    const d = find(delegation);
    if (bug('cancel-reopens-write-off') && d.obligation === 'written_off') update(d, { obligation: 'open' });
    if (bug('cancel-needs-task-id') && !d.taskId) return;
    if (d.revoked || d.obligation !== 'none') return;
    openObligation(d);
    update(d, { revoked: true });
    if (odd('hourly-batch')) return;
    const done = work(d, true);
    if (odd('double-check')) await done;
  },

  'delegation.writeOff'({ delegation, by, reason }) {
    const d = find(delegation);
    if (isPending(d)) update(d, { obligation: 'written_off', writeOff: { by, reason } });
  },

  'delegation.list'() {
    const delegations = books.delegations.map((d) => ({
      delegation: d.id,
      obligation: odd('quick-to-escalate') && d.obligation === 'open' && d.told ? 'escalated' : d.obligation,
      references: odd('unusual-wire') ? listOf(d.references).toReversed() : d.references,
    }));
    return { delegations: odd('unusual-wire') ? delegations.reverse() : delegations };
  },

  'budget.held': ({ delegation }) => ({ held: books.delegations.some((d) => d.id === delegation && isHeld(d)) }),

  async 'clock.advance'({ ms }) {
    virtualNow += ms;
    await workOnAll();
    return { now: virtualNow };
  },
};

async function serve(line) {
  const { id, method, params } = parse(line) ?? {};
  if (id === undefined) return;
  const reply = (answer) => console.log(JSON.stringify({ jsonrpc: '2.0', id, ...answer }));
  if (!Object.hasOwn(methods, method)) return reply({ error: { code: -32601, message: `No method ${method}` } });
  try {
    reply({ result: (await methods[method](params ?? {})) ?? {} });
  } catch (error) {
    reply({ error: { code: -32011, message: error.message } });
  }
}

readline.createInterface({ input: process.stdin }).on('line', serve).on('close', () => process.exit(0));
