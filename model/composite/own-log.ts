/** What the engines add to the table of a log that a draft has changed. */
import type { ClosedMachine } from '../machine/closed-machine.ts';
import type { EventObject } from '../machine/setup.ts';
import { placeOfKey } from '../machine/statechart.ts';

/** An access that the log leaves without an answer ends as one whose answer is lost. */
export function answering(log: ClosedMachine): ClosedMachine {
  const { states, alphabet } = log;
  const rows = new Map(log.rows.map((row) => [row[0], row]));
  for (let row = 0; row < states.length * alphabet.length; row++) {
    const { type } = alphabet[row % alphabet.length] as EventObject;
    const [, next = Math.floor(row / alphabet.length), outputs = []] = rows.get(row) ?? [];
    if (!/^(READ|CAS|WRITE)/.test(type) || outputs.some((each) => each.type === 'answer' || each.type === 'later'))
      continue;
    const reply = type.startsWith('READ') ? 'READ.unknown' : 'CAS.unknown';
    rows.set(row, [row, next, [...outputs, { type: 'answer', reply }]]);
  }
  return { ...log, rows: [...rows.values()].sort(([a], [b]) => a - b) };
}

/** A change of state that neither observes nor answers anything says so, or no schedule would show it. */
export function narrated(log: ClosedMachine): ClosedMachine {
  const { states, alphabet } = log;
  const stateName = (state: number): string => placeOfKey(states[state]?.key as string);
  const rows = log.rows.map(([row, next, outputs]): ClosedMachine['rows'][number] => {
    const state = Math.floor(row / alphabet.length);
    if (next === state || outputs.length > 0) return [row, next, outputs];
    const { type } = alphabet[row % alphabet.length] as EventObject;
    const change = stateName(next) === stateName(state) ? 'which changes its context' : `and is now ${stateName(next)}`;
    const observation = { type: 'stepped', step: 'event', text: `takes ${type}, ${change}` } as const;
    return [row, next, [{ type: 'observe', observation }]];
  });
  return { ...log, rows };
}
