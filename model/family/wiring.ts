/**
 * Connects the outputs of edited machines to the machines that receive them. If an edit starts a new timer, sends a new
 * message or gives a new order, the event is added to the alphabet of its receiver. An output that leads nowhere is
 * refused, because it is probably misspelt, and we would then check another protocol than the author means.
 */

import { namingMachineInErrors } from '../composite/edited-tables.ts';
import { checkObservation } from '../composite/output-checks.ts';
import { NameRefused } from '../machine/chart-names.ts';
import { eventsHandledBy, hasHandlerForEvent } from '../machine/handlers.ts';
import { type EventObject, eventKey, type RoleMachine } from '../machine/setup.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import type { Output } from '../outputs.ts';
import type { Family, MachineConnections } from './family.ts';

/** The most timers, and the most messages, that a file may add to a machine. The model checker gives each one bit. */
const MOST_ADDED = 10;
const TIMER = 'TIMER.';

/** One machine of the family, edited or not. */
export interface WiredMachine extends RoleMachine {
  readonly name: string;
  /** The machine as it was before the draft file. */
  readonly builtIn: RoleMachine;
  /** The built-in events, and then the added ones. The list only grows, so an event keeps its number. */
  readonly alphabet: EventObject[];
}

export const isTimerEvent = (type: string): boolean => type.startsWith(TIMER);

const eventTypesOf = ({ alphabet }: RoleMachine): readonly string[] => [...new Set(alphabet.map(({ type }) => type))];

/** The names of the timers whose events are in the machine's alphabet. */
export const timersOf = (role: RoleMachine): readonly string[] =>
  eventTypesOf(role).flatMap((type) => (isTimerEvent(type) ? [type.slice(TIMER.length)] : []));

export class Wiring {
  /** The added timers, each with the name of its machine. */
  readonly timers: { readonly name: string; readonly of: string }[] = [];
  /** The types of the added messages. */
  readonly messages: string[] = [];
  /** All orders that the edited machines give. */
  readonly orders = new Set<string>();
  /** How many events all alphabets together have gained. */
  addedEventCount = 0;
  private readonly family: Family;
  private readonly machines: readonly WiredMachine[];
  private readonly connectedOutputs = new Set<string>();
  private readonly stoppedOrResumed: { readonly by: WiredMachine; readonly timer: string }[] = [];

  constructor(family: Family, machines: readonly WiredMachine[]) {
    this.family = family;
    this.machines = machines;
  }

  /** Connects each of these outputs, unless it is connected already. It throws `NameRefused`. */
  connect(from: WiredMachine, outputs: readonly Output[]): void {
    for (const output of outputs) {
      const key = JSON.stringify([from.name, output]);
      if (!this.connectedOutputs.has(key)) namingMachineInErrors(from.name, () => this.connectOne(from, output));
      this.connectedOutputs.add(key);
    }
  }

  /** Throws if the machine stops or resumes a timer that it never starts. Call it once all outputs are connected. */
  refuseUnstartedTimers(machine: WiredMachine): void {
    const timers = timersOf(machine);
    const { timer } = this.stoppedOrResumed.find((use) => use.by === machine && !timers.includes(use.timer)) ?? {};
    if (timer !== undefined)
      throw new NameRefused(
        timer,
        `it uses the timer "${timer}", which it never starts`,
        nearestNameAdvice(timer, timers),
      );
  }

  private connectOne(from: WiredMachine, output: Output): void {
    const { sendsTo, tells, hasTimers = false } = this.family.parties[from.name] ?? {};
    const [receiver, orderReceiver] = [sendsTo, tells].map((name) => this.machines.find((each) => each.name === name));
    // The role `engine` is a placeholder, since the schema of a line demands some role.
    // This throws for a malformed observation. The warnings that it returns are for another protocol, and are ignored.
    if (output.type === 'observe') checkObservation('engine', output.observation);
    else if (output.type === 'send' && receiver !== undefined) this.connectMessage(output.message, from, receiver);
    else if (output.type === 'tell' && orderReceiver !== undefined)
      this.connectOrder(output.order, from, orderReceiver);
    else if (output.type === 'arm' && hasTimers && output.mode === 'start') this.connectTimer(from, output.timer);
    else if ((output.type === 'arm' || output.type === 'disarm') && hasTimers)
      this.stoppedOrResumed.push({ by: from, ...output });
    else {
      const word = output.type === 'arm' ? output.mode : output.type;
      const usable = ['observe', receiver && 'send', orderReceiver && 'tell', hasTimers && 'start, resume, disarm'];
      throw new NameRefused(word, `it has no output "${word}"`, `use ${usable.filter(Boolean).join(', ')}`);
    }
  }

  private connectTimer(owner: WiredMachine, timer: string): void {
    const other = this.machines.find((each) => timersOf(each).includes(timer));
    if (other === owner) return;
    if (other !== undefined)
      throw new NameRefused(timer, `the ${other.name} has a timer "${timer}" too`, 'give one of them another name');
    this.addEvent(timer, `it starts the timer "${timer}"`, { type: `${TIMER}${timer}` }, owner);
    this.timers.push({ name: timer, of: owner.name });
  }

  /** A machine may not send an event that stands for, say, a person's decision: the receiver would take it for real. */
  private refuseForged(type: string, from: WiredMachine, to: WiredMachine): void {
    const getsItFromOutside = ({ name }: WiredMachine): boolean =>
      (this.family.parties[name] as MachineConnections).outsideEvents.includes(type);
    if (!getsItFromOutside(to) || getsItFromOutside(from)) return;
    const reason = `it sends "${type}", which stands for something that happens outside the machines`;
    throw new NameRefused(type, reason, `give the message another name, and add a handler for it to the ${to.name}`);
  }

  private connectMessage(message: EventObject, from: WiredMachine, to: WiredMachine): void {
    const { type } = Object(message) as EventObject;
    const isObject = (value: unknown): boolean => Object(value) === value;
    if (typeof type !== 'string' || isTimerEvent(type) || Object.values(message).some(isObject)) {
      const remedy = `give it a type that does not begin with ${TIMER}, and only text, numbers and booleans as fields`;
      throw new NameRefused(String(type), `${JSON.stringify(message)} is no message`, remedy);
    }
    this.refuseForged(type, from, to);
    // A message of a built-in type must have exactly the fields of a built-in message, as its sender writes them.
    const { addedByEngine = [] } = this.family.parties[to.name] ?? {};
    const key = eventKey(message);
    const builtInKeys = to.builtIn.alphabet
      .filter((event) => event.type === type)
      .map((event) => Object.fromEntries(Object.entries(event).filter(([name]) => !addedByEngine.includes(name))))
      .map((event) => eventKey(event as EventObject));
    if (builtInKeys.includes(key)) return;
    if (builtInKeys.length > 0) {
      const remedy = `${nearestNameAdvice(key, builtInKeys)}; send anything else in a message of your own`;
      throw new NameRefused(type, `it sends ${key}, which the ${to.name} does not know`, remedy);
    }
    this.addEvent(type, `it sends ${key}`, message, to);
    if (!this.messages.includes(type)) this.messages.push(type);
  }

  /** Only sagas have orders. `CALL.payment` goes to the step `payment`, and an order without a dot to all steps. */
  private connectOrder(order: string, from: WiredMachine, to: WiredMachine): void {
    this.refuseForged(order, from, to);
    this.orders.add(order);
    const stepOf = (type: string) => (type.includes('.') ? [type.slice(type.indexOf('.') + 1)] : []);
    const steps = eventTypesOf(to.builtIn).flatMap(stepOf);
    const [step] = stepOf(order);
    if (step !== undefined && !steps.includes(step))
      throw new NameRefused(
        order,
        `it tells "${order}", but there is no step "${step}"`,
        nearestNameAdvice(step, steps),
      );
    this.addEvent(order, `it tells "${order}"`, { type: order }, to);
  }

  /** Adds an event to the receiver's alphabet. An error has `name` as the author wrote it, and begins with `what`. */
  private addEvent(name: string, what: string, event: EventObject, to: WiredMachine): void {
    if (to.alphabet.some((each) => eventKey(each) === eventKey(event))) return;
    if (!hasHandlerForEvent(to.machine, event.type)) {
      const remedy = `${nearestNameAdvice(event.type, eventsHandledBy(to.machine))}; if it is new, add a handler for "${event.type}"`;
      throw new NameRefused(name, `${what}, which no state of the ${to.name} handles`, remedy);
    }
    const addedSoFar = to.alphabet.slice(to.builtIn.alphabet.length);
    const ofSameKind = addedSoFar.filter(({ type }) => isTimerEvent(type) === isTimerEvent(event.type));
    if (ofSameKind.length >= MOST_ADDED) {
      const reason = `${what}, but the ${to.name} takes at most ${MOST_ADDED} new timers and as many new messages`;
      throw new NameRefused(name, reason, 'write so large a design with defineSystem');
    }
    to.alphabet.push(event);
    this.addedEventCount++;
  }
}
