// A correct sink, from adapter.md alone. One queue per child; everything that must last is in host.disk.
//   h:HANDLE  what became of a handle        c:CHILD  the handle that promised last     x:CHILD  the one refused last
//   s:CHILD   what is staged (JSON text)     o:TOKEN  a reservation that must end       g:COMPOSITE  the register
//   v:HANDLE  revoked                        generation
import { randomUUID } from 'node:crypto';
import { digestOf, signed, definite, fail } from './wire.mjs';

const SINK = 'exam-f.sink';
const LIVE = ['PREPARED', 'HOLD', 'POSTING', 'EFFECTUATED', 'CANNOT_POST'];

export const build = ({ flaw = null, ways = {} } = {}) => (host) => {
  const { disk } = host;
  const is = (name) => flaw === name;
  const retryMs = ways.retryMs ?? 1000;
  const boot = randomUUID();
  const next = new Map(); // handle or token -> when to try again; what is missing is due at once
  const busy = new Set(); // handles and tokens that somebody is at work on
  const work = new Set();
  const queues = new Map();
  const forgetful = new Map(); // only flaws keep something here
  let now = 0;
  let keys = [];
  let down = is('downSurvivesRestart') ? disk.get('down') === true : false;
  let closed = false;

  const never = () => new Promise(() => {});
  const call = async (method, params) => {
    if (closed) await never();
    try {
      const r = await host.call(method, params);
      if (closed) await never();
      return r ?? {};
    } catch (e) {
      if (closed) await never();
      throw e;
    }
  };
  const background = (promise) => {
    const p = promise.catch(() => {}).finally(() => work.delete(p));
    work.add(p);
  };
  const same = (text) => (is('foldsIds') ? text.normalize('NFC') : text);
  const childOf = (m) => JSON.stringify([same(m.compositeId), same(m.childId)]);
  const locked = (m, f) => {
    const name = is('oneQueuePerComposite') ? m.compositeId : childOf(m);
    const run = (queues.get(name) ?? Promise.resolve()).then(() => (closed ? never() : f()));
    const tail = run.catch(() => {}).then(() => { if (queues.get(name) === tail) queues.delete(name); });
    queues.set(name, tail);
    return run;
  };
  const get = (id) => disk.get(`h:${id}`);
  const put = (p) => { disk.set(`h:${p.handleId}`, p); return p; };

  // ---- the log: EMPTY, COMMIT, ABORT, or null if it gave no answer that counts
  const sameRegister = (m, registerId) => {
    const name = `g:${JSON.stringify([m.compositeId, m.compositeDigest])}`;
    const where = is('forgetsRegister') ? forgetful : disk;
    if (typeof registerId !== 'string') return false;
    if (!where.has(name)) where.set(name, registerId);
    return where.get(name) === registerId;
  };
  const meaning = (m, r) => {
    const v = r.value === 'RETIRED' ? (is('retiredIsAbort') ? 'ABORT' : r.retiredValue) : r.value;
    if (v !== 'COMMIT' && v !== 'ABORT' && r.value !== 'EMPTY') return null;
    return sameRegister(m, r.registerId) ? v : null;
  };
  const ask = async (m) => {
    try {
      return meaning(m, await call('log.read', { compositeId: m.compositeId, compositeDigest: m.compositeDigest }));
    } catch { return null; }
  };
  const writeAbort = async (m) => {
    let r;
    try {
      r = await call('log.cas', {
        compositeId: m.compositeId, compositeDigest: m.compositeDigest, value: 'ABORT', writer: SINK,
      });
    } catch (e) {
      if (e?.code !== -32021) return null;
      if (is('refusedWithoutValue')) return 'COMMIT';
      r = { outcome: 'refused' };
    }
    if (r.outcome !== 'won' && r.outcome !== 'refused') return null;
    const v = r.value == null ? 'EMPTY' : meaning(m, r);
    if (v !== 'EMPTY') return r.outcome === 'won' && v !== 'ABORT' ? null : v;
    const read = await ask(m);
    return read === 'EMPTY' ? null : read;
  };

  // ---- reservations that must end
  const owe = (token, reservationId, handleId) => disk.set(`o:${token}`, { token, reservationId, handleId });
  const release = async (token) => {
    const o = disk.get(`o:${token}`);
    if (!o || busy.has(token)) return !o;
    busy.add(token);
    const began = now; // the clock may move while we wait; what fails is due again by when it was begun
    try {
      const r = await call('world.release', {
        reservationId: o.reservationId, handleId: o.handleId, idempotencyKey: `release ${token}`,
      });
      if (r.accepted === true || is('refusedReleaseIsDone')) { disk.delete(`o:${token}`); return true; }
    } catch { /* it is still owed */ } finally { busy.delete(token); }
    next.set(token, began + retryMs);
    return false;
  };
  const letGo = async (token) => {
    if (ways.laterMs) { next.set(token, now + ways.laterMs); return false; }
    return release(token);
  };

  // ---- from a decision to its end
  const alert = (p, reasonCode) => {
    if (is('alertsOncePerComposite')) {
      if (disk.has(`alerted:${p.compositeId}`)) return;
      disk.set(`alerted:${p.compositeId}`, true);
    }
    host.notify('alert', { compositeId: p.compositeId, reasonCode, message: `${reasonCode} of ${p.childId}` });
  };
  const post = async (id) => {
    let p = get(id);
    const idempotencyKey = is('keyPerStart') ? `post ${boot} ${id}` : `post ${id}`;
    const began = now;
    const later = () => next.set(id, began + retryMs);
    const done = (r) => put({ ...get(id), state: 'EFFECTUATED', reference: r.providerReference });
    if ((p.tried || ways.looksFirst) && !is('trustsKeyForEver')) {
      try {
        const r = await call('world.lookup', { idempotencyKey });
        if (r.found === true) return done(r);
        if (r.found !== false) return later();
      } catch { return later(); }
    }
    p = put({ ...get(id), tried: true });
    const act = JSON.parse(is('postsWhatIsStaged') ? disk.get(`s:${childOf(p)}`) : p.act);
    try {
      const r = await call('world.post', {
        compositeId: p.compositeId, childId: p.childId, act, handleId: id, idempotencyKey,
      });
      if (r.accepted === true) return done(r);
      if (r.accepted === false && r.final === true) {
        alert(p, 'CANNOT_POST');
        if (ways.freesRefused) owe(p.token, p.reservationId, id);
        return put({ ...get(id), state: 'CANNOT_POST' });
      }
    } catch { /* looked up before it is repeated */ }
    return later();
  };
  const drive = async (id, why) => {
    let p = get(id);
    if (p.state === 'PREPARED' || p.state === 'HOLD' || (is('postingAsksAgain') && p.state === 'POSTING')) {
      const asked = now;
      let v = await ask(p);
      p = get(id);
      if (is('revokeEndsPromise') && p.state === 'RELEASED') return p;
      const fired = now >= p.deadline;
      if (v === 'EMPTY' && is('holdForgetsTimer') && p.state === 'HOLD') {
        return put({ ...p, state: 'PREPARED', reason: undefined, deadline: Infinity });
      }
      if (v === 'EMPTY' && (fired || (why === 'abort' && ways.abortWrites))) v = await writeAbort(p);
      if (v === null && is('holdHasAnEnd') && now >= p.deadline + 3_600_000) v = 'ABORT';
      const reason = is('codeSticks') ? p.reason : undefined;
      if (v === 'COMMIT') {
        put({ ...p, state: 'POSTING', reason });
        next.set(id, why === 'timer' ? 0 : asked + (ways.laterMs ?? 0));
      } else if (v === 'ABORT') {
        owe(p.token, p.reservationId, id);
        put({ ...p, state: 'RELEASED', reason });
        await (why === 'timer' ? release : letGo)(p.token);
      } else if (v === 'EMPTY') {
        put({ ...p, state: 'PREPARED', reason: undefined });
        next.set(id, asked + (ways.pollMs ?? 0));
      } else if (!fired && p.state === 'PREPARED' && why !== 'timer' && ways.onSilence) {
        if (ways.onSilence === 'error') throw fail('indefinite', 'LOG_UNREACHABLE');
      } else {
        if (p.state !== 'HOLD' || ways.alertsAlways) alert(p, 'EF-048');
        put({ ...p, state: 'HOLD', reason: 'EF-048' });
        next.set(id, p.deadline > asked ? Math.min(asked + retryMs, p.deadline) : asked + retryMs);
      }
    }
    p = get(id);
    if (p.state === 'POSTING' && (!ways.laterMs || (next.get(id) ?? 0) <= now)) await post(id);
    if (p.state === 'CANNOT_POST' && why === 'commit' && is('retriesRefused')) await post(id);
    return get(id);
  };

  // ---- time
  const dueAt = (p) => {
    if (p.state === 'PREPARED') return ways.pollMs ? Math.min(p.deadline, next.get(p.handleId) ?? 0) : p.deadline;
    return p.state === 'HOLD' || p.state === 'POSTING' ? next.get(p.handleId) ?? 0 : Infinity;
  };
  const startDue = () => {
    for (const [name, value] of [...disk]) {
      if (name.startsWith('o:') && !busy.has(value.token) && (next.get(value.token) ?? 0) <= now) {
        background(release(value.token));
      }
      if (!name.startsWith('h:') || busy.has(value.handleId) || dueAt(value) > now) continue;
      busy.add(value.handleId);
      background(locked(value, async () => {
        try { if (dueAt(get(value.handleId)) <= now) await drive(value.handleId, 'timer'); }
        finally { busy.delete(value.handleId); }
      }));
    }
  };
  const settle = async () => {
    for (;;) {
      startDue();
      if (work.size === 0) return;
      await Promise.all([...work]);
    }
  };

  // ---- answers
  const receipt = (p, decision) => {
    const r = {
      sinkId: SINK, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId,
      handleId: p.handleId, decision, at: now,
      actDigest: is('receiptOfToday') ? digestOf(JSON.parse(disk.get(`s:${childOf(p)}`))) : p.actDigest,
    };
    if (decision === 'EFFECTUATED') r.effectId = `post ${p.handleId}`;
    return r;
  };
  const answer = (p, decision = p.state) => {
    const a = { decision };
    if (p.reason) a.reasonCode = p.reason;
    if (!ways.terse) a.receipt = receipt(p, decision);
    return a;
  };
  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const useUp = (m, id, reason) => {
    disk.set(`x:${childOf(m)}`, id);
    put({
      handleId: id, compositeId: m.compositeId, compositeDigest: m.compositeDigest, childId: m.childId,
      state: 'REJECTED', reason,
    });
    return no(reason);
  };
  const promiseOf = (m) => get(disk.get(`c:${childOf(m)}`));
  const named = (h, m) =>
    h.compositeId === m.compositeId && h.compositeDigest === m.compositeDigest && h.childId === m.childId;
  const genuine = (h, m) => signed(h, keys, flaw) && h.sinkId === SINK && named(h, m)
    && (h.handleType !== 'COMPOSITE' || (is('compositeHandleWithChild') && typeof h.childId === 'string'));
  const revoked = (h) => (is('forgetsRevocations') ? forgetful : disk).has(`v:${h.handleId}`)
    || h.generation !== (disk.get('generation') ?? 1);

  const prepare = async (m) => {
    const h = m.handle;
    const arrived = now;
    if (!genuine(h, m)) return no('EF-040');
    const id = h.handleId;
    const known = get(id);
    if (down && !(ways.standsWhenDown && known)) return no('EF-081');
    if (known) {
      if (!named(known, m) || !['PREPARED', 'HOLD', 'POSTING'].includes(known.state)) return no('EF-040');
      return answer({ ...get(id), reason: undefined }, 'PREPARED');
    }
    const text = disk.get(`s:${childOf(m)}`);
    if (text === undefined || digestOf(JSON.parse(text), flaw) !== h.actDigest) return no('EF-023');
    if (is('expiresOneLate') ? now > h.expiresAt : now >= h.expiresAt) return no('EF-041');
    if (revoked(h)) return no('EF-041');
    const first = promiseOf(m);
    if (first && LIVE.includes(first.state)) return no('EF-040');
    if (is('refusalUsesUpChild') && disk.has(`x:${childOf(m)}`)) return no('EF-040');

    const token = randomUUID();
    const reservationId = is('reservationNamedByHandle') ? `of ${id}` : `of ${token}`;
    busy.add(token);
    owe(token, reservationId, id);
    const forget = () => { busy.delete(token); disk.delete(`o:${token}`); };
    const end = () => { busy.delete(token); return letGo(token); };
    let lost = false; // an attempt whose reply never came may have reserved
    for (let left = ways.asksAgain ?? 0; ; left--) {
      let r;
      try {
        r = await call('world.reserve', {
          reservationId, handleId: id, compositeId: m.compositeId, childId: m.childId,
          idempotencyKey: `reserve ${token}`,
        });
      } catch (e) {
        if (definite(e, flaw)) r = { accepted: false };
      }
      if (r?.accepted === true) break;
      if (r?.accepted === false) {
        if (r.final === true) useUp(m, id, 'ACT_REFUSED');
        if (!lost) forget();
        const free = !lost || await end();
        if (r.final === true) return no('ACT_REFUSED');
        throw fail(free ? 'definite' : 'indefinite', 'NOT_NOW');
      }
      lost = true;
      if (left <= 0) throw fail((await end()) ? 'definite' : 'indefinite', 'PROVIDER_UNREACHABLE');
    }
    const v = await ask(m);
    if (v === null) throw fail((await end()) ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
    if (v !== 'EMPTY') {
      const a = useUp(m, id, 'LATE_PREPARE');
      await end();
      return a;
    }
    if (revoked(h)) { await end(); return no('EF-041'); }
    const p = put({
      handleId: id, compositeId: m.compositeId, compositeDigest: m.compositeDigest, childId: m.childId,
      actDigest: h.actDigest, act: text, token, reservationId, state: 'PREPARED',
      deadline: (is('ttlFromArrival') ? arrived : now) + m.ttlMs,
    });
    disk.set(`c:${childOf(m)}`, id);
    next.set(id, now + (ways.pollMs ?? 0));
    forget();
    return answer(p);
  };

  const decide = async (m, why) => {
    const h = m.handle;
    const id = h?.handleId;
    if (down && ways.errorWhenDown) throw fail('definite', 'EF-081');
    const p = get(id);
    if (p && p.state !== 'REJECTED') {
      if (!named(p, m)) return no('EF-040');
      if (ways.pollMs && p.state !== 'HOLD') return answer(p);
      return answer(await drive(id, why));
    }
    if (!genuine(h, m) && !is('forgedUsesUp')) return no('EF-040');
    const first = promiseOf(m);
    if (first && LIVE.includes(first.state)) return no('EF-040');
    const v = await ask(m);
    if (v === 'COMMIT' || v === 'ABORT') return p ? no('LATE_PREPARE') : useUp(m, id, 'LATE_PREPARE');
    if (ways.onSilence === 'error') throw fail('definite', 'NEVER_PREPARED');
    return { decision: 'NEVER_PREPARED' };
  };

  const methods = {
    initialize(m) {
      now = m.now;
      keys = m.keys;
      // a reservation whose promise was recorded is not owed, should the kill have come between the two lines
      for (const [name, o] of [...disk]) {
        const p = name.startsWith('o:') && get(o.handleId);
        if (p && p.token === o.token && ['PREPARED', 'HOLD', 'POSTING', 'EFFECTUATED'].includes(p.state)) disk.delete(name);
      }
      setImmediate(() => { if (!closed) startDue(); });
      return {
        protocolVersion: '0.1', sink: { name: 'exam-f', version: '1.0.0' }, sinkId: SINK,
        capabilities: {
          prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], webhooks: true,
          retryMs, ttl: { minMs: 1000, maxMs: 604_800_000 }, decisionTrust: 'reread', ...ways.capabilities,
        },
      };
    },
    'sink.stage': (m) => { disk.set(`s:${childOf(m)}`, JSON.stringify(m.act)); return {}; },
    'sink.prepare': (m) => locked(m, () => prepare(m)),
    'sink.commit': (m) => locked(m, () => decide(m, 'commit')),
    'sink.abort': (m) => locked(m, () => decide(m, 'abort')),
    'sink.status': (m) => {
      const p = promiseOf(m) ?? (ways.terse ? undefined : get(disk.get(`x:${childOf(m)}`)));
      if (!p) return { state: 'NEVER_PREPARED' };
      return { state: p.state, handleId: p.handleId, ...(p.reason ? { reasonCode: p.reason } : {}) };
    },
    'sink.effects': () => ({
      effects: [...disk].filter(([n, p]) => n.startsWith('h:') && p.state === 'EFFECTUATED')
        .map(([, p]) => ({ compositeId: p.compositeId, childId: p.childId, actDigest: p.actDigest })),
    }),
    'sink.reservations': () => ({
      reservations: [...disk]
        .filter(([n, p]) => n.startsWith('h:') && ['PREPARED', 'HOLD', 'POSTING'].includes(p.state))
        .map(([, p]) => ({ compositeId: p.compositeId, childId: p.childId })),
    }),
    'sink.revoke': (m) => {
      if (m.generation != null) disk.set('generation', m.generation);
      if (m.handleId != null) (is('forgetsRevocations') ? forgetful : disk).set(`v:${m.handleId}`, true);
      const p = get(m.handleId);
      if (is('revokeEndsPromise') && p?.state === 'PREPARED') {
        owe(p.token, p.reservationId, p.handleId);
        put({ ...p, state: 'RELEASED' });
        background(release(p.token));
      }
      return {};
    },
    'fault.set': (m) => {
      if (m.consumeStore) down = m.consumeStore === 'down';
      if (is('downSurvivesRestart')) disk.set('down', down);
      return {};
    },
    'world.event': (m) => {
      const id = String(m.idempotencyKey ?? '').replace(/^post /, '');
      const p = get(id);
      if (p?.state !== 'POSTING') return {};
      if (is('eventProvesEffect') && m.type === 'effect.accepted') {
        put({ ...p, state: 'EFFECTUATED', reference: m.providerReference });
        return {};
      }
      background(locked(p, async () => { if (get(id).state === 'POSTING') await post(id); }));
      return {};
    },
    'clock.advance': async (m) => {
      now += m.ms;
      const at = now;
      await settle();
      return { now: at };
    },
    shutdown: () => ({}),
  };
  return {
    handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error('no such method'), { code: -32601, data: { kind: 'definite' } });
      return methods[method](params ?? {});
    },
    close() { closed = true; },
  };
};

export const createSink = build();
