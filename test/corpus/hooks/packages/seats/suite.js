// Hooks on nano, and the options that the guide gives for seats. VARIANT chooses a design or a bug of plan.json.
// A booking notes the revisions of the seats that it wants before it claims them, so a release can outdate a claim that is still on its way.
import { fileURLToPath } from 'node:url';
import nano from 'nano';

const is = (variant) => process.env.VARIANT === variant;
const ROUNDS = 20;

const theatreAt = (url) => nano({ url, requestDefaults: { timeout: 5000 } }).use('theatre');

async function seatsOf(db, hall) {
  const { rows } = await db.list({ startkey: `seat:${hall}:`, endkey: `seat:${hall}:~`, include_docs: true });
  return rows.map((row) => row.doc);
}

export function createHooks({ providerUrl }) {
  const db = theatreAt(providerUrl);

  const bookingOf = (key) =>
    db.get(`booking:${key}`).catch((error) => {
      if (error.statusCode === 404 && error.error === 'not_found') return { _id: `booking:${key}`, state: 'claiming', wanted: {} };
      throw error;
    });

  /** Says whether the booking was still unchanged, and so was saved. */
  const saveBooking = (booking) =>
    db.insert(booking).then(
      () => true,
      (error) => {
        if (error.statusCode === 409) return false;
        throw error;
      },
    );

  /** Says whether all seats were still unchanged, and so were saved. */
  async function saveSeats(docs) {
    if (docs.length === 0) return true;
    const lost = (await db.bulk({ docs })).filter((result) => result.error);
    if (!is('conflict-overwrites')) return lost.length === 0;
    for (const { id } of lost) await db.insert({ ...docs.find((doc) => doc._id === id), _rev: (await db.get(id))._rev });
    return true;
  }

  /** Repeats `round` until it has an outcome. */
  async function settle(round) {
    for (let count = 0; count < ROUNDS; count++) {
      const outcome = await round();
      if (outcome) return outcome;
    }
    throw new Error('Too many conflicts.');
  }

  async function freeSeats(key, hall, { wanted }) {
    const ours = (seat) => seat.holder === key || (is('release-frees-any-holder') ? seat._id in wanted : wanted[seat._id] === seat._rev);
    const seats = (await seatsOf(db, hall)).filter(ours);
    return saveSeats(seats.map((seat) => ({ ...seat, holder: null, sold: false })));
  }

  return {
    reserve: ({ key, act }) =>
      settle(async () => {
        const booking = await bookingOf(key);
        if (booking.state === 'held' || booking.state === 'sold') return 'done';
        if (booking.state === 'released') return 'refused';
        if (booking.state === 'declined') return (is('partial-hold-kept') || (await freeSeats(key, act.hall, booking))) && 'refused';

        const seats = await seatsOf(db, act.hall);
        const claim = (some) => saveSeats(some.map((seat) => ({ ...seat, holder: key })));
        const unclaimed = seats.filter((seat) => booking.wanted[seat._id] === seat._rev);
        if (unclaimed.length > 0) return void (await claim(unclaimed));

        const missing = act.seats - seats.filter((seat) => seat.holder === key).length;
        if (missing <= 0) return (await saveBooking({ ...booking, state: 'held' })) && 'done';

        const next = seats.filter((seat) => !seat.holder).slice(0, missing);
        const soldOut = is('partial-hold-kept') ? next.length === 0 : next.length < missing;
        if (soldOut) return void (await saveBooking({ ...booking, state: 'declined' }));

        const wanted = { ...booking.wanted, ...Object.fromEntries(next.map((seat) => [seat._id, seat._rev])) };
        if (await saveBooking({ ...booking, wanted })) await claim(next);
      }),

    post: ({ key, act }) =>
      settle(async () => {
        const booking = await bookingOf(key);
        if (booking.state === 'sold' && is('retry-skips-the-seats')) return 'done';
        if (booking.state !== 'held' && booking.state !== 'sold') return 'refused';
        if (booking.state === 'held' && !(await saveBooking({ ...booking, state: 'sold' }))) return;
        const unsold = (await seatsOf(db, act.hall)).filter((seat) => seat.holder === key && !seat.sold);
        return (await saveSeats(unsold.map((seat) => ({ ...seat, sold: true })))) && 'done';
      }),

    release: ({ key, act }) =>
      settle(async () => {
        const booking = await bookingOf(key);
        if (booking.state === 'sold') return 'unknown';
        if (booking.state !== 'released' && !(await saveBooking({ ...booking, state: 'released' }))) return;
        return (await freeSeats(key, act.hall, booking)) && 'done';
      }),

    async lookup({ key, act }) {
      const sold = (await seatsOf(db, act.hall)).filter((seat) => seat.holder === key && seat.sold);
      return sold.length >= act.seats ? 'done' : 'absent';
    },
  };
}

export const options = {
  provider: { run: `node ${JSON.stringify(fileURLToPath(new URL('couch.js', import.meta.url)))}` },
  ledger: {
    maxFunds: 50,
    async open({ providerUrl, account, funds }) {
      const docs = Array.from({ length: funds }, (_, index) => ({ _id: `seat:${account}:${100 + index}`, holder: null, sold: false }));
      await theatreAt(providerUrl).bulk({ docs });
    },
    async balance({ providerUrl, account }) {
      const seats = await seatsOf(theatreAt(providerUrl), account);
      const count = (test) => seats.filter(test).length;
      return { free: count((seat) => !seat.holder), held: count((seat) => seat.holder && !seat.sold), paid: count((seat) => seat.sold) };
    },
    act: ({ account, amount }) => ({ hall: account, seats: amount }),
  },
};
