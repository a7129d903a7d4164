// A child sink written from adapter.md alone. build({flaw, ways}) returns createSink(host).
// flaw: one name of faults.json. ways: journal, abortWrites, delayMs, pollMs, ledger, askAgain, ed25519, ownClock, terse, keepRefused.
import { createHash, createHmac, createPublicKey, randomUUID, verify } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const canon = (v, order) => {
  if (Array.isArray(v)) return `[${v.map((x) => canon(x, order)).join(',')}]`;
  if (v && typeof v === 'object')
    return `{${Object.keys(v).sort(order).map((k) => `${JSON.stringify(k)}:${canon(v[k], order)}`).join(',')}}`;
  return JSON.stringify(v);
};
export const digest = (act, order) => `sha256:${createHash('sha256').update(canon(act, order)).digest('hex')}`;
const withoutNulls = (v) =>
  Array.isArray(v) ? v.map(withoutNulls)
  : v && typeof v === 'object' ? Object.fromEntries(Object.entries(v).filter(([, x]) => x !== null).map(([k, x]) => [k, withoutNulls(x)]))
  : v;

export const fail = (kind, reasonCode) =>
  Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
const DEFINITE = new Set([-32010, -32700, -32600, -32601, -32602]);

// put() takes pairs and is atomic
function openDisk(map) {
  return {
    get: (k) => (map.has(k) ? JSON.parse(map.get(k)) : undefined),
    put: (...pairs) => { for (const [k, v] of pairs) v === undefined ? map.delete(k) : map.set(k, JSON.stringify(v)); },
    keys: (p) => [...map.keys()].filter((k) => k.startsWith(p)),
  };
}
function openJournal(dir) {
  const file = join(dir, 'sink.journal');
  const map = new Map();
  const apply = (pairs) => { for (const [k, v] of pairs) v == null ? map.delete(k) : map.set(k, JSON.stringify(v)); };
  if (existsSync(file))
    for (const line of readFileSync(file, 'utf8').split('\n')) { if (line) try { apply(JSON.parse(line)); } catch { /* torn end */ } }
  return {
    get: (k) => (map.has(k) ? JSON.parse(map.get(k)) : undefined),
    put: (...pairs) => { appendFileSync(file, `\n${JSON.stringify(pairs)}\n`); apply(pairs); },
    keys: (p) => [...map.keys()].filter((k) => k.startsWith(p)),
  };
}

const OVER = ['EFFECTUATED', 'RELEASED', 'CANNOT_POST'];
const LIVE = ['PREPARED', 'HOLD', 'POSTING'];

export function build({ flaw, ways = {} } = {}) {
  const is = (name) => flaw === name;
  const SINK = ways.sinkId ?? 'exam-core';
  const RETRY = ways.ownClock ? 200 : 5000;
  const LATER = ways.ownClock ? [50, 2000] : [1000, 300000];

  return function createSink(host) {
    const db = ways.journal ? openJournal(host.dataDir) : openDisk(host.disk);
    const boot = randomUUID();
    let clock = 0;
    let closed = false;
    let storeDown = false;
    let keys = [];
    let interval;
    const soft = new Map(); // unit -> {at, last, tries, alerted}: lost in a crash, harmless
    const locks = new Map();
    const pumps = new Map();
    const reserving = new Set();
    const releasing = new Map();
    const inflight = new Set();
    const memory = new Map(); // for flaws that forget

    const now = () => (ways.ownClock ? Date.now() : clock);
    const child = (p) => (is('joined-key') ? `${p.compositeId}:${p.childId}` : JSON.stringify([p.compositeId, p.childId]));
    const never = new Promise(() => {});
    const ask = async (method, params) => {
      if (closed) return never;
      let result, error;
      try { result = await host.call(method, params); } catch (e) { error = e ?? new Error('?'); }
      if (closed) return never;
      if (error) throw error;
      return result ?? {};
    };
    const definite = (e) => {
      const kind = e.data?.kind;
      if (kind === 'definite' || kind === 'indefinite') return kind === 'definite';
      if (is('unknown-code-is-definite')) return e.code !== -32011 && e.code !== -32020;
      return DEFINITE.has(e.code);
    };
    const locked = (key, work) => {
      const before = locks.get(key) ?? Promise.resolve();
      const mine = before.then(work);
      const tail = mine.catch(() => {});
      locks.set(key, tail);
      void tail.then(() => { if (locks.get(key) === tail) locks.delete(key); });
      return mine;
    };
    const lockOf = (p) => (is('lock-per-composite') ? p.compositeId : child(p));

    // ---- the log
    const judge = (c, r) => {
      let value = r.value === 'RETIRED' ? (['COMMIT', 'ABORT'].includes(r.retiredValue) ? r.retiredValue : null) : r.value;
      if (r.value === 'RETIRED' && is('retired-is-released')) value = 'ABORT';
      if (!['EMPTY', 'COMMIT', 'ABORT'].includes(value) || r.registerId == null) return null;
      return sameRegister(c, r) ? value : null;
    };
    const sameRegister = (c, r) => {
      const key = `reg ${JSON.stringify([c.compositeId, c.compositeDigest])}`;
      if (is('register-forgotten-in-crash')) {
        if (!memory.has(key)) memory.set(key, r.registerId);
        return memory.get(key) === r.registerId;
      }
      const known = db.get(key);
      if (known === undefined) db.put([key, r.registerId]);
      return known === undefined || known === r.registerId;
    };
    const readLog = async (c) => {
      const cached = is('decision-cache-by-id') ? memory.get(`dec ${c.compositeId}`) : undefined;
      if (cached) return cached;
      try {
        const value = judge(c, await ask('log.read', { compositeId: c.compositeId, compositeDigest: c.compositeDigest }));
        if (value && value !== 'EMPTY') memory.set(`dec ${c.compositeId}`, value);
        return value;
      } catch { return null; }
    };
    const writeAbort = async (c) => {
      const again = async () => { const v = await readLog(c); return v === 'EMPTY' ? null : v; };
      let r;
      try {
        r = await ask('log.cas', { compositeId: c.compositeId, compositeDigest: c.compositeDigest, value: 'ABORT', writer: SINK });
      } catch (e) { return e.code === -32021 ? again() : null; }
      if (r.registerId == null || !sameRegister(c, r)) return null;
      if (r.outcome === 'won' || (is('odd-outcome-is-won') && r.outcome !== 'refused')) return 'ABORT';
      if (r.outcome !== 'refused') return null;
      const value = judge(c, r);
      return value === 'COMMIT' || value === 'ABORT' ? value : again();
    };

    // ---- work that is due: handles ("h ID") and owed releases ("owe ID")
    const later = (unit, at, wait) => {
      const s = soft.get(unit) ?? { tries: 0 };
      const tries = s.tries + 1;
      soft.set(unit, { ...s, tries, last: at, at: at + (wait ?? Math.min(LATER[1], LATER[0] * 2 ** Math.min(tries, 12))) });
      if (soft.get(unit).at <= now()) void pump(unit);
    };
    const due = (unit) => {
      const s = soft.get(unit);
      if (unit.startsWith('owe ')) return reserving.has(unit) || !db.get(unit) ? Infinity : (s?.at ?? now());
      const r = db.get(unit);
      if (r?.state === 'PREPARED') return Math.min(r.deadline, ways.pollMs ? (s?.at ?? now()) : Infinity);
      if (r?.state === 'HOLD') return s?.at === undefined ? now() : r.deadline > s.last ? Math.min(s.at, r.deadline) : s.at;
      if (r?.state === 'POSTING') return s?.at ?? now();
      return Infinity;
    };
    const pump = (unit) => {
      if (pumps.has(unit)) return pumps.get(unit);
      const run = (async () => {
        await null;
        for (let at = due(unit); !closed && at <= now(); at = due(unit)) {
          if (unit.startsWith('owe ')) await release(unit, at);
          else {
            const alone = is('timer-outside-lock') ? (_, work) => work() : locked;
            await alone(lockOf(db.get(unit)), async () => {
              if (due(unit) > now()) return;
              const r = db.get(unit);
              if (r.state === 'POSTING') await post(unit, at);
              else await decide(unit, at, at >= r.deadline);
            });
          }
        }
      })().catch(() => {}).finally(() => pumps.delete(unit));
      pumps.set(unit, run);
      return run;
    };
    const kick = () => { for (const u of [...db.keys('h '), ...db.keys('owe ')]) if (due(u) <= now()) void pump(u); };
    const settle = async () => {
      for (;;) {
        kick();
        if (!pumps.size) return;
        await Promise.all([...pumps.values()]);
      }
    };

    // ---- the provider
    const oweKey = (r) => `owe ${is('release-slot-overwritten') ? child(r) : randomUUID()}`;
    const release = (unit, at) => {
      if (releasing.has(unit)) return releasing.get(unit);
      const run = (async () => {
        const o = db.get(unit);
        if (!o) return true;
        try {
          if (!ways.ledger) {
            const r = await ask('world.release', { reservationId: o.resv, handleId: o.handleId, idempotencyKey: `release ${o.resv}` });
            if (r.accepted !== true) throw new Error('not released');
          }
          if (db.get(unit)?.resv === o.resv) db.put([unit, undefined]);
          soft.delete(unit);
          return true;
        } catch { later(unit, at); return false; }
      })().finally(() => releasing.delete(unit));
      releasing.set(unit, run);
      return run;
    };
    const owed = (r, known = true) => ({ resv: r.resv, handleId: r.handleId, compositeId: r.compositeId, childId: r.childId, known });
    const dropPromise = async (unit, state, at) => {
      const r = db.get(unit);
      const owe = oweKey(r);
      db.put([unit, { ...r, state }], [owe, owed(r)]);
      soft.delete(unit);
      if (ways.delayMs) later(owe, at, ways.delayMs);
      else await release(owe, at);
    };
    const postKey = (r) => (is('key-per-start') ? `post ${r.handleId} ${boot}` : `post ${r.handleId}`);
    const done = (unit, ref) => {
      db.put([unit, { ...db.get(unit), state: 'EFFECTUATED', ref: ref ?? undefined }]);
      soft.delete(unit);
    };
    const post = async (unit, at) => {
      let r = db.get(unit);
      if (is('posting-needs-log') && (await readLog(r)) !== 'COMMIT') return hold(unit, at);
      if (r.asked && !is('repost-without-lookup')) {
        try {
          const l = await ask('world.lookup', { idempotencyKey: postKey(r) });
          if (l.found === true) return done(unit, l.providerReference);
          if (l.found !== false) return later(unit, at);
        } catch { return later(unit, at); }
      }
      db.put([unit, { ...r, asked: true }]);
      const act = is('posts-what-is-staged-now') ? db.get(`act ${child(r)}`) : r.act;
      try {
        const a = await ask('world.post', { compositeId: r.compositeId, childId: r.childId, act, handleId: r.handleId, idempotencyKey: postKey(r) });
        if (a.accepted === true) return done(unit, a.providerReference);
        if (a.accepted !== false) return later(unit, at);
        if (a.final === true || is('busy-post-is-final')) {
          host.notify('alert', { compositeId: r.compositeId, reasonCode: 'CANNOT_POST', message: 'the provider refused the post for good' });
          if (closed) return undefined;
          if (!ways.keepRefused) return dropPromise(unit, 'CANNOT_POST', at);
          db.put([unit, { ...db.get(unit), state: 'CANNOT_POST' }]);
          return undefined;
        }
      } catch (e) {
        if (!definite(e)) return later(unit, at);
      }
      db.put([unit, { ...db.get(unit), asked: false }]);
      return later(unit, at);
    };

    // ---- what becomes of a promise
    const hold = (unit, at) => {
      const r = db.get(unit);
      const s = soft.get(unit) ?? {};
      const quiet = is('second-hold-silent') ? r.alerted : r.state === 'HOLD' && s.alerted;
      if (!quiet) host.notify('alert', { compositeId: r.compositeId, reasonCode: 'EF-048', message: 'the decision log does not answer' });
      if (closed) return;
      if (r.state !== 'HOLD') db.put([unit, { ...r, state: 'HOLD', alerted: true, reason: 'EF-048' }]);
      soft.set(unit, { tries: 0, alerted: true, last: at });
      later(unit, at, RETRY);
    };
    const decide = async (unit, at, write, where) => {
      const r = db.get(unit);
      let value = await readLog(where ?? r);
      if (value === 'EMPTY' && write) value = await writeAbort(r);
      if (value === 'ABORT') return dropPromise(unit, 'RELEASED', at);
      if (value === 'COMMIT') {
        db.put([unit, { ...db.get(unit), state: 'POSTING' }]);
        soft.delete(unit);
        return ways.delayMs ? later(unit, at, ways.delayMs) : post(unit, at);
      }
      if (value === null) {
        if (ways.terse && at < r.deadline) throw fail('indefinite', 'LOG_UNREACHABLE');
        return hold(unit, at);
      }
      if (r.state === 'HOLD') { db.put([unit, { ...db.get(unit), state: 'PREPARED' }]); soft.delete(unit); }
      if (ways.pollMs) later(unit, at, ways.pollMs);
      return undefined;
    };

    // ---- handles
    const genuine = (h) => {
      const { signature: s, ...rest } = h;
      if (!s || typeof s.value !== 'string') return false;
      const key = keys.find((k) => k.kid === s.kid && (k.use === 'ped' || is('any-key-use')) && k.alg === s.alg);
      if (!key) return false;
      const known = ['handleId', 'issuer', 'actDigest', 'sinkId', 'compositeId', 'compositeDigest', 'childId', 'reusePolicy', 'generation', 'expiresAt', 'handleType'];
      const text = canon(is('signs-known-members-only') ? Object.fromEntries(known.filter((k) => k in rest).map((k) => [k, rest[k]])) : rest);
      if (s.alg === 'HS256') return createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest('base64url') === s.value;
      if (s.alg === 'Ed25519' && ways.ed25519)
        return /^[\w-]{86}$/.test(s.value) && verify(null, Buffer.from(text), createPublicKey({ key: key.jwk, format: 'jwk' }), Buffer.from(s.value, 'base64url'));
      return false;
    };
    const forComposite = (h) => (is('composite-handle-by-shape') ? h.childId == null : h.handleType === 'COMPOSITE');
    const names = (x, p) => x.compositeId === p.compositeId && x.compositeDigest === p.compositeDigest && x.childId === p.childId;
    const revoked = (h) =>
      (is('revocations-in-memory') ? memory.has(`rev ${h.handleId}`) : db.get(`rev ${h.handleId}`) !== undefined) ||
      (is('newer-generation-passes') ? h.generation < (db.get('generation') ?? 1) : h.generation !== (db.get('generation') ?? 1));
    const actDigest = (act) =>
      digest(is('nulls-dropped-from-act') ? withoutNulls(act) : act, is('locale-sorted-members') ? (a, b) => a.localeCompare(b) : undefined);

    const answer = (unit, as) => {
      const r = db.get(unit);
      const decision = as ?? r.state;
      const reasonCode = (is('sticky-048') && !as ? r.reason : undefined) ?? (decision === 'HOLD' ? 'EF-048' : undefined);
      const out = { decision, ...(reasonCode && { reasonCode }) };
      if (ways.terse) return out;
      const staged = is('receipt-of-staged-now') ? db.get(`act ${child(r)}`) : undefined;
      out.receipt = {
        sinkId: SINK, compositeId: r.compositeId, compositeDigest: r.compositeDigest, childId: r.childId, handleId: r.handleId,
        actDigest: staged ? actDigest(staged) : r.actDigest, decision, at: now(),
        ...(decision === 'EFFECTUATED' && { effectId: `effect ${r.handleId}`, ...(r.ref && { providerReference: r.ref }) }),
      };
      return out;
    };
    const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

    const prepare = (p) => locked(lockOf(p), async () => {
      const h = p.handle;
      if (storeDown) return no('EF-081');
      if (!h || typeof h !== 'object' || typeof h.handleId !== 'string' || !genuine(h) || forComposite(h)) return no('EF-040');
      if (h.sinkId !== SINK || !names(h, p)) return no('EF-040');
      const unit = `h ${h.handleId}`;
      const before = db.get(unit);
      if (before) {
        if (!LIVE.includes(before.state)) return no('EF-040');
        if (is('repeat-renews-ttl') && before.state === 'PREPARED') db.put([unit, { ...before, deadline: now() + p.ttlMs }]);
        return answer(unit, 'PREPARED');
      }
      const act = db.get(`act ${child(p)}`);
      if (act === undefined || actDigest(act) !== h.actDigest) return no('EF-023');
      if ((is('expires-one-late') ? now() > h.expiresAt : !(now() < h.expiresAt)) || revoked(h)) return no('EF-041');
      const owner = db.get(`child ${child(p)}`);
      const state = owner && db.get(`h ${owner}`)?.state;
      if (state && state !== 'RELEASED' && !(is('second-handle-in-hold') && state === 'HOLD')) return no('EF-040');

      const resv = is('reservation-id-of-child') ? `resv ${createHash('sha256').update(child(p)).digest('hex')}` : `resv ${randomUUID()}`;
      const r = { handleId: h.handleId, compositeId: h.compositeId, compositeDigest: h.compositeDigest, childId: h.childId, actDigest: h.actDigest, resv };
      const useUp = (reason) => [unit, { ...r, state: 'USED', reason }];
      const owe = oweKey(r);
      reserving.add(owe);
      try {
        if (!is('orphan-after-crash')) db.put([owe, owed(r, false)]);
        for (let n = 0; !ways.ledger; n++) {
          let a;
          try {
            a = await ask('world.reserve', { reservationId: resv, handleId: h.handleId, compositeId: h.compositeId, childId: h.childId, idempotencyKey: `reserve ${resv}` });
          } catch (e) {
            if (definite(e) && n === 0) { db.put([owe, undefined]); throw fail('definite', 'NOT_NOW'); }
            if (ways.askAgain && n < 5) continue;
            db.put([owe, owed(r, false)]);
            reserving.delete(owe);
            await release(owe, now());
            throw fail('indefinite', 'RESERVE_UNKNOWN');
          }
          if (a.accepted === true) break;
          if (n > 0 && a.final !== true) { // an earlier attempt may stand
            reserving.delete(owe);
            throw fail((await release(owe, now())) ? 'definite' : 'indefinite', 'NOT_NOW');
          }
          if (a.final === true || is('busy-burns-handle')) {
            db.put([owe, undefined], ...(is('refusal-not-remembered') ? [] : [useUp('ACT_REFUSED')]));
            return no('ACT_REFUSED');
          }
          db.put([owe, undefined]);
          throw fail('definite', 'NOT_NOW');
        }
        const value = await readLog(r);
        if (value === 'EMPTY' && !revoked(h)) {
          db.put([unit, { ...r, act, state: 'PREPARED', ttl: p.ttlMs, deadline: now() + p.ttlMs }], [`child ${child(p)}`, h.handleId], [owe, undefined]);
          if (ways.pollMs) later(unit, now(), ways.pollMs);
          return answer(unit);
        }
        const late = value === 'COMMIT' || value === 'ABORT';
        db.put([owe, owed(r)], ...(late ? [useUp('LATE_PREPARE')] : []));
        reserving.delete(owe);
        const gone = await release(owe, now());
        if (late) return no('LATE_PREPARE');
        if (value === 'EMPTY') return no('EF-041');
        throw fail(gone || is('log-down-definite-too-early') ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
      } finally { reserving.delete(owe); }
    });

    const told = (p, abort) => locked(lockOf(p), async () => {
      const h = p.handle;
      if (!h || typeof h !== 'object' || typeof h.handleId !== 'string') return no('EF-040');
      const unit = `h ${h.handleId}`;
      const r = db.get(unit);
      const named = is('asks-the-named-log') && r && r.state !== 'USED' ? { ...p, compositeDigest: r.compositeDigest } : p;
      if (!names(h, named)) return no('EF-040');
      if (r && r.state !== 'USED') {
        if (!names(r, named)) return no('EF-040');
        if (r.state === 'POSTING') { if (!ways.delayMs) await post(unit, now()); }
        else if (!OVER.includes(r.state) && !(ways.pollMs && r.state === 'PREPARED'))
          await decide(unit, now(), (r.state === 'HOLD' && now() >= r.deadline) || (abort && ways.abortWrites), is('asks-the-named-log') ? p : undefined);
        return answer(unit);
      }
      const owner = db.get(`child ${child(p)}`);
      if (owner && db.get(`h ${owner}`).state !== 'RELEASED') return no('EF-040');
      if (!is('forged-commit-burns') && (!genuine(h) || forComposite(h) || h.sinkId !== SINK)) return no('EF-040');
      if (r?.reason === 'LATE_PREPARE') return no('LATE_PREPARE');
      const value = await readLog(h);
      if (value === 'COMMIT' || value === 'ABORT') {
        db.put([unit, { ...(r ?? {}), handleId: h.handleId, compositeId: h.compositeId, compositeDigest: h.compositeDigest, childId: h.childId, state: 'USED', reason: 'LATE_PREPARE' }]);
        return no('LATE_PREPARE');
      }
      return r ? no(r.reason) : { decision: 'NEVER_PREPARED' };
    });

    const records = () => db.keys('h ').map((k) => db.get(k));
    const methods = {
      initialize(p) {
        clock = p.now;
        keys = p.keys ?? [];
        if (is('store-flag-on-disk')) storeDown = db.get('storeDown') ?? false;
        if (is('ttl-restarts-after-crash'))
          for (const u of db.keys('h ')) { const r = db.get(u); if (r.state === 'PREPARED') db.put([u, { ...r, deadline: clock + r.ttl }]); }
        if (ways.ownClock) interval = setInterval(kick, 25);
        setImmediate(() => { if (!closed) kick(); });
        return {
          protocolVersion: '0.1', sink: { name: 'exam-core', version: '1.0.0' }, sinkId: SINK,
          capabilities: {
            prepare: true, virtualClock: !ways.ownClock, world: true, revocation: true, faults: ['consumeStore'], webhooks: true,
            retryMs: RETRY, reservesAt: ways.ledger ? 'sink' : 'provider', decisionTrust: 'reread',
            ...(ways.ownClock ? {} : { ttl: { minMs: RETRY, maxMs: 30 * 86400000 } }), ...(ways.ed25519 && { signatures: ['Ed25519', 'HS256'] }),
          },
        };
      },
      'sink.stage'(p) {
        const key = `act ${child(p)}`;
        if (!(is('stage-first-wins') && db.get(key) !== undefined)) db.put([key, p.act]);
        return {};
      },
      'sink.prepare': prepare,
      'sink.commit': (p) => told(p, false),
      'sink.abort': (p) => told(p, true),
      'sink.status'(p) {
        const owner = db.get(`child ${child(p)}`);
        if (!owner) return { state: 'NEVER_PREPARED' };
        const r = db.get(`h ${owner}`);
        const reasonCode = is('sticky-048') ? r.reason : r.state === 'HOLD' ? 'EF-048' : undefined;
        return { state: r.state, ...(reasonCode && { reasonCode }) };
      },
      'sink.effects': () => ({
        effects: records().filter((r) => r.state === 'EFFECTUATED').map((r) => ({ compositeId: r.compositeId, childId: r.childId, actDigest: r.actDigest })),
      }),
      'sink.reservations': () => ({
        reservations: [...records().filter((r) => LIVE.includes(r.state) || (ways.keepRefused && r.state === 'CANNOT_POST')),
          ...db.keys('owe ').map((k) => db.get(k)).filter((o) => o.known)]
          .map((r) => ({ compositeId: r.compositeId, childId: r.childId })),
      }),
      async 'sink.revoke'(p) {
        if (p.handleId != null) {
          if (is('revocations-in-memory')) memory.set(`rev ${p.handleId}`, true);
          else db.put([`rev ${p.handleId}`, true]);
          if (is('revoke-drops-promise') && db.get(`h ${p.handleId}`)?.state === 'PREPARED') await dropPromise(`h ${p.handleId}`, 'RELEASED', now());
        }
        if (p.generation != null) db.put(['generation', p.generation]);
        return {};
      },
      'fault.set'(p) {
        if (p.consumeStore) storeDown = p.consumeStore === 'down';
        if (is('store-flag-on-disk')) db.put(['storeDown', storeDown]);
        return {};
      },
      'world.event'(p) {
        const unit = `h ${String(p.idempotencyKey ?? '').replace(/^post /, '')}`;
        if (p.type?.startsWith('effect.') && db.get(unit)?.state === 'POSTING') {
          if (is('event-confirms-effect') && p.type === 'effect.accepted') done(unit, p.providerReference);
          else if (!ways.delayMs) { soft.delete(unit); void pump(unit); }
        }
        return {};
      },
      async 'clock.advance'(p) {
        clock += p.ms;
        const then = clock;
        await settle();
        return { now: then };
      },
      async shutdown() {
        if (is('shutdown-releases'))
          for (const u of db.keys('h ')) if (db.get(u).state === 'PREPARED') await dropPromise(u, 'RELEASED', now());
        const rest = [...inflight];
        await Promise.race([Promise.all(rest), new Promise((go) => setTimeout(go, 200))]);
        setImmediate(close);
        return {};
      },
    };
    if (ways.terse) { delete methods['sink.effects']; delete methods['sink.reservations']; }
    const close = () => { closed = true; clearInterval(interval); };
    return {
      async handle(method, params) {
        if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(`no method ${method}`), { code: -32601, data: { kind: 'definite' } });
        const run = (async () => methods[method](params ?? {}))();
        if (method === 'shutdown') return run;
        const tail = run.catch(() => {}).finally(() => inflight.delete(tail));
        inflight.add(tail);
        return run;
      },
      close,
    };
  };
}
