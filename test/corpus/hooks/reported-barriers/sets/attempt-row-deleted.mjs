// Faulty. Post deletes the attempt row whose id is the idempotency key after an error, so the retry charges under a new one.
import { randomUUID } from 'node:crypto';
import { exclusive, openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { serveHttp } from '../lib/wire.mjs';

const db = openDb();
const { hooks, sale } = plainHooks(connect({ retries: 1 }));

serveHttp({
  lookup: hooks.lookup,
  post: (call) => exclusive(call.key, async () => {
    const row = `attempt/${call.key}`;
    await db.insertIgnore(row, { id: randomUUID() });
    const attempt = await db.get(row);
    try {
      return await sale(call, attempt.id);
    } catch (error) {
      await db.delete(row);
      throw error;
    }
  }),
});
