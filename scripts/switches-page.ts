/**
 * Renders `docs/generated/switches.md`, which says for each switch how each engine (such as the simulator or the model checker) supports it: it models the
 * switch, the switch is irrelevant to it, or one value leaves properties not judged. `npm run generate -- pages` writes the page.
 */
import { type CompositeSwitchName, SWITCHES } from '../model/composite/switches.ts';
import { ENGINES, type Support, SWITCH_SUPPORT } from '../sims/systems/composite/switch-support.ts';

function cell(support: Support): string {
  if (support.kind === 'modelled') return 'modelled';
  if (support.kind === 'irrelevant') return `irrelevant: ${support.why}`;
  const properties = support.properties === 'all' ? 'all properties' : support.properties.join(' and ');
  return `\`${support.value}\` leaves ${properties} **not judged**: ${support.why}`;
}

function row(name: CompositeSwitchName): string {
  const values = SWITCHES[name].values.map((value) => `\`${value}\``).join(', ');
  return `| \`${name}\` | ${values} | ${ENGINES.map((engine) => cell(SWITCH_SUPPORT[name][engine])).join(' | ')} |`;
}

export const switchesPage = (): string => `# Switches and engines

A draft means the same to every engine. Where an engine cannot follow a value, the properties that depend on it never pass there, and a violation
still counts. \`compare\` uses the engines of \`sim\`, \`verify\` and \`prove\`. A draft with roles of its own runs on the *generic* engine.

A modelled switch shows only under the faults that it is about. For example, \`verify\` needs \`--allow collect\` for \`log_gc\`, and
\`--composites 2\` for \`cdl_key\`. \`test/sims/systems/composite/switch-support.full.test.ts\` has those faults, and runs every cell.

| Switch | Values, the reference's first | ${ENGINES.join(' | ')} |
| --- | --- | ${ENGINES.map(() => '---').join(' | ')} |
${(Object.keys(SWITCH_SUPPORT) as CompositeSwitchName[]).map(row).join('\n')}
`;
