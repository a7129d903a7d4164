/** A MongoDB on a free port of loopback. It is a replica set of one, since transactions and retried writes need a replica set. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MongoClient } from 'mongodb';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { freePort } from '../../../free-port.ts';

const START_MS = 120_000;

export interface MongodbServer {
  readonly url: string;
  stop(): Promise<void>;
}

async function becomePrimary(url: string): Promise<void> {
  const client = await MongoClient.connect(url, { serverSelectionTimeoutMS: START_MS });
  try {
    const admin = client.db('admin');
    await admin.command({ replSetInitiate: { _id: 'test', members: [{ _id: 0, host: new URL(url).host }] } });
    const isPrimary = async (): Promise<boolean> => (await admin.command({ hello: 1 })).isWritablePrimary;
    if (!(await waitUntil(isPrimary, START_MS))) throw new Error('MongoDB has not become the primary');
  } finally {
    await client.close();
  }
}

export async function startMongodb(): Promise<MongodbServer> {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), 'finality-mongodb-'));
  const place = ['--bind_ip=127.0.0.1', `--port=${port}`, '--nounixsocket', `--dbpath=${folder}`];
  /** The transaction of a lost connection keeps its locks for so long. */
  const shortLease = '--setParameter=transactionLifetimeLimitSeconds=2';
  const server = spawn('mongod', [...place, '--replSet=test', shortLease], { stdio: 'ignore' });
  const url = `mongodb://127.0.0.1:${port}/wallet?directConnection=true`;
  async function stop(): Promise<void> {
    if (server.kill('SIGKILL')) await once(server, 'exit');
    rmSync(folder, { recursive: true, force: true });
  }
  try {
    await once(server, 'spawn');
    await becomePrimary(url);
    return { url, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}
