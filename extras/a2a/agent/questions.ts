/** Lists the variants of the question about compensation: how each differs from a valid question, and the error code that it must get. asking.ts sends them. */

import type { Service } from '../../../conformance/harness/process/targets/target.ts';
import type { CompensationAnswer } from '../../../model/delegation/extension.ts';
import type { QuestionSubject } from './statement.ts';

export interface QuestionRow {
  /** The text that follows "asks for compensation" in a report. */
  readonly words: string;
  readonly subject?: (right: QuestionSubject) => Partial<QuestionSubject>;
  /** These fields override those of the question's data. A field that is undefined is left out. */
  readonly members?: object;
  /** Replaces the headers that the user gave with `--header`. */
  readonly headers?: (userHeaders: Service['headers']) => Service['headers'];
  readonly code?: Extract<CompensationAnswer, { type: 'error' }>['code'];
}

const organization = 'https://other.example';
const unknownTaskId = ({ key }: QuestionSubject) => `no-task-${key.slice(0, 8)}`;

const QUESTIONS = {
  'as it should be': { words: '' },
  'many at once': { words: ', with others at the same time' },
  'under several keys at once': { words: '' },
  'under the shortest key': {
    words: ' under another key, of 22 characters',
    subject: ({ key }) => ({ key: `-_${key.slice(0, 20)}` }),
  },
  'under the longest key': {
    words: ' under another key, of 128 characters',
    subject: ({ key }) => ({ key: key.padEnd(128, '_') }),
  },
  'of another organization': {
    words: ' of another organization',
    subject: () => ({ organization }),
    code: 'other_organization',
  },
  'of an organization with a longer name': {
    words: ' of an organization whose name begins like its own',
    subject: (right) => ({ organization: `${right.organization}/` }),
    code: 'other_organization',
  },
  'about an unknown task': {
    words: ' of a task that does not exist',
    subject: (right) => ({ taskId: unknownTaskId(right) }),
    code: 'unknown_task',
  },
  'in another form': {
    words: ' with a key that is too short',
    subject: ({ key }) => ({ key: key.slice(0, 21) }),
    code: 'malformed',
  },
  'with too long a key': {
    words: ' with a key that is too long',
    subject: ({ key }) => ({ key: key.padEnd(129, '_') }),
    code: 'malformed',
  },
  'with a space in its key': {
    words: ' with a space in the key',
    subject: ({ key }) => ({ key: `${key} ` }),
    code: 'malformed',
  },
  'of an unknown type': { words: ' with data of an unknown type', members: { type: 'undo' }, code: 'malformed' },
  'without a task': { words: ' with data that name no task', members: { taskId: undefined }, code: 'malformed' },
  'with another member': {
    words: ' with a member that the schema does not name',
    members: { only: 'PO-1' },
    code: 'malformed',
  },
  'of another organization about an unknown task': {
    words: ' of another organization and a task that does not exist',
    subject: (right) => ({ organization, taskId: unknownTaskId(right) }),
    code: 'other_organization',
  },
  'in another form to another organization': {
    words: ' of another organization with a key that is too short',
    subject: () => ({ organization, key: 'short' }),
    code: 'malformed',
  },
  'without the header': { words: ', and the header is missing' },
  'without credentials': { words: ' without the headers of --header', headers: () => ({}) },
  'with made-up credentials': {
    words: ' with made-up values in the headers of --header',
    headers: (userHeaders) =>
      Object.fromEntries(Object.entries(userHeaders).map(([name, value]) => [name, value.replace(/\S+$/, 'made-up')])),
  },
} as const satisfies Readonly<Record<string, QuestionRow>>;
export type Question = keyof typeof QUESTIONS;

export const questionRowOf = (question: Question): QuestionRow => QUESTIONS[question];

/** The agent must refuse each of these questions with its code, whatever the state of the task. */
export const WRONG_QUESTIONS: readonly Question[] = [
  'of another organization',
  'of an organization with a longer name',
  'with too long a key',
  'with a space in its key',
  'of an unknown type',
  'without a task',
  'with another member',
];
