/**
 * Random schedules until enough fail, each failure shrunk: the shortest list of steps that still breaks the same rule.
 */
import { SeededChoices } from '../../sims/run/choices.ts';
import { breathe } from '../process/clock.ts';
import { CouldNotRun, NotApplicable, NotReached } from '../process/could-not-run.ts';
import type { Breach, Player, Schedules } from './schedules.ts';
import { shrunk } from './shrink.ts';

export interface HuntOptions {
  readonly seed: string;
  /** The first run; absent: 0. */
  readonly from?: number;
  readonly runs: number;
  /** Labels of failures that are known, and not looked for again. */
  readonly known?: ReadonlySet<string>;
  readonly mostFailures: number;
  readonly schedules: Pick<Schedules, 'draw'>;
  readonly player: Player;
  /**
   * True once no further run should begin, for example because the time is over: what was done counts as all that was
   * asked for.
   */
  readonly isEnough?: () => boolean;
  readonly played?: (run: number) => void;
}

export interface FoundSchedule {
  /** The rule that the schedule broke first, and still breaks after it was shrunk. */
  readonly label: string;
  /** Null for a schedule that was kept. */
  readonly run: number | null;
  readonly steps: readonly object[];
  readonly breaches: readonly Breach[];
  /** Breaks it again when played again; else it depends on more than the schedule. */
  readonly isReproduced: boolean;
}

export interface Hunted {
  readonly runs: number;
  readonly found: readonly FoundSchedule[];
  /** Why it stopped before its time; null where it did not. */
  readonly couldNotRun: { readonly fault: CouldNotRun['fault']; readonly why: string } | null;
}

/**
 * Of every run only what it breaks first counts: the rest mostly follows from it, and runs can be dealt out to several
 * machines.
 */
export async function hunt(options: HuntOptions): Promise<Hunted> {
  const { seed, from = 0, runs, known = new Set(), mostFailures, schedules, player, isEnough, played } = options;
  const found: FoundSchedule[] = [];
  const choices = new SeededChoices(seed);
  let run = from;
  for (; run < from + runs && found.length < mostFailures && isEnough?.() !== true; run++) {
    await breathe();
    played?.(run);
    choices.reseed(`${seed}/${run}`);
    const steps = schedules.draw(choices);
    /** The shortest schedule so far that breaks it. */
    let shortest: FoundSchedule | undefined;
    try {
      const breaches = await player.play(steps);
      const [first] = breaches;
      if (first === undefined || known.has(first.label) || found.some(({ label }) => label === first.label)) continue;
      const { label } = first;
      const asFound: FoundSchedule = { label, run, steps, breaches, isReproduced: false };
      shortest = asFound;
      const breaks = async (some: readonly object[]) => {
        const again = await player.play(some);
        const isSame = again.some((each) => each.label === label);
        if (isSame) shortest = { label, run, steps: some, breaches: again, isReproduced: true };
        return isSame;
      };
      const least = await shrunk(steps, breaks);
      found.push((await breaks(least)) ? shortest : asFound);
    } catch (error) {
      /** What it breaks stays broken, also if the run ends while the schedule is shrunk. */
      if (shortest !== undefined) found.push(shortest);
      if (error instanceof NotReached || error instanceof NotApplicable)
        return { runs: run - from, found, couldNotRun: { fault: 'target', why: error.message } };
      if (!(error instanceof CouldNotRun)) throw error;
      return { runs: run - from, found, couldNotRun: { fault: error.fault, why: error.message } };
    }
  }
  return { runs: run - from, found, couldNotRun: null };
}
