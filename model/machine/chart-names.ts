/**
 * Checks the names in a chart that an author has written. XState ignores a field that it does not know, and a guard or
 * action that is provided but never used. A typo such as `gaurd` would therefore silently change the machine, so
 * `checkedChart` refuses it.
 */

import { type AnyStateMachine, createMachine } from 'xstate';
import { nearestNameAdvice } from '../nearest-name.ts';
import { OUTPUT_TYPES } from '../outputs.ts';
import { MachineRefused } from './machine-refused.ts';
import { branchesIn, type ChartStateConfig, copyOf, handlersIn, listOf, statesWithPathsIn } from './redraw.ts';

/**
 * The error for a name that would have no effect. `unknown` is that name, which is searched for in the author's file to
 * report a line. `remedy` tells the author what to do.
 */
export class NameRefused extends MachineRefused {
  readonly unknown: string;
  readonly remedy: string;

  constructor(unknown: string, reason: string, remedy: string) {
    super(reason);
    this.unknown = unknown;
    this.remedy = remedy;
  }
}

const STATE_FIELDS = [
  ...['id', 'type', 'initial', 'states', 'on', 'always', 'onDone', 'entry', 'exit', 'tags', 'after', 'invoke'],
  ...[
    'context',
    'types',
    'schemas',
    'version',
    'options',
    'output',
    'meta',
    'description',
    'history',
    'target',
    'order',
  ],
];
const BRANCH_FIELDS = ['guard', 'target', 'actions', 'reenter', 'meta', 'description'];

type Part = 'guards' | 'actions';
type Replacer = (part: Part, used: unknown, place: string) => unknown;

/** Checks the fields of each state and branch, and replaces each guard and action in place by the result of `use`. */
function visit(chart: ChartStateConfig, use: Replacer): void {
  for (const [state, path] of statesWithPathsIn(chart)) {
    const place = path.length === 0 ? 'the root' : path.join('.');
    refuseUnknownFields(state, STATE_FIELDS, place);
    refuseMisplacedFields(state, path, place);
    const actions = (list: unknown) => listOf(list).map((each) => use('actions', each, place));
    for (const when of ['entry', 'exit'] as const)
      if (state[when] !== undefined) Object.assign(state, { [when]: actions(state[when]) });
    for (const branch of branchesIn(handlersIn(state))) {
      refuseUnknownFields(branch, BRANCH_FIELDS, `a transition of ${place}`);
      if (branch.actions !== undefined) Object.assign(branch, { actions: actions(branch.actions) });
      if (branch.guard !== undefined) Object.assign(branch, { guard: use('guards', branch.guard, place) });
    }
  }
}

/** XState knows these fields, but reads them only in the root, in a history state, or in a state with inner states. */
function refuseMisplacedFields(state: ChartStateConfig, path: readonly string[], place: string): void {
  const refuse = (field: string, remedy: string): never => {
    throw new NameRefused(field, `${place} has a field "${field}" that XState does not read there`, remedy);
  };
  if ('target' in state && String(state.type) !== 'history')
    refuse('target', "give the state a handler, as in state.on.EVENT = 'TARGET', or set state.always");
  if ('context' in state && path.length > 0) refuse('context', 'add the variable to chart.context');
  if (state.initial !== undefined && Object.keys(state.states ?? {}).length === 0)
    refuse('initial', 'add the inner state to its `states`');
}

function refuseUnknownFields(value: object, known: readonly string[], place: string): void {
  const unknown = Object.keys(value).find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new NameRefused(
      unknown,
      `${place} has a field "${unknown}" that XState does not read`,
      // A list that is spread into an object leaves its indexes as fields.
      /^\d+$/.test(unknown)
        ? "this handler is a list: edit one of branchesOf(state, 'EVENT')"
        : nearestNameAdvice(unknown, known),
    );
}

/** The names that a guard or an action uses: its own, or those inside `and`, `or` and `not`. */
function namesIn(used: unknown): readonly string[] {
  if (typeof used === 'string') return [used];
  if (typeof used === 'function') return listOf((used as { readonly guards?: unknown }).guards).flatMap(namesIn);
  return [String((used as { readonly type?: unknown } | null | undefined)?.type)];
}

/**
 * Returns the machine with a generated name, such as `inline 1 in HOLD`, for each inline guard and action. It throws if
 * the chart uses a name that the machine lacks. It also throws if the machine is derived from the built-in one,
 * `given`, and provides a name that it does not use.
 */
export function checkedChart(machine: AnyStateMachine, given: AnyStateMachine): AnyStateMachine {
  const chart = copyOf(machine.config) as ChartStateConfig;
  const provided: Readonly<Record<Part, Record<string, unknown>>> = {
    guards: { ...machine.implementations.guards },
    actions: { ...machine.implementations.actions },
  };
  const used = new Set(Object.values(provided.guards).flatMap(namesIn));
  let inline = 0;
  visit(chart, (part, each, place) => {
    const known = [...Object.keys(provided[part]), ...(part === 'actions' ? OUTPUT_TYPES : [])];
    for (const name of namesIn(each)) {
      used.add(name);
      if (known.includes(name)) continue;
      const reason = `${place} uses the ${part.slice(0, -1)} "${name}", which the machine does not have`;
      throw new NameRefused(name, reason, nearestNameAdvice(name, known));
    }
    if (typeof each !== 'function') return each;
    const name = `inline ${++inline} in ${place}`;
    provided[part][name] = each;
    used.add(name);
    return name;
  });
  refuseUnused(provided, used, given);
  return inline === 0 ? machine : createMachine(chart as never).provide(provided as never);
}

function refuseUnused(
  provided: Readonly<Record<Part, Readonly<Record<string, unknown>>>>,
  used: ReadonlySet<string>,
  given: AnyStateMachine,
): void {
  // A machine that has all the built-in guards was made from `given`. Any other is written from scratch.
  const isDerived = Object.keys(given.implementations.guards).every((name) => name in provided.guards);
  if (!isDerived) return;
  /** XState keeps the function of an `enqueueActions` as `collect`. Only its source shows the names that it uses. */
  const enqueued = Object.values(provided.actions)
    .map((action) => String((action as { readonly collect?: unknown } | undefined)?.collect ?? ''))
    .join();
  for (const part of ['guards', 'actions'] as const) {
    const known = Object.keys(given.implementations[part]);
    const name = Object.keys(provided[part]).find(
      (each) => !known.includes(each) && !used.has(each) && !enqueued.includes(each),
    );
    if (name === undefined) continue;
    const reason = `provide() names ${part.slice(0, -1)} "${name}", which the chart does not have`;
    throw new NameRefused(name, reason, nearestNameAdvice(name, known));
  }
}
