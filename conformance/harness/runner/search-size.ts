/**
 * Decides how many generated schedules a search runs. In the resulting `SearchSize`, `runs` is null if a time budget decides, `isDriven` is the stored name
 * of `hasVirtualClock`, and `whyNot` is the reason why the search does not apply to the target.
 */
import type { SearchSize } from '../search/tally.ts';
import type { SearchContext } from './search-options.ts';
import { batchSize, SEARCH_DEFAULTS } from './search-record.ts';

/** Call this once the target has started, since the size depends on the target's capabilities and on its kind of clock. */
export function sizeOfSearch(context: SearchContext): SearchSize {
  const { generator, plan, options } = context;
  const { hasVirtualClock, learnt } = context.state.facts;
  const whyNot = plan.runs === 0 ? null : (generator.whyNot?.(learnt, hasVirtualClock) ?? null);
  const sizeWith = (runs: number | null): SearchSize => ({ runs, isDriven: hasVirtualClock, whyNot });

  // A search that nobody has asked for is left out if it does not apply. A requested one keeps its size, and is reported as not run.
  if (plan.isDefault && whyNot !== null) return sizeWith(0);
  if (plan.runs !== null) return sizeWith(plan.runs);
  const hasTimeBudget = options.isOutOfTime !== undefined;
  return sizeWith(hasTimeBudget ? null : defaultRuns(context));
}

/** A search whose target has not started asks for at least one schedule, so that the report shows that it has not run. */
export const sizeWithoutTarget = ({ plan, state }: SearchContext): SearchSize => ({
  runs: plan.runs ?? 1,
  isDriven: state.facts.hasVirtualClock,
  whyNot: null,
});

/** The role has the default. A search that the user has asked for gets at least one batch, and twice as much for each further fault of depth. */
export function defaultRuns({ generator, plan, state }: SearchContext): number {
  const ofRole = generator.defaultRuns(state.facts.learnt, state.facts.hasVirtualClock);
  if (plan.isDefault) return ofRole;
  const furtherDepth = Math.max(0, plan.depth - SEARCH_DEFAULTS.depth);
  return Math.max(ofRole, batchSize(plan)) * 2 ** furtherDepth;
}
