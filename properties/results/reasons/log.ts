/**
 * These are the reason codes of decision logs, each with the names of its facts. For each composite, a log has one register that must keep
 * the first decision that is written to it.
 */
export const LOG_REASONS = {
  /** A call was answered with an error, and no fault was at work. */
  'log/error-without-fault': [],
  /** A decision that was answered is missing, or is another, after a crash or a fault of the network. */
  'log/lost-after-fault': [],
  /** Two concurrent writes to one register were both told that they had won. */
  'log/overlapping-writes-won': [],
  /** The party `second` won with a write that began after the party `first` had been told the decision. */
  'log/later-write-won': ['first', 'second'],
  /** A writer that came too late was answered with its own value, and not with the stored one. */
  'log/told-own-value': [],
  /** A read returned EMPTY after the log had answered with a decision. */
  'log/read-missed-decision': [],
  /** An answer had a decision that nobody has written to this register. */
  'log/value-never-written': [],
} as const;
