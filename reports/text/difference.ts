/**
 * Prints how the checks of two runs differ, as a table or as JSON. `../run/difference.ts` has sorted the differences, worst first: new
 * failures, checks that did not run, ongoing failures, and resolved ones.
 */
import type { TextColours } from '../colours.ts';
import { CHANGES, type Difference } from '../run/index.ts';
import { type Cell, table } from '../table.ts';

export function differenceText(differences: readonly Difference[], colours: TextColours): string {
  const brushes = {
    new: colours.red,
    'not run': colours.yellow,
    ongoing: colours.red,
    resolved: colours.green,
  } as const;
  const rows = differences.map(({ change, subject, check, why }): readonly Cell[] => [
    { text: change, brush: brushes[change] },
    check,
    subject,
    why,
  ]);
  const counts = CHANGES.map((change) => `${differences.filter((each) => each.change === change).length} ${change}`);
  const columns = [{ title: 'change' }, { title: 'check' }, { title: 'subject' }, { title: 'why' }];
  return [...(rows.length === 0 ? [] : [...table(columns, rows, colours), '']), colours.bold(counts.join(', '))].join(
    '\n',
  );
}

/** Ends with a line break. */
export function differenceJson(differences: readonly Difference[]): string {
  const ordered = differences.map(({ change, suite, subject, check, why }) => ({ change, suite, subject, check, why }));
  return `${JSON.stringify({ format: 'composite-finality/difference', version: 1, differences: ordered }, null, 2)}\n`;
}
