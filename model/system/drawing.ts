/**
 * Draws a user's machine as its author has written it, with nested and parallel states, guards, messages and timers.
 * The result is a Mermaid diagram, a Graphviz graph, or the machine's config as JSON. An arrow has the label
 * `EVENT [guard] / actions`.
 */
import type { AnyStateMachine, AnyStateNode } from 'xstate';
import { actionOf, nodesOf, transitionsOf, triggerOf } from './chart.ts';

const MAX_SOURCE = 80;
/** A state's id in a drawing is `s` and its index, and the root comes first. */
const ROOT_ID = 's0';

/**
 * The fields of XState's built-in actions and guards that are drawn: the argument of `assign` (`assignment`), those of
 * `raise` (`event`, `delay`), the timer that `cancel` stops (`sendId`), and the operands of `and`, `or` and `not`
 * (`guards`). `sends` is set by our own `send` and `reply`.
 */
interface XStateFields {
  readonly type?: string;
  readonly name?: string;
  readonly sends?: { readonly message: string; readonly to: string | undefined };
  readonly assignment?: object;
  readonly event?: { readonly type?: string };
  readonly delay?: unknown;
  readonly sendId?: unknown;
  readonly guards?: readonly unknown[];
}

/** The body of a function on one line. */
function sourceOf(written: unknown): string {
  const body = String(written)
    .replace(/\s+/g, ' ')
    .replace(/^(\(.*?\)|\w+) ?=> ?/, '')
    .replaceAll('context.', '');
  return body.length > MAX_SOURCE ? `${body.slice(0, MAX_SOURCE - 1)}…` : body;
}

function guardText(guard: unknown): string {
  if (typeof guard !== 'function') return typeof guard === 'string' ? guard : String(Object(guard).type);
  const { guards, name = '' } = guard as XStateFields;
  // Only XState's own guards, such as `stateIn`, have the field `check`. Their source would tell a reader nothing.
  if (guards === undefined) return 'check' in guard ? name : sourceOf(guard);
  /** A bundler may add digits to the names of `and`, `or` and `not`. */
  const word = name.replace(/\d+$/, '');
  return guards.length === 1 && word === 'not'
    ? `not ${guardText(guards[0])}`
    : `(${guards.map(guardText).join(` ${word} `)})`;
}

function actionText(machine: AnyStateMachine, reference: unknown): string {
  const {
    type = 'action',
    sends,
    assignment,
    event,
    delay,
    sendId,
  } = (actionOf(machine, reference) ?? {}) as XStateFields;
  if (sends !== undefined) return `send ${sends.message}${sends.to === undefined ? '' : ` to ${sends.to}`}`;
  if (type === 'xstate.raise' && event?.type !== undefined)
    return `raise ${event.type}${delay === undefined ? '' : ` after ${sourceOf(delay)}`}`;
  if (typeof reference !== 'function') return guardText(reference);
  if (typeof assignment === 'object') return `set ${Object.keys(assignment).join(' and ')}`;
  return type === 'xstate.cancel' ? `cancel ${sourceOf(sendId)}` : type.replace(/^xstate\./, '');
}

/** XState starts and cancels the timers of `after` by actions. Those are not drawn, since the arrow shows the timer. */
const isTimerActionOfAfter = (action: unknown): boolean =>
  String((action as XStateFields).event?.type ?? (action as XStateFields).sendId).startsWith('xstate.after');

class Drawing {
  readonly nodes: readonly AnyStateNode[];
  readonly arrows: readonly { readonly from: string; readonly to: string; readonly label: string }[];
  private readonly machine: AnyStateMachine;

  constructor(machine: AnyStateMachine) {
    this.machine = machine;
    this.nodes = nodesOf(machine.root);
    this.arrows = this.nodes.flatMap((node) =>
      transitionsOf(node).flatMap((transition) => {
        const { guard, actions, target = [node] } = transition;
        const label = `${triggerOf(transition)}${guard === undefined ? '' : ` [${guardText(guard)}]`}${this.actionsText(actions)}`;
        return target.map((to) => ({ from: this.idOf(node), to: this.idOf(to), label }));
      }),
    );
  }

  idOf(node: AnyStateNode): string {
    return `s${this.nodes.indexOf(node)}`;
  }

  linesOf(node: AnyStateNode): readonly string[] {
    const kind = node.type === 'final' || node.type === 'history' || node.type === 'parallel' ? ` (${node.type})` : '';
    const actionLines = (['entry', 'exit'] as const).flatMap((when) =>
      this.actionsText(node[when]) === '' ? [] : when + this.actionsText(node[when]),
    );
    const promises = node.invoke.map(({ src }) => `invoke ${String(src).replace(/^xstate\..*/, 'a promise')}`);
    return [`${node.parent === undefined ? 'in every state' : node.key}${kind}`, ...actionLines, ...promises];
  }

  /** The root state gets a box only if it has arrows, actions or other details to show. */
  get hasRoot(): boolean {
    return (
      this.arrows.some(({ from, to }) => from === ROOT_ID || to === ROOT_ID) ||
      this.linesOf(this.machine.root).length > 1
    );
  }

  private actionsText(actions: readonly unknown[]): string {
    const texts = actions.filter((each) => !isTimerActionOfAfter(each)).map((each) => actionText(this.machine, each));
    return texts.length === 0 ? '' : ` / ${texts.join(', ')}`;
  }
}

const initialOf = (node: AnyStateNode): readonly AnyStateNode[] =>
  node.type === 'compound' ? node.initial.target : [];

export function machineMermaid(machine: AnyStateMachine): string {
  const drawing = new Drawing(machine);
  const text = (line: string): string => line.replace(/[^\w .,()[\]/=!?+*'-]/gu, (sign) => `#${sign.codePointAt(0)};`);
  const box = (node: AnyStateNode): string =>
    `state "${drawing.linesOf(node).map(text).join('<br>')}" as ${drawing.idOf(node)}`;
  const inside = (node: AnyStateNode): readonly string[] => [
    ...Object.values(node.states).flatMap((each) =>
      Object.keys(each.states).length === 0
        ? [box(each)]
        : [`${box(each)} {`, ...inside(each).map((line) => `  ${line}`), '}'],
    ),
    ...initialOf(node).map((first) => `[*] --> ${drawing.idOf(first)}`),
  ];
  const arrows = drawing.arrows.map(({ from, to, label }) => `${from} --> ${to} : ${text(label)}`);
  return ['stateDiagram-v2', ...(drawing.hasRoot ? [box(machine.root)] : []), ...inside(machine.root), ...arrows].join(
    '\n  ',
  );
}

/** Returns a Graphviz graph. A state with inner states becomes a frame around them, and a box for its own arrows. */
export function machineDot(machine: AnyStateMachine): string {
  const drawing = new Drawing(machine);
  const box = (node: AnyStateNode): string =>
    `${drawing.idOf(node)} [label=${JSON.stringify(drawing.linesOf(node).join('\n'))}]`;
  const inside = (node: AnyStateNode): readonly string[] => [
    ...Object.values(node.states).flatMap((each) =>
      Object.keys(each.states).length === 0
        ? [box(each)]
        : [`subgraph cluster_${drawing.idOf(each)} { style=rounded`, box(each), ...inside(each), '}'],
    ),
    ...initialOf(node).map(
      (first) => `to_${drawing.idOf(first)} [shape=point]; to_${drawing.idOf(first)} -> ${drawing.idOf(first)}`,
    ),
  ];
  return [
    'digraph { node [shape=box, style=rounded, fontname=Helvetica, fontsize=12]; edge [fontname=Helvetica, fontsize=9]',
    ...(drawing.hasRoot ? [box(machine.root)] : []),
    ...inside(machine.root),
    ...drawing.arrows.map(({ from, to, label }) => `${from} -> ${to} [label=${JSON.stringify(` ${label} `)}]`),
    '}',
  ].join('\n');
}

/** The machine's config as JSON that `createMachine` takes. A guard or action that is a function is named by what it does. */
export function machineDefinition(machine: AnyStateMachine, context: object): object {
  const config = { ...machine.config, types: undefined, context };
  const text = JSON.stringify(config, (key, value: unknown) => {
    if (value instanceof Set || value instanceof Map) return [...value];
    if (typeof value !== 'function') return typeof value === 'bigint' ? String(value) : value;
    return { type: key === 'guard' ? guardText(value) : actionText(machine, value) };
  });
  return JSON.parse(text);
}
