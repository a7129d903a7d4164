// Right. Charges at once at the provider and undoes by refund.
import { connect, plainHooks } from '../lib/provider.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { hooks, sale, reverse } = plainHooks(connect({ retries: 1 }));

serveHttp({ post: sale, reverse, lookup: hooks.lookup });
