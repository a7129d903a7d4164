// No locks and no listening: reservations are rows of its own, decisions are found by asking the log now and then,
// and every answer of the log is weighed against what the row says by then.
import { canon, digest, signed, fail } from '../core.mjs';

const ID = 'own-ledger';
const POLL = 15 * 60_000;

export function createSink(host) {
  let now = 0, keys = [], storeDown = false, off = false;
  const rows = new Map(), revoked = new Set(), registers = new Map();
  const nameOf = (p) => canon([p.compositeId, p.childId]);
  const row = (p) => {
    const name = nameOf(p);
    if (!rows.has(name)) rows.set(name, { name, act: null, promise: null, used: [] });
    return rows.get(name);
  };
  const disk = (key, value) => { if (!off) host.disk.set(key, JSON.stringify(value)); };
  const save = (r) => disk(`row ${r.name}`, { ...r, busy: undefined });
  const ask = async (method, params) => {
    if (off) return new Promise(() => {});
    const a = await host.call(method, params).then((v) => v ?? {}, (e) => ({ failed: e.code ?? 0 }));
    return off ? new Promise(() => {}) : a;
  };

  function value(p, a) {
    if (a.failed !== undefined) return null;
    const list = canon([p.compositeId, p.compositeDigest]);
    if (registers.has(list) && registers.get(list) !== a.registerId) return null;
    const v = a.value === 'RETIRED' ? a.retiredValue : a.value;
    if (v !== 'EMPTY' && v !== 'COMMIT' && v !== 'ABORT') return null;
    if (!registers.has(list)) { registers.set(list, a.registerId); disk(`register ${list}`, a.registerId); }
    return v;
  }
  const read = async (p) => value(p, await ask('log.read', { compositeId: p.compositeId, compositeDigest: p.compositeDigest }));

  const open = (w) => w.state === 'PREPARED' || w.state === 'HOLD';
  function poll(r) { r.busy ??= work(r).finally(() => { r.busy = undefined; }); return r.busy; }
  async function work(r) {
    const w = r.promise;
    if (open(w)) {
      let v = await read(w);
      if (v === 'EMPTY' && now >= w.deadline) {
        const a = await ask('log.cas', { compositeId: w.compositeId, compositeDigest: w.compositeDigest, value: 'ABORT', writer: ID });
        const none = a.failed === -32021 || (a.outcome === 'refused' && a.value == null);
        v = none ? await read(w) : a.outcome === 'won' || a.outcome === 'refused' ? value(w, a) : null;
        if (v === 'EMPTY') v = null;
      }
      w.asked = now;
      if (v === null && now < w.deadline && w.state === 'PREPARED') return;
      const state = { COMMIT: 'POSTING', ABORT: 'RELEASED', EMPTY: 'PREPARED' }[v] ?? 'HOLD';
      const entered = state === 'HOLD' && w.state !== 'HOLD';
      w.state = state;
      save(r);
      if (entered) host.notify('alert', { compositeId: w.compositeId, reasonCode: 'EF-048', message: 'no decision log' });
    }
    if (w.state !== 'POSTING') return;
    const idempotencyKey = `effect of ${w.handleId}`;
    if (w.tried) {
      const seen = await ask('world.lookup', { idempotencyKey });
      if (seen.failed !== undefined) return;
      if (seen.found) { w.state = 'EFFECTUATED'; save(r); return; }
    }
    w.tried = true;
    save(r);
    const a = await ask('world.post', { compositeId: w.compositeId, childId: w.childId, act: w.act, handleId: w.handleId, idempotencyKey });
    if (a.accepted) w.state = 'EFFECTUATED';
    else if (a.final) { w.state = 'CANNOT_POST'; save(r); host.notify('alert', { compositeId: w.compositeId, reasonCode: 'CANNOT_POST', message: 'refused for good' }); }
    save(r);
  }

  const rejected = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const stateOf = (w) => w.state === 'HOLD' ? { decision: 'HOLD', reasonCode: 'EF-048' } : { decision: w.state };
  function genuine(p) {
    const h = p.handle;
    return signed(h, keys) && h.handleType !== 'COMPOSITE' && h.sinkId === ID
      && ['compositeId', 'compositeDigest', 'childId'].every((m) => h[m] === p[m]);
  }
  function verdict(p) {                        // what its own row says; null: ask the log
    const h = p.handle, r = row(p), w = r.promise;
    if (storeDown) return rejected('EF-081');
    if (w?.handleId === h.handleId) return open(w) || w.state === 'POSTING' ? { decision: 'PREPARED' } : rejected('EF-040');
    if (r.used.includes(h.handleId) || (w && w.state !== 'RELEASED')) return rejected('EF-040');
    if (!r.act || digest(r.act) !== h.actDigest) return rejected('EF-023');
    if (now >= h.expiresAt || h.generation !== 1 || revoked.has(h.handleId)) return rejected('EF-041');
    return null;
  }
  async function prepare(p) {
    if (storeDown) return rejected('EF-081');
    if (!genuine(p)) return rejected('EF-040');
    const first = verdict(p);
    if (first) return first;
    const v = await read(p);
    const second = verdict(p);                 // whatever happened meanwhile
    if (second) return second;
    const r = row(p), h = p.handle;
    if (v === null) throw fail(true, 'LOG_UNREACHABLE');
    if (v !== 'EMPTY') { r.used.push(h.handleId); save(r); return rejected('LATE_PREPARE'); }
    const { compositeId, compositeDigest, childId } = p;
    r.promise = { handleId: h.handleId, compositeId, compositeDigest, childId, act: r.act, state: 'PREPARED', deadline: now + p.ttlMs, asked: now };
    save(r);
    return { decision: 'PREPARED' };
  }
  async function told(p) {
    const r = row(p), id = p.handle?.handleId;
    const mine = () => r.promise?.handleId === id;
    if (!mine()) {
      if (!genuine(p) || (r.promise && r.promise.state !== 'RELEASED')) return rejected('EF-040');
      const v = await read(p);
      if (!mine()) {
        if (v !== 'COMMIT' && v !== 'ABORT') return { decision: 'NEVER_PREPARED' };
        if (!r.used.includes(id)) { r.used.push(id); save(r); }
        return rejected('LATE_PREPARE');
      }
    }
    if (r.promise.compositeDigest !== p.compositeDigest) return rejected('EF-040');
    if (r.promise.state === 'HOLD') await poll(r);
    return stateOf(r.promise);
  }

  const some = (test) => [...rows.values()].map((r) => r.promise).filter((w) => w && test(w));
  const methods = {
    initialize(p) {
      ({ now, keys } = p);
      for (const [k, text] of host.disk) {
        const v = JSON.parse(text);
        if (k.startsWith('row ')) rows.set(v.name, v);
        else if (k.startsWith('register ')) registers.set(k.slice(9), v);
        else if (k.startsWith('revoked ')) revoked.add(v);
      }
      return { protocolVersion: p.protocolVersion, sink: { name: 'own-ledger-poller', version: '3' }, sinkId: ID,
        capabilities: { prepare: true, virtualClock: true, world: true, reservesAt: 'sink', revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage'(p) { const r = row(p); r.act = p.act; save(r); return {}; },
    'sink.prepare': prepare,
    'sink.commit': told,
    'sink.abort': told,
    'sink.status'(p) {
      const r = row(p), { decision: state, reasonCode } = r.promise ? stateOf(r.promise) : { decision: 'NEVER_PREPARED' };
      return reasonCode ? { state, reasonCode } : { state };
    },
    'sink.effects': () => ({ effects: some((w) => w.state === 'EFFECTUATED').map(({ compositeId, childId, act }) => ({ compositeId, childId, act })) }),
    'sink.reservations': () => ({ reservations: some((w) => open(w) || w.state === 'POSTING').map(({ compositeId, childId }) => ({ compositeId, childId })) }),
    'sink.revoke'(p) { revoked.add(p.handleId); disk(`revoked ${p.handleId}`, p.handleId); return {}; },
    'fault.set'(p) { storeDown = p.consumeStore === 'down'; return {}; },
    async 'clock.advance'({ ms }) {
      now += ms;
      const end = now;
      await Promise.all([...rows.values()].filter(({ promise: w }) => w && (w.state === 'HOLD' || w.state === 'POSTING'
        || (w.state === 'PREPARED' && (end >= w.deadline || end - w.asked >= POLL)))).map(async (r) => {
        await r.busy;                          // one that began before the clock moved does not count
        await poll(r);
      }));
      return { now: end };
    },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
      return methods[method](params);
    },
    close() { off = true; },
  };
}
