/**
 * Wraps a user's protocol as a `System`, the interface through which the commands simulate and replay. What one run is about (its `act`) is here only
 * the number of participants. Simulation uses the generic engine, with one compiled model for each number.
 *
 * `replayedUnder` is the `--draft` that a replay needs. `ownsStimuli` says that the model defines which events can happen, so a replay that meets
 * other ones blames the model.
 */

import * as z from 'zod';
import { type Parsed, refused } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import type { PartyNames } from '../../../properties/party-names.ts';
import type { Property } from '../../../properties/property.ts';
import type { CompiledModel } from '../../../sims/generic/compiled.ts';
import { campaignFaults } from '../../../sims/generic/faults.ts';
import { type GenericScenario, genericScenarioSchema } from '../../../sims/generic/scenario.ts';
import { GenericSimulator } from '../../../sims/generic/simulator.ts';
import type { Recorder } from '../../../sims/run/observations/recorder.ts';
import type { SystemKind } from '../../../sims/run/systems/kind.ts';
import { SystemWithDefaults } from '../../../sims/run/systems/plain-system.ts';
import type { CampaignFault, System } from '../../../sims/system.ts';
import { participantName } from './assembly.ts';
import type { ClosedProtocol } from './model/closed-protocol.ts';
import { compiledModelOf } from './model.ts';
import { protocolProperty } from './property.ts';

export interface ParticipantCount {
  readonly participants: number;
}

/** The form in which a protocol is sent to a worker thread or another machine. `name` is that of its file. */
export interface SentProtocol {
  readonly name: string;
  readonly protocol: ClosedProtocol;
}

export const MOST_PARTICIPANTS = 8;

const FAILURE_FILE = { format: 'composite-finality/protocol-failure', version: 1 } as const;

export class ProtocolSystem
  extends SystemWithDefaults<ParticipantCount, GenericScenario>
  implements System<ParticipantCount, GenericScenario>
{
  readonly name: string;
  readonly sent: SentProtocol;
  readonly replayedUnder: string;
  readonly failureFile = FAILURE_FILE;
  readonly ownsStimuli = true;
  readonly names: PartyNames | undefined;
  readonly properties: readonly Property[];
  private readonly models = new Map<number, CompiledModel>();

  constructor(sent: SentProtocol) {
    super();
    const { charts, properties, names } = sent.protocol;
    const tagsOf = (part: keyof typeof charts) => charts[part].states[0]?.tags ?? [];
    const initial = {
      coordinator: tagsOf('coordinator'),
      memory: tagsOf('memory'),
      participant: tagsOf('participant'),
    };
    this.name = sent.name;
    this.sent = { name: sent.name, protocol: sent.protocol };
    this.names = names && {
      coordinator: names.coordinator ?? 'coordinator',
      ...Object.fromEntries((names.participants ?? []).map((name, place) => [participantName(place), name])),
    };
    this.replayedUnder = sent.name;
    this.properties = properties.map((each) => protocolProperty(each, initial));
  }

  compiled({ participants }: ParticipantCount): CompiledModel {
    const model =
      this.models.get(participants) ??
      compiledModelOf(this.sent.protocol, participants, this.properties, this.judgement);
    this.models.set(participants, model);
    return model;
  }

  simulation(group: ParticipantCount, scenario: GenericScenario): GenericSimulator {
    return new GenericSimulator(this.compiled(group), scenario);
  }

  trace(recorder: Recorder, group: ParticipantCount, end?: number): readonly Observation[] {
    return this.compiled(group).narration.trace(recorder, end);
  }

  size({ participants }: ParticipantCount): readonly [number] {
    return [participants];
  }

  nameOf({ participants }: ParticipantCount): string {
    return `${this.sent.protocol.name}, ${participants} participants`;
  }

  faults(group: ParticipantCount, scenarios: readonly GenericScenario[]): readonly CampaignFault[] {
    return campaignFaults(this.compiled(group).model, scenarios);
  }
}

export const PROTOCOL: SystemKind<ParticipantCount, GenericScenario> = {
  name: 'protocol',
  failureFile: FAILURE_FILE,
  act: z.strictObject({ participants: z.int().min(1).max(MOST_PARTICIPANTS) }),
  scenario: genericScenarioSchema,
  propertyIds: null,
  named: (name: string): Parsed<System<ParticipantCount, GenericScenario>> =>
    refused('/draft', `${name} is a protocol, which only its file says`, `name it: --draft ${name}`),
};
