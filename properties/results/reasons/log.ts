/** The reason codes of decision logs, each with the names of its facts. */
export const LOG_REASONS = {
  /** A call was answered with an error, and no fault was at work. */
  'log/error-without-fault': [],
} as const;
