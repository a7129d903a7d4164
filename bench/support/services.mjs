/**
 * The services of `npm run bench -- ledger`. `plain` is a wallet in Node on PostgreSQL, with the default settings. Any other name is that of
 * a design with a job queue in `test/corpus/hooks/queues`, such as `node/outbox`, with kills, two replicas and top-ups.
 */
import { resolve } from 'node:path';
import { setup } from '../../test/conformance/hooks/one-verdict/wallet/books/postgres.mjs';
import { hooksOf, ledgerOf } from '../../test/conformance/hooks/one-verdict/wallet/hooks.mjs';

const PLAIN = {
  createHooks: hooksOf('inside', 'atomic'),
  options: {
    ledger: ledgerOf('inside', 'atomic').ledger,
    provider: { run: 'node test/conformance/hooks/one-verdict/wallet/whole-server.mjs' },
    database: { kind: 'postgres', setup },
    /** The wallet knows no currency, and a release does not know the id of that warning. */
    failOnWarnings: false,
  },
};

/** Returns the hooks and the options of the suite. It enters the folder in which the commands of the service run. */
export async function enterService(name) {
  if (name === 'plain') return PLAIN;
  process.env.VARIANT = name;
  process.chdir(`test/corpus/hooks/queues/${name.split('/')[0]}`);
  return import(resolve('suite.js'));
}
