/**
 * A TCC participant that is right unless a variable says otherwise:
 * - TIMER_MINUTES: a timer releases a reservation after so long.
 * - SWEEP_MINUTES: each try releases the reservations that are older than that.
 * - STALE_MINUTES: a confirm refuses a reservation that is older than that, and leaves it open.
 * - IN_MEMORY: a restart forgets the open reservations.
 * - GIVES_UP: a confirm releases the reservation at any error of the bank at BANK_URL.
 * - REFUSAL: the status of a refusal.
 */
import { call, serve, store } from '../corpus/effects/promises/lib.mjs';

const { PORT, TIMER_MINUTES, SWEEP_MINUTES, STALE_MINUTES, IN_MEMORY, BANK_URL, GIVES_UP, REFUSAL = 422 } = process.env;
const branches = store('branches');
const isOpen = (xid) => branches.all[xid]?.state === 'tried';
const release = (xid) => isOpen(xid) && branches.set(xid, { state: 'canceled' });
const responseFor = (xid, ...states) => [states.includes(branches.all[xid]?.state) ? 200 : Number(REFUSAL)];

if (IN_MEMORY) for (const xid of Object.keys(branches.all).filter(isOpen)) delete branches.all[xid];

serve(PORT, {
  'POST /try'({ xid }) {
    for (const [other, { at }] of Object.entries(branches.all))
      if (Date.now() - at > SWEEP_MINUTES * 60_000) release(other);
    if (branches.all[xid] === undefined) branches.set(xid, { state: 'tried', at: Date.now() });
    if (TIMER_MINUTES) setTimeout(() => release(xid), TIMER_MINUTES * 60_000);
    return responseFor(xid, 'tried', 'confirmed');
  },
  async 'POST /confirm'({ xid }) {
    if (Date.now() - branches.all[xid]?.at > STALE_MINUTES * 60_000) return responseFor(xid, 'confirmed');
    try {
      if (BANK_URL && isOpen(xid)) await call(`${BANK_URL}/charges`, { order: xid }, xid);
    } catch (error) {
      if (error.status !== 402 && !GIVES_UP) throw error;
      release(xid);
    }
    if (isOpen(xid)) branches.set(xid, { state: 'confirmed' });
    return responseFor(xid, 'confirmed');
  },
  'POST /cancel'({ xid }) {
    if (isOpen(xid) || branches.all[xid] === undefined) branches.set(xid, { state: 'canceled' });
    return responseFor(xid, 'canceled');
  },
  'GET /branches/:id': ({ id }) => [200, branches.all[id] ? [{ state: branches.all[id].state }] : []],
});
