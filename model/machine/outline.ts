/**
 * An outline is a chart as a flat list of its transitions in words. It is plain data, so it can leave the process that
 * has run a draft file. `outline-changes.ts` compares two outlines, to show an author what a draft has changed.
 *
 * A transition that the author has written also lists the rows of the machine's table that take it. An engine records
 * the rows that it uses, so a report can say which of the author's transitions no run has taken.
 */
import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { reachableStatesAndTransitions } from '../plain/pruned.ts';
import { nodesOf, pathOf, transitionsOf, triggerOf } from '../system/chart.ts';
import { chartStatesOf } from './chart-states.ts';
import { ChartPrinter } from './chart-text.ts';
import { eventKey, type RoleMachine } from './setup.ts';
import type { MachineTable } from './table.ts';

export interface OutlinedTransition {
  readonly from: string;
  /**
   * The event, or `always`. The other parts of a state are listed like transitions, with the trigger `entry`, `exit`,
   * `initial`, `tags` or `context`.
   */
  readonly trigger: string;
  /** This and the next two fields are empty if the transition has no guard, no target or no actions. */
  readonly guard: string;
  readonly to: string;
  readonly actions: string;
  /** The `rowKey` of each row that takes the transition. Only a transition that a draft file has written has them. */
  readonly rows?: readonly string[];
}

/** The outline of each machine, by the machine's name. */
export type Outlines = Readonly<Record<string, readonly OutlinedTransition[]>>;

/**
 * Names a row by its role, state and event, so that it has the same name in every table. Of the state's key only the
 * value and the context are used. The rest differs between tables that hold the same chart.
 */
function rowKey(role: string, stateKey: string, event: string): string {
  const [value, context] = JSON.parse(stateKey) as readonly unknown[];
  return `${role} ${JSON.stringify([value, context])} ${event}`;
}

/** The `rowKey` of each row that an engine has used: in some run, the machine got that event in that state. */
export const rowsUsedIn = (table: MachineTable): readonly string[] =>
  table.receivedRows().map(({ state, event }) => rowKey(table.role, state, event));

/** Two transitions are the same if they have the same signature. */
export const signatureOf = ({ from, trigger, guard, to, actions }: OutlinedTransition): string =>
  JSON.stringify([from, trigger, guard, to, actions]);

function outlined(transition: AnyTransitionDefinition, printer: ChartPrinter): OutlinedTransition {
  const { source, guard, target = [], actions } = transition;
  return {
    from: pathOf(source),
    trigger: triggerOf(transition),
    guard: printer.ofGuard(guard),
    to: target.map(pathOf).join(' and '),
    actions: printer.ofActions(actions),
  };
}

/** Lists what a state has besides transitions. The root state also lists the variables of the context. */
function partsOfState(node: AnyStateNode, printer: ChartPrinter): readonly OutlinedTransition[] {
  const part = { from: pathOf(node), guard: '', to: '', actions: '' };
  const variables = node.parent === undefined ? Object.entries(Object(node.machine.config.context)) : [];
  return [
    ...variables.map(([name, value]) => ({
      ...part,
      trigger: 'context',
      actions: `${name} = ${JSON.stringify(value)}`,
    })),
    { ...part, trigger: 'initial', to: node.type === 'compound' ? node.initial.target.map(pathOf).join() : '' },
    { ...part, trigger: 'tags', actions: node.tags.join(', ') },
    { ...part, trigger: 'entry', actions: printer.ofActions(node.entry) },
    { ...part, trigger: 'exit', actions: printer.ofActions(node.exit) },
  ].filter(({ to, actions }) => to !== '' || actions !== '');
}

/**
 * The outline of a whole chart, whether its parts are used or not. `builtIn` is the machine before an author's edits.
 */
export function wholeOutline(
  machine: AnyStateMachine,
  builtIn: AnyStateMachine = machine,
): readonly OutlinedTransition[] {
  const printer = new ChartPrinter(machine, builtIn);
  return nodesOf(machine.root).flatMap((node) => [
    ...partsOfState(node, printer),
    ...transitionsOf(node).map((transition) => outlined(transition, printer)),
  ]);
}

/** The transitions that an author has written into a chart, each with XState's object. One that does nothing is left out. */
export function writtenTransitionsOf(
  machine: AnyStateMachine,
  builtIn: AnyStateMachine,
): ReadonlyMap<AnyTransitionDefinition, OutlinedTransition> {
  const printer = new ChartPrinter(machine, builtIn);
  const builtInSignatures = new Set(wholeOutline(builtIn).map(signatureOf));
  const all = nodesOf(machine.root)
    .flatMap(transitionsOf)
    .map((transition) => [transition, outlined(transition, printer)] as const);
  return new Map(
    all.filter(([, each]) => !builtInSignatures.has(signatureOf(each)) && (each.to !== '' || each.actions !== '')),
  );
}

/** Searches all states that the machine can reach, for the rows that take this transition. */
function rowsThatTake(transition: AnyTransitionDefinition, role: RoleMachine): readonly string[] {
  const chart = chartStatesOf(role);
  const rows: string[] = [];
  const states = new Set([chart.initial]);
  for (const state of states)
    for (const [number, event] of role.alphabet.entries()) {
      const reaction = chart.reaction(state, number);
      if (reaction !== null) states.add(reaction.target);
      if (reaction?.taken.includes(transition) === true) rows.push(rowKey(role.role, state.key, eventKey(event)));
    }
  return rows;
}

/**
 * Returns a test of whether a branch has its guard from a branch that the printed chart of `builtIn` leaves out. The printed chart is what
 * `finality draft show` gives the author: only the branches that this draft can take. Either
 * no printed branch has that guard, or the same handler has it on a branch that is not printed.
 */
function unprintedGuardsOf(builtIn: RoleMachine): (transition: AnyTransitionDefinition) => boolean {
  const used = reachableStatesAndTransitions(builtIn);
  const branches = nodesOf(builtIn.machine.root).flatMap(transitionsOf);
  const placeOf = (each: AnyTransitionDefinition): string => `${pathOf(each.source)} ${triggerOf(each)} ${each.guard}`;
  const printedGuards = new Set(branches.filter((each) => used.has(each)).map(({ guard }) => guard));
  const unprintedPlaces = new Set(branches.filter((each) => !used.has(each)).map(placeOf));
  return (transition) => !printedGuards.has(transition.guard) || unprintedPlaces.has(placeOf(transition));
}

/**
 * The outline that reports show. A built-in chart also has branches for rules that this draft does not choose, so only
 * its reachable parts are listed. What the author has written is listed even if it is unreachable.
 */
export function outlineOf(role: RoleMachine, builtIn: AnyStateMachine = role.machine): readonly OutlinedTransition[] {
  const printer = new ChartPrinter(role.machine, builtIn);
  const used = reachableStatesAndTransitions(role);
  const builtInSignatures = new Set(wholeOutline(builtIn).map(signatureOf));
  const isBuiltIn = (each: OutlinedTransition): boolean => builtInSignatures.has(signatureOf(each));
  /** This searches all states of the built-in machine, so it waits until a branch needs it. */
  let isUnprinted: ((transition: AnyTransitionDefinition) => boolean) | undefined;
  const hasUnprintedGuard = (transition: AnyTransitionDefinition): boolean => {
    isUnprinted ??= unprintedGuardsOf({ ...role, machine: builtIn });
    return isUnprinted(transition);
  };
  /** An edit of all branches of a handler, or a copy of the handler, also covers the branches that are not printed. */
  const isUnprintedCompanion = (transition: AnyTransitionDefinition): boolean =>
    !used.has(transition) &&
    String(transition.guard) in builtIn.implementations.guards &&
    transitionsOf(transition.source).some(
      (other) => used.has(other) && triggerOf(other) === triggerOf(transition) && !isBuiltIn(outlined(other, printer)),
    ) &&
    hasUnprintedGuard(transition);
  const listed = (transition: AnyTransitionDefinition): readonly OutlinedTransition[] => {
    const each = outlined(transition, printer);
    if (isBuiltIn(each)) return used.has(transition) ? [each] : [];
    if (isUnprintedCompanion(transition)) return [];
    /** A transition that does nothing makes the machine ignore the event, and an ignored event has no row. */
    return each.to === '' && each.actions === '' ? [each] : [{ ...each, rows: rowsThatTake(transition, role) }];
  };
  return nodesOf(role.machine.root).flatMap((node) => [
    ...partsOfState(node, printer).filter((each) => used.has(node) || !isBuiltIn(each)),
    ...transitionsOf(node).flatMap(listed),
  ]);
}
