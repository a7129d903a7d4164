/**
 * Tests whether an observer can be violated at all, for the warning about vacuous properties. The observer gets random sequences of the events that
 * it has seen, in other orders and with changed data. Its events have types such as `sent.PAY`, `got.PAY` and `step.ROLE`.
 *
 * `MadeUp` draws the random values. A `RecordingMachine` computes a machine's transitions without running its actions.
 */
import type { AnyMachineSnapshot, AnyStateNode, StateValue } from 'xstate';
import { type PartyEvent, partyIdsOfRole } from '../../../model/system/model.ts';
import type { MadeUp } from './made-up.ts';
import { type Observer, VIOLATED } from './observer.ts';
import { RecordingMachine } from './recording-machine.ts';
import { stateNameOf } from './state-view.ts';

const EVENTS_OF_WALK = 12;

/** Draws any state of a chart, even one that no run reaches. */
function someValueOf({ type, states }: AnyStateNode, madeUp: MadeUp): StateValue {
  const inner = Object.values(states).filter((node) => node.type !== 'history');
  const active = type === 'compound' ? [madeUp.oneOf(inner)] : inner;
  return Object.fromEntries(active.map((node) => [node.key, someValueOf(node, madeUp)]));
}

/** Draws the fields that the engine fills in. They never hold anything but the id of a party, or the full name of a state. */
function engineFieldsOf(event: PartyEvent, roles: Observer['roles'], madeUp: MadeUp): object {
  const [kind, name] = event.type.split('.');
  const all = Object.entries(roles);
  const realOr = (field: string, other: string): unknown => (madeUp.pick(2) === 0 ? other : (event[field] ?? other));
  if (kind === 'sent' || kind === 'got') {
    const ids = all.flatMap(([role, definition]) => partyIdsOfRole(role, definition));
    return { from: realOr('from', madeUp.oneOf(ids)), to: realOr('to', madeUp.oneOf(ids)) };
  }
  const [role, definition] = all.find(([each]) => each === name) ?? madeUp.oneOf(all);
  const party = realOr('party', madeUp.oneOf(partyIdsOfRole(role, definition)));
  if (kind !== 'step') return { party };
  const someState = (): string => stateNameOf(someValueOf(definition.machine.root, madeUp));
  return { party, before: realOr('before', someState()), after: realOr('after', someState()) };
}

/** Returns a function that tries one random sequence, and says whether it violates the observer. `unseen` has the types of further events that might come. */
export function randomObserverTrial(
  { id, chart, roles }: Observer,
  seen: readonly PartyEvent[],
  unseen: readonly string[],
): (madeUp: MadeUp) => boolean {
  const recorder = new RecordingMachine(chart.machine, id, undefined, false);
  const seenTypes = [...new Set(seen.map(({ type }) => type))];
  const byType: readonly (readonly PartyEvent[])[] = [
    ...seenTypes.map((type) => seen.filter((event) => event.type === type)),
    ...unseen.map((type) => [{ type }]),
  ];
  const after = (snapshot: AnyMachineSnapshot, madeUp: MadeUp, changesData: boolean): AnyMachineSnapshot => {
    const event = madeUp.oneOf(madeUp.oneOf(byType));
    const fields = engineFieldsOf(event, roles, madeUp);
    try {
      if (!changesData) return recorder.take(snapshot, { ...fields, ...event }).snapshot;
      const changed = { ...Object(madeUp.variationOf(event)), ...fields, type: event.type };
      return recorder.take({ ...snapshot, context: madeUp.variationOf(snapshot.context) }, changed).snapshot;
    } catch {
      /** A made-up event need not be well formed, so an error just skips it. */
      return snapshot;
    }
  };
  const first = recorder.begin().snapshot;
  return (madeUp) => {
    let snapshot = first;
    for (let step = 0; step < EVENTS_OF_WALK && byType.length > 0; step++) {
      /** Changed data is tried for one step only, since it would grow again in each further step. */
      if (after(snapshot, madeUp, true).tags.has(VIOLATED)) return true;
      snapshot = after(snapshot, madeUp, false);
      if (snapshot.tags.has(VIOLATED)) return true;
    }
    return false;
  };
}
