// From scratch: a mail queue. It cannot reserve, so it never prepares, never asks the log, and posts once when it is told to commit.
import { digest, verified, fail } from '../crypt.mjs';
export function createSink({ disk, call: ask, notify }) {
  const sinkId = 'mail-queue', sending = new Map();
  let now = 0, keys = [], store = 'up', closed = false;
  const key = (p) => JSON.stringify([p.compositeId, p.childId]);
  const call = async (m, p) => { try { const r = await ask(m, p); if (!closed) return r; } catch (e) { if (!closed) throw e; } return new Promise(() => {}); };
  const mails = () => [...disk].filter(([k]) => k.startsWith('mail ')).map(([, v]) => v);
  const keep = (m) => disk.set('mail ' + m.id, m);
  const attempt = async (m, t) => {
    const again = { ...m, next: t + 600_000 };
    try {
      let a = m.tried ? await call('world.lookup', { idempotencyKey: m.id }) : {};
      if (!a.found) { keep({ ...m, tried: true }); a = await call('world.post', { compositeId: m.compositeId, childId: m.childId, act: JSON.parse(m.act), handleId: m.id, idempotencyKey: m.id }); }
      if (a.found || a.accepted) return keep({ ...m, state: 'EFFECTUATED', reference: a.providerReference });
      if (a.final) { keep({ ...m, state: 'CANNOT_POST' }); return notify('alert', { compositeId: m.compositeId, reasonCode: 'CANNOT_POST', message: 'the mail was refused' }); }
    } catch { /* next time */ }
    keep({ ...again, tried: true });
  };
  const send = (id, t) => {
    if (!sending.has(id)) sending.set(id, attempt(disk.get('mail ' + id), t).finally(() => sending.delete(id)));
    return sending.get(id);
  };
  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const methods = {
    initialize(p) {
      ({ now, keys } = p);
      for (const m of mails()) if (m.state === 'POSTING') keep({ ...m, next: now });
      return { protocolVersion: '0.1', sink: { name: 'mail', version: '1' }, sinkId, capabilities: { prepare: false, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage': (p) => { disk.set('draft ' + key(p), JSON.stringify(p.act)); return {}; },
    'sink.prepare': () => { throw fail('definite', 'NO_PREPARE'); },
    async 'sink.commit'(p) {
      const h = p.handle;
      if (store === 'down') { if (disk.has('mail ' + h?.handleId)) throw fail('definite', 'EF-081'); return no('EF-081'); }
      if (!h || !verified(h, keys) || h.handleType === 'COMPOSITE') return no('EF-040');
      if (h.sinkId !== sinkId || h.compositeId !== p.compositeId || h.compositeDigest !== p.compositeDigest || h.childId !== p.childId) return no('EF-040');
      let m = disk.get('mail ' + h.handleId);
      if (!m) {
        const act = disk.get('draft ' + key(p));
        if (!act || digest(JSON.parse(act)) !== h.actDigest) return no('EF-023');
        if (now >= h.expiresAt || disk.has('revoked ' + h.handleId) || h.generation !== 1) return no('EF-041');
        if (mails().some((x) => key(x) === key(p))) return no('EF-040');
        keep({ id: h.handleId, compositeId: p.compositeId, childId: p.childId, act, actDigest: h.actDigest, state: 'POSTING', next: now });
      }
      if (disk.get('mail ' + h.handleId).state === 'POSTING') await send(h.handleId, now);
      m = disk.get('mail ' + h.handleId);
      return { decision: m.state };
    },
    'sink.abort': (p) => (mails().some((m) => key(m) === key(p)) ? no('EF-040') : { decision: 'NEVER_PREPARED' }),
    'sink.status': (p) => ({ state: mails().find((m) => key(m) === key(p))?.state ?? 'NEVER_PREPARED' }),
    'sink.effects': () => ({ effects: mails().filter((m) => m.state === 'EFFECTUATED').map((m) => ({ compositeId: m.compositeId, childId: m.childId, actDigest: m.actDigest })) }),
    'sink.reservations': () => ({ reservations: [] }),
    'sink.revoke': (p) => { disk.set('revoked ' + p.handleId, true); return {}; },
    'fault.set': (p) => { store = p.consumeStore; return {}; },
    async 'clock.advance'({ ms }) {
      const until = (now += ms);
      await Promise.all(mails().map(async ({ id }) => { for (let m; (m = disk.get('mail ' + id)).state === 'POSTING' && m.next <= until; ) await send(id, m.next); }));
      return { now: until };
    },
    shutdown: () => ({}),
  };
  return { async handle(m, p) { if (!Object.hasOwn(methods, m)) throw Object.assign(new Error(m), { code: -32601 }); return methods[m](p ?? {}); }, close() { closed = true; } };
}
