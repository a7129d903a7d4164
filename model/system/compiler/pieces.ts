/** Makes the mutants of a user's system for `finality mutate`. Each lacks one piece: a part of a machine, a durable field, or the `when` of an event. */
import { machineWithOmission, omissionsOf } from '../../../model/machine/omissions.ts';
import type { RoleDefinition, SystemDefinition } from '../../../model/system/definition.ts';
import type { Model } from '../../../model/system/model.ts';

type Piece = readonly [name: string, change: () => Partial<RoleDefinition>];

/** Maps each piece's name, such as `acceptor.ACCEPT/guard`, to a function that returns the definition without it. `model` is that of the intact definition. */
export function systemPieces(definition: SystemDefinition, model: Model): ReadonlyMap<string, () => SystemDefinition> {
  const pieces = new Map<string, () => SystemDefinition>();
  for (const [role, own] of Object.entries<RoleDefinition>(definition.roles)) {
    const { machine } = own;
    const ofMachine = omissionsOf({ config: machine.config, isOwn: true }).map(
      (omission): Piece => [omission.name, () => ({ machine: machineWithOmission(machine, omission) })],
    );
    for (const [piece, change] of [...ofMachine, ...durablePieces(role, own, model), ...conditionPieces(own)]) {
      let name = `${role}.${piece}`;
      for (let count = 2; pieces.has(name); count++) name = `${role}.${piece}-${count}`;
      pieces.set(
        name,
        () => ({ ...definition, roles: { ...definition.roles, [role]: { ...own, ...change() } } }) as SystemDefinition,
      );
    }
  }
  return pieces;
}

function durablePieces(role: string, { durable = [], machine }: RoleDefinition, { parties }: Model): readonly Piece[] {
  const behaviour = parties.find((party) => party.role === role)?.behaviour;
  const fields = Object.keys(behaviour?.view(behaviour.start().state).context ?? {});
  const kept = durable === true ? [...fields, ...(machine.config.states === undefined ? [] : ['$state'])] : durable;
  return kept.map((field) => [
    field === '$state' ? 'durable:state' : `durable/${field}`,
    () => ({ durable: kept.filter((each) => each !== field) }),
  ]);
}

const conditionPieces = (own: RoleDefinition): readonly Piece[] =>
  (['spontaneous', 'faults'] as const).flatMap((list) =>
    (own[list] ?? []).flatMap((each, index, all): readonly Piece[] =>
      'type' in each ? [] : [[`when/${each.event.type}`, () => ({ [list]: all.with(index, each.event) })]],
    ),
  );
