/**
 * Shows the transitions that a changed draft adds, removes or redirects, for the Markdown report of `finality compare`. It prints a table, and for each
 * machine a Mermaid diagram of only the states concerned. A transition whose `to` is empty stays in its state. A `redirected` transition led to
 * `formerTo` in the first draft.
 */
import type { TransitionChange } from '../../properties/results/result.ts';
import { newActions, TRANSITION_HEADINGS, transitionRow, triggerText } from '../text/change-notes.ts';
import { escapeMarkdown, markdownTable } from './markdown-text.ts';
import { mermaidLabel } from './sequence-diagram.ts';

/** A diagram with more arrows explains less than the table does. */
const MAX_DRAWN = 16;
const MAX_ROWS = 40;
const LONGEST_LABEL = 60;
const COLOURS = { new: '#1a7f37', former: '#cf222e' };

interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly age: keyof typeof COLOURS;
}

function arrowsOf(transition: TransitionChange): readonly Arrow[] {
  const { change, from, to, formerTo } = transition;
  const arrow = (target: string, word: string, age: Arrow['age']): Arrow => ({
    from,
    to: target,
    label: `(${word}) ${triggerText(transition)}`,
    age,
  });
  const arrows =
    change === 'redirected'
      ? [arrow(formerTo, 'before', 'former'), arrow(to, 'now', 'new')]
      : [arrow(to, change, change === 'removed' ? 'former' : 'new')];
  return arrows.filter((each) => each.to !== '');
}

/** A transition without a target is written into the box of its state, as in UML. */
function boxLines(state: string, transitions: readonly TransitionChange[]): readonly string[] {
  const inside = transitions.filter((each) => each.from === state && each.to === '');
  const lineOf = (each: TransitionChange): string =>
    `(${each.change === 'redirected' ? 'now' : each.change}) ${triggerText(each)}${each.actions === '' ? '' : ` / ${newActions(each)}`}`;
  return [state, ...inside.map(lineOf)].map((line) => mermaidLabel(line, LONGEST_LABEL));
}

/** A flowchart, since the state diagrams of Mermaid cannot colour or dash an arrow. */
function diagramOf(transitions: readonly TransitionChange[]): readonly string[] {
  const arrows = transitions.flatMap(arrowsOf);
  const states = [...new Set([...transitions.map(({ from }) => from), ...arrows.map(({ to }) => to)])];
  const idOf = (state: string): string => `s${states.indexOf(state)}`;
  return [
    'flowchart LR',
    ...states.map((state) => {
      const [name, ...lines] = boxLines(state, transitions);
      return `  ${idOf(state)}("${[`<b>${name}</b>`, ...lines].join('<br><br>')}")`;
    }),
    ...arrows.map(
      ({ from, to, label, age }) =>
        `  ${idOf(from)} ${age === 'former' ? '-.->' : '-->'}|"${mermaidLabel(label, LONGEST_LABEL)}"| ${idOf(to)}`,
    ),
    ...arrows.map(({ age }, index) => `  linkStyle ${index} stroke:${COLOURS[age]},stroke-width:2px`),
  ];
}

/** Each block begins with an empty line. */
export function changedTransitionsMarkdown(transitions: readonly TransitionChange[]): readonly string[] {
  const machines = [...new Set(transitions.slice(0, MAX_ROWS).map(({ machine }) => machine))];
  const diagrams = machines.flatMap((machine) => {
    const own = transitions.filter((each) => each.machine === machine && each.trigger !== 'context');
    if (own.length === 0) return [];
    if (own.length > MAX_DRAWN) return ['', `The ${escapeMarkdown(machine)} has too many changes for a diagram.`];
    return [
      '',
      `The states of the ${escapeMarkdown(machine)} that the change touches:`,
      '',
      '```mermaid',
      ...diagramOf(own),
      '```',
    ];
  });
  return [...markdownTable(TRANSITION_HEADINGS, transitions.map(transitionRow), MAX_ROWS), ...diagrams];
}
