/**
 * A fast path for steps that only test guards and assign, as most steps of a machine with much data do. It evaluates them directly, without XState's
 * macrostep, which takes several times as long. Any other step is left to XState. The result must equal XState's, and `reaction-checks.ts` compares a
 * sample.
 *
 * A machine's transitions and `_nodes` are XState's internals. `countAsRead` tells the check of orders that the user's code may have read the objects
 * in these fields.
 */
import type { AnyMachineSnapshot, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { actionOf } from '../../../model/system/chart.ts';
import type { PartyEvent } from '../../../model/system/model.ts';
import { countAsRead } from './strict-data.ts';

/** The argument of a guard or an assignment. XState also passes `spawn`, `self` and `system`. Reading one of those sets `isLacking`, and XState takes over. */
class StepArguments {
  readonly context: object;
  readonly event: PartyEvent;
  isLacking = false;

  constructor(context: object, event: PartyEvent) {
    this.context = context;
    this.event = event;
  }

  static {
    for (const member of ['spawn', 'self', 'system'])
      Object.defineProperty(StepArguments.prototype, member, {
        get(this: StepArguments): void {
          this.isLacking = true;
        },
      });
  }
}

interface Branch {
  readonly transition: unknown;
  readonly guard: ((given: StepArguments) => unknown) | undefined;
  /** It is undefined if the branch does anything but one assignment. */
  readonly assignment: ((given: StepArguments) => object) | undefined;
}

interface Choices {
  /** The branches for the event, in the order in which XState tries them. */
  readonly branches: readonly Branch[];
  /** The transitions without an event, which XState tries after every step. */
  readonly eventless: readonly Branch[];
}

/** Caches the branches by innermost state and type of event. Null means that only XState can choose. */
const known = new WeakMap<AnyStateNode, Map<string, Choices | null>>();

/** XState's own guards, such as `and()`, have a member `check`. */
const isPlain = (code: unknown): boolean => typeof code === 'function' && !('check' in code);

/** The argument of `assign` is a function, or an object with a value or a function for each field. */
function assignerOf(assignment: unknown): Branch['assignment'] {
  if (isPlain(assignment)) return assignment as Branch['assignment'];
  if (typeof assignment !== 'object' || assignment === null) return undefined;
  const fields = Object.entries(assignment);
  return (given) => {
    const assigned: Record<string, unknown> = {};
    for (const [field, value] of fields) assigned[field] = typeof value === 'function' ? value(given) : value;
    return assigned;
  };
}

function choicesOf({ machine, _nodes: nodes }: AnyMachineSnapshot, type: string): Choices | null {
  const isSimple = ({ type: kind, transitions }: AnyStateNode): boolean =>
    kind !== 'parallel' && ![...transitions.keys()].some((each) => each.includes('*'));
  if (type.startsWith('xstate.') || !nodes.every(isSimple)) return null;
  const branchOf = (transition: AnyTransitionDefinition): Branch => {
    const {
      guard,
      target,
      actions: [action, ...more],
    } = transition;
    const { assignment } = Object(typeof action === 'object' ? undefined : actionOf(machine, action));
    const onlyAssigns = target === undefined && more.length === 0;
    return {
      transition,
      guard: (typeof guard === 'string' ? machine.implementations.guards[guard] : guard) as Branch['guard'],
      assignment: onlyAssigns ? assignerOf(assignment) : undefined,
    };
  };
  const innermostFirst = nodes.toSorted((a, b) => b.order - a.order);
  const branches = innermostFirst.flatMap((node) => node.transitions.get(type) ?? []).map(branchOf);
  const eventless = innermostFirst.flatMap((node) => node.always ?? []).map(branchOf);
  const hasPlainGuards = [...branches, ...eventless].every(({ guard }) => guard === undefined || isPlain(guard));
  return hasPlainGuards ? { branches, eventless } : null;
}

const chosen = (branches: readonly Branch[], given: StepArguments): Branch | undefined =>
  branches.find(({ guard }) => guard === undefined || guard(given));

function choicesIn(snapshot: AnyMachineSnapshot, type: string): Choices | null {
  const leaf = snapshot._nodes.find((node) => node.type === 'atomic');
  if (leaf === undefined || snapshot.status !== 'active') return null;
  const byType = known.get(leaf) ?? known.set(leaf, new Map()).get(leaf);
  if (!byType?.has(type)) byType?.set(type, choicesOf(snapshot, type));
  return byType?.get(type) ?? null;
}

/**
 * Returns the fields that the step assigns, null if the event is ignored, or undefined if XState has to compute the step. It adds the transition to
 * `taken`. `context` replaces the snapshot's. `fields` is the same without the proxy that refuses unknown fields, which is slow to copy.
 */
export function assignedOnFastPath(
  snapshot: AnyMachineSnapshot,
  event: PartyEvent,
  taken: Set<unknown>,
  { context, fields }: { readonly context: object; readonly fields: object } = {
    context: snapshot.context,
    fields: snapshot.context,
  },
): object | null | undefined {
  const choices = choicesIn(snapshot, event.type);
  if (choices === null) return undefined;
  const { branches, eventless } = choices;
  const given = new StepArguments(context, event);
  try {
    const branch = chosen(branches, given);
    if (branch === undefined) return chosen(eventless, given) === undefined ? null : undefined;
    taken.add(branch.transition);
    /** To XState, an assignment that returns null assigns nothing. Here null would say that the event is ignored. */
    const assigned = branch.assignment?.(given) ?? undefined;
    if (given.isLacking || assigned === undefined) return undefined;
    if (eventless.length === 0) return assigned;
    countAsRead(fields);
    const goesOn = chosen(eventless, new StepArguments({ ...fields, ...assigned }, event)) !== undefined;
    return goesOn ? undefined : assigned;
  } catch {
    /** XState will throw the error again, unless it was caused by a field that `StepArguments` lacks. */
    return undefined;
  }
}
