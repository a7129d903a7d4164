/**
 * A chart as a flat list of its transitions in words, at the states where they are written. An outline is plain data, so it can leave
 * the process that has run a draft file. `outline-changes.ts` compares two outlines.
 */
import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import { usedIn } from '../plain/pruned.ts';
import { nodesOf, pathOf, transitionsOf, triggerOf } from '../system/chart.ts';
import { statesOf } from './chart-states.ts';
import { ChartWords } from './chart-words.ts';
import { eventKey, type RoleMachine } from './setup.ts';
import type { MachineTable } from './table.ts';

export interface OutlinedTransition {
  readonly from: string;
  /** An event or `always`. The other parts of a state are listed as `entry`, `exit`, `initial`, `tags` and `context`. */
  readonly trigger: string;
  /** Each of these three is empty if the transition has none. */
  readonly guard: string;
  readonly to: string;
  readonly actions: string;
  /** Only if a draft file has written the transition: the rows of the machine's table that take it, as `rowKey` each. */
  readonly rows?: readonly string[];
}

/** By the names of the machines. */
export type Outlines = Readonly<Record<string, readonly OutlinedTransition[]>>;

/** The key of a state may end with the name of its chart, which is left out here. */
const rowKey = (role: string, stateKey: string, event: string): string =>
  `${role} ${JSON.stringify((JSON.parse(stateKey) as readonly unknown[]).slice(0, 2))} ${event}`;

/** The rows that have come up in an engine, as `rowKey` each. */
export const rowsHeardIn = (table: MachineTable): readonly string[] =>
  table.heardRows().map(({ state, event }) => rowKey(table.role, state, event));

export const signatureOf = ({ from, trigger, guard, to, actions }: OutlinedTransition): string =>
  JSON.stringify([from, trigger, guard, to, actions]);

function outlined(transition: AnyTransitionDefinition, words: ChartWords): OutlinedTransition {
  const { source, guard, target = [], actions } = transition;
  return {
    from: pathOf(source),
    trigger: triggerOf(transition),
    guard: words.ofGuard(guard),
    to: target.map(pathOf).join(' and '),
    actions: words.ofActions(actions),
  };
}

function partsOfState(node: AnyStateNode, words: ChartWords): readonly OutlinedTransition[] {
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
    { ...part, trigger: 'entry', actions: words.ofActions(node.entry) },
    { ...part, trigger: 'exit', actions: words.ofActions(node.exit) },
  ].filter(({ to, actions }) => to !== '' || actions !== '');
}

/** All that is written, for a machine that has no table. `given`: the built-in chart that a draft file has edited. */
export function wholeOutline(
  machine: AnyStateMachine,
  given: AnyStateMachine = machine,
): readonly OutlinedTransition[] {
  const words = new ChartWords(machine, given);
  return nodesOf(machine.root).flatMap((node) => [
    ...partsOfState(node, words),
    ...transitionsOf(node).map((transition) => outlined(transition, words)),
  ]);
}

function rowsThatTake(transition: AnyTransitionDefinition, role: RoleMachine): readonly string[] {
  const chart = statesOf(role);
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

/** A built-in chart has the branches of every reading, so only its used ones are listed. What a draft file has written always is. */
export function outlineOf(role: RoleMachine, given: AnyStateMachine = role.machine): readonly OutlinedTransition[] {
  const words = new ChartWords(role.machine, given);
  const used = usedIn(role);
  const builtIn = new Set(wholeOutline(given).map(signatureOf));
  const isBuiltIn = (each: OutlinedTransition): boolean => builtIn.has(signatureOf(each));
  const listed = (transition: AnyTransitionDefinition): readonly OutlinedTransition[] => {
    const each = outlined(transition, words);
    if (isBuiltIn(each)) return used.has(transition) ? [each] : [];
    /** A transition that does nothing makes the machine ignore the event, and an ignored event has no row. */
    return each.to === '' && each.actions === '' ? [each] : [{ ...each, rows: rowsThatTake(transition, role) }];
  };
  return nodesOf(role.machine.root).flatMap((node) => [
    ...partsOfState(node, words).filter((each) => used.has(node) || !isBuiltIn(each)),
    ...transitionsOf(node).flatMap(listed),
  ]);
}
