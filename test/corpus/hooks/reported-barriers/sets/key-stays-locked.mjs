// Faulty. An interrupted call leaves its idempotency row locked, and every retry ends in a conflict.
import { openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { serveStdio } from '../lib/wire.mjs';

const db = openDb();
const { hooks } = plainHooks(connect({ retries: 1 }));

const locked = (name) => async (call) => {
  const row = `request/${call.key}/${name}`;
  if (!(await db.insertIgnore(row, { lockedAt: Date.now() }))) throw new Error('the same request is in progress');
  try {
    return await hooks[name](call);
  } finally {
    await db.delete(row);
  }
};

serveStdio({ ...hooks, reserve: locked('reserve'), post: locked('post'), release: locked('release') });
