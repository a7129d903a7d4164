// From scratch: one clerk, one desk, one sheet of paper. One call at a time, the whole state is one text, and messages are only
// filed: decisions are looked up when the clock moves. No receipts, no lists, no revocation, no codes that are not asked for.
import { digest, verified, fail, isDefinite } from '../crypt.mjs';
export function createSink(host) {
  let now = 0, keys = [], closed = false, desk = Promise.resolve();
  const sheet = JSON.parse(host.disk.get('sheet') ?? '{"acts":[],"cards":[],"free":[],"logs":[],"n":0}');
  const file = () => { if (closed) throw new Error('closed'); host.disk.set('sheet', JSON.stringify(sheet)); };
  const call = async (m, p) => { if (!closed) try { const r = await host.call(m, p); if (!closed) return r; } catch (e) { if (!closed) throw e; } return new Promise(() => {}); };
  const of = (x, p) => x.compositeId === p.compositeId && x.childId === p.childId;
  const NO = { decision: 'REJECTED', reasonCode: 'EF-040' };
  const read = (c, a) => {
    const v = a.value === 'RETIRED' ? a.retiredValue : a.value;
    if (!a.registerId || (a.value === 'RETIRED' && v === 'EMPTY') || !['EMPTY', 'COMMIT', 'ABORT'].includes(v)) return null;
    let l = sheet.logs.find((x) => x.compositeId === c.compositeId && x.compositeDigest === c.compositeDigest);
    if (!l) { sheet.logs.push((l = { compositeId: c.compositeId, compositeDigest: c.compositeDigest, id: a.registerId })); file(); }
    return l.id === a.registerId ? v : null;
  };
  const ask = (c) => call('log.read', { compositeId: c.compositeId, compositeDigest: c.compositeDigest }).then((a) => read(c, a), () => null);
  const abort = async (c) => {
    try {
      const a = await call('log.cas', { compositeId: c.compositeId, compositeDigest: c.compositeDigest, value: 'ABORT', writer: 'clerk' });
      if (a.outcome !== 'won' && a.outcome !== 'refused') return null;
      if (a.value && a.value !== 'EMPTY') return read(c, a);
    } catch (e) { if (e.code !== -32021) return null; }
    const v = await ask(c);
    return v === 'EMPTY' ? null : v;
  };
  const look = async (c, t) => {
    let v = await ask(c);
    if (v === 'EMPTY' && t >= c.ends) v = await abort(c);
    if (v === 'COMMIT') { c.state = 'POSTING'; c.next = t; }
    if (v === 'ABORT') { c.state = 'RELEASED'; sheet.free.push({ id: c.place, handle: c.id, next: t }); }
    if (v === null && t >= c.ends) {
      c.next = t + c.ttl; // once per TTL
      if (c.state !== 'HOLD') { c.state = 'HOLD'; c.told = false; }
      file();
      if (!c.told) { host.notify('alert', { compositeId: c.compositeId, reasonCode: 'EF-048', message: 'the log is silent' }); c.told = true; }
    }
    file();
  };
  const post = async (c, t) => {
    c.next = t + 3_000_000;
    try {
      if (c.tried && (await call('world.lookup', { idempotencyKey: c.id })).found) c.state = 'EFFECTUATED';
      else {
        c.tried = true; file();
        const a = await call('world.post', { compositeId: c.compositeId, childId: c.childId, act: c.act, handleId: c.id, idempotencyKey: c.id });
        if (a.accepted) c.state = 'EFFECTUATED';
        else if (a.final) { c.state = 'CANNOT_POST'; host.notify('alert', { compositeId: c.compositeId, reasonCode: 'CANNOT_POST', message: 'refused' }); }
      }
    } catch { /* the next round */ }
    file();
  };
  const free = async (f, t) => {
    f.next = t + 3_000_000;
    try { if ((await call('world.release', { reservationId: f.id, handleId: f.handle, idempotencyKey: f.id })).accepted) sheet.free.splice(sheet.free.indexOf(f), 1); } catch { /* the next round */ }
    file();
  };
  const jobs = () => [
    ...sheet.cards.filter((c) => c.state === 'PREPARED').map((c) => [c.ends, () => look(c, Math.max(c.ends, start))]),
    ...sheet.cards.filter((c) => c.state === 'HOLD').map((c) => [c.next, () => look(c, Math.max(c.next, start))]),
    ...sheet.cards.filter((c) => c.state === 'POSTING').map((c) => [c.next, () => post(c, Math.max(c.next, start))]),
    ...sheet.free.filter((f) => !f.wait).map((f) => [f.next, () => free(f, Math.max(f.next, start))]),
  ].sort((a, b) => a[0] - b[0]);
  let start = 0;
  const methods = {
    initialize(p) {
      now = start = p.now; keys = p.keys;
      for (const f of sheet.free) { f.next = now; f.wait = false; }
      for (const c of sheet.cards) if (c.next) { c.next = now; c.told = false; }
      return { protocolVersion: '0.1', sink: { name: 'clerk', version: '1' }, sinkId: 'clerk', capabilities: { prepare: true, virtualClock: true, world: true, concurrency: false, faults: [] } };
    },
    'sink.stage'(p) { sheet.acts = [...sheet.acts.filter((a) => !of(a, p)), { compositeId: p.compositeId, childId: p.childId, act: p.act }]; file(); return {}; },
    async 'sink.prepare'(p) {
      const h = p.handle;
      if (!verified(h, keys) || h.handleType === 'COMPOSITE' || h.sinkId !== 'clerk' || !of(h, p) || h.compositeDigest !== p.compositeDigest) return NO;
      const card = sheet.cards.find((c) => c.id === h.handleId);
      if (card) return ['PREPARED', 'HOLD', 'POSTING'].includes(card.state) ? { decision: 'PREPARED' } : NO;
      const act = sheet.acts.find((a) => of(a, p))?.act;
      if (!act || digest(act) !== h.actDigest) return { decision: 'REJECTED', reasonCode: 'EF-023' };
      if (now >= h.expiresAt || h.generation !== 1) return { decision: 'REJECTED', reasonCode: 'EF-041' };
      if (sheet.cards.some((c) => of(c, p) && !['RELEASED', 'REJECTED'].includes(c.state))) return NO;
      // The place to free is written down first, and crossed out only when the promise is.
      const place = { id: `place ${++sheet.n} for ${h.handleId}`, handle: h.handleId, next: now, wait: true };
      const cross = () => sheet.free.splice(sheet.free.indexOf(place), 1);
      sheet.free.push(place); file();
      const c = { id: h.handleId, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId };
      const refuse = (code) => { sheet.cards.push({ ...c, state: 'REJECTED', code }); place.wait = false; file(); return { decision: 'REJECTED', reasonCode: code }; };
      let a;
      try { a = await call('world.reserve', { reservationId: place.id, handleId: c.id, compositeId: c.compositeId, childId: c.childId, idempotencyKey: place.id }); } catch (e) {
        place.wait = false; if (isDefinite(e)) cross(); file();
        throw fail(isDefinite(e) ? 'definite' : 'indefinite', 'NOT_NOW');
      }
      if (!a.accepted) { if (a.final) return refuse('ACT_REFUSED'); cross(); file(); throw fail('definite', 'NOT_NOW'); }
      const v = await ask(c);
      if (v === null) { place.wait = false; file(); throw fail('indefinite', 'LOG_UNREACHABLE'); }
      if (v !== 'EMPTY') return refuse('LATE_PREPARE');
      cross();
      sheet.cards.push({ ...c, state: 'PREPARED', act, place: place.id, ttl: p.ttlMs, ends: now + p.ttlMs });
      file();
      return { decision: 'PREPARED' };
    },
    async 'sink.commit'(p) {
      const h = p.handle, c = sheet.cards.find((x) => x.id === h?.handleId);
      if (c) {
        if (!of(c, p) || c.compositeDigest !== p.compositeDigest) return NO;
        return { decision: c.state, ...(c.state === 'HOLD' ? { reasonCode: 'EF-048' } : c.code ? { reasonCode: c.code } : {}) };
      }
      if (!verified(h, keys) || h.handleType === 'COMPOSITE' || h.sinkId !== 'clerk' || !of(h, p) || h.compositeDigest !== p.compositeDigest) return NO;
      if (sheet.cards.some((x) => of(x, p) && !['RELEASED', 'REJECTED'].includes(x.state))) return NO;
      const v = await ask(p);
      if (v !== 'COMMIT' && v !== 'ABORT') return { decision: 'NEVER_PREPARED' };
      sheet.cards.push({ id: h.handleId, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, state: 'REJECTED', code: 'LATE_PREPARE' }); file();
      return { decision: 'REJECTED', reasonCode: 'LATE_PREPARE' };
    },
    'sink.abort': (p) => methods['sink.commit'](p),
    'sink.status'(p) {
      const mine = sheet.cards.filter((c) => of(c, p)), c = mine.filter((x) => x.place).pop() ?? mine.pop();
      return c ? { state: c.state, ...(c.state === 'HOLD' ? { reasonCode: 'EF-048' } : {}) } : { state: 'NEVER_PREPARED' };
    },
    async 'clock.advance'({ ms }) {
      const until = now + ms;
      for (const c of sheet.cards) if (c.state === 'PREPARED' && c.ends > now) await look(c, now); // the filed messages
      for (let j; (j = jobs()[0]) && j[0] <= until; ) await j[1]();
      now = until;
      for (const c of sheet.cards) if (ms && c.state === 'PREPARED') await look(c, now);
      for (let j; (j = jobs()[0]) && j[0] <= until; ) await j[1]();
      return { now };
    },
    shutdown: () => ({}),
  };
  return {
    handle(m, p) {
      const out = desk.then(() => { if (!Object.hasOwn(methods, m)) throw Object.assign(new Error('no'), { code: -32601, data: { kind: 'definite' } }); return methods[m](p ?? {}); });
      desk = out.catch(() => {});
      return out;
    },
    close() { closed = true; },
  };
}
