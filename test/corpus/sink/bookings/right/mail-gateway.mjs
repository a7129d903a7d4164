// In front of a mail server, which cannot reserve anything. It sends when it is told to commit, and not before.
import { createHash, createHmac } from 'node:crypto';

const canon = (v) => {
  if (Array.isArray(v)) return `[${v.map(canon).join(',')}]`;
  if (v && typeof v === 'object') return `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canon(v[k])}`).join(',')}}`;
  return JSON.stringify(v);
};
const sinkId = 'mail';
const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

export function createSink({ call: ask, notify, disk }) {
  let keys = [], clock = 0, down = false, closed = false, retryAt = Infinity;
  const call = (method, params) => (closed ? new Promise(() => {}) : ask(method, params));
  const sending = new Map();
  const drafts = (p) => `draft ${JSON.stringify([p.compositeId, p.childId])}`;
  const keep = (key, value) => { if (!closed) disk.set(key, value); };
  const letters = () => [...disk].filter(([k]) => k.startsWith('letter ')).map(([, v]) => v);

  const signed = (h) => {
    const { signature, ...rest } = h;
    const key = keys.find((k) => k.kid === signature?.kid && k.use === 'ped');
    return key?.alg === 'HS256' && signature.alg === 'HS256'
      && createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(rest)).digest('base64url') === signature.value;
  };
  const defect = (p) => {
    const h = p.handle;
    const text = disk.get(drafts(p));
    if (down) return 'EF-081';
    if (!signed(h) || h.handleType === 'COMPOSITE') return 'EF-040';
    if (text === undefined || `sha256:${createHash('sha256').update(canon(JSON.parse(text))).digest('hex')}` !== h.actDigest) return 'EF-023';
    if (h.sinkId !== sinkId || ['compositeId', 'compositeDigest', 'childId'].some((k) => h[k] !== p[k])) return 'EF-040';
    if (clock >= h.expiresAt || h.generation !== 1 || disk.has(`revoked ${h.handleId}`)) return 'EF-041';
    if (letters().some((l) => l.compositeId === p.compositeId && l.childId === p.childId)) return 'EF-040';
    return undefined;
  };
  const send = async (id) => {
    const name = `letter ${id}`;
    const letter = disk.get(name);
    if (letter.state !== 'POSTING') return;
    const idempotencyKey = `message-id ${id}`;
    const to = (state) => { if (disk.get(name).state === 'POSTING') keep(name, { ...letter, tried: true, state }); };
    try {
      if (letter.tried && (await call('world.lookup', { idempotencyKey })).found) return to('EFFECTUATED');
      keep(name, { ...letter, tried: true });
      const { compositeId, childId } = letter;
      const r = await call('world.post', { compositeId, childId, act: JSON.parse(letter.text), handleId: id, idempotencyKey });
      if (r.accepted) return to('EFFECTUATED');
      if (r.final) {
        to('CANNOT_POST');
        notify('alert', { compositeId, reasonCode: 'CANNOT_POST', message: `the mail ${childId} was refused` });
        return;
      }
    } catch { /* it may have been sent: the next attempt looks first */ }
    retryAt = Math.min(retryAt, clock + 60_000);
  };
  const once = (id) => {
    if (!sending.has(id)) sending.set(id, send(id).finally(() => sending.delete(id)));
    return sending.get(id);
  };
  const methods = {
    initialize(p) {
      keys = p.keys;
      clock = p.now;
      retryAt = clock;
      return { protocolVersion: '0.1', sink: { name: 'mail-gateway', version: '1' }, sinkId,
        capabilities: { prepare: false, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage'(p) { keep(drafts(p), JSON.stringify(p.act)); return {}; },
    'sink.prepare'() { return no('NO_PREPARE'); },
    async 'sink.commit'(p) {
      const id = p.handle.handleId;
      if (!disk.has(`letter ${id}`)) {
        const reasonCode = defect(p);
        if (reasonCode) return no(reasonCode);
        keep(`letter ${id}`, { compositeId: p.compositeId, childId: p.childId, text: disk.get(drafts(p)), state: 'POSTING', tried: false });
      } else if (!signed(p.handle)) return no('EF-040');
      await once(id);
      return { decision: disk.get(`letter ${id}`).state };
    },
    'sink.abort'(p) { return { decision: disk.get(`letter ${p.handle.handleId}`)?.state ?? 'NEVER_PREPARED' }; },
    'sink.status'(p) {
      return { state: letters().find((l) => l.compositeId === p.compositeId && l.childId === p.childId)?.state ?? 'NEVER_PREPARED' };
    },
    'sink.revoke'(p) { keep(`revoked ${p.handleId}`, true); return {}; },
    'fault.set'(p) { down = p.consumeStore === 'down'; return {}; },
    async 'clock.advance'({ ms }) {
      const end = clock + ms;
      while (retryAt <= end) {
        clock = Math.max(clock, retryAt);
        retryAt = Infinity;
        for (const [k, l] of [...disk]) if (k.startsWith('letter ') && l.state === 'POSTING') await once(k.slice(7));
      }
      clock = end;
      return { now: clock };
    },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601, data: { kind: 'definite' } });
      return methods[method](params);
    },
    close() { closed = true; },
  };
}
