/**
 * The next possible steps: of the whole (heads, log, accesses under way), and of one child or its legs. Each step has a
 * name for people, and one result per choice of the environment.
 */
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import type { MachineTable } from '../../../model/machine/table.ts';
import type { LogAccess, Message } from '../../../model/outputs.ts';
import { crashesAnywhere, isEdited, type Spontaneous } from '../assembly.ts';
import type { Side } from '../observer.ts';
import type { Channel } from '../state/channel.ts';
import { type HeadState, type LocalState, remembered } from '../state/state.ts';
import { Budgets } from './budgets.ts';
import { suffers } from './faults.ts';
import { Traffic } from './message-types.ts';
import { about, changed, type PartialStep, partOf, ROLES, sideOfHead, withTuple } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

export interface Step {
  readonly name: string;
  readonly results: readonly PartialStep[];
  /** The step uses a budget or is an attack, so it never has to happen. */
  readonly fault?: true;
  /** The message that it delivers, as a bit of `Traffic`. */
  readonly delivers?: number;
}

interface Firing {
  readonly bit: number;
  readonly index: number;
  readonly name: string;
  readonly event: number;
}

/** An event that delivers a message: its number in the receiver's table, and the name of the step. */
interface Delivery {
  readonly number: number;
  readonly name: string;
}

export const firesAt = (timer: string, party: string): string => `${timer} fires at ${party}`;
export const STRAY_LANDS = 'of a caller that is gone takes effect';
const NO_NAMES: readonly string[] = [];
const HEADS = ['coordinator', 'second coordinator'] as const;
const sayAccess = (access: LogAccess): string => (access.operation === 'read' ? 'read' : `CAS ${access.value}`);

/** Whether the machine ignores an event that may come up now. */
export const isIgnored = (table: MachineTable, state: number, event: number): boolean =>
  table.ignored[table.heard(state, event)] === 1;

export class Stimuli {
  private readonly reactions: Reactions;
  private readonly budgets: Budgets;
  /** By object, because links and `hearings` return the same ones every time. */
  private readonly legDeliveries = new Map<Message, readonly Delivery[]>();
  private readonly childDeliveries = new Map<EventObject, Delivery>();
  private readonly armed = new Map<number, readonly string[]>();
  readonly traffic: Traffic;
  private readonly timers = new Map<MachineTable, readonly Firing[]>();

  constructor(reactions: Reactions) {
    this.reactions = reactions;
    this.traffic = new Traffic(reactions);
    this.budgets = new Budgets(reactions);
  }

  /** Steps that are not about a child: of the heads, of the log, of an access under way. */
  ofWhole(start: PartialStep): readonly Step[] {
    const { reactions } = this;
    const { whole } = start;
    const steps: Step[] = [];
    for (const [which, { timers, pending }] of whole.heads.entries()) {
      const side = sideOfHead(which);
      const before = about(start, reactions.servedBy(which));
      for (const { bit, index, name, event } of this.firing(timers, reactions.head)) {
        const stopped = reactions.accesses.withTimers(before, side, timers & ~bit);
        const fired = reactions.say(stopped, false, (observer) => observer.fired(reactions.sideSeen(side), index));
        steps.push({
          name: firesAt(name, `the ${this.nameOf(which)}`),
          results: reactions.reacts(fired, side, event),
        });
      }
      if (pending !== 0) steps.push(...this.access(before, side, pending, `the ${this.nameOf(which)}`));
    }
    for (const [index, stray] of whole.strays.entries()) {
      const { access } = reactions.accesses.pending.value(stray);
      const name = `${sayAccess(access)} ${STRAY_LANDS}`;
      steps.push({ name, results: reactions.accesses.takesEffectAlone(start, index) });
    }
    for (const each of reactions.assembly.spontaneous) {
      if (each.at !== 'head' && each.at !== 'log') continue;
      const at = this.budgets.allowed(start, each);
      if (at !== undefined) steps.push(...(each.at === 'log' ? this.atLog(at, each) : this.atHeads(at, each)));
    }
    return steps;
  }

  /**
   * Steps about one child: delivery of a message in either direction, and events at the child, at its legs, or by hand.
   */
  ofChild(before: PartialStep): readonly Step[] {
    const { reactions } = this;
    const { assembly, child } = reactions;
    const { tuple } = before;
    const steps = this.arrivalsAtChild(before);
    if (!tuple.down) {
      for (const { bit, index, name, event } of this.firing(tuple.timers, child)) {
        const fired = reactions.say(reactions.accesses.withTimers(before, 1, tuple.timers & ~bit), true, (observer) =>
          observer.fired(1, index),
        );
        steps.push({ name: firesAt(name, 'child'), results: reactions.reacts(fired, 1, event) });
      }
      if (tuple.pending !== 0) steps.push(...this.access(before, 1, tuple.pending, 'child'));
    }
    for (const { bit, index, name, event } of this.firing(tuple.timers, reactions.leg)) {
      const fired = reactions.say(reactions.accesses.withTimers(before, 1, tuple.timers & ~bit), true, (observer) =>
        observer.fired(1, index),
      );
      steps.push({ name: firesAt(name, 'leg'), results: [reactions.legReacts(fired, 0, event)] });
    }
    steps.push(...this.arrivalsAtLeg(before));
    for (const each of assembly.spontaneous) {
      if (each.at === 'head' || each.at === 'log') continue;
      const at = this.budgets.allowed(before, each);
      if (at !== undefined) steps.push(...this.aboutChild(at, each));
    }
    return [...steps, ...this.losses(before)];
  }

  arrivalsAtChild(before: PartialStep): Step[] {
    const { reactions } = this;
    const { tuple } = before;
    const steps: Step[] = [];
    if (tuple.down && !this.isUsedUp) return steps;
    for (const message of reactions.toChild.messagesOf(tuple.toChild)) {
      const at = this.isUsedUp
        ? withTuple(before, { toChild: tuple.toChild & ~reactions.toChild.bitOf(message) })
        : before;
      for (const event of reactions.hearings(message, tuple.kind, tuple.revoked))
        steps.push(...this.deliver(at, event, this.traffic.bitOf(message)));
    }
    return steps;
  }

  arrivalsAtLeg(before: PartialStep): Step[] {
    const { reactions } = this;
    const { assembly } = reactions;
    const { tuple } = before;
    const steps: Step[] = [];
    /** Two coordinators share one bit for their copies of a message, so it has to stay. */
    const isUsedUp = this.isUsedUp && assembly.heads === 1;
    for (const message of reactions.toLeg.messagesOf(tuple.toLeg)) {
      const deliveries = remembered(this.legDeliveries, message, () =>
        assembly
          .heardByLeg(message)
          .map((event) => ({ number: reactions.leg.event(event), name: delivery(event, 'leg') })),
      );
      const at = isUsedUp ? withTuple(before, { toLeg: tuple.toLeg & ~reactions.toLeg.bitOf(message) }) : before;
      const delivers = this.traffic.bitOf(message);
      for (const { number, name: delivered } of deliveries) {
        for (const which of tuple.legs.keys()) {
          const isHandled = this.legHandles(before, which, number);
          if (!isHandled && !isUsedUp) continue;
          const name = which === 0 ? delivered : `${delivered} of the ${this.nameOf(which)}`;
          steps.push({ name, delivers, results: [isHandled ? reactions.legReacts(at, which, number) : at] });
        }
      }
    }
    return steps;
  }

  private get isUsedUp(): boolean {
    return this.reactions.assembly.delivery === 'once';
  }

  /** A leg is a part of its coordinator, and is down with it. */
  private legHandles({ whole, tuple, composite }: PartialStep, which: number, event: number): boolean {
    const { reactions } = this;
    if (reactions.servedBy(which) !== composite || whole.heads[which]?.down === true) return false;
    return !isIgnored(reactions.leg, tuple.legs[which] as number, event);
  }

  /** The firings of the timers that a step starts anew. A row does not tell which head took it. */
  armedIn({ took }: PartialStep): readonly string[] {
    let armed = NO_NAMES;
    for (const row of took) {
      const more = remembered(this.armed, row, () => {
        const role = ROLES[row % ROLES.length];
        if (role !== 'head' && role !== 'child' && role !== 'leg') return NO_NAMES;
        const parties = role === 'head' ? HEADS.map((_, head) => `the ${this.nameOf(head)}`) : [role];
        const outputs = this.reactions[role].outputs[Math.floor(row / ROLES.length)] ?? [];
        return outputs.flatMap((output) =>
          output.type === 'arm' && output.mode === 'start' ? parties.map((party) => firesAt(output.timer, party)) : [],
        );
      });
      if (more.length > 0) armed = armed.length === 0 ? more : [...armed, ...more];
    }
    return armed;
  }

  /** A lost message does not arrive until it is sent again. */
  private losses(before: PartialStep): readonly Step[] {
    const { toChild, toLeg, assembly } = this.reactions;
    const whole = assembly.loss === undefined ? undefined : this.budgets.spend(before.whole, assembly.loss);
    if (whole === undefined) return [];
    const { tuple } = before;
    const without = (link: Channel, bits: number, to: string, tupleWithout: (bit: number) => LocalState) =>
      link.numbersOf(bits).map((number): Step => {
        const lost: PartialStep = changed(before, { whole, tuple: tupleWithout(1 << number) });
        const said = this.reactions.say(lost, true, (observer) =>
          observer.said('engine', 0, { type: 'fault', fault: 'message lost' }, true),
        );
        return { name: `${link.messageOf(number).type} to ${to} is lost`, results: [said], fault: true };
      });
    return [
      ...without(toChild, tuple.toChild, 'child', (bit) => ({ ...tuple, toChild: tuple.toChild & ~bit })),
      ...without(toLeg, tuple.toLeg, 'leg', (bit) => ({ ...tuple, toLeg: tuple.toLeg & ~bit })),
    ];
  }

  private deliver(before: PartialStep, event: EventObject, delivers: number): readonly Step[] {
    const { reactions } = this;
    const { number, name } = remembered(this.childDeliveries, event, () => ({
      number: reactions.child.event(event),
      name: delivery(event, 'child'),
    }));
    if (before.tuple.down || isIgnored(reactions.child, before.tuple.child, number))
      return this.isUsedUp ? [{ name, delivers, results: [before] }] : [];
    const letters = reactions.assembly.observer?.delivered(number) ?? [];
    const at = letters.reduce((so, letter) => reactions.hear(so, true, letter), before);
    const results = reactions.reacts(at, 1, number);
    const isDecision = letters[0] !== undefined && letters[0] >= 0;
    return [
      {
        name,
        delivers,
        results: isDecision ? results.map((each) => reactions.mistakes(each, number)) : results,
      },
    ];
  }

  private access(before: PartialStep, side: Side, number: number, caller: string): readonly Step[] {
    const { access } = this.reactions.accesses.pending.value(number);
    const { what, results } = this.reactions.accesses.goesOn(before, side, number);
    return [{ name: `${sayAccess(access)} of ${caller} ${what}`, results }];
  }

  private atLog(at: PartialStep, each: Spontaneous): readonly Step[] {
    const { reactions } = this;
    if (each.effect === 'log down' && at.whole.logDown) return [];
    if (each.effect === 'log up' && !at.whole.logDown) return [];
    const { event } = each;
    if (event === undefined) return [step(each, each.name, [suffers(reactions, at, 0, each)])];
    const number = reactions.log.event(event);
    const felt = this.registers(at).filter(
      (register) => !isIgnored(reactions.log, reactions.accesses.registerOf(register), number),
    );
    if (each.effect !== 'log crash')
      return felt.map((register) => step(each, each.name, [reactions.accesses.applies(register, [event]).at]));
    if (felt.length === 0) return [];
    const crashed = felt.reduce(
      (so, { composite }) => reactions.accesses.applies(about(so, composite), [event]).at,
      suffers(reactions, at, 0, each),
    );
    return [step(each, each.name, [crashed])];
  }

  private atHeads(at: PartialStep, each: Spontaneous): readonly Step[] {
    if (each.effect === 'revoke composite')
      return at.whole.composites.flatMap((part, composite) =>
        part.revoked && !isEdited(this.reactions.assembly, 'head') ? [] : [this.revocation(about(at, composite), each)],
      );
    return at.whole.heads.flatMap((_, which) => {
      if (each.head !== undefined && each.head !== which) return [];
      const results = this.atHead(about(at, this.reactions.servedBy(which)), which, each);
      return results === undefined ? [] : [step(each, each.name + (which === 0 ? '' : ', second'), results)];
    });
  }

  private atHead(at: PartialStep, which: number, each: Spontaneous): readonly PartialStep[] | undefined {
    const { reactions } = this;
    const type = partOf(at).revoked ? (each.eventOnceRevoked ?? each.event) : each.event;
    if (type === undefined) return [suffers(reactions, at, sideOfHead(which), each)];
    const event = reactions.head.event(type);
    const { state, down, started } = at.whole.heads[which] as HeadState;
    if (down !== (each.effect === 'restart') || (started && each.effect === 'start')) return undefined;
    if (isIgnored(reactions.head, state, event) && !this.isFeltByHead(each)) return undefined;
    const suffered = suffers(reactions, at, sideOfHead(which), each);
    const { revocation } = reactions.assembly;
    const informed =
      each.effect === 'restart' && revocation !== undefined && partOf(at).revoked
        ? this.hears(suffered, which, revocation)
        : [suffered];
    return informed.flatMap((each) => reactions.reacts(each, sideOfHead(which), event));
  }

  /** Whether this happens to a head also in a state that has no handler for it. */
  isFeltByHead({ effect }: Spontaneous): boolean {
    const { reactions } = this;
    return effect === 'restart' || (effect === 'crash' && crashesAnywhere(reactions.assembly));
  }

  private registers(at: PartialStep): readonly PartialStep[] {
    const { sharedRegister } = this.reactions.assembly;
    return at.whole.composites.flatMap((_, composite) =>
      sharedRegister === true && composite > 0 ? [] : [about(at, composite)],
    );
  }

  private nameOf(head: number): string {
    if (this.reactions.composites === 1) return HEADS[head] ?? '';
    return `coordinator of the ${head === 0 ? 'first' : 'second'} composite`;
  }

  private revocation(at: PartialStep, each: Spontaneous): Step {
    const suffered = [suffers(this.reactions, at, 0, each)];
    const { event } = each;
    const results =
      event === undefined
        ? suffered
        : at.whole.heads.reduce<readonly PartialStep[]>(
            (so, _, which) =>
              this.reactions.servedBy(which) === at.composite
                ? so.flatMap((each) => this.hears(each, which, event))
                : so,
            suffered,
          );
    return step(each, each.name, results);
  }

  /** A head that is down, or ignores the event, does not change. */
  private hears(at: PartialStep, which: number, event: EventObject): readonly PartialStep[] {
    const { reactions } = this;
    const number = reactions.head.event(event);
    const { state, down } = at.whole.heads[which] as HeadState;
    if (down || isIgnored(reactions.head, state, number)) return [at];
    return reactions.reacts(at, sideOfHead(which), number);
  }

  private aboutChild(at: PartialStep, each: Spontaneous): readonly Step[] {
    const { reactions } = this;
    const { event } = each;
    if (each.of !== undefined && !each.of.includes(reactions.groupOf(at.tuple))) return [];
    if (each.at === 'leg') {
      if (event === undefined) return [];
      const number = reactions.leg.event(event);
      return at.tuple.legs.flatMap((_, which) =>
        (each.head !== undefined && each.head !== which) || !this.legHandles(at, which, number)
          ? []
          : [step(each, each.name + (which === 0 ? '' : ', second'), [reactions.legReacts(at, which, number)])],
      );
    }
    if (each.at === 'operator') {
      const { operator } = reactions;
      if (operator === undefined || event === undefined) return [];
      const number = operator.event(event);
      return isIgnored(operator, at.whole.operator, number)
        ? []
        : [step(each, each.name, reactions.reacts(at, 3, number))];
    }
    const { down } = at.tuple;
    const number = event === undefined ? undefined : reactions.child.event(event);
    if (each.effect === 'revoke handle') {
      if (at.tuple.revoked && !isEdited(reactions.assembly, 'child')) return [];
      const revoked = suffers(reactions, at, 1, each);
      const deaf = down || number === undefined;
      return [step(each, each.name, deaf ? [revoked] : reactions.reacts(revoked, 1, number))];
    }
    if (down !== (each.effect === 'restart') || number === undefined) return [];
    const isFelt = each.effect === 'crash' || each.effect === 'restart';
    if (!isFelt && isIgnored(reactions.child, at.tuple.child, number)) return [];
    return [step(each, each.name, reactions.reacts(suffers(reactions, at, 1, each), 1, number))];
  }

  /** Armed timers that the machine knows, each with its event. */
  private firing(armed: number, table: MachineTable): readonly Firing[] {
    if (armed === 0) return [];
    const all = remembered(this.timers, table, () =>
      this.reactions.assembly.timers.flatMap((name, index) => {
        const type = `TIMER.${name}`;
        const known = table.events.some((event) => event.type === type);
        return known ? [{ bit: 1 << index, index, name, event: table.event({ type }) }] : [];
      }),
    );
    return all.filter(({ bit }) => (armed & bit) !== 0);
  }
}

/** How the name of a step begins in which a message arrives. */
export const delivery = (event: EventObject, to: 'child' | 'leg'): string => `deliver ${eventKey(event)} to ${to}`;

const step = ({ budget }: Spontaneous, name: string, results: readonly PartialStep[]): Step =>
  budget === undefined ? { name, results } : { name, results, fault: true };
