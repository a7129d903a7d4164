// Reads the books of the delegator of examples/a2a: whether the budget of a delegation is held.
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { DatabaseSync } from 'node:sqlite';

const SELECT = 'select obligation, ended from delegations where id = ?';
const isFree = ({ obligation, ended }) =>
  obligation === 'none' ? ended !== null : obligation === 'discharged' || obligation === 'written_off';

for await (const line of createInterface({ input: process.stdin })) {
  const { id, params } = JSON.parse(line);
  // The delegator keeps the lock of its file, so a copy is read.
  const [file, copy] = ['delegator.db', 'copy.db'].map((name) => join(process.env.FINALITY_DATA_DIR, name));
  for (const ending of ['', '-wal']) copyFileSync(file + ending, copy + ending);
  const books = new DatabaseSync(copy);
  books.exec('pragma locking_mode = exclusive');
  const held = books
    .prepare(SELECT)
    .all(params.delegation)
    .some((row) => !isFree(row));
  books.close();
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result: { held } })}\n`);
}
