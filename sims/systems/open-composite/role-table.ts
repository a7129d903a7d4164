/**
 * Gives the prover the added roles of a draft as one table, which grows as the prover meets new states. Only roles that are *called* fit: their
 * messages arrive within the sender's step. A parameter `roles` is the interned number of all their states, and `client` that of the log client's
 * state; 0 is the initial one. The roles react as on the generic engine, except that they cannot tell who calls them. Whatever else would make a
 * proof unsound is refused.
 *
 * A crash is modelled by two things: a call to a party that may crash can be missed, and such a party can restart at any moment.
 *
 * A role is *silent* if it sends nothing, so the table leaves it out. `PLACEHOLDER_SENDERS` has the ids that stand for any child and any head as a sender.
 */
import {
  type CalledRoles,
  CLIENT_ANSWERS,
  type ClientStep,
  ProofRefused,
  type RoleEvent,
  type RoleStep,
} from '../../../model/composite/called-roles.ts';
import { CALLER_OF_LOG_CLIENT, type GenericPart, LOG_CLIENT } from '../../../model/composite/generic-part.ts';
import {
  isRoleThatNeverSends,
  refuseReadOfSender,
  roleOfPartyAddress,
} from '../../../model/composite/tables-for-proof.ts';
import { hasPlaceholderSender, PLACEHOLDER_SENDERS, readsSender } from '../../../model/composite/unnamed-senders.ts';
import type { CompositeMessage, LogAccess } from '../../../model/outputs.ts';
import { Chart } from '../../../model/system/chart.ts';
import type { MachineState } from '../../../model/system/compiler/machine-state.ts';
import { buildPartiesOfRoles } from '../../../model/system/compiler/roles.ts';
import { dataText } from '../../../model/system/data.ts';
import {
  type BehaviourReaction,
  type InternalEvent,
  type ModelledParty,
  type PartyEvent,
  partyIdsOfRole,
} from '../../../model/system/model.ts';
import { Interner } from '../../model-checker/state/interner.ts';

/** The id of the client whose access is under way. No draft knows this id, so only a reply reaches that client. */
const CLIENT = 'any log client';

/** Beyond these limits, a role is taken to count without end, and two roles to call each other without end. */
const MOST_STATES = 2_000;
const MOST_CALLS = 200;

interface RoleCall {
  readonly to: string;
  readonly event: PartyEvent;
}

/** A step in the middle of its calls. Each call is carried out completely before the next one. */
interface StepInProgress {
  /** The state of each party, in the order of `parties`. */
  readonly states: readonly MachineState[];
  readonly client: MachineState | undefined;
  readonly waiting: readonly RoleCall[];
  readonly callsSoFar: number;
  readonly answer: ClientStep['answer'];
  readonly missesCall: boolean;
}

const NO_NUMBER_OF_CHILDREN = {
  get children(): number {
    throw new ProofRefused('a role that knows the number of children, since a proof is for any number');
  },
};

/** Refuses the roles whose definitions already show that a proof would be unsound. */
function refuseUnfitRoles({ roles, network }: GenericPart, sending: readonly string[]): void {
  for (const role of sending) {
    const { machine, input, faults = [], spontaneous = [] } = roles[role] as GenericPart['roles'][string];
    const { sends, nodes } = new Chart(machine);
    const isClient = role === LOG_CLIENT;
    if (!isClient && network?.calls?.includes(role) !== true)
      throw new ProofRefused(`the role ${role}, which sends messages and is not under network.calls`);
    const address = sends.find(({ to }) => to !== undefined && ['head', 'child'].includes(roleOfPartyAddress(to)))?.to;
    if (address !== undefined) throw new ProofRefused(`a message from the role ${role} to "${address}"`);
    const waitsForOutside = spontaneous.some((each) => 'when' in each) || nodes.some(({ invoke }) => invoke.length > 0);
    if (isClient && (input !== undefined || faults.length > 0 || waitsForOutside))
      throw new ProofRefused(`a ${LOG_CLIENT} with an input, with faults, with \`when\` or with \`invoke\``);
  }
}

export class RoleTable implements CalledRoles {
  readonly hasLogClient: boolean;
  /** True if some role may stay down for ever. */
  readonly mayStop: boolean;
  private readonly genericPart: GenericPart;
  /** The parties of the roles that send, without the log client. */
  private readonly parties: readonly ModelledParty[];
  private readonly client: ModelledParty | undefined;
  private readonly happenings: readonly InternalEvent[];
  private readonly states = new Interner<readonly MachineState[]>((states) =>
    JSON.stringify(states.map(({ key }) => key)),
  );
  private readonly clientStates = new Interner<MachineState>(({ key }) => key);
  private readonly reactions = new Map<string, BehaviourReaction<unknown> | undefined>();
  private readonly results = new Map<string, readonly ClientStep[]>();

  /** Throws `MachineRefused` if the prover cannot cover the roles. */
  constructor(genericPart: GenericPart) {
    const names = Object.keys(genericPart.roles);
    const sending = names.filter((role) => !isRoleThatNeverSends(genericPart, role));
    refuseUnfitRoles(genericPart, sending);
    const entries = Object.entries(genericPart.roles);
    const roles = entries
      .filter(([role]) => sending.includes(role))
      .map(([role, definition]) => [role === LOG_CLIENT ? CLIENT : role, { ...definition, atomic: true }]);
    const silent = entries
      .filter(([role]) => !sending.includes(role))
      .map(([role, each]) => [role, partyIdsOfRole(role, each)]);
    const outside = ['head', 'child', CALLER_OF_LOG_CLIENT, LOG_CLIENT, ...Object.values(PLACEHOLDER_SENDERS)].map(
      (id) => [id, [id]],
    );
    const ofSending = (times: object = {}) =>
      Object.fromEntries(Object.entries(times).filter(([role]) => sending.includes(role)));
    const { parties, happenings } = buildPartiesOfRoles(Object.fromEntries(roles), {
      crashes: { crash: ofSending(genericPart.faults?.crash), stop: ofSending(genericPart.faults?.stop) },
      others: Object.fromEntries([...outside, ...silent]),
      keepsOrder: true,
      composite: NO_NUMBER_OF_CHILDREN,
    });
    this.genericPart = genericPart;
    this.parties = parties.filter(({ id }) => id !== CLIENT);
    this.client = parties.find(({ id }) => id === CLIENT);
    this.happenings = happenings;
    this.hasLogClient = this.client !== undefined;
    this.mayStop = happenings.some(({ what }) => what === 'stop');
    this.states.idOf(this.parties.map(startOf));
    if (this.client === undefined) return;
    this.clientStates.idOf(startOf(this.client));
    if (this.continueAccess(0, 0).length > 0) throw new ProofRefused(`a ${LOG_CLIENT} that acts between two accesses`);
  }

  send(roles: number, to: string, message: CompositeMessage): readonly RoleStep[] {
    return this.cached(`${roles} ${to} ${dataText(message, true)}`, () => {
      const definition = this.genericPart.roles[to];
      const calls = (definition === undefined ? [to] : partyIdsOfRole(to, definition)).map((id) => ({
        to: id,
        event: message,
      }));
      return this.runCalls({ ...this.stepBegunIn(roles), waiting: calls });
    });
  }

  /** Gives a new access to the log client. A client that ignores it has answered "unknown". */
  beginAccess(roles: number, access: LogAccess): readonly ClientStep[] {
    const event = access.operation === 'read' ? { type: 'READ' } : { type: 'CAS', value: access.value };
    return this.cached(`${roles} ${dataText(event)}`, () => {
      const chain = this.stepBegunIn(roles, 0);
      return this.runCalls(
        this.reacting(chain, this.client as ModelledParty, event) ?? { ...chain, answer: 'unknown' },
      );
    });
  }

  continueAccess(roles: number, client: number): readonly ClientStep[] {
    return this.cached(`${roles} ${client}`, () =>
      this.happenings
        .filter(({ party }) => party === CLIENT)
        .flatMap(
          ({ what }) =>
            this.reacting(this.stepBegunIn(roles, client), this.client as ModelledParty, what as PartyEvent) ?? [],
        )
        .flatMap((chain) => this.runCalls(chain)),
    );
  }

  /** Returns the internal events of the roles. An event may happen whether or not its `when` holds, which only adds steps. */
  eventsIn(roles: number): readonly RoleEvent[] {
    return this.happenings.flatMap(({ name, party: id, what, fault }, index) => {
      const party = this.parties.find((each) => each.id === id);
      if (party === undefined || what === 'stop') return [];
      const results = this.cached(`${roles} event ${index}`, () => {
        const before = this.stepBegunIn(roles);
        const after =
          what === 'crash'
            ? this.withReaction(before, party, restarted(party, this.stateOf(before, party)))
            : this.reacting(before, party, what);
        return after === undefined ? [] : this.runCalls(after);
      });
      return [{ name: `${name} at ${id}`, isFault: fault !== undefined, results }];
    });
  }

  describe(roles: number): readonly string[] {
    return this.states.get(roles).map((state, index) => {
      const { id, behaviour } = this.parties[index] as ModelledParty;
      return [id, behaviour.view(state).name, dataText(state.fields)].filter(Boolean).join(' ');
    });
  }

  private cached(key: string, compute: () => readonly ClientStep[]): readonly ClientStep[] {
    return this.results.getOrInsertComputed(key, () => [
      ...new Map(compute().map((step) => [JSON.stringify(step), step])).values(),
    ]);
  }

  /** Begins a step in these states. Without `client`, no access is under way. */
  private stepBegunIn(roles: number, client?: number): StepInProgress {
    return {
      states: this.states.get(roles),
      client: client === undefined ? undefined : this.clientStates.get(client),
      waiting: [],
      callsSoFar: 0,
      answer: undefined,
      missesCall: false,
    };
  }

  private stateOf({ states, client }: StepInProgress, party: ModelledParty): MachineState {
    return (party === this.client ? client : states[this.parties.indexOf(party)]) as MachineState;
  }

  /** Returns undefined if the party ignores the event. */
  private reacting(chain: StepInProgress, party: ModelledParty, event: PartyEvent): StepInProgress | undefined {
    const state = this.stateOf(chain, party);
    const reaction = this.reactions.getOrInsertComputed(`${party.id} ${state.key} ${dataText(event, true)}`, () => {
      const computed = party.behaviour.react(state, event);
      const isUnnamed = hasPlaceholderSender(event) || event.from === CLIENT;
      if (isUnnamed && readsSender(state.snapshot, event)) refuseReadOfSender(nameOf(party), event);
      return computed;
    });
    return reaction && this.withReaction(chain, party, reaction);
  }

  private withReaction(
    chain: StepInProgress,
    party: ModelledParty,
    reaction: BehaviourReaction<unknown>,
  ): StepInProgress {
    const state = reaction.state as MachineState;
    const calls = reaction.outputs.flatMap((output): readonly RoleCall[] => {
      if (output.type === 'arm') throw new ProofRefused(`a timer of the role ${nameOf(party)}`);
      return output.type === 'send' && !isRoleThatNeverSends(this.genericPart, roleOfPartyAddress(output.to))
        ? [output]
        : [];
    });
    const changed =
      party === this.client ? { client: state } : { states: chain.states.with(this.parties.indexOf(party), state) };
    return { ...chain, ...changed, waiting: [...calls, ...chain.waiting] };
  }

  /** Carries out the waiting calls, and returns each way in which they can end. */
  private runCalls(before: StepInProgress): readonly ClientStep[] {
    const [call, ...waiting] = before.waiting;
    if (call === undefined) return [this.stepOf(before)];
    const { to, event } = call;
    const chain = { ...before, waiting, callsSoFar: before.callsSoFar + 1 };
    if (chain.callsSoFar > MOST_CALLS) throw new ProofRefused(`a step with more than ${MOST_CALLS} calls of roles`);
    // The caller reacts to the answer at once, so its own calls would come between those of the client.
    if (chain.answer !== undefined)
      throw new ProofRefused(`a ${LOG_CLIENT} that answers before its last call has ended`);
    const answer = CLIENT_ANSWERS.find((value) => value === event.value);
    if (to === CALLER_OF_LOG_CLIENT && event.from === CLIENT && event.type === 'ANSWER' && answer !== undefined)
      return this.runCalls({ ...chain, answer });
    const party = to === CLIENT && chain.client !== undefined ? this.client : this.parties.find(({ id }) => id === to);
    if (party === undefined) throw new ProofRefused(`the message ${event.type} from ${event.from} to ${to}`);
    const mayBeDown = this.happenings.some((each) => each.party === to && typeof each.what === 'string');
    return [
      ...this.runCalls(this.reacting(chain, party, event) ?? chain),
      ...(mayBeDown ? this.runCalls({ ...chain, missesCall: true }) : []),
    ];
  }

  private stepOf({ states, client, answer, missesCall }: StepInProgress): ClientStep {
    if (client !== undefined) this.refuseMemory(client, answer !== undefined);
    const step = {
      roles: this.states.idOf(states),
      client: client ? this.clientStates.idOf(client) : 0,
      answer,
      missesCall,
    };
    if (Math.max(step.roles, step.client) >= MOST_STATES)
      throw new ProofRefused(`roles with more than ${MOST_STATES} states`);
    return step;
  }

  /**
   * Refuses a client that does not return to its initial state when an access ends, by an answer or by the caller giving up. The table keeps no state
   * between accesses.
   */
  private refuseMemory(state: MachineState, hasAnswered: boolean): void {
    const left = hasAnswered ? { state, outputs: [] } : restarted(this.client as ModelledParty, state);
    if ((left.state as MachineState).key !== this.clientStates.get(0).key || left.outputs.length > 0)
      throw new ProofRefused(`a ${LOG_CLIENT} that remembers something from one access to the next`);
  }
}

const nameOf = ({ role }: ModelledParty): string => (role === CLIENT ? LOG_CLIENT : role);

function startOf(party: ModelledParty): MachineState {
  const { state, outputs } = party.behaviour.start();
  if (outputs.length > 0) throw new ProofRefused(`the role ${nameOf(party)}, which begins with a message or a timer`);
  return state as MachineState;
}

function restarted({ behaviour }: ModelledParty, state: MachineState): BehaviourReaction<unknown> {
  const left = behaviour.crash?.(state).state ?? state;
  return behaviour.restart?.(left) ?? { state: left, outputs: [] };
}
