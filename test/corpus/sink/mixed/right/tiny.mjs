// From scratch, as small as it goes: one row per child, one function that takes a row one step further,
// and a lock per child. HS256 only, no revocation, no webhooks, no reports.
import { createHash, createHmac } from 'node:crypto';

const ME = 'tiny', RETRY = 10_000, NEVER = new Promise(() => {});
const canon = (v) => Array.isArray(v) ? `[${v.map(canon)}]`
  : v && typeof v === 'object' ? `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canon(v[k])}`)}}` : JSON.stringify(v);
const id = (...x) => JSON.stringify(x);
const error = (code, reasonCode) => Object.assign(new Error(reasonCode), { code, data: { kind: code === -32010 ? 'definite' : 'indefinite', reasonCode } });
const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

export function createSink({ call, notify, disk }) {
  let now = 0, keys = [], dead = false;
  const locks = new Map();
  const row = (k) => disk.get(k);
  const set = (k, change) => { if (!dead) disk.set(k, { ...disk.get(k), ...change }); };
  const ask = async (m, p) => {
    const r = await call(m, p).then((ok) => ({ ...ok }), (e) => ({ failed: e.code !== -32021 && (e.data?.kind ?? (e.code === -32010 && 'definite')) || 'indefinite' }));
    return dead ? NEVER : r;
  };
  const lock = (k, job) => {
    const run = (locks.get(k) ?? Promise.resolve()).then(() => (dead ? NEVER : job()));
    const tail = run.catch(() => {}).then(() => { if (locks.get(k) === tail) locks.delete(k); });
    locks.set(k, tail);
    return run;
  };
  const genuine = (h) => {
    const { signature: s, ...rest } = h;
    const key = keys.find((x) => x.kid === s?.kid && x.use === 'ped' && x.alg === 'HS256');
    return !!key && s.alg === 'HS256' && h.handleType !== 'COMPOSITE'
      && createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(rest)).digest('base64url') === s.value;
  };

  /** What the log says of a composite: EMPTY, COMMIT, ABORT, or undefined for no answer. */
  async function log(c, d, write) {
    const r = await ask(write ? 'log.cas' : 'log.read', { compositeId: c, compositeDigest: d, ...(write && { value: 'ABORT', writer: ME }) });
    if (r.failed) return write && r.failed !== 'definite' ? log(c, d) : undefined; // no reply to a write: read what came of it
    const value = r.value === 'RETIRED' ? r.retiredValue : r.value;
    const register = id('register', c, d);
    if (write && r.outcome !== 'won' && r.outcome !== 'refused') return undefined;
    if (write && r.value == null) return log(c, d);
    if (!['COMMIT', 'ABORT'].includes(value) && r.value !== 'EMPTY') return undefined;
    if (!row(register)) set(register, { is: r.registerId });
    return row(register).is === r.registerId ? value : undefined;
  }

  /** One step for one child at the time t: in `s` is what it is, in `due` when it has to go on. */
  async function step(k, t) {
    const x = row(k);
    if (x.s === 'PREPARED' || x.s === 'HOLD') {
      let v = await log(x.c, x.d);
      if (v === 'EMPTY' && t >= x.end) { v = await log(x.c, x.d, true); if (v === 'EMPTY') v = undefined; }
      if (v === 'EMPTY') return set(k, { s: 'PREPARED', due: x.end });
      if (v === 'ABORT') { set(k, { s: 'RELEASED', due: Infinity }); set(x.r, { due: t }); return end(x.r, t); }
      if (v !== 'COMMIT') {
        notify('alert', { compositeId: x.c, reasonCode: 'EF-048', message: 'the decision log does not answer' });
        return set(k, { s: 'HOLD', due: t < x.end ? Math.min(x.end, t + RETRY) : t + RETRY });
      }
      set(k, { s: 'POSTING', due: t });
    }
    if (row(k).s !== 'POSTING') return undefined;
    const key = `tiny:${x.h}`;
    const found = row(k).tried ? await ask('world.lookup', { idempotencyKey: key }) : { found: false };
    set(k, { due: t + 60_000 });
    if (found.found === undefined || found.found === null) return undefined;
    if (!found.found) {
      set(k, { tried: true });
      const r = await ask('world.post', { compositeId: x.c, childId: x.i, act: JSON.parse(x.act), handleId: x.h, idempotencyKey: key });
      if (r.accepted === false && r.final === true) {
        set(k, { s: 'CANNOT_POST', due: Infinity });
        return notify('alert', { compositeId: x.c, reasonCode: 'CANNOT_POST', message: 'the provider refuses it for good' });
      }
      if (r.accepted !== true) return undefined;
    }
    return set(k, { s: 'EFFECTUATED', due: Infinity });
  }
  async function end(r, t) {
    const x = row(r);
    if (x.due === Infinity) return;
    const a = await ask('world.release', { reservationId: r, handleId: x.h, idempotencyKey: `end ${r}` });
    set(r, { due: a.accepted === true ? Infinity : t + 60_000 });
  }
  async function prepare(p) {
    const h = p.handle, k = id('child', p.compositeId, p.childId), used = id('used', h.handleId);
    if (!genuine(h) || h.sinkId !== ME || ['compositeId', 'compositeDigest', 'childId'].some((m) => h[m] !== p[m])) return no('EF-040');
    const x = row(k);
    if (x?.h === h.handleId) return ['PREPARED', 'HOLD', 'POSTING'].includes(x.s) ? { decision: 'PREPARED' } : no('EF-040');
    const act = row(id('act', p.compositeId, p.childId))?.text;
    if (!act || `sha256:${createHash('sha256').update(canon(JSON.parse(act))).digest('hex')}` !== h.actDigest) return no('EF-023');
    if (!(now < h.expiresAt) || h.generation !== 1) return no('EF-041');
    if (row(used) || (x && x.s !== 'RELEASED')) return no('EF-040');
    set('count', { n: (row('count')?.n ?? 0) + 1 });
    const r = id('reservation', row('count').n);
    set(r, { h: h.handleId, due: Infinity, pending: true }); // owed after a crash, until there is a promise
    const a = await ask('world.reserve', { reservationId: r, handleId: h.handleId, compositeId: p.compositeId, childId: p.childId, idempotencyKey: r });
    if (a.accepted === false || a.failed === 'definite') {
      set(r, { pending: false });
      if (!a.final) throw error(-32010, 'NOT_NOW');
      set(used, {});
      return no('ACT_REFUSED');
    }
    const v = a.accepted === true ? await log(p.compositeId, p.compositeDigest) : undefined;
    if (v === 'EMPTY') {
      set(r, { pending: false });
      set(k, { s: 'PREPARED', c: p.compositeId, i: p.childId, d: p.compositeDigest, h: h.handleId, r, act, end: now + p.ttlMs, due: now + p.ttlMs });
      return { decision: 'PREPARED' };
    }
    if (v) set(used, {});
    set(r, { due: now, pending: false });
    await end(r, now);
    if (v) return no('LATE_PREPARE');
    throw error(row(r).due === Infinity ? -32010 : -32011, 'LOG_UNREACHABLE');
  }
  async function told(p) {
    const h = p.handle, k = id('child', p.compositeId, p.childId), x = row(k);
    if (x ? x.h !== h.handleId || x.d !== p.compositeDigest : !genuine(h) || h.childId !== p.childId || h.compositeId !== p.compositeId) return no('EF-040');
    if (x) {
      await step(k, now);
      return { decision: row(k).s, ...(row(k).s === 'HOLD' && { reasonCode: 'EF-048' }) };
    }
    const v = await log(h.compositeId, h.compositeDigest);
    if (!v || v === 'EMPTY') return { decision: 'NEVER_PREPARED' };
    set(id('used', h.handleId), {});
    return no('LATE_PREPARE');
  }
  /** Everything that is due, each row in its own lock and in its own time. */
  async function settle() {
    const go = async (k) => { while (row(k).due <= now) await lock(k, () => (row(k).due <= now ? (row(k).s ? step : end)(k, row(k).due) : 0)); if (row(k).r) await go(row(k).r); };
    await Promise.all([...disk.keys()].map(go));
    if ([...disk.values()].some((x) => x.due <= now)) return settle();
    await Promise.all(locks.values());
  }
  const on = {
    initialize: (p) => {
      ({ now, keys } = p);
      for (const [k, x] of [...disk]) {
        if (x.pending) set(k, { due: now, pending: false });
        if (x.s === 'POSTING' || x.s === 'HOLD') set(k, { due: now });
        if (x.s === 'CANNOT_POST') notify('alert', { compositeId: x.c, reasonCode: 'CANNOT_POST', message: 'still refused' });
      }
      settle();
      return { protocolVersion: '0.1', sink: { name: 'tiny', version: '1' }, sinkId: ME,
        capabilities: { prepare: true, virtualClock: true, world: true, retryMs: RETRY, ttl: { minMs: RETRY, maxMs: 86_400_000 } } };
    },
    'sink.stage': (p) => { set(id('act', p.compositeId, p.childId), { text: JSON.stringify(p.act) }); return {}; },
    'sink.prepare': (p) => lock(id('child', p.compositeId, p.childId), () => prepare(p)),
    'sink.commit': (p) => lock(id('child', p.compositeId, p.childId), () => told(p)),
    'sink.abort': (p) => lock(id('child', p.compositeId, p.childId), () => told(p)),
    'sink.status': (p) => { const s = row(id('child', p.compositeId, p.childId))?.s ?? 'NEVER_PREPARED'; return { state: s, ...(s === 'HOLD' && { reasonCode: 'EF-048' }) }; },
    'clock.advance': async (p) => { const t = (now += p.ms); await settle(); return { now: t }; },
    shutdown: () => ({}),
  };
  return {
    handle: async (m, p) => { if (!Object.hasOwn(on, m)) throw error(-32601, 'NO_METHOD'); return on[m](p); },
    close: () => { dead = true; },
  };
}
