/**
 * What a role gives so that it is searched. A generated schedule is a scenario and a list of faults, both JSON. The role
 * makes a case of it, which the runner runs like a named one: `open`, `start`, `notApplicable`, `run`, `end`. Budgets,
 * jobs, shards, shrinking, confirming, saving, replay and reports belong to the runner.
 *
 * The runner runs each base scenario without faults, and then single faults, pairs and triples at the calls that it made. In a
 * drawn scenario it chooses the faults while the calls arrive, often several in a row, and records them for the replay.
 *
 * - **Verdicts** come from `trial.check` alone, as in any case. A generated case cannot know the right ending, so it lets
 *   the faults stop, waits until the target has settled, and asks the monitors. Failures with the same first clause are
 *   reported once. A case throws nothing if a fault is not injected: the injector records that.
 * - **Real time.** A check that more time could mend has `mayBeLate`, and waits are multiplied by `trial.timeoutFactor`. Such a
 *   failure counts only if it comes again with more time. Schedules run side by side if `target.severalAtOnce`.
 * - **Kills** are faults that the role offers at a call (before the effect, after it), only if `target.cannotCrash` is
 *   null. Calls that the target makes while it recovers are calls like all others, so kills during recovery, and a fault
 *   followed by a kill, need nothing more. A moment without a call is a point too: `injector.at('s1 waits', ['kill'])`.
 * - **Speed.** `trial.name` is unique in a run, so ids that begin with it never meet. See `TrialOptions.reuse` for one
 *   process that serves many schedules.
 */
import type * as z from 'zod';
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { CaseRow } from '../case-row.ts';
import type { Dice } from './dice.ts';
import type { FaultKind, FaultSchedule } from './faults.ts';
import type { Injector } from './injector.ts';

/**
 * `learnt` holds at least what the role's `learn` says of a trial that has just started, also if no named case ran. All
 * members are pure: the same arguments give the same result.
 */
export interface ScheduleGenerator<Scenario, Case, Learnt> {
  /**
   * Reads a scenario from a saved file, so it bounds every size. A scenario says everything but the faults: shapes, how
   * many are open at once, times, ids, amounts, and what is repeated afterwards. It is plain JSON, without the trial's name.
   */
  readonly scenario: z.ZodType<Scenario>;
  /** The role's own faults by name, likeliest first. Saved schedules contain the names, so they are permanent. */
  readonly faults: Readonly<Record<string, FaultKind>>;
  /** Further faults, which a given schedule may have, and the search never draws. */
  readonly givenFaults?: Readonly<Record<string, FaultKind>>;
  /** How many schedules a search has by default. */
  defaultRuns(learnt: Learnt, hasVirtualClock: boolean): number;
  /** Why no schedule can run against the target; null or absent if they can. A default run then says so, and has no search. */
  whyNot?(learnt: Learnt, hasVirtualClock: boolean): string | null;
  /** How many schedules run at once in real time, unless `--jobs` says more. The default is 4. */
  readonly realTimeJobs?: number;
  /** The real time for shrinking one failure, if each run takes seconds. The default is 20 s. */
  readonly shrinkingMs?: number;
  /** Only of a role whose schedules release 0.1.0 has saved. */
  readonly version1?: Version1<Scenario, unknown>;
  /** A few small scenarios, whose trees of faults get about half of the schedules. Only those that the target supports. */
  baseScenarios(learnt: Learnt): readonly Scenario[];
  /** An unusual scenario that the target supports. */
  draw(dice: Dice, learnt: Learnt): Scenario;
  /**
   * Simpler scenarios, the boldest first (half of the sagas, then one less, then plain ids); none for the simplest. What
   * remains must keep its name in the calls, so that the faults are still injected.
   */
  smaller(scenario: Scenario): readonly Scenario[];
  /**
   * Schedules of one fault that may fail like `steps`, the likeliest first. Leaving faults out does not find them if one
   * fault only leads to the call at which the other is injected.
   */
  singleFaults?(
    steps: FaultSchedule<string>,
    learnt: Learnt,
  ): readonly { scenario: Scenario; steps: FaultSchedule<string> }[];
  /**
   * Called anew for every run. `title` says the scenario in a sentence, without the faults; the runner replaces `id`.
   *
   * The simulated parties ask `injector.at(call, faults)` once for each try of a call, with the faults that are possible there,
   * and carry out the one that it returns. `call` is short, reads well in a report, and is the same in every run of the
   * scenario whatever the order of arrival: "s2 charge", "s2 undo charge", never a key, an id of the trial or a time. Put
   * the instance first and a space behind it: calls that differ only in digits count as one kind, and the search spreads
   * over kinds. A fault that lasts is asked for once, and remembered by the role.
   */
  caseOf(scenario: Scenario, injector: Injector<string>, learnt: Learnt): Case;
}

export type AnyGenerator = ScheduleGenerator<unknown, CaseRow, object>;

/** Version 1 of a saved schedule is a list of steps. */
export interface Version1<Scenario, Step> {
  readonly step: z.ZodType<Step>;
  scenarioOf(steps: readonly Step[]): Scenario;
  describe(step: Step): ScheduleStep;
}
