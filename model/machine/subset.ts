/**
 * Checks that a machine uses only the subset of XState that can be compiled to a finite table. `chart-states.ts`
 * refuses a machine with any of these, and names the state:
 * - other actors (`invoke`, `spawn`, `sendTo`) and `emit`;
 * - `after` and a delayed `raise`, for which a machine must use the output `arm`;
 * - history states, and cycles of `always` transitions;
 * - inline guards and actions, and actions other than outputs, `assign`, `raise` and `enqueueActions`;
 * - context values that could give two different states the same key, such as a Set or NaN.
 */

import type { AnyStateMachine, MachineSnapshot } from 'xstate';
import { isObject } from '../input.ts';
import { isObjectPrototype } from '../json/plain-object.ts';
import { OUTPUT_TYPES } from '../outputs.ts';
import { branchesIn, type ChartStateConfig, handlersIn, listOf, statesWithPathsIn } from './redraw.ts';

export interface SubsetViolation {
  /** The dotted path of the state, which is empty for the root. */
  readonly state: string;
  readonly reason: string;
}

/** Lists everything in a machine that is outside the subset. The list is empty if the machine can be compiled. */
export function subsetViolations(machine: AnyStateMachine): readonly SubsetViolation[] {
  const chart = machine.config as ChartStateConfig;
  const found = [...statesWithPathsIn(chart)].flatMap(([state, path]) =>
    problemsOf(state, machine.implementations.actions).map((reason) => ({ state: path.join('.'), reason })),
  );
  found.push(...alwaysCycles(chart));
  const context = machine.config.context;
  if (typeof context === 'function')
    found.push({ state: '', reason: 'a computed context may differ from run to run; write it out' });
  else found.push(...contextViolations(context ?? {}).map((reason) => ({ state: '', reason })));
  return found;
}

function problemsOf(state: ChartStateConfig, actions: Readonly<Record<string, unknown>>): readonly string[] {
  const { invoke, after, type } = state as Readonly<Record<string, unknown>>;
  return [
    invoke !== undefined && 'invoke runs outside the machine; let the engine answer a call',
    after !== undefined && '`after` needs a clock; use the arm output',
    type === 'history' && 'history states are not part of the key',
    ...[...listOf(state.entry), ...listOf(state.exit)].map((action) => actionProblem(action, actions)),
    ...branchesIn(handlersIn(state)).flatMap((branch) => [
      ...listOf(branch.actions).map((action) => actionProblem(action, actions)),
      typeof branch.guard === 'function' && 'an inline guard has no name to read in the chart; name it',
    ]),
  ].filter((reason) => typeof reason === 'string');
}

/** Why an action is outside the subset, or undefined. */
function actionProblem(action: unknown, actions: Readonly<Record<string, unknown>>): string | undefined {
  if (typeof action === 'function') return 'an inline action cannot be told from an output; name it in setup()';
  const type = typeof action === 'string' ? action : isObject(action) ? String(action.type) : String(action);
  if ((OUTPUT_TYPES as readonly string[]).includes(type)) return undefined;
  const implementation = actions[type];
  if (implementation === undefined) return `action "${type}" is neither an output nor defined in setup()`;
  const kind = (implementation as { readonly type?: unknown }).type;
  if (kind === 'xstate.assign' || kind === 'xstate.enqueueActions') return undefined;
  if (kind === 'xstate.raise') {
    const { delay } = implementation as { readonly delay?: unknown };
    return delay === undefined ? undefined : `action "${type}" raises with a delay; use the arm output`;
  }
  return `action "${type}" (${String(kind ?? 'a plain function')}) is outside the subset`;
}

/**
 * Finds cycles of `always` transitions, which may never end. They are refused whatever their guards say, because a
 * guard that holds once may hold for ever. Targets are compared by the last part of their path, the name of a state.
 */
function alwaysCycles(chart: ChartStateConfig): readonly SubsetViolation[] {
  const next = new Map<string, readonly string[]>();
  for (const [{ always }, path] of statesWithPathsIn(chart)) {
    const name = path.at(-1) ?? '';
    const targets = branchesIn(always).flatMap(({ target }) =>
      listOf(target).map((each) => each.split(/[.#]/).at(-1) ?? ''),
    );
    if (targets.length > 0) next.set(name, [...(next.get(name) ?? []), ...targets]);
  }
  const leadsBackToItself = (start: string): boolean => {
    const seen = new Set<string>();
    const pending = [...(next.get(start) ?? [])];
    for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
      if (name === start) return true;
      if (seen.has(name)) continue;
      seen.add(name);
      pending.push(...(next.get(name) ?? []));
    }
    return false;
  };
  return [...next.keys()]
    .filter(leadsBackToItself)
    .map((state) => ({ state, reason: 'its `always` steps come back to it; they may never end' }));
}

/**
 * Problems with a context value. Allowed are null, booleans, strings, safe integers, and plain arrays and objects of
 * them.
 */
export function contextViolations(value: unknown, path = 'context'): readonly string[] {
  switch (typeof value) {
    case 'boolean':
    case 'string':
      return [];
    case 'number':
      return Number.isSafeInteger(value) && !Object.is(value, -0) ? [] : [`${path} is ${value}, not a safe integer`];
    case 'object': {
      if (value === null) return [];
      if (Array.isArray(value)) return value.flatMap((item, index) => contextViolations(item, `${path}[${index}]`));
      const prototype: unknown = Object.getPrototypeOf(value);
      if (!isObjectPrototype(prototype) && prototype !== null) {
        return [`${path} is a ${String((value as object).constructor?.name)}, whose contents a key would not show`];
      }
      return Object.entries(value).flatMap(([name, item]) => contextViolations(item, `${path}.${name}`));
    }
    default:
      return [`${path} is a ${typeof value}`];
  }
}

/** Checks a state that the machine has reached, since an `assign` may put a forbidden value into a valid context. */
export function snapshotViolations(
  snapshot: MachineSnapshot<never, never, never, never, never, never, never, never>,
): readonly string[] {
  const children = Object.keys(snapshot.children as object);
  return [...contextViolations(snapshot.context), ...children.map((name) => `spawned an actor "${name}"`)];
}
