/** Files for `programs/seats.py`. Each leaves only the faults that need the transactions of SQLite as points. */
import type { OlderFile } from '../../../../conformance/harness/effects-file/migration/older-schema.ts';
import { HEAD, only, PROGRAMS } from '../tested.ts';

type Style = 'racy' | 'locked' | 'marks' | 'atomic' | 'late';

export const JOURNALS = ['delete', 'wal'] as const;

export function seats(STYLE: Style, JOURNAL: string, env: Readonly<Record<string, string>> = {}): OlderFile {
  const hasOneSeat = STYLE === 'racy' || STYLE === 'locked';
  return {
    ...HEAD,
    version: 2,
    cwd: PROGRAMS,
    serve: { run: 'python3 -BS seats.py', port: 'env:PORT', env: { DIR: '{dir}', STYLE, JOURNAL, ...env } },
    effects: {},
    actions: { buy: { call: 'POST /seats/{order}', makes: 'seat', ...(hasOneSeat && { atMost: 1 }) } },
    books: { seat: { call: 'GET /seats/{order}' } },
    ...only('rival', 'kill-before', 'kill-after'),
  };
}
