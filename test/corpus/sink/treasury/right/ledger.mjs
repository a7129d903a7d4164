// From scratch: it reserves in a ledger of its own, never calls world.reserve, and serves one call at a time. Its whole state
// is one JSON text, so that a promise and its reservation are one write.
import { digestOf, signed, fail } from '../wire.mjs';

const ME = 'ledger';

export const createSink = (host) => {
  const { disk } = host;
  let closed = false;
  const ever = () => new Promise(() => {}); // a killed process hears nothing any more
  const call = (m, p) => (closed ? ever() : host.call(m, p).then((r) => (closed ? ever() : r), (e) => (closed ? ever() : Promise.reject(e))));
  const notify = (m, p) => host.notify(m, p);
  const s = JSON.parse(disk.get('books') ?? '{"staged":{},"rows":[],"registers":{}}');
  const save = () => { if (!closed) disk.set('books', JSON.stringify(s)); };
  let now = 0;
  let keys = [];
  let turn = Promise.resolve();

  const child = (m) => JSON.stringify([m.compositeId, m.childId]);
  const row = (id) => s.rows.find((r) => r.id === id);
  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const hear = async (method, m, more) => {
    let r;
    try { r = await call(method, { compositeId: m.compositeId, compositeDigest: m.compositeDigest, ...more }); } catch (e) {
      return more && e.code === -32021 ? hear('log.read', m) : null;
    }
    if (more && r.value == null && ['won', 'refused'].includes(r.outcome)) return hear('log.read', m);
    const value = r.value === 'RETIRED' ? r.retiredValue : r.value;
    if (!['EMPTY', 'COMMIT', 'ABORT'].includes(value) || (value === 'EMPTY' && r.value !== 'EMPTY')) return null;
    if (more && !['won', 'refused'].includes(r.outcome)) return null;
    const register = JSON.stringify([m.compositeId, m.compositeDigest]);
    s.registers[register] ??= r.registerId;
    save();
    return s.registers[register] === r.registerId ? value : null;
  };

  const post = async (r) => {
    const idempotencyKey = `ledger:${r.id}`;
    r.again = now + 300_000;
    try {
      const known = r.tried ? await call('world.lookup', { idempotencyKey }) : { found: false };
      if (!known.found) {
        r.tried = true;
        save();
        const a = await call('world.post', { compositeId: r.compositeId, childId: r.childId, act: JSON.parse(r.act), handleId: r.id, idempotencyKey });
        if (a.accepted !== true) {
          if (a.final === true) {
            r.state = 'CANNOT_POST';
            notify('alert', { compositeId: r.compositeId, reasonCode: 'CANNOT_POST', message: 'the provider refuses for good' });
          }
          return;
        }
      }
      r.state = 'EFFECTUATED';
    } catch { /* again in five minutes */ } finally { save(); }
  };
  const settle = async (r) => {
    if (r.state === 'PREPARED' || r.state === 'HOLD') {
      const began = now;
      let value = await hear('log.read', r);
      if (value === 'EMPTY' && now >= r.until) {
        value = await hear('log.cas', r, { value: 'ABORT', writer: ME });
        if (value === 'EMPTY') value = null;
      }
      if (value === null) {
        if (r.state !== 'HOLD') notify('alert', { compositeId: r.compositeId, reasonCode: 'EF-048', message: 'no answer from the log' });
        r.state = 'HOLD';
        r.again = began < r.until ? Math.min(r.until, began + r.ttlMs) : began + r.ttlMs;
      } else r.state = { EMPTY: 'PREPARED', ABORT: 'RELEASED', COMMIT: 'POSTING' }[value];
      save();
    }
    if (r.state === 'POSTING') await post(r);
  };
  const due = (r) => (r.state === 'PREPARED' && r.until <= now) || (['HOLD', 'POSTING'].includes(r.state) && !(r.again > now));

  const genuine = (m) => signed(m.handle, keys) && m.handle.handleType !== 'COMPOSITE' && m.handle.sinkId === ME
    && m.handle.compositeId === m.compositeId && m.handle.compositeDigest === m.compositeDigest && m.handle.childId === m.childId;
  const taken = (m) => s.rows.some((r) => child(r) === child(m) && !['RELEASED', 'REJECTED'].includes(r.state));
  const enter = (m, more) => {
    const r = { id: m.handle.handleId, compositeId: m.compositeId, compositeDigest: m.compositeDigest, childId: m.childId, actDigest: m.handle.actDigest, ...more };
    s.rows.push(r);
    save();
    return r;
  };
  const answer = (r, decision = r.state) => ({
    decision,
    ...(decision === 'HOLD' ? { reasonCode: 'EF-048' } : {}),
    receipt: {
      sinkId: ME, compositeId: r.compositeId, compositeDigest: r.compositeDigest, childId: r.childId, handleId: r.id,
      actDigest: r.actDigest, decision, at: now,
    },
  });
  const told = async (m) => {
    const r = row(m.handle?.handleId);
    if (r && r.state !== 'REJECTED') {
      if (r.compositeDigest !== m.compositeDigest || child(r) !== child(m)) return no('EF-040');
      await settle(r);
      return answer(r);
    }
    if (!genuine(m) || taken(m)) return no('EF-040');
    const value = await hear('log.read', m);
    if (value === null || value === 'EMPTY') return { decision: 'NEVER_PREPARED' };
    if (!r) enter(m, { state: 'REJECTED' });
    return no('LATE_PREPARE');
  };

  const methods = {
    initialize(m) {
      now = m.now;
      keys = m.keys;
      for (const r of s.rows) delete r.again;
      return {
        protocolVersion: '0.1', sink: { name: 'ledger', version: '7' }, sinkId: ME,
        capabilities: { prepare: true, virtualClock: true, world: true, reservesAt: 'sink', concurrency: false },
      };
    },
    'sink.stage'(m) { s.staged[child(m)] = JSON.stringify(m.act); save(); return {}; },
    async 'sink.prepare'(m) {
      if (!genuine(m)) return no('EF-040');
      const r = row(m.handle.handleId);
      if (r) return child(r) === child(m) && ['PREPARED', 'HOLD', 'POSTING'].includes(r.state) ? answer(r, 'PREPARED') : no('EF-040');
      const act = s.staged[child(m)];
      if (act === undefined || digestOf(JSON.parse(act)) !== m.handle.actDigest) return no('EF-023');
      if (m.handle.expiresAt <= now || m.handle.generation !== 1) return no('EF-041');
      if (taken(m)) return no('EF-040');
      const value = await hear('log.read', m);
      if (value === null) throw fail('definite', 'LOG_UNREACHABLE');
      if (value !== 'EMPTY') { enter(m, { state: 'REJECTED' }); return no('LATE_PREPARE'); }
      return answer(enter(m, { state: 'PREPARED', act, ttlMs: m.ttlMs, until: now + m.ttlMs }));
    },
    'sink.commit': told,
    'sink.abort': told,
    'sink.status'(m) {
      const all = s.rows.filter((r) => child(r) === child(m));
      const r = all.findLast((x) => x.state !== 'REJECTED') ?? all.at(-1);
      return { state: r?.state ?? 'NEVER_PREPARED', ...(r?.state === 'HOLD' ? { reasonCode: 'EF-048' } : {}) };
    },
    'sink.effects': () => ({ effects: s.rows.filter((r) => r.state === 'EFFECTUATED').map(({ compositeId, childId, actDigest }) => ({ compositeId, childId, actDigest })) }),
    'sink.reservations': () => ({ reservations: s.rows.filter((r) => ['PREPARED', 'HOLD', 'POSTING'].includes(r.state)).map(({ compositeId, childId }) => ({ compositeId, childId })) }),
    async 'clock.advance'(m) {
      now += m.ms;
      await Promise.all(s.rows.filter(due).map(settle)); // the rows share nothing, so none waits for another
      return { now };
    },
    shutdown: () => ({}),
  };
  return {
    handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
      const mine = turn.then(() => (closed ? new Promise(() => {}) : methods[method](params)));
      turn = mine.catch(() => {});
      return mine;
    },
    close() { closed = true; },
  };
};
