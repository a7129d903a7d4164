/** Selects the observations that a log's report shows: the responses that the parties got, and the crashes and restarts of the log. */
import type { TraceFormat } from '../../../../conformance/harness/runner/schedule-lines.ts';

export const LOG_TRACE_FORMAT: TraceFormat = {
  isShown: ({ type }) => type === 'log.answered' || type === 'crashed' || type === 'restarted',
};
