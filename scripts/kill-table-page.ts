/** `docs/generated/kill-table.md`: which case catches which faulty sink, and which case is the only one to catch some fault. */
import type { Role } from '../conformance/role.ts';

/** Per faulty sink: the cases that failed on it. */
export type Kills = ReadonlyMap<string, readonly string[]>;

export function killTablePage(
  { name, cases: all, summary, learnt }: Role,
  kills: Kills,
  rows: readonly { readonly mutant: string; readonly from: string }[],
): string {
  const question = { judged: all.map(({ id }) => id), failed: [], open: [], isDriven: true, probe: undefined };
  const coverage = summary?.(learnt.parse({}), question).coverage;
  if (coverage === undefined) throw new RangeError(`the role ${name} reports no coverage`);
  const { paths, states, transitions } = coverage;
  /** In the order of the rows, because that of `kills` depends on which run ends first. */
  const caught = (id: string) => rows.map(({ mutant }) => mutant).filter((mutant) => kills.get(mutant)?.includes(id));
  const alone = (id: string) => caught(id).filter((mutant) => kills.get(mutant)?.length === 1);
  const suspects = all.filter(({ id }) => caught(id).length === 0);
  const single = [...kills.values()].filter((cases) => cases.length === 1).length;
  return `${[
    '# Which case catches which fault',
    '',
    'Written by `npm run pages:kills`; `test/conformance/sink/mutants.full.test.ts` runs all of it and compares.',
    '',
    `${kills.size} faulty sinks, one fault each (\`test/conformance/sink/expected.ts\`), against ${all.length} directed cases,\n${paths[0]} of which are paths through the child machine (${states.join(' of ')} states, ${transitions.join(' of ')} transitions). Every one is caught; ${single} of them by`,
    `one case only, so no case is spare because another seems to do the same. Try one: \`finality test ${name} builtin:reference+releasesByTimer\`.`,
    '',
    '| case | catches | alone |',
    '| --- | --- | --- |',
    ...all
      .filter(({ id }) => caught(id).length > 0)
      .map(({ id }) => `| ${id} | ${caught(id).length} | ${alone(id).join(', ')} |`),
    '',
    `Cases that catch none of these faults (${suspects.length}): ${suspects.map(({ id }) => id).join(', ')}. Each is there for a rule that no mutant breaks`,
    'alone yet, or for a crash point that other points stand for; they are suspects, not spares.',
    '',
    '| faulty sink | from | caught by |',
    '| --- | --- | --- |',
    ...rows.map(({ mutant, from }) => `| ${mutant} | ${from} | ${shown(kills.get(mutant) ?? [])} |`),
  ].join('\n')}\n`;
}

const shown = (cases: readonly string[]): string =>
  cases.length <= 4 ? cases.join(', ') : `${cases.slice(0, 3).join(', ')} and ${cases.length - 3} more`;
