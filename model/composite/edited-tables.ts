/**
 * Makes transition tables of the charts that a draft file has edited. The file lists none of its new messages, orders
 * and timers: whatever one machine puts out becomes an event of the machine that receives it. There are three phases:
 *
 * - Compute the tables, and add the events that their outputs cause to the receivers' alphabets. Repeat that until no
 *   event is new.
 * - Check what can be checked only with all events known, such as a handler that never fires.
 * - Finish the tables for the engines, for example by removing observations that a machine may not make.
 */

import { causeOf, withoutDisallowedObservations } from '../machine/allowed-observations.ts';
import { NameRefused } from '../machine/chart-names.ts';
import { refuseStateOutsideContext } from '../machine/chart-states.ts';
import { type CompleteTable, eventOfRow } from '../machine/complete-table.ts';
import { checkHandlers } from '../machine/handler-checks.ts';
import { eventsHandledBy, hasHandlerForEvent } from '../machine/handlers.ts';
import { type Outlines, outlineOf } from '../machine/outline.ts';
import { MAX_STATES_OF_EDITED_MACHINE } from '../machine/redraw.ts';
import { type EventObject, eventKey, type RoleMachine } from '../machine/setup.ts';
import { MachineRefused, MachineTable } from '../machine/table.ts';
import type { UnreachableEventsByMachine } from '../machine/unreachable.ts';
import { type ModelNote, notesAboutMachine, notesOfKind, withoutDuplicateNotes } from '../model-note.ts';
import { TIMERS } from '../names.ts';
import { intendedNameIfTypo, nearestNameAdvice } from '../nearest-name.ts';
import { type CompositeMessage, LOG_REPLIES, type Output } from '../outputs.ts';
import { chartWithoutUnreachableParts } from '../plain/pruned.ts';
import { builtInFoldsOf, type Fold } from './coordinator.ts';
import { warningsOfOutputsLostInCrash, withEffectiveOutputs } from './crash.ts';
import { droppedFieldsOf } from './dropped-fields.ts';
import { withMissingAnswers, withSilentStepsObserved } from './edited-log.ts';
import {
  type ChartName,
  type EditedTables,
  type InitialStatesOfChildren,
  kindOfChart,
  MACHINE_BUILDERS,
  MACHINE_KINDS,
  type MachineKind,
} from './machines.ts';
import { ALLOWED_OBSERVATIONS } from './observable.ts';
import { checkOutput, checkTags, tagsOf } from './output-checks.ts';
import { withObservedPromises } from './promise-status.ts';
import { childEventOf, legEventOfMessage, messageText, refusedFormOfEvent } from './received-events.ts';
import { withoutRetryFlag } from './retries.ts';
import type { Rules } from './rules.ts';
import { withOneChildTable } from './shared-child-table.ts';

export const MAX_EVENTS_PER_MACHINE = 256;
/** The model checker keeps the running timers of a party as the bits of one number. */
const MAX_TIMERS = 30;

/** The charts that a draft file has edited. */
export type EditedCharts = { readonly [Name in ChartName]?: RoleMachine };

export interface CompiledCharts {
  readonly machines: EditedTables;
  /** The transitions of each chart in words, for reports that show what a draft has changed. */
  readonly outlines?: Outlines;
  readonly starts?: InitialStatesOfChildren;
  /** The timers that only this draft has. */
  readonly timers: readonly string[];
  /** Warnings about what the file names, but what has no effect. */
  readonly notes: readonly ModelNote[];
  /** The mistakes that keep a handler from being checked. They make `verify` and `prove` inconclusive. */
  readonly unchecked?: readonly string[];
}

/** What the check of a chart needs to know of the rest of its draft. */
export interface ChartCheckContext {
  readonly rules: Rules;
  /** The folds that the file adds. */
  readonly folds: readonly Fold[];
  /** The events whose handlers the author means never to run, by machine. */
  readonly unreachable?: UnreachableEventsByMachine | undefined;
  /** Whether a property that the file adds reads this tag. */
  readonly readsTag: (tag: string) => boolean;
  /**
   * Reports progress to the parent process, which can then say where a chart has hung. A line that begins with `@` says
   * where the work is, and one with `+` which event is tried there.
   */
  readonly say: (line: string) => void;
  /** Only tables for a proof can have a message that names its receiver. This returns its event, if the children get it. */
  readonly eventAtChildren?: (sender: MachineKind, to: string, message: CompositeMessage) => EventObject | undefined;
  /** This is called with each chart once all its events are known. */
  readonly onAlphabetComplete?: (chart: RoleMachine) => void;
}

/** Does the work, and puts the name of the machine before the message of a `NameRefused` that it throws. */
export function namingMachineInErrors<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof NameRefused)) throw error;
    throw new NameRefused(error.unknown, `machine "${name}": ${error.message}`, error.remedy);
  }
}

/** Events that the engines cause, so that no message may have their names. */
const ENGINE_EVENTS = /^((TIMER|FOLD|ROGUE)\..*|CRASH|RESTART|STOP|REVOKED|IMPATIENT|UNDO|EFFECT\.changed)$/;

const TIMER_PREFIX = 'TIMER.';

/** The names of the timers among these types of events. */
const timersAmong = (types: readonly string[]): readonly string[] =>
  types.flatMap((type) => (type.startsWith(TIMER_PREFIX) ? [type.slice(TIMER_PREFIX.length)] : []));

const sentText = (output: Output): string =>
  output.type === 'send' && output.message ? messageText(output.message) : '';

class ChartCompiler {
  private readonly charts = new Map<ChartName, RoleMachine>();
  /** The events of each kind of machine. They only grow, so the transitions that were computed keep their numbers. */
  private readonly alphabets: Readonly<Record<MachineKind, EventObject[]>>;
  private readonly draftContext: ChartCheckContext;
  private readonly notes: ModelNote[] = [];
  private readonly unchecked: string[] = [];
  private readonly timers = new Set<string>();
  private readonly orders = new Set<string>();

  constructor(edited: EditedCharts, draftContext: ChartCheckContext) {
    this.draftContext = draftContext;
    const builtIn = (kind: MachineKind) => MACHINE_BUILDERS[kind](draftContext.rules);
    this.alphabets = Object.fromEntries(
      MACHINE_KINDS.map((kind) => [kind, [...(edited[kind] ?? builtIn(kind)).alphabet]]),
    ) as never;
    // If one child differs, the others need a table too, since all children will share one.
    const childrenDiffer = edited.firstChild !== undefined || edited.lastChild !== undefined;
    const all = { ...(childrenDiffer && { child: builtIn('child') }), ...edited };
    for (const [name, role] of Object.entries(all) as [ChartName, RoleMachine][])
      this.charts.set(name, { ...role, alphabet: this.alphabets[kindOfChart(name)] });
  }

  compile(): CompiledCharts {
    for (const fold of this.draftContext.folds) this.addFold(fold);
    const tables = this.tablesWithAllEvents();
    for (const chart of this.charts.values()) this.draftContext.onAlphabetComplete?.(chart);

    const builtInChart = (name: ChartName) => MACHINE_BUILDERS[kindOfChart(name)](this.draftContext.rules).machine;
    this.draftContext.say('@repeating the steps of the machines');
    refuseStateOutsideContext([...this.charts].map(([name, role]) => [role, builtInChart(name)]));
    for (const [name, table] of tables) namingMachineInErrors(name, () => this.check(name, table));

    const finished = new Map(
      [...tables].map(([name, table]) => [name, forEngines(kindOfChart(name), this.withoutFalseReports(name, table))]),
    );
    const outlines = Object.fromEntries(
      [...this.charts].map(([name, role]) => [name, outlineOf(role, builtInChart(name))]),
    );
    return {
      ...withOneChildTable(finished),
      outlines,
      timers: [...this.timers],
      notes: withoutDuplicateNotes(this.notes),
      unchecked: this.unchecked,
    };
  }

  /** A new event may lead to new outputs, so the tables are computed again until no alphabet grows. */
  private tablesWithAllEvents(): ReadonlyMap<ChartName, CompleteTable> {
    const tables = new Map<ChartName, CompleteTable>();
    const countEvents = (): number => Object.values(this.alphabets).flat().length;
    let eventsBefore: number;
    do {
      eventsBefore = countEvents();
      for (const [name, role] of this.charts) {
        const table = this.computeTable(name, role);
        tables.set(name, table);
        namingMachineInErrors(name, () => this.connectOutputs(name, table));
      }
    } while (countEvents() !== eventsBefore);
    return tables;
  }

  /** Removes each observation that the event of its step does not confirm (`observable.ts`), and warns of it. */
  private withoutFalseReports(name: ChartName, unfiltered: CompleteTable): CompleteTable {
    const kind = kindOfChart(name);
    const builtIn = MACHINE_BUILDERS[kind](this.draftContext.rules).alphabet;
    const causes = unfiltered.alphabet.map((event) =>
      causeOf(event, builtIn, this.orders.has(event.type) && kind === 'leg'),
    );
    const { table, notes } = withoutDisallowedObservations(unfiltered, ALLOWED_OBSERVATIONS[kind], causes);
    this.notes.push(...notesAboutMachine(name, notes));
    return table;
  }

  /** Computes the chart's reaction to every event in every state that it can reach. */
  private computeTable(name: ChartName, role: RoleMachine): CompleteTable {
    const { say } = this.draftContext;
    const table = new MachineTable(role, { states: MAX_STATES_OF_EDITED_MACHINE });
    for (let state = 0; state < table.keys.length; state++) {
      say(`@machine "${name}" in ${table.keys[state]}`);
      for (const [event, { type }] of table.events.entries()) {
        say(`+${type}`);
        table.row(state, event);
      }
    }
    return { ...table.toCompleteTable(), alphabet: [...role.alphabet], definition: chartWithoutUnreachableParts(role) };
  }

  /** Checks each output, and adds the event that it causes to the alphabet of its receiver. */
  private connectOutputs(name: ChartName, table: CompleteTable): void {
    const kind = kindOfChart(name);
    const seen = new Set<string>();
    for (const [row, , outputs] of table.rows)
      for (const output of outputs) {
        const event = table.alphabet[eventOfRow(table, row)]?.type ?? '';
        // Equal outputs are checked once. An answer of the log is checked once for each call, since it must fit that.
        const key = JSON.stringify([output.type === 'answer' && event, output, sentText(output)]);
        if (seen.has(key)) continue;
        seen.add(key);
        this.notes.push(...notesAboutMachine(name, checkOutput(kind, event, output)));
        if (output.type === 'arm') this.addTimer(name, output.timer);
        if (output.type === 'tell') this.orders.add(output.order);
        // The head passes its own CRASH on to the legs, which know that event already.
        if (output.type === 'tell' && output.order !== 'CRASH') this.addMessage('leg', { type: output.order });
        if (output.type !== 'send') continue;
        if (output.to !== undefined) this.addAddressed(kind, output.to, output.message);
        else if (kind === 'child') this.addMessage('leg', legEventOfMessage(output.message));
        // The engines build the child's events for PREPARE themselves, so that message adds none.
        else if (output.message.type !== 'PREPARE') this.addToChild(childEventOf(output.message));
        else if (kind === 'operator')
          throw new NameRefused('PREPARE', 'only a leg sends PREPARE', 'leave it to the leg');
      }
  }

  private addAddressed(sender: MachineKind, to: string, message: CompositeMessage): void {
    const { eventAtChildren } = this.draftContext;
    if (eventAtChildren === undefined)
      throw new NameRefused(
        'sendTo',
        'a function hides that it names the receiver of a message',
        'write outputs.sendTo in the action itself',
      );
    const event = eventAtChildren(sender, to, message);
    if (event !== undefined) this.addMessage('child', event);
  }

  /** An engine may also deliver a retry as the first message, or let the child refuse, so those forms are added too. */
  private addToChild(event: EventObject): void {
    for (const each of [event, withoutRetryFlag(event)]) this.addMessage('child', each);
    if (event.type === 'ATTEMPT' || event.type === 'COMPENSATE') this.addMessage('child', refusedFormOfEvent(event));
  }

  private has(kind: MachineKind, event: EventObject): boolean {
    const key = eventKey(event);
    return this.alphabets[kind].some((each) => eventKey(each) === key);
  }

  private add(kind: MachineKind, event: EventObject): void {
    if (this.alphabets[kind].push(event) > MAX_EVENTS_PER_MACHINE)
      throw new MachineRefused(
        `${kind}: more than ${MAX_EVENTS_PER_MACHINE} different events reach it, such as ${eventKey(event)}`,
      );
  }

  private editedChartsOf(kind: MachineKind): readonly RoleMachine[] {
    return [...this.charts].flatMap(([name, role]) => (kindOfChart(name) === kind ? [role] : []));
  }

  /** Adds a message to its receiver's alphabet. It is refused if the receiver could not react to it. */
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
    const builtIn = MACHINE_BUILDERS[to](this.draftContext.rules);
    const receivers = this.editedChartsOf(to);
    const alike = builtIn.alphabet.filter((each) => each.type === type);
    if (alike.length > 0) refuseMisspelt(event, alike, receivers.length === 0 ? to : undefined);
    else if (!receivers.some(({ machine }) => hasHandlerForEvent(machine, type))) {
      const known = (receivers.length > 0 ? receivers : [builtIn]).flatMap(({ machine }) => eventsHandledBy(machine));
      const remedy = `${nearestNameAdvice(type, known)}; if it is new, add a handler for it to the ${to}`;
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
    if (MACHINE_BUILDERS[kind](this.draftContext.rules).alphabet.some(({ type }) => type === event.type)) return;
    const { machine } = this.charts.get(name) as RoleMachine;
    if (!hasHandlerForEvent(machine, event.type)) {
      const known = timersAmong(eventsHandledBy(machine));
      const remedy = `${nearestNameAdvice(timer, known)}; if it is new, add a handler for "${event.type}"`;
      throw new NameRefused(timer, `it starts the timer "${timer}", which none of its states handles`, remedy);
    }
    if (!(TIMERS as readonly string[]).includes(timer)) this.timers.add(timer);
    if (TIMERS.length + this.timers.size > MAX_TIMERS)
      throw new MachineRefused(`a draft has at most ${MAX_TIMERS - TIMERS.length} timers of its own`);
    if (!this.has(kind, event)) this.add(kind, event);
  }

  private addFold({ event, tags }: Fold): void {
    const head = this.charts.get('head') ?? MACHINE_BUILDERS.head(this.draftContext.rules);
    const name = event.type.slice('FOLD.'.length);
    // The built-in `FOLD.refused` always has a field `code`, so `has` would not find it by its name alone.
    if (this.has('head', event) || name === 'refused')
      throw new NameRefused(name, `the head has a fold "${name}" already`, 'give yours another name');
    if (!hasHandlerForEvent(head.machine, event.type)) {
      const remedy = `${nearestNameAdvice(event.type, eventsHandledBy(head.machine))}; add a handler for it to the head`;
      throw new NameRefused(name, `no state of the head handles "${event.type}"`, remedy);
    }
    const carried = tagsOf(this.charts.get('leg') ?? MACHINE_BUILDERS.leg(this.draftContext.rules));
    const tag = tags.find((each) => !carried.includes(each));
    if (tag !== undefined)
      throw new NameRefused(
        tag,
        `the fold "${name}" counts the tag "${tag}", which no leg carries`,
        nearestNameAdvice(tag, carried),
      );
    this.add('head', event);
  }

  /** The checks that need the complete alphabets. */
  private check(name: ChartName, table: CompleteTable): void {
    const { rows } = table;
    const { rules, folds, unreachable, readsTag } = this.draftContext;
    const kind = kindOfChart(name);
    const role = this.charts.get(name) as RoleMachine;
    const builtIn = MACHINE_BUILDERS[kind](rules);
    refuseUnstarted(
      rows.flatMap(([, , outputs]) => outputs),
      builtIn,
    );
    const voteWarnings = [...unobservedVotes(rows.map(([, , outputs]) => outputs))].map(
      (vote) =>
        `the properties read only observations, and the vote "${vote}" comes without one; observe "prepared" or "rejected" with it, or { type: 'prepared', readOnly: true } if the child has nothing to post`,
    );
    const counted = tagsOf(role).find((tag) => kind === 'child' && folds.some(({ tags }) => tags.includes(tag)));
    if (counted !== undefined)
      throw new NameRefused(
        counted,
        `a fold counts the tag "${counted}", which is for legs`,
        "give the child's tag another name",
      );
    const foldEvents = [...folds, ...builtInFoldsOf(rules)].map(({ event }) => event.type);
    /** Whether an engine can send this event of the alphabet under the draft's rules. */
    const mayCome = ({ type }: EventObject): boolean => {
      if (type.startsWith('ROGUE.')) return rules.coordinator === 'rogue';
      // Under mitigation the folds depend on the composite's join rule, so any of them may come.
      if (type.startsWith('FOLD.')) return rules.profile !== 'strict' || foldEvents.includes(type);
      return true;
    };
    const isRead = (tag: string) => readsTag(tag) || (kind === 'leg' && folds.some(({ tags }) => tags.includes(tag)));
    const stateNotes = [
      ...notesOfKind('unobserved-vote', voteWarnings),
      ...checkTags(kind, role, isRead),
      ...notesOfKind('lost-in-crash', warningsOfOutputsLostInCrash(table)),
    ];
    const dropped = droppedFieldsOf(kind, role.alphabet);
    const { notes, unchecked } = checkHandlers(role, builtIn.machine, { name, unreachable, mayCome, dropped });
    this.unchecked.push(...unchecked);
    this.notes.push(...notesAboutMachine(name, [...stateNotes, ...notes]));
  }
}

/**
 * Checks a message whose type is built in, but which has a new field or value. `alike` are the built-in events of that
 * type. What looks like a typo of one of theirs is refused. If the file has not edited the receiver, `unchanged` names
 * it, and anything new is refused, since that machine cannot know it.
 */
function refuseMisspelt(event: EventObject, alike: readonly EventObject[], unchanged: MachineKind | undefined): void {
  const fields = alike.flatMap((each) => Object.keys(each));
  for (const [field, value] of Object.entries(event)) {
    const values = alike.flatMap((each) =>
      Object.entries(each).flatMap(([name, held]) => (name === field ? [String(held)] : [])),
    );
    const [name, known] = values.length === 0 ? [field, fields] : [String(value), values];
    // Numbers and error codes differ by one digit, so a new one is not taken for a typo.
    const isTypo = !/^(EF-)?\d+$/.test(name) && intendedNameIfTypo(name, known) !== undefined;
    if (known.includes(name) || (!isTypo && unchanged === undefined)) continue;
    throw new NameRefused(
      name,
      `it sends ${eventKey(event)}, whose "${name}" its receiver does not know`,
      nearestNameAdvice(name, known),
    );
  }
  if (unchanged === undefined) return;
  const key = eventKey(event);
  throw new NameRefused(
    event.type,
    `it sends ${key}, which the ${unchanged} does not know`,
    nearestNameAdvice(key, alike.map(eventKey)),
  );
}

/** The votes that are sent in a step without any observation, so that no property would see them. */
const unobservedVotes = (reactions: readonly (readonly Output[])[]): readonly string[] =>
  reactions
    .filter((outputs) => !outputs.some(({ type }) => type === 'observe'))
    .flat()
    .flatMap((output) => (output.type === 'send' && output.message.type === 'VOTE' ? [output.message.vote] : []));

/** Only a timer that was started can be stopped, or resumed with its old deadline. */
function refuseUnstarted(outputs: readonly Output[], builtIn: RoleMachine): void {
  const started = [
    ...timersAmong(builtIn.alphabet.map(({ type }) => type)),
    ...outputs.flatMap((output) => (output.type === 'arm' && output.mode === 'start' ? [output.timer] : [])),
  ];
  for (const output of outputs) {
    if ((output.type !== 'arm' && output.type !== 'disarm') || started.includes(output.timer)) continue;
    const reason = `it ${output.type === 'arm' ? 'resumes' : 'disarms'} the timer "${output.timer}", which it never starts`;
    throw new NameRefused(output.timer, reason, nearestNameAdvice(output.timer, started));
  }
}

/** Adds and removes what every engine needs, so that none of them has to. */
function forEngines(kind: MachineKind, table: CompleteTable): CompleteTable {
  if (kind === 'log') return withSilentStepsObserved(withMissingAnswers(table));
  // A party that has crashed can start no timer and make no call.
  const effective = withEffectiveOutputs(table);
  return kind === 'child' ? withObservedPromises(effective) : effective;
}

/** Makes the tables of a draft file's charts. It throws `NameRefused` or `MachineRefused` for a mistake in the file. */
export const compileCharts = (edited: EditedCharts, draftContext: ChartCheckContext): CompiledCharts =>
  new ChartCompiler(edited, draftContext).compile();
