/**
 * Turns a property of a custom protocol into a property like any other. Its monitor only remembers which parties are in a
 * state with one of the named tags, so it adds no state to a search.
 */
import type { Observation } from '../../../model/observation.ts';
import { defineProperty, type Property, type Standing, type Step } from '../../../properties/property.ts';
import type { Condition, ProtocolProperty } from './model/definition.ts';

/** Tags of the states in which the charts begin. */
export interface InitialTags {
  readonly coordinator: readonly string[];
  readonly memory: readonly string[];
  readonly participant: readonly string[];
}

interface Whole {
  readonly participants: number;
  /** Per condition: whether the coordinator has the tag, or how many participants have it. */
  readonly counts: readonly number[];
}

/** Per condition: whether the participant, and what is remembered of it, has the tag. */
interface Child {
  readonly participant: readonly boolean[];
  readonly memory: readonly boolean[];
}

export function protocolProperty(property: ProtocolProperty, initial: InitialTags): Property {
  const { id, rule } = property;
  const isAboutTheEnd = 'finally' in property;
  const conditions = isAboutTheEnd ? property.finally : property.never;
  const tagged = (tags: readonly string[]) => conditions.map(({ tag }) => tags.includes(tag));
  const first: Child = { participant: tagged(initial.participant), memory: tagged(initial.memory) };
  return defineProperty<Whole, Child>({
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
      step: (whole, child, observation, standing) => {
        const after = remembered(conditions, tagged, initial, whole, child, observation, standing);
        const holding = conditions.map((each, index) =>
          holds(each, after.whole.counts[index] ?? 0, after.whole.participants),
        );
        const all = holding.every((each) => each);
        /** A single condition is broken as soon as it holds, so every move tries it. */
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

function remembered(
  conditions: readonly Condition[],
  tagged: (tags: readonly string[]) => readonly boolean[],
  initial: InitialTags,
  whole: Whole,
  child: Child,
  observation: Observation,
  standing: Standing,
): Step<Whole, Child> {
  if (observation.type === 'protocol.begun') {
    const { participants } = observation;
    return { whole: { participants, counts: countsAtFirst(conditions, initial, participants) }, child };
  }
  if (observation.type !== 'moved') return { whole, child };
  const now = tagged(observation.tags);
  const isCoordinator = standing === 'none';
  const after: Child = isCoordinator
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

const has = ({ participant, memory }: Child, index: number): boolean =>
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
