/**
 * These are the reason codes of `--power-loss`, each with the names of its facts. All but the last say that the test case passes if the
 * program is only killed, so that its unsynced writes survive. `when` is the start of a sentence: it says what the program had told another
 * party, or that the power was cut.
 */
export const POWER_REASONS = {
  /** So many `bytes` of the file were written, and not synced. */
  'power/file-not-synced': ['when', 'file', 'bytes'],
  /** The file's folder was not synced after a `change`: the file's creation, rename or removal. */
  'power/folder-not-synced': ['when', 'file', 'change'],
  /** Of `bytes` that were not synced, the cut took `lost`. The target had told nobody of them. */
  'power/torn-write': ['file', 'bytes', 'lost'],
  /** A commit of SQLite in WAL mode was not synced. `unsynced` names what was lost, as a subject with its verb. */
  'power/sqlite-wal': ['when', 'file', 'unsynced'],
  /** The same has happened to a database with a rollback journal. */
  'power/sqlite-journal': ['when', 'file', 'unsynced'],
  /** The run with a plain kill came to no verdict, as when `--fail-fast` or `--timeout` ends it. */
  'power/unconfirmed': ['file'],
} as const;
