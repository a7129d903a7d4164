/**
 * Finds misspelt and unconnected names in a draft file that runs on the generic engine: a message that no state of its
 * receiver handles, a handler for an event that nobody sends, a timer that is stopped but never started.
 *
 * The messages of such a file may carry any data, so its charts cannot be made into tables, as `edited-tables.ts` does
 * for other files. The names are therefore read from the charts as they are written. What an action computes is checked
 * only when it runs.
 */

import { NameRefused } from '../machine/chart-names.ts';
import { eventsHandledBy, handlerMatchesEvent, hasHandlerForEvent } from '../machine/handlers.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { isListedAsUnreachable } from '../machine/unreachable.ts';
import { type ModelNote, notesAboutMachine, withoutDuplicateNotes } from '../model-note.ts';
import { TIMERS } from '../names.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../nearest-name.ts';
import { BACK_TO_SENDER, type Output } from '../outputs.ts';
import { Chart } from '../system/chart.ts';
import { type ChartCheckContext, namingMachineInErrors } from './edited-tables.ts';
import {
  CALLER_OF_LOG_CLIENT,
  type GenericPart,
  LOG_CLIENT,
  outputsIn,
  sourcesOfComputedOutputs,
} from './generic-part.ts';
import {
  type ChartName,
  EDITABLE_CHART_NAMES,
  kindOfChart,
  MACHINE_BUILDERS,
  MACHINE_KINDS,
  type MachineKind,
} from './machines.ts';
import { CUSTOM_LOG_ADVICE, checkOutput, checkTags, tagsOf } from './output-checks.ts';
import { legEventOfMessage } from './received-events.ts';

/**
 * An event that a message, an order or a timer causes. `to` is the receiving role or party. It is undefined for a
 * reply, or if the receiver is computed at run time.
 */
interface SentEvent {
  readonly type: string;
  readonly to: string | undefined;
}

/** The built-in roles that a message can name. */
const ADDRESSED: readonly string[] = ['head', 'child'];

/**
 * The event that an output of a built-in role causes, and who gets it. A child sends to its leg unless it says
 * otherwise.
 */
function sentBy(kind: MachineKind, output: Output): readonly SentEvent[] {
  if (output.type === 'tell') return [{ type: output.order, to: 'leg' }];
  if (output.type === 'arm') return [{ type: `TIMER.${output.timer}`, to: kind }];
  if (output.type !== 'send') return [];
  const { message, to } = output;
  if (to !== undefined) return [{ type: message.type, to: to === BACK_TO_SENDER ? undefined : to }];
  return [
    kind === 'child' ? { type: legEventOfMessage(message).type, to: 'leg' } : { type: message.type, to: 'child' },
  ];
}

/** The role in an address: `child` for `child 2`. */
const roleOf = (address: string): string => address.replace(/ \d+$/, '');

/** The check of one draft file. It throws `NameRefused` at the first mistake, and collects warnings in `notes`. */
class NameCheck {
  readonly notes: ModelNote[] = [];
  private readonly open: GenericPart;
  /** The draft's rules and folds, and the handlers that the file marks as unreachable on purpose. */
  private readonly draftContext: ChartCheckContext;
  /** The built-in charts that the file has edited. */
  private readonly editedCharts: readonly (readonly [ChartName, RoleMachine])[];
  /** The roles that the file adds. */
  private readonly roles: ReadonlyMap<string, Chart>;
  /** What each of those charts and roles sends. */
  private readonly sent: ReadonlyMap<string, readonly SentEvent[]>;
  /** The source text of every function that computes an output at run time. */
  private readonly computed: readonly string[];

  constructor(open: GenericPart, draftContext: ChartCheckContext) {
    this.open = open;
    this.draftContext = draftContext;
    this.editedCharts = EDITABLE_CHART_NAMES.flatMap((name) =>
      open.charts[name] === undefined ? [] : [[name, open.charts[name]] as const],
    );
    this.roles = new Map(Object.entries(open.roles).map(([role, { machine }]) => [role, new Chart(machine)]));
    this.sent = new Map<string, readonly SentEvent[]>([
      ...this.editedCharts.map(
        ([name, { machine }]) => [name, outputsIn(machine).flatMap((each) => sentBy(kindOfChart(name), each))] as const,
      ),
      ...[...this.roles].map(
        ([role, { sends }]) => [role, sends.map(({ message: type, to }) => ({ type, to }))] as const,
      ),
    ]);
    this.computed = [
      ...this.editedCharts.flatMap(([name, role]) => sourcesOfComputedOutputs(role, this.builtIn(name))),
      ...[...this.roles.values()].flatMap(({ computedActionSources: computed }) => computed),
    ];
  }

  /** The names of the timers that the edited charts start, without the built-in ones. */
  get timers(): readonly string[] {
    const started = this.editedCharts
      .flatMap(([, { machine }]) => outputsIn(machine))
      .flatMap((each) => (each.type === 'arm' ? [each.timer] : []));
    return [...new Set(started)].filter((timer) => !TIMERS.includes(timer));
  }

  /** Whether the name occurs in such a function, which may then send that message or start that timer. */
  mayBeComputed(name: string): boolean {
    return this.computed.some((text) => text.includes(name));
  }

  check(): void {
    this.checkRoles();
    for (const [sender, all] of this.sent) namingMachineInErrors(sender, () => all.map((sent) => this.checkSent(sent)));
    for (const [name, role] of this.editedCharts) namingMachineInErrors(name, () => this.checkChart(name, role));
    for (const [role, chart] of this.roles) namingMachineInErrors(role, () => this.checkRole(role, chart));
    for (const { event, tags } of this.draftContext.folds) {
      this.checkSent({ type: event.type, to: 'head' });
      const carried = tagsOf(this.open.charts.leg ?? this.builtIn('leg'));
      const tag = tags.find((each) => !carried.includes(each));
      if (tag !== undefined)
        throw new NameRefused(tag, `no leg carries the tag "${tag}"`, nearestNameAdvice(tag, carried));
    }
  }

  private builtIn(name: ChartName): RoleMachine {
    return MACHINE_BUILDERS[kindOfChart(name)](this.draftContext.rules);
  }

  /** Checks the names of the added roles, and the demands on a role that replaces the log. */
  private checkRoles(): void {
    const { roles, network, charts } = this.open;
    const taken = Object.keys(roles).find((role) =>
      [...EDITABLE_CHART_NAMES, CALLER_OF_LOG_CLIENT].includes(role as ChartName),
    );
    if (taken !== undefined)
      throw new NameRefused(
        taken,
        `the composite has a "${taken}" already`,
        `change it under machines; a role "${LOG_CLIENT}" replaces the log`,
      );
    const called = network?.calls?.find((role) => !(role in roles));
    if (called !== undefined)
      throw new NameRefused(
        called,
        `network.calls names "${called}", which is no role of this file`,
        nearestNameAdvice(called, Object.keys(roles)),
      );
    const client = roles[LOG_CLIENT];
    if (client === undefined) return;
    if (charts.log !== undefined || this.draftContext.rules.log !== 'linearizable')
      throw new NameRefused(
        LOG_CLIENT,
        `the ${LOG_CLIENT} replaces the log, so a change of the log has no effect`,
        'leave one of them out',
      );
    if (
      client.count !== undefined ||
      client.symmetric === true ||
      LOG_CLIENT in { ...this.open.faults?.crash, ...this.open.faults?.stop }
    )
      throw new NameRefused(
        LOG_CLIENT,
        `every party has one ${LOG_CLIENT}, which crashes with it`,
        'give it no count, symmetry or crashes',
      );
    for (const type of ['READ', 'CAS']) this.checkSent({ type, to: LOG_CLIENT });
  }

  /** The events that a role has handlers for. */
  private handlersOf(role: string): readonly string[] {
    const chart = this.roles.get(role);
    if (chart !== undefined) return [...chart.handlers.keys()];
    const edited = this.editedCharts.flatMap(([name, each]) => (kindOfChart(name) === role ? [each] : []));
    return [...edited, ...(role in this.open.charts ? [] : [this.builtIn(role as MachineKind)])].flatMap(
      ({ machine }) => eventsHandledBy(machine),
    );
  }

  /** Checks that the receiver exists, and that it can handle the event. */
  private checkSent({ type, to }: SentEvent): void {
    const role = to === undefined ? undefined : roleOf(to);
    // A log client addresses the party that it serves as `caller`, and may only answer that party's call.
    if (role === CALLER_OF_LOG_CLIENT && type === 'ANSWER') return;
    if (role === CALLER_OF_LOG_CLIENT)
      throw new NameRefused(
        type,
        `a ${CALLER_OF_LOG_CLIENT} does not take "${type}"`,
        nearestNameAdvice(type, ['ANSWER']),
      );
    if (role === 'log') throw new NameRefused(type, `it sends "${type}" to the log`, CUSTOM_LOG_ADVICE);
    const all = [...ADDRESSED, ...this.roles.keys()];
    const isBuiltIn = (MACHINE_KINDS as readonly (string | undefined)[]).includes(role);
    if (role !== undefined && !isBuiltIn && !all.includes(role))
      throw new NameRefused(role, `it sends "${type}" to "${to}", which is no role`, nearestNameAdvice(role, all));
    if (isBuiltIn && this.builtIn(role as MachineKind).alphabet.some((event) => event.type === type)) return;
    const known = (role === undefined ? all : [role]).flatMap((each) => this.handlersOf(each));
    if (known.some((handler) => handlerMatchesEvent(handler, type))) return;
    const reason = `"${type}" goes to ${role === undefined ? 'some role' : `the ${role}`}, but no state handles it`;
    throw new NameRefused(type.replace(/^(TIMER|VOTE|FOLD)\./, ''), reason, nearestNameAdvice(type, known));
  }

  /** Lists the types of the events that the edited charts and added roles may cause at this role. */
  private eventsSentTo(role: string): readonly string[] {
    const mayBeReplied = role !== 'leg' && role !== 'log' && role !== 'operator';
    return [...this.sent.values()]
      .flat()
      .flatMap(({ type, to }) => ((to === undefined ? mayBeReplied : roleOf(to) === role) ? [type] : []));
  }

  /** Refuses a handler for an event that is not among those `coming`, unless the file marks it as unreachable. */
  private refuseUnsentEvents(name: string, handlers: readonly string[], coming: readonly string[]): void {
    const unmarked = handlers.filter((handler) => !isListedAsUnreachable(this.draftContext.unreachable, name, handler));
    const event = unmarked.find(
      (handler) =>
        !coming.some((type) => handlerMatchesEvent(handler, type)) &&
        !this.mayBeComputed(handler.replace(/^TIMER\./, '')),
    );
    if (event !== undefined)
      throw new NameRefused(event, `it handles "${event}", which never comes to it`, nearestNameAdvice(event, coming));
  }

  private checkChart(name: ChartName, role: RoleMachine): void {
    const kind = kindOfChart(name);
    const { folds, readsTag } = this.draftContext;
    const outputs = outputsIn(role.machine);
    // Only a run shows which call the log answers. So an answer is checked against itself, which tests just its name.
    const eventFor = (output: Output): string => (output.type === 'answer' ? output.reply : '');
    const notes = outputs.flatMap((output) => checkOutput(kind, eventFor(output), output));
    const isRead = (tag: string) => readsTag(tag) || (kind === 'leg' && folds.some(({ tags }) => tags.includes(tag)));
    this.notes.push(...notesAboutMachine(name, [...notes, ...checkTags(kind, role, isRead)]));
    const coming = [
      ...this.builtIn(name).alphabet.map(({ type }) => type),
      ...(kind === 'head' ? folds.map(({ event }) => event.type) : []),
      ...new Chart(role.machine).raises,
      ...this.eventsSentTo(kind),
    ];
    this.refuseUnsentEvents(name, eventsHandledBy(role.machine), coming);
    for (const output of outputs) {
      if (output.type === 'disarm' && !coming.includes(`TIMER.${output.timer}`) && !this.mayBeComputed(output.timer))
        throw new NameRefused(
          output.timer,
          `it disarms the timer "${output.timer}", which it never starts`,
          nearestNameAdvice(`TIMER.${output.timer}`, coming),
        );
      if (
        output.type === 'arm' &&
        !hasHandlerForEvent(role.machine, `TIMER.${output.timer}`) &&
        intendedNameIfTypo(output.timer, TIMERS) !== undefined
      )
        throw new NameRefused(
          output.timer,
          `none of its states handles the timer "${output.timer}"`,
          nearestNameAdvice(output.timer, TIMERS),
        );
    }
  }

  private checkRole(role: string, chart: Chart): void {
    // Both list events that no party sends: `spontaneous` ones happen in the end, and `faults` never have to.
    const { spontaneous = [], faults = [] } = this.open.roles[role] ?? {};
    const internalEvents = [...spontaneous, ...faults].map(
      (each) => ('type' in each ? each.type : each.event.type) as string,
    );
    const accesses = role === LOG_CLIENT ? ['READ', 'CAS'] : [];
    this.refuseUnsentEvents(
      role,
      [...chart.handlers.keys()],
      ['RESTART', ...accesses, ...internalEvents, ...chart.raises, ...this.eventsSentTo(role)],
    );
  }
}

/**
 * Checks the names, and returns the warnings and the timers that the file adds. `timersWithLength` are those for which
 * the file states a length. Such a timer also counts as added if only a computed action can start it.
 */
export function checkedNames(
  open: GenericPart,
  draftContext: ChartCheckContext,
  timersWithLength: readonly string[],
): { readonly timers: readonly string[]; readonly notes: readonly ModelNote[] } {
  const names = new NameCheck(open, draftContext);
  names.check();
  const isBuiltIn = (timer: string): boolean => (TIMERS as readonly string[]).includes(timer);
  const computed = timersWithLength.filter((timer) => names.mayBeComputed(timer) && !isBuiltIn(timer));
  return { timers: [...new Set([...names.timers, ...computed])], notes: withoutDuplicateNotes(names.notes) };
}
