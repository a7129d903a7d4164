// The conformance suite's view of the JavaScript wallet. Paths are relative to this folder.
import { ledger } from '../client.js';

export { createHooks } from '../client.js';

export const options = {
  ledger,
  provider: { run: 'node service.js', kills: true, replicas: 2 },
  database: { books: { kind: 'postgres', setup: 'node migrate.js' }, queue: { kind: 'redis' } },
  failOnWarnings: true,
};
