// A child sink over a small table store. Written from adapter.md alone.
//
// Tables (all on host.disk, one entry a row, rows are replaced and never changed):
//   acts          what is staged, by child
//   handles       what became of a handle: PROMISED -> POSTING -> EFFECTUATED | CANNOT_POST, or PROMISED -> RELEASED;
//                 USED is a handle that is used up without a promise
//   reservations  what the provider may hold for us; a row goes only when the provider has confirmed its end, or the effect
//   registers     the registerId of the first read of a composite
//   revoked, meta
//
// `agenda` is what has to be done and when. It is memory only, and is built from the tables at every start.
//
// `flaw` switches one mistake on (see faults.json); `ways` chooses between things that the page leaves open.
import { createHash, createHmac, randomUUID, timingSafeEqual, createPublicKey, verify as verifySignature } from 'node:crypto';

const actsOfAllInstances = new Map(); // used by the fault acts-shared-in-process only

export const canon = (v) => {
  if (Array.isArray(v)) return `[${v.map(canon).join(',')}]`;
  if (v !== null && typeof v === 'object') {
    return `{${Object.keys(v).sort().map((k) => `${JSON.stringify(k)}:${canon(v[k])}`).join(',')}}`;
  }
  return JSON.stringify(v);
};
export const digestOf = (act) => `sha256:${createHash('sha256').update(canon(act), 'utf8').digest('hex')}`;
const pair = (a, b) => JSON.stringify([a, b]);
const refusal = (reasonCode) => ({ decision: 'REJECTED', reasonCode });
const failure = (kind, reasonCode) =>
  Object.assign(new Error(reasonCode), { code: kind === 'definite' ? -32010 : -32011, data: { kind, reasonCode } });
const isDefinite = (e) => {
  const kind = e?.data?.kind;
  if (kind === 'definite' || kind === 'indefinite') return kind === 'definite';
  return [-32010, -32700, -32600, -32601, -32602].includes(e?.code);
};

const usual = {
  name: 'table-sink',
  sinkId: 'table-sink-1',
  capabilities: {},        // added to ours; undefined takes one away
  batchMs: 0,              // posts and releases are done by a job that runs this often
  silentLog: 'hold',       // what commit and abort answer when the log is silent: hold, prepared, error
  writesOnAbort: false,    // abort on an empty log writes ABORT
  readsTwice: false,       // reads the log before it reserves as well
  keepsAfterRefusal: false,
  alertsAtEachRetry: false,
  verifiesAlways: false,
  strictStore: false,      // commit and abort are errors while the store is down
  sameWhileDown: false,    // a repeated prepare is PREPARED also while the store is down
  receipts: true,
  reports: true,
  ownLedger: false,        // reservesAt sink
  realClock: false,
  retryMs: 5000,
  postRetryMs: 1000,
  postRetryMaxMs: 300000,
  freesAfterAnswer: false, // what a refused prepare reserved is released after the answer
  expiryMs: 0,             // providerExpiryMs
  pollMs: 0,               // asks the log now and then while PREPARED, and does not wait to be told
  looksFirst: false,       // looks for the effect before the first post as well
  usedSays: 'REJECTED',    // what status says of a handle that is used up without a promise
  cannotPostAtOnce: false, // does not ask the provider for what has expired there
};

export function build({ flaw, ways } = {}) {
  const is = (name) => flaw === name;
  const way = { ...usual, ...ways };

  return function createSink(host) {
    let closed = false;
    const never = () => new Promise(() => {});
    const disk = host.disk;

    // ---- the store -------------------------------------------------------------------------------------------------
    const table = (name) => {
      const prefix = `${name}\n`;
      return {
        get: (key) => disk.get(prefix + key),
        put: (key, row) => void (closed || disk.set(prefix + key, Object.freeze(row))),
        patch(key, change) { this.put(key, { ...this.get(key), ...change }); return this.get(key); },
        drop: (key) => void (closed || disk.delete(prefix + key)),
        all: () => [...disk].filter(([k]) => k.startsWith(prefix)).map(([k, row]) => [k.slice(prefix.length), row]),
      };
    };
    const acts = table('acts'), handles = table('handles'), reservations = table('reservations');
    const registers = table('registers'), revoked = table('revoked'), meta = table('meta');

    // ---- memory ----------------------------------------------------------------------------------------------------
    let keys = [], storeDown = false, clock = 0, ahead = 0, ticker, questions = 0, startId = randomUUID();
    const agenda = new Map();      // "kind id" -> time
    const running = new Map();     // "kind id" -> promise
    const flights = new Map();     // handleId -> prepare under way
    const stuck = new Set();       // those of `running` whose call the other side keeps
    const tries = new Map();
    const heard = new Map();       // handleId -> number of the last question to the log that was answered
    const decisionsByName = new Map(); // used by the fault decision-cached-by-name only
    const registersHere = new Map(), revokedHere = new Set(), actsHere = new Map(); // used by faults only

    const now = () => (way.realClock ? Date.now() + ahead : clock);
    const plan = (kind, id, at) => void agenda.set(`${kind} ${id}`, at);
    const call = async (method, params) => {
      if (closed) return never();
      try {
        const result = await host.call(method, params);
        return closed ? never() : result ?? {};
      } catch (e) {
        if (closed) return never();
        throw e;
      }
    };
    const alert = (row, reasonCode, message) => {
      if (!closed) host.notify('alert', { compositeId: is('alert-names-child') ? row.childId : row.compositeId, reasonCode, message });
    };

    // ---- what is staged --------------------------------------------------------------------------------------------
    const stagedText = (compositeId, childId) => {
      const key = pair(compositeId, childId);
      if (is('staged-act-lost-in-crash')) return actsHere.get(key);
      if (is('acts-shared-in-process')) return actsOfAllInstances.get(key);
      return acts.get(key)?.text;
    };
    const stagedDigest = (compositeId, childId) => {
      const text = stagedText(compositeId, childId);
      return text === undefined ? undefined : digestOf(JSON.parse(text));
    };

    // ---- handles ---------------------------------------------------------------------------------------------------
    const genuine = (h) => {
      try {
        const { signature, ...signed } = h;
        const key = keys.find((k) => k.kid === signature.kid && (k.use === 'ped' || is('key-use-unchecked')));
        if (!key || key.alg !== signature.alg) return false;
        const text = Buffer.from(canon(signed), 'utf8');
        const value = Buffer.from(signature.value, 'base64url');
        if (value.toString('base64url') !== signature.value) return false;
        if (key.alg === 'HS256') {
          const right = createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(text).digest();
          return right.length === value.length && timingSafeEqual(right, value);
        }
        if (key.alg === 'Ed25519' || key.alg === 'EdDSA') return verifySignature(null, text, createPublicKey({ key: key.jwk, format: 'jwk' }), value);
        return false;
      } catch {
        return false;
      }
    };
    const isRevoked = (h) =>
      (is('revocation-lost-in-crash') ? revokedHere.has(h.handleId) : revoked.get(h.handleId) !== undefined)
      || (!is('generation-unchecked') && h.generation !== (meta.get('generation')?.current ?? 1));
    const bound = (h, p) => (is('sink-id-unchecked') || h.sinkId === way.sinkId)
      && h.compositeId === p.compositeId && h.childId === p.childId
      && (is('list-digest-unchecked') || h.compositeDigest === p.compositeDigest);
    const rowsOf = (compositeId, childId) =>
      handles.all().map(([, row]) => row).filter((r) => r.compositeId === compositeId && r.childId === childId);
    const PROMISES = ['PROMISED', 'POSTING', 'EFFECTUATED', 'CANNOT_POST'];
    const rival = (p, handleId) => rowsOf(p.compositeId, p.childId).some((r) => r.handleId !== handleId
      && (PROMISES.includes(r.phase) || (is('refusal-spends-child') && r.phase === 'USED')));

    const useUp = (h, reasonCode) => {
      if (handles.get(h.handleId)) return;
      handles.put(h.handleId, {
        handleId: h.handleId, compositeId: h.compositeId, compositeDigest: h.compositeDigest, childId: h.childId,
        actDigest: h.actDigest, phase: 'USED', reasonCode, order: handles.all().length,
      });
    };

    // ---- answers ---------------------------------------------------------------------------------------------------
    const stateOf = (row) => {
      if (row.phase === 'PROMISED') return row.holding ? 'HOLD' : 'PREPARED';
      return row.phase === 'USED' ? 'REJECTED' : row.phase;
    };
    const answer = (row, decision = stateOf(row)) => {
      const out = { decision };
      if (decision === 'HOLD' && !is('hold-without-code')) out.reasonCode = 'EF-048';
      if (decision === 'CANNOT_POST') out.reasonCode = 'CANNOT_POST';
      if (decision === 'REJECTED') return refusal(row.reasonCode ?? 'EF-040');
      if (way.receipts) {
        out.receipt = {
          sinkId: way.sinkId, compositeId: row.compositeId, compositeDigest: row.compositeDigest, childId: row.childId,
          handleId: row.handleId,
          actDigest: is('receipt-of-what-is-staged') ? stagedDigest(row.compositeId, row.childId) : row.actDigest,
          decision, at: now(),
        };
        if (out.reasonCode) out.receipt.reasonCode = out.reasonCode;
        if (decision === 'EFFECTUATED' || (is('receipt-promises-effect') && decision === 'POSTING')) {
          out.receipt.effectId = `effect ${row.handleId}`;
        }
      }
      return out;
    };

    // ---- the log ---------------------------------------------------------------------------------------------------
    const decisionIn = (r) => {
      if (r.value === 'RETIRED') {
        if (is('retired-not-understood')) return null;
        return r.retiredValue === 'COMMIT' || r.retiredValue === 'ABORT' ? r.retiredValue : null;
      }
      return ['EMPTY', 'COMMIT', 'ABORT'].includes(r.value) ? r.value : null;
    };
    const sameRegister = (p, r) => {
      if (is('register-not-compared')) return true;
      if (r.registerId == null) return false;
      const key = pair(p.compositeId, p.compositeDigest);
      const first = is('register-lost-in-crash') ? registersHere.get(key) : registers.get(key)?.registerId;
      if (first === undefined) {
        registersHere.set(key, r.registerId);
        registers.put(key, { registerId: r.registerId });
        return true;
      }
      return first === r.registerId;
    };
    /** EMPTY, COMMIT, ABORT, or null if the log has not said one of them. */
    const readLog = async (p) => {
      if (is('decision-cached-by-name') && decisionsByName.has(p.compositeId)) return decisionsByName.get(p.compositeId);
      try {
        const r = await call('log.read', { compositeId: p.compositeId, compositeDigest: p.compositeDigest });
        const value = decisionIn(r);
        if (value === null || !sameRegister(p, r)) return null;
        if (value !== 'EMPTY') decisionsByName.set(p.compositeId, value);
        return value;
      } catch {
        return null;
      }
    };
    const writeAbort = async (p) => {
      let r;
      try {
        r = await call('log.cas', {
          compositeId: p.compositeId, compositeDigest: p.compositeDigest, value: 'ABORT', writer: way.sinkId,
        });
      } catch (e) {
        if (e?.code !== -32021) return null;
        if (is('refused-write-counts-as-won')) return 'ABORT';
        r = { outcome: 'refused' };
      }
      if (r.registerId != null && !sameRegister(p, r)) return null;
      if (r.outcome === 'won') return r.value == null || r.value === 'ABORT' ? 'ABORT' : null;
      if (r.outcome !== 'refused') return null;
      if (r.value === 'COMMIT' || r.value === 'ABORT') return r.value;
      if (r.value != null && r.value !== 'RETIRED') return null;
      const value = decisionIn(r) ?? await readLog(p);
      return value === 'EMPTY' ? null : value;
    };

    // ---- a promise and its end -------------------------------------------------------------------------------------
    const hold = (id) => {
      const row = handles.get(id);
      const silent = is('hold-entered-silently') || (is('only-first-hold-alerts') && row.heldBefore);
      if (!row.holding) handles.patch(id, { holding: true, heldBefore: true, alertOwed: !silent });
      if (!silent && (handles.get(id).alertOwed || way.alertsAtEachRetry)) {
        alert(row, 'EF-048', `the decision log of ${row.compositeId} cannot be reached; ${row.childId} keeps its reservation`);
        handles.patch(id, { alertOwed: false });
      }
      if (!(is('hold-asks-once') && row.holding)) plan('ask', id, now() + way.retryMs);
      return handles.get(id);
    };
    const decide = (id, value) => {
      const row = handles.get(id);
      agenda.delete(`deadline ${id}`);
      agenda.delete(`ask ${id}`);
      if (value === 'COMMIT') {
        handles.patch(id, { phase: 'POSTING', holding: false });
        const late = way.expiryMs && now() > row.reservedAt + way.expiryMs;
        if (late && way.cannotPostAtOnce) cannotPost(id);
        else plan('post', id, soon());
      } else {
        handles.patch(id, { phase: 'RELEASED', holding: false });
        plan('release', row.reservationId, soon());
      }
      return handles.get(id);
    };
    const soon = () => (way.batchMs ? (Math.floor(now() / way.batchMs) + 1) * way.batchMs : now());

    /** Asks the log about a promise and does what the table says. `by`: timer, commit, abort. */
    const consult = async (id, by) => {
      const question = ++questions;
      const before = handles.get(id);
      const value = await readLog(before);
      let row = handles.get(id);
      if (row.phase !== 'PROMISED') {
        if (is('late-answer-believed') && value === null && row.phase !== 'RELEASED') {
          handles.patch(id, { phase: 'PROMISED' });
          return hold(id);
        }
        return row;
      }
      if (value === 'COMMIT' || value === 'ABORT') return decide(id, value);
      if ((heard.get(id) ?? 0) > question) return row; // a later question has its answer already
      heard.set(id, question);
      if (value === null) {
        if (is('abort-believed-in-hold') && by === 'abort' && row.holding) return decide(id, 'ABORT');
        if (by !== 'timer' && !row.holding && now() < row.deadline && way.silentLog !== 'hold') {
          if (way.silentLog === 'error') throw failure('definite', 'LOG_UNREACHABLE');
          return row;
        }
        return hold(id);
      }
      const fired = now() >= row.deadline;
      if (is('hold-unsettled-when-log-returns') && row.holding && fired) {
        agenda.delete(`ask ${id}`);
        return handles.patch(id, { holding: false });
      }
      if (!fired && !(by === 'abort' && way.writesOnAbort)) {
        agenda.delete(`ask ${id}`);
        return row.holding ? handles.patch(id, { holding: false }) : row;
      }
      const written = await writeAbort(row);
      row = handles.get(id);
      if (row.phase !== 'PROMISED') return row;
      return written === null ? hold(id) : decide(id, written);
    };

    const later = (kind, id) => {
      const n = tries.get(`${kind} ${id}`) ?? 0;
      tries.set(`${kind} ${id}`, n + 1);
      const wait = Math.min(way.postRetryMs * 2 ** Math.min(n, 20), way.postRetryMaxMs);
      plan(kind, id, way.batchMs ? soon() : now() + wait);
    };
    const keyOf = (row) => (is('new-key-after-restart') ? `post <${row.handleId}> ${startId}` : `post <${row.handleId}>`);
    const effect = (id, reference) => {
      const row = handles.patch(id, { phase: 'EFFECTUATED', reference });
      reservations.drop(row.reservationId); // the effect has ended it
    };
    const cannotPost = (id) => {
      const row = handles.patch(id, { phase: 'CANNOT_POST', alertOwed: true });
      if (!is('refusal-not-escalated')) alert(row, 'CANNOT_POST', `${row.childId} of ${row.compositeId} must be posted, and cannot be`);
      handles.patch(id, { alertOwed: false });
      if (!way.keepsAfterRefusal) plan('release', row.reservationId, soon());
    };

    const jobs = {
      deadline: (id) => (handles.get(id)?.phase === 'PROMISED' ? consult(id, 'timer') : undefined),
      ask: (id) => (handles.get(id)?.phase === 'PROMISED' ? consult(id, 'timer') : undefined),
      async poll(id) {
        if (handles.get(id)?.phase !== 'PROMISED') return;
        plan('poll', id, now() + way.pollMs);
        if (!handles.get(id).holding) await consult(id, 'poll');
      },
      async post(id) {
        const row = handles.get(id);
        if (row?.phase !== 'POSTING') return;
        const idempotencyKey = keyOf(row);
        const again = () => { if (!is('capture-tried-once')) later('post', id); };
        if ((row.sent || way.looksFirst) && !is('repeat-post-unseen')) {
          try {
            const seen = await call('world.lookup', { idempotencyKey });
            if (handles.get(id).phase !== 'POSTING') return;
            if (seen.found === true) return effect(id, seen.providerReference);
          } catch {
            return again();
          }
        }
        handles.patch(id, { sent: true });
        const text = is('staged-now-is-posted') ? stagedText(row.compositeId, row.childId) : row.text;
        try {
          const r = await call('world.post', {
            compositeId: row.compositeId, childId: row.childId, act: JSON.parse(text), handleId: id, idempotencyKey,
          });
          if (handles.get(id).phase !== 'POSTING') return;
          if (r.accepted === true) return effect(id, r.providerReference);
          if (r.final === true || is('busy-provider-counts-as-refusal')) return cannotPost(id);
          handles.patch(id, { sent: row.sent });
        } catch (e) {
          if (isDefinite(e)) handles.patch(id, { sent: row.sent }); // this attempt did nothing; an earlier one may have
          if (is('posting-falls-back-to-hold') && await readLog(row) === null) {
            handles.patch(id, { phase: 'PROMISED' });
            hold(id);
            return;
          }
        }
        again();
      },
      async release(id) {
        const row = reservations.get(id);
        if (!row) return;
        if (way.ownLedger) return reservations.drop(id);
        for (let attempt = 0; attempt < 2; attempt++) { // a lost reply is asked for once more at once
          try {
            const r = await call('world.release', { reservationId: id, handleId: row.handleId, idempotencyKey: `end ${id}` });
            if (r.accepted === true) return reservations.drop(id);
            break;
          } catch (e) {
            if (isDefinite(e)) break;
          }
        }
        if (!is('void-tried-once')) later('release', id);
      },
    };
    /** Does one thing of the agenda now, unless it is being done. */
    const work = (kind, id) => {
      const key = `${kind} ${id}`;
      if (running.has(key)) return undefined;
      agenda.delete(key);
      const done = Promise.resolve().then(() => (closed ? undefined : jobs[kind](id))).catch((e) => {
        if (!closed) console.error(key, e);
      }).finally(() => { running.delete(key); stuck.delete(key); });
      running.set(key, done);
      return done;
    };
    /** What the agenda has for this promise is done before the answer, unless a batch does it. */
    const workOff = async (id) => {
      const row = handles.get(id);
      if (way.batchMs) return;
      if (row.phase === 'POSTING') await work('post', id);
      else if (agenda.has(`release ${row.reservationId}`)) await work('release', row.reservationId);
    };
    /** Releases what nothing was promised with. `mayFollow`: the answer need not wait for it. */
    const free = async (reservationId, mayFollow = true) => {
      plan('release', reservationId, soon());
      if (mayFollow && (way.freesAfterAnswer || way.batchMs)) return false;
      await work('release', reservationId);
      return reservations.get(reservationId) === undefined;
    };

    // ---- prepare ---------------------------------------------------------------------------------------------------
    const reserve = async (p) => {
      const h = p.handle;
      const id = h.handleId;
      const text = stagedText(p.compositeId, p.childId);
      if (way.readsTwice) {
        const early = await readLog(p);
        if (early === null) throw failure('definite', 'LOG_UNREACHABLE');
        if (early !== 'EMPTY') { useUp(h, 'LATE_PREPARE'); return refusal('LATE_PREPARE'); }
      }
      const reservationId = is('one-reservation-id-per-handle') ? `hold ${id}` : `hold ${randomUUID()}`;
      const entry = { handleId: id, compositeId: p.compositeId, childId: p.childId, stands: false };
      if (!is('reserve-intent-not-recorded')) reservations.put(reservationId, entry); // before the provider hears of it
      if (!way.ownLedger) {
        let r;
        try {
          r = await call('world.reserve', {
            reservationId, handleId: id, compositeId: p.compositeId, childId: p.childId, idempotencyKey: reservationId,
          });
        } catch (e) {
          if (isDefinite(e) || is('lost-reserve-forgotten')) {
            reservations.drop(reservationId);
            throw failure('definite', 'NOT_NOW');
          }
          reservations.put(reservationId, entry);
          throw failure(await free(reservationId) ? 'definite' : 'indefinite', 'RESERVATION_UNKNOWN');
        }
        if (r.accepted !== true) {
          reservations.drop(reservationId);
          if (r.final !== true) throw failure('definite', 'NOT_NOW');
          if (!is('refused-act-not-recorded')) useUp(h, 'ACT_REFUSED');
          return refusal('ACT_REFUSED');
        }
      }
      const reservedAt = now();
      if (!is('reserve-intent-not-recorded')) reservations.put(reservationId, { ...entry, stands: true });
      const owe = () => reservations.put(reservationId, { ...entry, stands: true });
      const value = await readLog(p);

      // From here to the record of the promise nothing else runs.
      if (value === null) {
        if (is('silent-log-keeps-reservation')) throw failure('definite', 'LOG_UNREACHABLE');
        owe();
        throw failure(await free(reservationId) ? 'definite' : 'indefinite', 'LOG_UNREACHABLE');
      }
      const refuse = async (reasonCode) => {
        owe();
        await free(reservationId, reasonCode === 'LATE_PREPARE');
        return refusal(reasonCode);
      };
      if (value !== 'EMPTY' || (handles.get(id) && !is('twin-prepares-not-joined'))) {
        useUp(h, 'LATE_PREPARE');
        if (is('late-prepare-keeps-reservation')) return refusal('LATE_PREPARE');
        return refuse('LATE_PREPARE');
      }
      if (storeDown) return refuse('EF-081');
      if (isRevoked(h) && !is('no-second-look-at-revocation')) return refuse('EF-041');
      if (stagedDigest(p.compositeId, p.childId) !== h.actDigest) return refuse('EF-023');
      if (rival(p, id) && !is('twin-handle-unchecked')) return refuse('EF-040');
      const deadline = now() + p.ttlMs;
      if (is('reserve-intent-not-recorded')) owe();
      handles.put(id, {
        handleId: id, compositeId: p.compositeId, compositeDigest: p.compositeDigest, childId: p.childId,
        actDigest: h.actDigest, text, phase: 'PROMISED', holding: false, sent: false, reservationId, reservedAt,
        ttlMs: p.ttlMs, deadline, order: handles.all().length,
      });
      plan('deadline', id, deadline);
      if (way.pollMs) plan('poll', id, now() + way.pollMs);
      return answer(handles.get(id), 'PREPARED');
    };

    const prepare = async (p) => {
      const h = p.handle;
      if (storeDown && !way.sameWhileDown) return refusal('EF-081');
      if (!genuine(h) || h.handleType === 'COMPOSITE') return refusal(storeDown ? 'EF-081' : 'EF-040');
      const row = handles.get(h.handleId);
      if (row) {
        const live = row.phase === 'PROMISED' || row.phase === 'POSTING';
        if (!live || !bound(h, p) || row.childId !== p.childId || row.compositeId !== p.compositeId) {
          return refusal(storeDown ? 'EF-081' : 'EF-040');
        }
        if (is('deadline-renewed-by-repeat') && row.phase === 'PROMISED') {
          handles.patch(h.handleId, { deadline: now() + p.ttlMs });
          plan('deadline', h.handleId, now() + p.ttlMs);
        }
        return answer(row, 'PREPARED');
      }
      if (storeDown) return refusal('EF-081');
      if (stagedDigest(p.compositeId, p.childId) !== h.actDigest) return refusal('EF-023');
      if (!bound(h, p)) return refusal('EF-040');
      if (now() >= h.expiresAt || isRevoked(h)) return refusal('EF-041');
      if (rival(p, h.handleId) && !is('twin-handle-unchecked')) return refusal('EF-040');
      if (is('twin-prepares-not-joined')) return reserve(p);
      let flight = flights.get(h.handleId);
      if (!flight) {
        flight = reserve(p).finally(() => flights.delete(h.handleId));
        flights.set(h.handleId, flight);
      }
      return flight;
    };

    // ---- commit and abort ------------------------------------------------------------------------------------------
    const told = async (p, by) => {
      const h = p.handle;
      const id = h.handleId;
      if (storeDown && way.strictStore) throw failure('definite', 'STORE_DOWN');
      let row = handles.get(id);
      if (way.verifiesAlways && !genuine(h)) return refusal('EF-040');
      if (!row || row.phase === 'USED') {
        if (!genuine(h) || h.handleType === 'COMPOSITE' || !bound(h, p)) return refusal('EF-040');
        if (rival(p, id)) return refusal('EF-040');
        const value = await readLog(p);
        row = handles.get(id);
        if (!row || row.phase === 'USED') {
          if (value === 'COMMIT' || value === 'ABORT') {
            if (!is('late-commit-not-recorded')) useUp(h, 'LATE_PREPARE');
            return refusal('LATE_PREPARE');
          }
          return row ? answer(row) : { decision: 'NEVER_PREPARED' };
        }
      }
      if (row.phase === 'PROMISED') await consult(id, by);
      await workOff(id);
      return answer(handles.get(id));
    };

    // ---- time ------------------------------------------------------------------------------------------------------
    const due = (until) => [...agenda].filter(([key, at]) => at <= until && !running.has(key)).sort((a, b) => a[1] - b[1]);
    const start = (key) => { const cut = key.indexOf(' '); return work(key.slice(0, cut), key.slice(cut + 1)); };
    /** Waits for what runs, but not for a call that the other side keeps: nobody waits for another one's answer. */
    const quiet = async () => {
      const awaited = [...running].filter(([key]) => !stuck.has(key));
      if (awaited.length === 0) return;
      let timer;
      const patience = new Promise((r) => { timer = setTimeout(r, 300, 'late'); });
      const end = await Promise.race([Promise.all(awaited.map(([, done]) => done)), patience]);
      clearTimeout(timer);
      if (end === 'late') for (const [key] of awaited) if (running.has(key)) stuck.add(key);
    };
    let turn = Promise.resolve();
    const advance = async (ms) => {
      const target = clock + ms;
      for (;;) {
        const [next] = due(target);
        if (!next) {
          if ([...running.keys()].every((key) => stuck.has(key))) break;
          await quiet();
          continue;
        }
        clock = Math.max(clock, next[1]);
        for (const [key] of due(clock)) start(key);
        await quiet();
      }
      clock = target;
      return { now: clock };
    };

    const recover = () => {
      for (const [id, row] of handles.all()) {
        if (row.phase === 'PROMISED') {
          let { deadline } = row;
          if (is('deadline-restarted-by-crash')) deadline = handles.patch(id, { deadline: now() + row.ttlMs }).deadline;
          if (!is('deadline-lost-in-crash')) plan('deadline', id, deadline);
          if (way.pollMs) plan('poll', id, now());
          if (row.holding) {
            if (row.alertOwed) hold(id);
            plan('ask', id, now());
          }
        }
        if (row.phase === 'POSTING' && !is('posting-not-resumed')) plan('post', id, soon());
        if (row.phase === 'CANNOT_POST') {
          if (is('refusal-forgotten-in-crash')) {
            handles.patch(id, { phase: 'POSTING' });
            plan('post', id, soon());
          } else if (row.alertOwed) cannotPost(id);
        }
      }
      for (const [id, row] of reservations.all()) {
        const owner = handles.get(row.handleId);
        const needed = owner?.reservationId === id && (['PROMISED', 'POSTING'].includes(owner.phase)
          || (owner.phase === 'CANNOT_POST' && way.keepsAfterRefusal));
        if (needed) continue;
        if (is('owed-release-lost-in-crash') && owner?.phase === 'RELEASED') continue;
        plan('release', id, soon());
      }
    };

    // ---- the methods -----------------------------------------------------------------------------------------------
    const methods = {
      initialize(p) {
        clock = p.now;
        if (way.realClock) { // how far the clock of the first start was ahead of ours
          if (!meta.get('ahead')) meta.put('ahead', { ms: p.now - Date.now() });
          ahead = meta.get('ahead').ms;
        }
        keys = p.keys ?? [];
        recover();
        if (way.realClock) ticker ??= setInterval(() => { for (const [key] of due(now())) start(key); }, 10);
        const capabilities = {
          prepare: true, virtualClock: true, world: true, reservesAt: 'provider', revocation: true, faults: ['consumeStore'],
          webhooks: true, signatures: ['HS256'], retryMs: way.retryMs, ttl: { minMs: way.retryMs, maxMs: 86400000 },
          ...way.capabilities,
        };
        for (const [name, value] of Object.entries(capabilities)) if (value === undefined) delete capabilities[name];
        return { protocolVersion: '0.1', sink: { name: way.name, version: '1.0.0' }, sinkId: way.sinkId, capabilities };
      },
      'sink.stage'(p) {
        const text = JSON.stringify(p.act);
        actsHere.set(pair(p.compositeId, p.childId), text);
        if (is('acts-shared-in-process')) actsOfAllInstances.set(pair(p.compositeId, p.childId), text);
        acts.put(pair(p.compositeId, p.childId), { text });
        return {};
      },
      'sink.prepare': prepare,
      'sink.commit': (p) => told(p, 'commit'),
      'sink.abort': (p) => told(p, 'abort'),
      'sink.status'(p) {
        const rows = rowsOf(p.compositeId, p.childId).sort((a, b) => a.order - b.order);
        const row = rows.filter((r) => r.phase !== 'USED').at(-1) ?? rows.at(-1);
        if (!row || (row.phase === 'USED' && way.usedSays === 'NEVER_PREPARED')) return { state: 'NEVER_PREPARED' };
        const { decision, reasonCode } = answer(row);
        return reasonCode ? { state: decision, reasonCode } : { state: decision };
      },
      'sink.effects': () => ({
        effects: handles.all().filter(([, r]) => r.phase === 'EFFECTUATED')
          .map(([, r]) => ({ compositeId: r.compositeId, childId: r.childId, actDigest: r.actDigest })),
      }),
      'sink.reservations': () => ({
        reservations: reservations.all().filter(([, r]) => r.stands)
          .map(([, r]) => ({ compositeId: r.compositeId, childId: r.childId })),
      }),
      'sink.revoke'(p) {
        if (p.handleId != null) {
          revoked.put(p.handleId, { at: now() });
          revokedHere.add(p.handleId);
          if (is('revocation-ends-promise') && handles.get(p.handleId)?.phase === 'PROMISED') decide(p.handleId, 'ABORT');
        }
        if (p.generation != null) meta.put('generation', { current: p.generation });
        return {};
      },
      'fault.set'(p) { storeDown = p.consumeStore === 'down'; return {}; },
      'world.event'(p) {
        // A reason to look, no more.
        const row = handles.all().map(([, r]) => r).find((r) => r.phase !== 'USED'
          && (keyOf(r) === p.idempotencyKey || r.reservationId === p.idempotencyKey || r.reservationId === p.reservationId));
        if (!row) return {};
        if (is('event-ends-promise') && p.type === 'reservation.expired' && row.phase === 'PROMISED') decide(row.handleId, 'ABORT');
        if (is('event-proves-refusal') && p.type === 'effect.refused' && row.phase === 'POSTING') cannotPost(row.handleId);
        if (row.phase === 'POSTING' && !way.batchMs) plan('post', row.handleId, now());
        return {};
      },
      'clock.advance'(p) {
        const mine = turn.then(() => advance(p.ms));
        turn = mine.catch(() => {});
        return mine;
      },
      shutdown() { return {}; },
    };
    if (!way.reports) { delete methods['sink.effects']; delete methods['sink.reservations']; }

    return {
      async handle(method, params) {
        if (!Object.hasOwn(methods, method)) {
          throw Object.assign(new Error(`no method ${method}`), { code: -32601, data: { kind: 'definite' } });
        }
        return methods[method](params ?? {});
      },
      close() { closed = true; clearInterval(ticker); agenda.clear(); },
    };
  };
}

export const createSink = build({});
