// From scratch: one call at a time, nothing but a list of events on disk, and a worker that acts only when the clock moves.
// A message only writes down what the log said; posts and releases follow with the next clock.advance.
import { createHash, createHmac } from 'node:crypto';

const SINK = 'ledger/events #7';
const jcs = (v) =>
  v === null || typeof v !== 'object' ? JSON.stringify(v)
  : Array.isArray(v) ? '[' + v.map(jcs).join() + ']'
  : '{' + Object.keys(v).sort().map((k) => JSON.stringify(k) + ':' + jcs(v[k])).join() + '}';
const fault = (kind, reasonCode) => Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
const isDefinite = (e) => (e.data?.kind ? e.data.kind === 'definite' : [-32010, -32700, -32600, -32601, -32602].includes(e.code));

export function createSink(host) {
  const { disk } = host;
  let time = 0, ped = [], down = false, dead = false;
  let queue = Promise.resolve();
  // the state is a fold over the events; `tell` is the only way to change it
  const s = { acts: new Map(), handles: new Map(), owes: new Map(), revoked: new Set(), registers: new Map(), generation: 1 };
  const fold = (e) => {
    const h = e.id && s.handles.get(e.id);
    switch (e.t) {
      case 'staged': s.acts.set(e.who, e.act); break;
      case 'revoked': s.revoked.add(e.id); break;
      case 'generation': s.generation = e.generation; break;
      case 'register': s.registers.set(e.log, e.register); break;
      case 'reserving': s.owes.set(e.resv, { id: e.id, who: e.who }); break;
      case 'released': s.owes.delete(e.resv); break;
      case 'spent': s.handles.set(e.id, { state: 'REJECTED', who: e.who, code: e.code }); break;
      case 'promised': s.handles.set(e.id, { ...e.promise, state: 'PREPARED' }); s.owes.delete(e.promise.resv); break;
      case 'held': h.state = 'HOLD'; h.retry = e.retry; break;
      case 'unheld': h.state = 'PREPARED'; break;
      case 'commit': h.state = 'POSTING'; h.retry = 0; break;
      case 'abort': h.state = 'RELEASED'; s.owes.set(h.resv, { id: e.id, who: h.who }); break;
      case 'sent': h.sent = true; break;
      case 'posted': h.state = 'EFFECTUATED'; break;
      case 'impossible': h.state = 'CANNOT_POST'; s.owes.set(h.resv, { id: e.id, who: h.who }); break;
    }
  };
  let count = 0;
  while (disk.has(`event ${count}`)) fold(JSON.parse(disk.get(`event ${count++}`)));
  const tell = (e) => { if (!dead) { disk.set(`event ${count++}`, JSON.stringify(e)); fold(JSON.parse(JSON.stringify(e))); } };
  const ask = (m, p) => new Promise((yes, no) => {
    if (!dead) host.call(m, p).then((r) => dead || yes(r ?? {}), (e) => dead || no(e));
  });
  const who = (p) => JSON.stringify([p.compositeId, p.childId]);
  const ours = (log, r) => {
    if (typeof r.registerId !== 'string') return false;
    if (!s.registers.has(log)) tell({ t: 'register', log, register: r.registerId });
    return s.registers.get(log) === r.registerId;
  };
  const value = (r) => { const v = r.value === 'RETIRED' ? r.retiredValue : r.value; return v === 'COMMIT' || v === 'ABORT' || (v === 'EMPTY' && r.value === v) ? v : '?'; };
  const look = async ([compositeId, compositeDigest]) => {
    try {
      const r = await ask('log.read', { compositeId, compositeDigest });
      const v = value(r);
      return v !== '?' && ours(JSON.stringify([compositeId, compositeDigest]), r) ? v : '?';
    } catch { return '?'; }
  };
  const close = async (log) => {
    const after = async () => { const v = await look(log); return v === 'EMPTY' ? '?' : v; };
    try {
      const r = await ask('log.cas', { compositeId: log[0], compositeDigest: log[1], value: 'ABORT', writer: SINK });
      if (!ours(JSON.stringify(log), r)) return '?';
      if (r.outcome === 'won') return 'ABORT';
      if (r.outcome !== 'refused') return '?';
      const v = value(r);
      return v === 'COMMIT' || v === 'ABORT' ? v : await after();
    } catch (e) { return e.code === -32021 ? after() : '?'; }
  };
  const valid = (h) => {
    if (!h?.signature || h.handleType === 'COMPOSITE') return false;
    const { signature: { alg, kid, value: mac }, ...body } = h;
    const key = ped.find((k) => k.kid === kid && k.alg === alg);
    return !!key && alg === 'HS256' && createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(jcs(body)).digest('base64url') === mac;
  };
  const fits = (h, p) => h.compositeId === p.compositeId && h.compositeDigest === p.compositeDigest && h.childId === p.childId;
  const stale = (h) => !(time < h.expiresAt) || s.revoked.has(h.handleId) || h.generation !== s.generation;
  const rejected = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

  const settle = (id, v) => { if (v === 'COMMIT') tell({ t: 'commit', id }); else if (v === 'ABORT') tell({ t: 'abort', id }); };
  const timer = async (id, h, at) => {
    let v = await look(h.log);
    if (v === 'EMPTY') v = at >= h.deadline ? await close(h.log) : v;
    if (v === 'EMPTY') return tell({ t: 'unheld', id });
    if (v !== '?') return settle(id, v);
    host.notify('alert', { compositeId: h.log[0], reasonCode: 'EF-048', message: `no decision can be read for ${h.who}` });
    if (h.state === 'HOLD') h.retry = at + 5000; // nothing new
    else tell({ t: 'held', id, retry: at + 5000 });
    return undefined;
  };
  const post = async (id, h) => {
    const idempotencyKey = `${id}!`;
    try {
      if (h.sent) {
        const l = await ask('world.lookup', { idempotencyKey });
        if (l.found) return tell({ t: 'posted', id });
      } else tell({ t: 'sent', id });
      const r = await ask('world.post', { compositeId: h.log[0], childId: JSON.parse(h.who)[1], act: h.act, handleId: id, idempotencyKey });
      if (r.accepted) return tell({ t: 'posted', id });
      if (r.final) {
        host.notify('alert', { compositeId: h.log[0], reasonCode: 'CANNOT_POST', message: 'refused for good' });
        return tell({ t: 'impossible', id });
      }
    } catch { /* the next round asks again */ }
    return undefined;
  };
  const release = async (resv, o) => {
    try {
      const r = await ask('world.release', { reservationId: resv, handleId: o.id, idempotencyKey: `-${resv}` });
      if (r.accepted) tell({ t: 'released', resv });
    } catch { /* the next round asks again */ }
  };
  // what is due in the order of time: timers at their moment, what is owed at once and then every four minutes
  const next = new Map();
  const work = (from, to) => Promise.all([...new Set([...s.handles.values(), ...s.owes.values()].map((x) => x.who))].map((me) => workOf(me, from, to)));
  const workOf = async (me, from, to) => {
    for (;;) {
      const due = [
        ...[...s.handles].filter(([, h]) => h.who === me).map(([id, h]) => [h.state === 'PREPARED' ? h.deadline : h.state === 'HOLD' ? h.retry : h.state === 'POSTING' ? (next.get(id) ?? 0) : Infinity,
          (at) => (h.state === 'POSTING' ? (next.set(id, at + 240000), post(id, h)) : timer(id, h, at))]),
        ...[...s.owes].filter(([, o]) => o.who === me).map(([resv, o]) => [next.get(resv) ?? 0, (at) => (next.set(resv, at + 240000), release(resv, o))]),
      ].filter(([at]) => at <= to).sort((a, b) => a[0] - b[0])[0];
      if (!due || dead) return;
      await due[1](Math.max(due[0], from));
    }
  };

  const calls = {
    initialize(p) {
      time = p.now;
      ped = p.keys.filter((k) => k.use === 'ped');
      return { protocolVersion: '0.1', sink: { name: 'events', version: '1' }, sinkId: SINK,
        capabilities: { prepare: true, virtualClock: true, world: true, concurrency: false, revocation: true, faults: ['consumeStore'], retryMs: 5000, ttl: { minMs: 5000, maxMs: 864000000 } } };
    },
    'sink.stage': (p) => (tell({ t: 'staged', who: who(p), act: p.act }), {}),
    async 'sink.prepare'(p) {
      const h = p.handle;
      if (down) return rejected('EF-081');
      if (!valid(h) || h.sinkId !== SINK || !fits(h, p)) return rejected('EF-040');
      const id = h.handleId, me = who(p), known = s.handles.get(id);
      if (known) return ['PREPARED', 'HOLD', 'POSTING'].includes(known.state) ? { decision: 'PREPARED' } : rejected('EF-040');
      if ([...s.handles.values()].some((x) => x.who === me && !['REJECTED', 'RELEASED'].includes(x.state))) return rejected('EF-040');
      const act = s.acts.get(me);
      if (!act || h.actDigest !== 'sha256:' + createHash('sha256').update(jcs(act)).digest('hex')) return rejected('EF-023');
      if (stale(h)) return rejected('EF-041');
      const resv = `${id}~${count}`, log = [p.compositeId, p.compositeDigest];
      tell({ t: 'reserving', id, resv, who: me });
      let r;
      try { r = await ask('world.reserve', { reservationId: resv, handleId: id, compositeId: p.compositeId, childId: p.childId, idempotencyKey: `+${resv}` }); }
      catch (e) {
        if (isDefinite(e)) tell({ t: 'released', resv });
        throw fault(isDefinite(e) ? 'definite' : 'indefinite', 'NO_RESERVATION');
      }
      if (!r.accepted) {
        tell({ t: 'released', resv });
        if (!r.final) throw fault('definite', 'NOT_NOW');
        tell({ t: 'spent', id, who: me, code: 'ACT_REFUSED' });
        return rejected('ACT_REFUSED');
      }
      const v = await look(log);
      if (v === '?') throw fault('indefinite', 'LOG_UNREACHABLE');
      if (v !== 'EMPTY') { tell({ t: 'spent', id, who: me, code: 'LATE_PREPARE' }); return rejected('LATE_PREPARE'); }
      if (stale(h)) return rejected('EF-041');
      tell({ t: 'promised', id, promise: { who: me, log, act, resv, deadline: time + p.ttlMs } });
      return { decision: 'PREPARED' };
    },
    async told(p) {
      const h = p.handle, id = h?.handleId, known = s.handles.get(id), me = who(p);
      if (!h || !fits(h, p)) return rejected('EF-040');
      if (known && known.state !== 'REJECTED') {
        if (known.who !== me || known.log[1] !== p.compositeDigest) return rejected('EF-040');
        if (known.state === 'PREPARED' || known.state === 'HOLD') {
          let v = await look(known.log);
          if (v === 'EMPTY' && known.state === 'HOLD') v = await close(known.log); // in HOLD the timer has fired
          settle(id, v);
        }
        return { decision: known.state, ...(known.state === 'HOLD' && { reasonCode: 'EF-048' }) };
      }
      if (!valid(h) || h.sinkId !== SINK) return rejected('EF-040');
      if ([...s.handles.values()].some((x) => x.who === me && !['REJECTED', 'RELEASED'].includes(x.state))) return rejected('EF-040');
      const v = await look([p.compositeId, p.compositeDigest]);
      if (v === 'COMMIT' || v === 'ABORT') { if (!known) tell({ t: 'spent', id, who: me, code: 'LATE_PREPARE' }); return rejected('LATE_PREPARE'); }
      return { decision: 'NEVER_PREPARED' };
    },
    'sink.status'(p) {
      const all = [...s.handles.values()].filter((h) => h.who === who(p));
      const state = (all.findLast((h) => h.state !== 'REJECTED') ?? all.at(-1))?.state ?? 'NEVER_PREPARED';
      return { state, ...(state === 'HOLD' && { reasonCode: 'EF-048' }) };
    },
    'sink.revoke'(p) {
      if (p.handleId != null) tell({ t: 'revoked', id: p.handleId });
      if (p.generation != null) tell({ t: 'generation', generation: p.generation });
      return {};
    },
    'fault.set': (p) => ((down = p.consumeStore === 'down'), {}),
    async 'clock.advance'(p) { const from = time; time += p.ms; await work(from, time); return { now: time }; },
    shutdown: () => ({}),
  };
  calls['sink.commit'] = calls['sink.abort'] = calls.told;
  return {
    handle(method, params) {
      const f = method === 'told' ? undefined : calls[method];
      if (!f) return Promise.reject(Object.assign(new Error(method), { code: -32601 }));
      const mine = queue.then(() => f(params ?? {}));
      queue = mine.then(() => {}, () => {});
      return mine;
    },
    close() { dead = true; },
  };
}
