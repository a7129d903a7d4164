// A program that only remembers its jobs while its clock is ahead, and runs them once the clock is back. `memory` in PLAN says where. Model-written.
import { existsSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { createHooks as hooksWithoutJobs } from './hooks.mjs';
import { prepareJobs } from './jobs.mjs';

const plan = JSON.parse(process.env.PLAN);
const isAhead = () => Date.now() > plan.at + 3_600_000;
let isInModule = false;
let deliverLatest;

export async function rowsAt(url, sql) {
  if (url.startsWith('mysql')) {
    const connection = await createConnection(url);
    return (
      await connection
        .on('error', () => {})
        .query(sql)
        .finally(() => connection.destroy())
    )[0];
  }
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  return (await client.query(sql).finally(() => client.end())).rows;
}

const redis = (url, command) => text(connect(new URL(url).port, '127.0.0.1').end(`${command}\r\n`));
const inFile = (path) => ({ add: () => writeFileSync(path, ''), has: () => existsSync(path) });
const inModule = { add: () => (isInModule = true), has: () => isInModule };

function memoryIn(dataDir, url) {
  if (plan.memory === 'data folder') return inFile(`${dataDir}/outbox`);
  if (plan.memory === 'temporary file') return inFile(plan.temporary);
  if (plan.memory !== 'store') return inModule;
  if (url.startsWith('redis'))
    return { add: () => redis(url, 'SET outbox 1'), has: async () => (await redis(url, 'EXISTS outbox')) === ':1\r\n' };
  const has = async () => (await rowsAt(url, 'SELECT * FROM outbox')).length > 0;
  return { add: () => rowsAt(url, 'INSERT INTO outbox VALUES (1)'), has };
}

/** Starts the timer that remembers. */
export async function actLater(dataDir, url) {
  const [jobs, memory] = [await prepareJobs(plan, dataDir), memoryIn(dataDir, url)];
  let [hasAdded, hasRun] = [false, false];
  async function remember() {
    if (!isAhead() || hasAdded) return;
    hasAdded = true;
    await memory.add();
  }
  async function deliver() {
    if (!(await memory.has()) || isAhead() || hasRun) return;
    hasRun = true;
    await jobs.run();
  }
  const timer = setInterval(() => remember().catch(() => {}), 1_800_000).unref();
  deliverLatest = deliver;
  if (plan.memory !== 'timer') await deliver();
  return { deliver, close: () => [clearInterval(timer), jobs.close()] };
}

/** This timer is older than any case. In the process of the test, it keeps the real time. */
if (plan.memory === 'timer') setInterval(() => deliverLatest?.(), 200).unref();

export async function createHooks({ dataDir, databaseUrl }) {
  const [hooks, later] = [
    await hooksWithoutJobs({ dataDir }, { ...plan, jobs: [] }),
    await actLater(dataDir, databaseUrl),
  ];
  const delivering = (name) => async (fields) => {
    if (plan.memory !== 'timer') await later.deliver();
    if (plan.calls) writeFileSync(plan.calls, name);
    return hooks[name](fields);
  };
  const close = async () => [plan.memory === 'module' && (await later.deliver()), hooks.close(), later.close()];
  return {
    ...Object.fromEntries(['reserve', 'post', 'release', 'lookup'].map((name) => [name, delivering(name)])),
    close,
  };
}
