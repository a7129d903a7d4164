/**
 * Draws a machine from its closed table, so the picture shows only what it does under the rules of its draft. States
 * that differ only in their context are drawn as one, so an event may lead from one state to several.
 */

import type { Output } from '../outputs.ts';
import type { ClosedMachine } from './closed-machine.ts';

export interface Chart {
  /** The first is the initial state. */
  readonly states: readonly string[];
  /** `from` and `to` are indexes of `states`; `labels` are the events that lead that way. */
  readonly arrows: readonly { readonly from: number; readonly to: number; readonly labels: readonly string[] }[];
}

export function chartOf({ states, rows, alphabet }: ClosedMachine): Chart {
  const places = states.map(({ key }) => placeOfKey(key));
  const names = [...new Set(places)];
  const indexOf = (state: number) => names.indexOf(places[state] ?? '');
  const arrows = new Map<string, { from: number; to: number; labels: Set<string> }>();
  for (const [row, next, outputs] of rows) {
    const source = Math.floor(row / alphabet.length);
    const acts = outputs.flatMap(actOf).join(', ');
    /** No arrow for an event that changes nothing and has no output. */
    if (places[source] === places[next] && acts === '') continue;
    const [from, to] = [indexOf(source), indexOf(next)];
    const arrow = arrows.get(`${from} ${to}`) ?? { from, to, labels: new Set<string>() };
    arrows.set(`${from} ${to}`, arrow);
    const event = alphabet[row % alphabet.length]?.type ?? '';
    arrow.labels.add(acts === '' ? event : `${event} / ${acts}`);
  }
  return { states: names, arrows: [...arrows.values()].map((each) => ({ ...each, labels: [...each.labels] })) };
}

/**
 * The machine without its reactions to timers that it never starts, and without what only follows from those. Its table
 * has a row for every event of its alphabet, whether that can occur or not.
 */
export function withoutIdleTimers(machine: ClosedMachine): ClosedMachine {
  const { alphabet, rows } = machine;
  const started = new Set(
    rows.flatMap(([, , outputs]) => outputs.flatMap((each) => (each.type === 'arm' ? `TIMER.${each.timer}` : []))),
  );
  const isIdle = (type = ''): boolean => type.startsWith('TIMER.') && !started.has(type);
  const possible = rows.filter(([row]) => !isIdle(alphabet[row % alphabet.length]?.type));
  const sourceOf = (row: number): number => Math.floor(row / alphabet.length);
  const reachedBy = (some: ClosedMachine['rows']): ReadonlySet<number> => {
    const reached = new Set([0]);
    for (const state of reached) for (const [row, next] of some) if (sourceOf(row) === state) reached.add(next);
    return reached;
  };
  /** A table may have further initial states, for the first and the last child. Their rows stay. */
  const [before, after] = [reachedBy(rows), reachedBy(possible)];
  return { ...machine, rows: possible.filter(([row]) => after.has(sourceOf(row)) || !before.has(sourceOf(row))) };
}

/** As a Mermaid state diagram. */
export function statechart(machine: ClosedMachine): string {
  const { states, arrows } = chartOf(machine);
  return [
    'stateDiagram-v2',
    ...states.map((name, index) => `  state "${name}" as s${index}`),
    '  [*] --> s0',
    ...arrows.map(({ from, to, labels }) => `  s${from} --> s${to} : ${labels.join('<br>')}`),
  ].join('\n');
}

/** The same as a Graphviz graph. */
export function statechartDot(machine: ClosedMachine): string {
  const { states, arrows } = chartOf(machine);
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

/** The name in the chart of a state of a table. */
export const placeOfKey = (key: string): string => placeOf((JSON.parse(key) as readonly unknown[])[0]);

/** `{ PREPARED: { HOLD: 'waiting' } }` as `PREPARED.HOLD.waiting`. */
export function placeOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  return Object.entries(value)
    .map(([name, inner]) => (isEmpty(inner) ? name : `${name}.${placeOf(inner)}`))
    .join(' and ');
}

const isEmpty = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && Object.keys(value).length === 0;

/** The part of an output that other parties notice; timers and observations would only clutter the picture. */
function actOf(output: Output): readonly string[] {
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
