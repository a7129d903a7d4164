/**
 * Defines `finality draft init`, which writes a draft file to start from, and `finality draft show`, which prints what a draft changes and its machines as
 * statecharts. A machine to draw is either compiled to a transition table, or an XState machine as the user wrote it. A *closed* machine is a table in
 * which every reachable transition has been computed.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { Command, Option } from 'commander';
import { missingLibraries } from '../../conformance/io/libraries/optional.ts';
import { baselineDraftOf } from '../../model/composite/changed-transitions.ts';
import { type Draft, parseDraft, REFERENCE } from '../../model/composite/draft.ts';
import { MACHINE_KINDS } from '../../model/composite/machines.ts';
import { mutationsOf } from '../../model/composite/mutations.ts';
import { RULE_NAMES, switchFor } from '../../model/composite/rules.ts';
import { REFERENCE_SWITCHES, SWITCH_NAMES, SWITCHES } from '../../model/composite/switches.ts';
import { type ChartOrTable, type CompleteTable, isCompleteTable } from '../../model/machine/complete-table.ts';
import { type OutlineChange, withoutRows } from '../../model/machine/outline-changes.ts';
import { statechart, statechartDot, withoutUnstartedTimers } from '../../model/machine/statechart.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { chartWithoutUnreachableParts } from '../../model/plain/pruned.ts';
import { ambiguity } from '../../model/registry/index.ts';
import { machineDefinition, machineDot, machineMermaid } from '../../model/system/drawing.ts';
import { changedTransitionsMarkdown } from '../../reports/formats/changed-transitions.ts';
import { tableText } from '../../reports/index.ts';
import { EXIT } from '../../runs/exit.ts';
import { isDocumentName, writeAtomically } from '../../runs/files.ts';
import { InputError, usageError } from '../../runs/input-error.ts';
import { draftFrom } from '../../runs/inputs/documents.ts';
import { compositeChange } from '../../runs/inputs/drafts/draft-change.ts';
import { isDraftFile } from '../../runs/inputs/drafts/draft-file.ts';
import { familyFrom } from '../../runs/inputs/drafts/family-draft.ts';
import { pathInPackage } from '../../runs/inputs/examples.ts';
import { familyOf } from '../../runs/kinds/definitions.ts';
import { writeNewFiles } from '../../runs/store/results.ts';
import { print, printToStderr } from '../output/terminal.ts';
import { askAdaptersOfExtras } from './adapters.ts';
import {
  type Additions,
  additionLines,
  additionsOf,
  type DrawableMachine,
  drawableMachinesOf,
  editedChartNamesOf,
  isXStateMachine,
} from './shown-additions.ts';
import { describeFamilyDraft } from './shown-family.ts';

export function draftCommand(): Command {
  return new Command('draft')
    .addCommand(initCommand())
    .addCommand(showCommand())
    .addHelpText(
      'after',
      `
Exit codes: 0 written or printed; 64 usage; 65 a file that cannot be used.

Examples:
  finality draft init my-draft.ts
  finality draft show ./my-draft.ts`,
    );
}

const WARNING_ABOUT_PUBLISHED = `The published draft already violates atomicity (T1, by AMB-25), so a comparison with it cannot show whether your change
breaks that. To see it, use --extends reference.`;

function initCommand(): Command {
  return new Command('init')
    .description('write a draft to start from: TypeScript, or JSON for switches only')
    .argument('<file>', 'my-draft.ts or my-draft.json; nothing that exists is overwritten')
    .option(
      '--extends <name>',
      'the draft that it starts from; also published, gate-reference or saga-reference',
      'reference',
    )
    .addHelpText(
      'after',
      `
Exit codes: 0 written; 64 usage; 65 the file exists, or cannot be written.

Examples:
  finality draft init my-draft.ts
  finality draft init my-draft.json --extends published`,
    )
    .action((file: string, options: { readonly extends: string }) => {
      const family = familyOf(options.extends);
      const base = (family?.parse ?? parseDraft)(options.extends);
      if (!base.ok) throw new InputError('--extends', base.problems, EXIT.usage);
      if (!isDraftFile(file) || /^-$|\.gz$/i.test(file))
        throw usageError(`${file}: a draft is a .ts, .js or .json file`);
      writeNewFiles([[file, starter(file, base.value.name)]]);
      const name = /^[./]/.test(file) ? file : `./${file}`;
      print(`${file} is written. Next:\n  finality draft show ${name}\n  finality compare ${base.value.name} ${name}`);
      if (base.value.name === 'published') print(WARNING_ABOUT_PUBLISHED);
    });
}

function starter(file: string, base: string): string {
  if (isDocumentName(file)) return `${JSON.stringify({ extends: base, switches: {} }, null, 2)}\n`;
  return readFileSync(pathInPackage(`starters/${familyOf(base)?.prefix ?? ''}draft.ts`), 'utf8')
    .replace(/extends: '[a-z-]+'/, `extends: '${base}'`)
    .replace(/finality compare [a-z-]+/, `finality compare ${base}`)
    .replaceAll('./my-draft.ts', /^[./]/.test(file) ? file : `./${file}`);
}

interface ShowOptions {
  readonly chart?: string;
  readonly editable?: string;
  readonly svg?: string;
  readonly json?: boolean;
}

function showCommand(): Command {
  return new Command('show')
    .description('what a draft changes against the reference, with the clauses concerned, and its machines as Mermaid')
    .argument(
      '<name>',
      'reference, published, gate-reference or saga-reference, then +switch=value or +M-nn; or a file',
    )
    .option('--chart <machine>', `only the Mermaid text of one machine; of a composite: ${MACHINE_KINDS.join(', ')}`)
    .addOption(
      new Option(
        '--editable <machine>',
        'only one machine, as redraw() edits it: its id, nested states, guards and actions',
      ).conflicts(['chart', 'json', 'svg']),
    )
    .option('--svg <folder>', 'also write every chart there as SVG; needs the package @viz-js/viz')
    .option('--json', "print as JSON, with each machine's definition in XState's form")
    .addHelpText(
      'after',
      `
The output is Markdown. It begins with the transitions that the draft adds, removes or redirects.
A statechart shows what a machine does under the rules of this draft, and nothing else.
Of a system of your own it shows the roles, network, faults and properties, and each machine as it is written.

Exit codes: 0 printed; 64 usage; 65 a draft file that cannot be used.

Examples:
  finality draft show published > published.md
  finality draft show ./my-draft.ts --chart child
  finality draft show gate-reference --editable delegator
  finality draft show published --svg charts > published.md
  finality draft show examples/systems/lease.ts`,
    )
    .action(async (name: string, { chart, editable, svg, json }: ShowOptions) => {
      const own = await askAdaptersOfExtras('show', (show) => show(name));
      const family = own === undefined ? familyFrom(name) : undefined;
      const refuseUnknownChart = (kinds: readonly string[]): void => {
        if (chart !== undefined && !kinds.includes(chart))
          throw usageError(`--chart ${chart}: there is ${kinds.join(', ')}`);
      };
      if (own !== undefined) {
        if (editable !== undefined) throw usageError('--editable is for drafts: edit a system of your own in its file');
        refuseUnknownChart(own.machines);
        const { graphs, data, text } = own.shown();
        if (svg !== undefined) await writeCharts(graphs, svg);
        return print(data.charts[chart ?? ''] ?? (json === true ? JSON.stringify(data, null, 2) : text));
      }
      const shown: ShownDraft =
        family === undefined ? describeCompositeDraft(draftFrom(name)) : describeFamilyDraft(family, name);
      if (editable !== undefined) return print(editableText(shown, editable));
      refuseUnknownChart([...shown.sources.keys()]);
      if (svg !== undefined)
        await writeCharts(
          [...shown.sources].map(([kind, source]) => [
            kind,
            isXStateMachine(source) ? machineDot(source) : statechartDot(closed(source)),
          ]),
          svg,
        );
      if (chart !== undefined) print(chartOf(shown.sources.get(chart) as DrawableMachine));
      else print(json === true ? JSON.stringify(dataOf(shown), null, 2) : textOf(shown));
    });
}

interface ShownDraft {
  readonly name: string;
  readonly base: string;
  readonly written: { readonly from: string; readonly claims?: readonly string[] } | undefined;
  readonly changes: ReturnType<typeof describeFamilyDraft>['changes'] | ReturnType<typeof changesOf>;
  /** This maps the name of each machine to the machine. */
  readonly sources: ReadonlyMap<string, DrawableMachine>;
  readonly additions?: Additions;
  /** Returns the changed transitions, compared with the draft that the file extends, or else with the reference. */
  transitions(): readonly OutlineChange[];
}

const describeCompositeDraft = (draft: Draft): ShownDraft => ({
  name: draft.name,
  base: draft.base,
  written: draft.written,
  changes: changesOf(draft),
  sources: drawableMachinesOf(draft),
  additions: additionsOf(draft),
  transitions: () => compositeChange([(draft.written && baselineDraftOf(draft)) ?? REFERENCE, draft]).transitions,
});

/** Writes each chart as SVG. Graphviz is an optional package, and is loaded only here. */
async function writeCharts(graphs: readonly (readonly [string, string])[], folder: string): Promise<void> {
  const [lack] = missingLibraries(['@viz-js/viz']);
  if (lack !== undefined) throw new InputError('--svg', [lack]);
  const graphviz = await (await import('@viz-js/viz')).instance();
  for (const [kind, graph] of graphs) {
    const path = join(folder, `${kind}.svg`);
    const written = writeAtomically(path, graphviz.renderString(graph, { format: 'svg' }));
    if (!written.ok) throw new InputError(path, written.problems);
  }
  printToStderr(`${graphs.length} charts are in ${folder}`);
}

const closed = (source: ChartOrTable): CompleteTable =>
  withoutUnstartedTimers(new MachineTable(source).toCompleteTable());
const chartOf = (source: DrawableMachine): string =>
  isXStateMachine(source) ? machineMermaid(source) : statechart(closed(source));

/** Returns the switches that differ from the reference, and the changed rules that no switch accounts for. */
function changesOf(draft: Draft) {
  const read = SWITCH_NAMES.filter((name) => SWITCHES[name].domain === 'composite');
  const switches = read
    .filter((name) => draft.switches[name] !== REFERENCE_SWITCHES[name])
    .map((name) => ({
      switch: name,
      value: draft.switches[name],
      reference: REFERENCE_SWITCHES[name],
      ambiguity: SWITCHES[name].ambiguity,
      clauses: ambiguity(SWITCHES[name].ambiguity)?.clauses ?? [],
    }));
  const rules = RULE_NAMES.filter(
    (name) =>
      draft.rules[name] !== REFERENCE.rules[name] &&
      (draft.written?.rules.includes(name) === true || switchFor(name, draft.rules[name]) === undefined),
  ).map((name) => {
    const known = mutationsOf(name, draft.rules[name]);
    return {
      rule: name,
      value: draft.rules[name],
      reference: REFERENCE.rules[name],
      mutations: known.map(({ id }) => id),
      clauses: [...new Set(known.flatMap(({ clauses }) => clauses))],
    };
  });
  /** These are the machines that the draft file edits. `omission` is the one transition or output that `+omit=…` removes. */
  const machines = editedChartNamesOf(draft);
  return { switches, rules, machines, omission: draft.omission?.name ?? null };
}

function dataOf({ name, base, written, changes, sources, additions, transitions }: ShownDraft) {
  const ofEach = (make: (source: DrawableMachine) => unknown) =>
    Object.fromEntries([...sources].map(([kind, source]) => [kind, make(source)]));
  return {
    draft: name,
    from: written?.from ?? base,
    claims: written?.claims ?? null,
    ...changes,
    ...additions,
    transitions: transitions().map(withoutRows),
    charts: ofEach(chartOf),
    definitions: ofEach(definitionOf),
  };
}

function definitionOf(source: DrawableMachine): unknown {
  if (isXStateMachine(source)) return machineDefinition(source, Object(source.config.context));
  return isCompleteTable(source) ? source.definition : chartWithoutUnreachableParts(source);
}

function editableText({ sources }: ShownDraft, machine: string): string {
  const source = sources.get(machine);
  if (source === undefined) throw usageError(`--editable ${machine}: there is ${[...sources.keys()].join(', ')}`);
  const chart = inspect(definitionOf(source), { depth: null, maxArrayLength: null, compact: 6, breakLength: 140 });
  return `// Branches that this draft never takes are left out, so find a branch by its guard, and not by its place.\n${chart}`;
}

function textOf(draft: ShownDraft): string {
  const { switches, rules, machines, omission } = draft.changes;
  const added = draft.additions === undefined ? [] : additionLines(draft.additions);
  const isReference = switches.length + rules.length + machines.length + added.length === 0 && omission === null;
  const table = (headings: readonly string[], rows: readonly (readonly string[])[]) => [
    '',
    '```text',
    tableText(headings, rows),
    '```',
  ];
  const from = draft.written === undefined ? '' : `, from ${draft.written.from}`;
  return [
    `# ${draft.name}${from}`,
    ...changedTransitionsMarkdown(draft.transitions()),
    ...(isReference ? ['', 'The reference itself.'] : []),
    ...(omission === null ? [] : ['', `Left out: \`${omission}\`.`]),
    ...(switches.length === 0
      ? []
      : table(
          ['switch', 'value', 'reference', 'ambiguity', 'clauses'],
          switches.map((each) => [each.switch, each.value, each.reference, each.ambiguity, each.clauses.join(' ')]),
        )),
    ...(rules.length === 0
      ? []
      : table(
          ['rule', 'value', 'reference', 'known as', 'clauses'],
          rules.map((each) => [
            each.rule,
            each.value,
            each.reference,
            each.mutations.join(' '),
            each.clauses.join(' '),
          ]),
        )),
    ...(machines.length === 0 ? [] : ['', `Machines of its own: ${machines.join(', ')}.`]),
    ...added.flatMap((line) => ['', line]),
    ...(draft.written?.claims === undefined ? [] : ['', `It claims ${draft.written.claims.join(', ') || 'nothing'}.`]),
    ...[...draft.sources].flatMap(([kind, source]) => ['', `## ${kind}`, '', '```mermaid', chartOf(source), '```']),
  ].join('\n');
}
