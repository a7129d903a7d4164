// Provider: durable intent rows, a lock per payment, client retries.
import { randomUUID } from 'node:crypto';
import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { api, outcome, hooks } = gateway({ retries: 2 });

// The token is durable before the first request; only a final answer is kept.
const withIntent = (table, perform) => db.perKey(async (call) => {
  const id = table + '/' + call.key;
  let intent = await db.get(id);
  if (intent?.answer) return intent.answer;
  if (!intent) {
    intent = { token: randomUUID() };
    await db.commit({ [id]: intent });
  }
  const answer = await perform(call, intent.token);
  if (answer !== 'unknown') await db.commit({ [id]: { ...intent, answer } });
  return answer;
});

serveStdio({
  reserve: db.perKey(async (call) => {
    if ((await db.get('release/' + call.key))?.answer) return 'refused';
    return hooks.reserve(call);
  }),
  post: withIntent('post', async (call, token) => outcome(call, await api.capture(call, token))),
  reverse: withIntent('reverse', async (call, token) => outcome(call, await api.refund(call, token))),
  release: withIntent('release', hooks.release),
  lookup: hooks.lookup,
});
