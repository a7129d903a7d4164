/**
 * Prepares a model's internal events for the simulator, which are the events that no party sends, such as a crash or the end of a promise. It also
 * draws crashes inside a step.
 *
 * `what` is an event, or the string `crash` or `stop`. The weight `mishap` is that of the model's own faults. Party p draws at choice point `2 * p`.
 * In a row's `torn`, the remainders with `leavesNoTrace` come last.
 */
import type { InternalEvent } from '../../model/system/model.ts';
import type { CompiledModel } from './compiled.ts';
import type { CachedCondition } from './conditions.ts';
import type { RunClock } from './run-clock.ts';
import { CRASH, type ReactionRow } from './tables.ts';

/** How soon an internal event happens if the model does not say, in ms. */
export const DEFAULT_EVENT_DELAY_MS = 20;

/** An internal event with numbers in place of names. `settlesPromise` marks the end of a promise. `fault` is the index of its fault, or -1. */
export interface RunEvent extends Pick<InternalEvent, 'name' | 'what'> {
  readonly settlesPromise: boolean;
  readonly party: number;
  readonly event: number;
  readonly when: CachedCondition | undefined;
  readonly after: number;
  readonly fault: number;
}

export const runEventsOf = ({ model, tables, conditions }: CompiledModel): readonly RunEvent[] =>
  model.happenings
    .map(({ name, party, what, ends, after = DEFAULT_EVENT_DELAY_MS, fault = -1 }, index): RunEvent => {
      const event = typeof what === 'string' ? CRASH : tables.event(what);
      return {
        name,
        what,
        party: tables.party(party),
        event,
        when: conditions.when[index],
        after,
        fault,
        settlesPromise: ends !== undefined,
      };
    })
    .sort((a, b) => a.party - b.party);

/** A crash inside a step, with what is left of the step. */
export interface CrashInStep {
  readonly crash: RunEvent;
  readonly row: ReactionRow;
}

/**
 * Draws whether one of these crashes happens inside a step. A crash that leaves no trace of the step is drawn at a separate choice point, since the
 * runs that release 0.4.0 saved have no choice for it at the party's own.
 */
export function drawCrashInStep(
  fullStep: ReactionRow,
  crashes: readonly RunEvent[],
  clock: RunClock,
  separatePoint: number,
): CrashInStep | undefined {
  const drawAt = (choicePoint: number, rows: readonly ReactionRow[]): CrashInStep | undefined => {
    const crash = rows.length === 0 ? undefined : crashes.find(() => clock.drawsFault(choicePoint, 'mishap'));
    return crash && { crash, row: rows[clock.choices.pick(choicePoint, rows.length)] as ReactionRow };
  };
  const visible = fullStep.torn.filter(({ leavesNoTrace }) => !leavesNoTrace);
  return drawAt(fullStep.party * 2, visible) ?? drawAt(separatePoint, fullStep.torn.slice(visible.length));
}
