/**
 * Makes the *normal form* of a user's system or protocol: short digests of its faults, limits and properties, without its machines. A CI policy stores this
 * form, so that the gate notices a weakened test. The keys, such as `mishaps` for a protocol's faults, are stored and must not change.
 */

import type { ClosedProtocol } from '../../../extras/own-models/protocol/model/closed-protocol.ts';
import { ProtocolSystem } from '../../../extras/own-models/protocol/system.ts';
import type { TestForm } from '../../../properties/results/test-form.ts';
import {
  digestsByName,
  LEFT_OUT,
  normalFormOfDefinition,
  withoutReadsOthers,
} from '../../../runs/fingerprints/system-form.ts';
import { normalFormOf } from '../../../runs/fingerprints/test-form.ts';
import { GenericSystem } from '../../../sims/generic/system.ts';

function formOfProtocol(protocol: ClosedProtocol): TestForm {
  const [events, mishaps] = [protocol.events, protocol.mishaps].map((all) =>
    digestsByName(all, (each) => [each.name, withoutReadsOthers(each)]),
  );
  const properties = digestsByName(protocol.properties, ({ id, rule: _, ...conditions }) => [id, conditions]);
  return normalFormOf({ ...protocol, events, mishaps, properties }, LEFT_OUT);
}

export function normalFormOfSystem(system: object): TestForm | undefined {
  if (system instanceof ProtocolSystem) return formOfProtocol(system.sent.protocol);
  return system instanceof GenericSystem
    ? system.definition && normalFormOfDefinition(system.definition, system.name)
    : undefined;
}
