// node ops/records.mjs wallet|stock|ledger KEY prints the records of a key.
import { snapshot } from '../lib/db.mjs';

const TABLES = { wallet: 'trade', stock: 'reservation', ledger: 'transfer' };
const [store, key] = process.argv.slice(2);
console.log(JSON.stringify(snapshot().table(TABLES[store]).filter((row) => row.key === key)));
