/** The reason codes of decision logs, each with the names of its facts. */
export const LOG_REASONS = {
  /** A call was answered with an error, and no fault was at work. */
  'log/error-without-fault': [],
  /** A decision that was answered is missing, or is another, after a crash or a fault of the network. */
  'log/lost-after-fault': [],
  'log/overlapping-writes-won': [],
  'log/later-write-won': ['first', 'second'],
  'log/told-own-value': [],
  'log/read-missed-decision': [],
  'log/value-never-written': [],
} as const;
