// Faulty. The payment is recorded and reported as refunded whether or not the provider's refund worked.
import { openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { done, serveStdio } from '../lib/wire.mjs';

const db = openDb();
const { hooks, reverse } = plainHooks(connect({ retries: 2 }));

serveStdio({
  ...hooks,
  async reverse(call) {
    await db.put(`payment/${call.parentKey}`, { status: 'refunded' });
    const answer = await reverse(call).catch((error) => console.error(error.message));
    return done(answer?.reference);
  },
});
