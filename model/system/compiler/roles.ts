/**
 * Builds the parties of a system's roles, which are XState machines, with their internal events and faults. Systems, drafts with roles and the tests
 * of a party all use `buildPartiesOfRoles`. It also refuses names that do not fit together, such as a message without a handler. Seeded runs depend
 * on the order of the parties and events.
 *
 * An author *marks* a handler under `unreachable` if nothing is meant to trigger it. A chart's `computed` has the source of the actions whose sends
 * are not known beforehand. `atomic: false` lets a party crash inside a step.
 */

import type { AnyStateNode } from 'xstate';
import type { CompositeFacts, DraftRole } from '../../../model/composite/generic-part.ts';
import { watchingClockAndRandom } from '../../../model/machine/ambient.ts';
import { handlerMatchesEvent } from '../../../model/machine/handlers.ts';
import {
  adviceToListAsUnreachable,
  isListedAsUnreachable,
  type UnreachableEventsByMachine,
  unknownNameInUnreachable,
} from '../../../model/machine/unreachable.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../../../model/nearest-name.ts';
import { Chart, pathOf, RESTART } from '../../../model/system/chart.ts';
import { dataText, eventText, frozenDataCopy } from '../../../model/system/data.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import {
  type InternalEvent,
  type ModelFault,
  type ModelledParty,
  type PartyCondition,
  type PartyEvent,
  partyIdsOfRole,
  type SymmetryUnit,
  SystemRefused,
  type UntriggeredHandler,
} from '../../../model/system/model.ts';
import type { MachineParty } from './action-outputs.ts';
import { ContextFields } from './context-fields.ts';
import type { CrashingRole } from './crash-warnings.ts';
import { idleHandlersOf, type RoleHandlers, triggersOf } from './idle-handlers.ts';
import { promiseOutcomesOf } from './invocations.ts';
import { MachineBehaviour } from './machine-behaviour.ts';
import { endsOf } from './proper-ends.ts';
import { RoleWarnings } from './role-warnings.ts';
import { notingReads, readsOthersText } from './when-reads.ts';

export interface PartiesOfRoles {
  readonly roleWarnings: readonly RoleWarnings[];
  readonly idleHandlers: () => readonly UntriggeredHandler[];
  readonly parties: readonly ModelledParty[];
  readonly happenings: readonly InternalEvent[];
  /** The faults that were passed in, followed by those of the roles. */
  readonly faults: readonly ModelFault[];
  readonly symmetric: readonly (readonly SymmetryUnit[])[];
}

export interface PartiesOfRolesOptions {
  readonly crashes?: SystemDefinition['faults'];
  /** The roles that are built elsewhere, with the ids of their parties. They may send anything. */
  readonly others?: Readonly<Record<string, readonly string[]>>;
  /** The faults that already have their indexes. */
  readonly faults?: readonly ModelFault[];
  /** A mutant lacks a piece on purpose, so its handlers and messages need not fit together. */
  readonly isMutant?: boolean;
  readonly keepsOrder?: boolean;
  readonly unreachable?: UnreachableEventsByMachine | undefined;
  /** Only the roles of a draft have a composite. */
  readonly composite?: CompositeFacts;
}

type Roles = Readonly<Record<string, DraftRole>>;

/** Throws `SystemRefused` for a mistake in the roles. */
export function buildPartiesOfRoles(roles: Roles, options: PartiesOfRolesOptions = {}): PartiesOfRoles {
  const { crashes = {}, others = {}, isMutant = false, keepsOrder = false, unreachable, composite } = options;
  const charts = new Map(Object.entries(roles).map(([role, { machine }]) => [role, new Chart(machine)]));
  const addresses = new AddressBook(roles, others, isMutant ? new Map() : charts);
  const faults = [...(options.faults ?? [])];
  const sightings: RoleWarnings[] = [];
  const handlers: RoleHandlers[] = [];
  const parties: ModelledParty[] = [];
  const happenings: InternalEvent[] = [];
  for (const kind of ['crash', 'stop'] as const)
    for (const role of Object.keys(crashes[kind] ?? {}))
      if (!charts.has(role))
        throw new SystemRefused(`faults.${kind} names "${role}": ${nearestNameAdvice(role, charts.keys())}`);
  const mark = isMutant
    ? undefined
    : unknownNameInUnreachable(unreachable, new Map([...charts].map(([role, chart]) => [role, triggersOf(chart)])));
  if (mark !== undefined) throw new SystemRefused(`${mark.reason}: ${mark.remedy}`);
  for (const [role, definition] of Object.entries(roles)) {
    const chart = charts.get(role) as Chart;
    const defect =
      chart.whyNotRunnable() ??
      (isMutant ? undefined : mismatchedName(role, definition, charts, addresses, unreachable));
    if (defect !== undefined) throw new SystemRefused(`${role}: ${defect}`);
    const seen = new RoleWarnings(
      role,
      chart.nodes,
      new ContextFields(role, chart, definition.optional ?? [], isMutant),
    );
    const fault = (name: string, times = Infinity): number =>
      faults.push({ name, ...(times < Infinity && { times }) }) - 1;
    const listed = [...(definition.spontaneous ?? []), ...(definition.faults ?? [])].map(
      (each) => readListedEvent(each).name,
    );
    /** A name leaves out the field `from`, unless that is all that tells two events apart. */
    const internalEvent = (given: object): ReturnType<typeof readListedEvent> => {
      const { name, what, when } = readListedEvent(given, keepsOrder);
      const note = (other: string): void =>
        void seen.remarks.set(readsOthersText(role, what.type, other), 'reads-others');
      const condition = when && { when: 'readsOthers' in given ? when : notingReads(when, role, note) };
      const isAmbiguous = 'from' in what && listed.indexOf(name) !== listed.lastIndexOf(name);
      return { ...condition, what, name: isAmbiguous ? `${name} from ${dataText(what.from)}` : name };
    };
    const endings = promiseOutcomesOf(role, definition, chart.nodes);
    if (endings.some(({ isGuessed }) => isGuessed))
      seen.remarks.set(
        `a guard of ${role} reads the error of a promise, and only errors with the values that the guards name were tried: list them in \`invokes: { NAME: { errors: […] } }\` of the role`,
        'values-sampled',
      );
    const own: readonly Omit<InternalEvent, 'party'>[] = [
      ...(definition.spontaneous ?? []).map(internalEvent),
      ...(definition.faults ?? [])
        .map(internalEvent)
        .map((each) => ({ ...each, fault: fault(`${each.name} at ${role}`) })),
      ...(['crash', 'stop'] as const).flatMap((what) => {
        const times = crashes[what]?.[role] ?? 0;
        return times === 0 ? [] : [{ name: what, what, fault: fault(`${what} of ${role}`, times) }];
      }),
      ...endings.map(({ name, actor, event, isError }) => ({
        name,
        what: frozenDataCopy(event, keepsOrder),
        ends: actor,
        ...(isError && { fault: fault(`${name} at ${role}`) }),
      })),
    ];
    sightings.push(seen);
    const faultTypes = (definition.faults ?? []).map((each) => readListedEvent(each).what.type);
    const ends = endsOf(role, chart, definition.ends, faultTypes);
    const atomic = own.some(({ what }) => what === 'crash' || (what === 'stop' && definition.atomic === false))
      ? definition.atomic
      : true;
    for (const [index, id] of partyIdsOfRole(role, definition).entries()) {
      const input = () => definition.input?.(index, id, composite as CompositeFacts);
      const behaviour = behaviourOf({ id, chart, seen, atomic, keepsOrder }, input, definition, addresses);
      parties.push({ id, role, behaviour, letsMessagesWait: definition.unhandled === 'wait', ends });
      if (own.some(({ what }) => typeof what === 'string'))
        seen.crashing ??= crashingRole(role, chart, definition, behaviour);
      happenings.push(...own.map((each) => ({ ...each, party: id })));
    }
    handlers.push({
      role,
      chart,
      parties: parties.filter((party) => party.role === role),
      unsent: unsentHandlers(role, definition, charts, addresses).handlers,
      crashes: own.some(({ what }) => what === 'crash'),
    });
  }
  const symmetric = Object.entries(roles)
    .filter(([, { symmetric, count = 1 }]) => symmetric === true && count > 1 && !keepsOrder)
    .map(([role, definition]) => partyIdsOfRole(role, definition).map((id) => ({ parties: [id] })));
  const idleHandlers = () => (isMutant ? [] : handlers).flatMap((each) => idleHandlersOf(each, unreachable));
  return { roleWarnings: sightings, idleHandlers, parties, happenings, faults, symmetric };
}

function crashingRole(
  role: string,
  chart: Chart,
  { durable = [] }: DraftRole,
  behaviour: MachineBehaviour,
): CrashingRole {
  const first = behaviour.view(behaviour.start().state);
  const afterStart = { ...(first.started?.() ?? first).context };
  return { role, chart, durable, beforeStart: { ...behaviour.firstContext }, afterStart };
}

function behaviourOf(
  party: Pick<MachineParty, 'id' | 'chart' | 'seen' | 'atomic' | 'keepsOrder'>,
  input: () => unknown,
  role: DraftRole,
  addresses: AddressBook,
): MachineBehaviour {
  const { id, seen } = party;
  const { durable = [], unhandled } = role;
  const addressees = (address: string, message: string): readonly string[] =>
    addresses.addressees(address, message, id);
  const given = watchingClockAndRandom(input);
  /** A time in the input is a constant, which matters only if a step compares it with the clock. So only chance is refused here. */
  const chance = given.read.find((source) => source !== 'the clock');
  if (chance !== undefined)
    throw new SystemRefused(`${id}: its input depends on ${chance}: list the values as spontaneous events`);
  const behaviour = new MachineBehaviour({
    ...party,
    waits: unhandled === 'wait',
    input: given.value,
    durable,
    addressees,
  });
  const fields = [...Object.keys(behaviour.view(behaviour.start().state).context), '$state'];
  const unknown =
    durable === true ? undefined : durable.find((field) => !fields.includes(field) && !seen.fields.mayLack(field));
  if (unknown === undefined) return behaviour;
  throw new SystemRefused(
    `${id}: durable names "${unknown}", which its first context lacks: ${nearestNameAdvice(unknown, fields)}`,
  );
}

/** Reads an entry of `spontaneous` or `faults`, which is a plain event or `{ event, when }`. */
function readListedEvent(
  given: object,
  keepsOrder = false,
): Pick<InternalEvent, 'name' | 'when'> & { readonly what: PartyEvent } {
  const { event, when } = ('type' in given ? { event: given } : given) as { event: PartyEvent; when?: PartyCondition };
  return { name: eventText(event), what: frozenDataCopy(event, keepsOrder), ...(when && { when }) };
}

/** Resolves an address, which is a role or a party's id. */
class AddressBook {
  readonly hasUnknownSenders: boolean;
  private readonly ids: ReadonlyMap<string, readonly string[]>;
  private readonly charts: ReadonlyMap<string, Chart>;

  constructor(roles: Roles, others: NonNullable<PartiesOfRolesOptions['others']>, charts: ReadonlyMap<string, Chart>) {
    const own = Object.entries(roles).map(([role, definition]) => [role, partyIdsOfRole(role, definition)] as const);
    this.ids = new Map([...Object.entries(others), ...own]);
    this.charts = charts;
    this.hasUnknownSenders = Object.keys(others).length > 0;
  }

  roleOf(address: string): string | undefined {
    return this.ids.has(address) ? address : [...this.ids].find(([, ids]) => ids.includes(address))?.[0];
  }

  /** Returns why this message can never have an effect at this address, or undefined if it can. */
  misfit(address: string, message: string): string | undefined {
    const role = this.roleOf(address);
    if (role === undefined)
      return `${message} is sent to "${address}": ${nearestNameAdvice(String(address), [...this.ids].flat(2))}`;
    const chart = this.charts.get(role);
    if (chart === undefined || chart.hasHandlerFor(message)) return undefined;
    return `"${message}" is sent to ${role}, where no state has a handler for it: ${nearestNameAdvice(message, chart.handlers.keys())}`;
  }

  addressees(address: string, message: string, sender: string): readonly string[] {
    const misfit = this.misfit(address, message);
    if (misfit !== undefined) throw new TypeError(misfit);
    return this.ids.get(address)?.filter((id) => id !== sender || id === address) ?? [address];
  }
}

/** Returns the types of the events that happen to a role without a message. */
const ownEventsOf = ({ spontaneous = [], faults = [] }: DraftRole, chart: Chart): readonly string[] => [
  ...[...spontaneous, ...faults].map((each) => readListedEvent(each).what.type),
  ...chart.raises,
];

/** Returns the events that the charts show coming to a role, and the role's handlers that none of them triggers. */
function unsentHandlers(
  role: string,
  definition: DraftRole,
  charts: ReadonlyMap<string, Chart>,
  addresses: AddressBook,
): { readonly coming: readonly string[]; readonly handlers: readonly string[] } {
  const chart = charts.get(role) as Chart;
  const all = [...charts.values()];
  const sent = all.flatMap(({ sends }) => sends).filter(({ to }) => to === undefined || addresses.roleOf(to) === role);
  const coming = [...ownEventsOf(definition, chart), ...sent.map(({ message }) => message), RESTART];
  const computed = all.flatMap((each) => each.computedActionSources);
  const isSent = (handler: string): boolean =>
    coming.some((type) => handlerMatchesEvent(handler, type)) || computed.some((text) => text.includes(handler));
  return { coming, handlers: [...chart.handlers.keys()].filter((handler) => !isSent(handler)) };
}

/** Describes a message or event without a handler, or a handler that nothing can trigger, if there is one. */
function mismatchedName(
  role: string,
  definition: DraftRole,
  charts: ReadonlyMap<string, Chart>,
  addresses: AddressBook,
  unreachable: UnreachableEventsByMachine | undefined,
): string | undefined {
  const chart = charts.get(role) as Chart;
  const all = [...charts.values()];
  for (const { to, message } of chart.sends) {
    const misfit = to === undefined ? undefined : addresses.misfit(to, message);
    if (misfit !== undefined) return misfit;
    if (to === undefined && !addresses.hasUnknownSenders && !all.some((each) => each.hasHandlerFor(message))) {
      const handled = all.flatMap(({ handlers }) => [...handlers.keys()]);
      return `it sends "${message}", for which no role has a handler: ${nearestNameAdvice(message, handled)}`;
    }
  }
  const unheard = ownEventsOf(definition, chart).find((type) => !chart.hasHandlerFor(type));
  if (unheard !== undefined)
    return `no state has a handler for "${unheard}": ${nearestNameAdvice(unheard, chart.handlers.keys())}`;
  const { coming, handlers } = unsentHandlers(role, definition, charts, addresses);
  /** What other roles or computed actions send is not known here. In that case only a likely misspelling is refused. */
  const hasUnknownSenders =
    addresses.hasUnknownSenders || all.some(({ computedActionSources: computed }) => computed.length > 0);
  const isMisspelt = (handler: string): boolean => {
    const others = [...coming, ...chart.handlers.keys()].filter((each) => each !== handler);
    return intendedNameIfTypo(handler, others) !== undefined;
  };
  const deadHandler = handlers.find(
    (handler) => !isListedAsUnreachable(unreachable, role, handler) && (!hasUnknownSenders || isMisspelt(handler)),
  );
  if (deadHandler === undefined) return undefined;
  const place = pathOf(chart.handlers.get(deadHandler) as AnyStateNode);
  const mark = addresses.hasUnknownSenders ? '' : `; ${adviceToListAsUnreachable(role, deadHandler)}`;
  return `nothing sends "${deadHandler}", for which ${place} has a handler, and it is not in spontaneous or faults: ${nearestNameAdvice(deadHandler, coming)}${mark}`;
}
