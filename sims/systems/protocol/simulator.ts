/**
 * The plain loop: a protocol of one's own in time, from the same charts as the explorer. A run is a function of (definition, number of
 * participants, scenario, choices) and of nothing else.
 */
import { MachineTable } from '../../../model/machine/table.ts';
import type { Output } from '../../../model/outputs.ts';
import type { Happening, OfParticipants, Part } from '../../../model/protocol/definition.ts';
import { type Choices, MENU } from '../../run/choices.ts';
import { EventQueue } from '../../run/event-queue.ts';
import { Listener } from '../../run/listener.ts';
import type { Recorder } from '../../run/recorder.ts';
import type { Standing } from '../../run/standing.ts';
import { Counters, type RunOutcome, type Simulation } from '../../system.ts';
import { type CompiledProtocol, participantName } from './compiled-protocol.ts';
import { MishapCountdowns, NETWORK_FAULTS } from './faults.ts';
import type { ProtocolFaults, ProtocolScenario } from './scenario.ts';

/** How long a message takes, and how soon something happens by itself if its definition does not say, in ms. */
const LATENCY = 10;
const SOON = 20;
/** Without `whereEnabled`: eighths of the time within which a mishap comes. */
const SPREAD = 15;

const MESSAGE = 0;
const HAPPENING = 1;
const TIMER = 2;

/** A party by its part and its place; of the coordinator there is one. */
interface Party {
  readonly part: Part;
  readonly place: number;
}

export class ProtocolSimulator implements Simulation {
  readonly sites: readonly string[];
  readonly violatedAt: ArrayLike<number>;
  recorder: Recorder | undefined;
  narrator: Pick<Recorder, 'stimulus'> | undefined;
  counters: Counters;

  private readonly compiled: CompiledProtocol;
  private readonly participants: number;
  private readonly scenario: ProtocolScenario;
  private readonly listener: Listener;
  private readonly queue = new EventQueue();
  private readonly tables: Readonly<Record<Part, MachineTable>>;
  private readonly parties: readonly Party[];
  private readonly states: Int32Array;
  private readonly events: readonly Happening[];
  private readonly happenings: readonly Happening[];
  /** Per happening: its event in the table of its part. */
  private readonly numbers: readonly number[];
  private readonly timers: readonly string[];
  /** Per party and event: it is on its way. */
  private readonly coming: Uint8Array;
  /** Per party and timer: which of its starts counts; 0 while it is off. */
  private readonly armed: Int32Array;
  /** Like `coming` and `armed`: the time on the clock at which it is due. */
  private readonly eventsDue: Float64Array;
  private readonly timersDue: Float64Array;
  /** Each mishap with each party that it can strike. */
  private readonly slots: readonly { readonly party: number; readonly index: number }[];
  private readonly countdowns: MishapCountdowns;
  /** How far the clock has jumped ahead of the queue. */
  private skipped = 0;
  private starts = 0;
  private choices: Choices = { pick: () => 0 };
  private now = 0;
  private cause = -1;
  private taken = 0;

  constructor(compiled: CompiledProtocol, participants: number, scenario: ProtocolScenario) {
    const { charts, events, mishaps, timers } = compiled.protocol;
    this.compiled = compiled;
    this.participants = participants;
    this.scenario = scenario;
    this.listener = new Listener(compiled.judge, compiled.letters, 1, participants);
    this.violatedAt = this.listener.violatedAt;
    this.counters = new Counters(compiled.judge.monitors.length);
    this.tables = {
      coordinator: new MachineTable(charts.coordinator),
      memory: new MachineTable(charts.memory),
      participant: new MachineTable(charts.participant),
    };
    const places = Array.from({ length: participants }, (_, place) => place);
    this.parties = [
      { part: 'coordinator', place: -1 },
      ...places.map((place) => ({ part: 'memory', place }) as const),
      ...places.map((place) => ({ part: 'participant', place }) as const),
    ];
    this.sites = this.parties.flatMap((party) => [nameOf(party), `to ${nameOf(party)}`]);
    this.states = new Int32Array(this.parties.length);
    this.events = events;
    this.happenings = [...events, ...mishaps];
    this.numbers = this.happenings.map(({ to, event }) => this.tables[to].event({ type: event }));
    this.timers = Object.keys(timers);
    this.coming = new Uint8Array(this.parties.length * events.length);
    this.armed = new Int32Array(this.parties.length * this.timers.length);
    this.eventsDue = new Float64Array(this.coming.length);
    this.timersDue = new Float64Array(this.armed.length);
    this.slots = this.parties.flatMap(({ part }, party) =>
      mishaps.flatMap(({ to }, mishap) => (to === part ? [{ party, index: events.length + mishap }] : [])),
    );
    this.countdowns = new MishapCountdowns(
      this.slots.map(({ party }) => party * 2),
      scenario.faults.mishap,
    );
  }

  run(choices: Choices): RunOutcome {
    this.reset(choices);
    let quiet = true;
    for (let slot = this.queue.pop(); slot >= 0; slot = this.queue.pop()) {
      if (this.taken >= this.scenario.maximumEvents) {
        quiet = false;
        break;
      }
      const before = this.taken;
      this.now = this.queue.time + this.skipped;
      this.cause = this.queue.cause[slot] as number;
      this.dispatch(this.queue.kind[slot] as number, this.queue.a[slot] as number, this.queue.b[slot] as number);
      if (this.taken > before) this.offerMishaps();
      this.expect();
    }
    this.narrator?.stimulus(this.now, 'end of run');
    if (quiet) this.say(this.compiled.letter('engine', { type: 'protocol.ended' }, false), -1);
    else
      for (const property of this.compiled.aboutTheEnd)
        this.counters.unjudged[property] = (this.counters.unjudged[property] as number) + 1;
    const { violated, hash } = this.listener;
    return { violated, events: this.taken, quiet, hash };
  }

  /** What the coordinator remembers of a participant is no party; its changes are among the observations. */
  standing(): readonly Standing[] {
    return this.parties.flatMap((party, index) =>
      party.part === 'memory'
        ? []
        : [{ party: nameOf(party), table: this.tableOf(index), state: this.states[index] as number }],
    );
  }

  private reset(choices: Choices): void {
    this.choices = choices;
    this.listener.reset(this.recorder, this.counters);
    this.queue.clear();
    for (const array of [this.states, this.coming, this.armed]) array.fill(0);
    this.now = 0;
    this.cause = -1;
    this.taken = 0;
    this.starts = 0;
    this.skipped = 0;
    this.narrator?.stimulus(0, 'the protocol begins');
    this.say(this.compiled.begun(this.participants), -1);
    if (this.scenario.whereEnabled) this.countdowns.reset(choices);
    else this.planMishaps();
    this.offerMishaps();
    this.expect();
  }

  /** Without `whereEnabled`, each mishap comes at some time or not at all, whether or not its chart then takes it. */
  private planMishaps(): void {
    for (const { party, index } of this.slots)
      if (this.strikes(party * 2, 'mishap'))
        this.push(1 + this.choices.pick(party * 2, 8) * SPREAD, HAPPENING, party, index);
  }

  /** After each step every enabled mishap may strike. A strike is a step too, so they are then offered again. */
  private offerMishaps(): void {
    for (let slot = 0; this.scenario.whereEnabled && slot < this.slots.length && this.isInFaultWindow; slot++) {
      const { party, index } = this.slots[slot] as (typeof this.slots)[number];
      if (!this.countdowns.isPlanned(slot) || !this.canHappen(party, index) || !this.countdowns.strikes(slot)) continue;
      this.cause = this.listener.seen - 1;
      this.happen(party, index);
      slot = -1;
    }
  }

  /** Starts what would happen by itself now. */
  private expect(): void {
    for (const party of this.parties.keys()) {
      for (const [index, { after = SOON }] of this.events.entries()) {
        const place = party * this.events.length + index;
        if (this.coming[place] === 1 || !this.canHappen(party, index)) continue;
        this.coming[place] = 1;
        this.eventsDue[place] = this.now + after;
        this.push(
          (after > SOON && this.overtakes(party * 2) ? 0 : after) + this.late(party * 2),
          HAPPENING,
          party,
          index,
        );
      }
    }
  }

  private canHappen(party: number, index: number): boolean {
    const { to, when } = this.happenings[index] as Happening;
    if (to !== this.parties[party]?.part || this.ignores(party, this.numbers[index] as number)) return false;
    if (when === undefined) return true;
    return 'of' in when ? this.holds(when) : when.every((each) => this.holds(each));
  }

  private holds(condition: OfParticipants): boolean {
    let count = 0;
    for (let place = 0; place < this.participants; place++) if (this.hasTag(place, condition.tag)) count++;
    switch (condition.of) {
      case 'every':
        return count === this.participants;
      case 'some':
        return count > 0;
      case 'no':
        return count === 0;
      case 'at least':
        return count >= condition.least;
    }
  }

  /** Whether a participant, or what is remembered of it, is in a state with this tag. */
  private hasTag(place: number, tag: string): boolean {
    const { memory, participant } = this.tables;
    return (
      memory.tags[this.states[1 + place] as number]?.has(tag) === true ||
      participant.tags[this.states[1 + this.participants + place] as number]?.has(tag) === true
    );
  }

  private tableOf(party: number): MachineTable {
    return this.tables[(this.parties[party] as Party).part];
  }

  private ignores(party: number, event: number): boolean {
    const table = this.tableOf(party);
    return table.ignored[table.row(this.states[party] as number, event)] === 1;
  }

  // ---- choices and the queue -------------------------------------------------------------------------------------------

  /** Faults sit at the top of a menu, so that lowering a choice is benign. */
  private strikes(site: number, fault: keyof ProtocolFaults): boolean {
    const weight = this.scenario.faults[fault];
    const isDrawn = weight > 0 && this.isInFaultWindow && this.choices.pick(site, MENU) >= MENU - weight;
    if (isDrawn && fault !== 'mishap') this.counters.strike(NETWORK_FAULTS.indexOf(fault));
    return isDrawn;
  }

  /** Faults end early enough for a correct protocol to come to its end. */
  private get isInFaultWindow(): boolean {
    return !this.scenario.whereEnabled || this.taken * 4 < this.scenario.maximumEvents;
  }

  /**
   * Whether everything else is so slow that this timer or event comes first, however long it waits. It is then queued without its wait,
   * and the clock jumps when it comes, so nothing happens before its time.
   */
  private overtakes(site: number): boolean {
    return this.scenario.whereEnabled === true && this.strikes(site, 'delay');
  }

  private waitUntil(due: number): void {
    this.skipped += Math.max(0, due - this.now);
    this.now = Math.max(due, this.now);
  }

  private late(site: number): number {
    const { delays } = this.scenario;
    return this.strikes(site, 'delay') ? (delays[this.choices.pick(site, delays.length)] as number) : 0;
  }

  private push(after: number, kind: number, party: number, what: number): void {
    this.queue.push(this.now - this.skipped + after, kind, party, what, this.listener.seen - 1);
  }

  private dispatch(kind: number, party: number, what: number): void {
    const table = this.tableOf(party);
    switch (kind) {
      case MESSAGE:
        this.narrate(`${table.events[what]?.type} reaches`, party);
        this.step(party, what);
        return;
      case HAPPENING: {
        const place = what < this.events.length ? party * this.events.length + what : -1;
        if (place >= 0) this.coming[place] = 0;
        if (!this.canHappen(party, what)) return;
        if (place >= 0) this.waitUntil(this.eventsDue[place] as number);
        this.happen(party, what);
        return;
      }
      case TIMER: {
        const timer = party * this.timers.length + (what % this.timers.length);
        if (this.armed[timer] !== Math.floor(what / this.timers.length)) return;
        this.armed[timer] = 0;
        const name = this.timers[what % this.timers.length] as string;
        const event = table.event({ type: `TIMER.${name}` });
        const fault = NETWORK_FAULTS.length + this.compiled.protocol.mishaps.length + (what % this.timers.length);
        if (!this.ignores(party, event)) this.counters.strike(fault);
        this.waitUntil(this.timersDue[timer] as number);
        this.narrate(`timer ${name} fires at`, party);
        this.step(party, event);
        return;
      }
    }
  }

  // ---- machines --------------------------------------------------------------------------------------------------------

  private happen(party: number, index: number): void {
    if (index >= this.events.length) this.counters.strike(NETWORK_FAULTS.length + index - this.events.length);
    this.narrate(`${this.happenings[index]?.name}:`, party);
    this.step(party, this.numbers[index] as number);
  }

  private step(party: number, event: number): void {
    const table = this.tableOf(party);
    const row = table.row(this.states[party] as number, event);
    if (table.ignored[row] === 1) return;
    this.taken++;
    this.states[party] = table.next[row] as number;
    for (const output of table.outputs[row] as readonly Output[]) this.carryOut(party, output);
  }

  private carryOut(party: number, output: Output): void {
    const { part, place } = this.parties[party] as Party;
    switch (output.type) {
      case 'observe':
        this.say(
          this.compiled.letter(part === 'participant' ? 'child' : 'coordinator', output.observation, place >= 0),
          place,
        );
        return;
      case 'tell': {
        const order = this.tables.memory.event({ type: output.order });
        for (let each = 0; each < this.participants; each++) this.step(1 + each, order);
        return;
      }
      case 'send':
        this.send(part === 'memory' ? 1 + this.participants + place : 1 + place, output.message.type);
        return;
      case 'arm':
      case 'disarm': {
        const index = this.timers.indexOf(output.timer);
        const timer = party * this.timers.length + index;
        this.armed[timer] = output.type === 'arm' ? ++this.starts : 0;
        if (output.type === 'disarm') return;
        const after = this.compiled.protocol.timers[output.timer] ?? 0;
        this.timersDue[timer] = this.now + after;
        const wait = this.overtakes(party * 2) ? this.late(party * 2) : after;
        this.push(wait, TIMER, party, this.starts * this.timers.length + index);
        return;
      }
      default:
        throw new TypeError(`a protocol of one's own has no output ${output.type}`);
    }
  }

  private send(to: number, message: string): void {
    const site = to * 2 + 1;
    const event = this.tableOf(to).event({ type: message });
    if (this.compiled.protocol.losesMessages && this.strikes(site, 'loss')) {
      this.fault(`${message} lost`);
      return;
    }
    this.push(LATENCY + this.late(site), MESSAGE, to, event);
    for (let copy = 2; (copy === 2 || this.scenario.whereEnabled) && this.strikes(site, 'duplication'); copy++) {
      this.fault(`${message} repeated`);
      this.push(LATENCY * copy + this.late(site), MESSAGE, to, event);
    }
  }

  // ---- observations ----------------------------------------------------------------------------------------------------

  private fault(fault: string): void {
    this.say(this.compiled.letter('engine', { type: 'fault', fault }, false), -1);
  }

  private narrate(what: string, party: number): void {
    this.narrator?.stimulus(this.now, `${what} ${nameOf(this.parties[party] as Party)}`);
  }

  private say(letter: number, place: number): void {
    this.listener.hears(letter, 0, place, this.now, this.cause);
    this.cause = this.listener.seen - 1;
  }
}

function nameOf({ part, place }: Party): string {
  if (part === 'coordinator') return 'coordinator';
  return part === 'participant' ? participantName(place) : `notes of ${participantName(place)}`;
}
