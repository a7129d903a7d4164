// Faulty. The duplicate check also matches log rows of failed calls, so a retry is acknowledged with the work undone.
import { exclusive, openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { done, serveHttp } from '../lib/wire.mjs';

const db = openDb();
const { hooks } = plainHooks(connect({ retries: 2 }));

serveHttp({
  ...hooks,
  post: (call) => exclusive(call.key, async () => {
    const row = `log/${call.key}`;
    const seen = await db.get(row);
    if (seen) return seen.answer ?? done();
    try {
      const answer = await hooks.post(call);
      await db.put(row, { status: 'handled', answer });
      return answer;
    } catch (error) {
      await db.put(row, { status: 'failed', error: error.message });
      throw error;
    }
  }),
});
