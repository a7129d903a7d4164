/** What is told of a log's trace: what each party learned, and what happened to the log. */
import type { Telling } from '../../../../conformance/harness/runner/schedule-lines.ts';

export const LOG_TELLING: Telling = {
  isShown: ({ type }) => type === 'log.answered' || type === 'crashed' || type === 'restarted',
};
