/** Schedules that failed before: they are played before random ones. */
import type { Journal } from '../../sims/run/journal.ts';
import { CouldNotRun } from '../process/could-not-run.ts';
import { huntedSchema } from './chunks.ts';
import type { FoundSchedule, Hunted } from './hunt.ts';
import type { Player, SavedSchedule, Schedules } from './schedules.ts';

const KEY = 'corpus';

export async function playedAgain(
  corpus: readonly SavedSchedule[],
  schedules: Schedules,
  player: Player,
  journal?: Journal,
): Promise<Hunted> {
  const before = journal === undefined ? undefined : recalledCorpus(journal, schedules);
  if (before !== undefined) return before;
  const found: FoundSchedule[] = [];
  let runs = 0;
  try {
    for (const { steps, breaks } of corpus) {
      const breaches = await player.play(steps);
      const label = breaches.find((breach) => breaks.includes(breach.label))?.label ?? breaches[0]?.label;
      if (label !== undefined) found.push({ label, run: null, steps, breaches, isReproduced: true });
      runs++;
    }
  } catch (error) {
    if (!(error instanceof CouldNotRun)) throw error;
    return { runs, found, couldNotRun: { fault: error.fault, why: error.message } };
  }
  const done = { runs, found, couldNotRun: null };
  if (corpus.length > 0) journal?.keep(KEY, done);
  return done;
}

export function recalledCorpus(journal: Journal, schedules: Schedules): Hunted | undefined {
  const read = huntedSchema(schedules).safeParse(journal.recalled(KEY));
  return read.success ? read.data : undefined;
}
