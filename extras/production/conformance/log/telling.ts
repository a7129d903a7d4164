/** What is told of a log's trace: what each party learned, and what happened to the log. */
import type { TraceFormat } from '../../../../conformance/harness/runner/schedule-lines.ts';

export const LOG_TELLING: TraceFormat = {
  isShown: ({ type }) => type === 'log.answered' || type === 'crashed' || type === 'restarted',
};
