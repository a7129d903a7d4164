/**
 * This file derives the states of the parties from their observations alone. For example, a child is PREPARED after `prepared`, and DOWN
 * after `crashed`. That serves recorded traces and the export to other tools, where no state machine is known. `state-changes.ts` does the
 * same job for an engine that knows its machines.
 */
import { childOf, type Observation, type ObservationType } from '../model/observation.ts';

/** This is the state of a child that has not voted yet. */
export const FRESH = 'FRESH';

const STATE_AFTER: Partial<Readonly<Record<ObservationType, string>>> = {
  prepared: 'PREPARED',
  held: 'HOLD',
  rejected: 'REJECTED',
  posted: 'POSTED',
  dropped: 'DROPPED',
  'cannot.post': 'CANNOT_POST',
  /** The last two are states of a saga's step. */
  'step.committed': 'COMMITTED',
  'inverse.committed': 'REVERSED',
};

/** Returns the state of a child after an observation about it, or undefined if the observation does not show the state. */
export function childStateAfter({ type }: Observation, before: string | undefined): string | undefined {
  if (type === 'hold.left') return before === 'HOLD' ? 'PREPARED' : undefined;
  return STATE_AFTER[type];
}

/** Returns, for each observation, the parties that are in another state from there on. `log` is the name of the decision log's party. */
export function stateChangesFromObservations(
  trace: readonly Observation[],
  log: string,
): readonly ReadonlyMap<string, string>[] {
  const known = new Map<string, string>();
  /** For each party that has crashed, this has the state to which the party returns at its restart. */
  const stateBeforeCrash = new Map<string, string>();
  /** The log's value is derived from its answers only if the trace shows no write. */
  const showsWrites = trace.some(({ type }) => type === 'log.effective');
  const statesShownBy = (observation: Observation): readonly (readonly [string, string | undefined])[] => {
    const { party } = observation;
    switch (observation.type) {
      case 'composite.issued':
        return [[log, 'EMPTY'], ...observation.children.map(({ child }) => [child, FRESH] as const)];
      case 'log.effective':
        return observation.foreign === true ? [] : [[log, observation.value]];
      case 'log.answered':
        return showsWrites || observation.foreign === true || observation.value === 'EMPTY'
          ? []
          : [[log, observation.value]];
      case 'crashed':
        stateBeforeCrash.set(party, known.get(party) ?? 'UP');
        return [[party, 'DOWN']];
      case 'restarted':
        return [[party, stateBeforeCrash.get(party) ?? 'UP']];
      case 'receipt':
      case 'declared':
      case 'saga.closed':
        return [[party, observation.state]];
      /** `percent` is the share of the post that was reversed. Without it, the whole post was. */
      case 'compensation.posted':
        return [[childOf(observation) ?? party, (observation.percent ?? 100) < 100 ? 'PARTLY REVERSED' : 'REVERSED']];
      case 'task.status':
        return [[party, observation.status]];
      /** An obligation is the delegator's record that compensation is owed. */
      case 'obligation':
        return [[party, `obligation ${observation.state}`]];
      case 'stepped':
        return [[party, observation.state]];
      case 'moved':
        /** What a coordinator remembers of a participant is not its own state. */
        return observation.role === 'child' || observation.child === undefined ? [[party, observation.state]] : [];
      default: {
        const child = childOf(observation);
        return child === undefined ? [] : [[child, childStateAfter(observation, known.get(child))]];
      }
    }
  };
  return trace.map((observation) => {
    const changes = new Map<string, string>();
    for (const [party, state] of statesShownBy(observation)) {
      if (state === undefined || known.get(party) === state) continue;
      changes.set(party, state);
      known.set(party, state);
    }
    return changes;
  });
}
