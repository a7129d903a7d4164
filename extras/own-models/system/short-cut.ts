/**
 * Most steps of a machine that is rich in data only test guards and assign. This does those without XState's macrostep, which
 * takes several times as long. Whatever else a step might do is left to XState, and so is a sample of these, which must agree.
 */
import type { AnyMachineSnapshot, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { actionOf } from '../../../model/system/chart.ts';
import type { PartyEvent } from '../../../model/system/model.ts';
import { countAsRead } from './strict-data.ts';

/** What a guard or an assignment gets. XState gives an assignment three more members, and only XState can. */
class Given {
  readonly context: object;
  readonly event: PartyEvent;
  isLacking = false;

  constructor(context: object, event: PartyEvent) {
    this.context = context;
    this.event = event;
  }

  static {
    for (const member of ['spawn', 'self', 'system'])
      Object.defineProperty(Given.prototype, member, {
        get(this: Given): void {
          this.isLacking = true;
        },
      });
  }
}

interface Branch {
  readonly transition: unknown;
  readonly guard: ((given: Given) => unknown) | undefined;
  /** Undefined if it does anything else. */
  readonly assignment: ((given: Given) => object) | undefined;
}

interface Choices {
  /** In the order in which XState tries them. */
  readonly branches: readonly Branch[];
  /** The transitions without an event, which XState tries after every step. */
  readonly eventless: readonly Branch[];
}

/** By innermost state and type of event. Null if only XState can choose. */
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

const chosen = (branches: readonly Branch[], given: Given): Branch | undefined =>
  branches.find(({ guard }) => guard === undefined || guard(given));

function choicesIn(snapshot: AnyMachineSnapshot, type: string): Choices | null {
  const leaf = snapshot._nodes.find((node) => node.type === 'atomic');
  if (leaf === undefined || snapshot.status !== 'active') return null;
  const byType = known.get(leaf) ?? known.set(leaf, new Map()).get(leaf);
  if (!byType?.has(type)) byType?.set(type, choicesOf(snapshot, type));
  return byType?.get(type) ?? null;
}

/**
 * The fields that the step assigns; null if the event is ignored; undefined if XState has to tell. Adds the transition to `taken`.
 * `context` is used in place of the snapshot's. `fields` is the same without a guard against unknown fields, which is slow to copy.
 */
export function assignedBy(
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
  const given = new Given(context, event);
  try {
    const branch = chosen(branches, given);
    if (branch === undefined) return chosen(eventless, given) === undefined ? null : undefined;
    taken.add(branch.transition);
    /** To XState, an assignment that returns null assigns nothing. Here null would say that the event is ignored. */
    const assigned = branch.assignment?.(given) ?? undefined;
    if (given.isLacking || assigned === undefined) return undefined;
    if (eventless.length === 0) return assigned;
    countAsRead(fields);
    const goesOn = chosen(eventless, new Given({ ...fields, ...assigned }, event)) !== undefined;
    return goesOn ? undefined : assigned;
  } catch {
    /** XState throws it again, unless it came of a member that is lacking here. */
    return undefined;
  }
}
