/**
 * Everything that a run reads and changes. Parties, states, events and observations are integers, and the state is in
 * typed arrays that are reused from run to run, so that a run allocates nothing for an event.
 */
import { startOfChild } from '../../model/composite/machines.ts';
import { BOUNDS } from '../../model/names.ts';
import { MAX_LETTERS } from '../../properties/joint-monitor.ts';
import type { Act } from '../composite/act.ts';
import type { CompiledDraft } from '../composite/compiled-draft.ts';
import { type EngineLetters, engineLettersOf } from '../composite/engine-letters.ts';
import { FAULT_CLASSES, type Scenario } from '../composite/scenario.ts';
import { type Choices, MENU } from '../run/choices.ts';
import { EventQueue } from '../run/event-queue.ts';
import type { Recorder } from '../run/recorder.ts';
import { Counters, type Simulation } from '../system.ts';
import { BENIGN, classesOf, DELAY, LOSE, type Menu, type Menus, meaningOf, menusOf } from './menus.ts';
import { Observed } from './observed.ts';
import { Roster } from './roster.ts';
import { type Timing, timingOf } from './timing.ts';
import { PROMISED, type Sites, sitesOf, Wiring } from './wiring.ts';

export const NO_PARTY = -1;
/** The cause of an event that no observation has led to. */
export const NO_CAUSE = -1;

type Listeners = Pick<Simulation, 'counters' | 'recorder' | 'narrator'>;
type ArrayKind<View> = new (buffer: ArrayBuffer, offset: number, length: number) => View;

export class RunState {
  readonly compiled: CompiledDraft;
  readonly act: Act;
  readonly scenario: Scenario;
  readonly roster: Roster;
  readonly timing: Timing;
  readonly wiring: Wiring;
  readonly letters: EngineLetters;
  readonly sites: Sites;
  readonly menus: Menus;
  readonly timersPerInstance: number;

  /** A faulty log keeps composites that have the same id in one register. */
  readonly sharesRegister: boolean;
  /** M-16: a faulty sink has one lock for all its composites. */
  readonly sharesLock: boolean;
  /** PY-01a: a faulty sink applies a decision to whatever is pending. */
  readonly mixesUpDecisions: boolean;
  /** CEF-LOG-08: the coordinator's own journal replaces the log, and children cannot ask it. */
  readonly hasNoLog: boolean;

  readonly queue: EventQueue;
  choices: Choices = { pick: () => 0 };
  counters: Counters;
  recorder: Recorder | undefined;
  narrator: Simulation['narrator'];
  now = 0;
  /** Faults happen only until `timing.heal`. */
  isInFaultWindow = false;
  /** The number of events that have happened. */
  events = 0;
  /** The fault classes that are on in this run, as bits. */
  faultClasses = 0;
  private readonly classesOfScenario: number;

  readonly observed: Observed;
  /** The number of observations so far. */
  observations = 0;
  /** The observation that has led to the next one. */
  cause = NO_CAUSE;
  lastProgressAt = 0;
  /** For each letter, what it means to the engine. This is a cache, which outlives the run. */
  readonly letterMeanings = new Uint8Array(MAX_LETTERS);

  /** The states of the machines. Heads and legs of the second coordinator come after those of the first. */
  readonly heads: Int32Array;
  readonly legs: Int32Array;
  readonly children: Int32Array;
  readonly logs: Int32Array;
  readonly operators: Int32Array;
  /** For each head, 1 if it is known that no condition on its legs moves it. */
  readonly isHeadAtRest: Uint8Array;
  /** The first state of each child. It is empty if all begin at 0. */
  private readonly firstStates: readonly number[];

  /** For each party. */
  readonly isDown: Uint8Array;
  readonly crashes: Int32Array;
  readonly cutOffUntil: Float64Array;
  readonly noLogUntil: Float64Array;
  /** The last event that excuses a delay: a restart, the return of the log, or a reply of the log. */
  readonly lastExcuseAt: Float64Array;

  /** For each timer of each instance. An event of an older generation is that of a timer that has been set again. */
  readonly timerGenerations: Int32Array;
  readonly isArmed: Uint8Array;
  readonly timerDeadlines: Float64Array;

  /** For each instance, the number of its latest access to the log, and whether that is under way. */
  readonly logCalls: Int32Array;
  readonly awaitsLog: Uint8Array;
  /** For each bound of each instance. */
  readonly isWatched: Uint8Array;

  /** For each composite. */
  readonly hasPromise: Uint8Array;
  readonly coordinatorReachedLog: Uint8Array;
  readonly isHandleRevoked: Uint8Array;
  /** A promise was broken by force, so A4 does not hold. */
  readonly wasStopped: Uint8Array;
  /** For each child of each composite. */
  readonly isChildRevoked: Uint8Array;

  /** The party that will never reach the log again. */
  partyWithoutLog = NO_PARTY;
  hasSlowClock = false;
  /** The child that the operator's act is about. */
  operatorTarget = 0;

  /** The bytes of all the arrays above, so that one call clears them. */
  private readonly memory: Uint8Array;

  constructor(compiled: CompiledDraft, act: Act, scenario: Scenario) {
    const roster = new Roster(act, scenario);
    const { children, composites, parties, instances } = roster;
    const { rules, written } = compiled.draft;
    this.compiled = compiled;
    this.act = act;
    this.scenario = scenario;
    this.roster = roster;
    this.timing = timingOf(act, scenario, written?.timers);
    this.wiring = new Wiring(compiled, act, roster.preparing, roster.required);
    this.letters = engineLettersOf(compiled);
    this.sites = sitesOf(act);
    this.menus = menusOf(scenario);
    this.timersPerInstance = compiled.timers.length;
    this.classesOfScenario = classesOf(scenario);

    this.sharesRegister = scenario.sameId && rules.cdlKey === 'id';
    this.sharesLock = rules.locks === 'per_sink' && composites > 1;
    this.mixesUpDecisions = rules.decisionFor === 'whatever_is_pending' && composites > 1;
    this.hasNoLog = rules.profile === 'mitigation_nocdl';

    this.queue = new EventQueue(this.timing.base);
    this.counters = new Counters(compiled.monitors.length);
    this.observed = new Observed(compiled, composites, children);
    const starts = Array.from({ length: composites * children }, (_, index) =>
      startOfChild(compiled.draft, index % children, roster.preparing),
    );
    this.firstStates = starts.some((state) => state !== 0) ? starts : [];

    const mostBytesForOne = 128 + 16 * this.timersPerInstance + BOUNDS.length;
    const buffer = new ArrayBuffer((instances + parties) * mostBytesForOne + 256);
    let used = 0;
    const allocate = <View extends ArrayBufferView>(kind: ArrayKind<View>, length: number): View => {
      const view = new kind(buffer, used, length);
      used += Math.ceil(view.byteLength / 8) * 8;
      return view;
    };
    this.heads = allocate(Int32Array, 2 * composites);
    this.legs = allocate(Int32Array, 2 * composites * children);
    this.children = allocate(Int32Array, composites * children);
    this.logs = allocate(Int32Array, composites);
    this.operators = allocate(Int32Array, composites);
    this.isHeadAtRest = allocate(Uint8Array, 2 * composites);
    this.isDown = allocate(Uint8Array, parties);
    this.crashes = allocate(Int32Array, parties);
    this.cutOffUntil = allocate(Float64Array, parties);
    this.noLogUntil = allocate(Float64Array, parties);
    this.lastExcuseAt = allocate(Float64Array, parties);
    this.timerGenerations = allocate(Int32Array, instances * this.timersPerInstance);
    this.isArmed = allocate(Uint8Array, instances * this.timersPerInstance);
    this.timerDeadlines = allocate(Float64Array, instances * this.timersPerInstance);
    this.logCalls = allocate(Int32Array, instances);
    this.awaitsLog = allocate(Uint8Array, instances);
    this.isWatched = allocate(Uint8Array, instances * BOUNDS.length);
    this.hasPromise = allocate(Uint8Array, composites);
    this.coordinatorReachedLog = allocate(Uint8Array, composites);
    this.isHandleRevoked = allocate(Uint8Array, composites);
    this.wasStopped = allocate(Uint8Array, composites);
    this.isChildRevoked = allocate(Uint8Array, composites * children);
    this.memory = new Uint8Array(buffer, 0, used);
  }

  /** Returns to the moment before a run. In a swarm, the run's first choice says which fault classes are on. */
  reset(choices: Choices, { counters, recorder, narrator }: Listeners): void {
    this.choices = choices;
    this.counters = counters;
    this.recorder = recorder;
    this.narrator = narrator;
    this.queue.clear();
    this.recorder?.clear();
    this.now = 0;
    this.isInFaultWindow = this.timing.heal > 0;
    this.events = 0;
    this.observations = 0;
    this.cause = NO_CAUSE;
    this.lastProgressAt = 0;
    this.memory.fill(0);
    if (this.firstStates.length > 0) this.children.set(this.firstStates);
    this.partyWithoutLog = NO_PARTY;
    this.hasSlowClock = false;
    this.faultClasses = this.classesOfScenario;
    if (this.scenario.swarm && this.faultClasses !== 0)
      this.faultClasses &= choices.pick(this.sites.swarm, 1 << FAULT_CLASSES.length);
  }

  /** Queues an event, whose cause is the latest observation. `entries.ts` says what `a` and `b` are. */
  schedule(at: number, kind: number, a: number, b: number): void {
    this.queue.push(at, kind, a, b, this.observations - 1);
  }

  /**
   * Draws the fault at a choice point, or `BENIGN`. A caller that carries out only some fault classes names those as
   * `counted`.
   */
  drawFault(menu: Menu, site: number, counted: number = this.faultClasses, question = 'fault'): number {
    if (!this.isInFaultWindow || (menu.any & this.faultClasses) === 0) return BENIGN;
    const choice = this.choices.pick(site, MENU, question);
    const injected = (menu.classes[choice] as number) & this.faultClasses & counted;
    if (injected !== 0) this.counters.strike(31 - Math.clz32(injected));
    return meaningOf(menu, choice, this.faultClasses);
  }

  /** Draws one of the scenario's delays. */
  drawDelay(site: number): number {
    const { delays } = this.timing;
    return delays[this.choices.pick(site, MENU, 'delay') % delays.length] as number;
  }

  /** How long a message or an access to the log takes under this fault. */
  latencyUnder(fault: number): number {
    return fault >= DELAY && fault < LOSE ? (this.timing.delays[fault - DELAY] as number) : this.timing.base;
  }

  /** When an outage ends that begins now. `length` is its place among the scenario's lengths. */
  endOfOutage(length: number): number {
    return Math.min(this.timing.heal, this.now + (this.timing.outages[length] as number));
  }

  /** Whether enough children have promised for the join rule: all that can prepare, or fewer for a quorum. */
  haveEnoughPromised(composite: number): boolean {
    const first = composite * this.roster.children;
    let promised = 0;
    for (let child = first; child < first + this.roster.preparing; child++) {
      if ((this.wiring.childFlags(this.children[child] as number) & PROMISED) !== 0) promised++;
    }
    return promised >= this.wiring.promisesNeeded;
  }
}
