/** `postgres-wallet.mjs` over stdio. The argument `setup` makes its tables. */
import { createInterface } from 'node:readline';
import { createHooks, rowsAt, schema } from './postgres-wallet.mjs';

if (process.argv[2] === 'setup') await rowsAt(process.env.DATABASE_URL, schema());
else {
  const hooks = createHooks();
  createInterface(process.stdin).on('line', async (line) => {
    const [id, hook, form] = line.split(' ');
    const { key, act } = Object.fromEntries(new URLSearchParams(form));
    process.stdout.write(`${id} ${await hooks[hook]({ key, act: JSON.parse(act) }).catch(() => 'unknown')}\n`);
  });
}
