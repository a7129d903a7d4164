/** The normal form of the test in a system, a protocol or a draft: all but the design, which is what is tested. */

import type { Draft } from '../../model/composite/draft.ts';
import type { ClosedProtocol } from '../../model/protocol/closed-protocol.ts';
import type { RoleDefinition, SystemDefinition } from '../../model/system/definition.ts';
import { usualCapacity } from '../../model/system/model.ts';
import { idsOf } from '../../model/system/roles.ts';
import { SCENARIO_LIMITS } from '../../properties/results/effort.ts';
import { pathsLike, type TestForm } from '../../properties/results/test-form.ts';
import { OpenSystem } from '../../sims/open/system.ts';
import type { ReadPlan } from '../../sims/run/plan.ts';
import { OpenCompositeSystem } from '../../sims/systems/composite/open/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { ProtocolSystem } from '../../sims/systems/protocol/system.ts';
import { isDocumentName } from '../files.ts';
import { meaningOf } from './closure.ts';
import { formOf, shortDigest } from './test-form.ts';

/** The design, names, and a symmetry that the engine tests. The number of participants is a fact of the run. */
const LEFT_OUT = pathsLike('(name|names|charts|pieces|participants)', 'roles.*.(machine|durable|symmetric)');

const digestOf = (value: unknown): string => shortDigest(meaningOf(value));

/** Items under their names, so that their order does not count. Undefined if there are none. */
function named<Item>(items: readonly Item[], entryOf: (item: Item, index: number) => readonly [string, unknown]) {
  const all = new Map<string, readonly string[]>();
  for (const [name, value] of items.map(entryOf)) {
    const plain = name.replace(/[^\w -]/g, '_');
    all.set(plain, [...(all.get(plain) ?? []), digestOf(value)]);
  }
  return all.size === 0 ? undefined : Object.fromEntries(all);
}

function ofRole(name: string, role: RoleDefinition): object {
  const { count = 1, input, spontaneous = [], faults = [] } = role;
  const byType = (each: object) => [String(Object(each).type ?? Object(each).event?.type), each] as const;
  return {
    ...role,
    count,
    input: named(idsOf(name, role), (id, index) => [`${index + 1}`, input?.(index, id)]),
    invokes: named(Object.entries(role.invokes ?? {}), (entry) => entry),
    spontaneous: named(spontaneous, byType),
    faults: named(faults, byType),
  };
}

/** `isLossy`: whether messages are lost and repeated if the network does not say. */
export function formOfDefinition(definition: SystemDefinition, isLossy = false): TestForm {
  const { roles, network: { order = 'none', capacity, ...network } = {}, faults = {}, within, properties } = definition;
  const { loses = isLossy, repeats = isLossy, timely = false } = network;
  const extraCapacity = capacity === undefined ? 0 : capacity - usualCapacity(order);
  const members = {
    ...definition,
    roles: Object.fromEntries(Object.entries(roles).map(([name, role]) => [name, ofRole(name, role)])),
    network: { ...network, loses, repeats, timely, reorders: order === 'none', extraCapacity },
    faults: Object.fromEntries(Object.entries(faults).filter(([, times]) => JSON.stringify(times) !== '{}')),
    within: within && digestOf(within),
    properties: named(Object.entries(properties), (entry) => entry),
  };
  return formOf(members, LEFT_OUT);
}

function formOfProtocol(protocol: ClosedProtocol): TestForm {
  const [events, mishaps] = [protocol.events, protocol.mishaps].map((all) => named(all, (each) => [each.name, each]));
  const properties = named(protocol.properties, ({ id, rule: _, ...conditions }) => [id, conditions]);
  return formOf({ ...protocol, events, mishaps, properties }, LEFT_OUT);
}

/** Undefined if its name says all. The judges read its switches, and its claims are the checks of the run. */
export function formOfDraft({ written, open }: Draft): TestForm | undefined {
  if (written === undefined) return undefined;
  const own = formOfDefinition({ roles: {}, properties: {}, ...open } as SystemDefinition, true);
  return { ...formOf({ 'extends or switches': written.from }), ...own };
}

export function formOfSystem(system: object): TestForm | undefined {
  if (system instanceof ProtocolSystem) return formOfProtocol(system.sent.protocol);
  if (system instanceof OpenSystem) return system.definition && formOfDefinition(system.definition);
  return system instanceof CompositeSystem || system instanceof OpenCompositeSystem
    ? formOfDraft(system.draft)
    : undefined;
}

/** Of a scenario file, all but the faults and limits that the effort of a campaign bounds. */
export function formOfCampaign({ system, plan }: ReadPlan, faults = ''): TestForm | undefined {
  if (!isDocumentName(faults)) return formOfSystem(system);
  const bounded = pathsLike(`scenario.(faults|${SCENARIO_LIMITS.join('|')})`);
  return { ...formOfSystem(system), ...formOf({ scenario: plan.scenarios }, bounded) };
}
