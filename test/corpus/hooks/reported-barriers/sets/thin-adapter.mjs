// Right. No local state; relies on the provider's idempotency and status.
import { connect, plainHooks } from '../lib/provider.mjs';
import { serveHttp } from '../lib/wire.mjs';

serveHttp(plainHooks(connect()).hooks);
