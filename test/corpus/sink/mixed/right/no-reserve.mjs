// From scratch: a mail gateway. It cannot reserve, so it prepares nothing and sends when it is told to, once.
import { createHash, createHmac } from 'node:crypto';

const SINK = 'mail-gateway';
const c14n = (x) => {
  if (Array.isArray(x)) return `[${x.map(c14n).join(',')}]`;
  if (x && typeof x === 'object') return `{${Object.keys(x).sort().map((k) => `${JSON.stringify(k)}:${c14n(x[k])}`).join(',')}}`;
  return JSON.stringify(x);
};
const refuse = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

export function createSink(host) {
  const { disk } = host;
  const queue = new Map();
  let now = 0, keys = [], killed = false;
  const save = (k, v) => { if (!killed) disk.set(k, v); };
  const of = (p) => JSON.stringify(['mail', p.compositeId, p.childId]);
  const pending = (p) => JSON.stringify(['draft', p.compositeId, p.childId]);

  async function ask(method, params) {
    if (killed) return new Promise(() => {});
    const answer = await Promise.resolve(host.call(method, params)).catch(() => ({}));
    return killed ? new Promise(() => {}) : answer;
  }
  function alone(k, job) {
    const run = (queue.get(k) ?? Promise.resolve()).then(() => (killed ? new Promise(() => {}) : job()));
    const end = run.catch(() => {}).finally(() => { if (queue.get(k) === end) queue.delete(k); });
    queue.set(k, end);
    return run;
  }
  function verify(p) {
    const { signature, ...signed } = p.handle;
    const key = keys.find((x) => x.use === 'ped' && x.alg === 'HS256' && x.kid === signature?.kid);
    if (!key || signature.alg !== 'HS256') return 'EF-040';
    if (createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(c14n(signed)).digest('base64url') !== signature.value) return 'EF-040';
    if (signed.handleType === 'COMPOSITE') return 'EF-040';
    const draft = disk.get(pending(p));
    if (!draft || `sha256:${createHash('sha256').update(c14n(JSON.parse(draft))).digest('hex')}` !== signed.actDigest) return 'EF-023';
    if (signed.sinkId !== SINK || ['compositeId', 'compositeDigest', 'childId'].some((m) => signed[m] !== p[m])) return 'EF-040';
    return signed.expiresAt <= now || signed.generation !== 1 ? 'EF-041' : null;
  }
  async function send(k, t) {
    const m = disk.get(k);
    if (m.state !== 'POSTING') return;
    const next = { ...m, tried: true, due: t + 600_000 };
    save(k, next);
    if (m.tried) {
      const l = await ask('world.lookup', { idempotencyKey: m.key });
      if (l.found === true) return save(k, { ...next, state: 'EFFECTUATED', due: Infinity });
      if (l.found !== false) return;
    }
    const a = await ask('world.post', { compositeId: m.compositeId, childId: m.childId, act: JSON.parse(m.act), handleId: m.handleId, idempotencyKey: m.key });
    if (a.accepted === true) save(k, { ...next, state: 'EFFECTUATED', due: Infinity });
    if (a.accepted === false && a.final === true) {
      save(k, { ...next, state: 'CANNOT_POST', due: Infinity });
      host.notify('alert', { compositeId: m.compositeId, reasonCode: 'CANNOT_POST', message: 'the mail was refused' });
    }
  }
  async function commit(p) {
    const k = of(p), m = disk.get(k);
    if (m && (m.handleId !== p.handle.handleId || m.compositeDigest !== p.compositeDigest)) return refuse('EF-040');
    if (!m) {
      const defect = verify(p);
      if (defect) return refuse(defect);
      save(k, {
        compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, handleId: p.handle.handleId,
        act: disk.get(pending(p)), key: `mail-${p.handle.handleId}`, state: 'POSTING', tried: false, due: now,
      });
    }
    await send(k, now);
    return { decision: disk.get(k).state };
  }
  async function flush() {
    const due = () => [...disk].filter(([, m]) => m.due <= now).map(([k]) => k);
    for (let ks; (ks = due()).length; ) {
      await Promise.all(ks.map(async (k) => { while (disk.get(k).due <= now) await alone(k, () => send(k, disk.get(k).due)); }));
    }
    await Promise.all(queue.values());
  }
  return {
    async handle(method, p) {
      switch (method) {
        case 'initialize':
          ({ now, keys } = p);
          for (const [k, m] of [...disk]) if (m.state === 'POSTING') save(k, { ...m, due: now });
          flush();
          return {
            protocolVersion: '0.1', sink: { name: 'mail gateway', version: '2' }, sinkId: SINK,
            capabilities: { prepare: false, virtualClock: true, world: true },
          };
        case 'sink.stage': save(pending(p), JSON.stringify(p.act)); return {};
        case 'sink.prepare': return refuse('NO_PREPARE');
        case 'sink.commit': return alone(of(p), () => commit(p));
        case 'sink.abort': return disk.has(of(p)) ? refuse('EF-040') : { decision: 'NEVER_PREPARED' };
        case 'sink.status': return { state: disk.get(of(p))?.state ?? 'NEVER_PREPARED' };
        case 'clock.advance': { const t = (now += p.ms); await flush(); return { now: t }; }
        case 'shutdown': return {};
        default: throw Object.assign(new Error(method), { code: -32601, data: { kind: 'definite' } });
      }
    },
    close() { killed = true; },
  };
}
