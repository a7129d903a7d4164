/** One default run of the suite on right hooks, by the build in `dist/`. Prints its seconds, without those of the imports. */
import { hooksOf, ledgerOf } from '../../test/conformance/hooks/one-verdict/wallet/hooks.mjs';
import * as postgresWallet from '../../test/conformance/hooks/programs/postgres-wallet.mjs';

const [route, optionsAsJson] = process.argv.slice(2);
const options = JSON.parse(optionsAsJson);
const { runConformance } = await import(new URL('../../dist/index.js', import.meta.url).href);

if (route === 'postgres') await postgresWallet.rowsAt(options.database, postgresWallet.schema());
else await import(`../../test/conformance/hooks/one-verdict/wallet/books/${route}.mjs`);
const { createHooks, ledger, close } =
  route === 'postgres' ? postgresWallet : { createHooks: hooksOf(route, 'atomic'), ...ledgerOf(route, 'atomic') };

const began = performance.now();
const before = process.cpuUsage();
const { ok, text } = await runConformance('hooks', createHooks, { jobs: 1, ledger, ...options });
if (!ok) throw new Error(text);
const { user, system } = process.cpuUsage(before);
process.stdout.write(JSON.stringify({ wall: (performance.now() - began) / 1e3, processor: (user + system) / 1e6 }));
await close?.();
