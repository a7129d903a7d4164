/**
 * The machines of a draft file, closed to tables. What one of them sends, tells or starts becomes an event of the machine
 * that receives it, so a draft needs no list of its new messages and timers.
 */

import { attested, causeOf } from '../machine/attested.ts';
import { NameRefused } from '../machine/chart-names.ts';
import { refuseHiddenState } from '../machine/chart-states.ts';
import type { ClosedMachine } from '../machine/closed-machine.ts';
import { handledBy, handles } from '../machine/dead-handlers.ts';
import { handlerRemarks } from '../machine/handler-remarks.ts';
import { type Outlines, outlineOf } from '../machine/outline.ts';
import { MOST_STATES } from '../machine/redraw.ts';
import { type EventObject, eventKey, type RoleMachine } from '../machine/setup.ts';
import { MachineRefused, MachineTable } from '../machine/table.ts';
import type { Unreachable } from '../machine/unreachable.ts';
import { TIMERS } from '../names.ts';
import { misspeltName, nearestText } from '../nearest-name.ts';
import { LOG_REPLIES, type Output } from '../outputs.ts';
import { prunedChart } from '../plain/pruned.ts';
import { type Fold, foldsOf } from './coordinator.ts';
import { lostInCrash, withEffectiveOutputs } from './crash.ts';
import { droppedFieldsOf } from './dropped-fields.ts';
import { heardByChild, legEvent, messageText, refusalOf } from './heard-events.ts';
import {
  BUILT,
  type ChartName,
  type ChildStarts,
  kindOfChart,
  MACHINES,
  type MachineKind,
  type OwnMachines,
} from './machines.ts';
import { OBSERVABLE } from './observable.ts';
import { answering, narrated } from './own-log.ts';
import { checkOutput, checkTags, tagsOf } from './own-outputs.ts';
import { withObservedPromises } from './promise-status.ts';
import { firstAttemptOf } from './retries.ts';
import type { Rules } from './rules.ts';

export const MOST_EVENTS = 256;
/** An exploration has one bit for each. */
const MOST_TIMERS = 30;

export type OwnCharts = { readonly [Name in ChartName]?: RoleMachine };

export interface ClosedCharts {
  readonly machines: OwnMachines;
  readonly outlines?: Outlines;
  readonly starts?: ChildStarts;
  /** The timers that only this draft has. */
  readonly timers: readonly string[];
  /** What is named but has no effect. */
  readonly notes: readonly string[];
  /** As in `Written`. */
  readonly unchecked?: readonly string[];
}

export interface Surroundings {
  readonly rules: Rules;
  readonly folds: readonly Fold[];
  readonly unreachable?: Unreachable | undefined;
  /** Whether a property of the draft's own reads a tag. */
  readonly readsTag: (tag: string) => boolean;
  /** Told where the work is, so that a chart that loops can be located. */
  readonly say: (line: string) => void;
}

/** Adds the machine's name to what is refused. */
export function within<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof NameRefused)) throw error;
    throw new NameRefused(error.unknown, `machine "${name}": ${error.message}`, error.remedy);
  }
}

/** Events that the engines cause, so that no message may have their names. */
const ENGINE_EVENTS = /^((TIMER|FOLD|ROGUE)\..*|CRASH|RESTART|STOP|REVOKED|IMPATIENT|UNDO|EFFECT\.changed)$/;

const sentText = (output: Output): string =>
  output.type === 'send' && output.message ? messageText(output.message) : '';

class Closing {
  private readonly charts = new Map<ChartName, RoleMachine>();
  /** They only grow, so the reactions that were computed keep their numbers. */
  private readonly alphabets: Readonly<Record<MachineKind, EventObject[]>>;
  private readonly surroundings: Surroundings;
  private readonly notes = new Set<string>();
  private readonly unchecked: string[] = [];
  private readonly timers = new Set<string>();
  private readonly orders = new Set<string>();

  constructor(own: OwnCharts, surroundings: Surroundings) {
    this.surroundings = surroundings;
    const given = (kind: MachineKind) => BUILT[kind](surroundings.rules);
    this.alphabets = Object.fromEntries(MACHINES.map((kind) => [kind, [...given(kind).alphabet]])) as never;
    const differ = own.firstChild !== undefined || own.lastChild !== undefined;
    const all = { ...(differ && { child: given('child') }), ...own };
    for (const [name, role] of Object.entries(all) as [ChartName, RoleMachine][])
      this.charts.set(name, { ...role, alphabet: this.alphabets[kindOfChart(name)] });
  }

  closed(): ClosedCharts {
    for (const fold of this.surroundings.folds) this.addFold(fold);
    const tables = new Map<ChartName, ClosedMachine>();
    const size = () => Object.values(this.alphabets).flat().length;
    for (let before = -1; before !== size(); ) {
      before = size();
      for (const [name, role] of this.charts) {
        const table = this.close(name, role);
        tables.set(name, table);
        within(name, () => this.listen(name, table));
      }
    }
    const givenChart = (name: ChartName) => BUILT[kindOfChart(name)](this.surroundings.rules).machine;
    this.surroundings.say('@repeating the steps of the machines');
    refuseHiddenState([...this.charts].map(([name, role]) => [role, givenChart(name)]));
    for (const [name, table] of tables) within(name, () => this.check(name, table));
    const played = new Map(
      [...tables].map(([name, table]) => [name, asPlayed(kindOfChart(name), this.attested(name, table))]),
    );
    const outlines = Object.fromEntries(
      [...this.charts].map(([name, role]) => [name, outlineOf(role, givenChart(name))]),
    );
    return { ...joined(played), outlines, timers: [...this.timers], notes: [...this.notes], unchecked: this.unchecked };
  }

  private attested(name: ChartName, written: ClosedMachine): ClosedMachine {
    const kind = kindOfChart(name);
    const given = BUILT[kind](this.surroundings.rules).alphabet;
    const causes = written.alphabet.map((event) =>
      causeOf(event, given, this.orders.has(event.type) && kind === 'leg'),
    );
    const { table, notes } = attested(written, OBSERVABLE[kind], causes);
    for (const note of notes) this.notes.add(`machine "${name}": ${note}`);
    return table;
  }

  private close(name: ChartName, role: RoleMachine): ClosedMachine {
    const { say } = this.surroundings;
    const table = new MachineTable(role, { states: MOST_STATES });
    for (let state = 0; state < table.keys.length; state++) {
      say(`@machine "${name}" in ${table.keys[state]}`);
      for (const [event, { type }] of table.events.entries()) {
        say(`+${type}`);
        table.row(state, event);
      }
    }
    return { ...table.closed(), alphabet: [...role.alphabet], definition: prunedChart(role) };
  }

  /** Checks each output, and adds the events that it causes. */
  private listen(name: ChartName, { rows, alphabet }: ClosedMachine): void {
    const kind = kindOfChart(name);
    const seen = new Set<string>();
    for (const [row, , outputs] of rows)
      for (const output of outputs) {
        const event = alphabet[row % alphabet.length]?.type ?? '';
        const key = JSON.stringify([output.type === 'answer' && event, output, sentText(output)]);
        if (seen.has(key)) continue;
        seen.add(key);
        for (const note of checkOutput(kind, event, output)) this.notes.add(`machine "${name}": ${note}`);
        if (output.type === 'arm') this.addTimer(name, output.timer);
        if (output.type === 'tell') this.orders.add(output.order);
        if (output.type === 'tell' && output.order !== 'CRASH') this.addMessage('leg', { type: output.order });
        if (output.type !== 'send') continue;
        if (output.to !== undefined)
          throw new NameRefused(
            'sendTo',
            'a function hides that it names the receiver of a message',
            'write outputs.sendTo in the action itself',
          );
        if (kind === 'child') this.addMessage('leg', legEvent(output.message));
        else if (output.message.type !== 'PREPARE') this.addToChild(heardByChild(output.message));
        else if (kind === 'operator')
          throw new NameRefused('PREPARE', 'only a leg sends PREPARE', 'leave it to the leg');
      }
  }

  /** A search may take a retry for the first message, and a child may refuse an act. */
  private addToChild(event: EventObject): void {
    for (const each of [event, firstAttemptOf(event)]) this.addMessage('child', each);
    if (event.type === 'ATTEMPT' || event.type === 'COMPENSATE') this.addMessage('child', refusalOf(event));
  }

  private has(kind: MachineKind, event: EventObject): boolean {
    const key = eventKey(event);
    return this.alphabets[kind].some((each) => eventKey(each) === key);
  }

  private add(kind: MachineKind, event: EventObject): void {
    if (this.alphabets[kind].push(event) > MOST_EVENTS)
      throw new MachineRefused(
        `${kind}: more than ${MOST_EVENTS} different events reach it, such as ${eventKey(event)}`,
      );
  }

  private ownOf(kind: MachineKind): readonly RoleMachine[] {
    return [...this.charts].flatMap(([name, role]) => (kindOfChart(name) === kind ? [role] : []));
  }

  private addMessage(to: MachineKind, event: EventObject): void {
    const { type } = event;
    if (ENGINE_EVENTS.test(type) || (LOG_REPLIES as readonly string[]).includes(type))
      throw new NameRefused(
        type,
        `it sends "${type}", which is an event of the engine`,
        'give the message another name',
      );
    if (this.has(to, event)) {
      this.refuseLookAlike(to, event);
      return;
    }
    const given = BUILT[to](this.surroundings.rules);
    const receivers = this.ownOf(to);
    const alike = given.alphabet.filter((each) => each.type === type);
    if (alike.length > 0) refuseMisspelt(event, alike, receivers.length === 0 ? to : undefined);
    else if (!receivers.some(({ machine }) => handles(machine, type))) {
      const known = (receivers.length > 0 ? receivers : [given]).flatMap(({ machine }) => handledBy(machine));
      const remedy = `${nearestText(type, known)}; if it is new, add a handler for it to the ${to}`;
      throw new NameRefused(
        type.replace(/^VOTE\./, ''),
        `it sends "${type}", which no state of the ${to} handles`,
        remedy,
      );
    }
    this.add(to, event);
  }

  /** Events are known by their keys, in which 1 and "1" look the same. A guard could tell the two apart, and a table could not. */
  private refuseLookAlike(to: MachineKind, event: EventObject): void {
    const key = eventKey(event);
    const known = this.alphabets[to].find((each) => eventKey(each) === key) as EventObject;
    if (messageText(known) === messageText(event)) return;
    throw new NameRefused(
      event.type,
      `it sends two different messages that both read ${key}`,
      'give each field values of one type: strings, numbers, booleans, or plain lists and objects of them',
    );
  }

  private addTimer(name: ChartName, timer: string): void {
    const kind = kindOfChart(name);
    const event = { type: `TIMER.${timer}` };
    if (BUILT[kind](this.surroundings.rules).alphabet.some(({ type }) => type === event.type)) return;
    const { machine } = this.charts.get(name) as RoleMachine;
    if (!handles(machine, event.type)) {
      const known = handledBy(machine).flatMap((each) => (each.startsWith('TIMER.') ? [each.slice(6)] : []));
      const remedy = `${nearestText(timer, known)}; if it is new, add a handler for "${event.type}"`;
      throw new NameRefused(timer, `it starts the timer "${timer}", which none of its states handles`, remedy);
    }
    if (!(TIMERS as readonly string[]).includes(timer)) this.timers.add(timer);
    if (TIMERS.length + this.timers.size > MOST_TIMERS)
      throw new MachineRefused(`a draft has at most ${MOST_TIMERS - TIMERS.length} timers of its own`);
    if (!this.has(kind, event)) this.add(kind, event);
  }

  private addFold({ event, tags }: Fold): void {
    const head = this.charts.get('head') ?? BUILT.head(this.surroundings.rules);
    const name = event.type.slice('FOLD.'.length);
    if (this.has('head', event) || name === 'refused')
      throw new NameRefused(name, `the head has a fold "${name}" already`, 'give yours another name');
    if (!handles(head.machine, event.type)) {
      const remedy = `${nearestText(event.type, handledBy(head.machine))}; add a handler for it to the head`;
      throw new NameRefused(name, `no state of the head handles "${event.type}"`, remedy);
    }
    const carried = tagsOf(this.charts.get('leg') ?? BUILT.leg(this.surroundings.rules));
    const tag = tags.find((each) => !carried.includes(each));
    if (tag !== undefined)
      throw new NameRefused(
        tag,
        `the fold "${name}" counts the tag "${tag}", which no leg carries`,
        nearestText(tag, carried),
      );
    this.add('head', event);
  }

  /** What can be judged only once every event is known. */
  private check(name: ChartName, table: ClosedMachine): void {
    const { rows } = table;
    const { rules, folds, unreachable, readsTag } = this.surroundings;
    const kind = kindOfChart(name);
    const role = this.charts.get(name) as RoleMachine;
    const given = BUILT[kind](rules);
    refuseUnstarted(
      rows.flatMap(([, , outputs]) => outputs),
      given,
    );
    for (const vote of unobservedVotes(rows.map(([, , outputs]) => outputs)))
      this.notes.add(
        `machine "${name}": the properties read only observations, and the vote "${vote}" comes without one; observe "prepared" or "rejected" with it, or { type: 'prepared', readOnly: true } if the child has nothing to post`,
      );
    const counted = tagsOf(role).find((tag) => kind === 'child' && folds.some(({ tags }) => tags.includes(tag)));
    if (counted !== undefined)
      throw new NameRefused(
        counted,
        `a fold counts the tag "${counted}", which is for legs`,
        "give the child's tag another name",
      );
    const holding = [...folds, ...foldsOf(rules)].map(({ event }) => event.type);
    const mayCome = ({ type }: EventObject): boolean =>
      type.startsWith('ROGUE.')
        ? rules.coordinator === 'rogue'
        : !type.startsWith('FOLD.') || rules.profile !== 'strict' || holding.includes(type);
    const isRead = (tag: string) => readsTag(tag) || (kind === 'leg' && folds.some(({ tags }) => tags.includes(tag)));
    const ofStates = [...checkTags(kind, role, isRead), ...lostInCrash(table)];
    const dropped = droppedFieldsOf(kind, role.alphabet);
    const { notes, unchecked } = handlerRemarks(role, given.machine, { name, unreachable, mayCome, dropped });
    this.unchecked.push(...unchecked);
    for (const note of [...ofStates, ...notes]) this.notes.add(`machine "${name}": ${note}`);
  }
}

/** A known message with a member or a value that is new. `unchanged`: its receiver, if that cannot know of anything new. */
function refuseMisspelt(event: EventObject, alike: readonly EventObject[], unchanged: MachineKind | undefined): void {
  const members = alike.flatMap((each) => Object.keys(each));
  for (const [member, value] of Object.entries(event)) {
    const values = alike.flatMap((each) =>
      Object.entries(each).flatMap(([name, held]) => (name === member ? [String(held)] : [])),
    );
    const [name, known] = values.length === 0 ? [member, members] : [String(value), values];
    const isSlip = !/^(EF-)?\d+$/.test(name) && misspeltName(name, known) !== undefined;
    if (known.includes(name) || (!isSlip && unchanged === undefined)) continue;
    throw new NameRefused(
      name,
      `it sends ${eventKey(event)}, whose "${name}" its receiver does not know`,
      nearestText(name, known),
    );
  }
  if (unchanged === undefined) return;
  const key = eventKey(event);
  throw new NameRefused(
    event.type,
    `it sends ${key}, which the ${unchanged} does not know`,
    nearestText(key, alike.map(eventKey)),
  );
}

const unobservedVotes = (reactions: readonly (readonly Output[])[]): readonly string[] =>
  reactions
    .filter((outputs) => !outputs.some(({ type }) => type === 'observe'))
    .flat()
    .flatMap((output) => (output.type === 'send' && output.message.type === 'VOTE' ? [output.message.vote] : []));

/** Only a timer that was started can be stopped, or resumed with its old deadline. */
function refuseUnstarted(outputs: readonly Output[], given: RoleMachine): void {
  const started = [
    ...given.alphabet.flatMap(({ type }) => (type.startsWith('TIMER.') ? [type.slice(6)] : [])),
    ...outputs.flatMap((output) => (output.type === 'arm' && output.mode === 'start' ? [output.timer] : [])),
  ];
  for (const output of outputs) {
    if ((output.type !== 'arm' && output.type !== 'disarm') || started.includes(output.timer)) continue;
    const reason = `it ${output.type === 'arm' ? 'resumes' : 'disarms'} the timer "${output.timer}", which it never starts`;
    throw new NameRefused(output.timer, reason, nearestText(output.timer, started));
  }
}

/** A table as every engine runs it. */
function asPlayed(kind: MachineKind, table: ClosedMachine): ClosedMachine {
  if (kind === 'log') return narrated(answering(table));
  const effective = withEffectiveOutputs(table);
  return kind === 'child' ? withObservedPromises(effective) : effective;
}

/** Children that differ share one table, in which each begins at another state. */
function joined(tables: ReadonlyMap<ChartName, ClosedMachine>): Pick<ClosedCharts, 'machines' | 'starts'> {
  const machines: { [Kind in MachineKind]?: ClosedMachine } = {};
  for (const kind of MACHINES) {
    const table = tables.get(kind);
    if (table !== undefined) machines[kind] = table;
  }
  const starts: { -readonly [Name in keyof ChildStarts]?: number } = {};
  for (const name of ['firstChild', 'lastChild'] as const) {
    const [all, own] = [machines.child, tables.get(name)];
    if (all === undefined || own === undefined) continue;
    const start = all.states.length;
    const states = own.states.map(({ key, tags }) => ({ key: `${key.slice(0, -1)},"${name}"]`, tags }));
    const rows = own.rows.map(
      ([row, next, outputs]) => [row + start * all.alphabet.length, next + start, outputs] as const,
    );
    machines.child = {
      ...all,
      others: { ...all.others, [name]: own.definition },
      states: [...all.states, ...states],
      rows: [...all.rows, ...rows],
    };
    starts[name] = start;
  }
  return Object.keys(starts).length === 0 ? { machines } : { machines, starts };
}

/** Throws `MachineRefused`. */
export const closeCharts = (own: OwnCharts, surroundings: Surroundings): ClosedCharts =>
  new Closing(own, surroundings).closed();
