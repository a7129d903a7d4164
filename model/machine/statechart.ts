/**
 * Draws a machine as a Mermaid or Graphviz diagram. It draws from the machine's table (`complete-table.ts`), so the
 * picture shows only what the machine does under the rules of its draft. States that differ only in their context are
 * drawn as one, so an event may lead from one state to several.
 */

import type { Output } from '../outputs.ts';
import { type CompleteTable, eventOfRow, stateOfRow } from './complete-table.ts';

export interface StateDiagram {
  /** The first is the initial state. */
  readonly states: readonly string[];
  /** `from` and `to` are indexes of `states`; `labels` are the events that lead that way. */
  readonly arrows: readonly { readonly from: number; readonly to: number; readonly labels: readonly string[] }[];
}

export function stateDiagramOf(machine: CompleteTable): StateDiagram {
  const { states, rows, alphabet } = machine;
  const places = states.map(({ key }) => dottedPathOfStateKey(key));
  const names = [...new Set(places)];
  const indexOf = (state: number) => names.indexOf(places[state] ?? '');
  const arrows = new Map<string, { from: number; to: number; labels: Set<string> }>();
  for (const [row, next, outputs] of rows) {
    const source = stateOfRow(machine, row);
    const outputsText = outputs.flatMap(visibleTextOf).join(', ');
    /** An event that changes nothing and has no visible output gets no arrow. */
    if (places[source] === places[next] && outputsText === '') continue;
    const [from, to] = [indexOf(source), indexOf(next)];
    const arrow = arrows.get(`${from} ${to}`) ?? { from, to, labels: new Set<string>() };
    arrows.set(`${from} ${to}`, arrow);
    const event = alphabet[eventOfRow(machine, row)]?.type ?? '';
    arrow.labels.add(outputsText === '' ? event : `${event} / ${outputsText}`);
  }
  return { states: names, arrows: [...arrows.values()].map((each) => ({ ...each, labels: [...each.labels] })) };
}

/**
 * The machine without its reactions to timers that it never starts, and without what only follows from those. Its table
 * has a row for every event of its alphabet, whether that can occur or not.
 */
export function withoutUnstartedTimers(machine: CompleteTable): CompleteTable {
  const { alphabet, rows } = machine;
  const started = new Set(
    rows.flatMap(([, , outputs]) => outputs.flatMap((each) => (each.type === 'arm' ? `TIMER.${each.timer}` : []))),
  );
  const isIdle = (type = ''): boolean => type.startsWith('TIMER.') && !started.has(type);
  const possible = rows.filter(([row]) => !isIdle(alphabet[eventOfRow(machine, row)]?.type));
  const sourceOf = (row: number): number => stateOfRow(machine, row);
  const reachedFromInitial = (usable: CompleteTable['rows']): ReadonlySet<number> => {
    const reached = new Set([0]);
    for (const state of reached) for (const [row, next] of usable) if (sourceOf(row) === state) reached.add(next);
    return reached;
  };
  const [reachedBefore, reachedNow] = [reachedFromInitial(rows), reachedFromInitial(possible)];
  // A table may also hold a separate chart for the first or last child. State 0 never led to that chart, so it stays.
  const isCutOff = (state: number): boolean => reachedBefore.has(state) && !reachedNow.has(state);
  return { ...machine, rows: possible.filter(([row]) => !isCutOff(sourceOf(row))) };
}

/** Returns the text of a Mermaid state diagram. */
export function statechart(machine: CompleteTable): string {
  const { states, arrows } = stateDiagramOf(machine);
  return [
    'stateDiagram-v2',
    ...states.map((name, index) => `  state "${name}" as s${index}`),
    '  [*] --> s0',
    ...arrows.map(({ from, to, labels }) => `  s${from} --> s${to} : ${labels.join('<br>')}`),
  ].join('\n');
}

/** Returns the diagram as a Graphviz graph. */
export function statechartDot(machine: CompleteTable): string {
  const { states, arrows } = stateDiagramOf(machine);
  const text = JSON.stringify;
  return [
    'digraph {',
    '  node [shape=box, style=rounded, fontname=Helvetica, fontsize=12]',
    '  edge [fontname=Helvetica, fontsize=9]',
    '  start [shape=point]',
    '  start -> s0',
    ...states.map((name, index) => `  s${index} [label=${text(name)}]`),
    /** `\\l` aligns a line to the left. */
    ...arrows.map(
      ({ from, to, labels }) =>
        `  s${from} -> s${to} [label="${labels.map((label) => `${text(label).slice(1, -1)}\\l`).join('')}"]`,
    ),
    '}',
  ].join('\n');
}

/** The dotted name of a table's state. Its key is a JSON list that begins with XState's state value. */
export function dottedPathOfStateKey(key: string): string {
  const [stateValue] = JSON.parse(key) as readonly unknown[];
  return dottedPathOfStateValue(stateValue);
}

/** `{ PREPARED: { HOLD: 'waiting' } }` as `PREPARED.HOLD.waiting`. */
export function dottedPathOfStateValue(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .map(([name, inner]) => (isEmpty(inner) ? name : `${name}.${dottedPathOfStateValue(inner)}`))
    .join(' and ');
}

const isEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0;

/**
 * The label of an output, if other parties notice it. Timers and observations would only clutter the picture, except
 * for the two observations that change the outside world: an effect is `posted`, or a reservation is `dropped`.
 */
function visibleTextOf(output: Output): readonly string[] {
  switch (output.type) {
    case 'send':
      return [
        Object.values(output.message)
          .filter((part) => typeof part === 'string')
          .join(' '),
      ];
    case 'call':
      return [output.access.operation === 'read' ? 'read the log' : `CAS ${output.access.value}`];
    case 'tell':
      return [`tell ${output.order}`];
    case 'answer':
      return [`answer ${output.reply}`];
    case 'later':
      return [`write ${output.write} later`];
    case 'observe': {
      const { type } = output.observation;
      return type === 'posted' || type === 'dropped' ? [type.toUpperCase()] : [];
    }
    case 'arm':
    case 'disarm':
      return [];
  }
}
