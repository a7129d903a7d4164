// From scratch: an append-only journal in a file, everything else is folded from it. A message never waits for the provider's
// post or release: these start after the answer, and what failed is tried again every 59 minutes.
import { appendFileSync, readFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { digest, verified, fail, isDefinite } from '../crypt.mjs';
const LIVE = ['PREPARED', 'HOLD', 'POSTING'], PAUSE = 59 * 60_000, RETRY = 7_000;
export function createSink(host) {
  const me = 'journal-sink';
  const file = join(host.dataDir, 'journal.ndjson');
  const staged = new Map(), handles = new Map(), revoked = new Set(), reserved = new Map(), registers = new Map();
  const busy = new Set(), next = new Map(), tail = new Map();
  let now = 0, keys = [], down = false, closed = false, n = 0;
  const fold = {
    staged: (e) => staged.set(e.c, e.act),
    revoked: (e) => revoked.add(e.id),
    register: (e) => registers.set(e.of, e.id),
    reserving: (e) => { n++; reserved.set(e.rid, e); },
    reservedNow: (e) => { const r = reserved.get(e.rid); if (r) reserved.set(e.rid, { ...r, sure: true }); },
    freed: (e) => reserved.delete(e.rid),
    promised: (e) => handles.set(e.id, { ...e, state: 'PREPARED' }),
    usedUp: (e) => handles.set(e.id, { ...e, state: 'REJECTED' }),
    moved: (e) => { const h = handles.get(e.id); handles.set(e.id, { ...h, ...e, is: h.is }); if (e.state === 'EFFECTUATED') reserved.delete(h.rid); },
  };
  const write = (is, e) => { if (closed) throw new Error('closed'); const x = { is, ...e }; appendFileSync(file, JSON.stringify(x) + '\n'); fold[is](x); };
  if (existsSync(file)) for (const line of readFileSync(file, 'utf8').split('\n')) { let e; try { e = JSON.parse(line); } catch { continue; } fold[e.is]?.(e); }

  const call = async (m, p) => { const gone = () => new Promise(() => {}); if (closed) return gone(); try { const r = await host.call(m, p); return closed ? gone() : r; } catch (e) { if (closed) return gone(); throw e; } };
  const queue = (c, job) => { const p = (tail.get(c) ?? Promise.resolve()).then(job); tail.set(c, p.catch(() => {})); return p; };
  const name = (p) => JSON.stringify([p.compositeId, p.childId]);

  const understand = (h, a) => {
    const value = a?.value === 'RETIRED' ? a.retiredValue : a?.value;
    if (!['EMPTY', 'COMMIT', 'ABORT'].includes(value) || (a.value === 'RETIRED' && value === 'EMPTY') || !a.registerId) return;
    const of = JSON.stringify([h.compositeId, h.compositeDigest]);
    if (!registers.has(of)) write('register', { of, id: a.registerId });
    return registers.get(of) === a.registerId ? value : undefined;
  };
  const ask = async (h) => { let a; try { a = await call('log.read', { compositeId: h.compositeId, compositeDigest: h.compositeDigest }); } catch { return; } return understand(h, a); };
  const put = async (h) => {
    try {
      const a = await call('log.cas', { compositeId: h.compositeId, compositeDigest: h.compositeDigest, value: 'ABORT', writer: me });
      if (a.outcome === 'won') return understand(h, a) === 'ABORT' ? 'ABORT' : undefined;
      if (a.outcome !== 'refused') return;
      if (a.value != null && a.value !== 'EMPTY') return understand(h, a);
    } catch (e) { if (e.code !== -32021) return; }
    const v = await ask(h);
    return v === 'EMPTY' ? undefined : v;
  };
  const decide = async (id, t) => {
    const h = handles.get(id), due = t >= h.deadline;
    let v = await ask(h);
    if (v === 'EMPTY' && due) v = await put(h);
    if (v === 'EMPTY') { if (h.state === 'HOLD') write('moved', { id, state: 'PREPARED' }); }
    else if (v === 'COMMIT') { write('moved', { id, state: 'POSTING' }); next.set(id, t); }
    else if (v === 'ABORT') { write('moved', { id, state: 'RELEASED' }); next.set(h.rid, t); }
    else {
      next.set(id, t < h.deadline ? Math.min(t + RETRY, h.deadline) : t + RETRY);
      if (h.state !== 'HOLD') write('moved', { id, state: 'HOLD' });
      host.notify('alert', { compositeId: h.compositeId, reasonCode: 'EF-048', message: 'no answer from the log for ' + h.childId });
    }
  };
  const post = async (id, t) => {
    const h = handles.get(id), idempotencyKey = 'effect of ' + id;
    next.set(id, t + PAUSE);
    try {
      let a = await call('world.lookup', { idempotencyKey }); // always, so there is nothing to remember about attempts
      if (!a.found) a = await call('world.post', { compositeId: h.compositeId, childId: h.childId, act: h.act, handleId: id, idempotencyKey });
      if (a.found || a.accepted === true) write('moved', { id, state: 'EFFECTUATED', effect: a.providerReference ?? idempotencyKey });
      else if (a.accepted === false && a.final === true) {
        write('moved', { id, state: 'CANNOT_POST' }); next.set(h.rid, t);
        host.notify('alert', { compositeId: h.compositeId, reasonCode: 'CANNOT_POST', message: 'refused for good: ' + h.childId });
      }
    } catch { /* again later */ }
  };
  const free = async (rid, t) => {
    next.set(rid, t + PAUSE);
    try { if ((await call('world.release', { reservationId: rid, handleId: reserved.get(rid).id, idempotencyKey: 'free ' + rid })).accepted) { write('freed', { rid }); return true; } } catch { /* again later */ }
    return false;
  };
  const needed = (r) => { const h = handles.get(r.id); return busy.has(r.rid) || (h?.rid === r.rid && LIVE.includes(h.state)); };
  const todo = (until) => [
    ...[...handles.values()].filter((h) => LIVE.includes(h.state)).map((h) => ({ c: h.c, at: h.state === 'PREPARED' ? h.deadline : next.get(h.id) ?? 0, do: (t) => (h.state === 'POSTING' ? post : decide)(h.id, t) })),
    ...[...reserved.values()].filter((r) => !needed(r)).map((r) => ({ c: r.c, at: next.get(r.rid) ?? 0, do: (t) => free(r.rid, t) })),
  ].filter((j) => j.at <= until).sort((a, b) => a.at - b.at);
  let began = 0;
  const work = (until) => Promise.all([...new Set(todo(until).map((j) => j.c))].map((c) => queue(c, async () => {
    for (let j; (j = todo(until).find((x) => x.c === c)); ) await j.do(Math.max(j.at, began));
  })));
  const soon = () => setImmediate(() => { if (!closed) work(now).catch(() => {}); });

  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const say = (h, decision) => ({
    decision, ...(decision === 'HOLD' ? { reasonCode: 'EF-048' } : {}),
    receipt: { sinkId: me, compositeId: h.compositeId, compositeDigest: h.compositeDigest, childId: h.childId, handleId: h.id, actDigest: h.actDigest, decision, at: now, ...(decision === 'EFFECTUATED' ? { effectId: h.effect } : {}) },
  });
  const same = (a, b) => a.compositeId === b.compositeId && a.compositeDigest === b.compositeDigest && a.childId === b.childId;
  const good = (h) => h && typeof h === 'object' && typeof h.handleId === 'string' && verified(h, keys) && h.handleType !== 'COMPOSITE';
  const taken = (c, id) => [...handles.values()].some((h) => h.c === c && h.id !== id && !['RELEASED', 'REJECTED'].includes(h.state));

  const prepare = async (p) => {
    const h = p.handle, c = name(p);
    if (down) return no('EF-081');
    if (!good(h)) return no('EF-040');
    const old = handles.get(h.handleId);
    if (old?.is === 'promised' && same(old, p) && LIVE.includes(old.state)) return say(old, 'PREPARED');
    if (old) return no('EF-040');
    const act = staged.get(c);
    if (act === undefined || digest(act) !== h.actDigest) return no('EF-023');
    if (h.sinkId !== me || !same(h, p)) return no('EF-040');
    if (h.generation !== 1 || revoked.has(h.handleId) || now >= h.expiresAt) return no('EF-041');
    if (taken(c, h.handleId)) return no('EF-040');
    const id = h.handleId, rid = `${n + 1}:${id}`, facts = { id, c, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, actDigest: h.actDigest };
    busy.add(rid);
    write('reserving', { rid, id, c });
    const undo = async (out) => { busy.delete(rid); const clean = !reserved.has(rid) || (await free(rid, now)); if (typeof out === 'string') throw fail(clean ? 'definite' : 'indefinite', out); return out; };
    let a;
    try { a = await call('world.reserve', { reservationId: rid, handleId: id, compositeId: p.compositeId, childId: p.childId, idempotencyKey: 'hold ' + rid }); } catch (e) { if (isDefinite(e)) write('freed', { rid }); return undo('NO_RESERVATION'); }
    if (a.accepted !== true) { if (a.accepted === false) write('freed', { rid }); if (a.final === true) { write('usedUp', { ...facts, code: 'ACT_REFUSED' }); return undo(no('ACT_REFUSED')); } return undo('NOT_NOW'); }
    write('reservedNow', { rid });
    const v = await ask(facts);
    if (!v) return undo('LOG_UNREACHABLE');
    if (v !== 'EMPTY') { write('usedUp', { ...facts, code: 'LATE_PREPARE' }); busy.delete(rid); soon(); return no('LATE_PREPARE'); }
    if (revoked.has(id)) { busy.delete(rid); soon(); return no('EF-041'); }
    write('promised', { ...facts, act, rid, deadline: now + p.ttlMs });
    busy.delete(rid);
    return say(handles.get(id), 'PREPARED');
  };
  const told = async (p) => {
    const id = p.handle?.handleId, h = handles.get(id);
    if (h?.is === 'promised') {
      if (!same(h, p)) return no('EF-040');
      if (h.state === 'PREPARED' || h.state === 'HOLD') { await decide(id, now); soon(); }
      const after = handles.get(id);
      return say(after, after.state);
    }
    if (h) return no(h.code);
    if (!good(p.handle) || p.handle.sinkId !== me || !same(p.handle, p) || taken(name(p), id)) return no('EF-040');
    const v = await ask(p);
    if (v !== 'COMMIT' && v !== 'ABORT') return { decision: 'NEVER_PREPARED' };
    write('usedUp', { id, c: name(p), compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, code: 'LATE_PREPARE' });
    return no('LATE_PREPARE');
  };
  const what = {
    initialize: (p) => {
      now = began = p.now; keys = p.keys; soon();
      for (const h of handles.values()) if (h.state === 'HOLD') next.set(h.id, now);
      return { protocolVersion: '0.1', sink: { name: 'journal', version: '1' }, sinkId: me, capabilities: { prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], retryMs: RETRY, ttl: { minMs: RETRY, maxMs: 1e10 } } };
    },
    'sink.stage': (p) => { write('staged', { c: name(p), act: p.act }); return {}; },
    'sink.prepare': (p) => queue(name(p), () => prepare(p)),
    'sink.commit': (p) => queue(name(p), () => told(p)),
    'sink.abort': (p) => queue(name(p), () => told(p)),
    'sink.status': (p) => { const all = [...handles.values()].filter((h) => h.c === name(p)); const h = all.filter((x) => x.is === 'promised').pop(); return h ? { state: h.state, ...(h.state === 'HOLD' ? { reasonCode: 'EF-048' } : {}) } : { state: 'NEVER_PREPARED' }; },
    'sink.effects': () => ({ effects: [...handles.values()].filter((h) => h.state === 'EFFECTUATED').map((h) => ({ compositeId: h.compositeId, childId: h.childId, act: h.act })) }),
    'sink.reservations': () => ({ reservations: [...reserved.values()].filter((r) => r.sure).map((r) => { const [compositeId, childId] = JSON.parse(r.c); return { compositeId, childId }; }) }),
    'sink.revoke': (p) => { write('revoked', { id: p.handleId }); return {}; },
    'fault.set': (p) => { down = p.consumeStore === 'down'; return {}; },
    'clock.advance': async (p) => { now += p.ms; const at = now; await work(at); return { now: at }; },
    shutdown: () => ({}),
  };
  return {
    handle: async (m, p) => { if (!Object.hasOwn(what, m)) throw Object.assign(new Error('unknown'), { code: -32601, data: { kind: 'definite' } }); return what[m](p ?? {}); },
    close: () => { closed = true; },
  };
}
