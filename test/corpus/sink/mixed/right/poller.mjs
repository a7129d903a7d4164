// From scratch: a front desk that only reads and writes a table, and a worker that goes through the table every five
// seconds, as a cron job over SQL would. commit and abort change nothing: the worker finds the decision by itself.
import { createHash, createHmac, randomUUID } from 'node:crypto';

const NAME = 'Poller #1 (cron, 5 s)';
const ROUND = 5000;
// RFC 8785 by hand, because an object would put keys that look like numbers first.
const text = (v) => {
  if (v === null || typeof v !== 'object') return JSON.stringify(v);
  if (Array.isArray(v)) return `[${v.map(text).join(',')}]`;
  return `{${Object.keys(v).sort((a, b) => (a < b ? -1 : 1)).map((k) => `${JSON.stringify(k)}:${text(v[k])}`).join(',')}}`;
};
const sha = (v) => `sha256:${createHash('sha256').update(text(v)).digest('hex')}`;

export async function createSink(host) {
  const table = host.disk; // id of a row -> row; a change is a new row
  const waiting = new Map(); // who waits for the worker to be done with a row
  const busy = new Map();
  let clock = 0, trust = [], closed = false;

  const update = (id, change) => { if (!closed) table.set(id, { ...table.get(id), ...change }); return table.get(id); };
  const childId = (p) => `child ${JSON.stringify([p.compositeId, p.childId])}`;
  async function rpc(method, params) {
    let answer;
    if (closed) await new Promise(() => {});
    try {
      answer = { ...(await host.call(method, params)), sure: true };
    } catch (e) {
      const kind = e.data?.kind ?? ([-32010, -32602, -32601, -32600, -32700].includes(e.code) ? 'definite' : 'indefinite');
      answer = { down: true, sure: kind === 'definite', tooLate: e.code === -32021 };
    }
    if (closed) await new Promise(() => {});
    return answer;
  }

  // ---- the worker
  function decisionIn(a, c, d) {
    if (a.down) return 'none';
    const v = a.value === 'RETIRED' ? `${a.retiredValue}!` : `${a.value}`;
    const said = { EMPTY: 'EMPTY', COMMIT: 'COMMIT', ABORT: 'ABORT', 'COMMIT!': 'COMMIT', 'ABORT!': 'ABORT' }[v];
    if (!said) return 'none';
    const id = `register ${JSON.stringify([c, d])}`;
    const register = table.get(id) ?? update(id, { is: a.registerId });
    return register.is === a.registerId ? said : 'none';
  }
  const look = async (c, d) => decisionIn(await rpc('log.read', { compositeId: c, compositeDigest: d }), c, d);

  const work = {
    async WANTED(id, row, t) {
      const reservation = `reservation ${row.r}`;
      const a = await rpc('world.reserve', { reservationId: row.r, handleId: row.h, compositeId: row.c, childId: row.i, idempotencyKey: row.r });
      const gone = a.accepted === false || (a.down && a.sure);
      if (gone) {
        update(reservation, { s: 'ENDED', due: Infinity });
        if (a.final === true) update(`handle ${row.h}`, { usedUp: true });
        return update(id, { s: 'NONE', due: Infinity, answer: a.final === true ? 'ACT_REFUSED' : 'definite' });
      }
      const v = a.accepted === true ? await look(row.c, row.d) : 'none';
      if (v === 'EMPTY') {
        update(reservation, { s: 'USED', due: Infinity });
        return update(id, { s: 'PREPARED', end: clock + row.ttl, due: Math.min(clock + ROUND, clock + row.ttl), answer: 'PREPARED' });
      }
      if (v !== 'none') update(`handle ${row.h}`, { usedUp: true });
      update(reservation, { s: 'OWED', due: t });
      return update(id, { s: 'NONE', due: Infinity, answer: v === 'none' ? 'indefinite' : 'LATE_PREPARE' });
    },
    async PREPARED(id, row, t) {
      const expired = t >= row.end;
      let v = await look(row.c, row.d);
      if (expired && v === 'EMPTY') {
        const a = await rpc('log.cas', { compositeId: row.c, compositeDigest: row.d, value: 'ABORT', writer: NAME });
        if (a.tooLate || (a.outcome === 'refused' && a.value == null)) v = await look(row.c, row.d);
        else v = a.outcome === 'won' || a.outcome === 'refused' ? decisionIn(a, row.c, row.d) : 'none';
        if (v === 'EMPTY') v = 'none';
      }
      if (v === 'COMMIT') return update(id, { s: 'POSTING', due: t, tries: 0 });
      if (v === 'ABORT') {
        update(`reservation ${row.r}`, { s: 'OWED', due: t });
        return update(id, { s: 'RELEASED', due: Infinity });
      }
      if (v === 'none' && expired) {
        host.notify('alert', { compositeId: row.c, reasonCode: 'EF-048', message: `since ${row.end} no decision for ${row.i}` });
        return update(id, { s: 'HOLD', due: t + ROUND });
      }
      return update(id, { due: Math.min(t + ROUND, row.end) });
    },
    HOLD: (id, row, t) => work.PREPARED(id, row, t),
    async POSTING(id, row, t) {
      const key = `${row.h}/effect`;
      let known = { found: false };
      if (row.tries > 0) known = await rpc('world.lookup', { idempotencyKey: key });
      const again = t + Math.min(ROUND * 2 ** row.tries, 20 * 60_000);
      update(id, { tries: row.tries + 1 });
      if (known.found === true) return update(id, { s: 'EFFECTUATED', due: Infinity });
      if (known.found !== false) return update(id, { due: again });
      const a = await rpc('world.post', { compositeId: row.c, childId: row.i, act: JSON.parse(row.act), handleId: row.h, idempotencyKey: key });
      if (a.accepted === true) return update(id, { s: 'EFFECTUATED', due: Infinity });
      if (a.accepted === false && a.final === true) return update(id, { s: 'CANNOT_POST', due: clock, told: false });
      return update(id, { due: again });
    },
    async CANNOT_POST(id, row) {
      host.notify('alert', { compositeId: row.c, reasonCode: 'CANNOT_POST', message: `${row.i}: call the provider` });
      return update(id, { due: Infinity });
    },
    async OWED(id, row, t) {
      const a = await rpc('world.release', { reservationId: row.r, handleId: row.h, idempotencyKey: `${row.r}-` });
      return update(id, a.accepted === true ? { s: 'ENDED', due: Infinity } : { due: t + 4 * ROUND });
    },
  };
  /** Goes through one row until nothing of it is due. Rows never wait for each other. */
  function go(id) {
    if (busy.has(id)) return busy.get(id);
    const run = (async () => {
      for (let row; !closed && (row = table.get(id)).due <= clock; ) {
        const after = await work[row.s](id, row, row.due);
        if (row.s === 'WANTED') waiting.get(id)?.(after.answer);
        if (row.r && id.startsWith('child')) go(`reservation ${row.r}`);
      }
    })().finally(() => {
      busy.delete(id);
      if (!closed && table.get(id).due <= clock) go(id);
    });
    busy.set(id, run);
    return run;
  }
  async function round() {
    do {
      for (const [id, row] of [...table]) if (row.due <= clock) go(id);
      await Promise.all(busy.values());
    } while (!closed && (busy.size || [...table.values()].some((row) => row.due <= clock)));
  }

  // ---- the front desk
  const rejected = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const thrown = (kind) => Object.assign(new Error('not now'), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode: 'NOT_NOW' } });
  const forged = (h) => {
    const { signature, ...signed } = h;
    const key = trust.find((k) => k.kid === signature?.kid && k.use === 'ped');
    if (!key || key.alg !== 'HS256' || signature.alg !== 'HS256' || h.handleType === 'COMPOSITE') return true;
    return createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text(signed)).digest('base64url') !== signature.value;
  };
  const elsewhere = (p) => ['compositeId', 'compositeDigest', 'childId'].some((m) => p.handle[m] !== p[m]);
  const state = (row) => (!row || ['WANTED', 'NONE'].includes(row.s) ? 'NEVER_PREPARED' : row.s);

  const desk = {
    async initialize(p) {
      clock = p.now;
      trust = p.keys;
      for (const [id, row] of [...table]) {
        if (row.s === 'WANTED') { // cut off: nobody was promised anything
          update(id, { s: 'NONE', due: Infinity });
          update(`reservation ${row.r}`, { s: 'OWED', due: clock });
        } else if (['POSTING', 'HOLD', 'OWED', 'CANNOT_POST'].includes(row.s)) update(id, { due: clock });
      }
      setImmediate(() => closed || round());
      return {
        protocolVersion: '0.1', sink: { name: 'poller', version: '5' }, sinkId: NAME,
        capabilities: { prepare: true, virtualClock: true, world: true, retryMs: ROUND, ttl: { minMs: ROUND, maxMs: 3_600_000 } },
      };
    },
    async 'sink.stage'(p) {
      update(`act ${JSON.stringify([p.compositeId, p.childId])}`, { json: JSON.stringify(p.act) });
      return {};
    },
    async 'sink.prepare'(p) {
      const h = p.handle, id = childId(p);
      if (forged(h) || elsewhere(p) || h.sinkId !== NAME) return rejected('EF-040');
      while (table.get(id)?.s === 'WANTED') await go(id);
      const row = table.get(id);
      if (row?.h === h.handleId && ['PREPARED', 'HOLD', 'POSTING'].includes(row.s)) return { decision: 'PREPARED' };
      const act = table.get(`act ${JSON.stringify([p.compositeId, p.childId])}`)?.json;
      if (act === undefined || sha(JSON.parse(act)) !== h.actDigest) return rejected('EF-023');
      if (clock >= h.expiresAt || h.generation !== 1) return rejected('EF-041');
      if (table.get(`handle ${h.handleId}`)?.usedUp || (row && row.s !== 'NONE' && (row.s !== 'RELEASED' || row.h === h.handleId))) return rejected('EF-040');
      if (row?.s === 'RELEASED') { // the log of this child holds ABORT for ever
        update(`handle ${h.handleId}`, { usedUp: true });
        return rejected('LATE_PREPARE');
      }
      const r = randomUUID();
      update(`reservation ${r}`, { s: 'ASKED', r, h: h.handleId, due: Infinity });
      update(id, { s: 'WANTED', c: p.compositeId, d: p.compositeDigest, i: p.childId, h: h.handleId, act, r, ttl: p.ttlMs, due: clock });
      const answer = await new Promise((resolve) => { waiting.set(id, resolve); go(id); });
      if (answer === 'PREPARED') return { decision: 'PREPARED' };
      if (answer === 'definite' || answer === 'indefinite') throw thrown(answer);
      return rejected(answer);
    },
    async 'sink.commit'(p) {
      const row = table.get(childId(p)), h = p.handle;
      if (state(row) !== 'NEVER_PREPARED') {
        if (row.h !== h.handleId || row.d !== p.compositeDigest) return rejected('EF-040');
        return { decision: row.s, ...(row.s === 'HOLD' ? { reasonCode: 'EF-048' } : {}) };
      }
      if (forged(h) || elsewhere(p)) return rejected('EF-040');
      while (table.get(childId(p))?.s === 'WANTED') await go(childId(p));
      if (state(table.get(childId(p))) !== 'NEVER_PREPARED') return desk['sink.commit'](p);
      const v = await look(p.compositeId, p.compositeDigest);
      if (v === 'EMPTY' || v === 'none') return { decision: 'NEVER_PREPARED' };
      update(`handle ${h.handleId}`, { usedUp: true });
      return rejected('LATE_PREPARE');
    },
    'sink.abort': (p) => desk['sink.commit'](p),
    async 'sink.status'(p) {
      const s = state(table.get(childId(p)));
      return { state: s, ...(s === 'HOLD' ? { reasonCode: 'EF-048' } : {}) };
    },
    async 'clock.advance'(p) {
      const then = (clock += p.ms);
      await round();
      return { now: then };
    },
    async shutdown() { return {}; },
  };
  return {
    handle(method, params) {
      if (!Object.hasOwn(desk, method)) return Promise.reject(Object.assign(new Error(method), { code: -32601 }));
      return desk[method](params);
    },
    close() { closed = true; },
  };
}
