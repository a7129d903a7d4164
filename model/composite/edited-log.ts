/**
 * Completes the table of a decision log that a draft file has edited, so that no caller waits for ever and no step is
 * missing from the trace.
 */
import { type CompleteTable, eventOfRow, stateOfRow } from '../machine/complete-table.ts';
import type { EventObject } from '../machine/setup.ts';
import { dottedPathOfStateKey } from '../machine/statechart.ts';
import type { Output } from '../outputs.ts';

type Row = CompleteTable['rows'][number];

/** The events for which a caller waits. WRITE is the second half of a CAS that the log has put off with `later`. */
const CALLS = /^(READ|CAS|WRITE)/;

const eventTypeOf = (log: CompleteTable, row: number): string =>
  (log.alphabet[eventOfRow(log, row)] as EventObject).type;

const answersNowOrLater = ({ type }: Output): boolean => type === 'answer' || type === 'later';

/** Where the log leaves a call without an answer, the caller gets `unknown`, as if the answer had been lost. */
export function withMissingAnswers(log: CompleteTable): CompleteTable {
  const rows = new Map<number, Row>(log.rows.map(([row, next, outputs]) => [row, [row, next, outputs]]));
  for (let row = 0; row < log.states.length * log.alphabet.length; row++) {
    const type = eventTypeOf(log, row);
    // An event that the state ignores has no row. The log then stays where it is, and has no outputs.
    const ignored: Row = [row, stateOfRow(log, row), []];
    const [, next, outputs] = rows.get(row) ?? ignored;
    if (!CALLS.test(type) || outputs.some(answersNowOrLater)) continue;
    const reply = type.startsWith('READ') ? 'READ.unknown' : 'CAS.unknown';
    rows.set(row, [row, next, [...outputs, { type: 'answer', reply }]]);
  }
  return { ...log, rows: [...rows.values()].sort(([a], [b]) => a - b) };
}

/** Where the log changes its state without any output, it gets an observation that says so. */
export function withSilentStepsObserved(log: CompleteTable): CompleteTable {
  /** The path of a state, such as `COMMIT`, without its context. */
  const stateName = (state: number): string => dottedPathOfStateKey(log.states[state]?.key as string);
  const rows = log.rows.map(([row, next, outputs]): Row => {
    const state = stateOfRow(log, row);
    if (next === state || outputs.length > 0) return [row, next, outputs];
    const change = stateName(next) === stateName(state) ? 'which changes its context' : `and is now ${stateName(next)}`;
    // `stepped` is the trace line that describes a step in free text.
    const observation = { type: 'stepped', step: 'event', text: `takes ${eventTypeOf(log, row)}, ${change}` } as const;
    return [row, next, [{ type: 'observe', observation }]];
  });
  return { ...log, rows };
}
