/**
 * The plain loop: an assembly in time, from the same tables, facts and messages as the explorer. A run is a function of
 * (assembly, scenario, choices) and of nothing else. It has one head, and no log.
 */
import { MachineRefused, type MachineTable } from '../../../model/machine/table.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { Message, Output } from '../../../model/outputs.ts';
import type { ChildKind } from '../../../sims/model-checker/assembly.ts';
import type { ObservationSource } from '../../../sims/model-checker/observer.ts';
import { Facts } from '../../../sims/model-checker/state/facts.ts';
import { MAX_TRIGGERS_PER_STEP } from '../../../sims/model-checker/successors/triggers.ts';
import { type Choices, TOTAL_WEIGHT } from '../../../sims/run/choices.ts';
import { EventQueue } from '../../../sims/run/clock/event-queue.ts';
import { drawDuration, Timers } from '../../../sims/run/clock/timers.ts';
import { Counters } from '../../../sims/run/counters.ts';
import { OnlineMonitors } from '../../../sims/run/observations/online-monitors.ts';
import type { Recorder } from '../../../sims/run/observations/recorder.ts';
import type { PartyState } from '../../../sims/run/timeline/party-states.ts';
import type { RunOutcome, Simulation } from '../../../sims/system.ts';
import { MESSAGE_FAULTS, type TimedFaults, type TimedScenario } from './scenario.ts';
import type { Happening, Part, Party, Tables, Timed } from './timed.ts';

/** How long a message takes, and how soon something happens by itself by default, in ms. */
const LATENCY = 10;
const SOON = 20;
/** Mishaps come within eight times this. */
const SPREAD = 25;

const TO_CHILD = 0;
const TO_LEG = 1;
const HAPPENING = 2;
const TIMER = 3;

const LOST: ObservationBody = { type: 'fault', fault: 'message lost' };
const REPEATED: ObservationBody = { type: 'fault', fault: 'message repeated' };

export class TimedSimulator implements Simulation {
  readonly sites: readonly string[];
  readonly violatedAt: ArrayLike<number>;
  counters: Counters;
  recorder: Recorder | undefined;
  narrator: Pick<Recorder, 'stimulus'> | undefined;

  private readonly timed: Timed;
  private readonly scenario: TimedScenario;
  private readonly listener: OnlineMonitors;
  private readonly queue = new EventQueue();
  private readonly tables: Tables;
  private readonly kinds: readonly ChildKind[];
  private readonly parties: readonly Party[];
  private readonly states: Int32Array;
  private readonly facts: Facts;
  private readonly folds: readonly { readonly bit: number; readonly event: number }[];
  /** By party, then in the order of the assembly. */
  private readonly happenings: readonly Happening[];
  /** Per happening: it is on its way. */
  private readonly coming: Uint8Array;
  /** Per party and timer. */
  private readonly timers: Timers;
  private readonly orders = new Map<string, { readonly event: number; readonly legs: readonly number[] }>();
  private readonly messages: Message[] = [];
  private readonly messageNumbers = new Map<string, number>();
  /** Per child: the classes that facts count, for `Facts.over`; place 0 is not used. */
  private readonly classes: number[];
  private readonly places: Int32Array;
  private holding = 0;
  private choices: Choices = { pick: () => 0 };
  private now = 0;
  private cause = -1;
  private taken = 0;

  constructor(timed: Timed, scenario: TimedScenario) {
    const { assembly, judge, letters, names } = timed;
    const { children, kinds = [] } = assembly;
    this.timed = timed;
    this.scenario = scenario;
    this.listener = new OnlineMonitors(judge, letters, 1, children);
    this.violatedAt = this.listener.violatedAt;
    this.counters = new Counters(judge.monitors.length);
    this.tables = timed.tables;
    this.kinds = kinds;
    this.parties = [
      { part: 'head', place: -1, name: names.head },
      ...names.children.map((name, place): Party => ({ part: 'leg', place, name: `${names.head} for ${name}` })),
      ...names.children.map((name, place): Party => ({ part: 'child', place, name })),
      ...(assembly.operator === undefined ? [] : [{ part: 'operator', place: -1, name: names.operator } as const]),
    ];
    this.sites = [...this.parties.flatMap(({ name }) => [name, `to ${name}`]), 'further fates'];
    this.states = new Int32Array(this.parties.length);
    this.facts = new Facts(
      assembly.facts,
      kinds.map(({ group }) => group),
    );
    this.folds = assembly.triggers.map(({ fact, event }) => ({
      bit: 1 << this.facts.indexOf(fact),
      event: this.tableOf('head').event(event),
    }));
    this.happenings = [...this.parties.keys()].flatMap((party) => this.happeningsOf(party));
    this.coming = new Uint8Array(this.happenings.length);
    this.timers = new Timers(this.parties.length * assembly.timers.length);
    this.classes = Array.from({ length: children + 1 }, () => 0);
    this.places = Int32Array.from({ length: children + 1 }, (_, place) => place);
  }

  run(choices: Choices): RunOutcome {
    this.reset(choices);
    let quiet = true;
    for (let slot = this.queue.pop(); slot >= 0; slot = this.queue.pop()) {
      if (this.taken >= this.scenario.maximumEvents) {
        quiet = false;
        break;
      }
      this.now = this.queue.time;
      this.cause = this.queue.cause[slot] as number;
      const kind = this.queue.kind[slot] as number;
      if (kind === TIMER)
        this.fire(this.queue.firstArgument[slot] as number, this.queue.secondArgument[slot] as number);
      else this.dispatch(kind, this.queue.firstArgument[slot] as number, this.queue.secondArgument[slot] as number);
      this.expect();
    }
    this.narrator?.stimulus(this.now, 'end of run');
    if (quiet) this.hear(this.timed.end, -1);
    const { violated, hash } = this.listener;
    return { violated, events: this.taken, quiet, hash };
  }

  /** What the head remembers of a child is no party; its changes are among the observations. */
  standing(): readonly PartyState[] {
    return this.parties.flatMap(({ part, name }, index) =>
      part === 'leg' ? [] : [{ party: name, table: this.tableOf(part), state: this.states[index] as number }],
    );
  }

  private reset(choices: Choices): void {
    this.choices = choices;
    this.listener.reset(this.recorder, this.counters);
    this.queue.clear();
    this.states.fill(0);
    this.coming.fill(0);
    this.timers.reset();
    this.now = 0;
    this.cause = -1;
    this.taken = 0;
    this.narrator?.stimulus(0, 'it begins');
    this.hear(this.timed.assembly.observer.prologue, -1);
    this.look();
    this.planMishaps();
    this.expect();
  }

  private happeningsOf(party: number): readonly Happening[] {
    const { part, place } = this.parties[party] as Party;
    const { assembly, after, ignorable } = this.timed;
    const mishaps = assembly.spontaneous.filter(({ budget }) => budget !== undefined).map(({ name }) => name);
    return assembly.spontaneous
      .filter(
        ({ at, of }) =>
          part === at && (of === undefined || place < 0 || of.includes((this.kinds[place] as ChildKind).group)),
      )
      .map(({ name, event, when, budget }) => ({
        party,
        event: event === undefined ? null : this.tableOf(part).event(event),
        when: when === undefined ? 0 : 1 << this.facts.indexOf(when),
        isMishap: budget !== undefined,
        fault: MESSAGE_FAULTS.length + mishaps.indexOf(name),
        isIgnorable: budget !== undefined && ignorable.includes(budget),
        after: after[name] ?? SOON,
        name,
      }));
  }

  /** Each mishap comes at some moment, or not at all. */
  private planMishaps(): void {
    for (const [index, { party, isMishap }] of this.happenings.entries()) {
      if (!isMishap || !this.strikes(party * 2, 'mishap')) continue;
      this.push(1 + this.choices.pick(party * 2, 8) * SPREAD + this.late(party * 2), HAPPENING, party, index);
    }
  }

  /** Starts what would happen by itself now. */
  private expect(): void {
    for (let index = 0; index < this.happenings.length; index++) {
      const each = this.happenings[index] as Happening;
      if (each.isMishap || this.coming[index] === 1 || !this.canHappen(each)) continue;
      this.coming[index] = 1;
      this.push(each.after + this.late(each.party * 2), HAPPENING, each.party, index);
    }
  }

  private canHappen({ party, event, when }: Happening): boolean {
    return event !== null && (when === 0 || (this.holding & when) !== 0) && !this.ignores(party, event);
  }

  private tableOf(part: Part): MachineTable {
    const table = this.tables[part];
    if (table === undefined) throw new RangeError(`no machine is the ${part}`);
    return table;
  }

  private ignores(party: number, event: number): boolean {
    const table = this.tableOf((this.parties[party] as Party).part);
    return table.ignored[table.row(this.states[party] as number, event)] === 1;
  }

  // ---- choices and the queue -------------------------------------------------------------------------------------------

  /** Faults sit at the top of a menu, so that lowering a choice is benign. */
  private strikes(site: number, fault: keyof TimedFaults): boolean {
    const weight = this.scenario.faults[fault];
    const isDrawn = weight > 0 && this.choices.pick(site, TOTAL_WEIGHT) >= TOTAL_WEIGHT - weight;
    /** A mishap that is drawn is only planned; it is counted when it comes. */
    if (isDrawn && fault !== 'mishap') this.counters.strike(MESSAGE_FAULTS.indexOf(fault));
    return isDrawn;
  }

  private late(site: number): number {
    const { delays } = this.scenario;
    return this.strikes(site, 'delay') ? (delays[this.choices.pick(site, delays.length)] as number) : 0;
  }

  private push(after: number, kind: number, party: number, what: number): void {
    this.queue.push(this.now + after, kind, party, what, this.listener.observationCount - 1);
  }

  private dispatch(kind: number, party: number, what: number): void {
    const { assembly } = this.timed;
    const { name, part, place } = this.parties[party] as Party;
    if (kind === HAPPENING) {
      const each = this.happenings[what] as Happening;
      if (!each.isMishap) this.coming[what] = 0;
      const isTaken = this.canHappen(each);
      if (each.isMishap && (isTaken || each.isIgnorable)) this.counters.strike(each.fault);
      if (each.event === null || !isTaken) return;
      this.narrator?.stimulus(this.now, `${each.name} (${name})`);
      this.step(party, each.event);
      return;
    }
    const message = this.messages[what] as Message;
    const heard =
      kind === TO_LEG
        ? assembly.eventsAtLeg(message)
        : assembly.eventsAtChild(message, this.kinds[place] as ChildKind, false);
    const event = this.fateAmong(heard, party * 2 + 1);
    if (event === undefined) return;
    this.narrator?.stimulus(this.now, `${message.type} reaches ${name}`);
    this.step(party, this.tableOf(part).event(event));
  }

  /** The first is the usual one. */
  private fateAmong<Event extends object>(all: readonly Event[], site: number): Event | undefined {
    if (all.length < 2 || !this.strikes(site, 'fate')) return all[0];
    const apart = all.filter(this.timed.isDrawnApart);
    const others = all.slice(1).filter((each) => !apart.includes(each));
    const place = apart.length === 0 ? 0 : this.choices.pick(this.sites.length - 1, all.length - 1);
    return apart[place - others.length] ?? others[this.choices.pick(site, others.length)];
  }

  private fire(slot: number, start: number): void {
    if (!this.timers.fire(slot, start)) return;
    const { timers, observer } = this.timed.assembly;
    const [party, timer] = [Math.floor(slot / timers.length), slot % timers.length];
    const { name, part, place } = this.parties[party] as Party;
    this.narrator?.stimulus(this.now, `timer ${timers[timer]} fires at ${name}`);
    this.sayLetter(observer.fired(place < 0 ? 'head' : 'child', timer), place);
    this.step(party, this.tableOf(part).event({ type: `TIMER.${timers[timer]}` }));
  }

  private setTimer(party: number, output: Extract<Output, { readonly type: 'arm' | 'disarm' }>): void {
    const { assembly, durations } = this.timed;
    const slot = party * assembly.timers.length + assembly.timers.indexOf(output.timer);
    if (output.type === 'disarm') {
      this.timers.disarm(slot);
      return;
    }
    const resumed = output.mode === 'resume' ? this.timers.resumedAt(slot, this.now) : undefined;
    const at = resumed ?? this.now + (durations.get(output.timer) ?? drawDuration(this.choices, party * 2));
    this.push(at - this.now, TIMER, slot, this.timers.arm(slot, at));
  }

  // ---- machines --------------------------------------------------------------------------------------------------------

  /** One party reacts; then the head reacts to what it sees of all children, until it has nothing more to do. */
  private step(party: number, event: number): void {
    if (!this.react(party, event)) return;
    this.taken++;
    for (let fold = this.fold(), folds = 0; fold >= 0; fold = this.fold(), folds++) {
      if (folds === MAX_TRIGGERS_PER_STEP) throw this.endlessReaction(fold);
      this.taken++;
      this.react(0, fold);
    }
  }

  private endlessReaction(event: number): MachineRefused {
    const head = this.tableOf('head');
    const reaction = head.rowName(head.row(this.states[0] as number, event));
    return new MachineRefused(
      `${head.role}: it never comes to rest in ${reaction}; that reaction, or the order that it gives, must change a state`,
    );
  }

  private fold(): number {
    this.look();
    return this.folds.find(({ bit, event }) => (this.holding & bit) !== 0 && !this.ignores(0, event))?.event ?? -1;
  }

  /** Looks at all children again. */
  private look(): void {
    const { children } = this.timed.assembly;
    for (let place = 0; place < children; place++) {
      const leg = this.tableOf('leg').tags[this.states[1 + place] as number];
      const child = this.tableOf('child').tags[this.states[1 + children + place] as number];
      const has = (tag: string) => leg?.has(tag) === true || child?.has(tag) === true;
      this.classes[place + 1] = this.facts.testsPassedBy(has, this.kinds[place]?.group);
    }
    this.holding = this.facts.holdingIn(this.places, this.classes);
  }

  private react(party: number, event: number): boolean {
    const table = this.tableOf((this.parties[party] as Party).part);
    const row = table.heard(this.states[party] as number, event);
    if (table.ignored[row] === 1) return false;
    this.states[party] = table.next[row] as number;
    for (const output of table.outputs[row] as readonly Output[]) this.carryOut(party, output);
    return true;
  }

  private carryOut(party: number, output: Output): void {
    const { part, place } = this.parties[party] as Party;
    switch (output.type) {
      case 'observe':
        this.say(part, output.observation, place);
        return;
      case 'tell': {
        const { event, legs } = this.orderOf(output.order);
        for (const leg of legs) this.react(leg, event);
        return;
      }
      case 'send':
        this.send(part === 'leg' ? TO_CHILD : TO_LEG, place, output.message);
        return;
      case 'arm':
      case 'disarm':
        this.setTimer(party, output);
        return;
      default:
        throw new TypeError(`the plain loop has no output ${output.type}`);
    }
  }

  private orderOf(order: string): { readonly event: number; readonly legs: readonly number[] } {
    const known = this.orders.get(order);
    if (known !== undefined) return known;
    const groups = this.timed.assembly.recipientsOf(order);
    const legs = this.kinds.flatMap(({ group }, place) => (groups.includes(group) ? [1 + place] : []));
    const found = { event: this.tableOf('leg').event({ type: order }), legs };
    this.orders.set(order, found);
    return found;
  }

  private send(kind: number, place: number, message: Message): void {
    const to = 1 + place + (kind === TO_CHILD ? this.timed.assembly.children : 0);
    const site = to * 2 + 1;
    if (this.strikes(site, 'loss')) {
      this.say('engine', LOST, place);
      return;
    }
    const number = this.numberOf(message);
    this.push(LATENCY + this.late(site), kind, to, number);
    if (!this.strikes(site, 'duplication')) return;
    this.say('engine', REPEATED, place);
    this.push(LATENCY * 2 + this.late(site), kind, to, number);
  }

  private numberOf(message: Message): number {
    const key = JSON.stringify(message);
    const known = this.messageNumbers.get(key) ?? this.messages.push(message) - 1;
    this.messageNumbers.set(key, known);
    return known;
  }

  // ---- observations ----------------------------------------------------------------------------------------------------

  private say(speaker: ObservationSource, body: ObservationBody, place: number): void {
    this.sayLetter(this.timed.assembly.observer.emitted(speaker, 0, body, place >= 0), place);
  }

  private sayLetter(letter: number, place: number): void {
    const { observer } = this.timed.assembly;
    this.hear(place < 0 ? letter : observer.forGroup(letter, (this.kinds[place] as ChildKind).group), place);
  }

  private hear(letter: number, place: number): void {
    this.listener.observe(letter, 0, place, this.now, this.cause);
    this.cause = this.listener.observationCount - 1;
  }
}
