/**
 * The states of the parties as their observations tell them, where no machine is known: in recorded traces, and in traces
 * for other tools.
 */
import { childOf, type Observation, type ObservationType } from '../model/observation.ts';

/** The state of a child that has not voted yet. */
export const FRESH = 'FRESH';

const BECOMES: Partial<Readonly<Record<ObservationType, string>>> = {
  prepared: 'PREPARED',
  held: 'HOLD',
  rejected: 'REJECTED',
  posted: 'POSTED',
  dropped: 'DROPPED',
  'cannot.post': 'CANNOT_POST',
  /** Of a saga. */
  'step.committed': 'COMMITTED',
  'inverse.committed': 'REVERSED',
};

/** The state of a child after an observation about it. Undefined if the observation does not tell. */
export function childAfter({ type }: Observation, before: string | undefined): string | undefined {
  if (type === 'hold.left') return before === 'HOLD' ? 'PREPARED' : undefined;
  return BECOMES[type];
}

/** Per observation: the parties that are in another state from there on. `log`: the party that is the decision log. */
export function changesInWords(trace: readonly Observation[], log: string): readonly ReadonlyMap<string, string>[] {
  const known = new Map<string, string>();
  /** Of the parties that are down: the state that they come back to. */
  const kept = new Map<string, string>();
  /** What the log holds is learned from its answers only if no write was seen. */
  const showsWrites = trace.some(({ type }) => type === 'log.effective');
  const toldBy = (observation: Observation): readonly (readonly [string, string | undefined])[] => {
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
        kept.set(party, known.get(party) ?? 'UP');
        return [[party, 'DOWN']];
      case 'restarted':
        return [[party, kept.get(party) ?? 'UP']];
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
        return child === undefined ? [] : [[child, childAfter(observation, known.get(child))]];
      }
    }
  };
  return trace.map((observation) => {
    const changes = new Map<string, string>();
    for (const [party, state] of toldBy(observation)) {
      if (state === undefined || known.get(party) === state) continue;
      changes.set(party, state);
      known.set(party, state);
    }
    return changes;
  });
}
