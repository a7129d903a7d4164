// A child sink as actors with mailboxes: one actor per child, one per reservation that must end.
// All state is in host.disk; what is in memory may be lost at any await. `flaw` switches one mistake on.
import { createHash, createHmac, createPublicKey, timingSafeEqual, verify } from 'node:crypto';

const K = (...parts) => JSON.stringify(parts);
const OPEN = ['PREPARED', 'HOLD', 'POSTING'];

export function canon(v, order) {
  if (Array.isArray(v)) return `[${v.map((x) => canon(x, order)).join(',')}]`;
  if (v === null || typeof v !== 'object') return JSON.stringify(v);
  return `{${Object.keys(v).sort(order).map((k) => `${JSON.stringify(k)}:${canon(v[k], order)}`).join(',')}}`;
}
export const digestOf = (act, order) => `sha256:${createHash('sha256').update(canon(act, order), 'utf8').digest('hex')}`;

export function signedBy(keys, handle, algs = ['Ed25519', 'HS256']) {
  const { signature: s, ...rest } = handle ?? {};
  if (!s || typeof s.value !== 'string' || !algs.includes(s.alg)) return false;
  const key = keys.find((k) => k.kid === s.kid && k.alg === s.alg && k.use === 'ped');
  if (!key) return false;
  const bytes = Buffer.from(s.value, 'base64url');
  if (bytes.toString('base64url') !== s.value) return false;
  const text = Buffer.from(canon(rest), 'utf8');
  try {
    if (s.alg === 'HS256') {
      const want = createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest();
      return want.length === bytes.length && timingSafeEqual(want, bytes);
    }
    return verify(null, text, createPublicKey({ key: key.jwk, format: 'jwk' }), bytes);
  } catch {
    return false;
  }
}

/** definite | indefinite | refused, of an error that host.call rejected with */
export function kindOf(e, codeOnly = false) {
  if (e?.code === -32021) return 'refused';
  const kind = e?.data?.kind;
  if (!codeOnly && (kind === 'definite' || kind === 'indefinite')) return kind;
  return [-32010, -32700, -32600, -32601, -32602].includes(e?.code) ? 'definite' : 'indefinite';
}
export const fail = (kind, reasonCode, message = reasonCode) =>
  Object.assign(new Error(message), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });

export function build({ flaw = null, ways = {} } = {}) {
  return (host) => make(host, flaw, ways);
}

function make(host, flaw, ways) {
  const F = (name) => flaw === name;
  const SINK = ways.sinkId ?? 'examiner-sink';
  const RETRY = ways.retryMs ?? 5000;
  const CAP = ways.capMs ?? 600000;
  const ALGS = ways.signatures ?? ['Ed25519', 'HS256'];
  const disk = host.disk;
  const boxes = new Map();
  const lost = new Map(); // what only a flaw keeps in memory
  const told = new Set(); // children in HOLD whose alert went out
  const never = new Promise(() => {});
  let now = 0, dead = false, storeUp = true, keys = [], ticker = null;
  const born = Math.random().toString(36).slice(2);

  const get = (k) => disk.get(k) ?? lost.get(k);
  const put = (k, v) => { if (!dead) disk.set(k, Object.freeze(v)); };
  const del = (k) => { if (!dead) disk.delete(k); lost.delete(k); };
  const backoff = (n) => Math.min(RETRY * 2 ** Math.min(n, 20), CAP);

  async function ask(method, params) {
    let ok, error;
    if (dead) return never;
    try { ok = (await host.call(method, params)) ?? {}; } catch (e) { error = e; }
    if (dead) return never; // killed: nothing after this line ever runs
    if (ways.ownClock) now = Date.now();
    return error ? { error: kindOf(error, F('kind-by-code')) } : { ok };
  }

  // ---- mailboxes
  function send(name, job) {
    const box = boxes.get(name) ?? { tail: Promise.resolve(), n: 0 };
    boxes.set(name, box);
    box.n++;
    const run = box.tail.then(() => (dead ? never : job()));
    box.tail = run.catch(() => {}).then(() => { if (--box.n === 0) boxes.delete(name); wake(name); });
    return run;
  }
  const wake = (name) => {
    const row = get(name);
    if (dead || !row || boxes.has(name)) return;
    if (F('timer-one-late') && row.state === 'PREPARED' ? row.due < now : row.due <= now) send(name, () => fire(name));
  };
  const wakeAll = () => { for (const m of [disk, lost]) for (const [k, v] of [...m]) if (v?.due <= now) wake(k); };
  async function idle() {
    while (boxes.size) await Promise.all([...boxes.values()].map((b) => b.tail));
  }
  async function fire(name) {
    const row = get(name);
    if (!row || !(row.due <= now)) return;
    if (row.rid && !row.state) return release(name, row.due);
    return row.state === 'POSTING' ? push(name, row.due) : decide(name, row.due);
  }

  // ---- the log
  function meaning(a, cid, digest) {
    const value = a.value === 'RETIRED' ? a.retiredValue : a.value;
    if (!['COMMIT', 'ABORT'].includes(value) && a.value !== 'EMPTY') return null;
    const k = K('register', cid, digest), known = get(k);
    if (a.registerId != null) {
      if (known && known.id !== a.registerId) return null;
      if (!known) F('register-in-memory') ? lost.set(k, { id: a.registerId }) : put(k, { id: a.registerId });
    }
    return value;
  }
  async function read(cid, digest) {
    const r = await ask('log.read', { compositeId: cid, compositeDigest: digest });
    return r.ok ? meaning(r.ok, cid, digest) : null;
  }
  async function writeAbort(cid, digest) {
    const r = await ask('log.cas', { compositeId: cid, compositeDigest: digest, value: 'ABORT', writer: SINK });
    if (r.error === 'refused') {
      if (F('refused-is-abort')) return 'ABORT';
      const v = await read(cid, digest);
      return v === 'EMPTY' ? null : v;
    }
    if (r.error) return F('cas-silence-is-won') && r.error === 'indefinite' ? 'ABORT' : null;
    if (r.ok.outcome === 'won') {
      const v = meaning({ ...r.ok, value: r.ok.value ?? 'ABORT' }, cid, digest);
      return v === 'ABORT' ? v : null;
    }
    if (r.ok.outcome !== 'refused') return null;
    const v = r.ok.value == null ? await read(cid, digest) : meaning(r.ok, cid, digest);
    return v === 'EMPTY' ? null : v;
  }

  // ---- a promise
  const edit = (name, change) => { const row = { ...get(name), ...change }; put(name, row); return row; };

  async function decide(name, t, abort = false) {
    const row = get(name);
    let v = await read(row.cid, row.digest);
    let lostIt = false;
    if (v === 'EMPTY' && (t >= row.deadline || (abort && ways.abortWrites))) {
      v = await writeAbort(row.cid, row.digest);
      lostIt = v === 'COMMIT';
    }
    if (!F('late-answer') && !['PREPARED', 'HOLD'].includes(get(name).state)) return;
    if (v === 'COMMIT') {
      told.delete(name);
      edit(name, { state: 'POSTING', due: ways.batchMs ? (Math.floor(t / ways.batchMs) + 1) * ways.batchMs : t, tries: 0 });
      if (lostIt && F('lost-cas-waits')) edit(name, { due: Infinity });
      else if (!ways.batchMs) await push(name, t);
    } else if (v === 'ABORT') {
      told.delete(name);
      edit(name, { state: 'RELEASED', due: Infinity });
      await owe(row.rid, t);
    } else if (v === 'EMPTY') {
      told.delete(name);
      edit(name, { state: 'PREPARED', due: F('hold-loses-its-timer') && row.state === 'HOLD' ? Infinity : row.deadline });
    } else if (ways.patient && t < row.deadline) {
      return 'silent';
    } else {
      const topic = F('one-alert-per-composite') ? row.cid : name;
      if (!told.has(topic) || ways.loud) {
        host.notify('alert', { compositeId: row.cid, reasonCode: 'EF-048', message: `no decision can be read for ${row.child}` });
      }
      told.add(topic);
      edit(name, { state: 'HOLD', held: true, due: t < row.deadline ? Math.min(t + RETRY, row.deadline) : t + RETRY });
    }
  }

  async function push(name, t) {
    let row = get(name);
    if (row.state !== 'POSTING') return;
    const key = row.key;
    const later = () => edit(name, { due: t + backoff(row.tries) });
    const done = (ref) => { edit(name, { state: 'EFFECTUATED', due: Infinity, ref: ref ?? null }); del(K('res', row.rid)); };
    if (row.tried) {
      const l = await ask('world.lookup', { idempotencyKey: key });
      if (l.ok?.found === true) return done(l.ok.providerReference);
      if (!(l.ok?.found === false) && !F('lookup-failed-is-absent')) { row = edit(name, { tries: row.tries + 1 }); return later(); }
    }
    row = edit(name, { tried: true, tries: row.tries + 1 });
    const r = await ask('world.post', {
      compositeId: row.cid, childId: row.child, act: JSON.parse(row.act), handleId: row.handleId, idempotencyKey: key,
    });
    if (r.ok?.accepted === true) return done(r.ok.providerReference);
    if (r.ok?.accepted === false && r.ok.final === true) return cannot(name, t);
    later();
  }
  async function cannot(name, t) {
    const row = edit(name, { state: 'CANNOT_POST', due: Infinity });
    host.notify('alert', { compositeId: row.cid, reasonCode: 'CANNOT_POST', message: `refused for good: ${row.child}` });
    if (!ways.keepForOperator) await owe(row.rid, t);
  }

  // ---- reservations that must end
  function owe(rid, t = now, atOnce = false) {
    let name = K('res', rid);
    const row = get(name), wait = atOnce ? 0 : ways.sweepMs ?? 0;
    if (!row) return undefined;
    const next = { ...row, due: t + wait };
    if (F('one-reservation-id')) { del(name); name = K('res', rid, 'debt'); }
    if (F('debts-in-memory')) { del(name); lost.set(name, next); } else put(name, next);
    if (wait) return undefined;
    return send(name, () => release(name, t));
  }
  async function release(name, t) {
    const row = get(name);
    if (!row || row.due === Infinity) return;
    if (ways.ledger) return del(name);
    const r = await ask('world.release', { reservationId: row.rid, handleId: row.handleId, idempotencyKey: `end ${row.rid}` });
    if (r.ok?.accepted === true) return del(name);
    if (!get(name)) return;
    const next = { ...row, tries: row.tries + 1, due: t + backoff(row.tries) };
    if (lost.has(name)) lost.set(name, next); else put(name, next);
  }

  // ---- prepare
  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const view = (row) => ({
    decision: row.state,
    ...(row.state === 'HOLD' || (F('sticky-048') && row.held) ? { reasonCode: 'EF-048' } : {}),
    ...(ways.noReceipts ? {} : { receipt: receipt(row, row.state) }),
  });
  const receipt = (row, decision) => ({
    sinkId: SINK, compositeId: row.cid, compositeDigest: row.digest, childId: row.child, handleId: row.handleId,
    actDigest: F('receipt-of-staged') ? digestOf(JSON.parse(get(K('act', row.cid, row.child)).text)) : row.actDigest,
    decision, at: now,
    ...(row.state === 'EFFECTUATED' ? { effectId: `effect of ${row.handleId}` } : {}),
  });
  const revoked = (h) => !!get(K('revoked', h.handleId)) || h.generation !== (get(K('generation'))?.n ?? 1);

  async function prepare(p, name, before) {
    const h = p.handle;
    if (!storeUp) return no('EF-081');
    if (!signedBy(keys, h, ALGS)) return no('EF-040');
    if (h.handleType === 'COMPOSITE') return no('EF-040');
    const bound = h.sinkId === SINK && h.compositeId === p.compositeId && h.compositeDigest === p.compositeDigest && h.childId === p.childId;
    let mine = get(name);
    // `before` is what was so when the call came in, not when its turn came.
    if (mine && F(mine.handleId === h.handleId ? 'same-handle-races' : 'two-handles-race')) mine = before;
    if (bound && mine?.handleId === h.handleId) {
      if (!OPEN.includes(mine.state)) return no('EF-040');
      return { decision: 'PREPARED', ...(ways.noReceipts ? {} : { receipt: receipt(mine, 'PREPARED') }) };
    }
    const staged = get(K('act', p.compositeId, p.childId));
    const order = F('sorts-by-code-point') ? (a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)) : undefined;
    if (!staged || digestOf(JSON.parse(staged.text), order) !== h.actDigest) return no('EF-023');
    if (!bound) return no('EF-040');
    if (!(h.expiresAt > now) || revoked(h)) return no('EF-041');
    if (get(K('used', h.handleId)) || get(K('used up', p.compositeId, p.childId))) return no('EF-040');
    if (mine && mine.state !== 'RELEASED') return no('EF-040');

    if (ways.peeks) {
      const v = await read(p.compositeId, p.compositeDigest);
      if (v === null) throw fail('definite', 'LOG_UNREACHABLE');
      if (v !== 'EMPTY') { put(K('used', h.handleId), { why: 'LATE_PREPARE' }); return no('LATE_PREPARE'); }
    }
    const n = (get(K('seq'))?.n ?? 0) + 1;
    if (F('ids-start-again')) lost.set(K('seq'), { n }); else put(K('seq'), { n });
    const rid = F('one-reservation-id') ? `r of ${h.handleId}` : ways.rid ? ways.rid(n, h) : `r${n}`;
    const res = K('res', rid);
    if (F('new-handle-clears-debts')) {
      for (const [k, v] of [...disk]) if (v.rid && !v.state && v.cid === p.compositeId && v.child === p.childId) del(k);
    }
    // On disk before it is asked for: whatever has no promise after a crash is owed.
    const taken = { rid, handleId: h.handleId, cid: p.compositeId, child: p.childId, seen: !!ways.ledger, tries: 0, due: Infinity };
    if (F('reserved-before-written')) lost.set(res, taken); else put(res, taken);
    if (!ways.ledger) {
      let r, unsure = false; // whether an earlier attempt may have reserved
      for (let i = 0; ; i++) {
        r = await ask('world.reserve', {
          reservationId: rid, handleId: h.handleId, compositeId: p.compositeId, childId: p.childId, idempotencyKey: `take ${rid}`,
        });
        if (!ways.insists || r.error !== 'indefinite' || i === 3) break;
        unsure = true;
      }
      if (r.ok?.accepted === false) {
        if (unsure) await owe(rid); else del(res);
        if (r.ok.final !== true) throw fail(get(res) ? 'indefinite' : 'definite', 'NOT_NOW');
        if (!F('refusal-forgotten')) put(K('used', h.handleId), { why: 'ACT_REFUSED' });
        if (F('refusal-uses-up-child')) put(K('used up', p.compositeId, p.childId), {});
        return no('ACT_REFUSED');
      }
      if (r.error === 'definite' && !unsure) { del(res); throw fail('definite', 'NOT_NOW'); }
      if (r.ok?.accepted !== true) { owe(rid)?.catch(() => {}); throw fail('indefinite', 'NO_REPLY'); }
      lost.delete(res);
      put(res, { ...taken, seen: true });
    }
    const v = await read(p.compositeId, p.compositeDigest);
    if (v === null) {
      await owe(rid);
      throw fail(get(res) ? 'indefinite' : 'definite', 'LOG_UNREACHABLE');
    }
    if (v !== 'EMPTY') {
      put(K('used', h.handleId), { why: 'LATE_PREPARE' });
      await owe(rid);
      return no('LATE_PREPARE');
    }
    if (revoked(h) && !F('revocation-looked-once')) {
      if (!F('revoked-stays-reserved')) await owe(rid, now, true);
      return no('EF-041');
    }
    const row = {
      cid: p.compositeId, digest: p.compositeDigest, child: p.childId, handleId: h.handleId, actDigest: h.actDigest, act: staged.text,
      rid, state: 'PREPARED', deadline: now + p.ttlMs, due: now + p.ttlMs, tries: 0, tried: false,
      key: F('key-by-child') ? `post ${p.childId}` : ways.key ? ways.key(h) : `post ${h.handleId}`,
    };
    put(name, row);
    put(K('who', h.handleId), { name });
    return { decision: 'PREPARED', ...(ways.noReceipts ? {} : { receipt: receipt(row, 'PREPARED') }) };
  }

  async function message(p, abort) { // commit and abort
    const h = p.handle;
    const name = get(K('who', h.handleId))?.name;
    const row = name && get(name);
    if (ways.strictStore && !storeUp) throw fail('definite', 'STORE_DOWN');
    if (!row) {
      if (!signedBy(keys, h, ALGS) || h.handleType === 'COMPOSITE') return no('EF-040');
      if (h.compositeId !== p.compositeId || h.compositeDigest !== p.compositeDigest || h.childId !== p.childId) return no('EF-040');
      if (get(K('child', p.compositeId, p.childId))) return no('EF-040');
      const v = await read(h.compositeId, h.compositeDigest);
      if (v === 'COMMIT' || v === 'ABORT') { put(K('used', h.handleId), { why: 'LATE_PREPARE' }); return no('LATE_PREPARE'); }
      return { decision: 'NEVER_PREPARED' };
    }
    if (row.cid !== p.compositeId || row.child !== p.childId) return no('EF-040');
    if (row.digest !== p.compositeDigest) return no('EF-040');
    if (row.state === 'POSTING') { if (!ways.batchMs) await push(name, now); }
    else if (row.state === 'PREPARED' || row.state === 'HOLD') {
      if ((await decide(name, now, abort)) === 'silent' && ways.patient === 'error') throw fail('indefinite', 'LOG_UNREACHABLE');
    }
    return view(get(name));
  }

  // ---- start
  function recover() {
    const held = new Set();
    for (const [k, v] of [...disk]) {
      if (!v.state) continue;
      if (OPEN.includes(v.state) || (v.state === 'CANNOT_POST' && ways.keepForOperator)) held.add(v.rid);
      if (v.state === 'POSTING') {
        if (F('posting-not-resumed')) edit(k, { due: Infinity });
        else edit(k, { due: ways.batchMs ? now + ways.batchMs : now, tries: 0, ...(F('new-key-after-crash') ? { key: `${v.key} ${born}`, tried: false } : {}) });
      }
      if (v.state === 'HOLD') edit(k, { due: F('hold-not-resumed') ? Infinity : now });
      if (v.state === 'CANNOT_POST') {
        if (F('cannot-tries-again')) edit(k, { state: 'POSTING', due: now });
        host.notify('alert', { compositeId: v.cid, reasonCode: 'CANNOT_POST', message: `still refused: ${v.child}` });
      }
    }
    for (const [k, v] of [...disk]) if (v.rid && !v.state && !held.has(v.rid)) put(k, { ...v, tries: 0, due: now });
    wakeAll();
  }

  const childOf = (p) => K('child', p.compositeId, p.childId);
  const turn = (p, job) => (F('composite-waits') ? send(K('box', p.compositeId), () => send(childOf(p), job)) : send(childOf(p), job));
  const methods = {
    initialize(p) {
      now = ways.ownClock ? Date.now() : p.now;
      keys = p.keys ?? [];
      recover();
      if (ways.ownClock) ticker = setInterval(() => { now = Date.now(); wakeAll(); }, 20);
      return {
        protocolVersion: '0.1', sink: { name: ways.name ?? 'examiner core', version: '1.0.0' }, sinkId: SINK,
        capabilities: {
          prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], webhooks: true,
          signatures: ALGS, retryMs: RETRY, ttl: { minMs: 5000, maxMs: 7 * 86400000 }, ...ways.capabilities,
        },
      };
    },
    'sink.stage'(p) {
      put(K('act', p.compositeId, p.childId), { text: JSON.stringify(p.act) });
      return {};
    },
    'sink.prepare'(p) {
      const before = get(childOf(p));
      return turn(p, () => prepare(p, childOf(p), before));
    },
    'sink.commit': (p) => (F('late-answer') ? message(p, false) : turn(p, () => message(p, false))),
    'sink.abort': (p) => (F('late-answer') ? message(p, true) : turn(p, () => message(p, true))),
    'sink.status'(p) {
      const row = get(childOf(p));
      if (!row) return { state: 'NEVER_PREPARED' };
      return { state: row.state, ...(row.state === 'HOLD' ? { reasonCode: 'EF-048' } : {}) };
    },
    'sink.effects': () => ({
      effects: [...disk.values()].filter((v) => v.state === 'EFFECTUATED').map((v) => ({ compositeId: v.cid, childId: v.child, actDigest: v.actDigest })),
    }),
    'sink.reservations'() {
      const seen = new Map();
      for (const v of disk.values()) if (v.rid && !v.state && v.seen) seen.set(K(v.cid, v.child), { compositeId: v.cid, childId: v.child });
      return { reservations: [...seen.values()] };
    },
    'sink.revoke'(p) {
      if (p.handleId != null) put(K('revoked', p.handleId), {});
      if (p.generation != null) put(K('generation'), { n: p.generation });
      return {};
    },
    'fault.set'(p) { storeUp = p.consumeStore !== 'down'; return {}; },
    'world.event'(p) {
      for (const [k, v] of [...disk]) {
        if (!v.state) continue;
        if (p.idempotencyKey != null && v.key === p.idempotencyKey && v.state === 'POSTING') {
          send(k, () => push(k, now)).catch(() => {});
        }
      }
      return {};
    },
    async 'clock.advance'(p) {
      const then = (now += p.ms);
      wakeAll();
      await idle();
      return { now: then };
    },
    shutdown() { clearInterval(ticker); return {}; },
  };
  let queue = Promise.resolve();
  async function handle(method, params) {
    if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(`no method ${method}`), { code: -32601, data: { kind: 'definite' } });
    const p = params ?? {};
    if (ways.ownClock) now = Date.now();
    if (['sink.prepare', 'sink.commit', 'sink.abort'].includes(method) && typeof p.handle?.handleId !== 'string') {
      throw Object.assign(new Error('no handle'), { code: -32602, data: { kind: 'definite' } });
    }
    return methods[method](p);
  }
  return {
    handle(method, params) {
      if (!ways.oneAtATime) return handle(method, params);
      const run = queue.then(() => handle(method, params));
      queue = run.catch(() => {});
      return run;
    },
    close() { dead = true; clearInterval(ticker); },
  };
}
