/** What a built-in sink says of its own effects and reservations. */
import type { Habits } from '../mutants/habits.ts';
import type { Entry, Journal } from './sink-journal.ts';
import { isOpen } from './sink-work.ts';

const reported = (journal: Journal, which: (entry: Entry) => boolean): readonly object[] =>
  [...journal.entries.values()]
    .filter(which)
    .map(({ compositeId, childId, actDigest }) => ({ compositeId, childId, actDigest }));

export const effectsIn = (
  journal: Journal,
  { reportsEffectsItDidNotMake, listsEffectsThatItIntends }: Habits,
): object => ({
  effects: reported(
    journal,
    (entry) =>
      entry.state === 'EFFECTUATED' ||
      (reportsEffectsItDidNotMake && isOpen(entry)) ||
      (listsEffectsThatItIntends && entry.state === 'POSTING'),
  ),
});

export const reservationsIn = (journal: Journal): object => ({
  reservations: reported(journal, (entry) => isOpen(entry) || entry.state === 'POSTING'),
});
