/** What is told of a log's trace: what each party learned, and what happened to the log. */
import { describeStep } from '../../../properties/registry-steps.ts';
import type { Telling } from '../../runner/schedule-lines.ts';

export const LOG_TELLING: Telling = {
  isShown: ({ type }) => type === 'log.answered' || type === 'crashed' || type === 'restarted',
  sentenceOf: (each) =>
    each.type === 'log.answered' && each.operation === 'read' && each.outcome === 'unknown'
      ? 'reads the log, and gets no answer'
      : describeStep(each),
};
