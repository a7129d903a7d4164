// From scratch: a mail queue that cannot reserve (prepare: false). Everything happens at commit, once.
import { createHash, createHmac } from 'node:crypto';

const ME = 'mail-out';
const text = (v) => {
  if (typeof v !== 'object' || v === null) return JSON.stringify(v);
  if (Array.isArray(v)) return `[${v.map(text)}]`;
  return `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${text(v[k])}`)}}`;
};

export async function createSink({ call: raw, notify, disk }) {
  let now = 0, keys = [], up = true, alive = true;
  const busy = new Map(); // handleId -> the attempt under way
  const call = async (method, params) => {
    const r = await (alive ? raw(method, params) : new Promise(() => {}));
    return alive ? r : new Promise(() => {});
  };
  const outbox = () => [...disk.keys()].filter((k) => k.startsWith('mail:')).map((k) => disk.get(k));
  const save = (m, more) => { if (alive) disk.set(`mail:${m.handleId}`, { ...m, ...more }); };
  const box = (p) => `draft:${JSON.stringify([p.compositeId, p.childId])}`;
  const reject = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

  const attempt = async (id) => {
    let m = disk.get(`mail:${id}`);
    const idempotencyKey = `mail ${id}`;
    try {
      if (m.tried) {
        const l = await call('world.lookup', { idempotencyKey });
        if (l.found) return save(m, { state: 'EFFECTUATED' });
      }
      save(m, { tried: true });
      m = disk.get(`mail:${id}`);
      const r = await call('world.post', { compositeId: m.compositeId, childId: m.childId, act: m.act, handleId: id, idempotencyKey });
      if (r.accepted) save(m, { state: 'EFFECTUATED' });
      else if (r.final) {
        if (alive) notify('alert', { compositeId: m.compositeId, reasonCode: 'CANNOT_POST', message: 'the mail was refused for good' });
        save(m, { state: 'CANNOT_POST' });
      }
    } catch { /* stays in the outbox */ }
  };
  const send = (id) => {
    if (!alive) return new Promise(() => {});
    if (!busy.has(id)) busy.set(id, attempt(id).finally(() => busy.delete(id)));
    return busy.get(id);
  };
  const flush = () => Promise.all(outbox().filter((m) => m.state === 'POSTING').map((m) => send(m.handleId)));

  const check = (p, h) => {
    if (!up) return 'EF-081';
    const { signature, ...body } = h;
    const key = keys.find((k) => k.use === 'ped' && k.kid === signature?.kid && k.alg === 'HS256' && signature.alg === 'HS256');
    if (!key || createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text(body)).digest('base64url') !== signature.value) return 'EF-040';
    if (h.handleType === 'COMPOSITE' || h.sinkId !== ME) return 'EF-040';
    const act = disk.get(box(p));
    if (!act || `sha256:${createHash('sha256').update(text(act)).digest('hex')}` !== h.actDigest) return 'EF-023';
    if (now >= h.expiresAt || h.generation !== (disk.get('generation') ?? 1) || disk.has(`revoked:${h.handleId}`)) return 'EF-041';
    return outbox().some((m) => m.compositeId === p.compositeId && m.childId === p.childId) ? 'EF-040' : undefined;
  };

  const on = {
    initialize(p) {
      ({ now, keys } = p);
      setImmediate(() => alive && void flush());
      return { protocolVersion: '0.1', sink: { name: 'mail', version: '3' }, sinkId: ME,
        capabilities: { prepare: false, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage': (p) => { disk.set(box(p), structuredClone(p.act)); return {}; },
    'sink.prepare': () => reject('NO_PREPARE'),
    'sink.abort': () => ({ decision: 'NEVER_PREPARED' }),
    async 'sink.commit'(p) {
      const h = p.handle;
      if (!h || ['compositeId', 'compositeDigest', 'childId'].some((k) => h[k] !== p[k])) return reject('EF-040');
      const known = disk.get(`mail:${h.handleId}`);
      if (known && ['compositeId', 'compositeDigest', 'childId'].some((k) => known[k] !== p[k])) return reject('EF-040');
      if (!known) {
        const why = check(p, h);
        if (why) return reject(why);
        save({ handleId: h.handleId, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, act: disk.get(box(p)), actDigest: h.actDigest, state: 'POSTING' });
      }
      if (disk.get(`mail:${h.handleId}`).state === 'POSTING') await send(h.handleId);
      return { decision: disk.get(`mail:${h.handleId}`).state };
    },
    'sink.status': (p) => ({ state: outbox().find((m) => m.compositeId === p.compositeId && m.childId === p.childId)?.state ?? 'NEVER_PREPARED' }),
    'sink.effects': () => ({ effects: outbox().filter((m) => m.state === 'EFFECTUATED').map(({ compositeId, childId, act }) => ({ compositeId, childId, act })) }),
    'sink.reservations': () => ({ reservations: [] }),
    'sink.revoke'(p) {
      if (p.handleId != null) disk.set(`revoked:${p.handleId}`, true);
      if (p.generation != null) disk.set('generation', p.generation);
      return {};
    },
    'fault.set': (p) => { up = p.consumeStore !== 'down'; return {}; },
    async 'clock.advance'({ ms }) { 
      const then = (now += ms);
      // each mail is tried at once and then every ten minutes
      await Promise.all(outbox().map(async ({ handleId }) => {
        for (let t = 0; t <= ms && disk.get(`mail:${handleId}`).state === 'POSTING'; t += 600000) await send(handleId);
      }));
      return { now: then };
     },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(on, method)) throw Object.assign(new Error(method), { code: -32601 });
      return on[method](params ?? {});
    },
    close() { alive = false; },
  };
}
