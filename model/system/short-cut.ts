/**
 * Most steps of a machine that is rich in data only test guards and assign. This does those without XState's macrostep, which
 * takes several times as long. Whatever else a step might do is left to XState, and so is a sample of these, which must agree.
 */
import type { AnyMachineSnapshot, AnyStateNode } from 'xstate';
import { actionOf } from './chart.ts';
import type { PartyEvent } from './model.ts';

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

/** By innermost state and type of event: the branches in the order in which XState tries them, or null. */
const known = new WeakMap<AnyStateNode, Map<string, readonly Branch[] | null>>();

/** XState's own guards, such as `and()`, have a member `check`. */
const isPlain = (code: unknown): boolean => typeof code === 'function' && !('check' in code);

function branchesOf({ machine, _nodes: nodes }: AnyMachineSnapshot, type: string): readonly Branch[] | null {
  const isSimple = ({ type: kind, always, transitions }: AnyStateNode): boolean =>
    kind !== 'parallel' && always === undefined && ![...transitions.keys()].some((each) => each.includes('*'));
  if (type.startsWith('xstate.') || !nodes.every(isSimple)) return null;
  const transitions = nodes.toSorted((a, b) => b.order - a.order).flatMap((node) => node.transitions.get(type) ?? []);
  const branches = transitions.map((transition): Branch => {
    const {
      guard,
      target,
      actions: [action, ...more],
    } = transition;
    const { assignment } = Object(typeof action === 'object' ? undefined : actionOf(machine, action));
    const onlyAssigns = target === undefined && more.length === 0 && isPlain(assignment);
    return {
      transition,
      guard: (typeof guard === 'string' ? machine.implementations.guards[guard] : guard) as Branch['guard'],
      assignment: onlyAssigns ? assignment : undefined,
    };
  });
  return branches.every(({ guard }) => guard === undefined || isPlain(guard)) ? branches : null;
}

/** The fields that the step assigns; null if the event is ignored; undefined if XState has to tell. Adds the transition to `taken`. */
export function assignedBy(
  snapshot: AnyMachineSnapshot,
  event: PartyEvent,
  taken: Set<unknown>,
): object | null | undefined {
  const leaf = snapshot._nodes.find(({ type }) => type === 'atomic');
  if (leaf === undefined || snapshot.status !== 'active') return undefined;
  const { type } = event;
  const byType = known.get(leaf) ?? known.set(leaf, new Map()).get(leaf);
  if (!byType?.has(type)) byType?.set(type, branchesOf(snapshot, type));
  const branches = byType?.get(type);
  if (!branches) return undefined;
  const given = new Given(snapshot.context, event);
  try {
    const branch = branches.find(({ guard }) => guard === undefined || guard(given));
    if (branch === undefined) return null;
    taken.add(branch.transition);
    const assigned = branch.assignment?.(given);
    return given.isLacking ? undefined : assigned;
  } catch {
    /** XState throws it again, unless it came of a member that is lacking here. */
    return undefined;
  }
}
