// One desk, one clerk: every call waits in one queue (`concurrency: false`), and the whole office is one JSON file that is
// replaced after each stroke of the pen. What is to be done is a list of errands in that file.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { digest, signed, fail } from '../core.mjs';

const ID = 'one-desk';

export function createSink(host) {
  const path = join(host.dataDir, 'desk.json');
  let desk = { serial: 0, drafts: [], files: [], barred: [], registers: [], errands: [] };
  let now = 0, keys = [], locked = false, gone = false;
  const write = () => {
    if (gone) throw new Error('the desk is gone');
    writeFileSync(`${path}.new`, JSON.stringify(desk));
    renameSync(`${path}.new`, path);
  };
  async function ring(method, params) {
    if (gone) return new Promise(() => {});
    let r;
    try { r = [await host.call(method, params)]; } catch (e) { r = [null, e]; }
    return gone ? new Promise(() => {}) : r;
  }
  const sure = (e) => e.data?.kind ? e.data.kind === 'definite' : [-32010, -32700, -32600, -32601, -32602].includes(e.code);
  const same = (a, b, ...members) => members.every((m) => a[m] === b[m]);
  const ofChild = (list, p) => list.filter((x) => same(x, p, 'compositeId', 'childId'));

  function entry(f, a) {
    const known = desk.registers.find((r) => same(r, f, 'compositeId', 'compositeDigest'));
    if (known && known.registerId !== a.registerId) return 'SILENT';
    const v = a.value === 'RETIRED' ? a.retiredValue : a.value;
    if (!['EMPTY', 'COMMIT', 'ABORT'].includes(v)) return 'SILENT';
    if (!known) { desk.registers.push({ compositeId: f.compositeId, compositeDigest: f.compositeDigest, registerId: a.registerId }); write(); }
    return v;
  }
  async function consult(f, mayWrite) {
    const names = { compositeId: f.compositeId, compositeDigest: f.compositeDigest };
    const [a, e] = await ring('log.read', names);
    const v = e ? 'SILENT' : entry(f, a);
    if (v !== 'EMPTY' || !mayWrite) return v;
    const [b, x] = await ring('log.cas', { ...names, value: 'ABORT', writer: ID });
    if (x ? x.code === -32021 : b.outcome === 'refused' && b.value == null) return (await consult(f, false)).replace('EMPTY', 'SILENT');
    if (x || (b.outcome !== 'won' && b.outcome !== 'refused')) return 'SILENT';
    return entry(f, b).replace('EMPTY', 'SILENT');
  }
  async function clearErrands() {
    for (const errand of [...desk.errands]) {
      const [a] = await ring('world.release', { reservationId: errand.reservationId, handleId: errand.handleId, idempotencyKey: `undo-${errand.reservationId}` });
      if (a?.accepted === true) { desk.errands = desk.errands.filter((x) => x !== errand); write(); }
    }
  }
  const ticket = (f) => ({ reservationId: f.reservationId, handleId: f.handleId });
  async function attend(f) {
    if (f.state === 'PREPARED' || f.state === 'HOLD') {
      const v = await consult(f, now >= f.until);
      const before = f.state;
      f.state = { SILENT: 'HOLD', EMPTY: 'PREPARED', COMMIT: 'POSTING', ABORT: 'RELEASED' }[v];
      if (f.state === 'RELEASED') desk.errands.push(ticket(f));
      write();
      if (f.state === 'HOLD' && before !== 'HOLD') host.notify('alert', { compositeId: f.compositeId, reasonCode: 'EF-048', message: 'the log is silent' });
      if (f.state === 'RELEASED') await clearErrands();
    }
    if (f.state === 'POSTING') {
      const idempotencyKey = `out-${f.handleId}`;
      const [seen, e] = f.posted ? await ring('world.lookup', { idempotencyKey }) : [{ found: false }];
      if (e) return;
      if (!seen.found) {
        f.posted = true; write();
        const [a] = await ring('world.post', { compositeId: f.compositeId, childId: f.childId, act: f.act, handleId: f.handleId, idempotencyKey });
        if (a?.accepted !== true && a?.final !== true) return;
        f.state = a.accepted ? 'EFFECTUATED' : 'CANNOT_POST';
      } else f.state = 'EFFECTUATED';
      write();
      if (f.state === 'CANNOT_POST') host.notify('alert', { compositeId: f.compositeId, reasonCode: 'CANNOT_POST', message: 'call the provider' });
    }
  }

  const refuse = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
  const forged = (p) => !signed(p.handle, keys) || p.handle.handleType === 'COMPOSITE' || p.handle.sinkId !== ID
    || !same(p.handle, p, 'compositeId', 'compositeDigest', 'childId');
  const file = (p, more) => ({ handleId: p.handle.handleId, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId, ...more });
  async function prepare(p) {
    const h = p.handle;
    if (locked) return refuse('EF-081');
    if (forged(p)) return refuse('EF-040');
    const mine = desk.files.find((f) => f.handleId === h.handleId);
    if (mine) return ['PREPARED', 'HOLD', 'POSTING'].includes(mine.state) ? { decision: 'PREPARED' } : refuse('EF-040');
    if (ofChild(desk.files, p).some((f) => !['RELEASED', 'REJECTED'].includes(f.state))) return refuse('EF-040');
    const draft = ofChild(desk.drafts, p)[0];
    if (!draft || digest(draft.act) !== h.actDigest) return refuse('EF-023');
    if (now >= h.expiresAt || h.generation !== 1 || desk.barred.includes(h.handleId)) return refuse('EF-041');
    await clearErrands();
    const booking = { reservationId: `desk-${desk.serial += 1}`, handleId: h.handleId };
    desk.errands.push(booking);                // to be undone, unless a promise takes it over
    write();
    const [a, e] = await ring('world.reserve', { ...booking, compositeId: p.compositeId, childId: p.childId, idempotencyKey: `do-${booking.reservationId}` });
    const v = a?.accepted ? await consult(p, false) : null;
    if (v === 'EMPTY') {
      desk.errands = desk.errands.filter((x) => x !== booking);
      desk.files.push(file(p, { ...booking, state: 'PREPARED', act: draft.act, until: now + p.ttlMs }));
      write();
      return { decision: 'PREPARED' };
    }
    const late = v === 'COMMIT' || v === 'ABORT';
    if (late || a?.final) { desk.files.push(file(p, { state: 'REJECTED' })); write(); }
    if ((e && sure(e)) || a?.accepted === false) { desk.errands = desk.errands.filter((x) => x !== booking); write(); }
    await clearErrands();
    if (late) return refuse('LATE_PREPARE');
    if (a?.final) return refuse('ACT_REFUSED');
    throw fail(!desk.errands.includes(booking), v ? 'LOG_UNREACHABLE' : 'NOT_NOW');
  }
  async function told(p) {
    const mine = desk.files.find((f) => f.handleId === p.handle?.handleId);
    if (mine && mine.state !== 'REJECTED') {
      if (!same(mine, p, 'compositeId', 'compositeDigest', 'childId')) return refuse('EF-040');
      await attend(mine);
      return mine.state === 'HOLD' ? { decision: 'HOLD', reasonCode: 'EF-048' } : { decision: mine.state };
    }
    if (forged(p) || ofChild(desk.files, p).some((f) => f.state !== 'REJECTED')) return refuse('EF-040');
    if (['SILENT', 'EMPTY'].includes(await consult(p, false))) return { decision: 'NEVER_PREPARED' };
    if (!mine) { desk.files.push(file(p, { state: 'REJECTED' })); write(); }
    return refuse('LATE_PREPARE');
  }
  async function rounds() {
    await clearErrands();
    for (const f of desk.files) if (['HOLD', 'POSTING'].includes(f.state) || (f.state === 'PREPARED' && now >= f.until)) await attend(f);
  }

  const methods = {
    initialize(p) {
      ({ now, keys } = p);
      if (existsSync(path)) desk = JSON.parse(readFileSync(path, 'utf8'));
      return { protocolVersion: p.protocolVersion, sink: { name: 'one-desk', version: '1' }, sinkId: ID,
        capabilities: { prepare: true, virtualClock: true, world: true, concurrency: false, revocation: true, faults: ['consumeStore'] } };
    },
    'sink.stage'(p) {
      desk.drafts = desk.drafts.filter((d) => !same(d, p, 'compositeId', 'childId'));
      desk.drafts.push({ compositeId: p.compositeId, childId: p.childId, act: p.act });
      write();
      return {};
    },
    'sink.prepare': prepare,
    'sink.commit': told,
    'sink.abort': told,
    'sink.status'(p) {
      const all = ofChild(desk.files, p);
      const state = (all.filter((f) => f.state !== 'REJECTED').at(-1) ?? all.at(-1))?.state ?? 'NEVER_PREPARED';
      return state === 'HOLD' ? { state, reasonCode: 'EF-048' } : { state };
    },
    'sink.effects': () => ({ effects: desk.files.filter((f) => f.state === 'EFFECTUATED').map(({ compositeId, childId, act }) => ({ compositeId, childId, act })) }),
    'sink.reservations': () => ({ reservations: desk.files.filter((f) => ['PREPARED', 'HOLD', 'POSTING'].includes(f.state)).map(({ compositeId, childId }) => ({ compositeId, childId })) }),
    'sink.revoke'(p) { desk.barred.push(p.handleId); write(); return {}; },
    'fault.set'(p) { locked = p.consumeStore === 'down'; return {}; },
    async 'clock.advance'(p) { now += p.ms; await rounds(); return { now }; },
    shutdown: () => ({}),
  };
  let queue = Promise.resolve();
  return {
    handle(method, params) {
      const answer = queue.then(() => {
        if (!Object.hasOwn(methods, method)) throw Object.assign(new Error(method), { code: -32601 });
        return methods[method](params);
      });
      queue = answer.catch(() => {});
      return answer;
    },
    close() { gone = true; },
  };
}
