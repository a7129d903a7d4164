/**
 * This file decides whether a situation of several children may arise. A state has one global state, and each of its children has a view
 * with that global state. So a situation cannot arise unless the views of one global state supply all the children that it needs.
 */
import type { ChildPattern, ViewSituation } from '../problem.ts';
import type { Moves } from './moves.ts';
import { NO_BROADCAST, type View } from './view.ts';
import { FIRST_HEAD } from './view-states.ts';

/** A moment has the heads' states, and every local state that a child may have at the same time. */
interface Moment {
  readonly heads: number;
  /** `view` is the child's view before the current step. */
  readonly children: readonly { readonly local: number; readonly view: View }[];
}

/**
 * `views` are all views of one global state. The result is a view that may take part in the situation, or undefined if none does. In the
 * situation, the head has all the tags in `head`, no child matches a pattern in `none`, and each pattern in `some` is matched by a child.
 */
export function viewInSituation(
  moves: Moves,
  views: readonly View[],
  { head, none, some }: ViewSituation,
): View | undefined {
  const { states } = moves;
  for (const { heads, children } of momentsOf(moves, views)) {
    const headTags = states.machines.head.tags[states.heads.get(heads)[FIRST_HEAD]?.state as number];
    if (!head.every((tag) => headTags?.has(tag) === true)) continue;
    const allowed = children.filter(({ local }) => !none.some((pattern) => states.matches(local, pattern)));
    const childFor = (pattern: ChildPattern) => allowed.find(({ local }) => states.matches(local, pattern));
    const needed = some.map(childFor);
    if (needed.includes(undefined)) continue;
    const child = needed.at(-1) ?? allowed[0];
    if (child !== undefined) return child.view;
  }
  return undefined;
}

/**
 * The first moment is between two steps. Each further one is within a broadcast from this global state. The legs receive a broadcast one
 * after the other, so some children may then have their old local states while others have their new ones.
 */
function momentsOf(moves: Moves, views: readonly View[]): readonly Moment[] {
  const [first] = views;
  if (first === undefined) return [];
  const betweenSteps: Moment = { heads: first.heads, children: views.map((view) => ({ local: view.local, view })) };
  const withinBroadcasts = moves
    .ofGlobalState(first)
    .filter(({ broadcast }) => broadcast !== NO_BROADCAST)
    .map(({ heads, shared, broadcast, requiredFact }): Moment => {
      const possible = views.filter(({ local }) => !moves.states.childRefutesFact(local, requiredFact));
      const children = possible.flatMap((view) =>
        moves.localStatesDuring(broadcast, shared, view.local).map((local) => ({ local, view })),
      );
      return { heads, children };
    });
  return [betweenSteps, ...withinBroadcasts];
}
