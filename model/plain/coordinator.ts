/**
 * Joins the coordinator's head and its legs in one XState machine. Its states are the head's, and its context holds the
 * state of each leg. The head decides, each leg exchanges the messages with one child, and a *fold* is a condition on the tags of all legs.
 * The machine does by itself what the harness otherwise does between them:
 *
 * - An order of the head, such as `DRIVE.COMMIT`, and a message of a child go to the legs that they concern.
 * - After each transition, the folds are tried in their order. The first whose condition on the legs holds is raised as
 *   an event. If the head takes it, that is a transition, and the search begins anew. If not, the next fold is tried.
 */
import {
  type AnyStateMachine,
  createMachine,
  enqueueActions,
  type MachineContext,
  type StateValue,
  transition,
} from 'xstate';
import { type Fold, foldHolds } from '../composite/coordinator.ts';
import { legEventOfMessage } from '../composite/received-events.ts';
import { branchesOf, type ChartStateConfig, copyOf, statesWithPathsIn } from '../machine/redraw.ts';
import { type EventObject, eventKey } from '../machine/setup.ts';
import { type CompositeMessage, childGroupsOfOrder } from '../outputs.ts';

export interface CoordinatorInput {
  /** The names of the required children. */
  readonly children: readonly string[];
  readonly optional?: readonly string[];
}

export interface Leg {
  readonly child: string;
  /** `preparing` is the group of the required children, all of which are asked to prepare. */
  readonly group: 'preparing' | 'optional';
  readonly value: StateValue;
  readonly context: MachineContext;
}

/** The types of the messages that a child sends. */
export const FROM_CHILD = ['VOTE', 'PREPARE_FAILED', 'REPORT', 'COMPENSATION'] as const;

/** The name of the action that begins the search for a fold. */
const START_FOLD_SEARCH = 'look at the legs';

/** One leg for each child, in its initial state. */
function legsOf(leg: AnyStateMachine, input: CoordinatorInput | undefined): readonly Leg[] {
  const { children = [], optional = [] } = input ?? {};
  const all = [...children, ...optional];
  if (children.length === 0 || new Set(all).size < all.length)
    throw new RangeError("a coordinator needs its children, each once: { input: { children: ['bank', 'hotel'] } }");
  const { initial, context = {} } = leg.config;
  return all.map((child) => ({
    child,
    group: children.includes(child) ? 'preparing' : 'optional',
    value: String(initial),
    context,
  }));
}

export function wholeCoordinator(head: AnyStateMachine, leg: AnyStateMachine, folds: readonly Fold[]): AnyStateMachine {
  const chart = copyOf(head.config) as ChartStateConfig;
  const headContext = head.config.context as MachineContext;
  const snapshotOf = ({ value, context }: Leg) => leg.resolveState({ value, context });
  chart.on = {
    ...chart.on,
    ...Object.fromEntries(FROM_CHILD.map((type) => [type, { actions: 'give it to its leg' }])),
  };
  for (const [state] of statesWithPathsIn(chart))
    for (const event of Object.keys(state.on ?? {}))
      for (const { actions } of branchesOf(state, event)) actions.push(START_FOLD_SEARCH);
  // The wildcard catches a fold that the head's current state does not handle, and `FOLD.first`, which is no fold.
  chart.on = { ...chart.on, 'FOLD.*': { actions: 'raise the next fold' } };

  /**
   * An action that steps some legs, and emits their outputs with the name of their child. `choose` returns the legs,
   * and the event that they get.
   */
  const toLegs = (
    choose: (legs: readonly Leg[], event: EventObject, order: string) => readonly [readonly Leg[], EventObject],
  ) =>
    enqueueActions(({ context, event, enqueue }, params: { readonly order: string } | undefined) => {
      const before: readonly Leg[] = context.legs;
      const [chosen, legInput] = choose(before, event, params?.order ?? '');
      const legs = before.map((each) => {
        if (!chosen.includes(each)) return each;
        const [{ value, context }, outputs] = transition(leg, snapshotOf(each), legInput);
        for (const { type, params } of outputs) enqueue({ type, params: { ...Object(params), child: each.child } });
        return { ...each, value, context };
      });
      enqueue.assign({ legs });
    });

  const actions = {
    ...head.implementations.actions,
    tell: toLegs((legs, _, order) => [
      legs.filter(({ group }) => childGroupsOfOrder(order).includes(group)),
      { type: order },
    ]),
    'give it to its leg': toLegs((legs, event) => {
      const { child, ...message } = event as CompositeMessage & { readonly child: string };
      const legsOfChild = legs.filter((each) => each.child === child);
      if (legsOfChild.length === 0)
        throw new RangeError(`${event.type} comes from "${child}", which is no child of this composite`);
      return [legsOfChild, legEventOfMessage(message)];
    }),
    /**
     * The entry actions of the next state may still give orders. So this only raises an event, which XState handles
     * after them.
     */
    [START_FOLD_SEARCH]: enqueueActions(({ enqueue }) => enqueue.raise({ type: 'FOLD.first' })),
    'raise the next fold': enqueueActions(({ context, event, enqueue }) => {
      const tagsIn = (group: Leg['group']) =>
        (context.legs as readonly Leg[]).filter((each) => each.group === group).map((each) => snapshotOf(each).tags);
      const tags = { preparing: tagsIn('preparing'), optional: tagsIn('optional') };
      // For `FOLD.first` this index is -1, so the search begins with the first fold.
      const tried = folds.findIndex((fold) => eventKey(fold.event) === eventKey(event));
      const next = folds.slice(tried + 1).find((fold) => foldHolds(fold, tags));
      if (next !== undefined) enqueue.raise(next.event);
    }),
  };
  const context = ({ input }: { readonly input: CoordinatorInput }) => ({ ...headContext, legs: legsOf(leg, input) });
  return createMachine({ ...chart, context } as never).provide({
    guards: head.implementations.guards,
    actions,
  } as never);
}
