/**
 * Reads a user's XState machine without running it: its states and tags, the events that it handles, the messages that
 * it sends, and the fields that it assigns. The checks of a system or a draft use the class `Chart` to find misspelt
 * names and missing handlers before the first run.
 *
 * An action made with `enqueueActions` decides only at run time what it does. Such an action is called *computed*, and
 * only its source text is known.
 */

import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { handlerMatchesEvent } from '../machine/handlers.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../nearest-name.ts';
import type { DeclaredSend } from './messages.ts';

/** The event that a party gets when it restarts after a crash. */
export const RESTART = 'RESTART';

export const nodesOf = (node: AnyStateNode): readonly AnyStateNode[] => [
  node,
  ...Object.values(node.states).flatMap(nodesOf),
];

export const transitionsOf = (node: AnyStateNode): readonly AnyTransitionDefinition[] => [
  ...[...node.transitions.values()].flat(),
  ...(node.always ?? []),
];

/** Returns the dotted path of a state for messages. The root is called `every state`. */
export const pathOf = ({ path }: AnyStateNode): string => path.join('.') || 'every state';

/** Names what triggers a transition: an event such as `ACCEPT`, or `after 500`, `always`, `done` or `error`. */
export function triggerOf({ eventType, ...rest }: AnyTransitionDefinition): string {
  if ('delay' in rest) return `after ${rest.delay}`;
  if (eventType.startsWith('xstate.error')) return 'error';
  return eventType === '' ? 'always' : eventType.startsWith('xstate.done') ? 'done' : eventType;
}

/**
 * Gives each transition of a state a name for reports: `waiting on ACCEPT`, and `waiting on ACCEPT #2` for a second
 * branch.
 */
export function namedTransitions(
  node: AnyStateNode,
): readonly { readonly name: string; readonly transition: AnyTransitionDefinition }[] {
  return transitionsOf(node).map((transition, index, all) => {
    const earlier = all.slice(0, index).filter(({ eventType }) => eventType === transition.eventType).length;
    return {
      name: `${pathOf(node)} on ${triggerOf(transition)}${earlier === 0 ? '' : ` #${earlier + 1}`}`,
      transition,
    };
  });
}

/** The fields of XState's built-in actions and guards that are read here. */
interface BuiltIn {
  readonly type?: string;
  /** What our own `send` or `reply` sends. */
  readonly sends?: DeclaredSend;
  /** The event of `raise`, whose options are `id` and `delay`. */
  readonly event?: unknown;
  readonly id?: string;
  readonly delay?: unknown;
  /** The id of the timer that `cancel` stops. */
  readonly sendId?: unknown;
  /** The function of `enqueueActions`. */
  readonly collect?: unknown;
  /** The argument of `assign`. */
  readonly assignment?: unknown;
  /** The operands of `and`, `or` and `not`. */
  readonly guards?: readonly unknown[];
}

const nameOf = (reference: unknown): string | undefined =>
  typeof reference === 'string' ? reference : typeof reference === 'object' ? Object(reference).type : undefined;

/**
 * Returns the implementation of an action: the one that `setup()` has under its name, or the inline function itself.
 */
export const actionOf = (machine: AnyStateMachine, reference: unknown): BuiltIn | undefined =>
  (nameOf(reference) === undefined
    ? reference
    : machine.implementations.actions[nameOf(reference) as string]) as BuiltIn;

const guardNames = (guard: unknown): readonly string[] =>
  typeof guard === 'function' ? ((guard as BuiltIn).guards ?? []).flatMap(guardNames) : [nameOf(guard) ?? []].flat();

/** The code of a guard, and of the guards that it names or combines. */
export function guardSourceOf(machine: AnyStateMachine, guard: unknown): string {
  const name = nameOf(guard ?? undefined);
  const written: unknown = name === undefined ? guard : machine.implementations.guards[name];
  if (typeof written !== 'function') return '';
  const { guards } = written as BuiltIn;
  return guards === undefined ? String(written) : guards.map((each) => guardSourceOf(machine, each)).join('\n');
}

/** XState's actions on other actors, which the engine cannot run, each with the name that an author knows it by. */
const ACTOR_ACTIONS: Readonly<Record<string, string>> = {
  'xstate.sendTo': 'sendTo()',
  'xstate.spawnChild': 'spawnChild()',
  'xstate.stopChild': 'stopChild()',
};

export class Chart {
  readonly machine: AnyStateMachine;
  readonly nodes: readonly AnyStateNode[];
  readonly tags: ReadonlySet<string>;
  /** Each handler by its event, which may be a wildcard, with a state that has it. XState's own events are left out. */
  readonly handlers = new Map<string, AnyStateNode>();
  readonly sends: readonly DeclaredSend[];
  /** The types of the events that the machine raises for itself. */
  readonly raises: readonly string[];
  /** The raised events that have a delay. They come by a timer, and so begin a step of their own. */
  readonly delayedRaises: readonly string[];
  /** The source of the actions that decide at run time what they do. */
  readonly computedActionSources: readonly string[];
  readonly paths: readonly string[];
  /** The fields that stand in an `assign({ … })`. */
  readonly assignedFields: readonly string[];
  /** Some action decides only at run time which fields it assigns. */
  readonly hasComputedAssignments: boolean;
  private readonly actions: readonly BuiltIn[];

  constructor(machine: AnyStateMachine) {
    this.machine = machine;
    this.nodes = nodesOf(machine.root);
    this.paths = this.nodes.map(({ path }) => path.join('.'));
    this.tags = new Set(this.nodes.flatMap(({ tags }) => tags));
    for (const node of this.nodes)
      for (const event of node.transitions.keys()) if (!event.startsWith('xstate.')) this.handlers.set(event, node);
    const used = this.nodes.flatMap(actionsIn).flatMap((each) => actionOf(machine, each) ?? []);
    const isComputed = used.some(({ collect }) => collect !== undefined);
    /** `enqueueActions` may enqueue any named action. */
    this.actions = isComputed ? [...used, ...(Object.values(machine.implementations.actions) as BuiltIn[])] : used;
    const assignments = this.actions.flatMap(({ assignment }) => assignment ?? []);
    this.assignedFields = assignments.flatMap((each) => (typeof each === 'function' ? [] : Object.keys(each)));
    this.hasComputedAssignments = isComputed || assignments.some((each) => typeof each === 'function');
    this.sends = this.actions.flatMap(({ sends }) => sends ?? []);
    const raised = this.actions.filter(({ type }) => type === 'xstate.raise').map(({ event }) => event);
    this.raises = raised.flatMap((event) => nameOf(event) ?? []).filter((type) => !type.startsWith('xstate.'));
    this.delayedRaises = this.actions.flatMap(({ event, delay }) => (delay === undefined ? [] : (nameOf(event) ?? [])));
    this.computedActionSources = [...this.actions.map(({ collect }) => collect), ...raised].flatMap((each) =>
      typeof each === 'function' ? [String(each)] : [],
    );
  }

  hasHandlerFor(type: string): boolean {
    return this.handlers.has(type) || [...this.handlers.keys()].some((handler) => handlerMatchesEvent(handler, type));
  }

  /** False only if no step can send a message. */
  get maySend(): boolean {
    return this.actions.some(({ type, collect }) => type === 'xstate.emit' || collect !== undefined);
  }

  /** The code of all its guards. */
  get guardSource(): string {
    const transitions = this.nodes.flatMap(transitionsOf);
    return transitions.map(({ guard }) => guardSourceOf(this.machine, guard)).join('\n');
  }

  /** Returns the values and functions that any `assign({ … })` gives to this field. */
  valuesAssignedTo(field: string): readonly unknown[] {
    const assignments = this.actions.map(({ assignment }) => Object(assignment));
    return assignments.filter((each) => Object.hasOwn(each, field)).map((each) => each[field]);
  }

  maySendOnEntry({ entry }: AnyStateNode): boolean {
    const actions = entry.map((reference) => actionOf(this.machine, reference));
    return actions.some((action) => action?.sends !== undefined || action?.collect !== undefined);
  }

  /**
   * Returns the first reason why the machine cannot be run, such as a misspelt field. XState ignores most of these
   * silently.
   */
  whyNotRunnable(): string | undefined {
    const { actions, guards, delays } = this.machine.implementations;
    const lacks = (what: string, name: string, known: object, node: AnyStateNode): string[] =>
      Object.hasOwn(known, name)
        ? []
        : [
            `${pathOf(node)} names the ${what} "${name}", which setup() lacks: ${nearestNameAdvice(name, Object.keys(known))}`,
          ];
    const timers = this.actions.flatMap(({ id }) => id ?? []);
    const [first] = this.nodes.flatMap((node) => [
      ...Object.keys(node.config).flatMap((field) => {
        const meant = STATE_FIELDS.includes(field) ? undefined : intendedNameIfTypo(field, STATE_FIELDS);
        return meant === undefined ? [] : [`${pathOf(node)} has "${field}", which XState ignores: write "${meant}"`];
      }),
      ...transitionsOf(node).flatMap((transition) => [
        ...Object.keys(transition)
          .filter((field) => !TRANSITION_FIELDS.includes(field))
          .map(
            (field) => `a transition of ${pathOf(node)} has "${field}": ${nearestNameAdvice(field, TRANSITION_FIELDS)}`,
          ),
        ...guardNames(transition.guard).flatMap((name) => lacks('guard', name, guards, node)),
      ]),
      ...actionsIn(node).flatMap((reference) => {
        const { type = '', delay, sendId } = actionOf(this.machine, reference) ?? {};
        // The action cancels a timer that no action starts, and no computed action could start it either.
        const cancelsUnknownTimer =
          typeof sendId === 'string' && !timers.includes(sendId) && this.computedActionSources.length === 0;
        return [
          ...[nameOf(reference) ?? []].flat().flatMap((name) => lacks('action', name, actions, node)),
          ...(typeof delay === 'string' ? lacks('delay', delay, delays, node) : []),
          ...(cancelsUnknownTimer
            ? [`${pathOf(node)} cancels the timer "${sendId}": ${nearestNameAdvice(sendId, timers)}`]
            : []),
          ...(type in ACTOR_ACTIONS ? [`${pathOf(node)} uses ${ACTOR_ACTIONS[type]}: use send() of messages()`] : []),
        ];
      }),
    ]);
    return first;
  }
}

// These are the fields that XState knows in a state (`STATE_FIELDS`) and in a transition (`TRANSITION_FIELDS`).
// biome-ignore format: lists of names
const STATE_FIELDS = ['id', 'initial', 'type', 'history', 'states', 'on', 'entry', 'exit', 'onDone', 'after', 'always', 'meta', 'output', 'tags', 'description', 'target', 'context', 'types', 'version', 'schemas', 'options', 'invoke'];
// biome-ignore format: lists of names
const TRANSITION_FIELDS = ['target', 'guard', 'actions', 'reenter', 'description', 'meta', 'source', 'event', 'eventType', 'delay', 'toJSON'];

const actionsIn = (node: AnyStateNode): readonly unknown[] => [
  ...node.entry,
  ...node.exit,
  ...(node.type === 'compound' ? node.initial.actions : []),
  ...transitionsOf(node).flatMap(({ actions }) => actions),
];
