// Right. Own double-entry ledger; optimistic transactions, retried on conflict.
import { openDb } from '../lib/db.mjs';
import { ledgerHooks } from '../lib/ledger.mjs';
import { serveHttp } from '../lib/wire.mjs';

serveHttp(ledgerHooks(openDb()));
