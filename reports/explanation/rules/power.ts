/**
 * Lists the causes and fixes for failures that only a simulated power cut brings about. These rows come first in the table of advice, because
 * whatever else has broken follows from the lost data.
 */
import { type AdviceRow, because, certain } from './row.ts';

/** The harness confirms such a cause by a control run, which kills the program at the same place without losing data. */
const CONTROL = 'a plain kill at the same place passes';

// biome-ignore format: a row is its code and cause, then its fix
const CONFIRMED: readonly AdviceRow[] = [
  because('power/file-not-synced', `{when} while {bytes} bytes of {file} were not synced; ${CONTROL}`,
    'flush and fsync {file} before you answer or act on it; if it is written under another name, before the rename, and then its folder'),
  because('power/folder-not-synced', `{when} while the {change} of {file} was not synced; ${CONTROL}`,
    'after the {change} of {file}, open its folder and fsync that, before you answer or act on it'),
  because('power/torn-write', `the power cut lost {lost} of the {bytes} bytes that were being written to {file}, and the target did not recover from the rest; ${CONTROL}`,
    'write a new file, fsync it, rename it and fsync its folder; or, in a log, drop an incomplete last record at the start'),
  because('power/sqlite-wal', `{when} while {unsynced} not synced; ${CONTROL}`,
    'set PRAGMA synchronous = FULL on every connection: in WAL mode, NORMAL and OFF do not sync a commit'),
  because('power/sqlite-journal', `{when} while {unsynced} not synced; ${CONTROL}`,
    'set PRAGMA synchronous = EXTRA on every connection, and keep the journal on disk: with a rollback journal, FULL does not sync its removal'),
];

export const POWER_LOSS_ADVICE: readonly AdviceRow[] = [
  ...CONFIRMED.map(certain),
  because(
    'power/unconfirmed',
    'the power cut took back a change of {file} that was not synced; the run with a plain kill, which would confirm that, did not finish',
    'replay this case by itself, which tells whether a sync of {file} or of its folder is missing',
  ),
];
