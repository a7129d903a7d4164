/**
 * This file turns the counts over all sagas of a journal into rows of a label and a text, such as "unknown" and "2 steps". The terminal's
 * output and the HTML page both end with these rows. `counted` adds a plural to its noun, and `grouped` separates the thousands of a
 * number.
 *
 * `residual` is the money that sagas have left behind, by currency. Its `standing` is the amount that failed sagas have not undone yet. An
 * *inverse* is the call that undoes a step.
 */
import type { Recovery } from '../../../properties/results/recovery.ts';
import { counted, grouped } from '../../../reports/characters.ts';
import { lengthText } from '../../../reports/text/moment.ts';

export function countRows({ counts, clock }: Recovery): readonly (readonly [label: string, text: string])[] {
  const { settled, openFor, inverses, residual, causes } = counts;
  const done = settled.success + settled.compensated + settled.partially_resolved;
  return [
    [
      counted(counts.sagas, 'saga'),
      `${grouped(counts.needsPerson)} ${counts.needsPerson === 1 ? 'needs' : 'need'} a person, ${grouped(counts.running)} running, ${grouped(done)} settled${
        done === 0
          ? ''
          : ` (${grouped(settled.success)} success, ${grouped(settled.compensated)} compensated, ${grouped(settled.partially_resolved)} partially resolved)`
      }`,
    ],
    ...when(
      openFor.oldest !== null,
      'open for',
      `under an hour ${grouped(openFor.minutes)}, under a day ${grouped(openFor.hours)}, longer ${grouped(openFor.days)}; the oldest is ${openFor.oldest} (${lengthText(openFor.oldestMs, { clock })})`,
    ),
    ...when(counts.unresolved > 0, 'unknown', counted(counts.unresolved, 'step')),
    ...when(
      inverses.steps > 0,
      'undone',
      `${grouped(inverses.reversed)} of ${counted(inverses.steps, 'step')}; ${grouped(inverses.accepted)} stay by decision, ${grouped(inverses.failed)} failed, ${grouped(inverses.open)} open`,
    ),
    ...when(counts.decidedByPerson > 0, 'people', `had to decide about ${counted(counts.decidedByPerson, 'saga')}`),
    ...residual.map(
      ({ currency, accepted, standing, unknown }) =>
        [`left, ${currency}`, `${accepted} accepted, ${standing} still standing, up to ${unknown} unknown`] as const,
    ),
    ...causes.map(({ step, reason, times }) => ['failed', `${step}: ${reason} (${counted(times, 'time')})`] as const),
  ];
}

const when = (isSo: boolean, label: string, text: string): readonly (readonly [string, string])[] =>
  isSo ? [[label, text]] : [];
