// One clerk with one book. Every fact is a new entry, the state is what the entries add up to, and one call is served at a
// time (concurrency: false). Twice a minute the clerk makes a round through everything that is open. Nothing optional:
// no receipts, no reports, no revocation, no events.
import { createHash, createHmac, randomUUID } from 'node:crypto';

const canon = (v) => {
  if (Array.isArray(v)) return `[${v.map(canon).join(',')}]`;
  if (v && typeof v === 'object') return `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canon(v[k])}`).join(',')}}`;
  return JSON.stringify(v);
};
const sinkId = 'one clerk';
const ROUND = 30_000;
const name = (a, b) => JSON.stringify([a, b]);
const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
const fault = (kind, reasonCode) => Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
const nothingHappened = (e) => (e.data?.kind ? e.data.kind === 'definite' : [-32010, -32700, -32600, -32601, -32602].includes(e.code));

export function createSink({ call: ask, notify, disk }) {
  let clock = 0, round = 0, keys = [], closed = false, queue = Promise.resolve();
  const call = (method, params) => (closed ? new Promise(() => {}) : ask(method, params));
  const write = (what, entry) => { if (!closed) disk.set(disk.size, Object.freeze({ what, ...entry })); };

  const sum = () => {
    const book = { staged: new Map(), hands: new Map(), held: new Map(), registers: new Map() };
    for (let n = 0; n < disk.size; n++) {
      const { what, ...e } = disk.get(n);
      const hand = book.hands.get(e.id);
      if (what === 'staged') book.staged.set(name(e.compositeId, e.childId), e.text);
      else if (what === 'register') book.registers.set(name(e.compositeId, e.compositeDigest), e.registerId);
      else if (what === 'reserving') book.held.set(e.reservationId, e.id);
      else if (what === 'freed') book.held.delete(e.reservationId);
      else if (what === 'spent') book.hands.set(e.id, { ...e, state: 'REJECTED' });
      else if (what === 'promised') book.hands.set(e.id, { ...e, state: 'PREPARED' });
      else if (what === 'sent') hand.sent = true;
      else hand.state = what; // HOLD PREPARED POSTING EFFECTUATED RELEASED CANNOT_POST
      if (what === 'EFFECTUATED') book.held.delete(hand.reservationId);
    }
    return book;
  };
  const hand = (id) => sum().hands.get(id);

  const valueOf = (p, r) => {
    const value = r.value === 'RETIRED' ? r.retiredValue : r.value;
    if (!['EMPTY', 'COMMIT', 'ABORT'].includes(value) || (value === 'EMPTY' && r.value === 'RETIRED')) return null;
    const first = sum().registers.get(name(p.compositeId, p.compositeDigest));
    if (first === undefined) write('register', { compositeId: p.compositeId, compositeDigest: p.compositeDigest, registerId: r.registerId });
    return first === undefined || first === r.registerId ? value : null;
  };
  const look = async ({ compositeId, compositeDigest }) => {
    try { return valueOf({ compositeId, compositeDigest }, await call('log.read', { compositeId, compositeDigest })); } catch { return null; }
  };
  const veto = async (x) => {
    const { compositeId, compositeDigest } = x;
    try {
      const r = await call('log.cas', { compositeId, compositeDigest, value: 'ABORT', writer: sinkId });
      if (r.outcome !== 'won' && r.outcome !== 'refused') return null;
      if (r.value !== 'RETIRED' && r.value != null) { const v = valueOf(x, r); return v === 'EMPTY' ? null : v; }
    } catch (e) {
      if (e.code !== -32021) return null;
    }
    const value = await look(x);
    return value === 'EMPTY' ? null : value;
  };

  const free = async (reservationId, id) => {
    try {
      const r = await call('world.release', { reservationId, handleId: id, idempotencyKey: `free ${reservationId}` });
      if (r.accepted) write('freed', { reservationId });
      return r.accepted === true;
    } catch { return false; }
  };
  const post = async (x) => {
    const idempotencyKey = `paid ${x.id}`;
    try {
      if (x.sent && (await call('world.lookup', { idempotencyKey })).found) return write('EFFECTUATED', { id: x.id });
      if (!x.sent) write('sent', { id: x.id });
      const r = await call('world.post', { compositeId: x.compositeId, childId: x.childId, act: JSON.parse(x.text), handleId: x.id, idempotencyKey });
      if (r.accepted) return write('EFFECTUATED', { id: x.id });
      if (r.final) {
        notify('alert', { compositeId: x.compositeId, reasonCode: 'CANNOT_POST', message: x.childId });
        write('CANNOT_POST', { id: x.id });
      }
    } catch { /* next round */ }
  };
  /** Does all that can be done for a handle now. */
  const see = async (id) => {
    let x = hand(id);
    if (x.state === 'PREPARED' || x.state === 'HOLD') {
      let value = await look(x);
      if (value === 'EMPTY' && clock >= x.due) value = await veto(x);
      if (value === null) {
        if (x.state === 'PREPARED') {
          notify('alert', { compositeId: x.compositeId, reasonCode: 'EF-048', message: x.childId });
          write('HOLD', { id });
        }
      } else if (value === 'EMPTY') {
        if (x.state === 'HOLD') write('PREPARED', { id });
      } else write(value === 'COMMIT' ? 'POSTING' : 'RELEASED', { id });
      x = hand(id);
    }
    if (x.state === 'POSTING') await post(x);
    if (['RELEASED', 'CANNOT_POST'].includes(x.state) && sum().held.has(x.reservationId)) await free(x.reservationId, id);
  };
  const goRound = async () => {
    const { hands, held } = sum();
    for (const x of hands.values()) if (x.state === 'HOLD' || x.state === 'POSTING') await see(x.id);
    for (const [reservationId, id] of held) {
      const x = hand(id);
      if (x?.reservationId !== reservationId || !['PREPARED', 'HOLD', 'POSTING', 'EFFECTUATED'].includes(x.state)) await free(reservationId, id);
    }
  };

  const signed = (h) => {
    const { signature, ...rest } = h;
    const key = keys.find((k) => k.kid === signature?.kid && k.use === 'ped');
    return key?.alg === 'HS256' && signature.alg === 'HS256'
      && createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(rest)).digest('base64url') === signature.value;
  };
  const fits = (h, p) => h.sinkId === sinkId && ['compositeId', 'compositeDigest', 'childId'].every((k) => h[k] === p[k]);
  const taken = (p, id) => [...sum().hands.values()].some((x) => x.id !== id && x.compositeId === p.compositeId && x.childId === p.childId
    && !['REJECTED', 'RELEASED'].includes(x.state));

  const prepare = async (p) => {
    const h = p.handle;
    const id = h.handleId;
    if (!signed(h) || h.handleType === 'COMPOSITE') return no('EF-040');
    const known = hand(id);
    if (known) return fits(h, p) && ['PREPARED', 'HOLD', 'POSTING'].includes(known.state) ? { decision: 'PREPARED' } : no('EF-040');
    const text = sum().staged.get(name(p.compositeId, p.childId));
    if (text === undefined || `sha256:${createHash('sha256').update(canon(JSON.parse(text))).digest('hex')}` !== h.actDigest) return no('EF-023');
    if (!fits(h, p)) return no('EF-040');
    if (clock >= h.expiresAt || h.generation !== 1) return no('EF-041');
    if (taken(p, id)) return no('EF-040');

    const { compositeId, compositeDigest, childId } = p;
    const facts = { id, compositeId, compositeDigest, childId };
    const reservationId = randomUUID();
    write('reserving', { reservationId, id });
    let r;
    try {
      r = await call('world.reserve', { reservationId, handleId: id, compositeId, childId, idempotencyKey: reservationId });
    } catch (e) {
      const gone = await free(reservationId, id); // also if nothing happened: it does no harm
      throw fault(gone || nothingHappened(e) ? 'definite' : 'indefinite', 'NOT_NOW');
    }
    if (!r.accepted) {
      write('freed', { reservationId });
      if (!r.final) throw fault('definite', 'NOT_NOW');
      write('spent', facts);
      return no('ACT_REFUSED');
    }
    const value = await look(p);
    if (value === 'EMPTY') {
      write('promised', { ...facts, text, reservationId, due: clock + p.ttlMs });
      return { decision: 'PREPARED' };
    }
    if (value !== null) write('spent', facts);
    const gone = await free(reservationId, id);
    if (value === null) throw fault(gone ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
    return no('LATE_PREPARE');
  };
  const told = async (p) => {
    const id = p.handle.handleId;
    const x = hand(id);
    if (!x || x.state === 'REJECTED') {
      if (!signed(p.handle) || !fits(p.handle, p) || taken(p, id)) return no('EF-040');
      const value = await look(p);
      if (value === null || value === 'EMPTY') return x ? no('ACT_REFUSED') : { decision: 'NEVER_PREPARED' };
      if (!x) write('spent', { id, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId });
      return no('LATE_PREPARE');
    }
    await see(id);
    return say(hand(id).state, 'decision');
  };
  const say = (state, as) => (state === 'HOLD' ? { [as]: state, reasonCode: 'EF-048' } : { [as]: state });

  const methods = {
    initialize(p) {
      ({ now: clock, keys } = p);
      round = clock;
      return { protocolVersion: '0.1', sink: { name: 'one-clerk', version: '1' }, sinkId,
        capabilities: { prepare: true, virtualClock: true, world: true, concurrency: false, retryMs: ROUND, ttl: { minMs: ROUND, maxMs: 86_400_000 } } };
    },
    'sink.stage'(p) { write('staged', { compositeId: p.compositeId, childId: p.childId, text: JSON.stringify(p.act) }); return {}; },
    'sink.prepare': prepare,
    'sink.commit': told,
    'sink.abort': told,
    'sink.status'(p) {
      const all = [...sum().hands.values()].filter((x) => x.compositeId === p.compositeId && x.childId === p.childId);
      return say((all.findLast((x) => x.state !== 'REJECTED') ?? all.at(-1))?.state ?? 'NEVER_PREPARED', 'state');
    },
    async 'clock.advance'({ ms }) {
      const end = clock + ms;
      for (;;) {
        const waiting = [...sum().hands.values()].filter((x) => x.state === 'PREPARED' || (x.state === 'HOLD' && x.due > clock));
        const next = Math.min(round, ...waiting.map((x) => x.due));
        if (next > end) break;
        clock = Math.max(clock, next);
        for (const x of waiting) if (x.due <= clock) await see(x.id);
        if (round <= clock) { await goRound(); round = clock + ROUND; }
      }
      clock = end;
      return { now: clock };
    },
    shutdown: () => ({}),
  };
  return {
    handle(method, params) {
      if (!Object.hasOwn(methods, method)) return Promise.reject(Object.assign(new Error(method), { code: -32601, data: { kind: 'definite' } }));
      const mine = queue.then(() => methods[method](params));
      queue = mine.catch(() => {});
      return mine;
    },
    close() { closed = true; },
  };
}
