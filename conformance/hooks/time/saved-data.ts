/**
 * Saves the data of a store that the suite has started, and puts them back after a long skip. Its clients stay connected meanwhile, since the user's test may
 * keep a pool from its `setup`. Nothing here meets a fault, since it uses the store's direct URL.
 */
import { sendRedisCommand } from '../../harness/stores/redis-server.ts';
import { RowSnapshot } from '../../harness/stores/row-snapshot.ts';
import { ENGINES } from '../../harness/stores/server.ts';
import { kindOfUrl } from '../stores/sql/sources.ts';

export interface SavedData {
  /** Returns whether the store has the saved data again. */
  restore(): Promise<boolean>;
  close(): Promise<void>;
}

/** The program's own `BGSAVE` writes to the usual file, so the saved data get another. */
async function savedRedis({ port, password }: URL): Promise<SavedData | undefined> {
  const send = (...words: readonly string[]): Promise<boolean> =>
    sendRedisCommand({ host: '127.0.0.1', port: Number(port) }, decodeURIComponent(password), words);
  const useFile = (name: string): Promise<boolean> => send('CONFIG', 'SET', 'dbfilename', name);
  const withOwnFile = async (...words: readonly string[]): Promise<boolean> =>
    (await useFile('saved.rdb')) && send(...words).finally(() => useFile('dump.rdb'));
  if (!(await withOwnFile('SAVE'))) return undefined;
  return { restore: () => withOwnFile('DEBUG', 'RELOAD', 'NOSAVE'), close: async () => {} };
}

/** Rejects, or returns undefined, if the data cannot be saved. */
export async function saveData(directUrl: string): Promise<SavedData | undefined> {
  const [kind, url] = [kindOfUrl(directUrl), new URL(directUrl)];
  if (kind === undefined) return savedRedis(url);
  const [user = '', password = '', database] = [url.username, url.password, url.pathname.slice(1)].map(
    decodeURIComponent,
  );
  const address = { host: url.hostname, port: Number(url.port) };
  const link = await ENGINES[kind].connect({ address, user, password }, database);
  const snapshot = new RowSnapshot(ENGINES[kind], link);
  await snapshot.take().catch((error: unknown) => link.close().then(() => Promise.reject(error)));
  return { restore: () => snapshot.restore(), close: () => link.close() };
}
