/**
 * Opens a sink's journal, the durable record of its promises, by its URL. Each store's module is loaded only when it is needed. If the result has a
 * `signOfLoss`, records may be missing: the journal is *suspect*, and that text says why.
 */
import type { JournalStore } from '../../../conformance/kit/sink/options.ts';

export interface JournalOptions {
  /** The journal comes from a backup, or replaces a lost one. It counts as suspect for as long as this is given. */
  readonly restored?: boolean;
}

async function storeAt(url: string, restored: boolean): Promise<JournalStore> {
  if (/^sqlite:./.test(url))
    return (await import('./sqlite.ts')).openSqliteJournal(url.slice('sqlite:'.length), restored);
  if (/^postgres(ql)?:\/\//.test(url)) return (await import('./postgres.ts')).openPostgresJournal(url, restored);
  throw new Error('a journal is sqlite:FILE or postgres://…');
}

/**
 * `url` is `sqlite:FILE`, or `postgres://…`, which may name a table with `?table=NAME`. The call fails while another process has the journal open. A journal
 * that is found to be a copy stays suspect until it is opened as `restored`.
 */
export async function openJournal(url: string, { restored = false }: JournalOptions = {}): Promise<JournalStore> {
  const store = await storeAt(url, restored);
  return restored ? { ...store, signOfLoss: 'it was restored from a backup' } : store;
}
