/**
 * This file turns the counts over all sagas of a journal into rows of a label and a text, such as "unknown" and "2 steps". The terminal's
 * output and the HTML page both end with these rows. `countWithNoun` adds a plural to its noun, and `formatNumber` separates the thousands of a
 * number.
 *
 * `residual` is the money that sagas have left behind, by currency. Its `standing` is the amount that failed sagas have not undone yet. An
 * *inverse* is the call that undoes a step.
 */
import type { Recovery } from '../../../properties/results/recovery.ts';
import { countWithNoun, formatNumber } from '../../../reports/characters.ts';
import { elapsedTimeText } from '../../../reports/text/moment.ts';

export function countRows({ counts, clock }: Recovery): readonly (readonly [label: string, text: string])[] {
  const { settled, openFor, inverses, residual, causes } = counts;
  const done = settled.success + settled.compensated + settled.partially_resolved;
  return [
    [
      countWithNoun(counts.sagas, 'saga'),
      `${formatNumber(counts.needsPerson)} ${counts.needsPerson === 1 ? 'needs' : 'need'} a person, ${formatNumber(counts.running)} running, ${formatNumber(done)} settled${
        done === 0
          ? ''
          : ` (${formatNumber(settled.success)} success, ${formatNumber(settled.compensated)} compensated, ${formatNumber(settled.partially_resolved)} partially resolved)`
      }`,
    ],
    ...when(
      openFor.oldest !== null,
      'open for',
      `under an hour ${formatNumber(openFor.minutes)}, under a day ${formatNumber(openFor.hours)}, longer ${formatNumber(openFor.days)}; the oldest is ${openFor.oldest} (${elapsedTimeText(openFor.oldestMs, { clock })})`,
    ),
    ...when(counts.unresolved > 0, 'unknown', countWithNoun(counts.unresolved, 'step')),
    ...when(
      inverses.steps > 0,
      'undone',
      `${formatNumber(inverses.reversed)} of ${countWithNoun(inverses.steps, 'step')}; ${formatNumber(inverses.accepted)} stay by decision, ${formatNumber(inverses.failed)} failed, ${formatNumber(inverses.open)} open`,
    ),
    ...when(
      counts.decidedByPerson > 0,
      'people',
      `had to decide about ${countWithNoun(counts.decidedByPerson, 'saga')}`,
    ),
    ...residual.map(
      ({ currency, accepted, standing, unknown }) =>
        [`left, ${currency}`, `${accepted} accepted, ${standing} still standing, up to ${unknown} unknown`] as const,
    ),
    ...causes.map(
      ({ step, reason, times }) => ['failed', `${step}: ${reason} (${countWithNoun(times, 'time')})`] as const,
    ),
  ];
}

const when = (isSo: boolean, label: string, text: string): readonly (readonly [string, string])[] =>
  isSo ? [[label, text]] : [];
