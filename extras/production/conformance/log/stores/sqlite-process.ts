/**
 * Runs the SQLite log in a process of its own, so that the harness can kill it. sqlite-target.ts starts it as `sqlite-process.ts FOLDER [MISTAKE]`, and talks
 * JSON-RPC to it, one message on each line of stdin and stdout.
 */
import { hash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Refusal } from '../../../../../conformance/harness/process/targets/in-process.ts';
import type { RpcError } from '../../../../../conformance/kit/contract/errors.ts';
import { openSqlite } from '../../../log/sqlite.ts';
import { DecisionLogAdapter } from '../log-target.ts';

const [, , folder = '', mistake] = process.argv;
/** The name of the database is the same after a crash, and differs from case to case. */
const name = hash('sha256', process.env.FINALITY_DATA_DIR ?? '').slice(0, 12);

const log = new DecisionLogAdapter(async () => {
  const opened = await openSqlite(join(folder, `${name}.db`), mistake);
  return { log: opened, name: 'SQLite', version: opened.version, keepsInFolder: true };
});

const errorOf = (error: unknown): RpcError =>
  error instanceof Refusal
    ? error.error
    : { code: -32011, message: error instanceof Error ? error.message : String(error) };

/** An answer to a harness that was killed cannot be written. */
process.stdout.on('error', () => {});

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line) as {
    readonly id: number;
    readonly method: string;
    readonly params: unknown;
  };
  const say = (answer: object) => process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, ...answer })}\n`);
  log.handle(method, params).then(
    (result) => say({ result }),
    (error: unknown) => say({ error: errorOf(error) }),
  );
}

/** The harness kills this process before it closes stdin. So the harness itself was killed, and cannot remove its folder. */
if (basename(folder).startsWith('finality-sqlite-')) rmSync(folder, { recursive: true, force: true });
