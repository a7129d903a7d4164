/**
 * Which observations of an edited machine count. The monitors believe what they observe, so a machine may report what it does
 * itself, but a fact about the outside only in a step that this fact has caused. Otherwise a timer could report that a person
 * has decided. Whatever a machine's list lacks is for the engine or for another party to report.
 */
import type { ObservationBody, ObservationType } from '../observation.ts';
import type { Output } from '../outputs.ts';
import type { ClosedMachine } from './closed-machine.ts';
import type { EventObject } from './setup.ts';

/** What has caused a step. */
export interface Cause {
  readonly event: EventObject & Readonly<Record<string, unknown>>;
  /** The draft has added this message. The engine knows that another party has sent it, but not what it means. */
  readonly isAddedMessage: boolean;
}

type Attests<Body> = (cause: Cause, observation: Body) => boolean;

/** What one machine may observe. */
export interface Observable {
  /** Its own acts, which count in any step. */
  readonly acts: readonly ObservationType[];
  /** Facts about the outside, each with the causes that attest it. */
  readonly facts: { readonly [Body in ObservationBody as Body['type']]?: Attests<Body> };
}

/** A machine that owns up to an effect or a loss is believed, since leaving that out could hide a violation. */
const OF_ANY_MACHINE: readonly ObservationType[] = [
  'alert',
  'timer.armed',
  'posted',
  'dropped',
  'effect.committed',
  'step.committed',
  'journal.lost',
];

/** The engine has injected one of these events. An event that has a sender is a message, whatever its name. */
export const injected =
  (...types: readonly string[]) =>
  ({ event }: Cause): boolean =>
    types.includes(event.type) && event.from === undefined;

/** `given`: the events of the machine before the draft changed it. `isOrder`: the event comes from the machine's own party. */
export function causeOf(event: EventObject, given: readonly EventObject[], isOrder: boolean): Cause {
  const isNew = 'from' in event || !given.some(({ type }) => type === event.type);
  return { event: { ...event }, isAddedMessage: isNew && !isOrder && !/^(TIMER|FOLD)\./.test(event.type) };
}

/** Every output counts, but for an observation that its cause does not attest. */
export function counts(output: Output, cause: Cause, { acts, facts }: Observable): boolean {
  if (output.type !== 'observe') return true;
  const { observation } = output;
  if (acts.includes(observation.type) || OF_ANY_MACHINE.includes(observation.type)) return true;
  const attests = facts[observation.type] as Attests<ObservationBody> | undefined;
  return attests?.(cause, observation) === true;
}

/** The table without the observations that do not count, and a note on each kind of them. `causes`: one for each event. */
export function attested(
  table: ClosedMachine,
  observable: Observable,
  causes: readonly Cause[],
): { readonly table: ClosedMachine; readonly notes: readonly string[] } {
  const unattested = new Map<ObservationType, Set<string>>();
  const rows = table.rows.map(([row, next, outputs]): ClosedMachine['rows'][number] => {
    const cause = causes[row % table.alphabet.length] as Cause;
    const kept = outputs.filter((output) => counts(output, cause, observable));
    for (const output of outputs) {
      if (output.type !== 'observe' || kept.includes(output)) continue;
      const { type } = output.observation;
      unattested.set(type, (unattested.get(type) ?? new Set<string>()).add(cause.event.type));
    }
    return [row, next, kept];
  });
  const notes = [...unattested].map(
    ([type, events]) =>
      `its observation "${type}" does not count after ${[...events].join(', ')}: a fact about the outside counts only in a step that this fact has caused`,
  );
  return { table: { ...table, rows }, notes };
}
