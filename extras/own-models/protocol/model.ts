/**
 * Translates a user's protocol into a model of the generic engine, which simulates it. The parties are the coordinator, its memory ("notes") of each
 * participant, and the participants. Each chart is already a table, so a state is a number. A `place` is a participant's index, or -1 for the
 * coordinator.
 *
 * The model's `happenings` are its internal events. A party with `speaks` writes its own trace lines. The outputs `arm` and `disarm` start and cancel
 * a timer. `countedTimers` are those whose firing a campaign counts among its faults.
 */

import { MachineTable } from '../../../model/machine/table.ts';
import type { Output } from '../../../model/outputs.ts';
import type { Behaviour, Model, ModelledParty, PartyOutput, StateCondition } from '../../../model/system/model.ts';
import type { MonitorSettings, Property } from '../../../properties/property.ts';
import { CompiledModel } from '../../../sims/generic/compiled.ts';
import { participantName } from './assembly.ts';
import type { ClosedProtocol } from './model/closed-protocol.ts';
import type { OfParticipants, ProtocolEvent } from './model/definition.ts';
import { PARTS, type Part } from './model/parts.ts';

const notesName = (place: number): string => `notes of ${participantName(place)}`;

export function compiledModelOf(
  protocol: ClosedProtocol,
  participants: number,
  properties: readonly Property[],
  judgement: MonitorSettings,
): CompiledModel {
  const places = Array.from({ length: participants }, (_, place) => place);
  return new CompiledModel(modelOf(protocol, places), {
    properties,
    judgement,
    children: places.map((place) => ({ name: participantName(place), about: 'required' })),
    prologue: [{ role: 'engine', body: { type: 'protocol.begun', participants } }],
    ending: { role: 'engine', body: { type: 'protocol.ended' } },
  });
}

function modelOf(protocol: ClosedProtocol, places: readonly number[]): Model {
  const { name, events, mishaps, losesMessages, timers } = protocol;
  const tables = new Map(PARTS.map((part) => [part, new MachineTable(protocol.charts[part])]));
  const partyOf = (role: Part, id: string, place: number): ModelledParty => ({
    id,
    role,
    speaks: true,
    behaviour: behaviourOf(tables.get(role) as MachineTable, role, (output) =>
      translated(output, role, place, places, timers),
    ),
  });
  const parties = [
    partyOf('coordinator', 'coordinator', -1),
    ...places.map((place) => partyOf('memory', notesName(place), place)),
    ...places.map((place) => partyOf('participant', participantName(place), place)),
  ];
  const happenings = [...events, ...mishaps].flatMap(({ name, to, event, when, after }, index) => {
    const own = {
      name,
      what: { type: event },
      ...(when && { when: conditionOf(when) }),
      ...(after !== undefined && { after }),
      ...(index >= events.length && { fault: index - events.length }),
    };
    return parties.flatMap(({ id, role }) => (role === to ? [{ ...own, party: id }] : []));
  });
  return {
    name,
    parties,
    happenings,
    faults: mishaps.map((each) => ({ name: each.name })),
    network: { order: 'none', loses: losesMessages, repeats: true, timely: false, capacity: 2, partitions: 0 },
    claims: [],
    symmetric: [places.map((place) => ({ parties: [notesName(place), participantName(place)], child: place }))],
    countedTimers: Object.keys(timers),
  };
}

function behaviourOf(
  table: MachineTable,
  part: Part,
  translate: (output: Output) => readonly PartyOutput[],
): Behaviour<number> {
  return {
    start: () => ({ state: table.initial, outputs: [] }),
    react: (state, { type }) => {
      const row = table.row(state, table.event({ type }));
      if (table.ignored[row] === 1) return undefined;
      return { state: table.next[row] as number, outputs: (table.outputs[row] ?? []).flatMap(translate) };
    },
    key: String,
    view: (state) => ({
      name: table.keys[state] ?? '',
      value: state,
      context: {},
      hasTag: (tag) => table.tags[state]?.has(tag) === true,
      matches: (other) => other === state,
    }),
    /** A memory is not drawn as a party in a report, so it offers no table. Its changes are among the observations. */
    ...(part !== 'memory' && { table }),
  };
}

/** Converts an output of a chart. `tell` reaches all memories within the same step, and `send` goes between a memory and its participant. */
function translated(
  output: Output,
  part: Part,
  place: number,
  places: readonly number[],
  timers: ClosedProtocol['timers'],
): readonly PartyOutput[] {
  switch (output.type) {
    case 'observe': {
      const role = part === 'participant' ? 'child' : 'coordinator';
      return [{ type: 'observe', role, ...(place >= 0 && { child: place }), body: output.observation }];
    }
    case 'tell':
      return places.map((each) => ({ type: 'send', to: notesName(each), event: { type: output.order }, isCall: true }));
    case 'send': {
      const to = part === 'memory' ? participantName(place) : notesName(place);
      return [{ type: 'send', to, event: { type: output.message.type } }];
    }
    case 'arm': {
      const { timer } = output;
      return [{ type: 'arm', timer, ms: timers[timer] as number, event: { type: `TIMER.${timer}` } }];
    }
    case 'disarm':
      return [output];
    default:
      throw new TypeError(`a protocol of one's own has no output ${output.type}`);
  }
}

function conditionOf(when: NonNullable<ProtocolEvent['when']>): StateCondition {
  return ({ memory = [], participant = [] }) => {
    const holds = (condition: OfParticipants): boolean => {
      const { tag } = condition;
      const { length } = participant.filter((each, place) => each.hasTag(tag) || memory[place]?.hasTag(tag));
      if (condition.of === 'at least') return length >= condition.least;
      return { every: length === participant.length, some: length > 0, no: length === 0 }[condition.of];
    };
    return 'of' in when ? holds(when) : when.every(holds);
  };
}
