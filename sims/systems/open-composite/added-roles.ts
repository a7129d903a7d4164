/**
 * Turns the roles that a draft file adds, such as a broker, into parties of the generic engine, and connects them to the composite's built-in
 * parties. `model.ts` makes one instance for each model. The role `logClient` is special: every party that uses the log gets its own client, which
 * takes READ or CAS, and sends ANSWER to its caller.
 *
 * A party's `host` is the party on whose side of a network partition it stays. `SystemRefused` is the error for a mistake in the user's model.
 */
import { CLIENT_ANSWERS } from '../../../model/composite/called-roles.ts';
import {
  CALLER_OF_LOG_CLIENT,
  type CompositeFacts,
  type GenericPart,
  LOG_CLIENT,
} from '../../../model/composite/generic-part.ts';
import { nearestNameAdvice } from '../../../model/nearest-name.ts';
import { buildPartiesOfRoles, type PartiesOfRoles } from '../../../model/system/compiler/roles.ts';
import {
  type Behaviour,
  type BehaviourReaction,
  type ModelFault,
  type ModelledParty,
  type PartyEvent,
  type PartyOutput,
  partyIdsOfRole,
  SystemRefused,
} from '../../../model/system/model.ts';
import { ABANDONED, ANSWER, sameStepCall } from './party-wiring.ts';

export class AddedRoles {
  private readonly genericPart: GenericPart | undefined;
  /** The ids of the parties of each role, built-in ones included. */
  private readonly ids: Readonly<Record<string, readonly string[]>>;
  private readonly builtIn: Readonly<Record<string, readonly string[]>>;
  /** The parties that access the log. The log client with the same index belongs to each. */
  private readonly callers: readonly string[];
  private readonly roles: GenericPart['roles'];

  constructor(genericPart: GenericPart | undefined, builtIn: AddedRoles['ids'], callers: readonly string[]) {
    const { [LOG_CLIENT]: client, ...others } = genericPart?.roles ?? {};
    this.genericPart = genericPart;
    this.builtIn = builtIn;
    this.callers = callers;
    this.roles = { ...others, ...(client !== undefined && { [LOG_CLIENT]: { ...client, count: callers.length } }) };
    this.ids = {
      ...builtIn,
      ...Object.fromEntries(Object.entries(this.roles).map(([role, each]) => [role, partyIdsOfRole(role, each)])),
    };
  }

  clientOf(caller: string): string | undefined {
    return this.ids[LOG_CLIENT]?.[this.callers.indexOf(caller)];
  }

  /** Returns a send for each receiver of an address. An address is a party's id, or a role, which means all its parties but the sender. */
  addressed(address: string, event: PartyEvent): readonly PartyOutput[] {
    const all = Object.values(this.ids).flat();
    const ids = this.ids[address]?.filter((id) => id !== event.from) ?? all.filter((id) => id === address);
    if (ids.length === 0 && !(address in this.ids))
      throw new SystemRefused(
        `${event.from} sends ${event.type} to "${address}": ${nearestNameAdvice(address, [...Object.keys(this.ids), ...all])}`,
      );
    return ids.map((to) => this.routed({ type: 'send', to, event }));
  }

  /** Makes the parties, internal events and faults of the added roles. `faults` are those of the composite, which keep their indexes. */
  buildParties(
    faults: readonly ModelFault[],
    mayCrash: boolean,
    keepsOrder: boolean,
    composite: CompositeFacts,
  ): PartiesOfRoles {
    const roles = { ...this.roles };
    for (const [role, own] of Object.entries(this.roles)) {
      if (role !== LOG_CLIENT && !this.genericPart?.network?.calls?.length) continue;
      const { atomic = true, unhandled } = own;
      roles[role] = { ...own, atomic };
      if (atomic === false || unhandled === 'wait')
        throw new SystemRefused(
          `${role}: a call is part of its caller's step, so it can neither wait nor be cut by a crash: leave out \`${atomic === false ? 'atomic' : 'unhandled'}\`${role === LOG_CLIENT ? '' : ' or `network.calls`'}`,
        );
    }
    const others = {
      ...this.builtIn,
      ...(LOG_CLIENT in this.roles && { [CALLER_OF_LOG_CLIENT]: [CALLER_OF_LOG_CLIENT] }),
    };
    const cast = buildPartiesOfRoles(roles, {
      crashes: mayCrash ? this.genericPart?.faults : {},
      others,
      faults,
      keepsOrder,
      composite,
    });
    const parties = cast.parties.map((party): ModelledParty => {
      const caller =
        party.role === LOG_CLIENT ? this.callers[this.ids[LOG_CLIENT]?.indexOf(party.id) ?? -1] : undefined;
      return {
        ...party,
        behaviour: this.routedBehaviour(party, caller),
        ...(caller !== undefined && { host: caller }),
      };
    });
    return { ...cast, parties };
  }

  /** Marks a message to or from a role under `network.calls` as a call, which arrives within the same step. */
  private routed(output: PartyOutput): PartyOutput {
    if (output.type !== 'send') return output;
    const called = (this.genericPart?.network?.calls ?? []).flatMap((role) => this.ids[role] ?? []);
    return called.includes(output.to) || called.includes(String(output.event.from))
      ? { ...output, isCall: true }
      : output;
  }

  /**
   * Wraps a party's behaviour so that its messages are routed. `caller` is set only for a log client. A client restarts when its caller stops
   * waiting, and answers "unknown" to an access that it ignores.
   */
  private routedBehaviour({ id, behaviour: inner }: ModelledParty, caller: string | undefined): Behaviour {
    const outputOf = (output: PartyOutput): PartyOutput => {
      if (output.type !== 'send' || output.to !== CALLER_OF_LOG_CLIENT) return this.routed(output);
      if (caller === undefined || output.event.type !== 'ANSWER')
        throw new SystemRefused(
          `${id} sends ${output.event.type} to "${CALLER_OF_LOG_CLIENT}": only a ${LOG_CLIENT} has one, and sends it ANSWER`,
        );
      const value = String(output.event.value);
      if (!CLIENT_ANSWERS.some((each) => each === value))
        throw new SystemRefused(`${id} answers with the value "${value}": ${nearestNameAdvice(value, CLIENT_ANSWERS)}`);
      return sameStepCall(caller, { type: ANSWER, value });
    };
    const wired = (reaction: BehaviourReaction<unknown> | undefined) =>
      reaction && { ...reaction, outputs: reaction.outputs.map(outputOf) };
    const restart = (state: unknown): BehaviourReaction<unknown> =>
      wired(inner.restart?.(state)) ?? { state, outputs: [] };
    const react = (state: unknown, event: PartyEvent): BehaviourReaction<unknown> | undefined => {
      if (caller === undefined || event.from !== undefined) return wired(inner.react(state, event));
      if (event.type === ABANDONED) return restart(inner.crash?.(state).state ?? state);
      const isAccess = event.type === 'READ' || event.type === 'CAS';
      const answerUnknown = { state, outputs: [sameStepCall(caller, { type: ANSWER, value: 'unknown' })] };
      return wired(inner.react(state, event)) ?? (isAccess ? answerUnknown : undefined);
    };
    return {
      start: () => wired(inner.start()) as BehaviourReaction<unknown>,
      react,
      restart,
      crash: (state) => inner.crash?.(state) ?? { state, outputs: [] },
      defers: (state, event) => inner.defers?.(state, event) === true,
      key: (state) => inner.key(state),
      view: (state) => inner.view(state),
      renamed: (state, names) => inner.renamed?.(state, names) ?? state,
      ...(inner.computed !== undefined && { computed: inner.computed.bind(inner) }),
      ...(inner.coverage !== undefined && { coverage: inner.coverage.bind(inner) }),
    };
  }
}
