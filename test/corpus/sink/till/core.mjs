// A till between the composite coordinator and an ERP booking system or card processor.
//
//   journal   one append-only text; every line is [table, key, row]; several lines are written at once or not at all
//   tickets   handleId -> what became of the handle
//   debts     reservationId -> a release that is owed until the provider has confirmed it
//   alarms    name -> {at, job}; the only way in which the till does something by itself
//
// There is no lock around a call to the outside: after every await the ticket is read again, and a transition is one
// synchronous step. Only prepares for the same child wait for each other.
//
// `house` are the rules of the house (correct either way); `flaw` switches one mistake on, for ./faults.
import { createHash, createHmac, createPublicKey, timingSafeEqual, verify } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const HOUSE = {
  name: 'kontor', sinkId: 'kontor-till-1', retryMs: 2_000, ttl: { minMs: 10_000, maxMs: 3_600_000 }, longestPauseMs: 300_000,
  capabilities: {}, signatures: ['HS256'],
  ownLedger: false, // reservations in our own book
  ownClock: false, // timers of the machine instead of clock.advance
  journalFile: false, // a file in dataDir instead of host.disk
  postAfterMs: 0, releaseAfterMs: 0, // queues
  abortWrites: true, // `abort` on an empty log writes ABORT
  commitOutage: 'HOLD', // or PREPARED, or error: what `commit` says while the log does not answer
  settleLost: false, // a lost reserve is released before the answer, which is definite then
  lookFirst: false, // look-up also before the first post
  readTwice: false, // prepare reads the log before the reservation too
  watchMs: 0, // look into the log now and then while PREPARED
  freeUnpostable: false, // CANNOT_POST gives the reservation back
  lazy: false, // recover with the first request after initialize
  alertEveryTime: false, alertAsks: false, receipts: true, extras: false, ignoresStore: false, pollsMs: 0, expiryMs: 0,
  alertCode: undefined, prefix: '', missing: [], patienceMs: 40,
};

const LIVE = new Set(['PREPARED', 'HOLD', 'POSTING']);
const OPEN = new Set(['PREPARED', 'HOLD']);
const TAKEN = new Set([...LIVE, 'EFFECTUATED', 'CANNOT_POST']);

export const canon = (value) => {
  if (Array.isArray(value)) return `[${value.map(canon).join()}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  return `{${Object.keys(value).sort().map((key) => `${JSON.stringify(key)}:${canon(value[key])}`).join()}}`;
};
const sha = (text) => `sha256:${createHash('sha256').update(text, 'utf8').digest('hex')}`;
export const digest = (act) => sha(canon(act));

export const mistake = (code, kind, reasonCode) =>
  Object.assign(new Error(reasonCode.toLowerCase().replaceAll('_', ' ')), { code, data: { kind, reasonCode } });
const notNow = (reasonCode) => mistake(-32010, 'definite', reasonCode);
const unsure = (reasonCode) => mistake(-32011, 'indefinite', reasonCode);
export const isDefinite = ({ code, data }) =>
  data?.kind ? data.kind === 'definite' : [-32010, -32700, -32600, -32601, -32602].includes(code);

const never = new Promise(() => {});
const withoutGaps = (object) => Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined));
const mapDeep = (value, fn) => {
  if (Array.isArray(value)) return value.map((one) => mapDeep(one, fn));
  if (value && typeof value === 'object') return Object.fromEntries(Object.entries(value).map(([k, v]) => [k, mapDeep(v, fn)]));
  return fn(value);
};

export const build = ({ flaw = '', ...chosen } = {}) => (host) => {
  const house = { ...HOUSE, ...chosen };
  const bad = (name) => name === flaw;

  // ---------------------------------------------------------------- journal
  const tables = { acts: new Map(), tickets: new Map(), debts: new Map(), registers: new Map(), revoked: new Map(), misc: new Map() };
  const { acts, tickets, debts, registers, revoked, misc } = tables;
  let dead = false;
  const file = () => join(host.dataDir, 'journal.ndjson');
  const readJournal = () => (house.journalFile ? (existsSync(file()) ? readFileSync(file(), 'utf8') : '') : host.disk.get('journal') ?? '');
  const apply = ([table, key, row]) => {
    if (row === null) tables[table].delete(key);
    else tables[table].set(key, { ...tables[table].get(key), ...row });
  };
  /** Writes rows together: [table, key, row to merge, or null to strike out]. */
  const write = (...rows) => {
    if (dead) throw new Error('closed');
    const kept = rows.filter((row) => !forgets(row));
    if (kept.length) {
      const text = kept.map((row) => `${JSON.stringify(row)}\n`).join('');
      if (house.journalFile) appendFileSync(file(), text);
      else host.disk.set('journal', (host.disk.get('journal') ?? '') + text);
    }
    rows.forEach(apply);
  };
  const forgets = ([table, , row]) => // flaws: rows that never reach the disk
    (bad('promise-in-memory') && table === 'tickets' && row?.phase === 'PREPARED') ||
    (bad('staged-in-memory') && table === 'acts') ||
    (bad('revocation-in-memory') && table === 'revoked') ||
    (bad('register-in-memory') && table === 'registers') ||
    (bad('refusal-in-memory') && table === 'tickets' && row?.reason === 'ACT_REFUSED') ||
    (bad('cannot-post-in-memory') && table === 'tickets' && row?.phase === 'CANNOT_POST') ||
    (bad('release-owed-in-memory') && table === 'debts' && row !== null && !row.cut) ||
    (bad('intent-not-written') && table === 'tickets' && row?.phase === 'TAKING');

  // ---------------------------------------------------------------- outside
  let pulse = 0;
  const call = async (method, params) => {
    if (dead) return never;
    pulse += 1;
    let result;
    let error;
    try {
      result = await host.call(method, params);
    } catch (caught) {
      error = caught;
    }
    pulse += 1;
    if (dead) return never; // a process that was killed does not go on
    if (error) throw error;
    return result;
  };
  let bells = 0;
  const alert = (compositeId, reasonCode, message, noted = () => {}) => {
    if (dead) return;
    const told = { compositeId: bad('alert-names-newest') ? misc.get('newest').id : compositeId, reasonCode: house.alertCode ?? reasonCode, message };
    if (!house.alertAsks) {
      host.notify('alert', told);
      return noted();
    }
    const tell = async () => {
      try { await call('alert', told); noted(); } catch { if (!dead) wake(`alert ${bells += 1}`, now() + house.retryMs, tell); }
    };
    background(tell);
  };

  // ---------------------------------------------------------------- time
  let virtual = 0;
  let started = 0;
  const now = () => (house.ownClock ? virtual + Date.now() - started : virtual);
  const alarms = new Map();
  const tasks = new Set();
  const background = (job) => {
    const task = Promise.resolve().then(job).catch((error) => dead || console.error(error)).finally(() => tasks.delete(task));
    tasks.add(task);
  };
  const wake = (name, at, job) => {
    clearTimeout(alarms.get(name)?.timer);
    const alarm = { at, job };
    alarms.set(name, alarm);
    if (house.ownClock) {
      alarm.timer = setTimeout(() => {
        if (dead || alarms.get(name) !== alarm) return;
        alarms.delete(name);
        background(job);
      }, Math.max(0, at - now()));
    }
  };
  const sleepOff = (name) => {
    clearTimeout(alarms.get(name)?.timer);
    alarms.delete(name);
  };
  /** Until nothing runs in the background, or all that runs waits for the other side. */
  const quiet = async () => {
    while (tasks.size) {
      const before = pulse;
      let timer;
      await Promise.race([Promise.allSettled([...tasks]), new Promise((done) => { timer = setTimeout(done, house.patienceMs); })]);
      clearTimeout(timer);
      if (tasks.size && pulse === before) return;
    }
  };
  let clockQueue = Promise.resolve();
  const advance = (ms) => (clockQueue = clockQueue.then(async () => {
    const until = virtual + ms;
    let last;
    for (let pass = 0; ; pass += 1) {
      await quiet();
      const due = [...alarms].filter(([, { at }]) => at <= until).sort((a, b) => a[1].at - b[1].at);
      if (!due.length || (bad('one-alarm-per-advance') && pass)) break;
      virtual = Math.max(virtual, due[0][1].at);
      last = virtual;
      for (const [name, { at, job }] of due) {
        if (at > virtual) break;
        alarms.delete(name);
        if (bad('advance-does-not-wait')) setTimeout(() => dead || background(job), 60);
        else background(job);
      }
    }
    virtual = until;
    return { now: bad('now-of-last-alarm') ? last ?? until : until };
  }));

  // ---------------------------------------------------------------- names
  const fold = (id) => (bad('ids-normalised') ? id.normalize('NFKC').trim() : id);
  const childKey = ({ compositeId, childId }) =>
    bad('ids-joined') ? `${compositeId}/${childId}` : JSON.stringify([fold(compositeId), fold(childId)]);
  const compositeKey = ({ compositeId, compositeDigest }) =>
    JSON.stringify(bad('registers-by-id-only') ? [compositeId] : [compositeId, compositeDigest]);
  const siblings = (child) => [...tickets.values()].filter((ticket) => childKey(ticket) === childKey(child));
  const postKey = (ticket) => {
    if (bad('key-per-attempt')) return `${house.sinkId}/${ticket.handleId}/${ticket.tries ?? 0}`;
    if (bad('key-from-act')) return `${house.sinkId}/${ticket.compositeId}/${ticket.actDigest}`;
    return `${house.prefix}${house.sinkId}/${ticket.handleId}`;
  };

  // ---------------------------------------------------------------- handles
  let keys = [];
  const KNOWN = ['handleId', 'issuer', 'actDigest', 'sinkId', 'compositeId', 'compositeDigest', 'childId', 'reusePolicy', 'generation', 'expiresAt'];
  const genuine = (handle) => {
    if (!handle || typeof handle !== 'object' || typeof handle.handleId !== 'string') return false;
    if (handle.handleType === 'COMPOSITE' && !bad('composite-handle-accepted')) return false;
    const { signature, ...body } = handle;
    if (bad('alg-none-accepted') && signature?.alg === 'none') return true;
    const key = keys.find(({ kid, alg, use }) => kid === signature?.kid && alg === signature.alg && (use === 'ped' || bad('any-key-signs')));
    if (!key || !house.signatures.includes(key.alg) || typeof signature.value !== 'string') return false;
    const signed = Buffer.from(canon(bad('known-members-signed') ? Object.fromEntries(KNOWN.map((k) => [k, body[k]])) : body), 'utf8');
    const given = Buffer.from(signature.value, 'base64url');
    if (given.toString('base64url') !== signature.value) return false;
    if (key.alg === 'HS256') {
      const right = createHmac('sha256', Buffer.from(key.jwk.k, 'base64url')).update(signed).digest();
      return given.length === right.length && timingSafeEqual(given, right);
    }
    return verify(null, signed, createPublicKey({ key: key.jwk, format: 'jwk' }), given);
  };
  const digestOf = (act) => {
    if (bad('digest-without-nulls')) return digest(Object.fromEntries(Object.entries(act).filter(([, v]) => v !== null)));
    if (bad('digest-sorts-by-locale')) {
      const order = (v) => (Array.isArray(v) ? `[${v.map(order).join()}]` : v && typeof v === 'object'
        ? `{${Object.keys(v).sort((a, b) => a.localeCompare(b)).map((k) => `${JSON.stringify(k)}:${order(v[k])}`).join()}}` : JSON.stringify(v));
      return sha(order(act));
    }
    return digest(act);
  };
  const bound = (handle, to) =>
    (handle.sinkId === house.sinkId || bad('other-sink-accepted')) && handle.compositeId === to.compositeId &&
    (handle.compositeDigest === to.compositeDigest || bad('composite-digest-not-compared')) && handle.childId === to.childId;
  let storeDown = false;
  const generation = () => misc.get('generation')?.value ?? 1;
  /** The first defect of a handle that was never promised, as the code to refuse it with. */
  const defect = ({ handle, hint, ...to }) => {
    if (storeDown && !bad('store-down-ignored')) return 'EF-081';
    if (!genuine(handle)) return 'EF-040';
    const staged = acts.get(childKey(to))?.text ?? (bad('hint-is-good-enough') && hint ? JSON.stringify(hint) : undefined);
    if (staged === undefined || (digestOf(JSON.parse(staged)) !== handle.actDigest && !bad('act-not-compared'))) return 'EF-023';
    if (!bound(handle, to)) return 'EF-040';
    if (bad('expires-a-moment-late') ? now() > handle.expiresAt : !(now() < handle.expiresAt)) return 'EF-041';
    if (revoked.has(handle.handleId)) return 'EF-041';
    if (handle.generation !== generation() && !bad('generation-not-checked')) return 'EF-041';
    return null;
  };

  // ---------------------------------------------------------------- answers
  const receipt = (ticket, decision) => {
    const { compositeId, compositeDigest, childId, handleId, actDigest, reference } = ticket;
    const paper = { sinkId: house.sinkId, compositeId, compositeDigest, childId, handleId, actDigest, decision, at: Math.trunc(now()) };
    if (decision === 'EFFECTUATED') paper.effectId = reference ?? `effect of ${handleId}`.slice(0, 128);
    if (bad('receipt-of-staged-act')) paper.actDigest = digest(JSON.parse(acts.get(childKey(ticket)).text));
    if (bad('receipt-shows-act')) Object.assign(paper, JSON.parse(ticket.text));
    if (bad('receipt-promises-effect')) paper.effectId ??= `effect of ${handleId}`.slice(0, 128);
    if (bad('receipt-by-wall-clock')) paper.at = Date.now();
    if (bad('receipt-always-prepared')) paper.decision = 'PREPARED';
    if (house.extras) Object.assign(paper, { 'x-branch': 'Hamburg', 'x-trace': { span: 7 } });
    return paper;
  };
  const codeOf = (phase, ticket) => {
    if (phase === 'HOLD') return bad('hold-without-code') ? undefined : 'EF-048';
    if (phase === 'POSTING' && bad('posting-says-outage')) return 'EF-048';
    if (phase === 'CANNOT_POST') return 'CANNOT_POST';
    return phase === 'REJECTED' ? ticket.reason : undefined;
  };
  const answer = (ticket, phase = ticket.phase) => {
    const reasonCode = codeOf(phase, ticket);
    return {
      decision: phase,
      ...(reasonCode && { reasonCode }),
      ...(house.receipts && phase !== 'REJECTED' && { receipt: receipt(ticket, phase) }),
      ...(house.extras && { 'x-till': 4, note: null }),
    };
  };
  const refuse = (reasonCode) => ({ decision: 'REJECTED', reasonCode });

  // ---------------------------------------------------------------- the decision log
  const believe = (place, { value, retiredValue, registerId } = {}) => {
    const key = compositeKey(place);
    if (typeof registerId !== 'string') return null;
    const first = registers.get(key)?.id;
    if (first === undefined) write(['registers', key, { id: registerId }]);
    else if (first !== registerId && !bad('any-register')) return null;
    const said = value === 'RETIRED' ? (bad('retired-means-abort') ? 'ABORT' : bad('retired-not-understood') ? null : retiredValue) : value;
    if (bad('unknown-value-is-empty') && !['COMMIT', 'ABORT'].includes(said)) return 'EMPTY';
    return said === 'COMMIT' || said === 'ABORT' || (said === 'EMPTY' && value === 'EMPTY') ? said : null;
  };
  const remembered = new Map(); // only for the flaw cached-log
  const ask = async ({ compositeId, compositeDigest }) => {
    const place = { compositeId, compositeDigest };
    const cached = remembered.get(compositeKey(place));
    if (bad('cached-log') && cached && now() - cached.at < 3_000) return cached.value;
    try {
      const value = believe(place, await call('log.read', place));
      remembered.set(compositeKey(place), { value, at: now() });
      return value;
    } catch {
      return null;
    }
  };
  const writeAbort = async ({ compositeId, compositeDigest, handleId }) => {
    const place = { compositeId, compositeDigest };
    let result;
    try {
      const writer = bad('writes-as-somebody-else') ? handleId : house.sinkId;
      result = await call('log.cas', { ...place, value: bad('timer-writes-commit') ? 'COMMIT' : 'ABORT', writer });
    } catch (error) {
      if (bad('refused-without-value-is-commit') && error.code === -32021) return 'COMMIT';
      if (bad('lost-write-counts-as-won') && error.code === -32020) return 'ABORT';
      return error.code === -32021 ? ask(place) : null;
    }
    if (bad('always-wins')) return 'ABORT';
    if (bad('refused-means-commit') && result.outcome === 'refused') return 'COMMIT';
    if (result?.outcome !== 'won' && result?.outcome !== 'refused' && !bad('odd-outcome-accepted')) return null;
    if (result.value === 'RETIRED' && !result.retiredValue) return ask(place);
    const value = believe(place, result);
    return value === 'EMPTY' ? null : value;
  };

  // ---------------------------------------------------------------- a promise and its end
  const watch = (handleId) => {
    const ticket = tickets.get(handleId);
    const name = `promise ${handleId}`;
    if (!OPEN.has(ticket?.phase)) return sleepOff(name);
    if (bad('hold-not-retried') && ticket.phase === 'HOLD') return sleepOff(name);
    const soon = now() + house.retryMs;
    let at = ticket.phase === 'HOLD' || ticket.dueAt <= now() ? soon : ticket.dueAt;
    if (house.watchMs && ticket.phase === 'PREPARED') at = Math.min(at, now() + house.watchMs);
    return wake(name, at, () => ring(handleId));
  };
  const ring = async (handleId) => {
    const ticket = tickets.get(handleId);
    if (!OPEN.has(ticket?.phase)) return;
    const overdue = now() >= ticket.dueAt;
    if (bad('timer-releases') && overdue) return giveBack(handleId);
    if (bad('timer-posts') && overdue) return carryOut(handleId);
    if (bad('hold-gives-up') && ticket.phase === 'HOLD' && now() >= ticket.dueAt + 60_000) return giveBack(handleId);
    await decide(handleId, { mayAbort: overdue && !bad('empty-is-waited-for'), patient: !overdue && ticket.phase === 'PREPARED' });
    watch(handleId);
  };
  /** Asks the log about a promise and does what it says. */
  const decide = async (handleId, { mayAbort = false, patient = false, inBackground = true } = {}) => {
    let said = await ask(tickets.get(handleId));
    if (said === 'EMPTY' && mayAbort && OPEN.has(tickets.get(handleId).phase)) said = await writeAbort(tickets.get(handleId));
    const ticket = tickets.get(handleId);
    if (!OPEN.has(ticket.phase) && !(bad('late-answer-counts') && said === null)) return said; // somebody else was faster
    if (said === 'COMMIT') carryOut(handleId, inBackground);
    else if (said === 'ABORT') giveBack(handleId, inBackground);
    else if (said === 'EMPTY') {
      if (ticket.phase === 'HOLD') { write(['tickets', handleId, { phase: 'PREPARED' }]); watch(handleId); }
    } else if (!patient) hold(handleId);
    return said;
  };
  const hold = (handleId) => {
    const { phase, compositeId, told } = tickets.get(handleId);
    if (phase !== 'HOLD') write(['tickets', handleId, { phase: 'HOLD', told: bad('one-alert-per-promise') ? told : false }]);
    watch(handleId);
    if (!tickets.get(handleId).told || house.alertEveryTime) {
      const noted = () => write(['tickets', handleId, { told: true }]);
      if (bad('hold-in-silence')) noted();
      else alert(compositeId, 'EF-048', `The decision log does not answer; ${handleId} is held.`, noted);
    }
  };
  const carryOut = (handleId, inBackground = true) => {
    write(['tickets', handleId, { phase: 'POSTING' }]);
    watch(handleId);
    if (house.postAfterMs) wake(`post ${handleId}`, now() + house.postAfterMs, () => post(handleId));
    else if (inBackground) background(() => post(handleId)); // `commit` posts by itself and waits for the reply
  };
  const giveBack = (handleId, inBackground = true) => {
    const { reservationId, compositeId, childId } = tickets.get(handleId);
    write(['tickets', handleId, { phase: 'RELEASED' }], ['debts', debtKey(reservationId, childId), { reservationId, handleId, compositeId, childId, sure: true }]);
    watch(handleId);
    if (inBackground && !bad('abort-not-released')) startRelease(debtKey(reservationId, childId));
  };

  // ---------------------------------------------------------------- posting
  const pause = (tries) => Math.min(house.retryMs * 2 ** Math.min(tries, 20), house.longestPauseMs);
  const busy = new Set();
  const finish = (handleId, reference) => {
    write(['tickets', handleId, { phase: 'EFFECTUATED', reference }]);
    sleepOff(`post ${handleId}`);
  };
  const toPost = (ticket) => {
    let act = JSON.parse(bad('posts-what-is-staged') ? acts.get(childKey(ticket)).text : ticket.text);
    if (bad('cents-rounded')) act = mapDeep(act, (v) => (typeof v === 'number' ? Math.round(v * 100) / 100 : v));
    if (bad('texts-tidied')) act = mapDeep(act, (v) => (typeof v === 'string' ? v.normalize('NFC').trim().replace(/\s+/g, ' ') : v));
    if (bad('posts-without-nulls')) act = Object.fromEntries(Object.entries(act).filter(([, v]) => v !== null));
    if (bad('posts-texts-as-numbers')) act = mapDeep(act, (v) => (typeof v === 'string' && /^\d+(\.\d+)?$/.test(v) ? Number(v) : v));
    return act;
  };
  const post = async (handleId) => {
    const start = tickets.get(handleId);
    if (start?.phase !== 'POSTING' || busy.has(handleId)) return;
    if (bad('queue-waits-for-its-head') && [...tickets.values()].find(({ phase }) => phase === 'POSTING') !== start) return wake(`post ${handleId}`, now() + house.retryMs, () => post(handleId));
    busy.add(handleId);
    const { compositeId, childId } = start;
    const tries = start.tries ?? 0;
    const refused = (why) => {
      const { reservationId } = start;
      if (bad('refused-post-called-released')) { giveBack(handleId); alert(compositeId, 'CANNOT_POST', why); return; }
      write(['tickets', handleId, { phase: 'CANNOT_POST', told: false }], ...(house.freeUnpostable ? [['debts', reservationId, { reservationId, handleId, compositeId, childId, sure: true }]] : []));
      sayCannot(handleId, why);
      if (house.freeUnpostable) startRelease(reservationId);
    };
    try {
      if (bad('recovery-trusts-mark') && start.recovered && start.tried) return finish(handleId);
      if (house.expiryMs && now() >= start.reservedAt + house.expiryMs && !start.tried) return refused('the reservation had ended');
      if ((start.tried && !bad('no-look-up')) || house.lookFirst) {
        const seen = await call('world.lookup', { idempotencyKey: postKey(start) });
        if (seen.found === true) return finish(handleId, seen.providerReference);
        if (bad('not-found-is-refused')) return refused('not found');
        if (house.pollsMs && start.tried && (start.polls ?? 0) < 3) { write(['tickets', handleId, { polls: (start.polls ?? 0) + 1 }]); return; }
      }
      if (!start.tried) write(['tickets', handleId, { tried: true }]);
      if (bad('frees-before-posting')) await call('world.release', { reservationId: start.reservationId, handleId, idempotencyKey: `${start.reservationId} back` });
      const result = await call('world.post', { compositeId, childId, act: toPost(start), handleId, idempotencyKey: postKey(start) });
      if (result.accepted === true || (bad('any-reply-is-yes') && result)) return finish(handleId, result.providerReference);
      if (result.accepted === false && (result.final === true || bad('busy-means-never')) && !bad('final-refusal-retried')) return refused('refused for good');
    } catch (error) {
      if (bad('silence-means-done') && !isDefinite(error)) return finish(handleId);
      if (dead) throw error;
    } finally {
      busy.delete(handleId);
      if (!dead && tickets.get(handleId).phase === 'POSTING') {
        write(['tickets', handleId, { tries: tries + 1 }]);
        if (bad('gives-up-after-five') && tries >= 4) refused('five attempts failed');
        else if (!(bad('post-not-repeated'))) wake(`post ${handleId}`, now() + (bad('pause-without-limit') ? house.retryMs * 4 ** tries : house.pollsMs || pause(tries)), () => post(handleId));
      }
    }
  };
  const sayCannot = (handleId, why) => {
    const noted = () => write(['tickets', handleId, { told: true }]);
    if (bad('cannot-post-in-silence')) noted();
    else alert(tickets.get(handleId).compositeId, 'CANNOT_POST', `${handleId} was promised and cannot be posted: ${why}.`, noted);
  };

  // ---------------------------------------------------------------- releasing
  const debtKey = (reservationId, childId) => (bad('one-debt-per-child') ? childId : reservationId);
  const startRelease = (key) => {
    if (house.ownLedger) return write(['debts', key, null]);
    if (house.releaseAfterMs) return wake(`release ${key}`, now() + house.releaseAfterMs, () => release(key));
    return background(() => release(key));
  };
  const release = async (key, tries = 0) => {
    const debt = debts.get(key);
    if (!debt || busy.has(debt)) return false;
    busy.add(debt);
    const { reservationId, handleId } = debt;
    try {
      const { accepted } = await call('world.release', { reservationId, handleId, idempotencyKey: `${reservationId} back` });
      if (accepted === true || bad('refused-release-is-done')) write(['debts', key, null]);
    } catch (error) {
      if (dead) throw error;
      if (bad('release-not-repeated')) write(['debts', key, null]);
    } finally {
      busy.delete(debt);
    }
    if (debts.has(key)) wake(`release ${key}`, now() + pause(tries), () => release(key, tries + 1));
    return !debts.has(key);
  };

  // ---------------------------------------------------------------- prepare
  const lanes = new Map();
  const inLane = (name, job) => {
    const turn = (lanes.get(name) ?? Promise.resolve()).then(job);
    const tail = turn.catch(() => {}).then(() => { if (lanes.get(name) === tail) lanes.delete(name); });
    lanes.set(name, tail);
    return turn;
  };
  let slots = 3; // only for the flaw leaking-pool
  const prepare = (params) => {
    if (bad('overlap-reserves-twice')) return firstOrRepeated(params);
    return inLane(bad('lock-per-composite') ? params.compositeId : childKey(params), () => firstOrRepeated(params));
  };
  const firstOrRepeated = async (params) => {
    const { handle } = params;
    if (storeDown && !bad('store-down-ignored') && !(house.ignoresStore && LIVE.has(tickets.get(handle?.handleId)?.phase))) return refuse('EF-081');
    if (!genuine(handle)) return refuse('EF-040');
    const known = tickets.get(handle.handleId);
    if (known?.stuck) throw notNow('BUSY');
    if (known && known.phase !== 'TAKING') {
      if (!bound(handle, params)) return refuse('EF-040');
      if (bad('promise-expires') && now() >= handle.expiresAt) return refuse('EF-041');
      if (bad('used-handle-prepares-again') && known.phase === 'EFFECTUATED') return answer(known, 'PREPARED');
      if (!LIVE.has(known.phase) || (bad('repeat-refused-while-posting') && known.phase === 'POSTING')) return refuse('EF-040');
      if (bad('repeat-renews-ttl') && known.phase === 'PREPARED') {
        write(['tickets', handle.handleId, { dueAt: now() + params.ttlMs }]);
        watch(handle.handleId);
      }
      return answer(known, 'PREPARED');
    }
    const wrong = defect(params);
    if (wrong) {
      if (bad('refusal-writes-abort') && genuine(handle)) await writeAbort(nameOf(params));
      if (bad('refused-once-refused-for-ever')) write(['tickets', handle.handleId, { ...nameOf(params), phase: 'REJECTED', reason: wrong }]);
      return refuse(wrong);
    }
    const rivals = siblings(params).filter(({ handleId }) => handleId !== handle.handleId);
    if (!bad('second-handle-accepted') && rivals.some(({ phase }) => TAKEN.has(phase) || (bad('child-burnt-with-handle') && phase === 'REJECTED'))) return refuse('EF-040');
    if (bad('leaking-pool')) {
      if (!slots) return never;
      slots -= 1;
      const result = await take(params); // an exception keeps the slot
      slots += 1;
      return result;
    }
    return take(params);
  };
  const nameOf = ({ compositeId, compositeDigest, childId, handle }) => ({ compositeId, compositeDigest, childId, handleId: handle.handleId, actDigest: handle.actDigest });
  const take = async (params) => {
    const { handle: { handleId }, compositeId, childId, ttlMs } = params;
    const serial = (misc.get('serial')?.value ?? 0) + 1;
    const reservationId = bad('reservation-id-reused') ? `${house.sinkId}/${handleId}` : `${house.prefix}${house.sinkId}/${handleId}/${serial}`;
    const text = acts.get(childKey(params))?.text ?? JSON.stringify(params.hint);
    const drop = ['tickets', handleId, null];
    const owe = ['debts', debtKey(reservationId, childId), { reservationId, handleId, compositeId, childId, cut: true }];
    const burn = (reason) => ['tickets', handleId, { phase: 'REJECTED', reason }];
    const forget = () => { write(drop, owe); startRelease(owe[1]); };
    if (house.readTwice) {
      const early = await ask(params);
      if (early === null) throw notNow('LOG_UNREACHABLE');
      if (early !== 'EMPTY') { write(['tickets', handleId, { ...nameOf(params), phase: 'REJECTED', reason: 'LATE_PREPARE' }]); return refuse('LATE_PREPARE'); }
    }
    write(['misc', 'serial', { value: serial }], ['misc', 'newest', { id: compositeId }],
      ['tickets', handleId, { ...nameOf(params), phase: 'TAKING', text, reservationId, reservedAt: now() }]);

    let said = bad('reads-before-reserving') ? await ask(params) : undefined;
    if (!house.ownLedger) {
      let result;
      try {
        result = await call('world.reserve', { reservationId, handleId, compositeId, childId, idempotencyKey: reservationId });
      } catch (error) {
        if (isDefinite(error)) { write(drop); throw notNow('PROVIDER_UNREACHABLE'); }
        if (bad('lost-reservation-forgotten')) { write(drop); throw notNow('PROVIDER_SILENT'); }
        if (bad('lost-reservation-assumed')) result = { accepted: true };
        else if (house.settleLost) {
          write(drop, owe);
          if (await release(owe[1])) throw notNow('PROVIDER_SILENT');
          throw unsure('PROVIDER_SILENT');
        } else { forget(); throw unsure('PROVIDER_SILENT'); }
      }
      if (result?.accepted === false && !bad('refused-reservation-ignored')) {
        if ((result.final === true && !bad('never-means-busy')) || bad('no-room-means-never')) { write(burn('ACT_REFUSED')); return refuse('ACT_REFUSED'); }
        write(drop);
        throw notNow('NOT_NOW');
      }
      if (result?.accepted !== true && !bad('refused-reservation-ignored')) { forget(); throw unsure('PROVIDER_UNCLEAR'); }
    }
    owe[2].sure = true; // the provider has said so
    if (bad('captures-at-once')) await call('world.post', { compositeId, childId, act: JSON.parse(text), handleId, idempotencyKey: `${house.sinkId}/${handleId}` });
    said ??= bad('log-not-read') ? 'EMPTY' : await ask(params);
    if (said === null && bad('log-outage-ignored')) said = 'EMPTY';
    if (said === null) {
      if (bad('definite-too-soon')) { forget(); throw notNow('LOG_UNREACHABLE'); }
      write(drop, owe);
      if (house.ownLedger) write([owe[0], owe[1], null]);
      else if (!(await release(owe[1]))) throw unsure('LOG_UNREACHABLE');
      throw notNow('LOG_UNREACHABLE');
    }
    if (said !== 'EMPTY' || tickets.get(handleId).late) {
      if (bad('late-prepare-keeps-reservation')) write(burn('LATE_PREPARE'));
      else { write(burn('LATE_PREPARE'), owe); startRelease(owe[1]); }
      return refuse('LATE_PREPARE');
    }
    const wrong = defect(params); // revoked, expired or staged anew while we were waiting
    if (wrong && !bad('hint-is-good-enough')) { forget(); return refuse(wrong); }
    const lasts = bad('ttl-of-the-house') ? 60_000 : bad('timer-early') ? ttlMs * 0.8 : ttlMs;
    write(['tickets', handleId, { ...(bad('intent-not-written') && tickets.get(handleId)), phase: 'PREPARED', dueAt: now() + lasts, ttlMs, promised: serial }]);
    watch(handleId);
    return answer(tickets.get(handleId));
  };

  // ---------------------------------------------------------------- commit and abort
  const told = async (params, aborting) => {
    const { handle } = params;
    if (storeDown && !house.ignoresStore) throw notNow('CONSUME_STORE_DOWN');
    let ticket = tickets.get(handle?.handleId);
    if (bad('any-handle-commits') && !ticket) ticket = siblings(params).find(({ phase }) => LIVE.has(phase));
    if (!ticket || ticket.phase === 'TAKING') return unpromised(params, ticket);
    if (childKey(ticket) !== childKey(params) || ticket.compositeDigest !== params.compositeDigest) return refuse('EF-040');
    const { handleId } = ticket;
    if (bad('abort-stops-posting') && aborting && ticket.phase === 'POSTING') giveBack(handleId, false);
    if (bad('posting-falls-into-hold') && ticket.phase === 'POSTING' && (await ask(ticket)) === null) hold(handleId);
    else if (OPEN.has(ticket.phase)) {
      if (bad('believes-commit') && !aborting) carryOut(handleId, false);
      else if (bad('believes-abort') && aborting) giveBack(handleId, false);
      else {
        const patient = house.commitOutage !== 'HOLD' && ticket.phase === 'PREPARED';
        const said = await decide(handleId, { mayAbort: (aborting && house.abortWrites) || (bad('commit-on-empty-aborts') && !aborting), patient, inBackground: false });
        if (bad('outage-believes-message') && said === null && OPEN.has(tickets.get(handleId).phase)) aborting ? giveBack(handleId, false) : carryOut(handleId, false);
        if (house.commitOutage === 'error' && said === null && OPEN.has(tickets.get(handleId).phase)) throw notNow('LOG_UNREACHABLE');
      }
    }
    if (tickets.get(handleId).phase === 'POSTING' && !house.postAfterMs && !busy.has(handleId)) {
      sleepOff(`post ${handleId}`);
      await post(handleId);
    }
    const debt = debtKey(ticket.reservationId, ticket.childId);
    if (tickets.get(handleId).phase === 'RELEASED' && debts.has(debt) && !alarms.has(`release ${debt}`) && !bad('abort-not-released')) {
      if (house.ownLedger || house.releaseAfterMs) startRelease(debt);
      else await release(debt); // once; if it fails, an alarm goes on
    }
    const after = tickets.get(handleId);
    if (bad('posting-called-done') && after.phase === 'POSTING') return answer(after, 'EFFECTUATED');
    return answer(after);
  };
  const unpromised = async (params, ticket) => {
    const { handle } = params;
    if (!genuine(handle) || !bound(handle, params)) return refuse('EF-040');
    if (siblings(params).some(({ handleId, phase }) => handleId !== handle.handleId && TAKEN.has(phase))) return refuse('EF-040');
    const said = await ask(params);
    const later = tickets.get(handle.handleId);
    if (later && later.phase !== 'TAKING') return answer(later); // the prepare was faster
    if (said === 'COMMIT' && bad('posts-without-promise')) {
      write(['tickets', handle.handleId, { ...nameOf(params), phase: 'PREPARED', dueAt: now(), text: acts.get(childKey(params)).text, reservationId: 'none', promised: 0 }]);
      carryOut(handle.handleId, false);
      await post(handle.handleId);
      return answer(tickets.get(handle.handleId));
    }
    if (said === 'COMMIT' || said === 'ABORT' || (said === 'EMPTY' && bad('early-commit-burns-handle'))) {
      if (later) write(['tickets', handle.handleId, { late: true }]); // the prepare under way finds it and releases
      else write(['tickets', handle.handleId, { ...nameOf(params), phase: 'REJECTED', reason: 'LATE_PREPARE' }]);
      return refuse('LATE_PREPARE');
    }
    return { decision: 'NEVER_PREPARED' };
  };

  // ---------------------------------------------------------------- after a start
  const recover = () => {
    for (const line of readJournal().split('\n')) if (line) apply(JSON.parse(line));
    if (house.ownClock) { // our time goes on while we are down
      if (!misc.has('anchor')) write(['misc', 'anchor', { now: virtual, wall: started }]);
      ({ now: virtual, wall: started } = misc.get('anchor'));
    }
    for (const [handleId, ticket] of [...tickets]) {
      const { phase, reservationId, compositeId, childId } = ticket;
      if (phase === 'TAKING') { // cut off: we cannot know whether the reservation exists
        const burnt = ticket.late ? { phase: 'REJECTED', reason: 'LATE_PREPARE' } : null;
        write(['tickets', handleId, bad('stale-lock-after-crash') ? { stuck: true } : burnt], ['debts', reservationId, { reservationId, handleId, compositeId, childId, cut: true }]);
      } else if (OPEN.has(phase)) {
        if (bad('recovery-sweeps-reservations')) { giveBack(handleId); continue; }
        if (bad('timers-not-restored')) continue;
        if (bad('timers-start-again')) write(['tickets', handleId, { dueAt: now() + ticket.ttlMs }]);
        if (bad('recovery-rings-all')) write(['tickets', handleId, { dueAt: now() }]);
        if (phase === 'HOLD' || tickets.get(handleId).dueAt <= now()) background(() => ring(handleId));
        else watch(handleId);
      } else if (phase === 'POSTING') {
        ticket.recovered = true;
        if (!bad('posting-not-resumed')) background(() => post(handleId));
      } else if (phase === 'CANNOT_POST' && !ticket.told) sayCannot(handleId, 'see the journal');
    }
    for (const key of [...debts.keys()]) house.ownLedger ? startRelease(key) : background(() => release(key));
  };
  let recovered = false;
  const ready = () => { if (!recovered) { recovered = true; recover(); } };

  // ---------------------------------------------------------------- the counter
  const counter = {
    initialize(params) {
      virtual = params.now;
      keys = params.keys;
      started = Date.now();
      if (!house.lazy || house.ownClock) ready();
      if (bad('sink-id-per-start')) {
        write(['misc', 'starts', { count: (misc.get('starts')?.count ?? 0) + 1 }]);
        house.sinkId = `kontor-till-${misc.get('starts').count}`;
      }
      if (bad('store-stays-down')) storeDown = misc.get('store')?.down ?? false;
      return {
        protocolVersion: params.protocolVersion,
        sink: { name: house.name, version: '1.0.0' },
        sinkId: house.sinkId,
        capabilities: withoutGaps({
          prepare: true, virtualClock: !house.ownClock, world: true, reservesAt: house.ownLedger ? 'sink' : 'provider', retryMs: house.retryMs,
          ttl: house.ttl, revocation: true, faults: ['consumeStore'], webhooks: true, decisionTrust: 'reread', signatures: house.signatures,
          ...house.capabilities,
        }),
      };
    },
    'sink.stage'({ act, ...child }) {
      if (bad('first-stage-wins') && acts.has(childKey(child))) return {};
      write(['acts', childKey(child), { text: JSON.stringify(act) }]);
      return {};
    },
    'sink.prepare': prepare,
    'sink.commit': (params) => told(params, false),
    'sink.abort': (params) => told(params, true),
    'sink.status'(child) {
      const all = siblings(child).filter(({ phase }) => phase !== 'TAKING');
      const promised = all.filter((ticket) => ticket.promised !== undefined).sort((a, b) => a.promised - b.promised);
      const ticket = bad('status-of-newest-handle') ? all.at(-1) : promised.at(-1) ?? all.at(-1);
      if (!ticket) return { state: 'NEVER_PREPARED' };
      const reasonCode = codeOf(ticket.phase, ticket);
      return { state: ticket.phase, ...(reasonCode && { reasonCode }), ...(house.extras && { 'x-since': 'today' }) };
    },
    'sink.effects': () => ({
      effects: [...tickets.values()].filter(({ phase }) => phase === 'EFFECTUATED' || (bad('intents-listed-as-effects') && phase === 'POSTING'))
        .map(({ compositeId, childId, actDigest }) => ({ compositeId, childId, actDigest })),
    }),
    'sink.reservations': () => ({
      reservations: [
        ...[...tickets.values()].filter(({ phase }) => (LIVE.has(phase) && !(bad('held-not-listed') && phase === 'HOLD')) || (phase === 'CANNOT_POST' && !house.freeUnpostable)),
        ...[...debts.values()].filter(({ sure }) => sure),
      ].filter(({ reservedAt }) => !house.expiryMs || !(now() >= reservedAt + house.expiryMs)).map(({ compositeId, childId }) => ({ compositeId, childId })),
    }),
    'sink.revoke'({ handleId, generation: next }) {
      if (handleId != null) write(['revoked', handleId, { at: now() }]);
      if (next != null) write(['misc', 'generation', { value: next }]);
      if (bad('revocation-ends-promise') && OPEN.has(tickets.get(handleId)?.phase)) giveBack(handleId);
      return {};
    },
    'fault.set'({ consumeStore }) {
      if (consumeStore != null) storeDown = consumeStore === 'down';
      if (bad('outage-drops-promises') && storeDown) for (const { handleId, phase } of [...tickets.values()]) if (OPEN.has(phase)) write(['tickets', handleId, null]);
      if (bad('store-stays-down')) write(['misc', 'store', { down: storeDown }]);
      return {};
    },
    'world.event'({ type, idempotencyKey }) {
      const ticket = [...tickets.values()].find((one) => postKey(one) === idempotencyKey);
      if (bad('event-believed') && type === 'effect.accepted' && ticket) finish(ticket.handleId);
      if (bad('bad-news-believed') && type === 'effect.refused' && ticket?.phase === 'POSTING') write(['tickets', ticket.handleId, { phase: 'CANNOT_POST', told: true }]);
      if (ticket?.phase === 'POSTING' && ticket.tried) background(() => post(ticket.handleId)); // the look-up tells
      return {};
    },
    'clock.advance': ({ ms }) => advance(ms),
    shutdown() {
      if (bad('shutdown-drops-finished')) for (const { handleId, phase } of [...tickets.values()]) if (!LIVE.has(phase)) write(['tickets', handleId, null]);
      return {};
    },
  };

  let line = Promise.resolve(); // for a house that serves one customer at a time
  const serve = async (method, params) => {
    const job = Object.hasOwn(counter, method) && !house.missing.includes(method) && counter[method];
    if (!job) throw mistake(-32601, 'definite', 'METHOD_NOT_FOUND');
    if (method !== 'initialize') ready();
    return job(params ?? {});
  };
  return {
    handle: (method, params) => (house.capabilities.concurrency === 1 ? (line = line.catch(() => {}).then(() => serve(method, params))) : serve(method, params)),
    close() {
      dead = true;
      for (const { timer } of alarms.values()) clearTimeout(timer);
    },
  };
};
