/**
 * Removes the observations that an edited machine is not entitled to report. The monitors believe every observation, so
 * an author could otherwise pass a check by mistake, with a timer that reports "a person has decided".
 *
 * A machine may always report its own actions. It may report a fact about the outside only in a step that this fact has caused, so that the
 * cause confirms the observation.
 */
import { type ModelNote, notesOfKind } from '../model-note.ts';
import type { ObservationBody, ObservationType } from '../observation.ts';
import type { Output } from '../outputs.ts';
import { type CompleteTable, eventOfRow } from './complete-table.ts';
import type { EventObject } from './setup.ts';

/** What has caused a step. */
export interface CauseOfStep {
  readonly event: EventObject & Readonly<Record<string, unknown>>;
  /** The event is a message that the draft file has added. The engine knows its sender, but not what it means. */
  readonly isAddedMessage: boolean;
}

type Confirms<Body> = (cause: CauseOfStep, observation: Body) => boolean;

/** The observations that one machine may report. All others are for the engine or for another party to report. */
export interface AllowedObservations {
  /** The machine's own actions, which count in any step. */
  readonly acts: readonly ObservationType[];
  /** The facts about the outside, each with the test of whether a cause confirms it. */
  readonly facts: { readonly [Body in ObservationBody as Body['type']]?: Confirms<Body> };
}

/**
 * Any machine may raise an alert, start a timer, or admit to an effect (`posted`, `….committed`) or to a loss (of a
 * reservation: `dropped`; of a journal). Removing such an observation could hide a violation.
 */
const OF_ANY_MACHINE: readonly ObservationType[] = [
  'alert',
  'timer.armed',
  'posted',
  'dropped',
  'effect.committed',
  'step.committed',
  'journal.lost',
];

/** Tests whether the engine has injected one of these events. An event with a sender (`from`) is only a message. */
export const causedByInjectedEvent =
  (...types: readonly string[]) =>
  ({ event }: CauseOfStep): boolean =>
    types.includes(event.type) && event.from === undefined;

/** Timers and folds (conditions on all children, for the coordinator) come from the engine, also those that a draft file has added. */
const TIMER_OR_FOLD = /^(TIMER|FOLD)\./;

/**
 * `builtInEvents` is the machine's alphabet before the draft file has edited it. `isOrder` says that the event comes
 * from another machine of the same party, so that it is no message.
 */
export function causeOf(event: EventObject, builtInEvents: readonly EventObject[], isOrder: boolean): CauseOfStep {
  // The built-in messages do not name their sender, so an event that does is an added one.
  const hasSender = 'from' in event;
  const isAdded = hasSender || !builtInEvents.some(({ type }) => type === event.type);
  const isMessage = !isOrder && !TIMER_OR_FOLD.test(event.type);
  return { event: { ...event }, isAddedMessage: isAdded && isMessage };
}

/** Whether an output is kept. Only an observation can be removed. */
export function isOutputAllowed(output: Output, cause: CauseOfStep, { acts, facts }: AllowedObservations): boolean {
  if (output.type !== 'observe') return true;
  const { observation } = output;
  if (acts.includes(observation.type) || OF_ANY_MACHINE.includes(observation.type)) return true;
  const confirms = facts[observation.type] as Confirms<ObservationBody> | undefined;
  return confirms?.(cause, observation) === true;
}

/**
 * Returns the table without the observations that do not count, and a warning for each type of them. `causes` has one
 * entry for each event of the table's alphabet.
 */
export function withoutDisallowedObservations(
  table: CompleteTable,
  observable: AllowedObservations,
  causes: readonly CauseOfStep[],
): { readonly table: CompleteTable; readonly notes: readonly ModelNote[] } {
  const removed = new Map<ObservationType, Set<string>>();
  const rows = table.rows.map(([row, next, outputs]): CompleteTable['rows'][number] => {
    const cause = causes[eventOfRow(table, row)] as CauseOfStep;
    const kept = outputs.filter((output) => isOutputAllowed(output, cause, observable));
    for (const output of outputs) {
      if (output.type !== 'observe' || kept.includes(output)) continue;
      const { type } = output.observation;
      removed.set(type, (removed.get(type) ?? new Set<string>()).add(cause.event.type));
    }
    return [row, next, kept];
  });
  const notes = [...removed].map(
    ([type, events]) =>
      `its observation "${type}" does not count after ${[...events].join(', ')}: a fact about the outside counts only in a step that this fact has caused`,
  );
  return { table: { ...table, rows }, notes: notesOfKind('ignored-observation', notes) };
}
