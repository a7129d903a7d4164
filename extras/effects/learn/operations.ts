/**
 * Defines an operation of an OpenAPI document, and guesses from paths what must be sent before it. An operation's *word*, usually the last word of its path, is
 * matched against the patterns of `words.ts`: `hasActionWord(COMMITS)` is true of `POST /payments/{id}/capture`. An `OpenApiNode` is any object of the document.
 */
import { ABORTS, COMMITS, HOLDS, lastWord, MAKES, UNDOES } from './words.ts';

export type OpenApiNode = Readonly<Record<string, unknown>>;

export interface ApiOperation {
  readonly method: string;
  readonly path: string;
  /** The path of the operation's server, such as `/api/v1`. */
  readonly base: string;
  readonly node: OpenApiNode;
  readonly parameters: readonly OpenApiNode[];
  /** An operation that takes its action in its body is listed once for each action. */
  readonly choice?: ActionInBody;
}

/** One action of an operation, which a request asks for with `value` in the `field` of its body. */
export interface ActionInBody {
  readonly field: string;
  readonly value: string;
  /** The word that says what the action does. That is the value, unless the path says more, as `/bookings` does for `create`. */
  readonly word: string;
  /** The schema or the media type from which the rest of the body is made up. */
  readonly body: OpenApiNode;
}

export const parentOf = (path: string): string => path.replace(/\/[^/]*\/?$/, '');
export const withoutParameterNames = (path: string): string => path.replace(/\{[^}]*\}/g, '{}').replace(/\/$/, '');

/** Returns each `{parameter}` of a path, with the part of the path before it. */
export const parametersInPath = (path: string): readonly (readonly [name: string, pathBefore: string])[] =>
  [...path.matchAll(/\{([^}]*)\}/g)].map((match) => [match[1] ?? '', path.slice(0, match.index)]);

/** Returns the word that says what an operation does. */
export const actionWordOf = ({ choice, path }: ApiOperation): string => choice?.word ?? lastWord(path);

export const hasActionWord =
  (words: RegExp) =>
  (operation: ApiOperation): boolean =>
    words.test(actionWordOf(operation));

/** Whether the word is that of a request which commits, aborts or undoes an earlier one. */
export const commitsAbortsOrUndoes = (word: string): boolean =>
  [COMMITS, UNDOES, ABORTS].some((words) => words.test(word));

/** Whether the operation asks for an action, as a POST does. `PUT /payments/{id}/capture` does too, whereas `PUT /payments/{id}` only updates a resource. */
export function isCommand({ method, path, choice }: ApiOperation): boolean {
  const namesAction = !/\}\/?$/.test(path) || commitsAbortsOrUndoes(lastWord(path));
  return method === 'POST' || choice !== undefined || ((method === 'PUT' || method === 'PATCH') && namesAction);
}

/** Returns what must be sent before an operation such as `POST /capture`, whose path has no parameter. Those operations lie beside it, or above it. */
export function stepsBefore(operation: ApiOperation, all: readonly ApiOperation[]): readonly ApiOperation[] {
  if (!commitsAbortsOrUndoes(actionWordOf(operation)) || operation.path.includes('{')) return [];
  const folder = parentOf(operation.path);
  const near = all.filter((each) => isCommand(each) && [each.path, parentOf(each.path)].includes(folder));
  const firstSteps = near.filter((each) => !commitsAbortsOrUndoes(actionWordOf(each)));
  const [hold, maker] = [firstSteps.find(hasActionWord(HOLDS)), firstSteps.find(hasActionWord(MAKES))];
  if (!hasActionWord(UNDOES)(operation)) return [hold ?? maker ?? []].flat();
  const commit = near.find((each) => each !== operation && hasActionWord(COMMITS)(each));
  const first = commit === undefined ? (maker ?? hold) : (hold ?? maker);
  return first === undefined ? [] : [first, commit ?? []].flat();
}
