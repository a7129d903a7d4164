// Faulty. The fence row is cleaned up once it has stopped one late reserve, so a second late copy goes through.
import { openDb } from '../lib/db.mjs';
import { stockHooks } from '../lib/stock.mjs';
import { refused, serveHttp } from '../lib/wire.mjs';

const db = openDb();
const hooks = stockHooks(db);

const cleanFence = (key) => db.transaction(async (tx) => {
  if ((await tx.getForUpdate(`fence/${key}`)) === 'suspended') await tx.delete(`fence/${key}`);
});

serveHttp({
  ...hooks,
  async reserve(call) {
    const answer = await hooks.reserve(call);
    if (answer === refused) cleanFence(call.key).catch(console.error); // in the background
    return answer;
  },
});
