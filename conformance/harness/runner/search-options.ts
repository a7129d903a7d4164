/** Defines the options and the context that `search.ts` passes to each part of the search, which tests the target with generated schedules of faults. */
import type { ConformanceLevel } from '../../../properties/results/result.ts';
import type { WorkJournal } from '../../../sims/run/campaign/journal.ts';
import type { ShardPosition } from '../../../sims/run/campaign/parts.ts';
import type { AnyGenerator } from '../search/generator.ts';
import type { TrialSettings } from '../trial.ts';
import type { RunState } from './run-state.ts';
import type { ScheduleOutcome } from './schedule-runner.ts';
import type { SearchPlan } from './search-record.ts';

export interface ScheduleSearchOptions extends TrialSettings {
  /** The weakest keyword whose clauses count: MUST, SHOULD or MAY. */
  readonly level: ConformanceLevel;
  /** Stores finished work, so that `--resume` and a merge of shards need not repeat it. */
  readonly journal?: WorkJournal;
  /** This machine's shard. Without it, the machine does all the work. */
  readonly part?: ShardPosition;
  /** Failures of these rules do not end the search. */
  readonly knownRules?: ReadonlySet<string>;
  /** Returns true once the time budget is used up. The budget cuts a given number of schedules short, and extends the role's default. */
  readonly isOutOfTime?: () => boolean;
  /**
   * Given only if the corpus comes from a property test, which has drawn its faults without knowing the target. Such faults need not find
   * their calls. The function gets the outcome of each schedule.
   */
  readonly onDrawnSchedule?: (outcome: ScheduleOutcome) => void;
  /** Is called after each batch. `total` is null if the time budget decides how many schedules there are. */
  readonly onSearchProgress?: (finished: number, total: number | null, failures: number) => void;
}

export interface SearchContext {
  readonly state: RunState;
  readonly generator: AnyGenerator;
  readonly plan: SearchPlan;
  readonly options: ScheduleSearchOptions;
}
