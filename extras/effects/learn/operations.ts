/** The operations of an OpenAPI document, and what their paths say about their order. */
import { ABORTS, COMMITS, HOLDS, lastWord, MAKES, UNDOES } from './words.ts';

export type Node = Readonly<Record<string, unknown>>;

export interface Operation {
  readonly method: string;
  readonly path: string;
  /** The path of its server. */
  readonly base: string;
  readonly node: Node;
  readonly parameters: readonly Node[];
  /** An operation that takes its action in its body is listed once for each action. `body` is the schema of that action's body. */
  readonly choice?: { readonly field: string; readonly word: string; readonly body: Node };
}

export const parentOf = (path: string): string => path.replace(/\/[^/]*\/?$/, '');
export const shapeOf = (path: string): string => path.replace(/\{[^}]*\}/g, '{}').replace(/\/$/, '');

export const has =
  (words: RegExp) =>
  (operation: Operation): boolean =>
    words.test(operation.choice?.word ?? lastWord(operation.path));

/** The word is that of a request which commits, aborts or undoes an earlier one. */
export const isLater = (word: string): boolean => [COMMITS, UNDOES, ABORTS].some((words) => words.test(word));

/** What must be sent before an operation such as `POST /capture`, whose path has no parameter. It lies beside that, or above it. */
export function stepsBefore(operation: Operation, all: readonly Operation[]): readonly Operation[] {
  if (!isLater(lastWord(operation.path)) || operation.path.includes('{')) return [];
  const folder = parentOf(operation.path);
  const near = all.filter(({ method, path }) => method === 'POST' && [path, parentOf(path)].includes(folder));
  const firstSteps = near.filter(({ path }) => !isLater(lastWord(path)));
  const [hold, maker] = [firstSteps.find(has(HOLDS)), firstSteps.find(has(MAKES))];
  if (!has(UNDOES)(operation)) return [hold ?? maker ?? []].flat();
  const commit = near.find((each) => each !== operation && has(COMMITS)(each));
  const first = commit === undefined ? (maker ?? hold) : (hold ?? maker);
  return first === undefined ? [] : [first, commit ?? []].flat();
}
