/** Handles the ids of mutations (M-nn) and controls (N-nn) for `finality mutate`: it parses `--only`, and names the ids that the command does not cover. */
import { idOfAlias } from '../../model/mutation-aliases.ts';
import { CONTROLS, MUTATION_ROWS } from '../../model/registry/index.ts';
import { SIMULATED_MUTATION_IDS } from '../../runs/authors/mutations/expectations.ts';
import { matrixIds } from '../../runs/authors/mutations/matrix.ts';
import { usageError } from '../../runs/input-error.ts';

/** Returns the ids that `--only` names, in the order of `rows`. Without the option, it returns all of them. */
export function parseOnlyIds(text: string | undefined, rows: readonly string[]): readonly string[] {
  if (text === undefined) return rows;
  const asked = text.split(',').map(idOfAlias);
  const unknown = asked.filter((id) => !rows.includes(id));
  if (unknown.length === 0) return rows.filter((id) => asked.includes(id));
  throw usageError(
    `--only: no row of the table is called ${unknown.join(', ')}; finality list mutations names them all`,
  );
}

const COMMANDS = {
  'finality mutate --simulate': SIMULATED_MUTATION_IDS,
  'finality mutate': matrixIds(),
} as const;

/** Returns the line that names the mutations and controls which this command leaves to the other one. */
export function uncoveredIdsLine(command: keyof typeof COMMANDS): string {
  const known = [...MUTATION_ROWS, ...CONTROLS].map(({ id }) => id);
  const others = known.filter((id) => !COMMANDS[command].includes(id));
  const other = command === 'finality mutate' ? 'finality mutate --simulate' : 'finality mutate';
  return `Elsewhere: ${ranges(others)} in \`${other}\`.`;
}

/** Joins consecutive ids into ranges, as in `M-62 to M-79, N-12`. */
function ranges(ids: readonly string[]): string {
  const follows = (id: string, before: string | undefined) =>
    before?.[0] === id[0] && Number(id.slice(2)) === Number(before?.slice(2)) + 1;
  const starts = ids.flatMap((id, at) => (follows(id, ids[at - 1]) ? [] : [at]));
  return starts
    .map((from, index) => {
      const [first, last] = [ids[from], ids[(starts[index + 1] ?? ids.length) - 1]];
      return first === last ? first : `${first} to ${last}`;
    })
    .join(', ');
}
