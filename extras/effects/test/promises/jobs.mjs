/** A server that accepts a payout, and gives it up after TRIES calls to BANK_URL, 20 s apart. With MARKS, it then records the failure. */
import { call, every, serve, store } from '../corpus/effects/promises/lib.mjs';

const { PORT, BANK_URL, TRIES, MARKS } = process.env;
const jobs = store('jobs');

serve(PORT, {
  'POST /payouts/:id'({ id }) {
    if (!jobs.all[id]) jobs.set(id, { state: 'queued', tries: 0 });
    return [202];
  },
  'GET /payouts/:id': ({ id }) => [200, jobs.all[id] && jobs.all[id].state !== 'queued' ? [jobs.all[id]] : []],
  'POST /closed/payouts': () => [503],
});

every(20_000, async () => {
  for (const [id, job] of Object.entries(jobs.all).filter(([, each]) => each?.state === 'queued')) {
    try {
      await call(`${BANK_URL}/payouts`, { order: id }, id);
      jobs.set(id, { state: 'done' });
    } catch {
      const givenUp = MARKS ? { state: 'failed' } : undefined;
      jobs.set(id, ++job.tries < Number(TRIES) ? job : givenUp);
    }
  }
});
