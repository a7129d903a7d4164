// From scratch: a mail gateway that cannot reserve. It does nothing at prepare; told to commit, it verifies and sends once.
import { digestOf, signed, fail } from '../wire.mjs';

const ME = 'mail-gateway';

export const createSink = (host) => {
  const { disk } = host;
  let closed = false;
  const ever = () => new Promise(() => {}); // a killed process hears nothing any more
  const call = (m, p) => (closed ? ever() : host.call(m, p).then((r) => (closed ? ever() : r), (e) => (closed ? ever() : Promise.reject(e))));
  const notify = (m, p) => host.notify(m, p);
  let now = 0;
  let keys = [];
  let store = 'up';
  const sending = new Map();
  const next = new Map();
  const child = (m) => JSON.stringify([m.compositeId, m.childId]);
  const letter = (m) => disk.get(`letter ${child(m)}`);
  const keep = (l) => { if (!closed) disk.set(`letter ${child(l)}`, l); return l; };
  const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

  const trySending = async (l) => {
    const idempotencyKey = `mail-${l.handleId}`;
    next.set(child(l), now + 120_000);
    try {
      if (l.tried && (await call('world.lookup', { idempotencyKey })).found) { keep({ ...l, state: 'EFFECTUATED' }); return; }
      if (closed) return;
      keep({ ...l, tried: true });
      const r = await call('world.post', { compositeId: l.compositeId, childId: l.childId, act: JSON.parse(l.act), handleId: l.handleId, idempotencyKey });
      if (r.accepted) keep({ ...l, tried: true, state: 'EFFECTUATED' });
      else if (r.final && !closed) {
        notify('alert', { compositeId: l.compositeId, reasonCode: 'CANNOT_POST', message: 'the mail was refused' });
        keep({ ...l, tried: true, state: 'CANNOT_POST' });
      }
    } catch { /* looked up in two minutes */ }
  };
  const send = async (m) => {
    const name = child(m);
    if (letter(m).state === 'POSTING') {
      if (!sending.has(name)) sending.set(name, trySending(letter(m)).finally(() => sending.delete(name)));
      await sending.get(name);
    }
    return { decision: letter(m).state };
  };
  const verify = (m) => {
    const h = m.handle;
    if (!signed(h, keys) || h.handleType === 'COMPOSITE' || h.sinkId !== ME) return 'EF-040';
    if (h.compositeId !== m.compositeId || h.compositeDigest !== m.compositeDigest || h.childId !== m.childId) return 'EF-040';
    const l = letter(m);
    if (l) return l.handleId === h.handleId ? null : 'EF-040';
    if (store === 'down') return 'EF-081';
    const act = disk.get(`draft ${child(m)}`);
    if (act === undefined || digestOf(JSON.parse(act)) !== h.actDigest) return 'EF-023';
    return now >= h.expiresAt || h.generation !== (disk.get('generation') ?? 1) || disk.has(`revoked ${h.handleId}`) ? 'EF-041' : null;
  };
  const letters = () => [...disk].filter(([n]) => n.startsWith('letter ')).map(([, l]) => l);

  const methods = {
    initialize(m) {
      now = m.now;
      keys = m.keys;
      return {
        protocolVersion: '0.1', sink: { name: 'mail', version: '3.2' }, sinkId: ME,
        capabilities: { prepare: false, virtualClock: true, world: true, revocation: true, faults: ['consumeStore'] },
      };
    },
    'sink.stage'(m) { disk.set(`draft ${child(m)}`, JSON.stringify(m.act)); return {}; },
    'sink.prepare'() { throw fail('definite', 'NO_PREPARE'); },
    'sink.abort': (m) => (letter(m) ? no('EF-040') : { decision: 'NEVER_PREPARED' }),
    'sink.commit'(m) {
      const code = verify(m);
      if (code) return no(code);
      if (!letter(m)) {
        keep({ compositeId: m.compositeId, childId: m.childId, handleId: m.handle.handleId, act: disk.get(`draft ${child(m)}`), state: 'POSTING' });
      }
      return send(m);
    },
    'sink.status': (m) => ({ state: letter(m)?.state ?? 'NEVER_PREPARED' }),
    'sink.effects': () => ({ effects: letters().filter((l) => l.state === 'EFFECTUATED').map((l) => ({ compositeId: l.compositeId, childId: l.childId, act: JSON.parse(l.act) })) }),
    'sink.reservations': () => ({ reservations: [] }),
    'sink.revoke'(m) {
      if (m.handleId != null) disk.set(`revoked ${m.handleId}`, true);
      if (m.generation != null) disk.set('generation', m.generation);
      return {};
    },
    'fault.set'(m) { store = m.consumeStore; return {}; },
    async 'clock.advance'(m) {
      now += m.ms;
      const at = now;
      await Promise.all(letters().filter((l) => l.state === 'POSTING' && (next.get(child(l)) ?? 0) <= now).map(send));
      return { now: at };
    },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
      return methods[method](params);
    },
    close() { closed = true; },
  };
};
