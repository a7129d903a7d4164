// A mail gateway: nothing can be reserved (`prepare: false`). It is told last, verifies then, and sends once.
import { digest, signed } from '../core.mjs';

const ID = 'mail-gateway';

export function createSink(host) {
  const { disk } = host;
  let now = 0, keys = [], storeDown = false, off = false;
  const at = (kind, p) => `${kind}:${JSON.stringify([p.compositeId, p.childId])}`;
  const mails = () => [...disk.keys()].filter((k) => k.startsWith('mail:'));
  const set = (key, change) => { if (!off) disk.set(key, { ...disk.get(key), ...change }); };
  const ask = async (method, params) => {
    const a = off ? new Promise(() => {}) : await host.call(method, params).catch(() => ({ silent: true }));
    return off ? new Promise(() => {}) : a;
  };
  const sending = new Map();
  function send(key) {
    if (!sending.has(key)) sending.set(key, deliver(key).finally(() => sending.delete(key)));
    return sending.get(key);
  }
  async function deliver(key) {
    const { state, tried, mail } = disk.get(key);
    if (state !== 'POSTING') return;
    if (tried) {
      const seen = await ask('world.lookup', { idempotencyKey: mail.idempotencyKey });
      if (seen.silent) return;
      if (seen.found) { set(key, { state: 'EFFECTUATED' }); return; }
    }
    set(key, { tried: true });
    const a = await ask('world.post', mail);
    if (a.accepted) set(key, { state: 'EFFECTUATED' });
    else if (a.final) {
      set(key, { state: 'CANNOT_POST' });
      host.notify('alert', { compositeId: mail.compositeId, reasonCode: 'CANNOT_POST', message: 'undeliverable' });
    }
  }
  function defect(p) {
    const h = p.handle, draft = disk.get(at('draft', p));
    if (storeDown) return 'EF-081';
    if (!signed(h, keys) || h.handleType === 'COMPOSITE' || h.sinkId !== ID) return 'EF-040';
    if (['compositeId', 'compositeDigest', 'childId'].some((m) => h[m] !== p[m])) return 'EF-040';
    if (!draft || digest(draft.act) !== h.actDigest) return 'EF-023';
    if (now >= h.expiresAt || h.generation !== 1 || disk.has(`revoked:${h.handleId}`)) return 'EF-041';
    return null;
  }
  const methods = {
    initialize(p) {
      ({ now, keys } = p);
      return { protocolVersion: p.protocolVersion, sink: { name: 'mail-cannot-reserve', version: '1' }, sinkId: ID,
        capabilities: { prepare: false, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage'(p) { set(at('draft', p), { act: p.act }); return {}; },
    'sink.prepare'() { throw Object.assign(new Error('a mail cannot be reserved'), { code: -32010, data: { kind: 'definite', reasonCode: 'NO_PREPARE' } }); },
    async 'sink.commit'(p) {
      const key = at('mail', p), known = disk.get(key);
      if (known && (known.mail.handleId !== p.handle?.handleId || known.compositeDigest !== p.compositeDigest)) return { decision: 'REJECTED', reasonCode: 'EF-040' };
      if (!known) {
        const reasonCode = defect(p);
        if (reasonCode) return { decision: 'REJECTED', reasonCode };
        const { compositeId, childId, handle: { handleId } } = p;
        set(key, { state: 'POSTING', compositeDigest: p.compositeDigest,
          mail: { compositeId, childId, handleId, act: disk.get(at('draft', p)).act, idempotencyKey: `mail ${handleId}` } });
      }
      await send(key);
      return { decision: disk.get(key).state };
    },
    'sink.abort': () => ({ decision: 'NEVER_PREPARED' }),
    'sink.status': (p) => ({ state: disk.get(at('mail', p))?.state ?? 'NEVER_PREPARED' }),
    'sink.effects': () => ({ effects: mails().map((k) => disk.get(k)).filter((m) => m.state === 'EFFECTUATED')
      .map(({ mail: { compositeId, childId, act } }) => ({ compositeId, childId, act })) }),
    'sink.reservations': () => ({ reservations: [] }),
    'sink.revoke'(p) { set(`revoked:${p.handleId}`, {}); return {}; },
    'fault.set'(p) { storeDown = p.consumeStore === 'down'; return {}; },
    async 'clock.advance'(p) { now += p.ms; const end = now; await Promise.all(mails().map(send)); return { now: end }; },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
      return methods[method](params);
    },
    close() { off = true; },
  };
}
