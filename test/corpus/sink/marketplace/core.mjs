// A child sink as an event journal in host.disk with projections in memory. `flaw` switches one mistake on,
// `ways` holds choices that the contract leaves open.
import { createHash, createHmac, createPublicKey, verify } from 'node:crypto';

export const canon = (v) => Array.isArray(v) ? `[${v.map(canon).join(',')}]`
  : v && typeof v === 'object' ? `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canon(v[k])}`).join(',')}}`
  : JSON.stringify(v);
export const digest = (act) => `sha256:${createHash('sha256').update(canon(act), 'utf8').digest('hex')}`;

export function signed(handle, keys, algs = ['HS256']) {
  const { signature: s, ...rest } = handle;
  const key = keys.find((k) => k.kid === s?.kid && k.use === 'ped' && k.alg === s.alg);
  if (!key || !algs.includes(s.alg) || typeof s.value !== 'string') return false;
  const text = Buffer.from(canon(rest), 'utf8');
  if (s.alg === 'HS256') return createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest('base64url') === s.value;
  const raw = Buffer.from(s.value, 'base64url');
  if (raw.toString('base64url') !== s.value) return false;
  try { return verify(null, text, createPublicKey({ key: key.jwk, format: 'jwk' }), raw); } catch { return false; }
}
export const fail = (definite, reasonCode) => Object.assign(new Error(reasonCode),
  { code: definite ? -32010 : -32011, data: { kind: definite ? 'definite' : 'indefinite', reasonCode } });

const DEFINITE = [-32010, -32700, -32600, -32601, -32602];
const MINUTE = 60_000;

export function build({ flaw, ways: W = {} } = {}) {
  const F = (name) => flaw === name;
  return function createSink(host) {
    const SINK = W.sinkId ?? 'ledger-sink';
    const retryMs = W.retryMs ?? 1000;
    let now = 0, keys = [], dead = false, storeDown = false;

    // ---- the journal and what it projects to
    const staged = new Map(), revoked = new Set(), registers = new Map(), lives = new Map(), spent = new Map(), bookings = new Map();
    let length = 0, generation = 1;
    const childKey = (p) => F('namesJoinedBySlash') ? `${p.compositeId}/${p.childId}` : JSON.stringify([p.compositeId, p.childId]);
    const listKey = (p) => JSON.stringify([p.compositeId, p.compositeDigest]);
    const owe = (b) => {
      if (!b || b.state === 'gone') return;
      if (F('oneDebtPerHandle')) for (const o of bookings.values()) if (o !== b && o.h === b.h && o.state === 'owed') o.state = 'gone';
      b.state = 'owed'; b.next = 0;
    };
    const project = {
      stage: (e) => staged.set(e.child, e.act),
      revoke: (e) => revoked.add(e.h),
      generation: (e) => { generation = e.value; },
      register: (e) => registers.set(e.list, e.id),
      booking: (e) => bookings.set(e.n, { n: e.n, id: e.id, h: e.h, state: 'open', next: 0 }),
      gone: (e) => { bookings.get(e.n).state = 'gone'; },
      owed: (e) => owe(bookings.get(e.n)),
      spent: (e) => { spent.set(e.h, e); if (e.n !== undefined) owe(bookings.get(e.n)); },
      promise: (e) => { lives.set(e.h, { ...e, state: 'PREPARED', next: 0, tries: 0, holds: 0 }); },
      hold: (e) => { const l = lives.get(e.h); l.state = 'HOLD'; l.holds += 1; },
      resume: (e) => { const l = lives.get(e.h); l.state = 'PREPARED'; if (F('timerGoneAfterHold')) l.deadline = Infinity; },
      commit: (e) => { const l = lives.get(e.h); l.state = 'POSTING'; l.next = 0; },
      sent: (e) => { lives.get(e.h).sent = true; },
      effect: (e) => { const l = lives.get(e.h); l.state = 'EFFECTUATED'; l.reference = e.reference; bookings.get(l.n).state = 'gone'; },
      abort: (e) => { const l = lives.get(e.h); l.state = 'RELEASED'; owe(bookings.get(l.n)); },
      cannot: (e) => { const l = lives.get(e.h); l.state = 'CANNOT_POST'; if (W.freeWhatCannotPost) owe(bookings.get(l.n)); },
    };
    const apply = (e) => project[e.t](e);
    function put(e, onlyMemory = false) {
      if (dead) throw fail(false, 'GONE');
      if (!onlyMemory) host.disk.set(`journal/${length}`, JSON.stringify(e));
      length += 1;
      apply(e);
    }
    function replay() {
      const numbers = [...host.disk.keys()].filter((k) => k.startsWith('journal/')).map((k) => Number(k.slice(8))).sort((a, b) => a - b);
      for (const n of numbers) { apply(JSON.parse(host.disk.get(`journal/${n}`))); length = n + 1; }
      if (F('storeDownSurvivesRestart')) storeDown = host.disk.get('store') === 'down';
      for (const b of bookings.values()) if (b.state === 'open' && lives.get(b.h)?.n !== b.n) owe(b);   // cut off by a crash
      for (const l of lives.values()) {
        if (l.state === 'HOLD') alarm(l, 'EF-048');
        if (F('postsStagedAfterCrash')) l.act = staged.get(childKey(l));
        if (F('cannotPostRetriedAfterRestart') && l.state === 'CANNOT_POST') l.state = 'POSTING';
        if (F('sentMeansEffect') && l.state === 'POSTING' && l.sent) { l.state = 'EFFECTUATED'; l.reference = 'recovered'; }
      }
    }

    // ---- calls
    async function ask(method, params) {
      if (dead) return new Promise(() => {});
      let answer;
      try { answer = { ok: true, value: (await host.call(method, params)) ?? {} }; }
      catch (e) {
        const kind = e.data?.kind;
        const definite = kind && !F('codeOverKind') ? kind === 'definite' : DEFINITE.includes(e.code);
        answer = { ok: false, code: e.code, definite };
      }
      return dead ? new Promise(() => {}) : answer;
    }
    let outageTold = false;
    function alarm(l, reasonCode) {
      if (dead) return;
      if (reasonCode === 'EF-048') {
        if (F('alertOncePerOutage') && outageTold) return;
        if (F('alertOnlyFirstHold') && l.holds > 1) return;
        outageTold = true;
      } else if (F('cannotPostSilent')) return;
      host.notify('alert', { compositeId: l.compositeId, reasonCode, message: `child ${l.childId}: ${reasonCode}` });
    }
    const lines = new Map();
    function inLine(key, job) {
      const next = (lines.get(key) ?? Promise.resolve()).then(job);
      lines.set(key, next.catch(() => {}));
      return next;
    }
    const errands = new Set();
    function errand(promise) { const p = promise.catch(() => {}).finally(() => errands.delete(p)); errands.add(p); }

    // ---- the log
    const decisions = new Map();
    function meaning(of, a) {
      const list = listKey(of);
      const kept = registers.get(list);
      if (kept !== undefined && a.registerId != null && a.registerId !== kept) return null;
      let v = a.value;
      if (v === 'RETIRED') v = a.retiredValue ?? (F('retiredWithoutValueIsAbort') ? 'ABORT' : null);
      if (!['EMPTY', 'COMMIT', 'ABORT'].includes(v)) return null;
      if (kept === undefined && a.registerId != null) put({ t: 'register', list, id: a.registerId }, F('registerForgottenInCrash'));
      if (F('decisionCachePerCompositeId') && v !== 'EMPTY') decisions.set(of.compositeId, v);
      return v;
    }
    async function readLog(of) {
      if (F('decisionCachePerCompositeId') && decisions.has(of.compositeId)) return decisions.get(of.compositeId);
      const a = await ask('log.read', { compositeId: of.compositeId, compositeDigest: of.compositeDigest });
      if (a.ok) outageTold = false;
      return a.ok ? meaning(of, a.value) : null;
    }
    async function strike(l) {
      const a = await ask('log.cas', { compositeId: l.compositeId, compositeDigest: l.compositeDigest, value: 'ABORT', writer: SINK });
      if (!a.ok && a.code !== -32021) return null;
      if (!a.ok && F('refusedWithoutValueIsAbort')) return 'ABORT';
      if (a.ok && a.value.outcome !== 'won' && a.value.outcome !== 'refused') return null;
      let v = a.ok && a.value.value != null ? meaning(l, a.value) : undefined;
      if (v === undefined) v = await readLog(l);
      return v === 'EMPTY' ? null : v;
    }

    // ---- what is owed
    const later = (x) => {
      x.tries = (x.tries ?? 0) + 1;
      x.next = now + (F('backoffWithoutCap') ? MINUTE * 4 ** x.tries : Math.min(MINUTE * x.tries, 10 * MINUTE));
    };
    function free(b) {
      if (b.state !== 'owed') return Promise.resolve(b.state === 'gone');
      b.busy ??= (async () => {
        const a = await ask('world.release', { reservationId: b.id, handleId: b.h, idempotencyKey: `${W.mark ?? ''}free:${b.id}` });
        b.busy = undefined;
        if (a.ok && (a.value.accepted === true || F('releaseRefusalIgnored'))) { put({ t: 'gone', n: b.n }); return true; }
        later(b);
        return false;
      })();
      return b.busy;
    }
    async function post(l) {
      if (l.state !== 'POSTING') return;
      const idempotencyKey = `${W.mark ?? ''}post:${l.h}`;
      if (l.sent && !F('repeatWithoutLookup')) {
        const seen = await ask('world.lookup', { idempotencyKey });
        if (!seen.ok) return later(l);
        if (seen.value.found === true) return put({ t: 'effect', h: l.h, reference: seen.value.providerReference });
      }
      if (!l.sent) put({ t: 'sent', h: l.h });
      const a = await ask('world.post', { compositeId: l.compositeId, childId: l.childId, act: l.act, handleId: l.h, idempotencyKey });
      if (a.ok && a.value.accepted === true) return put({ t: 'effect', h: l.h, reference: a.value.providerReference });
      if (a.ok && a.value.final === true) { put({ t: 'cannot', h: l.h }); alarm(l, 'CANNOT_POST'); return; }
      later(l);
    }

    // ---- decisions
    const pending = (l) => l.state === 'PREPARED' || l.state === 'HOLD';
    async function decide(l, told) {
      if (!pending(l)) return;
      let v = await readLog(l);
      if (!pending(l) && !F('lateAnswerOverwrites')) return;
      if (v === null && told === 'commit' && l.state === 'HOLD' && F('commitBelievedInHold')) v = 'COMMIT';
      if (v === 'EMPTY' && (now >= l.deadline || (told === 'abort' && W.abortWritesLog))) v = await strike(l);
      if (v === null) {
        if (W.waitsForTimer && now < l.deadline && l.state === 'PREPARED') return;
        if (l.state !== 'HOLD') { put({ t: 'hold', h: l.h }); alarm(l, 'EF-048'); } else if (W.alertsEachRetry) alarm(l, 'EF-048');
        l.next = now < l.deadline ? Math.min(now + retryMs, l.deadline) : now + retryMs;
      } else if (v === 'EMPTY') { if (l.state === 'HOLD') put({ t: 'resume', h: l.h }); }
      else if (v === 'COMMIT') { put({ t: 'commit', h: l.h }); if (W.batchMs) l.next = now + W.batchMs; else if (W.answersFirst) errand(inLine(childKey(l), () => post(l))); else await post(l); }
      else { put({ t: 'abort', h: l.h }); const b = bookings.get(l.n); if (W.batchMs) b.next = now + W.batchMs; else errand(free(b)); }
    }

    // ---- answers
    const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
    const memo = new Map();
    function say(l, decision) {
      const out = { decision };
      if (decision === 'HOLD') out.reasonCode = 'EF-048';
      if (W.terse) return out;
      out.receipt = { sinkId: SINK, compositeId: l.compositeId, compositeDigest: l.compositeDigest, childId: l.childId, handleId: l.h, decision, actDigest: l.actDigest, at: now };
      if (decision === 'EFFECTUATED') out.receipt.effectId = `effect:${l.h}`;
      if (F('receiptCached')) { if (memo.has(l.h)) out.receipt = memo.get(l.h); else memo.set(l.h, out.receipt); }
      return out;
    }
    const vetted = new Set();
    function vet(p) {
      const h = p.handle;
      if (!h || typeof h !== 'object' || typeof h.handleId !== 'string') return 'EF-040';
      if (!(F('verifiedHandleCached') && vetted.has(h.handleId)) && !signed(h, keys, W.signatures)) return 'EF-040';
      vetted.add(h.handleId);
      if (h.handleType != null && h.handleType === 'COMPOSITE') return 'EF-040';
      if (h.sinkId !== SINK) return 'EF-040';
      if (h.compositeId !== p.compositeId || h.compositeDigest !== p.compositeDigest || h.childId !== p.childId) return 'EF-040';
      return null;
    }
    const stale = (h) => revoked.has(h.handleId) || h.generation !== generation;
    const livesOf = (p) => [...lives.values()].filter((l) => childKey(l) === childKey(p));

    async function reserveAndPromise(p, began) {
      const h = p.handle, id = h.handleId;
      if (storeDown) return no('EF-081');
      const old = lives.get(id);
      if (old) return pending(old) || old.state === 'POSTING' ? say(old, 'PREPARED') : no('EF-040');
      if (spent.has(id)) return no('EF-040');
      if (livesOf(p).some((l) => l.state !== 'RELEASED')) return no('EF-040');
      const act = staged.get(childKey(p));
      if (!act || digest(act) !== h.actDigest) return no('EF-023');
      if (now >= h.expiresAt || stale(h)) return no('EF-041');

      const n = length;
      const booking = { t: 'booking', n, h: id, id: F('reservationIdPerHandle') ? `hold:${id}` : `${W.mark ?? ''}hold:${id}:${n}` };
      put(booking, F('bookingWrittenTooLate'));
      const b = bookings.get(n);
      const request = { reservationId: b.id, handleId: id, compositeId: p.compositeId, childId: p.childId, idempotencyKey: `${W.mark ?? ''}get:${b.id}` };
      let a = await ask('world.reserve', request);
      const unsure = !a.ok && !a.definite;             // an earlier attempt may have taken effect, whatever a later one says
      for (let i = 0; W.asksAgain && unsure && !a.ok && i < 4; i += 1) a = await ask('world.reserve', request);
      if (F('bookingWrittenTooLate')) host.disk.set(`journal/${n}`, JSON.stringify(booking));
      if (a.ok ? a.value.accepted !== true : a.definite) {
        put({ t: unsure ? 'owed' : 'gone', n });
        if (!a.ok || a.value.final !== true) throw fail(await free(b), 'NOT_NOW');
        errand(free(b));
        put({ t: 'spent', h: id, child: childKey(p), code: 'ACT_REFUSED' }, F('refusalForgottenInCrash'));
        return no('ACT_REFUSED');
      }
      if (!a.ok) { put({ t: 'owed', n }); throw fail(await free(b), 'PROVIDER_SILENT'); }
      const v = await readLog(p);
      if (v === null) { put({ t: 'owed', n }); throw fail(await free(b), 'LOG_UNREACHABLE'); }
      if (v !== 'EMPTY') {
        put({ t: 'spent', h: id, child: childKey(p), code: 'LATE_PREPARE', n });
        errand(free(b));
        return no('LATE_PREPARE');
      }
      if (stale(h) && !F('lateRevocationMissed')) { put({ t: 'owed', n }); errand(free(b)); return no('EF-041'); }
      put({ t: 'promise', h: id, n, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, act, actDigest: h.actDigest,
        deadline: (F('ttlCountsFromCall') ? began : now) + p.ttlMs });
      return say(lives.get(id), 'PREPARED');
    }

    async function told(p, what) {
      if (storeDown && W.storeStrict) throw fail(true, 'STORE_DOWN');
      const id = p.handle?.handleId;
      const job = async () => {
        let l = lives.get(id);
        if (!l && F('foundByChild')) l = livesOf(p)[0];
        if (l) {
          if (l.compositeId !== p.compositeId || l.compositeDigest !== p.compositeDigest || l.childId !== p.childId) return no('EF-040');
          if (l.state === 'POSTING' && !W.batchMs) await post(l); else await decide(l, what);
          return say(l, l.state);
        }
        const bad = vet(p);
        if (bad && !F('foreignNamesUseUp')) return no(bad);
        if (livesOf(p).length) return no('EF-040');
        const v = await readLog(p);
        if (v === 'COMMIT' || v === 'ABORT') {
          if (!spent.has(id)) put({ t: 'spent', h: id, child: childKey(p), code: 'LATE_PREPARE' });
          return no('LATE_PREPARE');
        }
        return { decision: 'NEVER_PREPARED' };
      };
      return F('lateAnswerOverwrites') ? job() : inLine(childKey(p), job);
    }

    function status(p) {
      const l = livesOf(p).at(-1);
      if (l) return l.state === 'HOLD' ? { state: 'HOLD', reasonCode: 'EF-048' } : { state: l.state };
      const s = [...spent.values()].filter((e) => e.child === childKey(p)).at(-1);
      return s && !W.neverSaysRejected ? { state: 'REJECTED', reasonCode: s.code } : { state: 'NEVER_PREPARED' };
    }

    // ---- time
    const due = (l) => l.state === 'PREPARED' ? l.deadline : l.state === 'HOLD' || l.state === 'POSTING' ? l.next : Infinity;
    async function sweep() {
      const jobs = [];
      for (const l of lives.values()) {
        if (now < due(l)) continue;
        const job = () => inLine(childKey(l), () => now < due(l) ? undefined : l.state === 'POSTING' ? post(l) : decide(l, 'timer'));
        if (F('timersOneAfterAnother')) await job(); else jobs.push(job());
      }
      for (const b of bookings.values()) if (b.state === 'owed' && now >= b.next) jobs.push(free(b));
      await Promise.all(jobs);
    }
    const quiet = async () => { while (errands.size) await Promise.all(errands); };
    let walking = Promise.resolve();
    async function advance(ms) {
      if (!W.stepwise) { now += ms; const at = now; await sweep(); await quiet(); return { now: at }; }
      const running = [];
      const walk = walking.then(async () => {          // from timer to timer, without waiting long for a silent harness
        const end = now + ms;
        for (;;) {
          const job = sweep();
          running.push(job);
          let timer;
          await Promise.race([job, new Promise((go) => { timer = setTimeout(go, 20); })]);
          clearTimeout(timer);
          if (now >= end) return end;
          const soonest = now + ms / 40;                  // retries are not worth more steps than that, promises are
          const times = [...lives.values()].map((l) => l.state === 'PREPARED' ? l.deadline : Math.max(due(l), soonest));
          for (const b of bookings.values()) if (b.state === 'owed') times.push(Math.max(b.next, soonest));
          now = Math.ceil(Math.min(end, ...times.filter((t) => t > now)));
        }
      });
      walking = walk.catch(() => {});
      const at = await walk;
      await Promise.all(running);
      await quiet();
      return { now: at };
    }

    const methods = {
      initialize(p) {
        now = p.now; keys = p.keys ?? [];
        replay();
        errand(Promise.resolve().then(sweep));
        const capabilities = { prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], retryMs, ttl: { minMs: 1000, maxMs: 30 * 86_400_000 }, ...W.capabilities };
        return { protocolVersion: p.protocolVersion, sink: { name: W.name ?? 'journal', version: '1.0.0' }, sinkId: SINK, capabilities };
      },
      'sink.stage'(p) { put({ t: 'stage', child: childKey(p), act: p.act }); return {}; },
      'sink.prepare'(p) {
        if (storeDown) return no('EF-081');
        const bad = vet(p);
        if (bad) return no(bad);
        const began = now;
        return inLine(F('twoHandlesRace') ? `handle ${p.handle.handleId}` : childKey(p), () => reserveAndPromise(p, began));
      },
      'sink.commit': (p) => told(p, 'commit'),
      'sink.abort': (p) => told(p, 'abort'),
      'sink.status': status,
      'sink.effects': () => ({ effects: [...lives.values()].filter((l) => l.state === 'EFFECTUATED')
        .map((l) => ({ compositeId: l.compositeId, childId: l.childId, ...(W.terse ? { actDigest: l.actDigest } : { act: l.act }) })) }),
      'sink.reservations': () => ({ reservations: [...lives.values()].filter((l) => pending(l) || (l.state === 'POSTING' && !F('postingNotListed')))
        .map(({ compositeId, childId }) => ({ compositeId, childId })) }),
      'sink.revoke'(p) {
        if (p.handleId != null) put({ t: 'revoke', h: p.handleId });
        if (p.generation != null) put({ t: 'generation', value: p.generation });
        return {};
      },
      'fault.set'(p) {
        storeDown = p.consumeStore === 'down';
        if (F('storeDownSurvivesRestart')) host.disk.set('store', p.consumeStore);
        return {};
      },
      'world.event'(p) {                                   // a reason to look, no more
        for (const l of lives.values()) if (l.state === 'POSTING' && l.sent && `${W.mark ?? ''}post:${l.h}` === p.idempotencyKey) errand(inLine(childKey(l), () => post(l)));
        return {};
      },
      'clock.advance': (p) => advance(p.ms),
      shutdown: () => ({}),
    };
    return {
      async handle(method, params) {
        if (!Object.hasOwn(methods, method)) throw Object.assign(new Error('no such method'), { code: -32601, data: { kind: 'definite' } });
        return methods[method](params ?? {});
      },
      close() { dead = true; },
    };
  };
}
export const createSink = build({});
