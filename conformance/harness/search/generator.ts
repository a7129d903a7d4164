/**
 * What a role gives so that it can be searched. The role describes scenarios as JSON, and turns a scenario into a test case. The runner does
 * the rest: it chooses the faults, and owns budgets, shards, shrinking, saving, replay and reports.
 *
 * A generator for a program that pays orders could be:
 *
 *     scenario:      z.strictObject({ orders: z.int().min(1).max(20) })
 *     faults:        { 'reply-lost': alias('reply-lost'), kill: alias('kill-after') }
 *     baseScenarios: () => [{ orders: 1 }]
 *     draw:          (dice) => ({ orders: dice.int(1, 20) })
 *     smaller:       ({ orders }) => (orders > 1 ? [{ orders: orders - 1 }] : [])
 *     caseOf:        a case that submits the orders. When the program calls the provider for order 2, the simulated provider asks
 *                    `injector.at('order-2 pay', ['reply-lost', 'kill'])`, and carries out the fault that this returns.
 *
 * The case must follow four rules:
 *
 * - **It cannot know the right ending.** So it lets the faults stop, waits until the target is idle, and leaves the verdict to the monitors.
 *   It does not complain of a fault that was never injected, since the injector records that.
 * - **It may run in real time.** It multiplies its waits by `trial.timeoutFactor`, and marks a check that more time could make pass with
 *   `mayBeLate`. The runner counts such a failure only if it comes again with more time.
 * - **It offers kills as faults,** if the target can be restarted. The calls of a recovery are calls like all others, so a kill during a
 *   recovery needs nothing more. A moment without a call can be a point too: `injector.at('order-2 waits', ['kill'])`.
 * - **Its ids begin with `trial.name`,** which is unique in the run. One process can then serve many schedules (`reuse-slot.ts`).
 */
import type * as z from 'zod';
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { CaseRow } from '../case-row.ts';
import type { Dice } from './dice.ts';
import type { FaultKind, FaultSchedule } from './faults.ts';
import type { Injector } from './injector.ts';

/**
 * `learnt` is what the role has found out about the target, such as its capabilities. Even if no named case ran, it has what a mere start
 * of the target shows. `Dice` is a seeded source of random numbers. All methods are pure: the same arguments give the same result.
 */
export interface ScheduleGenerator<Scenario, Case, Learnt> {
  /**
   * The schema also reads saved files, so it must bound every size. A scenario says everything but the faults, such as the number of
   * orders, their amounts and their times. It is plain JSON, without the trial's name.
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
  /** How to read the old format. Only a role whose schedules release 0.1.0 has saved has this field. */
  readonly version1?: ScheduleFormatV1<Scenario, unknown>;
  /** A few small scenarios, which get about half of all schedules. The list has only scenarios that the target supports. */
  baseScenarios(learnt: Learnt): readonly Scenario[];
  /** An unusual scenario that the target supports. */
  draw(dice: Dice, learnt: Learnt): Scenario;
  /**
   * Returns simpler scenarios, the simplest first: half of the orders, then one less. The simplest scenario has none. An order that remains
   * must keep its name, or the fault at `order-2 pay#1` would no longer find its call.
   */
  smaller(scenario: Scenario): readonly Scenario[];
  /**
   * Returns schedules of one fault that may fail like `steps`, the likeliest first. For example, a lost reply has led to a retry, and a
   * kill at that retry has failed. Leaving either fault out passes, but a kill at the first try may fail alone.
   */
  singleFaults?(
    steps: FaultSchedule<string>,
    learnt: Learnt,
  ): readonly { scenario: Scenario; steps: FaultSchedule<string> }[];
  /**
   * Is called anew for every trial. The case's `title` says the scenario in a sentence, without the faults. The runner replaces its `id`.
   *
   * The case calls `injector.at(call, faults)` once for each try of a call. A fault that lasts over several tries is asked for only once,
   * and the role remembers it. The name of the call must be the same in every run of the scenario, so it has no key, no id of the trial and
   * no time. Calls that differ only in digits, such as "order-1 pay" and "order-2 pay", are of one kind, and the search spreads over kinds.
   */
  caseOf(scenario: Scenario, injector: Injector<string>, learnt: Learnt): Case;
}

export type AnyGenerator = ScheduleGenerator<unknown, CaseRow, object>;

/** Version 1 of a saved schedule is a list of steps. */
export interface ScheduleFormatV1<Scenario, Step> {
  readonly step: z.ZodType<Step>;
  scenarioOf(steps: readonly Step[]): Scenario;
  describe(step: Step): ScheduleStep;
}
