// Provider: as little state as possible, relying on stable keys.
import { gateway } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { hooks } = gateway({ retries: 0 });

serveHttp(hooks);
