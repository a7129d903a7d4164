/**
 * `draft show --editable` prints only the branches that a draft takes, and `redraw` edits the whole chart. So a handler
 * that is printed as one branch may really be a list:
 *
 *     printed   RESTART: { target: 'reading' }
 *     really    RESTART: [{ guard: 'restart releases', … }, { target: 'reading' }]
 *
 * This file lets `on.RESTART.target = …` reach the printed branch, and refuses every other field of a list.
 */
import type { AnyStateNode } from 'xstate';
import { reachableStatesAndTransitions } from '../plain/pruned.ts';
import { NameRefused } from './chart-names.ts';
import { type Branch, branchesIn, type ChartStateConfig, type Handler, statesWithPathsIn } from './redraw.ts';
import type { RoleMachine } from './setup.ts';

const BRANCH_FIELDS = ['guard', 'target', 'actions', 'reenter'] as const;
type BranchField = (typeof BRANCH_FIELDS)[number];

const placeOf = (path: readonly string[]): string => path.join('.') || 'the root';

/** The handlers of a state by their events. Eventless transitions have the name `always`. */
const handlersOf = ({ on = {}, always }: ChartStateConfig): readonly (readonly [string, Handler])[] => [
  ...Object.entries(on),
  ['always', always],
];

function fieldOfList(field: string, event: string, path: readonly string[]): NameRefused {
  const branches = event === 'always' ? 'state.always' : `branchesOf(state, '${event}')`;
  return new NameRefused(
    field,
    `the handler of "${event}" in ${placeOf(path)} is a list of branches, which has no field "${field}"`,
    `choose a branch, as in ${branches}.find(({ guard }) => guard === …), or assign a whole handler`,
  );
}

/** Returns a role as its author has seen it in print. */
export type AsPrinted = (role: RoleMachine) => RoleMachine;

/**
 * The name of a draft may add rules to those of its file, as `./my-draft.ts+M-17` does. An edit must still reach the
 * branch that is printed for the file alone, or else it would undo the mutation. `current` is the built-in machine under
 * all rules, and `ofFile` returns it under the file's own. The guards and actions that the author has provided stay.
 */
export const asPrintedUnderFileRules =
  (ofFile: () => RoleMachine, current: RoleMachine): AsPrinted =>
  (role) => {
    const builtIn = ofFile();
    const restored = (kind: 'guards' | 'actions'): object => {
      const isBuiltIn = (name: string): boolean =>
        role.machine.implementations[kind][name] === current.machine.implementations[kind][name];
      return Object.fromEntries(
        Object.entries(builtIn.machine.implementations[kind]).filter(([name]) => isBuiltIn(name)),
      );
    };
    return { ...builtIn, machine: role.machine.provide({ guards: restored('guards'), actions: restored('actions') }) };
  };

/**
 * Prepares the copy `chart` of the role's chart for an author's edits. Call the result after the edits: it carries out
 * deletions, and throws `NameRefused` for a field that no branch has received.
 */
export function withPrintedHandlers(chart: ChartStateConfig, edited: RoleMachine, asPrinted: AsPrinted): () => void {
  let role: RoleMachine | undefined;
  /** This searches all states of the machine, so it waits until an edit needs it. */
  let used: ReadonlySet<object> | undefined;

  function printedBranch(original: readonly Branch[], event: string, path: readonly string[]): Branch | undefined {
    role ??= asPrinted(edited);
    used ??= reachableStatesAndTransitions(role);
    const node = path.reduce((parent, name) => parent.states[name] as AnyStateNode, role.machine.root as AnyStateNode);
    const transitions = (event === 'always' ? node.always : node.transitions.get(event)) ?? [];
    const printed = original.filter((_, index) => used?.has(transitions[index] ?? {}));
    return printed.length === 1 ? printed[0] : undefined;
  }

  /** Returns what carries out the deletions of the list's fields. */
  function forwardFields(list: Handler[], event: string, path: readonly string[]): () => void {
    const original = [...list];
    const asBranches = branchesIn(original);
    const branchOrRefusal = (field: BranchField): Branch => {
      const branch = printedBranch(asBranches, event, path);
      // A branch that is only a target has no fields, and one that the author has removed has no effect.
      if (branch === undefined || !original.includes(branch) || !list.includes(branch))
        throw fieldOfList(field, event, path);
      return branch;
    };
    for (const field of BRANCH_FIELDS)
      Object.defineProperty(list, field, {
        configurable: true,
        get: () => printedBranch(asBranches, event, path)?.[field],
        set(value: unknown) {
          const branch = branchOrRefusal(field);
          Object.assign(branch, { [field]: value });
          // If the new guard is false, the machine must not fall back on a branch that the author has never seen.
          if (field === 'guard') removeAfter(branch, list, original);
        },
      });
    return () => {
      for (const field of BRANCH_FIELDS) if (!(field in list)) delete branchOrRefusal(field)[field];
    };
  }

  const deletions = [...statesWithPathsIn(chart)].flatMap(([state, path]) =>
    handlersOf(state).flatMap(([event, handler]) =>
      Array.isArray(handler) ? [forwardFields(handler, event, path)] : [],
    ),
  );
  return () => {
    for (const carryOut of deletions) carryOut();
    refuseFieldsOfLists(chart);
  };
}

function removeAfter(branch: Branch, list: Handler[], original: readonly Handler[]): void {
  const later = original.slice(original.indexOf(branch) + 1);
  list.splice(0, list.length, ...list.filter((each) => !later.includes(each)));
}

/** The first field that was set on the list, or on a list inside it. */
function fieldSetOnList(value: unknown): string | undefined {
  if (!Array.isArray(value)) return undefined;
  return (
    Object.keys(value).find((key) => !/^\d+$/.test(key)) ?? value.map(fieldSetOnList).find((key) => key !== undefined)
  );
}

function refuseFieldsOfLists(chart: ChartStateConfig): void {
  for (const [state, path] of statesWithPathsIn(chart)) {
    for (const [event, handler] of handlersOf(state)) {
      const field = fieldSetOnList(handler);
      if (field !== undefined) throw fieldOfList(field, event, path);
    }
    const actions = handlersOf(state).flatMap(([, handler]) => branchesIn(handler).map((branch) => branch.actions));
    const field = [state.entry, state.exit, state.tags, ...actions]
      .map(fieldSetOnList)
      .find((key) => key !== undefined);
    if (field !== undefined)
      throw new NameRefused(
        field,
        `a list of actions or tags in ${placeOf(path)} has no field "${field}"`,
        'add to the list with push(), or assign a whole list',
      );
  }
}
