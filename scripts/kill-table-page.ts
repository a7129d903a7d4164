/**
 * Renders `docs/generated/kill-table.md`, which says which cases catch ("kill") each mutant of the reference sink. The page is a snapshot of
 * test/conformance/sink/mutants.full.test.ts, which supplies the results. The role's `summary` is asked about a run in which all cases pass, only to get its
 * coverage of the child machine, as pairs of covered and total.
 */
import type { Role } from '../conformance/harness/role.ts';

/** Maps each faulty sink to the ids of the cases that failed on it. */
export type Kills = ReadonlyMap<string, readonly string[]>;

export function killTablePage(
  { name, cases: all, summary, learnt }: Role,
  kills: Kills,
  rows: readonly { readonly mutant: string; readonly from: string }[],
): string {
  const passingRun = {
    judged: all.map(({ id }) => id),
    failed: [],
    unjudged: [],
    inapplicable: [],
    hasVirtualClock: true,
    probe: undefined,
  };
  const coverage = summary?.(learnt.parse({}), passingRun).coverage;
  if (coverage === undefined) throw new RangeError(`the role ${name} reports no coverage`);
  const { paths, states, transitions } = coverage;

  const killers = new Set([...kills.values()].flat());
  const idle = all.filter(({ id }) => !killers.has(id));
  const single = [...kills.values()].filter((cases) => cases.length === 1).length;
  return `${[
    '# Which case catches which fault',
    '',
    'Written by `npm run generate -- kill-table`; `test/conformance/sink/mutants.full.test.ts` runs all of it and compares.',
    '',
    `${kills.size} faulty sinks, one fault each (\`test/conformance/sink/expected.ts\`), against ${all.length} directed cases,\n${paths[0]} of which are paths through the child machine (${states.join(' of ')} states, ${transitions.join(' of ')} transitions). Every one is caught; ${single} of them by`,
    `one case only. Try one: \`finality test ${name} builtin:reference+releasesByTimer\`.`,
    '',
    `These cases catch none of them, and test a rule or crash point that no mutant breaks alone: ${idle.map(({ id }) => id).join(', ')}.`,
    '',
    '| faulty sink | from | caught by |',
    '| --- | --- | --- |',
    ...rows.map(({ mutant, from }) => `| ${mutant} | ${from} | ${shown(kills.get(mutant) ?? [])} |`),
  ].join('\n')}\n`;
}

const shown = (cases: readonly string[]): string =>
  cases.length <= 4 ? cases.join(', ') : `${cases.slice(0, 3).join(', ')} and ${cases.length - 3} more`;
