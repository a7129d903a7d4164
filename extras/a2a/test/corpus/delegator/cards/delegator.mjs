// An A2A delegator, written from the documentation alone. Usage: node delegator.mjs VARIANT
// `bug(name)` marks a mistake, `odd(name)` an unusual design that is allowed. expected.json describes each.
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';

const variant = process.argv[2] ?? 'plain';
const bug = (name) => variant === name;
const odd = bug;

const URI = 'urn:composite-finality:a2a-compensation:v1';
const SECOND = 1000, HOUR = 3600 * SECOND, DAY = 24 * HOUR;
const HTTP_LIMIT = 3 * SECOND;
const TASK_NOT_FOUND = -32001, NOT_CANCELABLE = -32002;
const TERMINAL = ['COMPLETED', 'CANCELED', 'FAILED', 'REJECTED'];

// ---- The books

let file, trust, now;
let books = { delegations: [], serials: {} };

function save() {
  fs.writeFileSync(`${file}.new`, JSON.stringify(books), { flush: true });
  fs.renameSync(`${file}.new`, file);
}

function update(d, changes) {
  Object.assign(d, changes);
  save();
}

function load() {
  if (fs.existsSync(file)) books = JSON.parse(fs.readFileSync(file, 'utf8'));
  if (bug('serial-in-memory')) books.serials = {};
  for (const d of books.delegations) {
    d.due = Math.max(now, d.notBefore ?? 0);
    if (bug('restart-skips-running') && d.obligation === 'none') d.unwatched = true;
    if (bug('failure-key-in-memory') && d.key && !d.revoked) d.key = newKey(d);
    if (bug('stop-asking-in-memory') && d.strayTask && d.obligation === 'escalated') d.obligation = 'open';
    if (bug('references-in-memory')) delete d.references;
  }
}

const find = (id) => books.delegations.find((d) => d.delegation === id);
const isPending = (d) => ['open', 'escalated'].includes(d.obligation);
const tellPerson = (d, what) => console.error(`${d.delegation}: ${what}`);

function escalate(d, why) {
  if (d.obligation === 'open') update(d, { obligation: 'escalated' });
  tellPerson(d, why);
}

function newKey(d) {
  if (bug('key-from-task-id')) return crypto.createHash('sha256').update(`${d.taskId}`).digest('base64url');
  if (odd('unusual-wire')) return 'revocation_'.padEnd(96, '-') + crypto.randomBytes(16).toString('hex');
  return crypto.randomBytes(18).toString('base64url');
}

function openObligation(d) {
  if (d.obligation !== 'none') return;
  if (d.taskClass === 'read_only' || d.hasSharedCoordinator) d.held = false;
  else Object.assign(d, { obligation: 'open', held: true, key: newKey(d) });
}

// ---- Signatures

const isObject = (v) => v !== null && typeof v === 'object' && !Array.isArray(v);
const isText = (v) => typeof v === 'string' && v !== '' && [...v].length <= 256;
const hasOnly = (v, names) => isObject(v) && Object.keys(v).every((name) => names.includes(name));
const decode = (text) => Buffer.from(text, 'base64url').toString();
const encode = (text) => Buffer.from(text).toString('base64url');

function orNothing(attempt) {
  try { return attempt(); } catch { return undefined; }
}

/** RFC 8785. */
function canonical(v) {
  if (Array.isArray(v)) return `[${v.map(canonical)}]`;
  if (isObject(v)) return `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canonical(v[k])}`)}}`;
  return JSON.stringify(v);
}

function withoutDefaults(v) {
  if (v === '' || v === null) return undefined;
  if (typeof v !== 'object') return v;
  const kept = Object.entries(v)
    .map(([name, value]) => [name, withoutDefaults(value)])
    .filter(([name, value]) => value !== undefined && !(name === 'required' && value === false));
  if (kept.length === 0) return undefined;
  return Array.isArray(v) ? kept.map(([, value]) => value) : Object.fromEntries(kept);
}

const verifies = (key, text, signature) => orNothing(() =>
  crypto.verify(null, Buffer.from(text), crypto.createPublicKey({ key, format: 'jwk' }), Buffer.from(signature, 'base64url')));

function isSignedBy(card, keys) {
  const pick = (object, names) => Object.fromEntries(names.map((name) => [name, object[name]]));
  const known = pick(card, ['name', 'description', 'supportedInterfaces', 'provider', 'version', 'documentationUrl',
    'securitySchemes', 'securityRequirements', 'defaultInputModes', 'defaultOutputModes', 'skills', 'iconUrl']);
  known.capabilities = pick(card.capabilities, ['streaming', 'pushNotifications', 'extensions', 'extendedAgentCard']);
  const payload = encode(canonical(withoutDefaults(known)));
  if (bug('first-trusted-key-only')) keys = keys.slice(0, 1);
  return card.signatures?.some((s) => keys.some((key) => verifies(key, `${s.protected}.${payload}`, s.signature)));
}

function effectFits(e) {
  if (!isText(e?.reference)) return false;
  if (e.outcome === 'reversed') return hasOnly(e, ['reference', 'outcome', 'reversal']) && (!('reversal' in e) || isText(e.reversal));
  return ['standing', 'unknown'].includes(e.outcome) && hasOnly(e, ['reference', 'outcome', 'reason']) && isText(e.reason);
}

function fitsSchema(s) {
  if (!hasOnly(s, ['type', 'organization', 'taskId', 'key', 'quiesced', 'issuedAt', 'effects'])) return false;
  if (s.quiesced !== true && !bug('quiesced-unchecked')) return false;
  if (!/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(s.issuedAt)) return false;
  if (new Date(s.issuedAt).toJSON()?.slice(0, 19) !== s.issuedAt.slice(0, 19)) return false;
  if (s.type === 'no_compensation_required') return !('effects' in s);
  if (!Array.isArray(s.effects) || s.effects.length < 1 || s.effects.length > 1000 || !s.effects.every(effectFits)) return false;
  const allReversed = s.effects.every((e) => e.outcome === 'reversed');
  if (s.type === 'compensated') return allReversed || bug('receipt-outcomes-unchecked');
  return s.type === 'not_compensated' && !allReversed;
}

/** Checks 1, 3, 4 and 5 of section 7. Returns the payload if they pass; may throw on garbage. */
function readStatement(d, jws, params, skipSignature) {
  if (jws.length > 2 ** 20 || !/^[\w-]+\.[\w-]+\.[\w-]+$/.test(jws)) return;
  const [head, body, signature] = jws.split('.');
  const header = JSON.parse(decode(head));
  if (!hasOnly(header, ['alg', 'kid', 'typ']) || header.alg !== 'EdDSA') return;
  if (header.typ !== 'a2a-compensation+jws') return;
  if (params.revoked?.includes(header.kid) && !bug('revoked-list-ignored')) return;
  const statement = JSON.parse(decode(body));
  if (bug('refusal-unverified') && statement.type === 'not_compensated') return statement;
  const key = params.keys.find((k) => k.kid === header.kid);
  if (!skipSignature && !verifies(key, `${head}.${body}`, signature)) return;
  if (encode(canonical(statement)) !== body || !fitsSchema(statement)) return;
  if (bug('declaration-unbound') && statement.type === 'no_compensation_required') return statement;
  if (['organization', 'taskId', 'key'].every((name) => statement[name] === d[name])) return statement;
}

// ---- HTTP

/** The JSON of the answer, or undefined for "no answer". */
async function http(url, options) {
  try {
    const response = await fetch(url, { ...options, redirect: 'error', signal: AbortSignal.timeout(HTTP_LIMIT) });
    const chunks = [];
    let room = bug('body-limit-100k') ? 100 * 1024 : 4 * 2 ** 20;
    for await (const chunk of response.body) {
      if ((room -= chunk.length) < 0) return undefined;
      chunks.push(chunk);
    }
    return JSON.parse(Buffer.concat(chunks).toString());
  } catch {
    return undefined;
  }
}

async function call(d, method, params, activate = false) {
  const headers = { 'Content-Type': 'application/json', 'A2A-Version': '1.0' };
  if (activate) headers['A2A-Extensions'] = odd('unusual-wire') ? `urn:example:tracing:v1, ${URI}` : URI;
  if (odd('unusual-wire')) headers['Content-Type'] += '; charset=utf-8';
  const request = { jsonrpc: '2.0', id: crypto.randomUUID(), method, params: { tenant: d.tenant, ...params } };
  const body = JSON.stringify(request, null, odd('unusual-wire') ? 2 : 0);
  return (await http(d.url, { method: 'POST', headers, body })) ?? {};
}

// ---- The card

const extensionOf = (card) => orNothing(() => card.capabilities.extensions.find((e) => e.uri === URI));

async function fetchCard(d) {
  const headers = { 'A2A-Version': '1.0' };
  if (!bug('card-through-caches')) headers['Cache-Control'] = odd('unusual-wire') ? 'max-age=0, no-cache' : 'no-cache';
  const card = await http(`${d.agent.replace(/\/$/, '')}/.well-known/agent-card.json`, { headers });
  return Array.isArray(card?.supportedInterfaces) ? card : undefined;
}

/** Check 2 of section 7. Returns the extension's params if the card counts. */
function checkCard(d, card) {
  const params = extensionOf(card)?.params;
  if (params?.organization !== d.organization) return;
  const keys = bug('trust-pooled') ? Object.values(trust).flat() : trust[d.organization] ?? [];
  if (!orNothing(() => isSignedBy(card, keys))) {
    if (bug('serial-from-forged-card')) noteSerial(d, params.serial);
    return;
  }
  if (!card.supportedInterfaces.some((i) => i.url === d.url) && !bug('address-unchecked')) return;
  if (!noteSerial(d, params.serial)) return;
  if (!params.identityLost) return params;
  for (const other of books.delegations) {
    const sameAgent = other.url === d.url && other.organization === d.organization;
    if (sameAgent && other.obligation === 'open') escalate(other, 'the agent has lost its identity');
  }
}

function noteSerial(d, serial) {
  const scope = bug('serial-per-delegation') ? d.delegation : `${d.organization} ${d.agent}`;
  const seen = books.serials[scope] ?? 0;
  if (!Number.isSafeInteger(serial) || serial < Math.max(seen, 1)) return false;
  if (serial > seen) update(books.serials, { [scope]: serial });
  return true;
}

// ---- The task

const dataOf = (d, type) => ({ [URI]: { type, organization: d.organization, taskId: d.taskId, key: d.key } });
const stateOf = (task) => String(task?.status?.state).replace('TASK_STATE_', '');
const hasEnded = (task) => TERMINAL.includes(stateOf(task));

function observe(d, task) {
  if (!task?.id || d.ended || (d.taskId && task.id !== d.taskId)) return;
  if (!d.taskId) update(d, { taskId: task.id, contextId: task.contextId ?? d.contextId });
  if (hasEnded(task)) end(d, stateOf(task));
}

function end(d, state) {
  if (state !== 'COMPLETED') openObligation(d);
  else if (d.obligation === 'none') d.held = false;
  update(d, { ended: state, tries: 0 });
}

async function order(d) {
  const card = await fetchCard(d);
  const address = card?.supportedInterfaces.find((i) => i.protocolBinding === 'JSONRPC' && /^1\b/.test(i.protocolVersion));
  if (d.revoked) return update(d, { ended: 'NEVER_SENT', obligation: isPending(d) ? 'none' : d.obligation, held: false });
  if (!address) return;
  update(d, { url: address.url, tenant: address.tenant || undefined, hasExtension: Boolean(extensionOf(card)), sent: true });
  checkCard(d, card);
  const { result } = await call(d, 'SendMessage', {
    message: { messageId: crypto.randomUUID(), contextId: d.contextId, role: 'ROLE_USER', parts: [{ text: d.text }] },
    configuration: { returnImmediately: true },
  });
  if (result?.message) end(d, 'COMPLETED');
  else observe(d, result?.task);
}

async function look(d) {
  if (!d.taskId || odd('watches-by-list')) {
    const { result } = await call(d, 'ListTasks', { contextId: d.contextId });
    const task = result?.tasks?.find((t) => (d.taskId ? t.id === d.taskId : t.contextId === d.contextId));
    if (task) return observe(d, task);
    if (!d.taskId) return tellPerson(d, 'the task of this order cannot be found');
  }
  const { result, error } = await call(d, 'GetTask', { id: d.taskId });
  if (error?.code === TASK_NOT_FOUND) end(d, 'NOT_FOUND');
  else observe(d, result);
}

async function cancel(d) {
  if (bug('cancel-accepted-once') && d.cancelAccepted) return look(d);
  const withData = Boolean(d.hasExtension && d.key);
  const params = { id: d.taskId, metadata: withData ? dataOf(d, 'revoke') : undefined };
  const { result, error } = await call(d, 'CancelTask', params, withData && !bug('cancel-without-header'));
  if (error?.code === TASK_NOT_FOUND) return d.ended || end(d, 'NOT_FOUND');
  if (error?.code === NOT_CANCELABLE && bug('not-cancelable-means-completed') && d.obligation === 'open') {
    return update(d, { ended: 'COMPLETED', obligation: 'none', held: false });
  }
  if (error) return look(d);
  if (result) d.cancelAccepted = true;
  observe(d, result);
  const answer = result?.metadata?.[URI];
  if (withData && d.ended && answer?.type === 'statement') {
    await settle(d, answer.jws, { skipSignature: bug('inline-signature-unchecked') });
  }
}

/** Cancels the task that an agent has made of a question. */
async function cancelStray(d) {
  const { result, error } = await call(d, 'CancelTask', { id: bug('stray-cancels-wrong-task') ? d.taskId : d.strayTask });
  if (hasEnded(result) || [TASK_NOT_FOUND, NOT_CANCELABLE].includes(error?.code)) update(d, { strayRuns: false });
}

// ---- The obligation

async function settle(d, jws, { cardBefore, skipSignature }) {
  let card = bug('card-only-before-question') && cardBefore ? cardBefore : await fetchCard(d);
  if (bug('stale-card-on-error')) card ??= cardBefore;
  const params = checkCard(d, card);
  const statement = params && orNothing(() => readStatement(d, jws, params, skipSignature));
  if (!statement || d.obligation !== 'open') return;
  d.statement = jws;
  const stays = bug('unknown-counts-as-reversed')
    ? statement.effects?.some((e) => e.outcome === 'standing')
    : statement.type === 'not_compensated';
  if (stays) return escalate(d, 'not everything was reversed');
  update(d, { obligation: 'discharged', held: false, references: statement.effects?.map((e) => e.reference) });
}

async function ask(d) {
  if (!d.hasExtension || !d.taskId) return escalate(d, 'the agent cannot be asked: find out what the task has done');
  if (!trust[d.organization]?.length) return escalate(d, 'no card key of the organization is trusted');
  const card = await fetchCard(d);
  const askAnyway = bug('extension-remembered') && card && !extensionOf(card);
  if (!(checkCard(d, card) || askAnyway) || d.obligation !== 'open') return;
  const message = {
    messageId: bug('message-id-reused') ? `compensate-${d.key}` : crypto.randomUUID(),
    role: 'ROLE_USER',
    parts: [{ text: 'Data of an extension. There is nothing to do for an agent that does not know it.' }],
    extensions: [URI],
    referenceTaskIds: [d.taskId],
    metadata: dataOf(d, 'compensate'),
  };
  const { result } = await call(d, 'SendMessage', { message }, true);
  if (result?.task) {
    Object.assign(d, { strayTask: result.task.id, strayRuns: true });
    return escalate(d, 'the agent took the question for work');
  }
  const answer = result?.message?.metadata?.[URI];
  if (answer?.type === 'statement') await settle(d, answer.jws, { cardBefore: card });
  if (answer?.type === 'pending' && answer.retryAfterMs > 0) update(d, { notBefore: now + Math.min(answer.retryAfterMs, DAY) });
  if (answer?.type === 'error' && ['malformed', 'other_organization', 'unknown_task'].includes(answer.code)) {
    if (odd('stops-after-error')) escalate(d, answer.code);
    else tellPerson(d, answer.code);
  }
}

// ---- Scheduling: one round at a time for each delegation

const rounds = new Map();
const hasWork = (d) => (!d.ended && !d.unwatched) || d.obligation === 'open' || d.strayRuns;

async function round(d) {
  if (!d.sent) await order(d);
  else if (!d.ended && (!d.taskId || !d.revoked || odd('looks-before-cancel'))) await look(d);
  const cancelAgain = odd('cancels-every-round') && d.obligation === 'open';
  if (d.taskId && d.revoked && (!d.ended || cancelAgain)) await cancel(d);
  if (d.ended && d.obligation === 'open' && now >= (d.notBefore ?? 0)) await ask(d);
  if (d.strayRuns) await cancelStray(d);
}

function pause(d) {
  if (d.obligation === 'none') return SECOND;
  return Math.min(HOUR, SECOND * (odd('steep-backoff') ? 8 : 2) ** d.tries++);
}

function run(d, atOnce = false) {
  const next = Promise.resolve(rounds.get(d)).then(async () => {
    if (!hasWork(d) || (!atOnce && d.due > now)) return;
    const began = now;
    await round(d).catch((error) => tellPerson(d, error.stack));
    d.due = Math.max(began + pause(d), d.notBefore ?? 0);
  });
  rounds.set(d, next);
  return next;
}

const runDue = () => Promise.all(books.delegations.map((d) => run(d)));

// ---- The adapter

function get(id) {
  if (!find(id)) throw new Error(`No delegation ${id}`);
  return find(id);
}

const methods = {
  initialize(params) {
    const folder = params.dataDir ?? process.env.FINALITY_DATA_DIR;
    fs.mkdirSync(folder, { recursive: true });
    file = path.join(folder, 'books.json');
    trust = params.trust ?? {};
    now = params.now ?? 0;
    load();
    if (!odd('outbox-on-tick')) runDue();
    return { protocolVersion: '0.1', delegator: { name: 'stranger', version: '1.0' }, capabilities: { virtualClock: true } };
  },

  async 'delegation.begin'({ delegation, agent, organization, taskClass, hasSharedCoordinator, text, budget }) {
    if (find(delegation)) return {};
    const d = { delegation, agent, organization, taskClass, hasSharedCoordinator, text, budget };
    books.delegations.push(d);
    update(d, { contextId: crypto.randomUUID(), obligation: 'none', held: true, tries: 0, due: now });
    await run(d);
    return {};
  },

  async 'delegation.cancel'({ delegation }) {
    const d = get(delegation);
    if (d.ended === 'NEVER_SENT') return {};
    openObligation(d);
    update(d, { revoked: true, unwatched: false, due: now });
    if (odd('answers-cancel-last')) await run(d, true);
    else if (!odd('outbox-on-tick')) run(d, true);
    return {};
  },

  'delegation.writeOff'({ delegation, by, reason }) {
    const d = get(delegation);
    if (d.held) update(d, { obligation: 'written_off', held: false, writeOff: { by, reason } });
    return {};
  },

  'delegation.list': () => ({
    delegations: books.delegations.map(({ delegation, obligation, references }) => ({ delegation, obligation, references })),
  }),

  'budget.held': ({ delegation }) => ({ held: find(delegation)?.held ?? false }),

  async 'clock.advance'(params) {
    // The contract does not name the parameter: take a point in time, or else any number as a span.
    now = params.now ?? params.to ?? now + (params.ms ?? Object.values(params).find(Number.isFinite) ?? 0);
    if (odd('card-watcher')) {
      const watched = books.delegations.filter((d) => d.sent && d.hasExtension);
      await Promise.all(watched.map(async (d) => checkCard(d, await fetchCard(d))));
    }
    await runDue();
    return { now };
  },
};

async function serve(line) {
  const { id, method, params } = orNothing(() => JSON.parse(line)) ?? {};
  const reply = (body) => id !== undefined && console.log(JSON.stringify({ jsonrpc: '2.0', id, ...body }));
  if (!Object.hasOwn(methods, method)) return reply({ error: { code: -32601, message: `No method ${method}` } });
  try {
    reply({ result: await methods[method](params ?? {}) });
  } catch (error) {
    reply({ error: { code: -32011, message: error.message } });
  }
}

readline.createInterface({ input: process.stdin }).on('line', serve).on('close', () => process.exit(0));
