// A mail service in front of an API that cannot reserve anything (no_prepare). It posts when it is told to commit.
import { createHmac } from 'node:crypto';
import { canon, digest, mistake } from '../core.mjs';

const SINK = 'mail-desk';
const RETRY = 60_000;

export const createSink = ({ call, notify, disk }) => {
  let now = 0;
  let keys = [];
  let open = true;
  const at = (child) => `pending ${JSON.stringify([child.compositeId, child.childId])}`;
  const book = () => disk.get('letters') ?? []; // [{child, handleId, text, state, reference, next}]
  const save = (letter) => { if (open) disk.set('letters', [...book().filter(({ handleId }) => handleId !== letter.handleId), letter]); };

  const flaw = ({ handle, ...to }) => {
    const { signature, ...body } = handle ?? {};
    const key = keys.find(({ kid, use, alg }) => kid === signature?.kid && use === 'ped' && alg === signature.alg && alg === 'HS256');
    if (!key || handle.handleType === 'COMPOSITE') return 'EF-040';
    if (createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(body)).digest('base64url') !== signature.value) return 'EF-040';
    const text = disk.get(at(to));
    if (text === undefined || digest(JSON.parse(text)) !== handle.actDigest) return 'EF-023';
    if (handle.sinkId !== SINK || ['compositeId', 'compositeDigest', 'childId'].some((name) => handle[name] !== to[name])) return 'EF-040';
    if (now >= handle.expiresAt || handle.generation !== 1) return 'EF-041';
    return null;
  };
  const out = new Set(); // letters whose answer we wait for
  const send = async (letter) => {
    out.add(letter.handleId);
    try { return await carry(letter); } finally { out.delete(letter.handleId); }
  };
  const carry = async (letter) => {
    const idempotencyKey = `mail ${letter.handleId}`;
    try {
      if (letter.sent) {
        const { found, providerReference } = await call('world.lookup', { idempotencyKey });
        if (found) return save({ ...letter, state: 'EFFECTUATED', reference: providerReference });
      }
      save(letter = { ...letter, sent: true });
      const { accepted, final, providerReference } = await call('world.post', { ...letter.child, act: JSON.parse(letter.text), handleId: letter.handleId, idempotencyKey });
      if (accepted) return save({ ...letter, state: 'EFFECTUATED', reference: providerReference });
      if (final) {
        save({ ...letter, state: 'CANNOT_POST' });
        return notify('alert', { compositeId: letter.child.compositeId, reasonCode: 'CANNOT_POST', message: 'the mail was refused' });
      }
    } catch { /* tried again below */ }
    return save({ ...letter, next: now + RETRY });
  };
  const of = (handleId) => book().find((letter) => letter.handleId === handleId);

  const desk = {
    initialize(params) {
      ({ now, keys } = params);
      return { protocolVersion: '0.1', sink: { name: SINK, version: '3.1' }, sinkId: SINK, capabilities: { prepare: false, virtualClock: true, world: true } };
    },
    'sink.stage'({ act, ...child }) { disk.set(at(child), JSON.stringify(act)); return {}; },
    'sink.prepare'() { throw mistake(-32010, 'definite', 'NO_PREPARE'); },
    async 'sink.commit'(params) {
      const { compositeId, childId, handle } = params;
      if (!of(handle?.handleId)) {
        const reasonCode = flaw(params) ?? (book().some(({ child }) => at(child) === at(params)) ? 'EF-040' : null);
        if (reasonCode) return { decision: 'REJECTED', reasonCode };
        const letter = { child: { compositeId, childId }, handleId: handle.handleId, text: disk.get(at(params)), state: 'POSTING', next: now + RETRY };
        save(letter);
        await send(letter);
      }
      return { decision: of(handle.handleId).state };
    },
    'sink.abort': ({ handle }) => ({ decision: of(handle?.handleId)?.state ?? 'NEVER_PREPARED' }),
    'sink.status': (child) => ({ state: book().find((letter) => at(letter.child) === at(child))?.state ?? 'NEVER_PREPARED' }),
    async 'clock.advance'({ ms }) {
      const until = now + ms;
      for (;;) {
        const due = book().filter(({ state, next, handleId }) => state === 'POSTING' && next <= until && !out.has(handleId)).sort((a, b) => a.next - b.next)[0];
        if (!due) break;
        now = Math.max(now, due.next);
        await Promise.race([send(due), new Promise((done) => { setTimeout(done, 300).unref(); })]); // or it waits for the harness
      }
      now = until;
      return { now };
    },
    shutdown: () => ({}),
  };
  return {
    async handle(method, params) {
      if (!Object.hasOwn(desk, method)) throw mistake(-32601, 'definite', 'METHOD_NOT_FOUND');
      return desk[method](params);
    },
    close() { open = false; },
  };
};
