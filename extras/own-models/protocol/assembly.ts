/**
 * Translates a user's protocol into an `Assembly`, the input of the core's model checker and prover. The coordinator becomes the *head*, each memory
 * a *leg*, and each participant a *child* of the group `preparing`. There is no log. A message that was sent stays available, so it may arrive late,
 * again or never. The protocol's faults are the field `mishaps`.
 *
 * A *fact* is a condition on how many children have a tag, which an event's `when` names. An `ObservationCodec` numbers the observations for the monitors.
 * The fairness keys A5 to A7 are the Internet-Draft's assumptions for closure.
 */

import type { EventObject } from '../../../model/machine/setup.ts';
import type { CompositeTimerName } from '../../../model/names.ts';
import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';
import type { Property } from '../../../properties/property.ts';
import {
  type Assembly,
  assemblyFieldsWithoutLog,
  type Fact,
  type MachineRole,
  type ModelWithinBounds,
  type SpontaneousEvent,
  type TaggedChildCount,
} from '../../../sims/model-checker/assembly.ts';
import { monitorObserver } from '../../../sims/model-checker/monitor-observer.ts';
import {
  ObservationCodec,
  type ObservationSubject,
  type SubjectNames,
} from '../../../sims/run/observations/alphabet.ts';
import type { ClosedProtocol } from './model/closed-protocol.ts';
import type { OfParticipants, ProtocolEvent } from './model/definition.ts';
import type { Part } from './model/parts.ts';
import { sequenceOfMemoriesMatters } from './sequence-of-memories.ts';

const PLACES: Readonly<Record<Part, MachineRole>> = { coordinator: 'head', memory: 'leg', participant: 'child' };

/** The name of the budget for messages that get lost. */
const LOSS = 'lost messages';

export const participantName = (place: number): string => `participant ${place + 1}`;

/** Every message that is sent eventually arrives, and every event that stays possible eventually happens. */
export const PROTOCOL_FAIRNESS = { A5: true, A6: true, A7: false };

export const searchableProtocol = (
  protocol: ClosedProtocol,
  participants: number,
  faultBudget: 'any number' | 'each once' = 'any number',
): ModelWithinBounds => ({
  setting: { participants },
  assembly: (properties) => protocolAssembly(protocol, participants, properties, faultBudget),
  nameOf: participantName,
});

export function protocolAssembly(
  protocol: ClosedProtocol,
  participants: number,
  properties: readonly Property[],
  faultBudget: 'any number' | 'each once' = 'any number',
): Assembly {
  const internalEvents = [...protocol.events, ...protocol.mishaps];
  const compiled = new (class extends ObservationCodec {
    protected namesIn({ role }: AbstractObservation, { child }: ObservationSubject): SubjectNames {
      return { composite: protocol.name, party: role === 'child' ? (child ?? role) : role, child };
    }
  })(properties);
  const isCounted = faultBudget === 'each once';
  return {
    children: participants,
    ...assemblyFieldsWithoutLog(),
    addedMessages: protocol.charts.participant.alphabet.map(({ type }) => type),
    head: protocol.charts.coordinator,
    leg: protocol.charts.memory,
    child: protocol.charts.participant,
    sequenceOfLegsMatters: sequenceOfMemoriesMatters(protocol),
    /** Timers have the names that the author gives them. */
    timers: Object.keys(protocol.timers) as readonly string[] as readonly CompositeTimerName[],
    facts: factsOf(protocol, participants),
    triggers: [],
    budgets: isCounted
      ? Object.fromEntries([...protocol.mishaps.map(({ name }) => name), LOSS].map((name) => [name, 1]))
      : {},
    /** Without budgets, a loss needs no step, since a message may just never arrive. */
    ...(isCounted && protocol.losesMessages ? { loss: LOSS } : {}),
    spontaneous: internalEvents.map((each) =>
      isCounted && protocol.mishaps.includes(each) ? { ...spontaneous(each), budget: each.name } : spontaneous(each),
    ),
    recipientsOf: () => ['preparing'],
    messageKey: ({ type }) => type,
    eventsAtChild: ({ type }) => [{ type }],
    eventsAtLeg: ({ type }) => [{ type }],
    observer: monitorObserver(compiled, {
      prologue: compiled.observationId('engine', { type: 'protocol.begun', participants }),
      end: compiled.observationId('engine', { type: 'protocol.ended' }),
      roleOf: (speaker) => (speaker === 'child' ? 'child' : speaker === 'engine' ? 'engine' : 'coordinator'),
      /** A timer that fires has no observation (-1), since its effect shows in the party's next state. */
      fired: () => -1,
    }),
  };
}

type When = NonNullable<ProtocolEvent['when']>;

const listOf = (when: When): readonly OfParticipants[] => ('of' in when ? [when] : when);
const factName = (when: When): string => JSON.stringify(when);

/** Returns the `when` conditions of the events and faults. The keys and their order are those of the assembly's facts. */
export function conditionsIn({ events, mishaps }: ClosedProtocol): ReadonlyMap<string, readonly OfParticipants[]> {
  const awaited = [...events, ...mishaps].flatMap(({ when }) => (when === undefined ? [] : [when]));
  return new Map(awaited.map((when) => [factName(when), listOf(when)]));
}

function factsOf(protocol: ClosedProtocol, participants: number): readonly Fact[] {
  return [...conditionsIn(protocol)].map(([name, conditions]) => ({
    name,
    counts: conditions.map((each) => countOf(each, participants)),
  }));
}

/** Returns the range in which the number of participants with the tag must lie. */
function countOf(condition: OfParticipants, participants: number): TaggedChildCount {
  const tags = [condition.tag];
  switch (condition.of) {
    case 'every':
      return { tags, from: participants, to: participants };
    case 'some':
      return { tags, from: 1, to: participants };
    case 'no':
      return { tags, from: 0, to: 0 };
    case 'at least':
      return { tags, from: condition.least, to: participants };
  }
}

const spontaneous = ({ name, to, event, when }: ProtocolEvent): SpontaneousEvent => ({
  name,
  at: PLACES[to],
  event: { type: event } as EventObject,
  ...(when === undefined ? {} : { when: factName(when) }),
});
