/**
 * Delegated tasks in time: both machines as tables, one queue, faults from a scenario, all monitors on. A run is a function of
 * (draft, delegation, scenario, choices) and of nothing else. Loops are plain, because there are only two parties.
 */
import type { DelegatorEvent } from '../../../model/delegation/delegator-events.ts';
import type { DelegationMessage } from '../../../model/delegation/messages.ts';
import type { OrganizationEvent } from '../../../model/delegation/organization-events.ts';
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import type { MachineTable } from '../../../model/machine/table.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { Output } from '../../../model/outputs.ts';
import type { Choices } from '../../run/choices.ts';
import { EventQueue } from '../../run/event-queue.ts';
import { Listener } from '../../run/listener.ts';
import type { Recorder } from '../../run/recorder.ts';
import type { Standing } from '../../run/standing.ts';
import { drawDuration, Timers } from '../../run/timers.ts';
import { Counters, type RunOutcome, type Simulation } from '../../system.ts';
import { resisted, withoutEffect } from './bad-luck.ts';
import { type Arrival, type Arrivals, arrivalsIn, type ByItself, byItselfIn } from './by-itself.ts';
import type { CompiledDelegation } from './compiled-delegation.ts';
import { taskName } from './delegation.ts';
import { TaskFaults } from './faults.ts';
import { type Planned, plannedFor } from './planned.ts';
import type { DelegationScenario } from './scenario.ts';
import { siteOf, sitesOf } from './sites.ts';
import {
  BY_ITSELF,
  CALL,
  DELEGATOR,
  LATENCY,
  ORGANIZATION,
  QUIET,
  ROLES,
  type Side,
  STANDING_STILL,
} from './timing.ts';

const MESSAGE = 0;
const STIMULUS = 1;
const TIMER = 2;
const RESTART = 3;

export class DelegationSimulator implements Simulation {
  readonly compiled: CompiledDelegation;
  readonly scenario: DelegationScenario;
  readonly sites: readonly string[];
  readonly listener: Listener;

  readonly violatedAt: ArrayLike<number>;
  recorder: Recorder | undefined;
  narrator: Pick<Recorder, 'stimulus'> | undefined;
  counters: Counters;
  now = 0;

  private readonly queue = new EventQueue();
  private readonly tables: readonly [MachineTable, MachineTable];
  private readonly letters = new Map<ObservationBody, number>();
  private choices: Choices = { pick: () => 0 };
  private cause = -1;
  private events = 0;
  private lastProgress = 0;
  private cutOffUntil = 0;
  /** From then on neither side hears of the other, until the organization returns. */
  private goneFrom = Number.POSITIVE_INFINITY;
  private readonly down: [boolean, boolean] = [false, false];
  private readonly states: readonly [Int32Array, Int32Array];
  /** Per task and entry of `BY_ITSELF`: it is on its way. */
  private readonly coming: Uint8Array;
  /** Per task and timer. */
  private readonly timers: Timers;
  private readonly faults: TaskFaults;
  private readonly planned: readonly Planned[];
  private readonly byItself: readonly ByItself[];
  private readonly arrivals: Arrivals;

  constructor(compiled: CompiledDelegation, scenario: DelegationScenario) {
    this.compiled = compiled;
    this.scenario = scenario;
    this.tables = [compiled.delegator, compiled.organization];
    const { tasks } = scenario;
    this.sites = sitesOf(tasks);
    this.listener = new Listener(compiled.judge, compiled.letters, tasks);
    this.violatedAt = this.listener.violatedAt;
    this.counters = new Counters(compiled.judge.monitors.length);
    this.states = [new Int32Array(tasks), new Int32Array(tasks)];
    this.coming = new Uint8Array(tasks * BY_ITSELF.length);
    this.timers = new Timers(tasks * compiled.timers.length);
    this.faults = new TaskFaults(scenario, this);
    this.planned = plannedFor(compiled.delegation.effects);
    this.byItself = byItselfIn(this.tables);
    this.arrivals = arrivalsIn(this.tables, this.planned);
  }

  run(choices: Choices): RunOutcome {
    this.reset(choices);
    const { queue, scenario } = this;
    let quiet = true;
    for (let slot = queue.pop(); slot >= 0; slot = queue.pop()) {
      if (queue.time > Math.max(this.lastProgress, scenario.faultWindow) + QUIET && !this.organizationReturns()) break;
      if (this.events >= scenario.maximumEvents) {
        quiet = false;
        break;
      }
      this.now = queue.time;
      this.cause = queue.cause[slot] as number;
      this.dispatch(queue.kind[slot] as number, queue.a[slot] as number, queue.b[slot] as number);
    }
    this.cause = -1;
    this.narrator?.stimulus(this.now, 'end of run');
    for (let task = 0; task < scenario.tasks; task++) this.say('engine', this.ended(quiet), task);
    const { violated, hash } = this.listener;
    return { violated, events: this.events, quiet, hash };
  }

  private ended(quiet: boolean): ObservationBody {
    return { type: 'task.ended', quiet, ...(this.now >= this.goneFrom ? { organization: 'gone' } : {}) };
  }

  /**
   * Closure can only be judged once both sides answer, so an organization that is gone returns when the run stands still. It stays away
   * if ending the run here violates a property, because its return would hide that.
   */
  private organizationReturns(): boolean {
    if (this.now < this.goneFrom) return false;
    const effects = this.listener.effectsOf(this.compiled.letter('engine', this.ended(true)));
    if (effects.some(({ violated }) => violated.length > 0) || effects.every(({ unjudged }) => unjudged.length === 0))
      return false;
    this.goneFrom = Number.POSITIVE_INFINITY;
    this.lastProgress = this.now;
    this.narrator?.stimulus(this.now, 'the organization returns');
    this.fault('the organization is reached again');
    return true;
  }

  standing(task: number): readonly Standing[] {
    const stateOf = (side: number) => this.states[side as Side][task] as number;
    return this.tables.map((table, side) => ({ party: ROLES[side as Side], table, state: stateOf(side) }));
  }

  private reset(choices: Choices): void {
    this.choices = choices;
    this.listener.reset(this.recorder, this.counters);
    this.queue.clear();
    this.now = 0;
    this.cause = -1;
    this.events = 0;
    this.lastProgress = 0;
    this.cutOffUntil = 0;
    this.down.fill(false);
    for (const array of [...this.states, this.coming]) array.fill(0);
    this.timers.reset();
    const { tasks, organizationLeaves } = this.scenario;
    this.faults.reset(choices);
    this.goneFrom = organizationLeaves
      ? CALL * choices.pick(1 + ORGANIZATION, 8, 'departure')
      : Number.POSITIVE_INFINITY;
    this.narrator?.stimulus(0, 'tasks delegated');
    for (let task = 0; task < tasks; task++) {
      this.sayLetter(this.compiled.delegated(), task);
      this.push(LATENCY * task, DELEGATOR, task, { type: 'DELEGATE' });
      for (const planned of this.planned) {
        const drawn = this.faults.plan(task, planned);
        if (drawn !== undefined) this.push(drawn.at, planned.side, task, drawn.event);
      }
    }
  }

  // ---- queue -----------------------------------------------------------------------------------------------------------

  private eventOf(side: Side, event: DelegatorEvent | OrganizationEvent): number {
    return this.tables[side].event(event);
  }

  private push(after: number, side: Side, task: number, event: DelegatorEvent | OrganizationEvent): void {
    this.queue.push(this.now + after, STIMULUS, task * 2 + side, this.eventOf(side, event), this.listener.seen - 1);
  }

  private dispatch(kind: number, a: number, b: number): void {
    const side = (a % 2) as Side;
    const task = Math.floor(a / 2);
    switch (kind) {
      case MESSAGE:
        if (!this.down[side]) this.deliver(side, task, b);
        return;
      case STIMULUS:
        this.arrives(side, task, b);
        return;
      case TIMER:
        this.fire(a, b);
        return;
      case RESTART:
        this.restart(side);
        return;
    }
  }

  /** A timer that runs out while its side is down fires only if the restart resumes it. */
  private fire(slot: number, start: number): void {
    const { timers } = this.compiled;
    const { name, side, fired } = timers[slot % timers.length] as (typeof timers)[number];
    const task = Math.floor(slot / timers.length);
    if (this.down[side] || !this.timers.fire(slot, start)) return;
    this.narrate(side, task, `timer ${name} fires at the`);
    this.sayLetter(fired, task);
    this.step(side, task, this.tables[side].event({ type: `TIMER.${name}` }));
  }

  /** What comes by itself: it finds a party down, unless it is the world's. */
  private arrives(side: Side, task: number, event: number): void {
    const table = this.tables[side];
    const { own, isOfTheWorld, canGetLost, fault } = this.arrivals[side][event] as Arrival;
    if (own >= 0) this.coming[task * BY_ITSELF.length + own] = 0;
    if (this.down[side] && !isOfTheWorld) {
      this.expect(side, task);
      return;
    }
    /** A repeated question brings it back. */
    if (canGetLost && this.faults.strikes(siteOf(task, 'work'), 'loss')) {
      this.fault(`${table.events[event]?.type} lost`, task);
      return;
    }
    const number = side === ORGANIZATION ? this.asTheWorldHasIt(task, event) : event;
    if (table.ignored[table.row(this.states[side][task] as number, number)] === 1) return;
    if (fault !== undefined) this.faults.count(fault);
    this.narrateEvent(side, task, number, 'at the');
    this.step(side, task, number);
  }

  /** A call may have no effect, and an effect may turn out to be irreversible when its reversal is tried. */
  private asTheWorldHasIt(task: number, event: number): number {
    const meant = this.tables[ORGANIZATION].events[event] as OrganizationEvent;
    const site = siteOf(task, 'work');
    const idle = withoutEffect(meant);
    if (idle !== undefined) return this.faults.strikes(site, 'idleCall') ? this.eventOf(ORGANIZATION, idle) : event;
    const others = resisted(meant);
    if (others.length === 0 || !this.faults.strikes(site, 'refusal')) return event;
    return this.eventOf(
      ORGANIZATION,
      others[others.length === 1 ? 0 : this.choices.pick(site, others.length, 'wholly')] as OrganizationEvent,
    );
  }

  private deliver(side: Side, task: number, event: number): void {
    const table = this.tables[side];
    const heard = side === ORGANIZATION ? this.asTheWorldHasIt(task, event) : event;
    /** An ignored message is narrated too, so that a replay under a draft that reacts to it differs at this step. */
    this.narrateEvent(side, task, heard, 'reaches the');
    if (table.ignored[table.row(this.states[side][task] as number, heard)] === 1) return;
    this.step(side, task, heard);
    this.maybeCrash(side);
  }

  private maybeCrash(side: Side): void {
    const site = 1 + side;
    if (!this.faults.strikes(site, side === DELEGATOR ? 'delegatorCrash' : 'organizationCrash')) return;
    this.down[side] = true;
    this.fault(`${ROLES[side]} is down`);
    this.queue.push(this.now + this.faults.duration('outages', site), RESTART, side, 0, this.listener.seen - 1);
  }

  private restart(side: Side): void {
    this.down[side] = false;
    const restart = this.tables[side].event({ type: 'RESTART' });
    for (let task = 0; task < this.scenario.tasks; task++) {
      this.narrate(side, task, 'RESTART of the');
      this.step(side, task, restart);
    }
  }

  // ---- machines --------------------------------------------------------------------------------------------------------

  private step(side: Side, task: number, event: number): void {
    const table = this.tables[side];
    const row = table.row(this.states[side][task] as number, event);
    this.events++;
    this.states[side][task] = table.next[row] as number;
    for (const output of table.outputs[row] as readonly Output[]) this.carryOut(side, task, output);
    this.expect(side, task);
  }

  private carryOut(side: Side, task: number, output: Output): void {
    switch (output.type) {
      case 'observe':
        this.say(ROLES[side], output.observation, task);
        if (output.observation.type === 'task.status' && this.faults.answersLate(task, this.compiled.delegation))
          this.push(LATENCY / 2, ORGANIZATION, task, { type: 'ANSWER.late' });
        return;
      case 'send':
        this.send(side, task, output.message as unknown as DelegationMessage);
        return;
      case 'arm':
      case 'disarm':
        this.setTimer(task, output);
        return;
      default:
        throw new TypeError(`no party of a delegation has the output ${output.type}`);
    }
  }

  private setTimer(task: number, output: Extract<Output, { readonly type: 'arm' | 'disarm' }>): void {
    const { timers } = this.compiled;
    const index = timers.findIndex(({ name }) => name === output.timer);
    const slot = task * timers.length + index;
    if (output.type === 'disarm') {
      this.timers.disarm(slot);
      return;
    }
    const resumed = output.mode === 'resume' ? this.timers.resumedAt(slot, this.now) : undefined;
    const at = resumed ?? this.now + (timers[index]?.duration ?? drawDuration(this.choices, siteOf(task, 'people')));
    this.queue.push(at, TIMER, slot, this.timers.arm(slot, at), this.listener.seen - 1);
  }

  /** Starts what comes by itself and would be taken now. */
  private expect(side: Side, task: number): void {
    for (let own = 0; own < this.byItself.length; own++) {
      const { of, event, after, first } = this.byItself[own] as ByItself;
      const place = task * BY_ITSELF.length + own;
      if (of !== side || this.coming[place] === 1) continue;
      if (!this.wouldTake(side, task, event) || (first >= 0 && this.wouldTake(side, task, first))) continue;
      this.coming[place] = 1;
      const site = siteOf(task, 'work');
      const late = this.faults.delay(site, 0);
      this.queue.push(this.now + after + late, STIMULUS, task * 2 + side, event, this.listener.seen - 1);
    }
  }

  private wouldTake(side: Side, task: number, event: number): boolean {
    const table = this.tables[side];
    return table.ignored[table.row(this.states[side][task] as number, event)] !== 1;
  }

  private send(from: Side, task: number, message: DelegationMessage): void {
    const to: Side = from === DELEGATOR ? ORGANIZATION : DELEGATOR;
    const site = siteOf(task, to === DELEGATOR ? 'to delegator' : 'to organization');
    if (this.now < this.cutOffUntil || this.now >= this.goneFrom) return;
    if (this.faults.strikes(site, 'partition')) {
      this.cutOffUntil = this.now + this.faults.duration('outages', site);
      this.fault('neither side reaches the other');
      return;
    }
    if (this.faults.strikes(site, 'loss')) {
      this.fault(`${message.type} lost`, task);
      return;
    }
    const event = this.compiled.heardAs(to === DELEGATOR ? 'delegator' : 'organization', message);
    this.post(to, task, event, this.faults.delay(site, LATENCY));
    if (this.faults.strikes(site, 'duplication')) {
      this.fault(`${message.type} repeated`, task);
      this.post(to, task, event, LATENCY + this.faults.duration('delays', site));
    }
    if (to === DELEGATOR) this.misroute(task, message, site);
  }

  private post(to: Side, task: number, event: number, after: number): void {
    this.queue.push(this.now + after, MESSAGE, task * 2 + to, event, this.listener.seen - 1);
  }

  /** Evidence of one task reaches the record of its neighbour. */
  private misroute(task: number, message: DelegationMessage, site: number): void {
    const { tasks } = this.scenario;
    if (message.type !== 'EVIDENCE' || tasks === 1) return;
    if (message.says !== 'reversed' && message.says !== 'nothing') return;
    if (!this.faults.strikes(site, 'forgery')) return;
    const event = this.eventOf(DELEGATOR, { ...message, flaw: 'other task' });
    this.post(DELEGATOR, (task + 1) % tasks, event, this.faults.delay(site, LATENCY));
  }

  // ---- observations ----------------------------------------------------------------------------------------------------

  private fault(fault: string, task = 0): void {
    this.sayLetter(this.compiled.letter('engine', { type: 'fault', fault }), task);
  }

  private narrate(side: Side, task: number, what: string): void {
    this.narrator?.stimulus(this.now, `${what} ${ROLES[side]} (${taskName(this.compiled.delegation, task)})`);
  }

  private narrateEvent(side: Side, task: number, event: number, how: 'at the' | 'reaches the'): void {
    if (this.narrator === undefined) return;
    const key = eventKey(this.tables[side].events[event] as EventObject);
    this.narrate(side, task, `${key.replace('.unseen', '')} ${how}`);
  }

  private say(role: 'delegator' | 'organization' | 'engine', body: ObservationBody, task: number): void {
    const known = this.letters.get(body);
    const letter = known ?? this.compiled.letter(role, body);
    if (known === undefined && role !== 'engine') this.letters.set(body, letter);
    if (!STANDING_STILL.has(body.type)) this.lastProgress = this.now;
    this.sayLetter(letter, task);
  }

  private sayLetter(letter: number, task: number): void {
    this.listener.hears(letter, task, -1, this.now, this.cause);
    this.cause = this.listener.seen - 1;
  }
}
