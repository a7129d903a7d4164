/**
 * Builds the generic engine's model of what a draft's file adds to one composite: its roles and its properties. The built-in parties run in the
 * specialised simulator, so this model has only a *proxy* of each. A proxy shows its party's state to conditions, and passes its messages on.
 */

import type { MachineKind } from '../../../../model/composite/machines.ts';
import type { Behaviour, ModelledParty, PartyEvent, StateCondition } from '../../../../model/system/model.ts';
import { CompiledModel } from '../../../generic/compiled.ts';
import { NO_MONITORS } from '../../../generic/system.ts';
import type { Composite, Instance } from '../../composite/simulated/parties.ts';
import type { CompositeRun } from '../../composite/simulated/run.ts';
import { AddedRoles } from '../added-roles.ts';
import { networkOf } from '../model.ts';
import { sameStepCall } from '../party-wiring.ts';
import { idOf, ownPropertiesIn, type TableConditions } from './conditions.ts';

/** A proxy takes these events from its own party. Without `to`, the message goes to the party's log client. */
export type Outgoing = { readonly type: '$send'; readonly message: PartyEvent; readonly to?: string };

/** The machines of a composite, in the order of their proxies. The log's proxy comes after them. */
export function instancesOf({ coordinators, operator }: CompositeRun, composite: Composite): readonly Instance[] {
  const heads = coordinators.map((coordinator) => composite.instanceAt(coordinator));
  return [...heads, ...heads.flatMap(({ legs }) => legs), ...composite.children, composite.instanceAt(operator)];
}

export function addedModelOf(run: CompositeRun, conditions: TableConditions): CompiledModel {
  const { compiled, act, timing } = run;
  const { draft } = compiled;
  const composite = run.composites[0] as Composite;
  const kinds: readonly MachineKind[] = [...instancesOf(run, composite).map(({ machine }) => machine), 'log'];
  const idsOf = (kind: MachineKind): readonly string[] =>
    kinds.filter((each) => each === kind).map((_, index, { length }) => idOf(kind, index, length));
  const [head, child] = [idsOf('head'), idsOf('child')];
  const roles = new AddedRoles(draft.open, { head, child }, [...head, ...child, 'operator']);

  /** The state of a proxy is twice that of its party's table, plus 1 if the party is down. */
  const proxyOf = (kind: MachineKind, id: string): Behaviour<number> => ({
    start: () => ({ state: 0, outputs: [] }),
    key: String,
    view: (state) => ({ ...conditions.viewOf(kind, compiled[kind].keys[state >> 1]), isDown: state % 2 === 1 }),
    react(state, event) {
      const { message, to } = event as Outgoing;
      if (to === undefined) return { state, outputs: [sameStepCall(roles.clientOf(id) as string, message)] };
      return { state, outputs: roles.addressed(to, { ...message, from: id }) };
    },
  });
  const proxies = [...new Set(kinds)].flatMap((kind) =>
    idsOf(kind).map((id): ModelledParty => ({ id, role: kind, behaviour: proxyOf(kind, id), speaks: true })),
  );
  // A run merges no states, so it loses nothing by keeping the order of Sets and keys.
  const { parties, happenings, faults } = roles.buildParties([], true, true, { children: composite.preparing.length });
  const model = {
    name: act.compositeId,
    parties: [...proxies, ...parties],
    happenings: happenings.map((each) => ({ after: 2 * timing.latency, ...each })),
    faults,
    network: networkOf(draft),
    ...(draft.open?.within !== undefined && { within: draft.open.within as unknown as StateCondition }),
    claims: ownPropertiesIn(draft),
    symmetric: [],
  };
  return new CompiledModel(model, NO_MONITORS);
}
