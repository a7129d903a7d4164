import { createHash, createHmac, createPublicKey, randomUUID, verify } from 'node:crypto';

const OPEN = new Set(['PREPARED', 'HOLD']);
const LIVE = new Set(['PREPARED', 'HOLD', 'POSTING']);
const DEFINITE = new Set([-32010, -32700, -32600, -32601, -32602]);
const DAY = 86_400_000;
const MINUTE = 60_000;

const failure = (code, kind, reasonCode) =>
  Object.assign(new Error(reasonCode), { code, data: { kind, reasonCode } });
const notNow = (reason) => failure(-32010, 'definite', reason);
const unsure = (reason) => failure(-32011, 'indefinite', reason);
const given = (value) => value !== undefined && value !== null;

const byCodePoint = (a, b) => {
  const [x, y] = [[...a], [...b]];
  for (let i = 0; i < Math.min(x.length, y.length); i++) {
    if (x[i] !== y[i]) return x[i].codePointAt(0) - y[i].codePointAt(0);
  }
  return x.length - y.length;
};

export function canonical(value, how = {}) {
  if (Array.isArray(value)) return `[${value.map((item) => canonical(item, how)).join(',')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  let names = Object.keys(value);
  if (how.dropNull) names = names.filter((name) => value[name] !== null);
  if (how.order) names.sort(how.order);
  else if (!how.asWritten) names.sort();
  const inner = how.flat ? { asWritten: true } : how;
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(value[name], inner)}`).join(',')}}`;
}

const KNOWN_MEMBERS = ['handleId', 'issuer', 'actDigest', 'sinkId', 'compositeId', 'compositeDigest', 'childId',
  'reusePolicy', 'generation', 'expiresAt', 'handleType'];

export function build({ flaw = null, ...opt } = {}) {
  const bad = (name) => name === flaw;

  return function createSink(host) {
    const disk = host.disk;
    const ram = new Map();
    const timers = new Map();
    const work = new Set();
    let stuck = new WeakSet();
    const flying = new Map();
    const posts = new Map();
    const releases = new Map();
    const tries = new Map();
    const newest = new Map();
    const known = new Map();
    const alerted = new Set();
    const locks = new Map();
    const retries = new Map();
    const telling = new Set();
    const sentHere = new Set();
    let breaker = -1;
    let closed = false;
    let asked = 0;
    let beats = 0;
    let slots = 16;
    let start = { at: 0, real: 0 };
    let virtual = 0;
    let keys = [];
    let storeUp = true;
    let sinkId = opt.sinkId ?? 'quayside-7';
    let wire = (method, params) => host.call(method, params);
    let tell = (method, params) => host.notify(method, params);
    let tick = null;
    let clockTurn = Promise.resolve();
    const retryMs = opt.retryMs ?? 10_000;

    const clock = () => (opt.ownClock ? start.at + Math.round(performance.now() - start.real) : virtual);
    const get = (key) => ram.get(key) ?? disk.get(key);
    const put = (key, value) => { if (!closed) disk.set(key, value); };
    const drop = (key) => { if (!closed) { disk.delete(key); ram.delete(key); } };
    const all = (prefix) => [...disk.entries()].filter(([key]) => key.startsWith(prefix)).map(([, value]) => value);
    const name = (id) => {
      if (bad('ids-case-folded')) return id.toLowerCase();
      if (bad('ids-trimmed')) return id.trim();
      if (bad('ids-unicode-normalised')) return id.normalize('NFC');
      if (bad('long-ids-cut')) return id.slice(0, 64);
      return id;
    };
    const childKey = (compositeId, childId) => {
      if (bad('ids-joined-by-slash')) return `${compositeId}/${childId}`;
      return JSON.stringify([name(compositeId), name(childId)]);
    };
    const registerKey = (c) => JSON.stringify([c.compositeId, c.compositeDigest]);
    const record = (id) => get(`h:${id}`);
    const change = (rec, more) => { const next = { ...rec, ...more }; ram.delete(`h:${rec.handleId}`); put(`h:${rec.handleId}`, next); return next; };

    async function call(method, params) {
      if (closed) return new Promise(() => {});
      try { return await wire(method, params); } finally {
        beats++;
        if (closed) await new Promise(() => {});
      }
    }
    const alert = (compositeId, reasonCode, message) => {
      if (closed) return;
      const job = Promise.resolve(tell('alert', { compositeId, reasonCode, message })).catch(() => {}).finally(() => telling.delete(job));
      if (opt.wire) telling.add(job);
    };
    const definite = (error) => {
      const kind = error?.data?.kind;
      if (!bad('error-kind-ignored') && (kind === 'definite' || kind === 'indefinite')) return kind === 'definite';
      if (bad('unknown-error-is-definite')) return error?.code !== -32011 && error?.code !== -32020;
      return DEFINITE.has(error?.code);
    };

    function arm(id, at, run) {
      if (closed) return;
      timers.set(id, { at, run });
      wind();
    }
    function track(promise) {
      const job = promise.catch(() => {}).finally(() => work.delete(job));
      work.add(job);
    }
    function fire() {
      for (const [id, timer] of [...timers]) {
        if (timer.at > clock()) continue;
        timers.delete(id);
        track(Promise.resolve().then(timer.run));
      }
    }
    function wind() {
      if (!opt.ownClock || closed) return;
      clearTimeout(tick);
      const next = Math.min(...[...timers.values()].map((timer) => timer.at));
      if (next === Infinity) return;
      tick = setTimeout(() => { fire(); wind(); }, Math.min(Math.max(next - clock(), 0), 2 ** 31 - 1));
    }
    async function idle() {
      for (;;) {
        const jobs = [...work].filter((job) => !stuck.has(job));
        if (jobs.length === 0) return;
        const before = beats;
        let wait;
        await Promise.race([Promise.all(jobs), new Promise((done) => { wait = setTimeout(done, 400); })]);
        clearTimeout(wait);
        if (beats === before) for (const job of work) stuck.add(job);
      }
    }
    async function advance(ms) {
      const target = virtual + ms;
      const limited = bad('clock-fires-each-timer-once') ? new Set(timers.keys()) : null;
      stuck = new WeakSet();
      await idle();
      for (;;) {
        const due = [...timers].filter(([id, timer]) => timer.at <= target && (!limited || limited.has(id)));
        if (due.length === 0) break;
        virtual = Math.max(virtual, Math.min(...due.map(([, timer]) => timer.at)));
        if (limited) for (const [id, timer] of due) if (timer.at <= virtual) limited.delete(id);
        fire();
        await idle();
      }
      virtual = target;
      return { now: target };
    }

    function genuine(handle) {
      const signature = handle?.signature;
      if (!signature || typeof handle.handleId !== 'string') return false;
      if (bad('alg-none-accepted') && signature.alg === 'none') return true;
      const body = { ...handle };
      delete body.signature;
      if (bad('extra-members-unsigned')) {
        for (const member of Object.keys(body)) if (!KNOWN_MEMBERS.includes(member)) delete body[member];
      }
      const text = Buffer.from(canonical(body));
      return keys.some((key) => {
        if (key.kid !== signature.kid || key.alg !== signature.alg) return false;
        if (key.use !== 'ped' && !bad('any-key-signs')) return false;
        try {
          if (key.alg === 'HS256') {
            const mac = createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest('base64url');
            return mac === signature.value;
          }
          if (key.alg !== 'Ed25519' && key.alg !== 'EdDSA') return false;
          const proof = Buffer.from(signature.value, 'base64url');
          return proof.toString('base64url') === signature.value
            && verify(null, text, createPublicKey({ key: key.jwk, format: 'jwk' }), proof);
        } catch { return false; }
      });
    }
    const fits = (handle, p) => handle.compositeId === p.compositeId
      && (handle.compositeDigest === p.compositeDigest || bad('composite-digest-unchecked'))
      && handle.childId === p.childId;
    const digest = (act) => {
      const how = {
        dropNull: bad('digest-drops-nulls'),
        flat: bad('digest-sorts-top-level-only'),
        order: bad('digest-sorts-by-code-point') ? byCodePoint : null,
      };
      return `sha256:${createHash('sha256').update(canonical(act, how)).digest('hex')}`;
    };

    function receipt(rec, decision) {
      if (opt.noReceipt) return undefined;
      const out = {
        sinkId, compositeId: rec.compositeId, compositeDigest: rec.compositeDigest, childId: rec.childId,
        handleId: rec.handleId, actDigest: rec.actDigest, decision, at: clock(),
      };
      if (rec.state === 'EFFECTUATED') out.effectId = rec.effectId;
      if (bad('receipt-effect-id-at-prepare')) out.effectId = rec.effectId;
      if (bad('receipt-wall-clock')) out.at = Date.now();
      if (bad('receipt-decision-is-inner-state')) out.decision = rec.state;
      if (bad('receipt-copies-act')) Object.assign(out, { ...JSON.parse(rec.act), ...out });
      if (bad('receipt-digest-of-staged')) {
        const staged = get(`a:${childKey(rec.compositeId, rec.childId)}`);
        if (staged) out.actDigest = digest(JSON.parse(staged));
      }
      return out;
    }
    const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
    const reason = (rec) => {
      if (rec.state === 'HOLD') return 'EF-048';
      if (bad('hold-code-sticks') && rec.wasHeld) return 'EF-048';
      if (rec.state === 'CANNOT_POST') return 'CANNOT_POST';
      return undefined;
    };
    const tidy = (value) => {
      const out = {};
      for (const member of Object.keys(value)) if (value[member] !== undefined) out[member] = value[member];
      return opt.extras ? { ...out, ...opt.extras } : out;
    };
    const verdict = (rec, decision = rec.state) => tidy({
      decision, reasonCode: decision === rec.state ? reason(rec) : undefined, receipt: receipt(rec, decision),
    });

    async function ask(c) {
      const id = registerKey(c);
      const memo = bad('decision-remembered-by-composite-id') ? c.compositeId : id;
      if (bad('decision-remembered-by-composite-id') && known.has(memo)) return known.get(memo);
      if (bad('log-breaker-holds-all') && clock() < breaker) return 'SILENT';
      let seen;
      try {
        seen = await call('log.read', { compositeId: c.compositeId, compositeDigest: c.compositeDigest });
      } catch { breaker = clock() + retryMs; return 'SILENT'; }
      const value = judge(seen, id);
      if (value === 'COMMIT' || value === 'ABORT') known.set(memo, value);
      return value === 'EMPTY' && known.has(memo) && !bad('stale-empty-promises') ? known.get(memo) : value;
    }
    function judge(seen, id) {
      if (!seen || typeof seen.registerId !== 'string') return 'SILENT';
      const first = get(`g:${id}`);
      if (first && first !== seen.registerId && !bad('other-register-obeyed')) return 'SILENT';
      let value = seen.value;
      if (value === 'RETIRED') {
        value = seen.retiredValue;
        if (bad('retired-means-abort')) value = 'ABORT';
        if (bad('retired-without-value-means-abort')) value ??= 'ABORT';
      }
      if (value !== 'COMMIT' && value !== 'ABORT' && seen.value !== 'EMPTY') {
        return bad('unknown-log-value-is-empty') ? 'EMPTY' : 'SILENT';
      }
      if (!first) {
        if (bad('register-id-forgotten-in-crash')) ram.set(`g:${id}`, seen.registerId);
        else put(`g:${id}`, seen.registerId);
      }
      return value;
    }

    function owe(rid) {
      const kept = get(`r:${rid}`);
      if (!kept) return;
      if (bad('owed-releases-in-memory')) { drop(`r:${rid}`); ram.set(`r:${rid}`, { ...kept, how: 'owed' }); }
      else put(`r:${rid}`, { ...kept, how: 'owed' });
      arm(`r:${rid}`, clock(), () => release(rid));
    }
    function again(id, run) {
      const count = (tries.get(id) ?? 0) + 1;
      tries.set(id, count);
      const most = bad('retries-ever-rarer') ? Infinity : 15 * MINUTE;
      const pause = opt.pause ? opt.pause(count) : Math.min(most, 2_000 * 2 ** Math.min(count, 30));
      arm(id, clock() + pause, run);
    }
    function release(rid) {
      if (releases.has(rid)) return releases.get(rid);
      const run = async () => {
        const kept = get(`r:${rid}`);
        if (!kept || (kept.how !== 'owed' && !bad('reservation-id-is-handle-id'))) return true;
        timers.delete(`r:${rid}`);
        let answer = null;
        if (opt.ledger) answer = { accepted: true };
        else {
          try {
            answer = await call('world.release', {
              reservationId: rid, handleId: kept.handleId, idempotencyKey: kept.key,
            });
          } catch (error) {
            if (!definite(error) && get(`r:${rid}`)) {
              if (ram.has(`r:${rid}`)) ram.set(`r:${rid}`, { ...kept, stands: false });
              else put(`r:${rid}`, { ...kept, stands: false });
            }
          }
        }
        if (answer?.accepted === true) { drop(`r:${rid}`); tries.delete(`r:${rid}`); return true; }
        if (bad('release-tried-once')) { drop(`r:${rid}`); return false; }
        again(`r:${rid}`, () => release(rid));
        return false;
      };
      const job = run().finally(() => releases.delete(rid));
      releases.set(rid, job);
      return job;
    }

    function useUp(handle, child) {
      const used = {
        handleId: handle.handleId, compositeId: handle.compositeId, compositeDigest: handle.compositeDigest,
        childId: handle.childId, state: 'USED',
      };
      if (bad('used-handles-forgotten-in-crash')) ram.set(`h:${handle.handleId}`, used);
      else put(`h:${handle.handleId}`, used);
      put(`u:${child}`, handle.handleId);
      if (bad('refused-child-blocked')) put(`o:${child}`, handle.handleId);
    }
    const revoked = (handle) => given(get(`v:${handle.handleId}`))
      || (bad('old-generation-accepted') ? handle.generation > (get('gen') ?? 1) : handle.generation !== (get('gen') ?? 1));
    const taken = (child, handleId) => {
      const owner = get(`o:${child}`);
      if (!owner || owner === handleId) return false;
      return record(owner)?.state !== 'RELEASED';
    };

    async function prepare(p) {
      const handle = p.handle;
      if (!storeUp && !bad('store-down-ignored')) return no('EF-081');
      if (!genuine(handle)) return no('EF-040');
      if (given(handle.handleType) && !bad('composite-handle-accepted')) return no('EF-040');
      if (handle.sinkId !== sinkId && !bad('sink-id-unchecked')) return no('EF-040');
      if (!fits(handle, p)) return no('EF-040');
      const child = childKey(p.compositeId, p.childId);
      const staged = get(`a:${child}`);
      const known = record(handle.handleId);
      const expired = bad('expiry-off-by-one') ? clock() > handle.expiresAt : clock() >= handle.expiresAt;
      if (known && known.state !== 'USED') {
        if (!fits(handle, known)) return no('EF-040');
        if (bad('spent-handle-prepares-again') && known.state === 'EFFECTUATED') return verdict(known, 'PREPARED');
        if (!LIVE.has(known.state)) return no('EF-040');
        if (bad('repeat-checks-expiry') && expired) return no('EF-041');
        if (bad('repeat-checks-staged') && digest(JSON.parse(staged)) !== handle.actDigest) return no('EF-023');
        if (bad('repeat-renews-ttl') && known.state === 'PREPARED') {
          change(known, { deadline: clock() + p.ttlMs });
          arm(`t:${handle.handleId}`, clock() + p.ttlMs, () => decide(handle.handleId));
        }
        return verdict(known, 'PREPARED');
      }
      if (known) return no('EF-040');
      let act = staged;
      if (bad('hint-fills-gap') && !act && p.hint) act = JSON.stringify(p.hint.act ?? p.hint);
      if (!act || digest(JSON.parse(act)) !== handle.actDigest) {
        if (bad('refusal-uses-up-handle')) useUp(handle, child);
        return no('EF-023');
      }
      if (expired || revoked(handle)) return no('EF-041');
      if (taken(child, handle.handleId) && !bad('second-handle-accepted')) return no('EF-040');
      if (flying.has(handle.handleId) && !bad('overlapping-prepares-reserve-twice')) return flying.get(handle.handleId);
      const job = first(p, handle, child, act).finally(() => flying.delete(handle.handleId));
      flying.set(handle.handleId, job);
      return job;
    }

    async function first(p, handle, child, act) {
      const began = clock();
      const early = bad('log-read-only-before-reserving') ? await ask(p) : null;
      const rid = bad('reservation-id-is-handle-id') ? handle.handleId : `${opt.prefix ?? 'rsv'}-${randomUUID()}`;
      const key = bad('one-key-per-composite')
        ? createHash('sha256').update(p.compositeId).digest('hex')
        : createHash('sha256').update(`${sinkId} ${handle.handleId}`).digest('hex');
      const kept = {
        rid, key: opt.ownReserveKey ? rid : key, handleId: handle.handleId, compositeId: p.compositeId,
        childId: p.childId, how: 'open', stands: false,
      };
      if (bad('crash-orphans-reservation')) ram.set(`r:${rid}`, kept);
      else put(`r:${rid}`, kept);
      let answer = { accepted: true };
      if (!opt.ledger) {
        try {
          answer = await call('world.reserve', {
            reservationId: rid, handleId: handle.handleId, compositeId: p.compositeId, childId: p.childId,
            idempotencyKey: kept.key,
          });
        } catch (error) {
          if (definite(error)) { drop(`r:${rid}`); throw notNow('PROVIDER_UNREACHABLE'); }
          if (bad('lost-reserve-reply-forgotten')) { drop(`r:${rid}`); throw unsure('NO_REPLY'); }
          owe(rid);
          throw (await release(rid)) ? notNow('NO_REPLY') : unsure('NO_REPLY');
        }
      }
      if (answer?.accepted === false && !bad('reserve-verdict-ignored')) {
        drop(`r:${rid}`);
        if (answer.final === true || bad('not-now-is-for-good')) { useUp(handle, child); return no('ACT_REFUSED'); }
        throw notNow('NOT_NOW');
      }
      if (answer?.accepted !== true && !bad('reserve-verdict-ignored')) {
        owe(rid);
        throw (await release(rid)) ? notNow('NO_REPLY') : unsure('NO_REPLY');
      }
      ram.delete(`r:${rid}`);
      put(`r:${rid}`, { ...kept, stands: true });

      const value = early ?? (bad('prepare-skips-log') ? 'EMPTY' : await ask(p));
      const give = async (result) => { owe(rid); await release(rid); return result; };
      if (value === 'COMMIT' || value === 'ABORT') {
        useUp(handle, child);
        if (bad('late-prepare-keeps-reservation')) { drop(`r:${rid}`); return no('LATE_PREPARE'); }
        owe(rid);
        if (!opt.lazyRelease) track(release(rid));
        return no('LATE_PREPARE');
      }
      if (revoked(handle) && !bad('revocation-while-reserving-missed')) return give(no('EF-041'));
      if (value === 'SILENT') {
        if (bad('silent-log-leaves-reservation')) { drop(`r:${rid}`); throw notNow('LOG_UNREACHABLE'); }
        owe(rid);
        throw (await release(rid)) ? notNow('LOG_UNREACHABLE') : unsure('LOG_UNREACHABLE');
      }
      if (!storeUp && !bad('store-down-ignored')) return give(no('EF-081'));
      if (record(handle.handleId)?.state === 'USED' && !bad('stale-empty-promises')) return give(no('EF-040'));
      if (taken(child, handle.handleId) && !bad('second-handle-accepted') && !bad('second-handle-overtakes')) {
        return give(no('EF-040'));
      }
      let ttl = p.ttlMs;
      if (bad('long-ttl-overflows') && ttl > 2 ** 31 - 1) ttl = 1;
      if (bad('timer-fires-early')) ttl = Math.floor(ttl * 0.9);
      const deadline = (bad('ttl-counts-from-request') ? began : clock()) + ttl;
      const rec = {
        handleId: handle.handleId, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId,
        actDigest: handle.actDigest, act, key, rid, state: 'PREPARED', deadline, ttl, tried: false,
        effectId: `effect-${randomUUID()}`,
      };
      if (bad('promise-written-behind')) {
        ram.set(`h:${handle.handleId}`, rec);
        setTimeout(() => { if (ram.delete(`h:${handle.handleId}`)) put(`h:${handle.handleId}`, rec); }, 100);
      } else put(`h:${handle.handleId}`, rec);
      put(`o:${child}`, handle.handleId);
      put(`k:${key}`, handle.handleId);
      put(`r:${rid}`, { ...kept, how: 'held', stands: true });
      if (bad('one-timer-for-all')) for (const id of timers.keys()) if (id.startsWith('t:')) timers.delete(id);
      arm(`t:${rec.handleId}`, deadline, () => decide(rec.handleId));
      if (opt.pollMs) arm(`q:${rec.handleId}`, clock() + opt.pollMs, () => poll(rec.handleId));
      return verdict(rec);
    }

    async function poll(id, pause = opt.pollMs) {
      if (!OPEN.has(record(id)?.state)) return;
      if (record(id).state === 'PREPARED') await decide(id);
      if (OPEN.has(record(id)?.state)) arm(`q:${id}`, clock() + Math.min(2 * pause, 10 * MINUTE), () => poll(id, 2 * pause));
    }
    async function decide(id) {
      const rec = record(id);
      if (!rec || !OPEN.has(rec.state)) return;
      const turn = ++asked;
      await apply(id, await ask(rec), turn);
    }
    async function apply(id, value, turn) {
      const rec = record(id);
      if (bad('late-silence-becomes-hold') && value === 'SILENT' && !OPEN.has(rec.state)) return hold(rec);
      if (!OPEN.has(rec.state)) return;
      if (value === 'COMMIT') return commit(rec);
      if (value === 'ABORT') return abort(rec);
      if (turn < (newest.get(id) ?? 0)) return;
      newest.set(id, turn);
      if (value === 'SILENT') {
        if (bad('timer-releases-when-log-silent') && clock() >= rec.deadline) return abort(rec);
        return hold(rec);
      }
      if (clock() >= rec.deadline) return writeAbort(id);
      if (rec.state === 'HOLD') {
        retries.delete(id);
        change(rec, { state: 'PREPARED' });
        if (bad('timer-lost-after-hold')) timers.delete(`t:${id}`);
        else arm(`t:${id}`, rec.deadline, () => decide(id));
      }
    }
    async function writeAbort(id) {
      const rec = record(id);
      if (bad('timer-never-writes')) return arm(`t:${id}`, clock() + retryMs, () => decide(id));
      let value = 'SILENT';
      try {
        const answer = await call('log.cas', {
          compositeId: rec.compositeId, compositeDigest: rec.compositeDigest, value: 'ABORT',
          writer: bad('writes-as-coordinator') ? 'coordinator' : sinkId,
        });
        const pinned = get(`g:${registerKey(rec)}`);
        const same = !pinned || answer?.registerId === pinned || bad('other-register-obeyed');
        if (same && answer?.outcome === 'won') value = !given(answer.value) || answer.value === 'ABORT' ? 'ABORT' : 'SILENT';
        if (same && answer?.outcome === 'refused') {
          if (answer.value === 'COMMIT' || answer.value === 'ABORT') value = answer.value;
          else if (answer.value === 'RETIRED' || answer.value === 'EMPTY' || !given(answer.value)) value = await ask(rec);
          if (bad('lost-cas-means-commit')) value = 'COMMIT';
          if (bad('lost-cas-releases')) value = 'ABORT';
        }
        if (bad('odd-outcome-counts-as-won') && same && answer?.outcome !== 'refused') value = 'ABORT';
      } catch (error) {
        if (error?.code === -32021) value = bad('too-late-means-commit') ? 'COMMIT' : await ask(rec);
        else if (bad('lost-cas-reply-releases') && !definite(error)) value = 'ABORT';
      }
      if (value === 'COMMIT' || value === 'ABORT') known.set(registerKey(rec), value);
      const now = record(id);
      if (!OPEN.has(now.state)) return;
      if (value === 'COMMIT') return commit(now);
      if (value === 'ABORT') return abort(now);
      hold(now);
    }
    function hold(rec) {
      const id = rec.handleId;
      const enters = rec.state !== 'HOLD';
      const next = enters ? change(rec, { state: 'HOLD', wasHeld: true, since: clock() }) : rec;
      let loud = enters || !alerted.has(id) || opt.alertAlways;
      if (bad('alert-first-hold-only')) loud = !alerted.has(id);
      if (bad('one-alert-for-all-composites')) loud = alerted.size === 0;
      if (loud) {
        alerted.add(id);
        alert(bad('alert-names-the-child') ? rec.childId : rec.compositeId, 'EF-048', 'the decision log cannot be read');
      }
      const count = (retries.get(id) ?? 0) + 1;
      retries.set(id, count);
      if (bad('hold-retries-run-out') && count > 12) return;
      if (bad('hold-released-after-a-day') && clock() - next.since >= DAY) return abort(next);
      const now = clock();
      const retry = now + (opt.retryEachTtl ? rec.ttl : retryMs) * (bad('hold-retries-ever-rarer') ? 2 ** count : 1);
      arm(`t:${id}`, rec.deadline > now ? Math.min(retry, rec.deadline) : retry, () => decide(id));
    }

    async function commit(rec) {
      timers.delete(`t:${rec.handleId}`);
      change(rec, { state: 'POSTING', since: clock() });
      if (opt.batchMs) return arm(`p:${rec.handleId}`, (Math.floor(clock() / opt.batchMs) + 1) * opt.batchMs, () => post(rec.handleId));
      return post(rec.handleId);
    }
    async function abort(rec) {
      timers.delete(`t:${rec.handleId}`);
      change(rec, { state: 'RELEASED' });
      owe(rec.rid);
      if (bad('abort-sweeps-child-id')) {
        for (const other of all('r:')) if (other.childId === rec.childId) owe(other.rid);
      }
      if (!opt.lazyRelease) await release(rec.rid);
    }
    function post(id) {
      if (posts.has(id)) return posts.get(id);
      const job = attempt(id).finally(() => posts.delete(id));
      posts.set(id, job);
      return job;
    }
    function cannot(rec) {
      change(rec, { state: 'CANNOT_POST' });
      if (!bad('cannot-post-without-alert')) alert(rec.compositeId, 'CANNOT_POST', 'the provider refuses what was promised');
      owe(rec.rid);
    }
    function done(rec, reference) {
      const now = record(rec.handleId);
      if (now.state !== 'POSTING') return;
      change(now, { state: 'EFFECTUATED', reference });
      drop(`r:${rec.rid}`);
      tries.delete(`p:${rec.handleId}`);
    }
    async function attempt(id) {
      let rec = record(id);
      if (rec?.state !== 'POSTING') return;
      timers.delete(`p:${id}`);
      const later = () => {
        if (bad('post-tried-once')) return;
        if (bad('posting-given-up-after-a-day') && clock() - rec.since >= DAY) return cannot(rec);
        again(`p:${id}`, () => post(id));
      };
      if (rec.tried && bad('posting-needs-the-log') && (await ask(rec)) === 'SILENT') return hold(rec);
      const tried = bad('tried-posts-forgotten-in-crash') ? sentHere.has(id) : rec.tried;
      sentHere.add(id);
      if (tried && !bad('repeat-without-look-up')) {
        try {
          const seen = await call('world.lookup', { idempotencyKey: rec.key });
          if (seen?.found === true) return done(rec, seen.providerReference);
          if (seen?.found !== false) return later();
          if (bad('not-found-means-refused')) return cannot(rec);
        } catch { return later(); }
      }
      rec = change(record(id), { tried: true });
      let act = JSON.parse(rec.act);
      if (bad('posts-what-is-staged-now')) act = JSON.parse(get(`a:${childKey(rec.compositeId, rec.childId)}`));
      let answer;
      try {
        answer = await call('world.post', {
          compositeId: rec.compositeId, childId: rec.childId, act, handleId: id,
          idempotencyKey: bad('new-key-per-attempt') ? `${rec.key}-${randomUUID()}` : rec.key,
        });
      } catch (error) {
        if (bad('lost-post-reply-counts-as-effect') && !definite(error)) return done(rec);
        return later();
      }
      if (answer?.accepted === true) return done(rec, answer.providerReference);
      if (answer?.accepted === false && (answer.final === true || bad('busy-provider-cannot-post'))) {
        if (bad('final-refusal-tried-again')) return later();
        return cannot(rec);
      }
      later();
    }

    async function told(p, method) {
      const handle = p.handle;
      const child = childKey(p.compositeId, p.childId);
      let id = handle.handleId;
      if (bad('any-handle-commits') && get(`o:${child}`)) id = get(`o:${child}`);
      const rec = record(id);
      if (rec && rec.state !== 'USED') {
        if (!fits(rec, p)) return no('EF-040');
        if (OPEN.has(rec.state) && method === 'sink.commit' && bad('commit-message-is-decision')) await commit(rec);
        else if (OPEN.has(rec.state) && method === 'sink.abort' && bad('abort-message-is-decision')) await abort(rec);
        else if (OPEN.has(rec.state) && !opt.deaf) await decide(id);
        else if (rec.state === 'POSTING' && !opt.batchMs) await post(id);
        return verdict(record(id));
      }
      if (get(`o:${child}`) && get(`o:${child}`) !== id) return no('EF-040');
      if (!genuine(handle) || !fits(handle, p) || given(handle.handleType)) return no('EF-040');
      const turn = ++asked;
      const value = await ask(p);
      const now = record(id);
      if (now && now.state !== 'USED') {
        await apply(id, value, turn);
        return verdict(record(id));
      }
      if (value !== 'COMMIT' && value !== 'ABORT') return tidy({ decision: 'NEVER_PREPARED' });
      useUp(handle, child);
      return no('LATE_PREPARE');
    }

    function recover() {
      for (const kept of all('r:')) {
        if (kept.how === 'open') owe(kept.rid);
        else if (kept.how === 'owed') arm(`r:${kept.rid}`, clock(), () => release(kept.rid));
      }
      for (let rec of all('h:')) {
        const id = rec.handleId;
        if (rec.state === 'PREPARED') {
          if (bad('ttl-restarts-after-crash')) rec = change(rec, { deadline: clock() + rec.ttl });
          arm(`t:${id}`, rec.deadline, () => decide(id));
        }
        if (opt.pollMs && OPEN.has(rec.state)) arm(`q:${id}`, clock(), () => poll(id));
        if (rec.state === 'HOLD' && !bad('hold-not-resumed-after-crash')) arm(`t:${id}`, clock(), () => decide(id));
        if (rec.state === 'POSTING' && !bad('posting-not-resumed-after-crash')) arm(`p:${id}`, clock(), () => post(id));
      }
    }

    const methods = {
      initialize(p) {
        virtual = p.now;
        start = { at: p.now, real: performance.now() };
        keys = p.keys ?? [];
        if (opt.wire) ({ call: wire = wire, notify: tell = tell } = opt.wire(host, p));
        if (bad('sink-id-new-after-restart')) sinkId = `quayside-${randomUUID()}`;
        if (bad('store-down-outlives-restart')) storeUp = get('store') !== 'down';
        recover();
        const capabilities = {
          prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], webhooks: true,
          retryMs, ttl: { minMs: 10_000, maxMs: 60 * DAY }, decisionTrust: 'reread', ...opt.capabilities,
        };
        return tidy({
          protocolVersion: '0.1', sink: { name: opt.name ?? 'quayside', version: '1.0.0' }, sinkId,
          capabilities: tidy(capabilities),
        });
      },
      'sink.stage'(p) {
        const key = `a:${childKey(p.compositeId, p.childId)}`;
        if (bad('first-staging-counts') && get(key)) return {};
        if (bad('staging-in-memory')) ram.set(key, JSON.stringify(p.act));
        else put(key, JSON.stringify(p.act));
        return {};
      },
      async 'sink.prepare'(p) {
        if (bad('failed-prepare-keeps-slot')) {
          if (slots === 0) return new Promise(() => {});
          slots--;
          const result = await prepare(p);
          slots++;
          return result;
        }
        if (!bad('composite-lock-while-reserving')) return prepare(p);
        const before = locks.get(p.compositeId) ?? Promise.resolve();
        const job = before.catch(() => {}).then(() => prepare(p));
        locks.set(p.compositeId, job);
        return job;
      },
      'sink.commit': (p) => told(p, 'sink.commit'),
      'sink.abort': (p) => told(p, 'sink.abort'),
      'sink.status'(p) {
        const child = childKey(p.compositeId, p.childId);
        const rec = record(get(`o:${child}`));
        if (rec && rec.state !== 'USED') return tidy({ state: rec.state, reasonCode: reason(rec) });
        return tidy({ state: get(`u:${child}`) ? 'REJECTED' : 'NEVER_PREPARED' });
      },
      'sink.effects': () => ({
        effects: all('h:')
          .filter((rec) => rec.state === 'EFFECTUATED' || (bad('intents-listed-as-effects') && rec.state === 'POSTING'))
          .map(({ compositeId, childId, actDigest }) => ({ compositeId, childId, actDigest })),
      }),
      async 'sink.reservations'() {
        const doubtful = all('r:').filter((kept) => kept.how === 'owed' && !kept.stands && !releases.has(kept.rid));
        await Promise.all(doubtful.map((kept) => release(kept.rid)));
        const hidden = (kept) => bad('held-reservations-unlisted') && record(kept.handleId)?.state === 'HOLD';
        return {
          reservations: all('r:').filter((kept) => kept.stands && !hidden(kept))
            .map(({ compositeId, childId }) => ({ compositeId, childId })),
        };
      },
      async 'sink.revoke'(p) {
        if (given(p.generation)) put('gen', p.generation);
        if (!given(p.handleId)) return {};
        if (bad('revocation-in-memory')) ram.set(`v:${p.handleId}`, true);
        else put(`v:${p.handleId}`, true);
        const rec = record(p.handleId);
        if (bad('revocation-ends-promise') && rec && OPEN.has(rec.state)) await abort(rec);
        return {};
      },
      'fault.set'(p) {
        if (given(p.consumeStore)) storeUp = p.consumeStore === 'up';
        if (bad('store-down-outlives-restart')) put('store', p.consumeStore);
        return {};
      },
      'world.event'(p) {
        const rec = record(get(`k:${p.idempotencyKey}`));
        if (!rec) return {};
        if (bad('event-proves-effect') && p.type === 'effect.accepted' && LIVE.has(rec.state)) {
          change(rec, { state: 'EFFECTUATED' });
        }
        if (bad('event-proves-refusal') && p.type === 'effect.refused' && rec.state === 'POSTING') cannot(rec);
        if (bad('expiry-event-releases') && p.type === 'reservation.expired' && OPEN.has(rec.state)) track(abort(rec));
        if (record(rec.handleId).state === 'POSTING') track(post(rec.handleId));
        return {};
      },
      'clock.advance'(p) {
        const job = clockTurn.then(() => advance(p.ms));
        clockTurn = job.catch(() => {});
        return job;
      },
      shutdown: () => ({}),
    };
    for (const method of opt.without ?? []) delete methods[method];

    return {
      async handle(method, params) {
        if (!Object.hasOwn(methods, method)) throw failure(-32601, 'definite', 'NO_SUCH_METHOD');
        const result = await methods[method](params ?? {});
        if (telling.size) await Promise.all(telling);
        return result;
      },
      close() {
        closed = true;
        timers.clear();
        clearTimeout(tick);
      },
    };
  };
}

export const createSink = build();
