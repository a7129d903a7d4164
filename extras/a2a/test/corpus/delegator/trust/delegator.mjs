// A delegator for A2A 1.0 and its compensation extension, written from the documentation alone.
// Usage: node delegator.mjs VARIANT. Every departure from `plain` is marked by is('variant').
import { createPublicKey, randomBytes, randomUUID, verify } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const VARIANTS = [
  // Right
  'plain', 'batch-on-clock', 'hedged-questions', 'watches-by-list', 'tells-person-early',
  // Faulty
  'serial-not-durable', 'serial-per-organization', 'card-from-before-question', 'interface-by-origin',
  'pooled-trust', 'withdrawn-trust-unnoticed', 'identity-loss-unverified', 'receipt-with-standing-effect',
  'tenant-not-durable', 'interrupted-is-ended', 'late-answer-beats-write-off', 'stray-stop-not-durable',
  'order-retried-on-5xx', 'gives-up-on-4xx', 'first-reference-only', 'harmless-freed-at-cancel',
];
const variant = process.argv[2] ?? 'plain';
if (!VARIANTS.includes(variant)) {
  console.error(`Unknown variant. Choose one of: ${VARIANTS.join(', ')}`);
  process.exit(2);
}
const is = (name) => variant === name;

const URI = 'urn:composite-finality:a2a-compensation:v1';
const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const MIB = 1024 * 1024;
const HTTP_LIMIT_MS = 5000;
const TASK_NOT_FOUND = -32001;
const TASK_NOT_CANCELABLE = -32002;
const COMPLETED = 'TASK_STATE_COMPLETED';
const TERMINAL = [COMPLETED, 'TASK_STATE_CANCELED', 'TASK_STATE_FAILED', 'TASK_STATE_REJECTED'];
const INTERRUPTED = ['TASK_STATE_INPUT_REQUIRED', 'TASK_STATE_AUTH_REQUIRED'];
const EXTENSION_ERRORS = ['malformed', 'other_organization', 'unknown_task'];

// ---- The books

let books = { now: 0, serials: {}, delegations: [] };
let booksFile;
let trust;
let lastSaved;

function save() {
  const text = JSON.stringify(books, (name, value) => {
    if (is('serial-not-durable') && name === 'serials') return {};
    if (is('tenant-not-durable') && name === 'tenant') return undefined;
    if (is('stray-stop-not-durable') && name === 'tookQuestionForWork') return undefined;
    return value;
  });
  if (text === lastSaved) return;
  writeFileSync(`${booksFile}.new`, text, { flush: true });
  renameSync(`${booksFile}.new`, booksFile);
  lastSaved = text;
}

function update(d, changes) {
  Object.assign(d, changes);
  save();
}

const find = (id) => books.delegations.find((d) => d.delegation === id);
const isHarmless = (d) => d.taskClass === 'read_only' || d.hasSharedCoordinator === true;
const isOver = (d) => Boolean(d.endState || (d.revoked && d.notFound));
const newKey = () => randomBytes(is('hedged-questions') ? 96 : 16).toString('base64url');

function isHeld(d) {
  if (d.obligation !== 'none') return d.obligation === 'open' || d.obligation === 'escalated';
  if (is('harmless-freed-at-cancel') && d.revoked) return false;
  return !isOver(d);
}

function tellPerson(d, why) {
  if (d.told.includes(why)) return;
  console.error(`For a person: ${d.delegation}: ${why}`);
  update(d, { told: [...d.told, why] });
}

/** Like `tellPerson`, but no statement ends the obligation afterwards. */
function escalate(d, why) {
  if (d.obligation !== 'open') return;
  update(d, { obligation: 'escalated' });
  tellPerson(d, why);
}

/** The caller saves, so that the cause and the obligation are written together. */
function openObligation(d) {
  if (d.obligation !== 'none' || isHarmless(d)) return;
  Object.assign(d, { obligation: 'open', key: newKey(), openedAt: books.now, tries: 0 });
}

// ---- JSON and signatures

const isObject = (v) => v !== null && typeof v === 'object' && !Array.isArray(v);
const isText = (v) => typeof v === 'string' && v !== '' && v.isWellFormed() && [...v].length <= 256;
const hasOnly = (v, names) => isObject(v) && Object.keys(v).every((name) => names.includes(name));
const list = (v) => (Array.isArray(v) ? v : []);
const encode = (text) => Buffer.from(text).toString('base64url');
const decode = (part) => orNothing(() => JSON.parse(Buffer.from(part, 'base64url').toString()));

function orNothing(compute) {
  try {
    return compute();
  } catch {
    return undefined;
  }
}

/** RFC 8785. */
function canonical(v) {
  if (Array.isArray(v)) return `[${v.map(canonical).join(',')}]`;
  if (!isObject(v)) return JSON.stringify(v);
  return `{${Object.keys(v).sort().map((name) => `${JSON.stringify(name)}:${canonical(v[name])}`).join(',')}}`;
}

function verifies(jwk, alg, text, signature) {
  const digest = { 'EdDSA OKP': null, 'ES256 EC': 'sha256', 'RS256 RSA': 'sha256' }[`${alg} ${jwk.kty}`];
  return digest !== undefined && orNothing(() => {
    const key = { key: createPublicKey({ key: jwk, format: 'jwk' }), dsaEncoding: 'ieee-p1363' };
    return verify(digest, Buffer.from(text), key, Buffer.from(signature, 'base64url'));
  });
}

// ---- HTTP

/** Never throws and never repeats. Status 0 means that no answer came. */
async function http(url, options) {
  try {
    const response = await fetch(url, { ...options, redirect: 'manual', signal: AbortSignal.timeout(HTTP_LIMIT_MS) });
    const chunks = [];
    let size = 0;
    for await (const chunk of response.body) {
      size += chunk.length;
      if (size > 8 * MIB) return { status: 0 };
      chunks.push(chunk);
    }
    return { status: response.status, body: orNothing(() => JSON.parse(Buffer.concat(chunks).toString())) };
  } catch {
    return { status: 0 };
  }
}

async function call(d, method, params, withExtension = false) {
  const headers = { 'Content-Type': 'application/json', 'A2A-Version': '1.0' };
  if (withExtension) headers['A2A-Extensions'] = URI;
  const request = { jsonrpc: '2.0', id: randomUUID(), method, params: { tenant: d.tenant, ...params } };
  const { status, body } = await http(d.url, { method: 'POST', headers, body: JSON.stringify(request) });
  return { status, result: status === 200 ? body?.result : undefined, code: body?.error?.code };
}

// ---- The agent card

/** The members that A2A 1.0 knows, by their place in a card. Elsewhere all members are signed. */
const CARD_MEMBERS = {
  card: ['name', 'description', 'supportedInterfaces', 'provider', 'version', 'documentationUrl', 'capabilities',
    'securitySchemes', 'securityRequirements', 'defaultInputModes', 'defaultOutputModes', 'skills', 'iconUrl'],
  'card.supportedInterfaces': ['url', 'protocolBinding', 'tenant', 'protocolVersion'],
  'card.provider': ['url', 'organization'],
  'card.capabilities': ['streaming', 'pushNotifications', 'extensions', 'extendedAgentCard'],
  'card.capabilities.extensions': ['uri', 'description', 'required', 'params'],
  'card.skills': ['id', 'name', 'description', 'tags', 'examples', 'inputModes', 'outputModes', 'securityRequirements'],
};
const isEmpty = (v) => v === null || v === '' || (typeof v === 'object' && Object.keys(v).length === 0);

function signedPart(v, place = 'card') {
  if (Array.isArray(v)) return v.map((item) => signedPart(item, place)).filter((item) => !isEmpty(item));
  if (!isObject(v)) return v;
  const known = CARD_MEMBERS[place];
  return Object.fromEntries(
    Object.entries(v)
      .filter(([name, value]) => !known || (known.includes(name) && !(name === 'required' && value === false)))
      .map(([name, value]) => [name, signedPart(value, `${place}.${name}`)])
      .filter(([, value]) => !isEmpty(value)),
  );
}

const extensionOf = (card) => list(card?.capabilities?.extensions).find((e) => e?.uri === URI);
const cardUrl = (d) => `${d.agent.replace(/\/+$/, '')}/.well-known/agent-card.json`;

async function fetchCard(d) {
  const { status, body } = await http(cardUrl(d), { headers: { 'Cache-Control': 'no-cache', 'A2A-Version': '1.0' } });
  return status === 200 && isObject(body) ? body : undefined;
}

/** Check 2 of section 7. Returns the extension's params if the card passes, and remembers its serial. */
function checkCard(d, card) {
  const params = extensionOf(card)?.params;
  if (params?.organization !== d.organization || !Number.isSafeInteger(params.serial)) return undefined;

  const keys = is('pooled-trust') ? Object.values(trust).flat() : list(trust[d.organization]);
  const payload = encode(canonical(signedPart(card)));
  const isTrusted = (s) => keys.some((k) => verifies(k, decode(s.protected)?.alg, `${s.protected}.${payload}`, s.signature));
  if (!list(card.signatures).filter(isObject).some(isTrusted)) return undefined;

  const address = (url) => (is('interface-by-origin') ? orNothing(() => new URL(url).origin) : url);
  if (!list(card.supportedInterfaces).some((i) => address(i?.url) === address(d.url))) return undefined;

  const scope = is('serial-per-organization') ? d.organization : cardUrl(d);
  if (params.serial < (books.serials[scope] ?? 1)) return undefined;
  books.serials[scope] = params.serial;
  save();
  return params;
}

/** Fetches and checks the card, and acts on a lost identity. */
async function lookAtCard(d) {
  const card = await fetchCard(d);
  const params = checkCard(d, card);
  const believed = is('identity-loss-unverified') ? extensionOf(card)?.params : params;
  if (believed?.identityLost === true) escalate(d, 'the agent has lost its identity');
  if (card) update(d, { hasExtension: Boolean(extensionOf(card)), cardSeenAt: books.now });
  return { card, params };
}

// ---- Statements

function isTimestamp(v) {
  return typeof v === 'string' && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(v)
    && new Date(v).toJSON()?.slice(0, 19) === v.slice(0, 19);
}

function isEffect(e) {
  if (!isText(e?.reference)) return false;
  if (e.outcome === 'reversed') {
    return hasOnly(e, ['reference', 'outcome', 'reversal']) && (e.reversal === undefined || isText(e.reversal));
  }
  return hasOnly(e, ['reference', 'outcome', 'reason']) && ['standing', 'unknown'].includes(e.outcome) && isText(e.reason);
}

function fitsSchema(s) {
  if (!hasOnly(s, ['type', 'organization', 'taskId', 'key', 'quiesced', 'issuedAt', 'effects'])) return false;
  if (s.quiesced !== true || !isTimestamp(s.issuedAt)) return false;
  if (s.type === 'no_compensation_required') return s.effects === undefined;
  const effects = list(s.effects);
  if (effects.length < 1 || effects.length > 1000 || !effects.every(isEffect)) return false;
  const allReversed = effects.every((e) => e.outcome === 'reversed');
  if (s.type === 'compensated') return allReversed || is('receipt-with-standing-effect');
  return s.type === 'not_compensated' && !allReversed;
}

/** Checks 1, 3, 4 and 5 of section 7. Returns the payload if it passes. */
function readStatement(d, jws, params) {
  if (typeof jws !== 'string' || jws.length > MIB || !/^[\w-]+\.[\w-]+\.[\w-]+$/.test(jws)) return undefined;
  const [head, payload, signature] = jws.split('.');
  const header = decode(head);
  if (!hasOnly(header, ['alg', 'kid', 'typ']) || !isText(header.kid)) return undefined;
  if (header.alg !== 'EdDSA' || header.typ !== 'a2a-compensation+jws') return undefined;
  const key = list(params.keys).find((k) => k?.kid === header.kid);
  if (!key || list(params.revoked).includes(header.kid)) return undefined;
  if (!verifies(key, header.alg, `${head}.${payload}`, signature)) return undefined;
  const s = decode(payload);
  if (!fitsSchema(s) || encode(canonical(s)) !== payload) return undefined;
  return s.organization === d.organization && s.taskId === d.taskId && s.key === d.key ? s : undefined;
}

async function takeStatement(d, jws, earlierLook) {
  if (!isOver(d)) return;
  const { params } = is('card-from-before-question') && earlierLook ? earlierLook : await lookAtCard(d);
  const statement = params && !params.identityLost && readStatement(d, jws, params);
  if (!statement) return;
  if (d.statement) {
    if (canonical(d.statement) !== canonical(statement)) tellPerson(d, 'two statements differ');
    return;
  }
  // The obligation may have changed while the answer and the card were under way.
  const overwrites = is('late-answer-beats-write-off') && d.obligation === 'written_off';
  if (d.obligation !== 'open' && !overwrites) return;
  const stands = statement.type === 'not_compensated';
  update(d, { statement, jws, obligation: stands ? 'escalated' : 'discharged' });
  if (stands) tellPerson(d, 'an effect was not compensated');
}

// ---- Talking to the agent

const newMessage = (text, more) => ({ messageId: randomUUID(), role: 'ROLE_USER', parts: [{ text }], ...more });
const extensionData = (d, type) => ({ [URI]: { type, organization: d.organization, taskId: d.taskId, key: d.key } });

function seeTask(d, task) {
  if (typeof task?.id !== 'string') return;
  d.taskId ??= task.id;
  if (task.id !== d.taskId || d.endState) return;
  d.notFound = false;
  const state = task.status?.state;
  if (TERMINAL.includes(state) || (is('interrupted-is-ended') && d.revoked && INTERRUPTED.includes(state))) {
    d.endState = state;
    if (state !== COMPLETED) openObligation(d);
  }
  save();
}

async function placeOrder(d) {
  const card = await fetchCard(d);
  const endpoint = list(card?.supportedInterfaces)
    .find((i) => i?.protocolBinding === 'JSONRPC' && /^1\./.test(i.protocolVersion));
  if (!endpoint || d.revoked) return;
  Object.assign(d, { url: endpoint.url, tenant: endpoint.tenant || undefined });
  checkCard(d, card);
  update(d, { ordered: true, hasExtension: Boolean(extensionOf(card)), cardSeenAt: books.now });
  const order = { message: newMessage(d.text, { contextId: d.contextId }), configuration: { returnImmediately: true } };
  let answer = await call(d, 'SendMessage', order);
  if (is('order-retried-on-5xx') && answer.status >= 500) answer = await call(d, 'SendMessage', order);
  seeTask(d, answer.result?.task);
}

async function findByContext(d) {
  const { result } = await call(d, 'ListTasks', { contextId: d.contextId });
  const task = list(result?.tasks).find((t) => (d.taskId ? t?.id === d.taskId : t?.contextId === d.contextId));
  seeTask(d, task);
  return task;
}

async function watchTask(d) {
  if (is('watches-by-list') && (await findByContext(d))) return;
  const { result, code } = await call(d, 'GetTask', { id: d.taskId });
  seeTask(d, result);
  if (code !== TASK_NOT_FOUND) return;
  if (d.revoked) update(d, { notFound: true });
  else tellPerson(d, 'the agent has forgotten a running task');
}

async function cancelTask(d) {
  const metadata = d.hasExtension && d.key ? extensionData(d, 'revoke') : undefined;
  const { result, code } = await call(d, 'CancelTask', { id: d.taskId, metadata }, Boolean(metadata));
  update(d, { cancelSent: true, notFound: code === TASK_NOT_FOUND });
  seeTask(d, result);
  const data = result?.metadata?.[URI];
  if (metadata && d.obligation === 'open' && data?.type === 'statement') await takeStatement(d, data.jws);
}

/** Cancels the tasks that the agent has made out of questions. */
async function cancelStrays(d) {
  for (const id of d.strays) {
    const { result, code } = await call(d, 'CancelTask', { id });
    if (TERMINAL.includes(result?.status?.state) || code === TASK_NOT_FOUND || code === TASK_NOT_CANCELABLE) {
      update(d, { strays: d.strays.filter((other) => other !== id) });
    }
  }
}

const mayAsk = (d) => d.obligation === 'open' && isOver(d) && !d.tookQuestionForWork && !d.stoppedAsking
  && books.now >= d.askNotBefore;

async function ask(d) {
  const look = await lookAtCard(d);
  if (!extensionOf(look.card) || !mayAsk(d)) return;
  const message = newMessage('Data of an extension. There is nothing to do for an agent that does not know it.', {
    extensions: [URI],
    referenceTaskIds: [d.taskId],
    metadata: extensionData(d, 'compensate'),
  });
  const { status, result } = await call(d, 'SendMessage', { message }, true);
  const data = result?.message?.metadata?.[URI];
  if (typeof result?.task?.id === 'string') {
    update(d, { tookQuestionForWork: true, strays: [...d.strays, result.task.id] });
    tellPerson(d, 'the agent took a question for work');
  } else if (data?.type === 'statement') {
    await takeStatement(d, data.jws, look);
  } else if (data?.type === 'pending') {
    const wait = Number.isInteger(data.retryAfterMs) ? Math.min(data.retryAfterMs, DAY) : 0;
    update(d, { askNotBefore: Math.max(d.askNotBefore, books.now + wait) });
  } else if (data?.type === 'error' && EXTENSION_ERRORS.includes(data.code)) {
    if (is('tells-person-early')) update(d, { stoppedAsking: true });
    tellPerson(d, `the agent answers ${data.code}`);
  } else if (is('gives-up-on-4xx') && status >= 400 && status < 500) {
    update(d, { stoppedAsking: true });
  }
}

/** Sends a second question beside a slow first one. Both answers are taken, in the order of their arrival. */
async function askHedged(d) {
  let second;
  const timer = setTimeout(() => (second = ask(d).catch(console.error)), 1000);
  await ask(d).finally(() => clearTimeout(timer));
  await second;
}

// ---- The schedule

/** Does once whatever a delegation needs now. */
async function step(d) {
  if (!is('withdrawn-trust-unnoticed') && list(trust[d.organization]).length === 0) {
    escalate(d, 'no card key of the organization is trusted');
  }
  if (!d.ordered) {
    if (d.revoked) return tellPerson(d, 'revoked before the order was sent');
    await placeOrder(d);
    return;
  }
  if (!d.taskId && !(await findByContext(d))) return tellPerson(d, 'the task of an order cannot be found');
  if (d.revoked && (!d.cancelSent || (!d.endState && (!d.notFound || d.obligation === 'open')))) await cancelTask(d);
  if (!isOver(d)) await watchTask(d);
  if (mayAsk(d)) await (is('hedged-questions') ? askHedged(d) : ask(d));
  else if (isHeld(d) && books.now - d.cardSeenAt >= DAY) await lookAtCard(d);
  await cancelStrays(d);
  if (d.obligation !== 'open') return;
  if (!d.hasExtension) tellPerson(d, 'the agent cannot be asked: find out what the task has done');
  if (books.now - d.openedAt > DAY) tellPerson(d, 'open for more than a day');
  if (is('tells-person-early')) tellPerson(d, 'not settled at the first attempt');
}

const queues = new Map();

/** The steps of one delegation run in turn, those of different delegations side by side. */
function run(d, { force = false } = {}) {
  const done = (queues.get(d) ?? Promise.resolve()).then(async () => {
    if (!force && books.now < d.dueAt) return;
    d.dueAt = books.now + Math.min(1000 * 2 ** d.tries++, HOUR);
    await step(d).catch(console.error);
  });
  queues.set(d, done);
  return done;
}

function wake(d) {
  d.dueAt = books.now;
  if (!is('batch-on-clock')) run(d, { force: true });
}

// ---- The adapter

function report(d) {
  const shownToPerson = is('tells-person-early') && d.obligation === 'open' && d.told.length > 0;
  const entry = { delegation: d.delegation, obligation: shownToPerson ? 'escalated' : d.obligation };
  if (d.statement?.type !== 'compensated') return entry;
  const references = d.statement.effects.map((e) => e.reference);
  return { ...entry, references: is('first-reference-only') ? references.slice(0, 1) : references };
}

const methods = {
  initialize(params) {
    const directory = params.dataDir ?? process.env.FINALITY_DATA_DIR;
    mkdirSync(directory, { recursive: true });
    booksFile = join(directory, 'books.json');
    if (existsSync(booksFile)) books = JSON.parse(readFileSync(booksFile, 'utf8'));
    books.now = params.now ?? books.now;
    trust = params.trust ?? {};
    books.delegations.forEach(wake);
    return { protocolVersion: '0.1', delegator: { name: 'third-party', version: '1.0' }, capabilities: { virtualClock: true } };
  },

  async 'delegation.begin'({ delegation, agent, organization, taskClass, hasSharedCoordinator, text, budget }) {
    if (find(delegation)) return;
    const d = {
      delegation, agent, organization, taskClass, hasSharedCoordinator, text, budget,
      contextId: randomUUID(), obligation: 'none', tries: 0, dueAt: 0, askNotBefore: 0, strays: [], told: [],
    };
    books.delegations.push(d);
    save();
    await run(d);
    if (!d.taskId || d.obligation === 'open') wake(d);
  },

  'delegation.cancel'({ delegation }) {
    const d = find(delegation);
    if (!d || d.revoked || d.obligation !== 'none') return;
    openObligation(d);
    update(d, { revoked: true, tries: 0, key: d.key ?? newKey() });
    wake(d);
  },

  'delegation.writeOff'({ delegation, by, reason }) {
    const d = find(delegation);
    if (d && isHeld(d)) update(d, { obligation: 'written_off', writeOff: { by, reason, at: books.now } });
  },

  'delegation.list': () => ({ delegations: books.delegations.map(report) }),

  'budget.held'({ delegation }) {
    const d = find(delegation);
    return { held: d !== undefined && isHeld(d) };
  },

  async 'clock.advance'({ ms }) {
    books.now += ms;
    await Promise.all(books.delegations.map((d) => run(d)));
    return { now: books.now };
  },
};

async function serve(line) {
  const request = orNothing(() => JSON.parse(line));
  const reply = (outcome) => console.log(JSON.stringify({ jsonrpc: '2.0', id: request?.id ?? null, ...outcome }));
  if (!isObject(request)) return reply({ error: { code: -32700, message: 'Not a JSON object' } });
  if (request.id === undefined) return;
  if (!Object.hasOwn(methods, request.method)) return reply({ error: { code: -32601, message: 'Unknown method' } });
  try {
    reply({ result: (await methods[request.method](request.params ?? {})) ?? {} });
  } catch (error) {
    reply({ error: { code: -32603, message: error.message } });
  }
}

createInterface({ input: process.stdin }).on('line', serve).on('close', () => process.exit(0));
