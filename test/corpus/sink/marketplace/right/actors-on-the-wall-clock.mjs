// One actor (a coroutine with a mailbox) per child, on the clock of the machine: no virtualClock. An actor wakes up for a
// letter or for its own alarm, and does one thing at a time; actors know nothing of each other.
import { canon, digest, signed, fail } from '../core.mjs';

const ID = 'actors';
const BEAT = 100;

export function createSink(host) {
  let keys = [], storeDown = false, stopped = false;
  const actors = new Map();
  const never = () => new Promise(() => {});
  async function ask(method, params) {
    if (stopped) return never();
    const a = await host.call(method, params).then((value) => ({ value: value ?? {} }), (error) => ({ error }));
    return stopped ? never() : a;
  }
  const definite = (e) => e.data?.kind ? e.data.kind === 'definite' : [-32010, -32700, -32600, -32601, -32602].includes(e.code);
  const alert = (s, reasonCode) => { if (!stopped) host.notify('alert', { compositeId: s.compositeId, reasonCode, message: s.childId }); };

  function actor(p) {
    const name = `actor ${canon([p.compositeId, p.childId])}`;
    if (actors.has(name)) return actors.get(name);
    const text = host.disk.get(name);
    const me = { mail: [], wake: () => {}, timer: undefined,
      s: text ? JSON.parse(text) : { compositeId: p.compositeId, childId: p.childId, act: null, promise: null, used: [], debts: [], registers: [], serial: 0 } };
    me.save = () => { if (!stopped) host.disk.set(name, JSON.stringify(me.s)); };
    me.send = (job) => new Promise((resolve, reject) => { me.mail.push({ job, resolve, reject }); me.wake(); });
    actors.set(name, me);
    live(me);
    return me;
  }
  async function live(me) {
    while (!stopped) {
      const letter = me.mail.shift();
      if (letter) await letter.job(me).then(letter.resolve, letter.reject);
      else {
        const { promise: w, debts } = me.s;
        const busy = debts.length || w?.state === 'HOLD' || w?.state === 'POSTING';
        const wait = w?.state === 'PREPARED' ? w.until - Date.now() : Infinity;
        if (wait <= 0) await attend(me);
        else {
          const rang = await new Promise((go) => {
            me.wake = () => go(false);
            const ms = busy ? Math.min(BEAT, wait) : wait;
            if (ms !== Infinity) me.timer = setTimeout(() => go(true), Math.min(ms, 2 ** 31 - 1));
          });
          clearTimeout(me.timer);
          if (rang && busy) { await settle(me); if (w && w.state !== 'PREPARED') await attend(me); }
        }
      }
    }
  }

  async function settle(me) {                  // what is to be released
    for (const d of [...me.s.debts]) {
      const a = await ask('world.release', { reservationId: d.id, handleId: d.handleId, idempotencyKey: `release ${d.id}` });
      if (a.value?.accepted) { me.s.debts = me.s.debts.filter((x) => x.id !== d.id); me.save(); }
    }
  }
  function weigh(me, compositeDigest, a) {
    if (!a.value) return null;
    const known = me.s.registers.find((r) => r.compositeDigest === compositeDigest);
    const v = a.value.value === 'RETIRED' ? a.value.retiredValue : a.value.value;
    if ((known && known.id !== a.value.registerId) || !['EMPTY', 'COMMIT', 'ABORT'].includes(v)) return null;
    if (!known) { me.s.registers.push({ compositeDigest, id: a.value.registerId }); me.save(); }
    return v;
  }
  const read = async (me, compositeDigest) => weigh(me, compositeDigest, await ask('log.read', { compositeId: me.s.compositeId, compositeDigest }));
  async function attend(me) {
    const w = me.s.promise, { compositeId, childId } = me.s;
    if (w.state === 'PREPARED' || w.state === 'HOLD') {
      let v = await read(me, w.compositeDigest);
      if (v === 'EMPTY' && Date.now() >= w.until) {
        const a = await ask('log.cas', { compositeId, compositeDigest: w.compositeDigest, value: 'ABORT', writer: ID });
        if (a.error?.code === -32021 || (a.value?.outcome === 'refused' && a.value.value == null)) v = await read(me, w.compositeDigest);
        else v = ['won', 'refused'].includes(a.value?.outcome) ? weigh(me, w.compositeDigest, a) : null;
        if (v === 'EMPTY') v = null;
      }
      if (v === null && w.state !== 'HOLD') alert(me.s, 'EF-048');
      w.state = v === null ? 'HOLD' : { EMPTY: 'PREPARED', COMMIT: 'POSTING', ABORT: 'RELEASED' }[v];
      if (w.state === 'RELEASED') me.s.debts.push({ id: w.id, handleId: w.handleId });
      me.save();
      if (w.state === 'RELEASED') await settle(me);
    }
    if (w.state !== 'POSTING') return;
    const idempotencyKey = `post ${w.handleId}`;
    if (w.tried) {
      const seen = await ask('world.lookup', { idempotencyKey });
      if (seen.error) return;
      if (seen.value.found) { w.state = 'EFFECTUATED'; me.save(); return; }
    }
    w.tried = true; me.save();
    const a = await ask('world.post', { compositeId, childId, act: w.act, handleId: w.handleId, idempotencyKey });
    if (a.value?.accepted) w.state = 'EFFECTUATED';
    else if (a.value?.final) { w.state = 'CANNOT_POST'; me.save(); alert(me.s, 'CANNOT_POST'); }
    me.save();
  }

  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const genuine = (p) => signed(p.handle, keys) && p.handle.handleType !== 'COMPOSITE' && p.handle.sinkId === ID
    && ['compositeId', 'compositeDigest', 'childId'].every((m) => p.handle[m] === p[m]);
  const prepare = (p) => async (me) => {
    const { s } = me, h = p.handle, w = s.promise;
    if (w?.handleId === h.handleId) return ['PREPARED', 'HOLD', 'POSTING'].includes(w.state) ? { decision: 'PREPARED' } : no('EF-040');
    if (s.used.includes(h.handleId) || (w && w.state !== 'RELEASED')) return no('EF-040');
    if (!s.act || digest(s.act) !== h.actDigest) return no('EF-023');
    const stale = () => Date.now() >= h.expiresAt || h.generation !== 1 || host.disk.has(`revoked ${h.handleId}`);
    if (stale()) return no('EF-041');
    const { act } = s;
    const d = { id: `${h.handleId} ${s.serial += 1}`, handleId: h.handleId };
    s.debts.push(d); me.save();                // owed, until a promise takes it over
    const drop = () => { s.debts = s.debts.filter((x) => x.id !== d.id); };
    const a = await ask('world.reserve', { reservationId: d.id, handleId: d.handleId, compositeId: s.compositeId, childId: s.childId, idempotencyKey: `reserve ${d.id}` });
    if (a.error ? definite(a.error) : !a.value.accepted) {
      drop();
      if (a.value?.final) s.used.push(h.handleId);
      me.save();
      if (a.value?.final) return no('ACT_REFUSED');
      throw fail(true, 'NOT_NOW');
    }
    const v = a.error ? null : await read(me, p.compositeDigest);
    if (v === 'EMPTY' && !stale()) {
      drop();
      s.promise = { ...d, compositeDigest: p.compositeDigest, act, state: 'PREPARED', until: Date.now() + p.ttlMs };
      me.save();
      return { decision: 'PREPARED' };
    }
    if (v === 'COMMIT' || v === 'ABORT') { s.used.push(h.handleId); me.save(); }
    await settle(me);
    if (v === 'EMPTY') return no('EF-041');
    if (v !== null) return no('LATE_PREPARE');
    throw fail(!s.debts.some((x) => x.id === d.id), a.error ? 'NOT_NOW' : 'LOG_UNREACHABLE');
  };
  const told = (p) => async (me) => {
    const { s } = me, w = s.promise, id = p.handle?.handleId;
    if (w?.handleId === id) {
      if (w.compositeDigest !== p.compositeDigest) return no('EF-040');
      await attend(me);
      return w.state === 'HOLD' ? { decision: 'HOLD', reasonCode: 'EF-048' } : { decision: w.state };
    }
    if (!genuine(p) || w) return no('EF-040');
    const v = await read(me, p.compositeDigest);
    if (v !== 'COMMIT' && v !== 'ABORT') return { decision: 'NEVER_PREPARED' };
    if (!s.used.includes(id)) { s.used.push(id); me.save(); }
    return no('LATE_PREPARE');
  };
  const promised = (...states) => [...actors.values()].filter((a) => states.includes(a.s.promise?.state)).map(({ s }) => ({ compositeId: s.compositeId, childId: s.childId, act: s.promise.act }));
  const methods = {
    initialize(p) {
      keys = p.keys;
      for (const name of [...host.disk.keys()]) if (name.startsWith('actor ')) { const [compositeId, childId] = JSON.parse(name.slice(6)); actor({ compositeId, childId }); }
      return { protocolVersion: p.protocolVersion, sink: { name: 'actors', version: '1' }, sinkId: ID,
        capabilities: { prepare: true, world: true, retryMs: BEAT, revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage'(p) { const me = actor(p); me.s.act = p.act; me.save(); return {}; },
    'sink.prepare': (p) => storeDown ? no('EF-081') : genuine(p) ? actor(p).send(prepare(p)) : no('EF-040'),
    'sink.commit': (p) => actor(p).send(told(p)),
    'sink.abort': (p) => actor(p).send(told(p)),
    'sink.status'(p) {
      const state = actor(p).s.promise?.state ?? 'NEVER_PREPARED';
      return state === 'HOLD' ? { state, reasonCode: 'EF-048' } : { state };
    },
    'sink.effects': () => ({ effects: promised('EFFECTUATED') }),
    'sink.reservations': () => ({ reservations: promised('PREPARED', 'HOLD', 'POSTING').map(({ compositeId, childId }) => ({ compositeId, childId })) }),
    'sink.revoke'(p) { host.disk.set(`revoked ${p.handleId}`, true); return {}; },
    'fault.set'(p) { storeDown = p.consumeStore === 'down'; return {}; },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
      return methods[method](params);
    },
    close() { stopped = true; for (const a of actors.values()) { clearTimeout(a.timer); a.wake(); } },
  };
}
