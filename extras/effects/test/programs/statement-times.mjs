// Times one statement through DATABASE_URL and at the server's own socket, in turns, and writes the medians to STARTS.
import { writeFileSync } from 'node:fs';
import pg from 'pg';

const passed = new pg.Client({ connectionString: process.env.DATABASE_URL });
await passed.connect();
const host = (await passed.query('show unix_socket_directories')).rows[0].unix_socket_directories;
const { user, password, database } = passed;
const direct = new pg.Client({ host, user, password, database });
await direct.connect();

const times = { direct: [], passed: [] };
for (let round = 0; round < 3_000; round++)
  for (const [name, client] of Object.entries({ direct, passed })) {
    const began = performance.now();
    await client.query('select state from orders where id = $1', [round]);
    times[name].push(1_000 * (performance.now() - began));
  }
const median = (all) => Math.round(all.sort((a, b) => a - b)[all.length >> 1]);
writeFileSync(process.env.STARTS, JSON.stringify({ direct: median(times.direct), passed: median(times.passed) }));
process.exit(0);
