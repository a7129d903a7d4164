// Faulty. Release fails for ever when the provider has already voided the authorization.
import { exclusive, openDb } from '../lib/db.mjs';
import { connect, expect, plainHooks } from '../lib/provider.mjs';
import { done, serveStdio } from '../lib/wire.mjs';

const db = openDb();
const api = connect({ retries: 1 });

serveStdio({
  ...plainHooks(api).hooks,
  release: (call) => exclusive(call.key, async () => {
    if (await db.get(`voided/${call.key}`)) return done();
    // Repeat the authorization first, in case it is still on its way.
    const { status } = expect(await api.authorize(call), 200, 201, 402, 410);
    if (status !== 402) expect(await api.void(call.key), 200);
    await db.put(`voided/${call.key}`, true);
    return done();
  }),
});
