import { createHash, createHmac } from 'node:crypto';

const SINK = 'postbox';

const canon = (value) => {
  if (Array.isArray(value)) return `[${value.map(canon).join()}]`;
  if (!value || typeof value !== 'object') return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((k) => `${JSON.stringify(k)}:${canon(value[k])}`).join()}}`;
};

export function createSink(host) {
  const { disk } = host;
  const letters = new Map();
  const due = new Map();
  let keys = [];
  let now = 0;
  let goal = 0;
  let alive = true;
  const set = (key, value) => { if (alive) disk.set(key, value); };
  const child = (p) => `child ${JSON.stringify([p.compositeId, p.childId])}`;
  const call = async (method, params) => {
    if (!alive) return new Promise(() => {});
    try { return await host.call(method, params); } finally { if (!alive) await new Promise(() => {}); }
  };
  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

  function defect(p) {
    const { signature, ...body } = p.handle;
    const key = keys.find((k) => k.kid === signature?.kid && k.use === 'ped' && k.alg === 'HS256');
    if (!key || signature.alg !== 'HS256' || (body.handleType ?? null) !== null) return 'EF-040';
    const mac = createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(body)).digest('base64url');
    if (mac !== signature.value) return 'EF-040';
    const act = disk.get(`act ${child(p)}`);
    if (!act || `sha256:${createHash('sha256').update(canon(JSON.parse(act))).digest('hex')}` !== body.actDigest) return 'EF-023';
    if (body.sinkId !== SINK || ['compositeId', 'compositeDigest', 'childId'].some((m) => body[m] !== p[m])) return 'EF-040';
    return now >= body.expiresAt || body.generation !== 1 || disk.has(`revoked ${body.handleId}`) ? 'EF-041' : null;
  }

  function send(name) {
    if (!letters.has(name)) letters.set(name, deliver(name).finally(() => letters.delete(name)));
    return letters.get(name);
  }
  async function deliver(name) {
    const letter = disk.get(name);
    if (letter.state !== 'POSTING') return;
    const { compositeId, childId, handleId } = letter;
    const idempotencyKey = `letter ${handleId}`;
    try {
      if (letter.sent && (await call('world.lookup', { idempotencyKey })).found) return set(name, { ...letter, state: 'EFFECTUATED' });
      set(name, { ...letter, sent: true });
      const answer = await call('world.post', { compositeId, childId, handleId, act: JSON.parse(letter.act), idempotencyKey });
      if (answer.accepted) return set(name, { ...letter, state: 'EFFECTUATED' });
      if (answer.final) {
        set(name, { ...letter, state: 'CANNOT_POST' });
        return host.notify('alert', { compositeId, reasonCode: 'CANNOT_POST', message: 'returned to sender' });
      }
    } catch { /* the next round tries again */ }
    due.set(name, now + 5 * 60_000);
  }

  const methods = {
    initialize(p) {
      ({ now, keys } = p);
      for (const [name, value] of disk) if (name.startsWith('child ') && value.state === 'POSTING') due.set(name, now);
      return {
        protocolVersion: '0.1', sink: { name: 'postbox', version: '1' }, sinkId: SINK,
        capabilities: { prepare: false, virtualClock: true, world: true, revocation: true },
      };
    },
    'sink.stage': (p) => { set(`act ${child(p)}`, JSON.stringify(p.act)); return {}; },
    'sink.prepare'() {
      throw Object.assign(new Error('a letter cannot be reserved'), { code: -32010, data: { kind: 'definite', reasonCode: 'NO_PREPARE' } });
    },
    async 'sink.commit'(p) {
      const name = child(p);
      const letter = disk.get(name);
      if (letter && letter.handleId !== p.handle.handleId) return no('EF-040');
      if (!letter) {
        const reason = defect(p);
        if (reason) return no(reason);
        const { compositeId, childId, handle: { handleId } } = p;
        set(name, { compositeId, childId, handleId, act: disk.get(`act ${name}`), state: 'POSTING', sent: false });
      }
      await send(name);
      return { decision: disk.get(name).state };
    },
    'sink.abort': (p) => ({ decision: disk.get(child(p))?.state ?? 'NEVER_PREPARED' }),
    'sink.status': (p) => ({ state: disk.get(child(p))?.state ?? 'NEVER_PREPARED' }),
    'sink.revoke': (p) => { set(`revoked ${p.handleId}`, true); return {}; },
    async 'clock.advance'({ ms }) {
      goal = Math.max(goal, now) + ms;
      const until = goal;
      for (;;) {
        const [name, at] = [...due].sort((a, b) => a[1] - b[1])[0] ?? [null, Infinity];
        if (at > until) break;
        due.delete(name);
        now = Math.max(now, at);
        let timer;
        await Promise.race([send(name), new Promise((done) => { timer = setTimeout(done, 500); })]);
        clearTimeout(timer);
      }
      now = Math.max(now, until);
      return { now: until };
    },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
      return methods[method](params);
    },
    close() { alive = false; due.clear(); },
  };
}
