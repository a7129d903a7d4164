/**
 * A sequence diagram shows at which event each party changes its state, and `timeline.ts` asks this file for those events. An engine knows
 * the states of its machines only after each step, and one step can have several observations. The change is then placed at the party's
 * first reaction after the step's last stimulus. For example, in the step `timer.fired`, `log.invoked`, the child changes its state at
 * `log.invoked`.
 */
import type { Observation, ObservationType } from '../model/observation.ts';

/** `states` has the state of each party after one step of the engine. */
export interface StatesAfter {
  /** This is the `seq` of the first observation after the step. */
  readonly to: number;
  readonly states: ReadonlyMap<string, string>;
}

/** An engine makes these observations about a party before the party's machine reacts. */
const STIMULI: ReadonlySet<ObservationType> = new Set([
  'timer.fired',
  'log.answered',
  'prepare.received',
  'decision.received',
  'crashed',
  'restarted',
  'log.down',
  'log.up',
  'fault',
  'revoked',
  'stopped',
  'bound.passed',
]);

/** Returns, for each observation, the parties that change their state there. `nameOf` returns the party that an observation is about. */
export function stateChangesFromMachines(
  trace: readonly Observation[],
  steps: readonly StatesAfter[],
  nameOf: (observation: Observation) => string,
): readonly ReadonlyMap<string, string>[] {
  const changes = trace.map(() => new Map<string, string>());
  const known = new Map<string, string>();
  let from = 0;
  /** These changes come from steps without any observation, so they are shown at the next observation. */
  let postponed = new Map<string, string>();
  for (const { to, states } of steps) {
    const changed = [...states].filter(([party, state]) => known.get(party) !== state);
    for (const [party, state] of changed) known.set(party, state);
    let end = from;
    while (end < trace.length && (trace[end] as Observation).seq < to) end++;
    if (end === from) {
      postponed = new Map([...postponed, ...changed]);
      continue;
    }
    for (const [party, state] of postponed) changes[from]?.set(party, state);
    postponed = new Map();
    const shown = trace.slice(from, end);
    for (const [party, state] of changed) {
      const isOwn = (each: Observation) => nameOf(each) === party;
      const stimulus = shown.findLastIndex((each) => isOwn(each) && STIMULI.has(each.type));
      const reaction = shown.findIndex((each, index) => index > stimulus && isOwn(each));
      const place = reaction >= 0 ? reaction : stimulus;
      changes[place >= 0 ? from + place : end - 1]?.set(party, state);
    }
    from = end;
  }
  for (const [party, state] of postponed) changes[from]?.set(party, state);
  return changes;
}
