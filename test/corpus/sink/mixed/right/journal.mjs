// From scratch: nothing but a journal. Each fact is an event under its number; what is so now is the fold of all
// of them, made again at each start. What is to be done next is a pure function of that fold.
import { createHash, createHmac, createPublicKey, verify } from 'node:crypto';

const SINK = 'urn:sink:journal';
const MINUTE = 60_000;
const hang = new Promise(() => {});
const name = (e) => JSON.stringify([e.compositeId, e.childId]);

function jcs(x) {
  if (x === null || typeof x !== 'object') return JSON.stringify(x);
  if (Array.isArray(x)) return '[' + x.map(jcs).join() + ']';
  return '{' + Object.keys(x).sort().map((k) => JSON.stringify(k) + ':' + jcs(x[k])).join() + '}';
}

const facts = {
  staged: (s, e) => s.acts.set(name(e), e.text),
  revoked: (s, e) => s.revoked.add(e.handleId),
  generation: (s, e) => { s.generation = e.is; },
  register: (s, e) => s.registers.set(e.log, e.registerId),
  usedUp: (s, e) => s.used.add(e.handleId),
  reserving: (s, e) => s.holds.set(e.rid, { ...e, is: 'asked' }),
  reserved: (s, e) => { s.holds.get(e.rid).is = 'stands'; },
  unwanted: (s, e) => { s.holds.get(e.rid).owed = true; },
  gone: (s, e) => s.holds.delete(e.rid),
  promised: (s, e) => { s.promises.set(name(e), { ...e, state: 'PREPARED' }); s.holds.get(e.rid).promised = true; },
  unreadable: (s, e) => { s.promises.get(e.of).state = 'HOLD'; },
  undecided: (s, e) => { s.promises.get(e.of).state = 'PREPARED'; },
  commit: (s, e) => { s.promises.get(e.of).state = 'POSTING'; },
  abort: (s, e) => { const p = s.promises.get(e.of); p.state = 'RELEASED'; s.holds.get(p.rid).owed = true; },
  trying: (s, e) => { s.promises.get(e.of).tried = true; },
  effect: (s, e) => { const p = s.promises.get(e.of); p.state = 'EFFECTUATED'; p.effectId = e.effectId; s.holds.delete(p.rid); },
  refused: (s, e) => { const p = s.promises.get(e.of); p.state = 'CANNOT_POST'; },
};

export function createSink(host) {
  const s = { acts: new Map(), revoked: new Set(), registers: new Map(), used: new Set(), holds: new Map(), promises: new Map(), generation: 1 };
  const next = new Map(); // when to try again; after a start everything is due at once
  const working = new Map(); // one thing at a time for each child and for each reservation
  let length = 0, now = 0, keys = [], alive = true, storeDown = false;

  function write(type, e) {
    if (!alive) return;
    host.disk.set(`event ${++length}`, JSON.stringify({ type, ...e }));
    facts[type](s, { ...e });
  }
  for (let text; (text = host.disk.get(`event ${length + 1}`)); length++) { const { type, ...e } = JSON.parse(text); facts[type](s, e); }

  async function io(method, params) {
    let out;
    try { out = { ...(await host.call(method, params)) }; } catch (e) {
      const sure = e.data?.kind ? e.data.kind === 'definite' : [-32010, -32600, -32601, -32602, -32700].includes(e.code);
      out = { error: true, nothingHappened: sure && e.code !== -32021 };
    }
    return alive ? out : hang;
  }
  function inTurn(what, job) {
    const before = working.get(what) ?? Promise.resolve();
    const mine = before.then(() => (alive ? job() : hang));
    const quiet = mine.then(() => {}, () => {}).then(() => { if (working.get(what) === quiet) working.delete(what); });
    working.set(what, quiet);
    return mine;
  }

  function understood(log, a) {
    const is = a.value === 'RETIRED' ? (a.retiredValue === 'EMPTY' ? null : a.retiredValue) : a.value;
    if (a.error || !['EMPTY', 'COMMIT', 'ABORT'].includes(is)) return null;
    if (!s.registers.has(log)) write('register', { log, registerId: a.registerId });
    return s.registers.get(log) === a.registerId ? is : null;
  }
  async function consult(p, mayAbort) {
    const at = { compositeId: p.compositeId, compositeDigest: p.compositeDigest };
    const log = JSON.stringify(at);
    const value = understood(log, await io('log.read', at));
    if (value !== 'EMPTY' || !mayAbort) return value;
    const a = await io('log.cas', { ...at, value: 'ABORT', writer: SINK });
    if (a.outcome === 'won' || (a.outcome === 'refused' && a.value)) { const v = understood(log, a); return v === 'EMPTY' ? null : v; }
    if (a.outcome && a.outcome !== 'refused') return null;
    const again = understood(log, await io('log.read', at)); // no reply, or no value: the log knows
    return again === 'EMPTY' ? null : again;
  }

  /** When this promise has to go on by itself. */
  const due = (of) => {
    const p = s.promises.get(of);
    if (p.state === 'PREPARED') return p.deadline;
    if (p.state === 'HOLD' || p.state === 'POSTING') return next.get(of) ?? 0;
    return Infinity;
  };
  async function goOn(of, t) {
    const p = s.promises.get(of);
    if (p.state === 'PREPARED' || p.state === 'HOLD') {
      const v = await consult(p, t >= p.deadline);
      if (v === 'COMMIT') { next.delete(of); write('commit', { of }); }
      if (v === 'ABORT') { write('abort', { of }); return giveBack(p.rid, t); }
      if (v === 'EMPTY' && p.state === 'HOLD') write('undecided', { of });
      if (v === null) {
        host.notify('alert', { compositeId: p.compositeId, reasonCode: 'EF-048', message: 'waiting for the decision log' });
        if (p.state !== 'HOLD') write('unreadable', { of });
        next.set(of, t < p.deadline ? Math.min(t + MINUTE, p.deadline) : t + MINUTE);
      }
    }
    if (p.state !== 'POSTING') return undefined;
    next.set(of, t + 5 * MINUTE);
    const idempotencyKey = `${SINK}:${p.handleId}`;
    if (p.tried) {
      const seen = await io('world.lookup', { idempotencyKey });
      if (seen.found === true) return write('effect', { of, effectId: seen.providerReference ?? idempotencyKey });
      if (seen.found !== false) return undefined;
    } else write('trying', { of });
    const a = await io('world.post', { compositeId: p.compositeId, childId: p.childId, act: JSON.parse(p.text), handleId: p.handleId, idempotencyKey });
    if (a.accepted === true) return write('effect', { of, effectId: a.providerReference ?? idempotencyKey });
    if (a.accepted === false && a.final === true) {
      write('refused', { of });
      host.notify('alert', { compositeId: p.compositeId, reasonCode: 'CANNOT_POST', message: `${p.childId} was refused for good` });
    }
    return undefined;
  }
  async function giveBack(rid, t) {
    return inTurn(`r ${rid}`, async () => {
      const r = s.holds.get(rid);
      if (!r) return;
      next.set(`r ${rid}`, t + 5 * MINUTE);
      const a = await io('world.release', { reservationId: rid, handleId: r.handleId, idempotencyKey: `back ${rid}` });
      if (a.accepted === true) { next.delete(`r ${rid}`); write('gone', { rid }); }
    });
  }
  async function catchUp(of) {
    while (due(of) <= now) await inTurn(of, () => { const t = due(of); return t <= now ? goOn(of, Math.max(t, born)) : 0; });
  }
  async function catchUpRelease(rid) {
    const at = () => (s.holds.get(rid)?.owed ? next.get(`r ${rid}`) ?? born : Infinity);
    while (at() <= now) await giveBack(rid, at());
  }
  let born = 0;
  async function everything() {
    await Promise.all([...[...s.promises.keys()].map((of) => catchUp(of).then(() => catchUpRelease(s.promises.get(of).rid))), ...[...s.holds.keys()].map(catchUpRelease)]);
    while (working.size) await Promise.all(working.values());
  }

  const refuse = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const problem = (kind, reasonCode) => Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
  function genuine({ signature: sig, ...signed }) {
    const key = keys.find((k) => k.kid === sig?.kid);
    if (!key || key.use !== 'ped' || key.alg !== sig.alg || signed.handleType === 'COMPOSITE') return false;
    const text = Buffer.from(jcs(signed));
    if (sig.alg === 'HS256') return createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest('base64url') === sig.value;
    const exact = Buffer.from(`${sig.value}`, 'base64url').toString('base64url') === sig.value;
    return sig.alg === 'Ed25519' && exact && verify(null, text, createPublicKey({ key: key.jwk, format: 'jwk' }), Buffer.from(sig.value, 'base64url'));
  }
  const receipt = (p, decision) => ({
    sinkId: SINK, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, handleId: p.handleId,
    actDigest: p.actDigest, decision, at: now, ...(p.state === 'EFFECTUATED' && { effectId: p.effectId }),
  });

  async function prepare({ compositeId, compositeDigest, childId, handle: h, ttlMs }) {
    if (storeDown) return refuse('EF-081');
    if (!genuine(h)) return refuse('EF-040');
    if (h.sinkId !== SINK || h.compositeId !== compositeId || h.compositeDigest !== compositeDigest || h.childId !== childId) return refuse('EF-040');
    const id = { compositeId, childId };
    const p = s.promises.get(name(id));
    if (p?.handleId === h.handleId && ['PREPARED', 'HOLD', 'POSTING'].includes(p.state)) return { decision: 'PREPARED', receipt: receipt(p, 'PREPARED') };
    if (s.used.has(h.handleId) || (p && (p.handleId === h.handleId || p.state !== 'RELEASED'))) return refuse('EF-040');
    const text = s.acts.get(name(id));
    if (text === undefined || 'sha256:' + createHash('sha256').update(jcs(JSON.parse(text))).digest('hex') !== h.actDigest) return refuse('EF-023');
    const stale = () => s.revoked.has(h.handleId) || h.generation !== s.generation;
    if (now >= h.expiresAt || stale()) return refuse('EF-041');

    const rid = `${length}/${h.handleId}`;
    write('reserving', { rid, ...id, handleId: h.handleId });
    const a = await io('world.reserve', { reservationId: rid, handleId: h.handleId, ...id, idempotencyKey: rid });
    if (a.accepted === false || a.nothingHappened) {
      write('gone', { rid });
      if (a.final !== true) throw problem('definite', 'TRY_LATER');
      write('usedUp', { handleId: h.handleId });
      return refuse('ACT_REFUSED');
    }
    if (a.accepted === true) write('reserved', { rid });
    const v = a.accepted === true ? await consult({ compositeId, compositeDigest }, false) : null;
    if (v === 'EMPTY' && !stale()) {
      write('promised', { ...id, compositeDigest, handleId: h.handleId, actDigest: h.actDigest, text, rid, deadline: now + ttlMs });
      return { decision: 'PREPARED', receipt: receipt(s.promises.get(name(id)), 'PREPARED') };
    }
    write('unwanted', { rid });
    if (v === 'COMMIT' || v === 'ABORT') write('usedUp', { handleId: h.handleId });
    await giveBack(rid, now);
    if (v === 'EMPTY') return refuse('EF-041');
    if (v) return refuse('LATE_PREPARE');
    throw problem(s.holds.has(rid) ? 'indefinite' : 'definite', a.accepted === true ? 'LOG_UNREACHABLE' : 'NO_REPLY');
  }
  async function heard({ compositeId, compositeDigest, childId, handle: h }) {
    const of = name({ compositeId, childId });
    const p = s.promises.get(of);
    if (p && (p.handleId !== h.handleId || p.compositeDigest !== compositeDigest)) return refuse('EF-040');
    if (!p) {
      if (!genuine(h) || h.compositeId !== compositeId || h.childId !== childId || h.compositeDigest !== compositeDigest) return refuse('EF-040');
      const v = await consult({ compositeId, compositeDigest }, false);
      if (v !== 'COMMIT' && v !== 'ABORT') return { decision: 'NEVER_PREPARED' };
      write('usedUp', { handleId: h.handleId });
      return refuse('LATE_PREPARE');
    }
    await goOn(of, now);
    return { decision: p.state, ...(p.state === 'HOLD' && { reasonCode: 'EF-048' }), receipt: receipt(p, p.state) };
  }

  const answers = {
    initialize(p) {
      ({ now, keys } = p);
      born = now;
      for (const [rid, r] of s.holds) if (!r.promised && !r.owed) write('unwanted', { rid });
      for (const p2 of s.promises.values()) {
        if (p2.state === 'CANNOT_POST') host.notify('alert', { compositeId: p2.compositeId, reasonCode: 'CANNOT_POST', message: 'refused for good' });
      }
      everything();
      return {
        protocolVersion: '0.1', sink: { name: 'journal', version: '3.1' }, sinkId: SINK,
        capabilities: {
          prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], signatures: ['HS256', 'Ed25519'],
          retryMs: MINUTE, ttl: { minMs: MINUTE, maxMs: 1440 * MINUTE },
        },
      };
    },
    'sink.stage': (p) => { write('staged', { compositeId: p.compositeId, childId: p.childId, text: JSON.stringify(p.act) }); return {}; },
    'sink.prepare': (p) => inTurn(name(p), () => prepare(p)),
    'sink.commit': (p) => inTurn(name(p), () => heard(p)),
    'sink.abort': (p) => inTurn(name(p), () => heard(p)),
    'sink.status': (p) => { const state = s.promises.get(name(p))?.state ?? 'NEVER_PREPARED'; return { state, ...(state === 'HOLD' && { reasonCode: 'EF-048' }) }; },
    'sink.effects': () => ({ effects: [...s.promises.values()].filter((p) => p.state === 'EFFECTUATED').map((p) => ({ compositeId: p.compositeId, childId: p.childId, act: JSON.parse(p.text) })) }),
    'sink.reservations': () => ({ reservations: [...s.holds.values()].filter((r) => r.is === 'stands').map((r) => ({ compositeId: r.compositeId, childId: r.childId })) }),
    'sink.revoke'(p) {
      if (p.handleId != null) write('revoked', { handleId: p.handleId });
      if (p.generation != null) write('generation', { is: p.generation });
      return {};
    },
    'fault.set': (p) => { storeDown = p.consumeStore === 'down'; return {}; },
    async 'clock.advance'(p) { const then = (now += p.ms); await everything(); return { now: then }; },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(answers, method)) throw Object.assign(new Error(method), { code: -32601, data: { kind: 'definite' } });
      return answers[method](params);
    },
    close() { alive = false; },
  };
}
