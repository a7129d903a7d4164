import type { JournalStore } from '../../../conformance/kit/sink/options.ts';

/**
 * `url`: `sqlite:FILE`, or `postgres://…`, which may name a table with `?table=NAME`. It is refused while another
 * process has the journal open.
 */
export async function openJournal(url: string): Promise<JournalStore> {
  if (/^sqlite:./.test(url)) return (await import('./sqlite.ts')).openSqliteJournal(url.slice('sqlite:'.length));
  if (/^postgres(ql)?:\/\//.test(url)) return (await import('./postgres.ts')).openPostgresJournal(url);
  throw new Error('a journal is sqlite:FILE or postgres://…');
}
