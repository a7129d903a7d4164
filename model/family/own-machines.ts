/**
 * The machines that a draft file changes, closed to tables for one act. Each timer, message and order that they name is
 * connected to the machine that receives it. A name that leads nowhere is refused, because the verdict would be that of
 * another draft.
 */

import type { AnyStateMachine } from 'xstate';
import { outputsIn } from '../composite/open-part.ts';
import { within } from '../composite/own-machines.ts';
import { checkObservation, tagsOf } from '../composite/own-outputs.ts';
import { attested, type Cause, causeOf } from '../machine/attested.ts';
import { NameRefused } from '../machine/chart-names.ts';
import { refuseHiddenState } from '../machine/chart-states.ts';
import type { ClosedMachine } from '../machine/closed-machine.ts';
import { handledBy, handles } from '../machine/dead-handlers.ts';
import { handlerRemarks } from '../machine/handler-remarks.ts';
import { type OutlinedTransition, outlineOf } from '../machine/outline.ts';
import { type EventObject, eventKey, type RoleMachine } from '../machine/setup.ts';
import { MachineTable } from '../machine/table.ts';
import { refuseUnknownMark, type Unreachable } from '../machine/unreachable.ts';
import { nearestText } from '../nearest-name.ts';
import type { Output } from '../outputs.ts';
import { prunedChart } from '../plain/pruned.ts';
import type { Family, FamilyDraft, OwnMachines, Party } from './family.ts';

/** An exploration keeps the timers, and the messages of a link, in the bits of one number. */
const MOST_ADDED = 10;
const TIMER = 'TIMER.';

interface Drawn extends RoleMachine {
  readonly name: string;
  readonly given: RoleMachine;
  /** It only grows, so the reactions that were computed keep their numbers. */
  readonly alphabet: EventObject[];
}

export interface Redrawing {
  /** The chart that the file makes of a machine; undefined if it leaves the machine as it is. */
  readonly chartOf: (name: string, given: RoleMachine) => AnyStateMachine | undefined;
  /** Told where the work is, so that a chart that loops can be located. */
  readonly say: (line: string) => void;
  /** Told what is named but has no effect. */
  readonly note: (text: string) => void;
  /** Told of a mistake that keeps a handler from being checked. */
  readonly noteUnchecked: (text: string) => void;
  /** Is given the outline of each machine that the file edits. */
  readonly noteOutline: (name: string, outline: readonly OutlinedTransition[]) => void;
  readonly unreachable: Unreachable | undefined;
}

/** Throws `MachineRefused`. */
export function ownMachinesFor(family: Family, draft: FamilyDraft, act: unknown, redrawing: Redrawing): OwnMachines {
  const { chartOf, say, unreachable } = redrawing;
  const all = Object.keys(family.parties).map((name): Drawn => {
    const given = family.given(draft, act, name);
    const machine = chartOf(name, given) ?? given.machine;
    return { name, given, role: given.role, machine, alphabet: [...given.alphabet] };
  });
  const own = all.filter(({ machine, given }) => machine !== given.machine);
  refuseUnknownMark(
    unreachable,
    own.map(({ name, machine }) => [name, machine] as const),
  );
  const wiring = new Wiring(family, all, redrawing);
  const machines: Record<string, ClosedMachine> = {};
  /** The chart has the outputs of states that this act does not reach; the table has those that actions compute. */
  for (const each of own) wiring.connect(each, outputsIn(each.machine));
  for (let added = -1; added < wiring.added; ) {
    added = wiring.added;
    for (const each of own) {
      say(`@machine "${each.name}"`);
      const closed = new MachineTable(each).closed();
      wiring.connect(
        each,
        closed.rows.flatMap(([, , outputs]) => outputs),
      );
      machines[each.name] = { ...closed, alphabet: [...each.alphabet], definition: prunedChart(each) };
    }
  }
  refuseHiddenState(own.map((each) => [each, each.given.machine]));
  for (const each of own) within(each.name, () => wiring.checkLooseEnds(each));
  for (const each of own) redrawing.noteOutline(each.name, outlineOf(each, each.given.machine));
  const { timers, messages } = wiring;
  for (const { name, given, alphabet } of own) {
    const party = family.parties[name] as Party;
    const isTold = Object.values(family.parties).some(({ tells }) => tells === name);
    const causes = alphabet.map((event) => causeOf(event, given.alphabet, isTold && wiring.orders.has(event.type)));
    const { table, notes } = attested(machines[name] as ClosedMachine, party.observable, causes);
    for (const text of notes) redrawing.note(`machine "${name}": ${text}`);
    machines[name] = { ...table, rows: narrated(table, given.alphabet.length, causes, party) };
  }
  const started = all.flatMap(timersOf);
  const idle = Object.keys(draft.written?.durations ?? {}).find((name) => !started.includes(name));
  if (idle !== undefined)
    throw new NameRefused(idle, `no machine starts the timer "${idle}"`, nearestText(idle, started));
  return { fits: family.needs(act), machines, timers, messages };
}

/** A reaction to an added message or order begins by saying so, or a schedule would not show why it happened. */
function narrated(
  { rows }: ClosedMachine,
  given: number,
  causes: readonly Cause[],
  { withCause }: Party,
): ClosedMachine['rows'] {
  return rows.map(([row, next, outputs]) => {
    const cause = causes[row % causes.length] as Cause;
    const { event } = cause;
    if (row % causes.length < given || event.type.startsWith(TIMER))
      return [row, next, withCause?.(cause, outputs) ?? outputs];
    const observation = { type: 'stepped', step: 'message', text: `hears ${eventKey(event)}` } as const;
    return [row, next, [{ type: 'observe', observation }, ...outputs]];
  });
}

const typesOf = ({ alphabet }: RoleMachine): readonly string[] => [...new Set(alphabet.map(({ type }) => type))];

const timersOf = (role: RoleMachine): readonly string[] =>
  typesOf(role).flatMap((type) => (type.startsWith(TIMER) ? [type.slice(TIMER.length)] : []));

class Wiring {
  readonly timers: { readonly name: string; readonly of: string }[] = [];
  readonly messages: string[] = [];
  readonly orders = new Set<string>();
  /** How many events the alphabets have gained. */
  added = 0;
  private readonly family: Family;
  private readonly all: readonly Drawn[];
  private readonly redrawing: Redrawing;
  private readonly seen = new Set<string>();
  /** Timers that are stopped or resumed. */
  private readonly used: { readonly by: Drawn; readonly timer: string }[] = [];

  constructor(family: Family, all: readonly Drawn[], redrawing: Redrawing) {
    this.family = family;
    this.all = all;
    this.redrawing = redrawing;
  }

  connect(from: Drawn, outputs: readonly Output[]): void {
    for (const output of outputs) {
      const key = JSON.stringify([from.name, output]);
      if (!this.seen.has(key)) within(from.name, () => this.follow(from, output));
      this.seen.add(key);
    }
  }

  /** What can be judged only once every event is known. */
  checkLooseEnds(each: Drawn): void {
    const [tags, timers] = [tagsOf(each.given), timersOf(each)];
    const { timer } = this.used.find((use) => use.by === each && !timers.includes(use.timer)) ?? {};
    if (timer !== undefined)
      throw new NameRefused(timer, `it uses the timer "${timer}", which it never starts`, nearestText(timer, timers));
    const tag = tagsOf(each).find((name) => !tags.includes(name));
    if (tag !== undefined) throw new NameRefused(tag, `nothing reads the tag "${tag}"`, nearestText(tag, tags));
    const { note, noteUnchecked, unreachable } = this.redrawing;
    const { notes, unchecked } = handlerRemarks(each, each.given.machine, { name: each.name, unreachable });
    for (const text of notes) note(`machine "${each.name}": ${text}`);
    for (const text of unchecked) noteUnchecked(text);
  }

  private follow(from: Drawn, output: Output): void {
    const { sendsTo, tells, hasTimers = false } = this.family.parties[from.name] ?? {};
    const [receiver, told] = [sendsTo, tells].map((name) => this.all.find((each) => each.name === name));
    /** Its notes are about the codes that the properties of composites read. */
    if (output.type === 'observe') checkObservation('engine', output.observation);
    else if (output.type === 'send' && receiver !== undefined) this.deliver(output.message, from, receiver);
    else if (output.type === 'tell' && told !== undefined) this.order(output.order, from, told);
    else if (output.type === 'arm' && hasTimers && output.mode === 'start') this.start(from, output.timer);
    else if ((output.type === 'arm' || output.type === 'disarm') && hasTimers) this.used.push({ by: from, ...output });
    else {
      const word = output.type === 'arm' ? output.mode : output.type;
      const usable = ['observe', receiver && 'send', told && 'tell', hasTimers && 'start, resume, disarm'];
      throw new NameRefused(word, `it has no output "${word}"`, `use ${usable.filter(Boolean).join(', ')}`);
    }
  }

  private start(owner: Drawn, timer: string): void {
    const other = this.all.find((each) => timersOf(each).includes(timer));
    if (other === owner) return;
    if (other !== undefined)
      throw new NameRefused(timer, `the ${other.name} has a timer "${timer}" too`, 'give one of them another name');
    this.add(timer, `it starts the timer "${timer}"`, { type: `${TIMER}${timer}` }, owner);
    this.timers.push({ name: timer, of: owner.name });
  }

  /** The receiver could not tell such a message from the fact that it stands for. */
  private refuseForged(type: string, from: Drawn, to: Drawn): void {
    const getsIt = ({ name }: Drawn): boolean => (this.family.parties[name] as Party).outsideEvents.includes(type);
    if (!getsIt(to) || getsIt(from)) return;
    const reason = `it sends "${type}", which stands for something that happens outside the machines`;
    throw new NameRefused(type, reason, `give the message another name, and add a handler for it to the ${to.name}`);
  }

  private deliver(message: EventObject, from: Drawn, to: Drawn): void {
    const { type } = Object(message) as EventObject;
    if (
      typeof type !== 'string' ||
      type.startsWith(TIMER) ||
      Object.values(message).some((each) => Object(each) === each)
    ) {
      const remedy = `give it a type that does not begin with ${TIMER}, and only text, numbers and booleans as fields`;
      throw new NameRefused(String(type), `${JSON.stringify(message)} is no message`, remedy);
    }
    this.refuseForged(type, from, to);
    const { byTheWorld = [] } = this.family.parties[to.name] ?? {};
    const key = eventKey(message);
    const forms = to.given.alphabet
      .filter((event) => event.type === type)
      .map((event) => Object.fromEntries(Object.entries(event).filter(([name]) => !byTheWorld.includes(name))))
      .map((event) => eventKey(event as EventObject));
    if (forms.includes(key)) return;
    if (forms.length > 0) {
      const remedy = `${nearestText(key, forms)}; send anything else in a message of your own`;
      throw new NameRefused(type, `it sends ${key}, which the ${to.name} does not know`, remedy);
    }
    this.add(type, `it sends ${key}`, message, to);
    if (!this.messages.includes(type)) this.messages.push(type);
  }

  /** An order with a dot goes to the step that is named after the dot, and any other to all steps. */
  private order(order: string, from: Drawn, to: Drawn): void {
    this.refuseForged(order, from, to);
    this.orders.add(order);
    const stepOf = (type: string) => (type.includes('.') ? [type.slice(type.indexOf('.') + 1)] : []);
    const steps = typesOf(to.given).flatMap(stepOf);
    const [step] = stepOf(order);
    if (step !== undefined && !steps.includes(step))
      throw new NameRefused(order, `it tells "${order}", but there is no step "${step}"`, nearestText(step, steps));
    this.add(order, `it tells "${order}"`, { type: order }, to);
  }

  private add(name: string, what: string, event: EventObject, to: Drawn): void {
    if (to.alphabet.some((each) => eventKey(each) === eventKey(event))) return;
    if (!handles(to.machine, event.type)) {
      const remedy = `${nearestText(event.type, handledBy(to.machine))}; if it is new, add a handler for "${event.type}"`;
      throw new NameRefused(name, `${what}, which no state of the ${to.name} handles`, remedy);
    }
    const isAlike = ({ type }: EventObject) => type.startsWith(TIMER) === event.type.startsWith(TIMER);
    if (to.alphabet.slice(to.given.alphabet.length).filter(isAlike).length >= MOST_ADDED) {
      const reason = `${what}, but the ${to.name} takes at most ${MOST_ADDED} new timers and as many new messages`;
      throw new NameRefused(name, reason, 'write so large a design with defineSystem');
    }
    to.alphabet.push(event);
    this.added++;
  }
}
