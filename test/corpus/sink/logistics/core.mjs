// A child sink, written from adapter.md alone. `flaw` switches one mistake on, `ways` picks among things that are right.
// One lock per child; every piece of work that is owed has a due time on disk; clock.advance runs what is due.
import { digest, verified, fail, isDefinite } from './crypt.mjs';

const LIVE = new Set(['PREPARED', 'HOLD', 'POSTING']);
const TAKEN = new Set([...LIVE, 'EFFECTUATED', 'CANNOT_POST']);
const J = JSON.stringify;

export function build({ flaw = '', ways = {} } = {}) {
  const bad = (name) => flaw === name;
  const W = {
    retryMs: 10_000,        // in HOLD
    backoffMs: 30_000,      // first pause after a failed post or release; doubles up to thirtyfold
    verify: verified,       // signature check
    deaf: false,            // commit and abort do not ask the log; pollMs and the timer do
    pollMs: 0,              // ask the log by itself every so often while PREPARED
    postEveryMs: 0,         // posts go out in batches, at multiples of this
    releaseEveryMs: 0,      // and so do releases
    abortWrites: false,     // abort on an EMPTY log writes ABORT
    silence: 'HOLD',        // told, and the log does not answer: HOLD, PREPARED or error
    strictStore: false,     // consume store down: commit and abort are errors
    ownLedger: false,       // reservesAt: sink
    reserveAgain: false,    // lost reply of reserve: ask again under the same id
    readFirst: false,       // look at the log before reserving, too
    freeCannotPost: false,  // release the reservation of a CANNOT_POST
    alertOften: false,      // at each retry
    receipts: true,
    serial: false,          // one call at a time
    capabilities: {},
    ...ways,
  };
  return function createSink(host) {
    const disk = host.disk;
    const volatile = new Map();
    const locks = new Map();
    const sinkId = 'exam-e/sink';
    let dead = false, now = 0, start = 0, keys = [], storeUp = true, background = Promise.resolve();

    const put = (k, v) => { if (dead) throw new Error('killed'); disk.set(k, v); return v; };
    const del = (k) => { if (dead) throw new Error('killed'); disk.delete(k); };
    const never = new Promise(() => {});
    const call = async (m, p) => {
      if (dead) return never;
      try { const r = await host.call(m, p); return dead ? never : (r ?? {}); } catch (e) { if (dead) return never; throw e; }
    };
    const alert = (compositeId, reasonCode, message) => {
      if (!dead) host.notify('alert', { compositeId, reasonCode, message });
    };
    const lock = (key, fn) => {
      const p = (locks.get(key) ?? Promise.resolve()).then(fn);
      const tail = p.then(() => {}, () => {});
      locks.set(key, tail);
      tail.then(() => { if (locks.get(key) === tail) locks.delete(key); });
      return p;
    };
    const child = (cid, kid) => J([cid, kid]);
    const all = (prefix) => [...disk].filter(([k]) => k.startsWith(prefix)).map(([, v]) => v);
    const rec = (handleId) => disk.get('h ' + handleId);
    const save = (r) => put('h ' + r.handleId, r);
    const serial = () => put('seq', (disk.get('seq') ?? 0) + 1);
    const later = (t, n) => t + Math.min(W.backoffMs * 2 ** n, W.backoffMs * 30);
    const slot = (t, every) => (every ? (Math.floor(t / every) + 1) * every : t);

    // ---- the log
    const meaning = (r, cid, dig) => {
      const v = r.value === 'RETIRED' ? r.retiredValue ?? (bad('retired-without-value-is-abort') ? 'ABORT' : null) : r.value;
      if (!['EMPTY', 'COMMIT', 'ABORT'].includes(v) || (r.value === 'RETIRED' && v === 'EMPTY') || typeof r.registerId !== 'string') return null;
      const k = 'reg ' + J([cid, dig]);
      const store = bad('register-forgotten-in-crash') ? volatile : disk;
      const known = store.get(k);
      if (known === undefined) { if (store === disk) put(k, r.registerId); else store.set(k, r.registerId); }
      else if (known !== r.registerId) return null;
      return v;
    };
    const ask = async (cid, dig) => {
      try { return meaning(await call('log.read', { compositeId: cid, compositeDigest: dig }), cid, dig); } catch { return null; }
    };
    const writeAbort = async (r) => {
      const again = async () => { const v = await ask(r.cid, r.dig); return v === 'EMPTY' ? null : v; };
      let a;
      try {
        a = await call('log.cas', { compositeId: r.cid, compositeDigest: r.dig, value: 'ABORT', writer: sinkId });
      } catch (e) {
        if (e.code === -32021) return bad('valueless-refusal-is-abort') ? 'ABORT' : again();
        return bad('lost-cas-is-won') ? 'ABORT' : null;
      }
      if (a.outcome !== 'won' && a.outcome !== 'refused') return null;
      if (a.value == null || (a.outcome === 'refused' && a.value === 'EMPTY')) return a.outcome === 'won' ? 'ABORT' : again();
      const v = meaning(a, r.cid, r.dig);
      return a.outcome === 'won' && v !== 'ABORT' ? null : v;
    };

    // ---- reservations: on disk before they are asked for, gone when the provider has confirmed their end
    const owe = (rid, t) => { const x = disk.get('r ' + rid); if (x) put('r ' + rid, { ...x, owed: true, due: slot(t, W.releaseEveryMs), n: 0 }); };
    const release = async (rid, t) => {
      const x = disk.get('r ' + rid);
      if (!x) return true;
      let ok = W.ownLedger;
      if (!ok) try { ok = (await call('world.release', { reservationId: rid, handleId: x.handleId, idempotencyKey: 'release ' + rid })).accepted === true; } catch { ok = false; }
      if (ok || bad('release-tried-once')) { del('r ' + rid); return ok; }
      put('r ' + rid, { ...disk.get('r ' + rid), due: later(t, x.n), n: x.n + 1 });
      return false;
    };
    const end = async (rid, t) => { owe(rid, t); return W.releaseEveryMs ? false : release(rid, t); };

    // ---- a promise
    const hold = (r, t) => {
      const enters = r.state !== 'HOLD';
      save({ ...r, state: 'HOLD', due: bad('hold-asks-no-more') ? Infinity : Math.min(t + W.retryMs, t < r.deadline ? r.deadline : Infinity), alerted: true, code: 'EF-048' });
      if ((enters || W.alertOften) && !(bad('alerts-first-hold-only') && r.alerted)) alert(r.cid, 'EF-048', 'the decision log does not answer; child ' + r.kid + ' is held');
    };
    const consult = async (id, t, why) => {
      const r = rec(id);
      const fired = t >= r.deadline;
      let wrote = false;
      let v = await ask(r.cid, r.dig);
      if (v === 'EMPTY') {
        if (!fired && !(why === 'abort' && W.abortWrites)) { save({ ...r, state: 'PREPARED', code: undefined, due: next(r, t) }); return; }
        wrote = true;
        v = await writeAbort(r);
      }
      if (v === null) {
        if (!fired && why !== 'retry' && W.silence !== 'HOLD' && r.state === 'PREPARED') {
          save({ ...r, due: next(r, t) });
          if (W.silence === 'error' && why !== 'poll') throw fail(wrote ? 'indefinite' : 'definite', 'LOG_UNREACHABLE');
          return;
        }
        return hold(r, t);
      }
      if (v === 'ABORT') { save({ ...r, state: 'RELEASED', code: undefined }); await end(r.rid, t); return; }
      save({ ...r, state: 'POSTING', due: slot(t, W.postEveryMs), n: 0, code: bad('ef048-sticks') ? r.code : undefined });
      if (!W.postEveryMs) await post(id, t);
    };
    const next = (r, t) => (W.pollMs ? Math.min(r.deadline, t + W.pollMs) : r.deadline);
    const post = async (id, t) => {
      const r = rec(id);
      if (r.state !== 'POSTING') return;
      const effect = (ref) => { save({ ...r, tried: true, state: 'EFFECTUATED', effectId: ref ?? r.key, code: bad('ef048-sticks') ? r.code : undefined }); del('r ' + r.rid); };
      const wait = () => save({ ...r, tried: true, due: W.postEveryMs ? slot(t, W.postEveryMs) : later(t, r.n), n: r.n + 1 });
      if (r.tried && !bad('repeats-post-blindly')) {
        try { const l = await call('world.lookup', { idempotencyKey: r.key }); if (l.found === true) return effect(l.providerReference); } catch { return wait(); }
      }
      save({ ...r, tried: true });
      let a;
      try {
        a = await call('world.post', { compositeId: r.cid, childId: r.kid, act: JSON.parse(r.act), handleId: r.handleId, idempotencyKey: r.key });
      } catch { return wait(); }
      if (a.accepted === true) return effect(a.providerReference);
      if (a.accepted !== false || (a.final !== true && !bad('busy-is-final'))) return wait();
      save({ ...r, tried: true, state: 'CANNOT_POST' });
      if (!bad('cannot-post-silent')) alert(r.cid, 'CANNOT_POST', 'the provider refused the effect of child ' + r.kid + ' for good');
      if (W.freeCannotPost) await end(r.rid, t);
    };

    // ---- time
    const due = (until) => {
      const jobs = [];
      for (const r of all('h ')) if (LIVE.has(r.state) && r.due <= until)
        jobs.push({ at: r.due, child: child(r.cid, r.kid), run: (t) => (r.state === 'POSTING' ? post(r.handleId, t) : consult(r.handleId, t, r.state === 'HOLD' ? 'retry' : t >= r.deadline ? 'timer' : 'poll')) });
      for (const x of all('r ')) if (x.owed && x.due <= until) jobs.push({ at: x.due, child: x.child, run: (t) => release(x.rid, t) });
      return jobs.sort((a, b) => a.at - b.at);
    };
    const pump = (until) => Promise.all([...new Set(due(until).map((j) => j.child))].map((c) => lock(c, async () => {
      for (;;) {
        const job = due(until).find((j) => j.child === c);
        if (!job) return;
        await job.run(Math.max(job.at, start));
      }
    })));

    // ---- answers
    const REJ = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
    const answer = (r, decision = r.state) => {
      const out = { decision };
      if (decision === 'HOLD' || (r.code && decision !== 'PREPARED')) out.reasonCode = r.code;
      if (!W.receipts) return out;
      const staged = bad('receipt-of-what-is-staged') && disk.get('s ' + child(r.cid, r.kid));
      out.receipt = { sinkId, compositeId: r.cid, compositeDigest: r.dig, childId: r.kid, handleId: r.handleId, decision, at: bad('receipt-time-of-start') ? start : now, actDigest: staged ? digest(JSON.parse(staged)) : r.actDigest };
      if (decision === 'EFFECTUATED' && r.effectId) out.receipt.effectId = r.effectId;
      return out;
    };
    const names = (h, p) => h.compositeId === p.compositeId && h.compositeDigest === p.compositeDigest && h.childId === p.childId;
    const genuine = (h) => W.verify(h, keys, bad('any-key-signs')) && (h.handleType !== 'COMPOSITE' || bad('composite-handle-prepares'));
    const revoked = (h) => volatile.has('v ' + h.handleId) || disk.has('v ' + h.handleId) || h.generation !== (disk.get('gen') ?? 1);
    const others = (c, id) => all('h ').some((r) => r.handleId !== id && child(r.cid, r.kid) === c && TAKEN.has(r.state));

    const prepare = async (p) => {
      const h = p.handle;
      if (!storeUp) return REJ('EF-081');
      if (!h || typeof h !== 'object' || typeof h.handleId !== 'string' || !genuine(h)) return REJ('EF-040');
      const c = child(p.compositeId, p.childId);
      const old = rec(h.handleId);
      const act = disk.get('s ' + c) ?? volatile.get('s ' + c);
      if (!(old && old.promised)) {
        if (act === undefined || digest(JSON.parse(act)) !== h.actDigest) return REJ(bad('mismatch-is-EF040') ? 'EF-040' : 'EF-023');
      }
      if (h.sinkId !== sinkId || !names(h, p)) return REJ('EF-040');
      if (old) {
        if (LIVE.has(old.state) || (bad('done-handle-prepares') && old.state === 'EFFECTUATED')) return answer(old, 'PREPARED');
        return REJ('EF-040');
      }
      if (!(h.expiresAt > now) || revoked(h)) return REJ('EF-041');
      if (others(c, h.handleId) && !bad('second-handle-prepares')) return REJ('EF-040');

      const base = { handleId: h.handleId, cid: p.compositeId, dig: p.compositeDigest, kid: p.childId, actDigest: h.actDigest, seq: serial() };
      const useUp = (code) => { save({ ...base, state: 'USED', code }); return REJ(code); };
      if (W.readFirst) {
        const v = await ask(base.cid, base.dig);
        if (v === 'COMMIT' || v === 'ABORT') return useUp('LATE_PREPARE');
        if (v === null) throw fail('definite', 'LOG_UNREACHABLE');
      }
      const rid = h.handleId + ' #' + base.seq;
      put('r ' + rid, { rid, handleId: h.handleId, child: c, cid: base.cid, kid: base.kid, stands: false, owed: false });
      for (let tries = 0; !W.ownLedger; tries++) {
        let a;
        try {
          a = await call('world.reserve', { reservationId: rid, handleId: h.handleId, compositeId: base.cid, childId: base.kid, idempotencyKey: 'reserve ' + rid });
        } catch (e) {
          if (isDefinite(e) && !tries) { del('r ' + rid); throw fail('definite', 'NOT_NOW'); }
          if (bad('lost-reserve-is-none')) { del('r ' + rid); throw fail('definite', 'NOT_NOW'); }
          if (W.reserveAgain && tries < 3) continue;
          throw fail((await end(rid, now)) ? 'definite' : 'indefinite', 'RESERVE_UNKNOWN');
        }
        if (a.accepted === true) break;
        if (a.accepted === false) { const clean = tries ? await end(rid, now) : (del('r ' + rid), true); if (a.final === true) return useUp('ACT_REFUSED'); throw fail(clean ? 'definite' : 'indefinite', 'NOT_NOW'); }
        throw fail((await end(rid, now)) ? 'definite' : 'indefinite', 'RESERVE_UNKNOWN');
      }
      put('r ' + rid, { ...disk.get('r ' + rid), stands: true });
      const v = await ask(base.cid, base.dig);
      if (v === null) throw fail((await end(rid, now)) ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
      if (v !== 'EMPTY') {
        useUp('LATE_PREPARE');
        if (!bad('late-prepare-keeps')) await end(rid, now);
        return REJ('LATE_PREPARE');
      }
      if (revoked(h) && !bad('revoked-while-reserving')) { await end(rid, now); return REJ('EF-041'); }
      const r = { ...base, promised: true, state: 'PREPARED', act, rid, key: 'post ' + h.handleId, deadline: now + p.ttlMs, ttl: p.ttlMs };
      return answer(save({ ...r, due: next(r, now) }), 'PREPARED');
    };

    const told = async (why, p) => {
      const h = p.handle;
      if (!storeUp && W.strictStore) throw fail('definite', 'EF-081');
      if (!h || typeof h !== 'object' || typeof h.handleId !== 'string') return REJ('EF-040');
      const r = rec(h.handleId);
      if (r?.promised) {
        if (r.cid !== p.compositeId || r.dig !== p.compositeDigest || r.kid !== p.childId) return REJ('EF-040');
        if ((r.state === 'PREPARED' && !W.deaf) || r.state === 'HOLD') await consult(r.handleId, now, why);
        else if (r.state === 'POSTING' && !W.postEveryMs) await post(r.handleId, now);
        const a = rec(h.handleId);
        if (bad('effectuated-before-confirmed') && a.state === 'POSTING') return answer(a, 'EFFECTUATED');
        return answer(a);
      }
      if (r) return REJ(r.code);
      if (!genuine(h) || h.sinkId !== sinkId || !names(h, p)) return REJ('EF-040');
      if (others(child(p.compositeId, p.childId), h.handleId)) return REJ('EF-040');
      const v = await ask(p.compositeId, p.compositeDigest);
      if (v === null) throw fail('definite', 'LOG_UNREACHABLE');
      if (v === 'EMPTY') return { decision: 'NEVER_PREPARED' };
      save({ handleId: h.handleId, cid: p.compositeId, dig: p.compositeDigest, kid: p.childId, actDigest: h.actDigest, seq: serial(), state: 'USED', code: 'LATE_PREPARE' });
      return REJ('LATE_PREPARE');
    };

    const status = (p) => {
      const mine = all('h ').filter((r) => r.kid === p.childId && (r.cid === p.compositeId || bad('status-by-child-only'))).sort((a, b) => b.seq - a.seq);
      const r = mine.find((x) => x.promised) ?? mine[0];
      if (!r) return { state: 'NEVER_PREPARED' };
      if (r.state === 'USED') return { state: 'REJECTED', reasonCode: r.code };
      return r.code ? { state: r.state, reasonCode: r.code } : { state: r.state };
    };

    const methods = {
      initialize(p) {
        now = start = p.now; keys = p.keys ?? [];
        for (const r of all('h ')) {
          if (r.state === 'HOLD') { save({ ...r, due: now }); alert(r.cid, 'EF-048', 'still held after a restart'); }
          if (r.state === 'POSTING') save({ ...r, due: slot(now, W.postEveryMs), n: 0 });
          if (r.state === 'PREPARED' && bad('ttl-starts-again')) save({ ...r, deadline: now + r.ttl, due: now + r.ttl });
        }
        for (const x of all('r ')) {
          const r = rec(x.handleId);
          if (x.owed) put('r ' + x.rid, { ...x, due: slot(now, W.releaseEveryMs), n: 0 });
          else if (!(r?.promised && r.rid === x.rid && (LIVE.has(r.state) || r.state === 'CANNOT_POST'))) { if (bad('orphan-after-crash')) del('r ' + x.rid); else owe(x.rid, now); }
        }
        background = pump(now).catch(() => {});
        return {
          protocolVersion: p.protocolVersion ?? '0.1', sink: { name: 'exam-e', version: '1' }, sinkId,
          capabilities: {
            prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], retryMs: W.retryMs,
            ttl: { minMs: Math.max(W.retryMs, 1000), maxMs: 30 * 86_400_000 }, ...(W.ownLedger ? { reservesAt: 'sink' } : {}), ...(W.serial ? { concurrency: false } : {}), ...W.capabilities,
          },
        };
      },
      'sink.stage'(p) {
        const k = 's ' + child(p.compositeId, p.childId);
        if (bad('staging-in-memory')) volatile.set(k, J(p.act)); else put(k, J(p.act));
        return {};
      },
      'sink.prepare': (p) => lock(child(p.compositeId, p.childId), () => prepare(p)),
      'sink.commit': (p) => lock(child(p.compositeId, p.childId), () => told('commit', p)),
      'sink.abort': (p) => lock(child(p.compositeId, p.childId), () => told('abort', p)),
      'sink.status': status,
      'sink.effects': () => ({ effects: all('h ').filter((r) => r.state === 'EFFECTUATED' || (bad('effects-list-intents') && r.state === 'POSTING')).map((r) => ({ compositeId: r.cid, childId: r.kid, actDigest: r.actDigest })) }),
      'sink.reservations': () => ({
        reservations: all('r ').filter((x) => (x.stands || W.ownLedger) && !(bad('held-not-listed') && rec(x.handleId)?.state === 'HOLD')).map((x) => ({ compositeId: x.cid, childId: x.kid })),
      }),
      'sink.revoke'(p) {
        if (p.handleId != null) { if (bad('revocation-in-memory')) volatile.set('v ' + p.handleId, true); else put('v ' + p.handleId, true); }
        if (p.generation != null) put('gen', p.generation);
        return {};
      },
      'fault.set'(p) { storeUp = p.consumeStore !== 'down'; return {}; },
      'world.event': () => ({}),
      async 'clock.advance'(p) {
        now += p.ms;
        const at = now;
        if (bad('clock-answers-early')) { setTimeout(() => pump(at).catch(() => {}), 20); return { now: at }; }
        await Promise.all([background, pump(at)]);
        return { now: at };
      },
      shutdown: () => ({}),
    };
    return {
      async handle(method, params) {
        const m = Object.hasOwn(methods, method) ? methods[method] : null;
        if (!m) throw Object.assign(new Error('no such method'), { code: -32601, data: { kind: 'definite' } });
        return m(params ?? {});
      },
      close() { dead = true; },
    };
  };
}
export const createSink = build();
