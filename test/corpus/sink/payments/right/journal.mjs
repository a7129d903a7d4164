import { createHash, createHmac } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const SINK = 'journal@berth-3';
const MINUTE = 60_000;

const canon = (value) => {
  if (Array.isArray(value)) return `[${value.map(canon).join()}]`;
  if (!value || typeof value !== 'object') return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((k) => `${JSON.stringify(k)}:${canon(value[k])}`).join()}}`;
};
const error = (kind, reasonCode) =>
  Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
const nothingHappened = (e) => (['definite', 'indefinite'].includes(e.data?.kind)
  ? e.data.kind === 'definite' : [-32010, -32700, -32600, -32601, -32602].includes(e.code));
const two = (a, b) => JSON.stringify([a, b]);

function fold(view, event) {
  const { type, id } = event;
  const promise = view.promises.get(id);
  if (type === 'staged') view.acts.set(two(event.compositeId, event.childId), event.act);
  if (type === 'register') view.registers.set(event.log, event.registerId);
  if (type === 'revoked') view.revoked.add(id);
  if (type === 'generation') view.generation = event.generation;
  if (type === 'spent') view.spent.set(id, two(event.compositeId, event.childId));
  if (type === 'reserving') view.seats.set(event.seat, { ...event, wanted: false });
  if (type === 'freed') view.seats.delete(event.seat);
  if (type === 'promised') {
    view.promises.set(id, { ...event, phase: 'waiting' });
    view.owners.set(two(event.compositeId, event.childId), id);
    view.seats.get(event.seat).wanted = true;
  }
  if (type === 'committed') promise.phase = 'posting';
  if (type === 'posted') promise.sent = true;
  if (type === 'effective') { promise.phase = 'effective'; view.seats.delete(promise.seat); }
  if (type === 'refused') promise.phase = 'refused';
  if (type === 'aborted') { promise.phase = 'aborted'; view.seats.get(promise.seat).wanted = false; }
}

export function createSink(host) {
  const view = {
    acts: new Map(), registers: new Map(), revoked: new Set(), generation: 1, spent: new Map(), seats: new Map(),
    promises: new Map(), owners: new Map(),
  };
  const silent = new Set();
  const running = new Map();
  const alarms = new Map();
  const preparing = new Map();
  const jobs = new Set();
  let file;
  let keys;
  let now;
  let alive = true;
  let number = 0;
  let goal = 0;

  const note = (type, event) => {
    if (!alive) return;
    const entry = { ...event, type };
    appendFileSync(file, `${JSON.stringify(entry)}\n`);
    fold(view, entry);
  };
  const call = async (method, params) => {
    if (!alive) return new Promise(() => {});
    try { return await host.call(method, params); } finally { if (!alive) await new Promise(() => {}); }
  };
  const background = (promise) => {
    const job = promise.catch(() => {}).finally(() => jobs.delete(job));
    jobs.add(job);
  };
  const alarm = (name, at, run) => alarms.set(name, { at, run });

  async function read(c) {
    const log = two(c.compositeId, c.compositeDigest);
    try {
      const answer = await call('log.read', { compositeId: c.compositeId, compositeDigest: c.compositeDigest });
      const value = answer.value === 'RETIRED' ? answer.retiredValue : answer.value;
      if (!['COMMIT', 'ABORT'].includes(value) && answer.value !== 'EMPTY') return null;
      if (!view.registers.has(log)) note('register', { log, registerId: answer.registerId });
      return view.registers.get(log) === answer.registerId ? value : null;
    } catch { return null; }
  }

  async function free(seat) {
    const kept = view.seats.get(seat);
    if (!kept || kept.wanted || kept.busy) return !kept;
    kept.busy = true;
    let gone = false;
    try {
      const answer = await call('world.release', { reservationId: seat, handleId: kept.id, idempotencyKey: `seat ${seat}` });
      gone = answer.accepted === true;
    } catch { gone = false; }
    kept.busy = false;
    if (gone) note('freed', { seat });
    else alarm(`free ${seat}`, now + 7 * MINUTE, () => free(seat));
    return gone;
  }

  async function step(id) {
    const p = view.promises.get(id);
    if (p.phase === 'waiting') {
      let value = await read(p);
      if (value === 'EMPTY' && now >= p.deadline) {
        try {
          const answer = await call('log.cas', {
            compositeId: p.compositeId, compositeDigest: p.compositeDigest, value: 'ABORT', writer: SINK,
          });
          if (answer.registerId !== view.registers.get(two(p.compositeId, p.compositeDigest))) value = null;
          else if (answer.outcome === 'won') value = 'ABORT';
          else if (answer.outcome === 'refused') value = await read(p);
          else value = null;
        } catch (e) { value = e.code === -32021 ? await read(p) : null; }
        if (value === 'EMPTY') value = null;
      }
      if (value === null && now >= p.deadline) {
        silent.add(id);
        host.notify('alert', { compositeId: p.compositeId, reasonCode: 'EF-048', message: `no decision for ${id}` });
        alarm(`go ${id}`, now + 5_000, () => go(id));
        return;
      }
      silent.delete(id);
      if (value === 'COMMIT') note('committed', { id });
      if (value === 'ABORT') { note('aborted', { id }); alarm(`free ${p.seat}`, now, () => free(p.seat)); }
      if (value === null || value === 'EMPTY') alarm(`go ${id}`, p.deadline, () => go(id));
    }
    if (p.phase !== 'posting') return;
    const key = `post ${id}`;
    try {
      const found = p.sent ? await call('world.lookup', { idempotencyKey: key }) : { found: false };
      if (found.found) return note('effective', { id });
      note('posted', { id });
      const answer = await call('world.post', {
        compositeId: p.compositeId, childId: p.childId, act: p.act, handleId: id, idempotencyKey: key,
      });
      if (answer.accepted) return note('effective', { id });
      if (answer.final) {
        note('refused', { id });
        host.notify('alert', { compositeId: p.compositeId, reasonCode: 'CANNOT_POST', message: id });
        return;
      }
    } catch { /* tried again below */ }
    alarm(`go ${id}`, now + 7 * MINUTE, () => go(id));
  }
  function go(id) {
    const current = running.get(id);
    if (current) { current.again = true; return current.job; }
    const entry = { again: false };
    entry.job = (async () => {
      do { entry.again = false; await step(id); } while (entry.again && view.promises.get(id).phase === 'waiting');
    })().finally(() => running.delete(id));
    running.set(id, entry);
    return entry.job;
  }

  const stateOf = (p) => ({
    waiting: silent.has(p.id) ? 'HOLD' : 'PREPARED', posting: 'POSTING', effective: 'EFFECTUATED', aborted: 'RELEASED',
    refused: 'CANNOT_POST',
  })[p.phase];
  const state = (p) => (stateOf(p) === 'HOLD' ? { decision: 'HOLD', reasonCode: 'EF-048' } : { decision: stateOf(p) });
  const rejected = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

  function signed(handle) {
    const { signature, ...body } = handle;
    const key = keys.find((k) => k.kid === signature?.kid && k.use === 'ped' && k.alg === 'HS256');
    return Boolean(key) && signature.alg === 'HS256'
      && createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(body)).digest('base64url') === signature.value;
  }
  const same = (handle, c) => ['compositeId', 'compositeDigest', 'childId'].every((m) => handle[m] === c[m]);

  async function reserve(p, act) {
    const { handleId: id } = p.handle;
    const seat = `${id}/${now}/${++number}/${Math.random()}`;
    const child = two(p.compositeId, p.childId);
    const place = { compositeId: p.compositeId, childId: p.childId };
    note('reserving', { seat, id, ...place });
    let answer;
    try {
      answer = await call('world.reserve', { reservationId: seat, handleId: id, ...place, idempotencyKey: `seat ${seat}` });
    } catch (e) {
      if (nothingHappened(e)) { note('freed', { seat }); throw error('definite', 'NOT_REACHED'); }
      throw error((await free(seat)) ? 'definite' : 'indefinite', 'REPLY_LOST');
    }
    if (!answer.accepted) {
      note('freed', { seat });
      if (!answer.final) throw error('definite', 'LATER');
      note('spent', { id, ...place });
      return rejected('ACT_REFUSED');
    }
    const value = await read(p);
    const owner = view.promises.get(view.owners.get(child));
    let no = null;
    if (value === 'COMMIT' || value === 'ABORT') { note('spent', { id, ...place }); no = 'LATE_PREPARE'; }
    else if (view.revoked.has(id)) no = 'EF-041';
    else if (view.spent.has(id) || (owner && owner.phase !== 'aborted')) no = 'EF-040';
    if (no) { await free(seat); return rejected(no); }
    if (value === null) throw error((await free(seat)) ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
    note('promised', {
      id, seat, ...place, compositeDigest: p.compositeDigest, actDigest: p.handle.actDigest, act, deadline: now + p.ttlMs,
    });
    alarm(`go ${id}`, now + p.ttlMs, () => go(id));
    return { decision: 'PREPARED' };
  }

  async function told(p, abort) {
    const { handleId: id } = p.handle;
    const place = { compositeId: p.compositeId, childId: p.childId };
    const owner = view.owners.get(two(p.compositeId, p.childId));
    if (!signed(p.handle) || !same(p.handle, p) || (owner && owner !== id)) return rejected('EF-040');
    if (!view.promises.has(id)) {
      const value = await read(p);
      if (!view.promises.has(id)) {
        if (value === null) throw error('definite', 'LOG_UNREACHABLE');
        if (value === 'EMPTY') return { decision: 'NEVER_PREPARED' };
        note('spent', { id, ...place });
        return rejected('LATE_PREPARE');
      }
    }
    const promise = view.promises.get(id);
    if (abort && promise.phase === 'waiting') {
      const first = await read(p);
      if (first === 'EMPTY') {
        await call('log.cas', {
          compositeId: p.compositeId, compositeDigest: p.compositeDigest, value: 'ABORT', writer: SINK,
        }).catch(() => {});
      }
    }
    if (promise.phase === 'waiting' || promise.phase === 'posting') await go(id);
    return state(promise);
  }

  const methods = {
    initialize(p) {
      ({ now, keys } = p);
      file = join(host.dataDir ?? p.dataDir, 'events.jsonl');
      if (existsSync(file)) for (const line of readFileSync(file, 'utf8').split('\n')) if (line) fold(view, JSON.parse(line));
      for (const [seat, kept] of view.seats) if (!kept.wanted) alarm(`free ${seat}`, now, () => free(seat));
      for (const [id, { phase, deadline }] of view.promises) {
        if (phase === 'waiting') alarm(`go ${id}`, Math.max(now, deadline), () => go(id));
        if (phase === 'posting') alarm(`go ${id}`, now, () => go(id));
      }
      return {
        protocolVersion: '0.1', sink: { name: 'journal', version: '3' }, sinkId: SINK,
        capabilities: { prepare: true, virtualClock: true, world: true, revocation: true, retryMs: 5_000, ttl: { minMs: 5_000, maxMs: 1e10 } },
      };
    },
    'sink.stage': (p) => { note('staged', { compositeId: p.compositeId, childId: p.childId, act: p.act }); return {}; },
    'sink.prepare'(p) {
      const { handle } = p;
      const { handleId: id } = handle;
      if (!signed(handle) || (handle.handleType ?? null) !== null) return rejected('EF-040');
      if (view.promises.has(id)) {
        const known = view.promises.get(id);
        return same(handle, p) && same(known, p) && ['waiting', 'posting'].includes(known.phase)
          ? { decision: 'PREPARED' } : rejected('EF-040');
      }
      const act = view.acts.get(two(p.compositeId, p.childId));
      if (!act || `sha256:${createHash('sha256').update(canon(act)).digest('hex')}` !== handle.actDigest) return rejected('EF-023');
      if (handle.sinkId !== SINK || !same(handle, p) || view.spent.has(id)) return rejected('EF-040');
      if (now >= handle.expiresAt || view.revoked.has(id) || handle.generation !== view.generation) return rejected('EF-041');
      const owner = view.promises.get(view.owners.get(two(p.compositeId, p.childId)));
      if (owner && owner.phase !== 'aborted') return rejected('EF-040');
      if (!preparing.has(id)) preparing.set(id, reserve(p, act).finally(() => preparing.delete(id)));
      return preparing.get(id);
    },
    'sink.commit': (p) => told(p, false),
    'sink.abort': (p) => told(p, true),
    'sink.status'(p) {
      const promise = view.promises.get(view.owners.get(two(p.compositeId, p.childId)));
      if (!promise) return { state: 'NEVER_PREPARED' };
      const { decision, reasonCode } = state(promise);
      return reasonCode ? { state: decision, reasonCode } : { state: decision };
    },
    'sink.revoke'(p) {
      if (p.handleId) note('revoked', { id: p.handleId });
      if (p.generation) note('generation', { generation: p.generation });
      return {};
    },
    async 'clock.advance'({ ms }) {
      goal = Math.max(goal, now) + ms;
      const until = goal;
      const quiet = async () => {
        let timer;
        const limit = new Promise((done) => { timer = setTimeout(done, 500, false); });
        const all = (async () => { while (jobs.size) await Promise.all(jobs); })();
        await Promise.race([all, limit]);
        clearTimeout(timer);
      };
      for (;;) {
        const next = Math.min(...[...alarms.values()].map(({ at }) => at));
        if (next > until) break;
        now = Math.max(now, next);
        for (const [name, { at, run }] of [...alarms]) {
          if (at <= now) { alarms.delete(name); background(Promise.resolve().then(run)); }
        }
        await quiet();
      }
      now = Math.max(now, until);
      return { now: until };
    },
    shutdown: () => ({}),
  };

  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(error('definite', 'UNKNOWN'), { code: -32601 });
      return methods[method](params);
    },
    close() { alive = false; alarms.clear(); },
  };
}
