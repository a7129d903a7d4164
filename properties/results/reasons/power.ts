/**
 * The reason codes of `--power-loss`, each with the names of its facts. All but the last say that the case passes with a plain
 * kill in place of the power cut. `when` is a clause: what the target had told another party, or that the power was cut.
 */
export const POWER_REASONS = {
  'power/file-not-synced': ['when', 'file', 'bytes'],
  /** `change`: creation, rename or removal. */
  'power/folder-not-synced': ['when', 'file', 'change'],
  /** Of `bytes` that were not synced, the cut took `lost`. The target had told nobody of them. */
  'power/torn-write': ['file', 'bytes', 'lost'],
  /** The file belongs to a database of SQLite. `unsynced` is a subject with its verb. */
  'power/sqlite-wal': ['when', 'file', 'unsynced'],
  'power/sqlite-journal': ['when', 'file', 'unsynced'],
  /** The play with a plain kill came to no verdict, as when `--fail-fast` or `--timeout` ends the run. */
  'power/unconfirmed': ['file'],
} as const;
