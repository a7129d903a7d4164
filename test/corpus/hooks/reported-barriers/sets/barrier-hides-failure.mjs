// Faulty. The barrier wrapper answers success even when the business step refused.
import { openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { done, serveStdio } from '../lib/wire.mjs';

const db = openDb();
const { hooks } = plainHooks(connect({ retries: 1 }));

const withBarrier = (name) => (call) => db.transaction(async (tx) => {
  if (await tx.insertIgnore(`barrier/${call.key}/${name}`, true)) await hooks[name](call);
  return done();
});

serveStdio({ ...hooks, reserve: withBarrier('reserve'), post: withBarrier('post'), release: withBarrier('release') });
