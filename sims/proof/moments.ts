/**
 * What a situation of several children is judged on. Any state has one whole, and each of its children has a view of that
 * whole. So a situation cannot arise if the views of no whole supply all the children that it needs.
 */
import type { Moves } from './moves.ts';
import type { Carrier, Condition, Situation, View } from './problem.ts';

/** The heads at one moment, with every state that a child and its leg may have then. */
export interface Moment {
  readonly heads: number;
  readonly locals: readonly number[];
  /** The view of each local part, or the one from which the step began. */
  readonly views: readonly View[];
}

/**
 * The moments of one whole, given all its views: at rest, and while its legs carry out the orders of a step. They do that one
 * after the other, so then some have had an order and others have not.
 */
export function momentsOf(moves: Moves, members: readonly View[]): readonly Moment[] {
  const [first] = members;
  if (first === undefined) return [];
  const atRest: Moment = { heads: first.heads, locals: members.map(({ local }) => local), views: members };
  const withinSteps = moves
    .ofWhole(first)
    .filter(({ orders }) => orders !== 0)
    .map(({ heads, shared, orders, when }): Moment => {
      const none = when > 0 ? (moves.problem.conditions[when - 1] as Condition).none : [];
      const fitting = members.filter(({ local }) => !none.some((carrier) => moves.is(local, 0, carrier)));
      const stages = fitting.map(({ local }) => moves.stagesOf(orders, shared, local));
      return {
        heads,
        locals: stages.flat(),
        views: fitting.flatMap((view, place) => stages[place]?.map(() => view) ?? []),
      };
    });
  return [atRest, ...withinSteps];
}

/** A view that the situation may include at this moment. Undefined if the situation cannot arise then. */
export function witnessOf(
  moves: Moves,
  { heads, locals, views }: Moment,
  { head, none, some }: Situation,
): View | undefined {
  const tags = moves.reactions.head.tags[moves.heads.value(heads)[0]?.state as number];
  if (!head.every((tag) => tags?.has(tag) === true)) return undefined;
  const isOneOf = (local: number, carriers: readonly Carrier[]): boolean =>
    carriers.some((carrier) => moves.is(local, 0, carrier));
  const fitting = [...locals.keys()].filter((place) => !isOneOf(locals[place] as number, none));
  const supplied = some.map((carrier) => fitting.find((place) => isOneOf(locals[place] as number, [carrier])));
  const place = supplied.includes(undefined) ? undefined : (supplied.at(-1) ?? fitting[0]);
  return place === undefined ? undefined : views[place];
}
