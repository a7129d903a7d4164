/**
 * Prints the mutations that `finality main` has planted in the draft. A table says which property must catch each one, whether it did, and
 * after how many runs. The shortest failing schedule of each follows the table. `atMost` is the length that this schedule may have.
 */
import type { MutantResult } from '../../properties/results/result.ts';
import { formatNumber, sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { mutantVerdict } from '../reasons.ts';
import { type Cell, type Column, table } from '../table.ts';
import { verdictCell } from './campaign.ts';
import { indented, joinedIntoLines, withHangingLabel } from './layout.ts';

const COLUMNS: readonly Column[] = [
  { title: 'mutation' },
  { title: 'rule changed' },
  { title: 'must be caught by' },
  { title: 'outcome' },
  { title: 'verdict' },
  { title: 'runs', align: 'right' },
  { title: 'steps (at most)', align: 'right' },
  { title: 'clean without it' },
];
/** The width of the column of labels. */
const LABEL = 8;

export function mutantLines(mutants: readonly MutantResult[], colours: TextColours): readonly string[] {
  const rows = mutants.map((mutant): readonly Cell[] => [
    mutant.mutation,
    mutant.title,
    mutant.property,
    mutant.outcome,
    verdictCell(mutantVerdict(mutant).verdict, colours),
    formatNumber(mutant.runs),
    mutant.failure === null ? '' : `${formatNumber(mutant.failure.steps)} (${formatNumber(mutant.atMost)})`,
    mutant.failure === null ? '' : mutant.cleanWithoutMutation ? 'yes' : 'no',
  ]);
  return [
    `${colours.bold('Mutations')} ${colours.dim('(a caught one counts as passed, a surviving one as violated)')}`,
    ...indented(table(COLUMNS, rows, colours)),
    ...mutants.flatMap((mutant) => detailLines(mutant, colours)),
  ];
}

function detailLines(mutant: MutantResult, colours: TextColours): readonly string[] {
  const { mutation, failure } = mutant;
  const { verdict, why } = mutantVerdict(mutant);
  const reason = verdict === 'held' ? [] : [colours.yellow(`${verdict}: ${sanitizedLine(why)}`)];
  const schedule = failure?.schedule.map(({ text }) => text) ?? [];
  const repeat = failure === null ? [] : [colours.cyan(sanitizedLine(failure.replay))];
  const lines = [...reason, ...joinedIntoLines(schedule, ' → '), ...repeat];
  return lines.length === 0 ? [] : ['', ...indented(withHangingLabel(sanitizedLine(mutation), LABEL, lines))];
}
