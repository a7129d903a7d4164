/**
 * Renders `docs/generated/necessity.md`: which properties each mutation of the reference draft violates, and thus what each rule and property is needed for.
 * generate/necessity.ts calls it with the result of `finality mutate`. `falls` lists the violated properties (`by`) with the steps to each, and `controls` are
 * correct but unusual schedules, which no property may flag.
 *
 * `judgedBy` names the engine, where `explorer` is the model checker. `missed` has the predicted violations that were not found. `alone` has the mutations that
 * only this property notices, and `unremoved` the rules that no mutation removes.
 */
import type { CatchingCheck, MatrixRow, MutationMatrixResult, Necessity } from '../properties/results/matrix-result.ts';

/** What `test/golden/necessity.json` keeps: a whole matrix. */
export type RecordedMatrix = MutationMatrixResult & { readonly necessity: Necessity };

export function necessityPage({ draft, properties, rows, controls, necessity }: RecordedMatrix): string {
  const bySchedule = rows.filter(({ judgedBy }) => judgedBy === 'explorer' || judgedBy === 'simulator');
  const withoutSchedule = rows.filter((row) => !bySchedule.includes(row));
  const killed = rows.filter(({ outcome }) => outcome === 'killed').length;
  const listed = rows.flatMap(({ mutation, why, missed }) => [
    ...(why === null ? [] : [`- **${mutation}**: ${why}.`]),
    ...missed.map(({ by, reason }) => `- **${mutation}, ${by}**: ${reason ?? 'NOT EXPLAINED'}.`),
  ]);
  const unflagged = controls.filter(({ verdict }) => verdict === 'held');
  const needless = necessity.rules.filter(({ falls }) => falls.length === 0).map(({ rule }) => `\`${rule}\``);
  const alone = necessity.properties.filter((each) => each.alone.length > 0);
  const never = necessity.properties.filter((each) => each.alone.length === 0);
  return `${[
    '# What each rule and each property is needed for',
    '',
    'Written by `npm run generate -- necessity`; a test compares this page with the record, and the record with',
    'the registry and with rows that are explored again.',
    '',
    `Draft: \`${draft}\`. ${killed} of ${rows.length} single-rule mutations are noticed. \`finality mutate --draft ./my-draft.ts\` prints the same for another draft.`,
    '',
    '## Mutations and properties',
    '',
    'Every schedule of two children (three for M-58), with only the faults that the mutation needs ([exploration.md](exploration.md)).',
    'A number is the length of the shortest schedule in registry steps; with *~* it comes from a random search, because a clock or the end of a run',
    'decides. *x*: on some fair path the composite never closes (T2). Only claimed properties count, and only if they hold, or fail later, with the original rule.',
    '',
    ...markdown(
      ['', ...properties, 'rule changed'],
      bySchedule.map((row) => [row.mutation, ...properties.map((id) => matrixCell(row, id)), row.title]),
    ),
    '',
    'Without a schedule:',
    '',
    ...markdown(
      ['', 'noticed by', 'judged by', 'rule changed'],
      withoutSchedule.map(({ mutation, falls, judgedBy, title }) => [
        mutation,
        falls.map(({ by }) => by).join(', '),
        judgedBy,
        title,
      ]),
    ),
    '',
    'Expected by the registry, and not so:',
    '',
    ...listed,
    '',
    `Correct schedules that no property flags: ${unflagged.length} of ${controls.length} (${unflagged.map(({ control }) => control).join(', ')}).`,
    '',
    '## What each rule is needed for',
    '',
    'Rules by their names in `model/composite/rules.ts` and `model/composite/binding-rules.ts`; of a document, by the clause.',
    '',
    ...markdown(
      ['rule', 'removed by', 'what then falls, at the soonest'],
      necessity.rules.map(({ rule, removedBy, falls }) => [
        `\`${rule}\``,
        removedBy.join(' '),
        falls.map(inWords).join(', ') || '**nothing**',
      ]),
    ),
    '',
    `Rules that nothing needs: ${needless.join(', ') || 'none'}.`,
    '',
    `Rules that no mutation of the registry removes (${necessity.unremoved.length}): ${necessity.unremoved.map((rule) => `\`${rule}\``).join(', ')}.`,
    'Most are choices between readings of an ambiguity: `finality compare reference reference+switch=value` shows the consequences of one.',
    '',
    '## What only one property notices',
    '',
    'With a star: T2 fails too, as it does whenever a composite stays split.',
    '',
    ...markdown(
      ['property', 'alone', 'mutations that it notices'],
      alone.map((each) => [
        each.property,
        each.alone.map(({ mutation, neverCloses }) => `${mutation}${neverCloses ? '\\*' : ''}`).join(' '),
        String(each.kills),
      ]),
    ),
    '',
    `Properties that are never the only one to notice a mutation, with the number of mutations that they notice: ${never.map(({ property, kills }) => `${property} ${kills}`).join(', ')}.`,
  ].join('\n')}\n`;
}

function markdown(headings: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const line = (cells: readonly string[]) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return [line(headings), line(headings.map(() => '---')), ...rows.map(line)];
}

function matrixCell({ falls, judgedBy }: MatrixRow, property: string): string {
  const violation = falls.find(({ by }) => by === property);
  if (violation === undefined) return '';
  return violation.steps === null ? 'x' : `${judgedBy === 'simulator' ? '~' : ''}${violation.steps}`;
}

const inWords = ({ by, steps }: CatchingCheck): string => (steps === null ? by : `${by} ${steps}`);
