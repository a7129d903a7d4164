// Faulty. A failed reserve rolls back its local row though the remote hold exists, and release then sees nothing to undo.
import { openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { done, refused, serveHttp } from '../lib/wire.mjs';

const db = openDb();
const { hooks } = plainHooks(connect());

serveHttp({
  ...hooks,
  reserve: (call) => db.transaction(async (tx) => {
    if ((await tx.getForUpdate(`fence/${call.key}`)) === 'closed') return refused;
    await tx.put(`fence/${call.key}`, 'tried');
    return hooks.reserve(call);
  }),
  release: (call) => db.transaction(async (tx) => {
    if ((await tx.getForUpdate(`fence/${call.key}`)) === 'tried') await hooks.release(call);
    await tx.put(`fence/${call.key}`, 'closed');
    return done();
  }),
});
