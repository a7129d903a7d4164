/** Where a sidecar keeps its journal. The working folder is no default: the next release would start with an empty journal. */
import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { undefinedIfThrows } from '../../../../conformance/io/launch/tree.ts';
import { chunksOf, entriesOfFolder } from '../../../../runs/files.ts';
import { usageError } from '../../../../runs/input-error.ts';

const DEFAULT_NAME = 'sink-journal.sqlite';

/**
 * Guesses whether a file is a journal. A new one has its tables only in the WAL, so the name and the lock folder `.writers` count too. A copy lacks that
 * folder, so the content counts too.
 */
function isJournal(name: string): boolean {
  if (name === DEFAULT_NAME || existsSync(`${name}.writers`)) return true;
  const [start] = statSync(name).isFile() ? chunksOf(name) : [];
  return start?.indexOf('SQLite format 3') === 0 && start.includes('finality_sink_journal');
}

export function journalUrl(given: string | undefined): string {
  const dataDir = process.env.FINALITY_DATA_DIR;
  if (given !== undefined) return given;
  if (dataDir) return `sqlite:${resolve(dataDir, DEFAULT_NAME)}`;
  const found = entriesOfFolder('.').filter((name) => undefinedIfThrows(() => isJournal(name)));
  const flags = found.map((name) => `--journal sqlite:${resolve(name)}`).join(' or ');
  throw usageError(
    'a sidecar needs --journal or FINALITY_DATA_DIR, so that it finds its promises and revocations at every start',
    found.length === 0
      ? 'Give --journal sqlite:FILE or --journal postgres://….'
      : `This folder has a journal. To go on with it, give ${flags}.`,
  );
}
