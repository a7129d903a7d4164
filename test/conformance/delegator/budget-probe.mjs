// Reads the books of the delegator of examples/a2a: whether the budget of a delegation is held.
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import sqlite from 'node-sqlite3-wasm';

const SELECT = 'select obligation, ended from delegations where id = ?';
const isFree = ({ obligation, ended }) =>
  obligation === 'none' ? ended !== null : obligation === 'discharged' || obligation === 'written_off';

for await (const line of createInterface({ input: process.stdin })) {
  const { id, params } = JSON.parse(line);
  const books = new sqlite.Database(join(process.env.FINALITY_DATA_DIR, 'delegator.db'), { readOnly: true });
  books.exec('pragma busy_timeout = 5000');
  const held = books.all(SELECT, [params.delegation]).some((row) => !isFree(row));
  books.close();
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result: { held } })}\n`);
}
