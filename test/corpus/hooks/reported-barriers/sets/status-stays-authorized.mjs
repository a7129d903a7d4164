// Faulty. Lookup answers from stored authorization details that the capture never updates.
import { openDb } from '../lib/db.mjs';
import { connect, plainHooks } from '../lib/provider.mjs';
import { absent, serveHttp } from '../lib/wire.mjs';

const db = openDb();
const { hooks } = plainHooks(connect({ retries: 1 }));

const noting = (hook, note) => async (call) => {
  const answer = await hook(call);
  if (answer.word !== 'done') return answer;
  await db.transaction(async (tx) => {
    const row = `details/${call.key}`;
    await tx.put(row, { ...(await tx.getForUpdate(row)), ...note(answer) });
  });
  return answer;
};

serveHttp({
  ...hooks,
  reserve: noting(hooks.reserve, () => ({ status: 'authorized' })),
  post: noting(hooks.post, ({ reference }) => ({ charge: reference })),
  async lookup(call) {
    const details = await db.get(`details/${call.key}`);
    return details?.status === 'authorized' ? absent : hooks.lookup(call);
  },
});
