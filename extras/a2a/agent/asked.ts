/** A question about compensation with its answer, and how a report speaks of both. */
import type { CompensationAnswer } from '../../../model/delegation/extension.ts';
import type { Reply } from './a2a-client.ts';
import type { Question } from './questions.ts';
import type { Subject } from './statement.ts';

export interface Asked {
  readonly question: Question;
  readonly subject: Subject;
  readonly reply: Reply;
  /** Undefined if the reply holds no answer. */
  readonly answer: CompensationAnswer | undefined;
}

export const isPending = ({ answer }: Asked): boolean => answer?.type === 'pending';
export const isAccident = ({ reply }: Asked): boolean =>
  reply.kind === 'nothing' || (reply.kind === 'error' && reply.error === 'another');

export function answerWords({ reply, answer }: Pick<Asked, 'reply' | 'answer'>): string {
  if (answer !== undefined)
    return answer.type === 'pending'
      ? `not yet (${answer.reason})`
      : answer.type === 'error'
        ? answer.code
        : 'a statement';
  switch (reply.kind) {
    case 'task':
      return 'a new task';
    case 'message':
      return `a message without data of the extension: "${reply.text}"`;
    case 'error':
    case 'nothing':
      return reply.saw;
  }
}
