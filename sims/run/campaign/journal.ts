/**
 * A journal is a key-value store for the finished pieces of a long command, such as the blocks of a campaign. With it, a command can
 * resume after it was killed, and the work of several machines can be merged. `runs/store/` keeps journals in files.
 */
export interface WorkJournal {
  /** Returns the JSON value that was stored under the key, or undefined if there is none. */
  recalled(key: string): unknown;
  /** Stores a JSON value under the key. */
  keep(key: string, value: unknown): void;
}
