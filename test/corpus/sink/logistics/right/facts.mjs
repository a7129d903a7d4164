// From scratch: no locks and no stored states. Only facts are kept (promised, read, effect, refused, silent); the state is
// derived from them. Any number of questions may be open for one child; an answer is weighed against what was learnt since.
// Takes events of the provider as a reason to look.
import { digest, verified, fail, isDefinite } from '../crypt.mjs';
export function createSink(host) {
  const { disk } = host, sinkId = 'facts', RETRY = 3000, PAUSE = 1_200_000;
  const flights = new Map(), gates = new Map(), fresh = new Set(), next = new Map();
  let now = 0, start = 0, keys = [], storeDown = false, closed = false;
  const never = () => new Promise(() => {});
  const call = async (m, p) => { if (closed) return never(); try { const r = await host.call(m, p); return closed ? never() : r; } catch (e) { if (closed) return never(); throw e; } };
  const get = (id) => disk.get('fact ' + id);
  const learn = (id, more) => { if (!closed) disk.set('fact ' + id, { ...get(id), ...more }); return get(id); };
  const list = (p) => [...disk].filter(([k]) => k.startsWith(p)).map(([, v]) => v);
  const once = (k, job) => { if (!flights.has(k)) flights.set(k, job().finally(() => flights.delete(k))); return flights.get(k); };
  const state = (f) => (f.used ? 'REJECTED' : f.effect ? 'EFFECTUATED' : f.refused ? 'CANNOT_POST' : f.read === 'COMMIT' ? 'POSTING' : f.read === 'ABORT' ? 'RELEASED' : f.silent ? 'HOLD' : 'PREPARED');
  const same = (a, b) => a.compositeId === b.compositeId && a.childId === b.childId;
  const exactly = (a, b) => same(a, b) && a.compositeDigest === b.compositeDigest;
  const pick = ({ compositeId, compositeDigest, childId }) => ({ compositeId, compositeDigest, childId });

  const weigh = (f, a) => {
    const v = a?.value === 'RETIRED' ? a.retiredValue : a?.value;
    if (!['EMPTY', 'COMMIT', 'ABORT'].includes(v) || (a.value === 'RETIRED' && v === 'EMPTY') || !a.registerId) return 'nothing';
    const k = 'log ' + JSON.stringify([f.compositeId, f.compositeDigest]);
    if (!disk.has(k) && !closed) disk.set(k, a.registerId);
    return disk.get(k) === a.registerId ? v : 'nothing';
  };
  const ask = (f) => call('log.read', { compositeId: f.compositeId, compositeDigest: f.compositeDigest }).then((a) => weigh(f, a), () => 'nothing');
  const claim = async (f) => {
    try {
      const a = await call('log.cas', { compositeId: f.compositeId, compositeDigest: f.compositeDigest, value: 'ABORT', writer: sinkId });
      if (!['won', 'refused'].includes(a.outcome)) return 'nothing';
      if (a.value != null && a.value !== 'EMPTY') return weigh(f, a);
    } catch (e) { if (e.code !== -32021) return 'nothing'; }
    const v = await ask(f);
    return v === 'EMPTY' ? 'nothing' : v;
  };
  const consult = async (id, t) => {
    const then = get(id), fired = t >= then.deadline;
    let v = await ask(then);
    if (get(id).read) return;
    if (v === 'EMPTY' && fired) v = await claim(then);
    const f = get(id);
    if (f.read) return;
    if (v === 'COMMIT' || v === 'ABORT') {
      learn(id, { read: v, silent: false, epoch: f.epoch + 1 });
      await (v === 'COMMIT' ? post(id, t) : free(f.rid, t));
    } else if (f.epoch !== then.epoch && !fired) return; // an old answer: more was learnt since
    else if (v === 'EMPTY') { if (f.silent) learn(id, { silent: false, epoch: f.epoch + 1 }); }
    else {
      next.set(id, t < f.deadline ? Math.min(f.deadline, t + RETRY) : t + RETRY);
      learn(id, { silent: true, epoch: f.epoch + 1 });
      if (!f.silent) host.notify('alert', { compositeId: f.compositeId, reasonCode: 'EF-048', message: `child ${f.childId} waits for the log` });
    }
  };
  const post = (id, t) => once('post ' + id, async () => {
    const f = get(id), idempotencyKey = 'fx/' + id;
    if (state(f) !== 'POSTING') return;
    next.set(id, t + PAUSE);
    try {
      let a = f.tried ? await call('world.lookup', { idempotencyKey }) : {};
      if (!a.found) { learn(id, { tried: true }); a = await call('world.post', { compositeId: f.compositeId, childId: f.childId, act: JSON.parse(f.act), handleId: id, idempotencyKey }); }
      if (a.found || a.accepted) { learn(id, { effect: a.providerReference ?? idempotencyKey }); disk.delete('place ' + f.rid); } else if (a.final) {
        learn(id, { refused: true });
        host.notify('alert', { compositeId: f.compositeId, reasonCode: 'CANNOT_POST', message: `child ${f.childId} was refused` });
      }
    } catch { /* still owed */ }
  });
  const free = (rid, t) => once('free ' + rid, async () => {
    const p = disk.get('place ' + rid);
    if (!p) return true;
    next.set(rid, t + PAUSE);
    try { if ((await call('world.release', { reservationId: rid, handleId: p.id, idempotencyKey: rid })).accepted) return disk.delete('place ' + rid); } catch { /* still owed */ }
    return false;
  });
  const wanted = (p) => { const f = get(p.id); return fresh.has(p.rid) || (f?.rid === p.rid && state(f) !== 'RELEASED'); };
  // What is due next for one handle or one place, as [when, what]
  const dueOf = (id) => { const f = get(id), s = f && state(f); return s === 'PREPARED' ? [f.deadline, consult] : s === 'HOLD' ? [next.get(id) ?? 0, consult] : s === 'POSTING' ? [next.get(id) ?? 0, post] : [Infinity]; };
  const dueFor = (rid) => { const p = disk.get('place ' + rid); return p && !wanted(p) ? [next.get(rid) ?? 0, free] : [Infinity]; };
  const run = (x, due, until) => once('clock ' + x, async () => { for (let d; (d = due(x))[0] <= until; ) await d[1](x, Math.max(d[0], start)); });
  const work = async (until) => {
    await Promise.all(list('fact ').map((f) => run(f.id, dueOf, until)));
    await Promise.all(list('place ').map((p) => run(p.rid, dueFor, until)));
  };

  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const say = (f, decision = state(f)) => ({ decision, ...(decision === 'HOLD' ? { reasonCode: 'EF-048' } : {}), receipt: { sinkId, ...pick(f), handleId: f.id, actDigest: f.actDigest, decision, at: now } });
  const sound = (h, p) => !!h && verified(h, keys) && h.handleType !== 'COMPOSITE' && h.sinkId === sinkId && exactly(h, p);
  const rival = (h, p) => list('fact ').some((f) => same(f, p) && f.id !== h.handleId && !['REJECTED', 'RELEASED'].includes(state(f)));
  const prepare = async (p) => {
    const h = p.handle;
    if (storeDown) return no('EF-081');
    if (!sound(h, p)) return no('EF-040');
    const id = h.handleId, old = get(id);
    if (old) return ['PREPARED', 'HOLD', 'POSTING'].includes(state(old)) ? say(old, 'PREPARED') : no('EF-040');
    const act = disk.get('act ' + JSON.stringify([p.compositeId, p.childId]));
    if (act === undefined || digest(JSON.parse(act)) !== h.actDigest) return no('EF-023');
    const stale = () => now >= h.expiresAt || h.generation !== 1 || disk.has('revoked ' + id);
    if (stale()) return no('EF-041');
    if (rival(h, p)) return no('EF-040');
    const count = (disk.get('count') ?? 0) + 1, rid = `place ${count} of ${id}`;
    disk.set('count', count); fresh.add(rid); disk.set('place ' + rid, { rid, id, ...pick(p) });
    const leave = async (out, nothing) => {
      if (nothing) disk.delete('place ' + rid);
      fresh.delete(rid);
      const clean = await free(rid, now);
      if (out instanceof Array) throw fail(clean ? 'definite' : 'indefinite', out[0]);
      return out;
    };
    const facts = { id, ...pick(p), actDigest: h.actDigest };
    let a;
    try { a = await call('world.reserve', { reservationId: rid, handleId: id, compositeId: p.compositeId, childId: p.childId, idempotencyKey: rid }); } catch (e) { return leave(['NOT_NOW'], isDefinite(e)); }
    if (a.accepted !== true) { if (a.final) learn(id, { ...facts, used: 'ACT_REFUSED' }); return leave(a.final ? no('ACT_REFUSED') : ['NOT_NOW'], a.accepted === false); }
    disk.set('place ' + rid, { rid, id, ...pick(p), sure: true });
    const v = await ask(p);
    if (v === 'nothing') return leave(['LOG_UNREACHABLE']);
    if (v !== 'EMPTY' || get(id)) { learn(id, { ...facts, used: 'LATE_PREPARE' }); return leave(no('LATE_PREPARE')); }
    if (stale()) return leave(no('EF-041'));
    const f = learn(id, { ...facts, act, rid, deadline: now + p.ttlMs, epoch: 0 });
    fresh.delete(rid);
    return say(f);
  };
  const told = async (p) => {
    const id = p.handle?.handleId;
    for (;;) {
      const f = get(id);
      if (f?.used) return no(f.used);
      if (f) {
        if (!exactly(f, p)) return no('EF-040');
        if (!f.read) await consult(id, now); else if (state(f) === 'POSTING') await post(id, now);
        return say(get(id));
      }
      if (!sound(p.handle, p) || rival(p.handle, p)) return no('EF-040');
      const v = await ask(p);
      if (get(id)) continue; // its prepare has ended meanwhile
      if (v === 'nothing') throw fail('definite', 'LOG_UNREACHABLE');
      if (v === 'EMPTY') return { decision: 'NEVER_PREPARED' };
      learn(id, { id, ...pick(p), used: 'LATE_PREPARE' });
    }
  };
  const methods = {
    initialize(p) {
      now = start = p.now; keys = p.keys;
      for (const f of list('fact ')) if (state(f) === 'HOLD') host.notify('alert', { compositeId: f.compositeId, reasonCode: 'EF-048', message: 'still waiting for the log' });
      return { protocolVersion: '0.1', sink: { name: 'facts', version: '1' }, sinkId, capabilities: { prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], webhooks: true, retryMs: RETRY, ttl: { minMs: RETRY, maxMs: 1e9 } } };
    },
    'sink.stage'(p) { disk.set('act ' + JSON.stringify([p.compositeId, p.childId]), JSON.stringify(p.act)); return {}; },
    'sink.prepare'(p) { // only prepares of one child wait for each other
      const k = JSON.stringify([p.compositeId, p.childId]), mine = (gates.get(k) ?? Promise.resolve()).then(() => prepare(p));
      gates.set(k, mine.catch(() => {}));
      return mine;
    },
    'sink.commit': told,
    'sink.abort': told,
    'sink.status'(p) { const all = list('fact ').filter((f) => same(f, p)), f = all.filter((x) => x.rid).pop() ?? all.pop(), s = f ? state(f) : 'NEVER_PREPARED'; return { state: s, ...(s === 'HOLD' ? { reasonCode: 'EF-048' } : {}) }; },
    'sink.effects': () => ({ effects: list('fact ').filter((f) => f.effect).map((f) => ({ ...pick(f), actDigest: f.actDigest })) }),
    'sink.reservations': () => ({ reservations: list('place ').filter((x) => x.sure).map(pick) }),
    'sink.revoke'(p) { disk.set('revoked ' + p.handleId, true); return {}; },
    'fault.set'(p) { storeDown = p.consumeStore === 'down'; return {}; },
    'world.event'(p) { const id = String(p.idempotencyKey ?? '').replace(/^fx\//, ''); if (get(id)) post(id, now); return {}; },
    async 'clock.advance'(p) { const until = (now += p.ms); await work(until); return { now: until }; },
    shutdown: () => ({}),
  };
  return { async handle(m, p) { if (!Object.hasOwn(methods, m)) throw Object.assign(new Error(m), { code: -32601, data: { kind: 'definite' } }); return methods[m](p ?? {}); }, close() { closed = true; } };
}
