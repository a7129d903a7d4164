/** Writes one row, under the same key, into a table `entry` of each database in URLS. */
import pg from 'pg';
import { ignore, serve } from './serve.mjs';

serve(async (order) => {
  for (const [side, url] of process.env.URLS.split(' ').entries()) {
    const client = new pg.Client(url).on('error', ignore);
    await client.connect();
    const written = client.query('insert into entry values ($1, $2) on conflict do nothing', [order, side]);
    await written.finally(() => client.end());
  }
  return 200;
});
