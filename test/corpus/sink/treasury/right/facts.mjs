// From scratch: an append-only list of facts, and no locks at all. Every caller asks the log for itself; an answer is
// taken for what was so when it was asked, so it counts only if nothing newer was heard. The clock goes from timer to timer.
import { digestOf, signed, definite, fail } from '../wire.mjs';

const ME = 'facts/1';
const MINUTES = 60_000;

export const createSink = (host) => {
  const handles = new Map(); // handleId -> what the facts say
  const children = new Map(); // child -> { act, promised, refused }
  const rooms = new Map(); // reservationId -> handleId, as long as it may stand
  const registers = new Map();
  const revoked = new Set();
  let generation = 1;
  let count = 0;

  const child = (m) => {
    const name = JSON.stringify([m.compositeId, m.childId]);
    if (!children.has(name)) children.set(name, {});
    return children.get(name);
  };
  const learnt = {
    staged: (f) => { child(f).act = f.act; },
    revoked: (f) => revoked.add(f.id),
    generation: (f) => { generation = f.value; },
    register: (f) => registers.set(f.of, f.registerId),
    opened: (f) => rooms.set(f.room, f.id),
    closed: (f) => rooms.delete(f.room),
    promised: (f) => { handles.set(f.id, { ...f, heard: 0 }); child(f).promised = f.id; },
    spent: (f) => { handles.set(f.id, { ...f, spent: true }); child(f).refused = f.id; },
    decided: (f) => { handles.get(f.id).decision = f.value; handles.get(f.id).silent = false; },
    silent: (f) => { handles.get(f.id).silent = f.value; },
    tried: (f) => { handles.get(f.id).tried = true; },
    effect: (f) => { handles.get(f.id).effect = true; rooms.delete(handles.get(f.id).room); },
    impossible: (f) => { handles.get(f.id).impossible = true; },
  };
  let closed = false;
  const note = (what, f) => {
    if (closed) return; // killed: the list belongs to the next one
    const fact = { what, ...f };
    host.disk.set(count++, fact);
    learnt[what](fact);
  };
  while (host.disk.has(count)) { const f = host.disk.get(count++); learnt[f.what](f); }

  let now = 0;
  let horizon = 0;
  let keys = [];
  let storeUp = true;
  let asked = 0;
  const reserving = new Set();
  const running = new Map(); // 'post ID', 'timer ID', 'room ID', 'prepare ID' -> promise
  const again = new Map(); // the same names -> not before

  const ever = () => new Promise(() => {});
  const call = (method, params) => (closed ? ever() : host.call(method, params).then(
    (r) => (closed ? ever() : r),
    (e) => (closed ? ever() : Promise.reject(e)),
  ));
  const once = (name, f) => {
    if (!running.has(name)) running.set(name, f().finally(() => running.delete(name)));
    return running.get(name);
  };

  const read = (of, r) => {
    const value = r?.value === 'RETIRED' ? r.retiredValue : r?.value;
    if (!['COMMIT', 'ABORT'].includes(value) && r?.value !== 'EMPTY') return 'SILENT';
    const name = JSON.stringify([of.compositeId, of.compositeDigest]);
    if (!registers.has(name)) note('register', { of: name, registerId: r.registerId });
    return registers.get(name) === r.registerId ? value : 'SILENT';
  };
  const ask = ({ compositeId, compositeDigest }) => call('log.read', { compositeId, compositeDigest })
    .then((r) => read({ compositeId, compositeDigest }, r), () => 'SILENT');
  const abort = async ({ compositeId, compositeDigest }) => {
    try {
      const r = await call('log.cas', { compositeId, compositeDigest, value: 'ABORT', writer: ME });
      if (r.outcome !== 'won' && r.outcome !== 'refused') return 'SILENT';
      if (r.value == null) throw Object.assign(new Error('no value'), { code: -32021 });
      const value = read({ compositeId, compositeDigest }, r);
      return value === 'EMPTY' ? 'SILENT' : value;
    } catch (e) {
      if (e.code !== -32021) return 'SILENT';
      const value = await ask({ compositeId, compositeDigest });
      return value === 'EMPTY' ? 'SILENT' : value;
    }
  };

  const say = (h) => {
    if (h.effect) return { decision: 'EFFECTUATED' };
    if (h.impossible) return { decision: 'CANNOT_POST' };
    if (h.decision === 'COMMIT') return { decision: 'POSTING' };
    if (h.decision === 'ABORT') return { decision: 'RELEASED' };
    return h.silent ? { decision: 'HOLD', reasonCode: 'EF-048' } : { decision: 'PREPARED' };
  };
  const tell = (h, reasonCode) => host.notify('alert', { compositeId: h.compositeId, reasonCode, message: h.childId });

  // asks for a promise and keeps what it hears, unless something newer was heard in the meantime
  const consult = async (h) => {
    const turn = ++asked;
    const began = now;
    let value = await ask(h);
    if (value === 'EMPTY' && now >= h.until && !h.decision) value = await abort(h);
    if (h.decision) return;
    if (value === 'COMMIT' || value === 'ABORT') { note('decided', { id: h.id, value }); return; }
    if (turn < h.heard) return;
    h.heard = turn;
    if (value === 'SILENT') {
      if (!h.silent) { tell(h, 'EF-048'); note('silent', { id: h.id, value: true }); }
      again.set(`timer ${h.id}`, h.until > began ? Math.min(h.until, began + h.ttlMs) : Math.max(horizon, began + h.ttlMs));
    } else if (h.silent) note('silent', { id: h.id, value: false });
  };
  const post = (h) => once(`post ${h.id}`, async () => {
    if (h.effect || h.impossible) return;
    again.set(`post ${h.id}`, now + 10 * MINUTES);
    const idempotencyKey = `Zahlung № ${h.id}`;
    try {
      if (h.tried && (await call('world.lookup', { idempotencyKey })).found) { note('effect', { id: h.id }); return; }
      if (!h.tried) note('tried', { id: h.id });
      const r = await call('world.post', {
        compositeId: h.compositeId, childId: h.childId, act: JSON.parse(h.act), handleId: h.id, idempotencyKey,
      });
      if (r.accepted) note('effect', { id: h.id });
      else if (r.final) { tell(h, 'CANNOT_POST'); note('impossible', { id: h.id }); }
    } catch { /* in ten minutes */ }
  });
  const free = (room) => once(`room ${room}`, async () => {
    again.set(`room ${room}`, now + 10 * MINUTES);
    try {
      const r = await call('world.release', { reservationId: room, handleId: rooms.get(room), idempotencyKey: `free ${room}` });
      if (r.accepted) note('closed', { room });
    } catch { /* in ten minutes */ }
    return !rooms.has(room);
  });

  // everything that may have to be done, and when
  const agenda = () => {
    const list = [];
    for (const h of handles.values()) {
      if (h.spent || h.effect || h.impossible || h.decision === 'ABORT') continue;
      if (h.decision) list.push([`post ${h.id}`, again.get(`post ${h.id}`) ?? 0, () => post(h)]);
      else {
        const at = h.silent ? again.get(`timer ${h.id}`) ?? 0 : h.until;
        list.push([`timer ${h.id}`, at, () => once(`timer ${h.id}`, async () => { await consult(h); if (h.decision === 'COMMIT') await post(h); })]);
      }
    }
    for (const [room, id] of rooms) {
      const h = handles.get(id);
      const needed = reserving.has(room) || (h?.room === room && h.decision !== 'ABORT');
      if (!needed) list.push([`room ${room}`, again.get(`room ${room}`) ?? 0, () => free(room)]);
    }
    return list.filter(([name]) => !running.has(name));
  };
  const start = () => agenda().filter(([, at]) => at <= now).map(([, , f]) => f());
  const waited = new WeakSet(); // who still waits for the harness must not keep the timers of others from firing
  const advance = async (ms) => {
    horizon += ms;
    const end = horizon;
    for (;;) {
      if (closed) await ever();
      start();
      const jobs = [...running].filter(([name]) => !name.startsWith('prepare')).map(([, p]) => p);
      if (now >= end) await Promise.allSettled(jobs);
      else if (jobs.some((p) => !waited.has(p))) {
        let timer;
        const patience = new Promise((r) => { timer = setTimeout(r, 30); });
        await Promise.race([Promise.allSettled(jobs.filter((p) => !waited.has(p))), patience]);
        clearTimeout(timer);
        for (const p of jobs) waited.add(p);
      }
      const due = Math.min(...agenda().map(([, at]) => at));
      if (due <= now) continue;
      if (now >= end) return { now: end };
      now = Math.max(now, Math.min(end, due));
    }
  };

  const REJECTED = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const fits = (x, m) => ['compositeId', 'compositeDigest', 'childId'].every((n) => x[n] === m[n]);
  const genuine = (m) => signed(m.handle, keys) && m.handle.handleType !== 'COMPOSITE' && m.handle.sinkId === ME && fits(m.handle, m);
  const stale = (h) => revoked.has(h.handleId) || h.generation !== generation;
  const taken = (m, id) => { const h = handles.get(child(m).promised); return h && h.id !== id && h.decision !== 'ABORT'; };
  const names = (m) => ({ id: m.handle.handleId, compositeId: m.compositeId, compositeDigest: m.compositeDigest, childId: m.childId });

  const reserve = async (m) => {
    const h = m.handle;
    const { act } = child(m);
    if (act === undefined || digestOf(JSON.parse(act)) !== h.actDigest) return REJECTED('EF-023');
    if (now >= h.expiresAt || stale(h)) return REJECTED('EF-041');
    if (taken(m, h.handleId)) return REJECTED('EF-040');
    const room = `room ${count} for ${h.handleId}`;
    reserving.add(room);
    note('opened', { room, id: h.handleId });
    const leave = () => { reserving.delete(room); return free(room); };
    const gone = () => { reserving.delete(room); note('closed', { room }); };
    let r;
    try {
      r = await call('world.reserve', {
        reservationId: room, handleId: h.handleId, compositeId: m.compositeId, childId: m.childId, idempotencyKey: room,
      });
    } catch (e) {
      if (definite(e)) { gone(); throw fail('definite', 'NOT_NOW'); }
      throw fail((await leave()) ? 'definite' : 'indefinite', 'NO_REPLY');
    }
    if (!r.accepted) {
      gone();
      if (!r.final) throw fail('definite', 'NOT_NOW');
      note('spent', names(m));
      return REJECTED('ACT_REFUSED');
    }
    const value = await ask(m);
    if (value === 'SILENT') throw fail((await leave()) ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
    const late = value !== 'EMPTY' || handles.has(h.handleId);
    if (late && !handles.has(h.handleId)) note('spent', names(m));
    if (late || stale(h) || taken(m, h.handleId)) {
      const code = late ? 'LATE_PREPARE' : stale(h) ? 'EF-041' : 'EF-040';
      leave();
      return REJECTED(code);
    }
    note('promised', { ...names(m), act, room, ttlMs: m.ttlMs, until: now + m.ttlMs });
    reserving.delete(room);
    return { decision: 'PREPARED' };
  };

  const told = async (m) => {
    const id = m.handle?.handleId;
    let h = handles.get(id);
    if (!h || h.spent) {
      if (!genuine(m) || taken(m, id)) return REJECTED('EF-040');
      const value = await ask(m);
      h = handles.get(id);
      if (!h || h.spent) {
        if (value !== 'COMMIT' && value !== 'ABORT') return { decision: 'NEVER_PREPARED' };
        if (!h) note('spent', names(m));
        return REJECTED('LATE_PREPARE');
      }
    }
    if (!fits(h, m)) return REJECTED('EF-040');
    if (!h.decision) await consult(h);
    if (h.decision === 'COMMIT') await post(h);
    if (h.decision === 'ABORT' && rooms.has(h.room)) free(h.room);
    return say(h);
  };

  const list = (test) => [...handles.values()].filter((h) => !h.spent && test(h));
  const answers = {
    initialize: (m) => {
      now = m.now;
      horizon = m.now;
      keys = m.keys;
      return {
        protocolVersion: '0.1', sink: { name: 'facts', version: '1' }, sinkId: ME,
        capabilities: { prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], webhooks: true },
      };
    },
    'sink.stage': (m) => { note('staged', { compositeId: m.compositeId, childId: m.childId, act: JSON.stringify(m.act) }); return {}; },
    'sink.prepare': (m) => {
      if (!storeUp) return REJECTED('EF-081');
      if (!genuine(m)) return REJECTED('EF-040');
      const h = handles.get(m.handle.handleId);
      if (!h) return once(`prepare ${m.handle.handleId}`, () => reserve(m));
      return !h.spent && fits(h, m) && !h.effect && !h.impossible && h.decision !== 'ABORT' ? { decision: 'PREPARED' } : REJECTED('EF-040');
    },
    'sink.commit': told,
    'sink.abort': told,
    'sink.status': (m) => {
      const c = child(m);
      if (c.promised === undefined) return { state: c.refused === undefined ? 'NEVER_PREPARED' : 'REJECTED' };
      const { decision, ...rest } = say(handles.get(c.promised));
      return { state: decision, ...rest };
    },
    'sink.effects': () => ({
      effects: list((h) => h.effect).map((h) => ({ compositeId: h.compositeId, childId: h.childId, act: JSON.parse(h.act) })),
    }),
    'sink.reservations': () => ({
      reservations: list((h) => !h.effect && !h.impossible && h.decision !== 'ABORT')
        .map((h) => ({ compositeId: h.compositeId, childId: h.childId })),
    }),
    'sink.revoke': (m) => {
      if (m.handleId != null) note('revoked', { id: m.handleId });
      if (m.generation != null) note('generation', { value: m.generation });
      return {};
    },
    'fault.set': (m) => { if (m.consumeStore != null) storeUp = m.consumeStore === 'up'; return {}; },
    'world.event': () => { for (const h of list((x) => x.decision === 'COMMIT' && !x.effect && !x.impossible)) post(h); return {}; },
    'clock.advance': (m) => advance(m.ms),
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(answers, method)) throw Object.assign(new Error(method), { code: -32601, data: { kind: 'definite' } });
      return answers[method](params);
    },
    close() { closed = true; },
  };
};
