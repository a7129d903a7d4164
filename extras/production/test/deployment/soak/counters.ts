/** Checks that the parties of a soak do not exhaust the servers of their log. */
import { onTestFinished } from 'vitest';
import { sleep } from '../../../../../conformance/io/clock.ts';
import type { Rig } from './rig.ts';

/** Of PostgreSQL's 100 connections: a sixth for writes that wait, and 17 for each of three parties. */
const MOST_SESSIONS = { waiting: 16, all: 70 };
/** Of an etcd node: 64 connections of each of three parties, and its own files and peers. */
const MOST_DESCRIPTORS = 300;

/** Reads the counters of the log's servers until the result is called, which gives those that went beyond their bounds. */
export function watchCounters({ log: { database, cluster } }: Rig): () => Promise<readonly string[]> {
  const excess = new Map<string, string>();
  let isOver = false;
  const note = (what: string, count: number, most: number) => count > most && excess.set(what, `${count} ${what}`);
  function noteLockout(error: unknown): undefined {
    if (database?.isUp) excess.set('admin', `the administrator: ${error}`);
  }
  async function watch(): Promise<void> {
    for (; !isOver; await sleep(500)) {
      const sessions = database?.isUp ? await database.sessions().catch(noteLockout) : undefined;
      note('sessions that wait', sessions?.waiting ?? 0, MOST_SESSIONS.waiting);
      note('sessions', sessions?.all ?? 0, MOST_SESSIONS.all);
      note('descriptors', (await cluster?.descriptors()) ?? 0, MOST_DESCRIPTORS);
    }
  }
  const watching = watch();
  async function end(): Promise<readonly string[]> {
    isOver = true;
    await watching;
    return [...excess.values()];
  }
  onTestFinished(async () => void (await end()));
  return end;
}
