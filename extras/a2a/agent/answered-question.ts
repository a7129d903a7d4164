/** Pairs a question about compensation with the agent's reply. Its helpers classify that reply, and describe it for a report. */
import type { CompensationAnswer } from '../../../model/delegation/extension.ts';
import type { AgentReply } from './a2a-client.ts';
import type { Question } from './questions.ts';
import type { QuestionSubject } from './statement.ts';

export interface AnsweredQuestion {
  readonly question: Question;
  readonly subject: QuestionSubject;
  readonly reply: AgentReply;
  /** The extension's data in the reply, or undefined if the reply has none. */
  readonly answer: CompensationAnswer | undefined;
}

export const isPending = ({ answer }: AnsweredQuestion): boolean => answer?.type === 'pending';
/** Whether the failure may pass by itself: no readable response, or an error code that the client does not know (`another`). */
export const isTransientFailure = ({ reply }: AnsweredQuestion): boolean =>
  reply.kind === 'nothing' || (reply.kind === 'error' && reply.error === 'another');

export function describeAnswer({ reply, answer }: Pick<AnsweredQuestion, 'reply' | 'answer'>): string {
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
