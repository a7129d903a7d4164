// From scratch: durable execution, as workflow engines do it. The life of a promise is one generator, written as if
// nothing ever crashed. The engine records the result of each step; after a restart it runs the generator again and feeds
// it what it recorded. A reservation or a post that was begun and has no result is a lost reply, so a crash is nothing special.
import { createHash, createHmac, createPublicKey, verify } from 'node:crypto';

const SINK = 'workflow/durable';
const MIN = 60_000;
const rejected = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
const notNow = (kind, reasonCode) => Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });

// ---- the workflow: pure, no clock, no input but what its steps return
function* decision(q, mayAbort, again = true) { // again: what a crash cut off is asked once more
  const at = { compositeId: q.c, compositeDigest: q.d };
  const first = (yield { call: 'log.read', with: at, again }).value ?? null;
  if (first !== 'EMPTY' || !mayAbort) return first;
  const cas = yield { call: 'log.cas', with: { ...at, value: 'ABORT', writer: SINK }, again };
  if (cas.nonsense) return null;
  const value = cas.value ?? (yield { call: 'log.read', with: at, again }).value;
  return value === 'EMPTY' ? null : value ?? null;
}
function* giveBack(q, t) {
  while ((yield { call: 'world.release', with: { reservationId: q.id, handleId: q.h, idempotencyKey: `-${q.id}` }, again: true }).accepted !== true) {
    ({ t } = yield { until: t + 7 * MIN });
  }
}
function* life(q) {
  const r = yield { call: 'world.reserve', with: { reservationId: q.id, handleId: q.h, compositeId: q.c, childId: q.i, idempotencyKey: `+${q.id}` } };
  if (r.accepted === false && r.final === true) { yield { usedUp: q.h }; yield { say: rejected('ACT_REFUSED') }; return; }
  if (r.accepted === false || r.definite) { yield { say: notNow('definite', 'NOT_NOW') }; return; }
  let v = r.accepted === true ? yield* decision(q, false, false) : null;
  let { t } = yield { time: true };
  if (v !== 'EMPTY') {
    if (v) yield { usedUp: q.h };
    yield { say: v ? rejected('LATE_PREPARE') : notNow('indefinite', r.accepted ? 'LOG_UNREACHABLE' : 'NO_REPLY') };
    yield* giveBack(q, t);
    return;
  }
  const end = t + q.ttl;
  yield { become: 'PREPARED' };
  yield { say: { decision: 'PREPARED' } };
  for (let next = end; ; ) {
    ({ t } = yield { until: next });
    v = yield* decision(q, t >= end);
    if (v === 'COMMIT' || v === 'ABORT') break;
    if (v === 'EMPTY') { yield { become: 'PREPARED' }; next = end; continue; }
    yield { alert: 'EF-048' };
    yield { become: 'HOLD' };
    next = t < end ? Math.min(end, t + MIN) : t + MIN;
  }
  if (v === 'ABORT') { yield { become: 'RELEASED' }; yield* giveBack(q, t); return; }
  yield { become: 'POSTING' };
  for (let tried = false; ; tried = true) {
    const idempotencyKey = `=${q.id}`;
    const seen = tried ? yield { call: 'world.lookup', with: { idempotencyKey }, again: true } : { found: false };
    if (seen.found === true) break;
    if (seen.found === false) {
      const a = yield { call: 'world.post', with: { compositeId: q.c, childId: q.i, act: JSON.parse(q.act), handleId: q.h, idempotencyKey } };
      if (a.accepted === true) break;
      if (a.accepted === false && a.final === true) { yield { become: 'CANNOT_POST' }; yield { alert: 'CANNOT_POST' }; return; }
    }
    ({ t } = yield { until: t + 3 * MIN });
  }
  yield { become: 'EFFECTUATED' };
}

const plain = (v) => {
  if (Array.isArray(v)) return `[${v.map(plain).join(',')}]`;
  if (!v || typeof v !== 'object') return JSON.stringify(v);
  return `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${plain(v[k])}`).join(',')}}`;
};

export function createSink({ call, notify, disk }) {
  const flows = [], owner = new Map(), used = new Set(), turns = new Map();
  const stopped = new Promise(() => {});
  let now = 0, keys = [], over = false;
  const key = (...x) => JSON.stringify(x);
  const keep = (k, v) => { if (!over) disk.set(k, v); };

  function turn(what, job) {
    const mine = (turns.get(what) ?? Promise.resolve()).then(() => (over ? stopped : job()));
    const rest = mine.then(() => {}, () => {}).then(() => { if (turns.get(what) === rest) turns.delete(what); });
    turns.set(what, rest);
    return mine;
  }

  // ---- the engine
  async function outside(method, params) {
    if (over) return stopped;
    let a;
    try { a = { ...(await call(method, params)) }; } catch (e) {
      a = { definite: e.code !== -32021 && (e.data?.kind ?? (e.code === -32010 ? 'definite' : '')) === 'definite' };
    }
    if (over) return stopped;
    if (!method.startsWith('log.') || 'definite' in a) return a;
    if (method === 'log.cas' && a.outcome !== 'won' && a.outcome !== 'refused') return { nonsense: true };
    if (method === 'log.cas' && a.value == null) return {};
    const value = a.value === 'RETIRED' && a.retiredValue !== 'EMPTY' ? a.retiredValue : a.value;
    if (!['EMPTY', 'COMMIT', 'ABORT'].includes(value)) return { nonsense: true };
    const register = key('register', params.compositeId, params.compositeDigest);
    if (!disk.has(register)) keep(register, a.registerId);
    return disk.get(register) === a.registerId ? { value } : { nonsense: true };
  }
  /** Runs a flow until it waits or ends. Without an await as long as there are records. */
  async function run(f, result) {
    for (let s = f.gen.next(result); ; s = f.gen.next(result)) {
      result = undefined;
      if (s.done) { f.due = Infinity; return; }
      const step = s.value;
      if (step.become) { f.state = step.become; owner.set(key(f.q.c, f.q.i), f); continue; }
      if (step.usedUp) { used.add(step.usedUp); continue; }
      if (step.say) { f.say?.(step.say); continue; }
      const record = key('step', f.q.id, f.steps);
      const known = disk.get(record);
      if (known?.result) { f.steps++; result = known.result; continue; }
      if (step.until !== undefined) { f.due = step.until; return; }
      f.steps++;
      if (known && !step.again) result = {}; // begun before the crash: its reply is lost
      else {
        keep(record, { begun: true });
        if (step.call) result = await outside(step.call, step.with);
        else if (step.alert) { notify('alert', { compositeId: f.q.c, reasonCode: step.alert, message: f.q.i }); result = {}; }
        else result = { t: now };
      }
      keep(record, { result });
    }
  }
  function wake(f, t) {
    keep(key('step', f.q.id, f.steps++), { result: { t } });
    f.due = Infinity;
    return run(f, { t });
  }
  function begin(q, say) {
    const f = { q, say, gen: life(q), steps: 0, due: Infinity, state: 'NEVER_PREPARED' };
    flows.push(f);
    return f;
  }
  const late = (f) => f.due <= now;
  async function time() {
    const follow = async (f) => { while (late(f)) await turn(f, () => (late(f) ? wake(f, f.due) : 0)); };
    do {
      await Promise.all(flows.map(follow));
      await Promise.all(turns.values());
    } while (turns.size || flows.some(late));
  }

  // ---- the door
  function genuine(h) {
    const { signature: s, ...signed } = h;
    const k = keys.find((x) => x.kid === s?.kid && x.use === 'ped' && x.alg === s.alg);
    if (!k || h.handleType === 'COMPOSITE') return false;
    if (s.alg === 'HS256') return createHmac('sha256', Buffer.from(k.jwk.k, 'base64url')).update(plain(signed)).digest('base64url') === s.value;
    const exact = Buffer.from(`${s.value}`, 'base64url').toString('base64url') === s.value;
    return s.alg === 'Ed25519' && exact && verify(null, Buffer.from(plain(signed)), createPublicKey({ key: k.jwk, format: 'jwk' }), Buffer.from(s.value, 'base64url'));
  }
  const fits = (p) => genuine(p.handle) && ['compositeId', 'compositeDigest', 'childId'].every((m) => p.handle[m] === p[m]);
  const said = (f) => ({ ...(f.state === 'HOLD' ? { reasonCode: 'EF-048' } : {}) });

  async function prepare(p) {
    const h = p.handle, child = key(p.compositeId, p.childId), f = owner.get(child);
    if (!fits(p) || h.sinkId !== SINK) return rejected('EF-040');
    if (f?.q.h === h.handleId) return ['PREPARED', 'HOLD', 'POSTING'].includes(f.state) ? { decision: 'PREPARED' } : rejected('EF-040');
    const act = disk.get(key('act', p.compositeId, p.childId));
    if (!act || `sha256:${createHash('sha256').update(plain(JSON.parse(act))).digest('hex')}` !== h.actDigest) return rejected('EF-023');
    if (h.expiresAt <= now || h.generation !== 1) return rejected('EF-041');
    if (used.has(h.handleId) || disk.has(key('used', h.handleId)) || (f && f.state !== 'RELEASED')) return rejected('EF-040');
    const n = (disk.get('flows') ?? 0) + 1;
    const q = { id: `flow-${n}`, c: p.compositeId, d: p.compositeDigest, i: p.childId, h: h.handleId, act, ttl: p.ttlMs };
    keep('flows', n);
    keep(key('flow', n), q);
    const answer = await new Promise((say) => { const g = begin(q, say); turn(g, () => run(g)); });
    if (answer instanceof Error) throw answer;
    return answer;
  }
  async function told(p) {
    const f = owner.get(key(p.compositeId, p.childId));
    if (f) {
      if (f.q.h !== p.handle.handleId || f.q.d !== p.compositeDigest) return rejected('EF-040');
      await turn(f, () => (['PREPARED', 'HOLD', 'POSTING'].includes(f.state) ? wake(f, now) : 0));
      return { decision: f.state, ...said(f) };
    }
    if (!fits(p)) return rejected('EF-040');
    const { value } = await outside('log.read', { compositeId: p.compositeId, compositeDigest: p.compositeDigest });
    if (value !== 'COMMIT' && value !== 'ABORT') return { decision: 'NEVER_PREPARED' };
    keep(key('used', p.handle.handleId), true);
    return rejected('LATE_PREPARE');
  }
  const door = {
    async initialize(p) {
      ({ now, keys } = p);
      for (let n = 1; n <= (disk.get('flows') ?? 0); n++) { const f = begin(disk.get(key('flow', n))); turn(f, () => run(f)); }
      await null; // the records are fed in before anything is answered
      await null;
      time();
      return {
        protocolVersion: '0.1', sink: { name: 'durable execution', version: '0.9' }, sinkId: SINK,
        capabilities: { prepare: true, virtualClock: true, world: true, signatures: ['Ed25519', 'HS256'], retryMs: MIN, ttl: { minMs: MIN, maxMs: 3000 * MIN } },
      };
    },
    async 'sink.stage'(p) { keep(key('act', p.compositeId, p.childId), JSON.stringify(p.act)); return {}; },
    'sink.prepare': (p) => turn(key(p.compositeId, p.childId), () => prepare(p)),
    'sink.commit': (p) => turn(key(p.compositeId, p.childId), () => told(p)),
    'sink.abort': (p) => turn(key(p.compositeId, p.childId), () => told(p)),
    async 'sink.status'(p) { const f = owner.get(key(p.compositeId, p.childId)); return f ? { state: f.state, ...said(f) } : { state: 'NEVER_PREPARED' }; },
    async 'clock.advance'(p) { const t = (now += p.ms); await time(); return { now: t }; },
    async shutdown() { return {}; },
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(door, method)) throw Object.assign(new Error(method), { code: -32601, data: { kind: 'definite' } });
      return door[method](params);
    },
    close() { over = true; },
  };
}
