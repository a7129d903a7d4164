// The conformance suite's view of the Python wallet. Paths are relative to this folder.
import { ledger } from '../client.js';

export { createHooks } from '../client.js';

export const options = {
  ledger,
  provider: { run: '/usr/bin/python3 service.py', kills: true, replicas: 2 },
  database: { books: { kind: 'postgres', setup: '/usr/bin/python3 migrate.py' }, queue: { kind: 'redis' } },
  failOnWarnings: true,
};
