/** A protocol of one's own, compiled for the explorer: the alphabet of observations, the monitors as one. */

import { REFERENCE_SWITCHES } from '../../../model/composite/switches.ts';
import type { Role } from '../../../model/names.ts';
import type { Observation, ObservationBody } from '../../../model/observation.ts';
import type { ClosedProtocol } from '../../../model/protocol/closed-protocol.ts';
import { CompiledMonitor } from '../../../properties/compiled-monitor.ts';
import { JointMonitor } from '../../../properties/joint-monitor.ts';
import { judgementFor, type Property } from '../../../properties/property.ts';
import { Letters } from '../../run/letters.ts';

export class CompiledProtocol {
  readonly protocol: ClosedProtocol;
  readonly judge: JointMonitor;
  readonly letters = new Letters();

  constructor(protocol: ClosedProtocol, properties: readonly Property[]) {
    this.protocol = protocol;
    /** An invariant asks nothing of a draft. */
    const judgement = judgementFor(REFERENCE_SWITCHES);
    this.judge = new JointMonitor(properties.map((property) => new CompiledMonitor(property, judgement)));
  }

  letter(role: Role, body: ObservationBody, isOfParticipant: boolean): number {
    return this.letters.number({ role, body, about: isOfParticipant ? 'required' : 'composite' });
  }

  begun(participants: number): number {
    return this.letter('engine', { type: 'protocol.begun', participants }, false);
  }

  /** `participant`: the place of the one that it is about, or -1. */
  observation(letter: number, seq: number, at: number, participant: number, cause?: number): Observation {
    const source = this.letters.all[letter];
    if (source === undefined) throw new RangeError(`no letter ${letter}`);
    const { role, body } = source;
    const name = participantName(participant);
    return {
      seq,
      at,
      composite: this.protocol.name,
      role,
      party: role === 'child' ? name : role,
      ...(participant < 0 ? {} : { child: name }),
      ...(cause === undefined ? {} : { cause }),
      ...body,
    } as Observation;
  }
}

export const participantName = (place: number): string => `participant ${place + 1}`;
