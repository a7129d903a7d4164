// From scratch: one file per child, one mailbox per child, timers that follow from the file.
// It reads the log before it reserves and again after, and sink.status is a reason to ask the log as well.
import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const sinkId = 'urn:sink:files';
const sha = (t) => createHash('sha256').update(t).digest('hex');
function json(v) {
  if (v === null || typeof v !== 'object') return JSON.stringify(v);
  const parts = Array.isArray(v) ? v.map(json) : Object.keys(v).sort().map((k) => JSON.stringify(k) + ':' + json(v[k]));
  return Array.isArray(v) ? `[${parts}]` : `{${parts}}`;
}
class Refusal extends Error {
  constructor(reasonCode) { super(reasonCode); this.answer = { decision: 'REJECTED', reasonCode }; }
}
const error = (kind, reasonCode) => Object.assign(new Error(reasonCode), { code: -32010, data: { kind, reasonCode } });

class Sink {
  constructor(host) {
    this.host = host;
    this.time = 0;
    this.boxes = new Map();
    this.common = { registers: [], revoked: [], generation: 1 };
    for (const f of readdirSync(host.dataDir)) {
      if (f === 'common.json') this.common = JSON.parse(readFileSync(join(host.dataDir, f), 'utf8'));
      else if (f.endsWith('.child')) {
        const doc = JSON.parse(readFileSync(join(host.dataDir, f), 'utf8'));
        // a reservation without a promise was cut off by the crash
        if (doc.trying) { doc.bin.push(doc.trying); doc.trying = null; }
        doc.wake = doc.bin.length || ['HOLD', 'POSTING'].includes(doc.promise?.state) ? 0 : doc.promise?.state === 'PREPARED' ? doc.promise.until : null;
        this.boxes.set(json([doc.compositeId, doc.childId]), { file: f, doc, tail: Promise.resolve() });
      }
    }
  }
  write(file, value) {
    if (this.dead) return;
    const path = join(this.host.dataDir, file);
    writeFileSync(`${path}.new`, JSON.stringify(value));
    renameSync(`${path}.new`, path);
  }
  keep(box) {
    const text = JSON.stringify({ ...box.doc, wake: undefined }); // the moment to wake follows from the rest
    if (text !== box.text) this.write(box.file, { ...box.doc, wake: undefined });
    box.text = text;
  }
  box({ compositeId, childId }) {
    const key = json([compositeId, childId]);
    if (!this.boxes.has(key))
      this.boxes.set(key, { file: `${sha(key)}.child`, tail: Promise.resolve(),
        doc: { compositeId, childId, act: null, used: [], promise: null, trying: null, bin: [], wake: null, serial: 0 } });
    return this.boxes.get(key);
  }
  post(box, letter) {
    const mine = box.tail.then(letter);
    box.tail = mine.then(() => {}, () => {});
    return mine;
  }
  call(method, params) {
    return new Promise((yes, no) => {
      if (this.dead) return;
      this.host.call(method, params).then((r) => { if (!this.dead) yes(r ?? {}); }, (e) => { if (!this.dead) no(e); });
    });
  }

  // the log: 'COMMIT', 'ABORT', 'EMPTY', or undefined for no answer
  known(id, r) {
    const entry = this.common.registers.find((x) => x[0] === id.compositeId && x[1] === id.compositeDigest);
    if (entry) return entry[2] === r.registerId;
    if (!r.registerId) return false;
    this.common.registers.push([id.compositeId, id.compositeDigest, r.registerId]);
    this.write('common.json', this.common);
    return true;
  }
  meaning(r) {
    if (r.value === 'RETIRED') return ['COMMIT', 'ABORT'].find((v) => v === r.retiredValue);
    return ['COMMIT', 'ABORT', 'EMPTY'].find((v) => v === r.value);
  }
  async read({ compositeId, compositeDigest }) {
    const id = { compositeId, compositeDigest };
    try {
      const r = await this.call('log.read', id);
      const v = this.meaning(r);
      return v && this.known(id, r) ? v : undefined;
    } catch { return undefined; }
  }
  async abort({ compositeId, compositeDigest }) {
    const id = { compositeId, compositeDigest };
    let r;
    try { r = await this.call('log.cas', { ...id, value: 'ABORT', writer: sinkId }); }
    catch (e) { if (e.code !== -32021) return undefined; r = { outcome: 'refused', none: true }; }
    if (!r.none && !this.known(id, r)) return undefined;
    if (r.outcome === 'won') return 'ABORT';
    if (r.outcome !== 'refused') return undefined;
    const v = r.none ? undefined : this.meaning(r);
    const final = v === 'COMMIT' || v === 'ABORT' ? v : await this.read(id);
    return final === 'EMPTY' ? undefined : final;
  }

  // what a child does when it is woken, told or asked
  async consult(box, at, asleep) {
    const { doc } = box;
    const p = doc.promise;
    let v = await this.read(p);
    if (v === 'EMPTY' && at >= p.until && !asleep) v = await this.abort(p);
    if (v === 'COMMIT') { p.state = 'POSTING'; this.keep(box); await this.deliver(box); }
    else if (v === 'ABORT') { p.state = 'RELEASED'; doc.bin.push({ resv: p.resv, handleId: p.handleId, sure: true }); this.keep(box); await this.empty(box); }
    else if (v === 'EMPTY') { p.state = 'PREPARED'; }
    else if (!asleep || p.state === 'HOLD') {
      p.state = 'HOLD';
      this.host.notify('alert', { compositeId: doc.compositeId, reasonCode: 'EF-048', message: `${doc.childId} waits for the log` });
    }
    this.plan(box, at);
  }
  async deliver(box) {
    const { doc } = box;
    const p = doc.promise;
    const idempotencyKey = `files:${p.handleId}`;
    const end = (state) => { p.state = state; this.keep(box); };
    try {
      if (p.sent) {
        const l = await this.call('world.lookup', { idempotencyKey });
        if (l.found) { p.reference = l.providerReference; return end('EFFECTUATED'); }
      }
      p.sent = true;
      this.keep(box);
      const r = await this.call('world.post', { compositeId: doc.compositeId, childId: doc.childId, act: p.act, handleId: p.handleId, idempotencyKey });
      if (r.accepted) { p.reference = r.providerReference; return end('EFFECTUATED'); }
      if (r.final) {
        this.host.notify('alert', { compositeId: doc.compositeId, reasonCode: 'CANNOT_POST', message: `${doc.childId} was refused for good` });
        doc.bin.push({ resv: p.resv, handleId: p.handleId, sure: true });
        end('CANNOT_POST');
        await this.empty(box);
      }
    } catch { /* planned again */ }
    return undefined;
  }
  async empty(box) {
    for (const b of [...box.doc.bin])
      try {
        const r = await this.call('world.release', { reservationId: b.resv, handleId: b.handleId, idempotencyKey: `free:${b.resv}` });
        if (r.accepted) { box.doc.bin = box.doc.bin.filter((x) => x !== b); this.keep(box); }
      } catch { /* planned again */ }
  }
  plan(box, at) {
    const { doc } = box;
    const p = doc.promise;
    const times = [];
    if (p?.state === 'PREPARED') times.push(p.until);
    if (p?.state === 'HOLD') times.push(at < p.until ? Math.min(p.until, at + 5000) : at + 5000);
    if (p?.state === 'POSTING' || doc.bin.length) times.push(at + 45000);
    doc.wake = times.length ? Math.min(...times) : null;
    this.keep(box);
  }
  async wake(box, at) {
    const { doc } = box;
    const p = doc.promise;
    if (p?.state === 'POSTING') await this.deliver(box);
    else if (p?.state === 'HOLD' || (p?.state === 'PREPARED' && at >= p.until)) await this.consult(box, at);
    await this.empty(box);
    this.plan(box, at);
  }
  async run(box) {
    while (!this.dead && box.doc.wake !== null && box.doc.wake <= this.time)
      await this.post(box, async () => {
        if (box.doc.wake !== null && box.doc.wake <= this.time) await this.wake(box, box.doc.wake || this.started);
      });
    await box.tail;
  }

  // handles
  verify(h, p) {
    const { signature: s, ...signed } = h ?? {};
    const key = this.keys.find((k) => k.use === 'ped' && k.alg === 'HS256' && k.kid === s?.kid && s.alg === 'HS256');
    if (!key) throw new Refusal('EF-040');
    const want = Buffer.from(createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(json(signed)).digest('base64url'));
    const got = Buffer.from(String(s.value));
    if (want.length !== got.length || !timingSafeEqual(want, got)) throw new Refusal('EF-040');
    if (h.handleType === 'COMPOSITE' || h.sinkId !== sinkId || !this.about(h, p)) throw new Refusal('EF-040');
  }
  about(h, p) { return ['compositeId', 'compositeDigest', 'childId'].every((k) => h?.[k] === p[k]); }
  stale(h) { return this.time >= h.expiresAt || this.common.revoked.includes(h.handleId) || h.generation !== this.common.generation; }
  say(doc, decision) {
    const p = doc.promise;
    return { decision, ...(decision === 'HOLD' && { reasonCode: 'EF-048' }),
      receipt: { sinkId, compositeId: doc.compositeId, compositeDigest: p.compositeDigest, childId: doc.childId, handleId: p.handleId, actDigest: p.actDigest,
        decision, at: this.time, ...(decision === 'EFFECTUATED' && p.reference && { effectId: p.reference }) } };
  }

  async prepare(box, c) {
    const { doc } = box;
    const h = c.handle;
    if (this.down) throw new Refusal('EF-081');
    this.verify(h, c);
    if (doc.promise) {
      if (doc.promise.handleId === h.handleId) {
        if (['PREPARED', 'HOLD', 'POSTING'].includes(doc.promise.state)) return this.say(doc, 'PREPARED');
        throw new Refusal('EF-040');
      }
      if (doc.promise.state !== 'RELEASED') throw new Refusal('EF-040');
    }
    if (doc.used.includes(h.handleId)) throw new Refusal('EF-040');
    if (!doc.act || `sha256:${sha(json(doc.act))}` !== h.actDigest) throw new Refusal('EF-023');
    if (this.stale(h)) throw new Refusal('EF-041');
    const useUp = (code) => { doc.used.push(h.handleId); this.keep(box); return new Refusal(code); };
    const act = doc.act;

    const before = await this.read(c);
    if (!before) throw error('definite', 'LOG_UNREACHABLE');
    if (before !== 'EMPTY') throw useUp('LATE_PREPARE');

    const mine = { resv: `${sha(json([doc.compositeId, doc.childId])).slice(0, 16)}/${++doc.serial}`, handleId: h.handleId };
    doc.trying = mine;
    this.keep(box);
    const giveUp = async () => { doc.trying = null; doc.bin.push(mine); this.keep(box); await this.empty(box); this.plan(box, this.time); return !doc.bin.includes(mine); };
    let r;
    try { r = await this.call('world.reserve', { reservationId: mine.resv, handleId: h.handleId, compositeId: doc.compositeId, childId: doc.childId, idempotencyKey: mine.resv }); }
    catch { throw error((await giveUp()) ? 'definite' : 'indefinite', 'RESERVE_FAILED'); }
    if (!r.accepted) {
      doc.trying = null;
      this.keep(box);
      if (r.final) throw useUp('ACT_REFUSED');
      throw error('definite', 'NOT_NOW');
    }
    mine.sure = true;
    const after = await this.read(c);
    if (after === 'EMPTY' && !this.stale(h)) {
      doc.trying = null;
      doc.promise = { handleId: h.handleId, compositeId: doc.compositeId, compositeDigest: h.compositeDigest, actDigest: h.actDigest, act, resv: mine.resv, until: this.time + c.ttlMs, state: 'PREPARED' };
      this.plan(box, this.time);
      return this.say(doc, 'PREPARED');
    }
    const refusal = after === 'EMPTY' ? new Refusal('EF-041') : after ? useUp('LATE_PREPARE') : undefined;
    const gone = await giveUp();
    throw refusal ?? error(gone ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
  }
  async told(box, c) {
    const { doc } = box;
    const p = doc.promise;
    const id = c.handle?.handleId;
    if (!this.about(c.handle, c)) throw new Refusal('EF-040');
    if (p && p.handleId === id) {
      if (p.compositeDigest !== c.compositeDigest) throw new Refusal('EF-040');
      if (p.state === 'PREPARED' || p.state === 'HOLD') await this.consult(box, this.time, p.state === 'PREPARED');
      return this.say(doc, p.state);
    }
    if (p && p.state !== 'RELEASED') throw new Refusal('EF-040');
    this.verify(c.handle, c);
    const v = await this.read(c);
    if (v === 'COMMIT' || v === 'ABORT') {
      if (!doc.used.includes(id)) { doc.used.push(id); this.keep(box); }
      throw new Refusal('LATE_PREPARE');
    }
    return { decision: 'NEVER_PREPARED' };
  }

  async handle(method, c) {
    const inBox = async (work) => {
      const box = this.box(c);
      try { return await this.post(box, () => work(box)); }
      catch (e) { if (e instanceof Refusal) return e.answer; throw e; }
    };
    switch (method) {
      case 'initialize':
        this.time = this.started = c.now;
        this.keys = c.keys;
        return { protocolVersion: '0.1', sink: { name: 'files', version: '0.9' }, sinkId,
          capabilities: { prepare: true, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'], webhooks: true, retryMs: 5000, ttl: { minMs: 5000, maxMs: 2592000000 } } };
      case 'sink.stage': { const box = this.box(c); box.doc.act = c.act; this.keep(box); return {}; }
      case 'sink.prepare': return inBox((box) => this.prepare(box, c));
      case 'sink.commit':
      case 'sink.abort': return inBox((box) => this.told(box, c));
      case 'sink.status': return inBox(async (box) => {
        const p = box.doc.promise;
        if (!p) return { state: 'NEVER_PREPARED' };
        if (p.state === 'PREPARED') await this.consult(box, this.time, true);
        return { state: p.state, ...(p.state === 'HOLD' && { reasonCode: 'EF-048' }) };
      });
      case 'sink.effects':
        return { effects: [...this.boxes.values()].map((b) => b.doc).filter((d) => d.promise?.state === 'EFFECTUATED')
          .map((d) => ({ compositeId: d.compositeId, childId: d.childId, act: d.promise.act })) };
      case 'sink.reservations':
        return { reservations: [...this.boxes.values()].map((b) => b.doc)
          .filter((d) => ['PREPARED', 'HOLD', 'POSTING'].includes(d.promise?.state) || d.bin.some((b) => b.sure))
          .map((d) => ({ compositeId: d.compositeId, childId: d.childId })) };
      case 'sink.revoke':
        if (c.handleId != null) this.common.revoked.push(c.handleId);
        if (c.generation != null) this.common.generation = c.generation;
        this.write('common.json', this.common);
        return {};
      case 'fault.set': this.down = c.consumeStore === 'down'; return {};
      case 'world.event': return {};
      case 'clock.advance': {
        const now = (this.time += c.ms);
        await Promise.all([...this.boxes.values()].map((b) => this.run(b)));
        return { now };
      }
      case 'shutdown': return {};
      default: throw Object.assign(new Error(`what is ${method}?`), { code: -32601 });
    }
  }
  close() { this.dead = true; }
}
export const createSink = (host) => new Sink(host);
