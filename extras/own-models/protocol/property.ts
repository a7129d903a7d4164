/**
 * Turns a `never` or `finally` property of a user's protocol into a monitor. The monitor follows the `moved` observations, which carry the tags of
 * each new state, and counts the parties that have each condition's tag. Those counts follow from the parties' states, so the monitor adds no states
 * to a search.
 *
 * A monitor's `step` gets its global state (`whole`) and its state for the observation's participant (`child`), and returns both with its findings.
 * `counterpart` picks the earlier observation that a report shows beside a violation.
 */
import type { Observation } from '../../../model/observation.ts';
import { type ChildMembership, defineProperty, type MonitorStep, type Property } from '../../../properties/property.ts';
import type { Condition, ProtocolProperty } from './model/definition.ts';

/** The tags of the states in which the charts begin. */
export interface InitialTags {
  readonly coordinator: readonly string[];
  readonly memory: readonly string[];
  readonly participant: readonly string[];
}

interface GlobalCounts {
  readonly participants: number;
  /** For each condition, 1 or 0 for whether the coordinator has the tag, or else how many participants have it. */
  readonly counts: readonly number[];
}

/** The monitor's state for one participant: for each condition, whether the participant has the tag, and whether its memory has. */
interface ParticipantTags {
  readonly participant: readonly boolean[];
  readonly memory: readonly boolean[];
}

export function protocolProperty(property: ProtocolProperty, initial: InitialTags): Property {
  const { id, rule } = property;
  const isAboutTheEnd = 'finally' in property;
  const conditions = isAboutTheEnd ? property.finally : property.never;
  const tagged = (tags: readonly string[]) => conditions.map(({ tag }) => tags.includes(tag));
  const first: ParticipantTags = { participant: tagged(initial.participant), memory: tagged(initial.memory) };
  return defineProperty<GlobalCounts, ParticipantTags>({
    id,
    rule,
    clauses: [],
    assumptions: [],
    kind: isAboutTheEnd ? 'liveness' : 'safety',
    scope: 'listed',
    exercisedWhen: isAboutTheEnd ? 'nothing more happens' : 'the first of several conditions holds',
    observes: ['protocol.begun', 'moved', 'protocol.ended'],
    monitor: () => ({
      whole: { participants: 0, counts: conditions.map(() => 0) },
      child: first,
      step: (whole, child, observation, membership) => {
        const after = stateAfter(conditions, tagged, initial, whole, child, observation, membership);
        const holding = conditions.map((each, index) =>
          holds(each, after.whole.counts[index] ?? 0, after.whole.participants),
        );
        const all = holding.every((each) => each);
        /** A single condition is violated as soon as it holds, so every move exercises it. Of several, the first must hold. */
        const isTried = conditions.length === 1 ? observation.type === 'moved' : holding[0] === true;
        if (!isAboutTheEnd) return { ...after, exercised: isTried, violated: all };
        if (observation.type !== 'protocol.ended') return after;
        return { ...after, exercised: true, violated: !all };
      },
    }),
    counterpart: (violating, earlier) =>
      earlier.type === 'moved' &&
      violating.type === 'moved' &&
      conditions.some(({ tag }) => earlier.tags.includes(tag) && !violating.tags.includes(tag)),
  });
}

/** Returns the monitor's state after an observation. An observation that is about no participant is the coordinator's. */
function stateAfter(
  conditions: readonly Condition[],
  tagged: (tags: readonly string[]) => readonly boolean[],
  initial: InitialTags,
  whole: GlobalCounts,
  child: ParticipantTags,
  observation: Observation,
  membership: ChildMembership,
): MonitorStep<GlobalCounts, ParticipantTags> {
  if (observation.type === 'protocol.begun') {
    const { participants } = observation;
    return { whole: { participants, counts: countsAtFirst(conditions, initial, participants) }, child };
  }
  if (observation.type !== 'moved') return { whole, child };
  const now = tagged(observation.tags);
  const isCoordinator = membership === 'none';
  const after: ParticipantTags = isCoordinator
    ? child
    : observation.role === 'child'
      ? { ...child, participant: now }
      : { ...child, memory: now };
  const counts = conditions.map(({ of }, index) => {
    const count = whole.counts[index] ?? 0;
    if (of === 'coordinator') return isCoordinator ? Number(now[index]) : count;
    return count + Number(has(after, index)) - Number(has(child, index));
  });
  return { whole: { ...whole, counts }, child: after };
}

const has = ({ participant, memory }: ParticipantTags, index: number): boolean =>
  participant[index] === true || memory[index] === true;

function countsAtFirst(
  conditions: readonly Condition[],
  initial: InitialTags,
  participants: number,
): readonly number[] {
  return conditions.map(({ of, tag }) => {
    if (of === 'coordinator') return Number(initial.coordinator.includes(tag));
    return initial.participant.includes(tag) || initial.memory.includes(tag) ? participants : 0;
  });
}

function holds(condition: Condition, count: number, participants: number): boolean {
  switch (condition.of) {
    case 'coordinator':
    case 'some':
      return count > 0;
    case 'every':
      return count === participants;
    case 'no':
      return count === 0;
    case 'at least':
      return count >= condition.least;
  }
}
