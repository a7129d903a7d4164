/** The items in an answer to `list`, and their states. */
import { excerpt } from '../../model/excerpt.ts';
import { CouldNotRun } from './could-not-run.ts';
import { filledText, jsonIn, leavesOf, pointedAt, type Values } from './values.ts';

export const STATES = ['held', 'stands', 'gone'] as const;
type State = (typeof STATES)[number];

/** The members of a `list` that say how its answer is read. */
export type Listing = { readonly [Name in 'each' | 'count' | 'state']?: string | undefined } & {
  readonly [Name in State]?: readonly unknown[] | undefined;
};

/** Undefined for a word that the file does not list, such as "pending". */
export function stateIn(list: Listing, item: unknown): State | undefined {
  if (list.state === undefined) return item === null ? undefined : 'stands';
  const word = pointedAt(item, list.state);
  return STATES.find((state) => list[state]?.some((each) => each === word));
}

export interface Answered {
  readonly text: string;
  readonly json: unknown;
}

export class UnreadableList extends CouldNotRun {}

/** Also those of other orders. */
export function itemsIn(list: Listing, { text, json }: Answered, values: Values): readonly unknown[] {
  if (list.count !== undefined) return text.split(filledText(list.count, values)).slice(1);
  const pointer = list.each ?? '';
  const found = pointedAt(json, pointer) ?? pointedAt(jsonIn(text), pointer);
  /** That is how Go writes an empty list. Beside anything else, null may also stand for an error. */
  if (found === null && !leavesOf(jsonIn(text)).some(([, each]) => each !== 0)) return [];
  if (found === undefined && text.trim() !== '' && text.trim() !== 'null')
    throw new UnreadableList(
      'adapter',
      `the answer to "list" has no JSON at "${pointer}": set "each", or "count" for text. It is: ${excerpt(text)}`,
    );
  return Array.isArray(found) ? found : found === undefined ? [] : [found];
}
