/** Random schedules, or one from a file, as a result and as the files that repeat them. */
import { actDigest } from '../../model/composite/digest.ts';
import type { FoundScheduleResult, RandomResult } from '../../properties/results/result.ts';
import type { Journal } from '../../sims/run/journal.ts';
import { type ChunkOptions, huntedBy, huntInChunks } from './chunks.ts';
import { playedAgain, recalledCorpus } from './corpus.ts';
import type { FoundSchedule, Hunted } from './hunt.ts';
import { formatOf, type SavedSchedule, type Schedules } from './schedules.ts';

export interface Searched {
  readonly result: RandomResult;
  readonly schedules: readonly { readonly id: string; readonly schedule: SavedSchedule }[];
}

/** Schedules that were kept, then random ones. */
export interface ScheduleOptions extends ChunkOptions {
  readonly corpus: readonly SavedSchedule[];
}

export async function searched(options: ScheduleOptions, target: string): Promise<Searched> {
  const { corpus, journal, part, schedules, player } = options;
  /** Parts share the random schedules; the first of them plays what was kept. */
  const first =
    part === undefined || part.index === 1 ? await playedAgain(corpus, schedules, player, journal) : NOTHING;
  const random = first.couldNotRun === null ? await huntInChunks(options) : NOTHING;
  return searchedFrom(options, target, first, random);
}

/** The same from what was kept of all parts. */
export function searchedBy(
  options: Pick<ScheduleOptions, 'seed' | 'runs' | 'mostFailures' | 'corpus' | 'schedules'>,
  target: string,
  journal: Journal,
): Searched | { readonly missing: number } {
  const first = options.corpus.length === 0 ? NOTHING : recalledCorpus(journal, options.schedules);
  const random = huntedBy(options, journal);
  if (first === undefined) return { missing: 0 };
  return 'missing' in random ? random : searchedFrom(options, target, first, random);
}

const NOTHING: Hunted = { runs: 0, found: [], couldNotRun: null };

function searchedFrom(
  { seed, runs, corpus, schedules }: Pick<ScheduleOptions, 'seed' | 'runs' | 'corpus' | 'schedules'>,
  target: string,
  first: Hunted,
  random: Hunted,
): Searched {
  const stuck = first.couldNotRun ?? random.couldNotRun;
  const again = first.found.map((each) => foundIn(schedules, target, each).result);
  const fresh = random.found.map((each) => foundIn(schedules, target, each));
  return {
    result: {
      seed,
      kept: corpus.length,
      runs: random.runs,
      /**
       * A run that stopped because it had found enough or had no more time did all that was asked; one that began no
       * schedule did not.
       */
      requested: stuck === null && random.runs > 0 ? random.runs : runs,
      found: [...again, ...fresh.map(({ result }) => result)],
      stuck,
    },
    schedules: fresh.map(({ result, schedule }) => ({ id: result.id, schedule })),
  };
}

function foundIn(
  schedules: Schedules,
  target: string,
  { label, run, steps, breaches, isReproduced }: FoundSchedule,
): { readonly result: FoundScheduleResult; readonly schedule: SavedSchedule } {
  const schedule: SavedSchedule = {
    format: formatOf(schedules),
    version: 1,
    target,
    breaks: breaches.map((breach) => breach.label),
    steps: [...steps],
  };
  const digest = actDigest({ steps } as never).slice('sha256:'.length, 'sha256:'.length + 10);
  const seen = breaches.map((breach) => `${breach.label}: ${breach.saw}`);
  return {
    result: {
      id: `${schedules.role}-${digest}`,
      label,
      rule: schedules.ruleOf(label),
      seen,
      schedule: [...steps.map((step) => schedules.describe(step)), schedules.afterwards],
      fix: schedules.fixOf(label),
      isReproduced,
      run,
    },
    schedule,
  };
}
