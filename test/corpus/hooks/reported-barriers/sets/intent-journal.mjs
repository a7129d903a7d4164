// Right. Durable intent before each provider call, one call per key at a time, retries with backoff.
import { exclusive, openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { absent, done, refused, serveStdio } from '../lib/wire.mjs';

const db = openDb();
const { hooks } = plainHooks(connect({ retries: 2, timeoutMs: 4500 }));

// An intent is on disk before its request leaves. So without an intent, no request is on its way.
const journaled = (step) => (call) => exclusive(call.key, async () => {
  let entry = (await db.get(`journal/${call.key}`)) ?? {};
  return step(call, entry, (change) => db.put(`journal/${call.key}`, (entry = { ...entry, ...change })));
});

serveStdio({
  lookup: hooks.lookup,
  reserve: journaled(async (call, entry, note) => {
    if (entry.released) return refused;
    if (!entry.authorizing) await note({ authorizing: true });
    return hooks.reserve({ ...call, seconds: Number(call.seconds) + 60 });
  }),
  post: journaled(async (call, entry, note) => {
    if (entry.captured) return entry.captured;
    let answer = entry.capturing ? await hooks.lookup(call) : absent;
    if (answer === absent) {
      await note({ capturing: true });
      answer = await hooks.post(call);
    }
    if (answer.word === 'done') await note({ captured: answer });
    return answer;
  }),
  release: journaled(async (call, entry, note) => {
    if (entry.released) return done();
    if (entry.authorizing) await hooks.release(call);
    await note({ released: true });
    return done();
  }),
});
