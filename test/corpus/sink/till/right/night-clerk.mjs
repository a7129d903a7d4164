// One clerk, one book, one round every five seconds. Nothing happens between the rounds except writing things down.
import { createHmac } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { canon, digest, isDefinite, mistake } from '../core.mjs';

const ROUND = 5_000;
const ME = 'night-clerk/7';

export const createSink = ({ call, notify, dataDir }) => {
  const path = join(dataDir, 'book.json');
  // folders: one per handle; owed: reservations to give back; acts: what is pending
  const book = existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : { acts: [], folders: [], owed: [], logs: [], count: 0 };
  let open = true;
  const save = () => {
    if (!open) throw new Error('the clerk has gone home');
    writeFileSync(`${path}.new`, JSON.stringify(book));
    renameSync(`${path}.new`, path);
  };
  let now = 0;
  let keys = [];
  const same = (a) => (b) => a.compositeId === b.compositeId && a.childId === b.childId;
  const folderOf = (handle) => book.folders.find(({ handleId }) => handleId === handle?.handleId);
  const undecided = ({ state }) => state === 'PREPARED' || state === 'HOLD';

  const signed = (handle) => {
    const { signature, ...body } = handle ?? {};
    const key = keys.find(({ kid, use, alg }) => kid === signature?.kid && use === 'ped' && alg === 'HS256' && signature.alg === 'HS256');
    return Boolean(key) && body.handleType !== 'COMPOSITE' &&
      createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(canon(body), 'utf8').digest('base64url') === signature.value;
  };
  const fits = (handle, call) => handle.sinkId === ME && ['compositeId', 'compositeDigest', 'childId'].every((name) => handle[name] === call[name]);

  /** COMMIT, ABORT, EMPTY, or undefined for every kind of no answer. */
  const reading = ({ compositeId, compositeDigest }, { value, retiredValue, registerId }) => {
    const known = book.logs.find((log) => log.compositeId === compositeId && log.compositeDigest === compositeDigest);
    if (!known) { book.logs.push({ compositeId, compositeDigest, registerId }); save(); } else if (known.registerId !== registerId) return undefined;
    return ['COMMIT', 'ABORT', 'EMPTY'].find((word) => word === (value === 'RETIRED' ? retiredValue : value));
  };
  const read = async ({ compositeId, compositeDigest }) => {
    try { return reading({ compositeId, compositeDigest }, await call('log.read', { compositeId, compositeDigest })); } catch { return undefined; }
  };
  const forbid = async ({ compositeId, compositeDigest }) => {
    try {
      const answer = await call('log.cas', { compositeId, compositeDigest, value: 'ABORT', writer: ME });
      const value = reading({ compositeId, compositeDigest }, answer);
      return ['won', 'refused'].includes(answer.outcome) && value !== 'EMPTY' ? value : undefined;
    } catch { return undefined; }
  };
  const note = (folder, value) => {
    if (value === 'COMMIT') folder.state = 'POSTING';
    if (value === 'ABORT') { folder.state = 'RELEASED'; book.owed.push({ id: folder.reservation, handleId: folder.handleId, next: 0, tries: 0 }); }
    if (value === 'EMPTY') folder.state = 'PREPARED';
    save();
  };
  const later = (thing) => { thing.next = now + Math.min(ROUND * 2 ** thing.tries, 600_000); thing.tries += 1; save(); };

  const visit = async (folder) => {
    const value = (await read(folder)) ?? 'nothing';
    const final = value === 'EMPTY' && now >= folder.dueAt ? (await forbid(folder)) ?? 'nothing' : value;
    if (!undecided(folder)) return;
    if (final !== 'nothing') return note(folder, final);
    if (folder.state === 'HOLD') return;
    folder.state = 'HOLD';
    save();
    notify('alert', { compositeId: folder.compositeId, reasonCode: 'EF-048', message: `No answer from the log about ${folder.handleId}.` });
  };
  const pay = async (folder) => {
    const idempotencyKey = `payment for ${folder.handleId}`;
    const { compositeId, childId, handleId } = folder;
    try {
      const seen = folder.sent ? await call('world.lookup', { idempotencyKey }) : { found: false };
      if (!seen.found) { folder.sent = true; save(); }
      const { accepted, final } = seen.found ? { accepted: true } : await call('world.post', { compositeId, childId, handleId, act: JSON.parse(folder.text), idempotencyKey });
      if (accepted) folder.state = 'EFFECTUATED';
      else if (final) {
        folder.state = 'CANNOT_POST';
        notify('alert', { compositeId, reasonCode: 'CANNOT_POST', message: `${handleId} was refused for good.` });
      }
    } catch { /* next time */ }
    later(folder);
  };
  const giveBack = async (debt) => {
    try {
      const { accepted } = await call('world.release', { reservationId: debt.id, handleId: debt.handleId, idempotencyKey: `return of ${debt.id}` });
      if (accepted) { book.owed.splice(book.owed.indexOf(debt), 1); save(); return; }
    } catch { /* next time */ }
    later(debt);
  };
  let walking = null;
  const walk = () => {
    walking ??= (async () => {
      for (const folder of [...book.folders]) {
        if (folder.state === 'HOLD' || (folder.state === 'PREPARED' && now >= folder.dueAt)) await visit(folder);
        if (folder.state === 'POSTING' && now >= folder.next) await pay(folder);
      }
      for (const debt of [...book.owed]) if (now >= debt.next) await giveBack(debt);
    })().catch(() => {}).finally(() => { walking = null; });
    return Promise.race([walking, new Promise((done) => { setTimeout(done, 300).unref(); })]); // or it waits for the harness
  };
  const idle = () => !book.owed.length && !book.folders.some((folder) => undecided(folder) || folder.state === 'POSTING');

  const prepare = async (params) => {
    const { handle, compositeId, compositeDigest, childId, ttlMs } = params;
    const no = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
    if (!signed(handle)) return no('EF-040');
    const old = folderOf(handle);
    if (old) return fits(handle, params) && ['PREPARED', 'HOLD', 'POSTING'].includes(old.state) ? { decision: 'PREPARED' } : no('EF-040');
    const pending = book.acts.find(same(params));
    if (!pending || digest(JSON.parse(pending.text)) !== handle.actDigest) return no('EF-023');
    if (!fits(handle, params)) return no('EF-040');
    if (now >= handle.expiresAt || handle.generation !== 1) return no('EF-041');
    if (book.folders.some((folder) => same(params)(folder) && !['RELEASED', 'REJECTED'].includes(folder.state))) return no('EF-040');

    const reservation = `room ${(book.count += 1)} of ${ME}`;
    const owe = { id: reservation, handleId: handle.handleId, next: 0, tries: 0 };
    const folder = { handleId: handle.handleId, compositeId, compositeDigest, childId, text: pending.text, reservation, next: 0, tries: 0 };
    book.owed.push(owe); // until it is promised, the reservation is owed back
    owe.next = Number.MAX_SAFE_INTEGER; // but not while we are at it
    save();
    const giveUp = () => { owe.next = 0; save(); };
    const notOwed = () => { book.owed.splice(book.owed.indexOf(owe), 1); };
    let answer;
    try {
      answer = await call('world.reserve', { reservationId: reservation, handleId: handle.handleId, compositeId, childId, idempotencyKey: reservation });
    } catch (error) {
      if (isDefinite(error)) { notOwed(); save(); throw mistake(-32010, 'definite', 'NOT_NOW'); }
      giveUp();
      throw mistake(-32011, 'indefinite', 'NO_REPLY');
    }
    if (!answer.accepted) {
      notOwed();
      if (answer.final) book.folders.push({ ...folder, state: 'REJECTED', reason: 'ACT_REFUSED' });
      save();
      if (answer.final) return no('ACT_REFUSED');
      throw mistake(-32010, 'definite', 'NOT_NOW');
    }
    const value = await read(params);
    if (value === 'EMPTY') {
      notOwed();
      book.folders.push({ ...folder, state: 'PREPARED', dueAt: now + ttlMs });
      save();
      return { decision: 'PREPARED' };
    }
    if (value) book.folders.push({ ...folder, state: 'REJECTED', reason: 'LATE_PREPARE' });
    giveUp();
    if (value) return no('LATE_PREPARE');
    throw mistake(-32011, 'indefinite', 'LOG_UNREACHABLE');
  };

  const told = async (params) => {
    const { handle, compositeId, compositeDigest, childId } = params;
    const folder = folderOf(handle);
    if (!folder) {
      if (!signed(handle) || !fits(handle, params)) return { decision: 'REJECTED', reasonCode: 'EF-040' };
      if (book.folders.some((other) => same(params)(other) && !['RELEASED', 'REJECTED'].includes(other.state))) return { decision: 'REJECTED', reasonCode: 'EF-040' };
      const value = await read(params);
      if (value !== 'COMMIT' && value !== 'ABORT') return { decision: 'NEVER_PREPARED' };
      book.folders.push({ handleId: handle.handleId, compositeId, compositeDigest, childId, state: 'REJECTED', reason: 'LATE_PREPARE' });
      save();
      return { decision: 'REJECTED', reasonCode: 'LATE_PREPARE' };
    }
    if (!same(params)(folder) || folder.compositeDigest !== compositeDigest) return { decision: 'REJECTED', reasonCode: 'EF-040' };
    if (undecided(folder)) {
      const value = await read(folder);
      if (value && undecided(folder)) note(folder, value); // no answer: the round will see
    }
    return say(folder, 'decision');
  };
  const say = ({ state, reason }, name) => ({ [name]: state, ...(state === 'HOLD' && { reasonCode: 'EF-048' }), ...(state === 'REJECTED' && { reasonCode: reason }) });

  const desk = {
    initialize(params) {
      ({ now, keys } = params);
      for (const debt of book.owed) debt.next = 0; // also what a crash cut off
      return { protocolVersion: '0.1', sink: { name: 'night clerk', version: '7' }, sinkId: ME,
        capabilities: { prepare: true, virtualClock: true, world: true, concurrency: false, retryMs: ROUND, ttl: { minMs: 2 * ROUND, maxMs: 86_400_000 } } };
    },
    'sink.stage'({ act, ...child }) {
      book.acts = [...book.acts.filter((other) => !same(child)(other)), { compositeId: child.compositeId, childId: child.childId, text: JSON.stringify(act) }];
      save();
      return {};
    },
    'sink.prepare': prepare,
    'sink.commit': told,
    'sink.abort': told,
    'sink.status'(child) {
      const mine = book.folders.filter(same(child));
      const folder = mine.findLast(({ state }) => state !== 'REJECTED') ?? mine.at(-1);
      return folder ? say(folder, 'state') : { state: 'NEVER_PREPARED' };
    },
    async 'clock.advance'({ ms }) {
      const until = now + ms;
      await walk(); // what a restart left
      while (now < until && !idle()) {
        const next = (Math.floor(now / ROUND) + 1) * ROUND;
        now = Math.min(until, next, ...book.folders.filter(({ state, dueAt }) => state === 'PREPARED' && dueAt > now).map(({ dueAt }) => dueAt));
        await walk();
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
