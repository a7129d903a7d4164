/**
 * The discrete-event simulator: machines as tables, a virtual clock, one queue, faults from a scenario, all monitors
 * on. A run is a function of (draft, act, scenario, choices) and of nothing else.
 *
 * This file is the hot loop: parties, instances, events and observations are integers, state is in typed arrays that
 * are reused from run to run, and nothing is allocated per event. Party 0 is the coordinator, party i + 1 the sink of
 * child i, then come the second coordinator and the operator. One party hosts its instances of every composite, so a
 * crash of a sink affects all of them. Instances are numbered [head][child: composite * n + i][second head][operator];
 * legs are numbered like children, with those of the second coordinator after the others.
 */

import { startOfChild } from '../../model/composite/machines.ts';
import { MachineRefused } from '../../model/machine/table.ts';
import { BOUNDS, TIMERS, type Timer } from '../../model/names.ts';
import { LOG_REPLIES } from '../../model/outputs.ts';
import { MAX_LETTERS } from '../../properties/joint-monitor.ts';
import { type Act, compositeName, misfitOf } from '../composite/act.ts';
import {
  CAS_ABORT,
  CAS_COMMIT_GUARDED,
  type CompiledDraft,
  PREPARE_MESSAGE,
  PREPARE_RETRY,
  READ,
} from '../composite/compiled-draft.ts';
import { type EngineLetters, engineLettersOf, SECOND, type Side } from '../composite/engine-letters.ts';
import {
  ANSWER,
  ARM,
  CALL,
  DISARM,
  END,
  LATER,
  OBSERVE,
  OPERATIONS,
  SEND_LEG,
  TELL,
} from '../composite/machine-program.ts';
import type { Poke } from '../composite/mishaps.ts';
import { FAULT_CLASSES, type Scenario } from '../composite/scenario.ts';
import { type Choices, MENU } from '../run/choices.ts';
import { EventQueue } from '../run/event-queue.ts';
import type { Recorder } from '../run/recorder.ts';
import type { Standing } from '../run/standing.ts';
import { Counters, type RunOutcome, type Simulation } from '../system.ts';
import {
  BOUND,
  LOG_ATOMIC,
  LOG_EFFECT,
  LOG_REPLY,
  LOG_UP,
  LOG_WRITE,
  MESSAGE_TO_CHILD,
  MESSAGE_TO_LEG,
  POKE,
  RESTART,
  START,
  SWEEP,
  TIMER,
} from './entries.ts';
import * as menu from './menus.ts';
import { describeEvent, nameIn, partyName } from './narration.ts';
import { Observed } from './observed.ts';
import { applyPoke, type Engine } from './pokes.ts';
import { type Timing, timingOf } from './timing.ts';
import { IN_HOLD, PROMISED, type Sites, sitesOf, Wiring } from './wiring.ts';

const T_PREPARE = BOUNDS.indexOf('T_prepare');
const T_ABORT = BOUNDS.indexOf('T_abort');
const T_HOLD = BOUNDS.indexOf('T_hold');
const T_CLOSE = BOUNDS.indexOf('T_close');
const T_COLLECT = BOUNDS.indexOf('T_collect');

const timer = (name: Timer): number => TIMERS.indexOf(name);
const RESERVATION = timer('reservation');
const DEADLINE = timer('deadline');
const READ_UNKNOWN = LOG_REPLIES.indexOf('READ.unknown');
const CAS_UNKNOWN = LOG_REPLIES.indexOf('CAS.unknown');
const CAS_WON = LOG_REPLIES.indexOf('CAS.won');
const ANSWERS_LATER = -1;
const SILENT = -2;
const CAS_REFUSED_NO_VALUE = LOG_REPLIES.indexOf('CAS.refused_no_value');

/** Observations that show that a run still makes progress. Retries, repeated reads and repeated decisions do not. */
const PROGRESS: ReadonlySet<string> = new Set([
  'prepared',
  'rejected',
  'tombstone',
  'vote.received',
  'log.effective',
  'posted',
  'released',
  'dropped',
  'cannot.post',
  'posting',
  'revoked',
  'operator.act',
  'effect.changed',
  'compensation.issued',
  'compensation.posted',
  'receipt',
  'declared',
  'crashed',
  'restarted',
  'log.down',
  'log.up',
]);

/** What an observation means to the engine itself, as bits. */
const MADE_PROGRESS = 1;
const FIRST_PROMISE = 2;
const HELD = 4;
const COMMIT_RECORDED = 8;
/** Set for every letter that was looked at, so that 0 stands for a new one. */
const NO_MEANING = 16;

export class Simulator implements Engine, Simulation {
  readonly compiled: CompiledDraft;
  readonly act: Act;
  readonly scenario: Scenario;
  /** Names of the sites at which a run asks for choices, in index order; finitely many per scenario. */
  readonly sites: readonly string[];
  counters: Counters;
  recorder: Recorder | undefined;
  /** Names every stimulus in words. This is the expensive half of recording, so it is requested separately. */
  narrator: Pick<Recorder, 'stimulus'> | undefined;
  /** Per monitor: `seq` of the observation that completed its first violation in the last run, or -1. */
  readonly violatedAt: Int32Array;

  private readonly queue: EventQueue;
  choices: Choices = { pick: () => 0 };
  now = 0;
  private obs = 0;
  cause = -1;
  private events = 0;
  private lastProgress = 0;
  private readonly observed: Observed;

  readonly n: number;
  /** Number of timers per instance. */
  private readonly timers: number;
  /** The first state of each child; empty if all begin at 0. */
  private readonly firstStates: readonly number[];
  readonly required: number;
  /** Number of required children that can prepare; they come first. */
  readonly preparing: number;
  readonly composites: number;
  private readonly coordinators: number;
  private readonly secondHeads: number;
  private readonly operators: number;
  private readonly parties: Int32Array;
  private readonly compositesOf: Int32Array;
  /** The children before this one are all required and can prepare. */
  private readonly plain: number;
  private readonly optional: Uint8Array;
  private readonly unprepared: Uint8Array;
  private readonly heads: Int32Array;
  /** Per head: 1 if it is known that no fold moves it in its present state and those of its legs. */
  private readonly atRest: Uint8Array;
  private readonly legs: Int32Array;
  private readonly children: Int32Array;
  private readonly logs: Int32Array;
  private readonly operatorStates: Int32Array;
  private readonly down: Uint8Array;
  private readonly crashes: Int32Array;
  private readonly cutOffUntil: Float64Array;
  private readonly noLogUntil: Float64Array;
  private readonly generation: Int32Array;
  private readonly armed: Uint8Array;
  private readonly deadline: Float64Array;
  private readonly calls: Int32Array;
  /** Per instance: an access to the log is under way. */
  private readonly pending: Uint8Array;
  /** Per party: the last event that excuses a delay: a restart, the log becoming reachable, an answer of the log. */
  private readonly lastTrouble: Float64Array;
  private readonly watched: Uint8Array;
  private readonly promised: Uint8Array;
  private readonly attempted: Uint8Array;
  readonly childRevoked: Uint8Array;
  readonly handleRevoked: Uint8Array;
  readonly stopped: Uint8Array;
  private goneParty = -1;
  private slowClock = false;
  /** The child that an operator's act is about. */
  operatorTarget = 0;

  /** The bytes of all arrays that begin a run as zeros, so that one call clears them. */
  private readonly memory: Uint8Array;

  readonly timing: Timing;
  readonly site: Sites;
  readonly wiring: Wiring;
  readonly menus: menu.Menus;
  /** The fault classes that are on in this run. */
  private on = 0;
  private readonly scenarioClasses: number;
  inWindow = false;
  readonly letters: EngineLetters;
  private readonly issued: number;
  private readonly meanings = new Uint8Array(MAX_LETTERS);
  private readonly sharedRegister: boolean;
  private readonly sharedLock: boolean;
  private readonly sharedPending: boolean;
  private readonly globalA6: boolean;
  /** CEF-LOG-08: the coordinator's own journal replaces the log, and children cannot ask it. */
  private readonly withoutLog: boolean;

  constructor(compiled: CompiledDraft, act: Act, scenario: Scenario) {
    this.compiled = compiled;
    this.act = act;
    this.scenario = scenario;
    const n = act.children.length;
    const C = scenario.composites;
    const parties = n + 3;
    const T = compiled.timers.length;
    this.timers = T;
    this.n = n;
    this.composites = C;
    this.coordinators = scenario.coordinators;
    this.secondHeads = C + C * n;
    this.operators = this.secondHeads + C;
    const instances = this.operators + C;
    this.parties = Int32Array.from({ length: instances }, (_, instance) =>
      instance < C
        ? 0
        : instance < this.secondHeads
          ? ((instance - C) % n) + 1
          : instance < this.operators
            ? n + 1
            : n + 2,
    );
    this.compositesOf = Int32Array.from({ length: instances }, (_, instance) =>
      instance < C
        ? instance
        : instance < this.secondHeads
          ? Math.floor((instance - C) / n)
          : (instance - this.secondHeads) % C,
    );
    const misfit = misfitOf(act, compiled.draft.rules.profile);
    if (misfit !== undefined) throw new RangeError(`${misfit.pointer}: ${misfit.reason}`);
    /** A scenario can make the last child optional if no child is optional or dispensable by rule. */
    const optionalLast = scenario.optional && act.joinRule === 'ALL_REQUIRED' && n > 1;
    const isRequired = act.children.map(({ required }, index) => required && !(optionalLast && index === n - 1));
    this.optional = Uint8Array.from(isRequired, (required) => (required ? 0 : 1));
    this.required = isRequired.filter((required) => required).length;
    const isUnprepared = act.children.map(({ noPrepare }, index) => isRequired[index] === true && noPrepare === true);
    this.unprepared = Uint8Array.from(isUnprepared, Number);
    this.preparing = this.required - isUnprepared.filter((each) => each).length;
    this.plain = [...isRequired, false].findIndex((required, index) => !required || isUnprepared[index]);
    const starts = Array.from({ length: C * n }, (_, index) => startOfChild(compiled.draft, index % n, this.preparing));
    this.firstStates = starts.some((state) => state !== 0) ? starts : [];
    this.counters = new Counters(compiled.monitors.length);
    /** No instance or party needs more than this many bytes. */
    const buffer = new ArrayBuffer((instances + parties) * (128 + 16 * T + BOUNDS.length) + 256);
    let used = 0;
    const carve = <View extends ArrayBufferView>(
      kind: new (buffer: ArrayBuffer, offset: number, length: number) => View,
      length: number,
    ): View => {
      const view = new kind(buffer, used, length);
      used += Math.ceil(view.byteLength / 8) * 8;
      return view;
    };
    this.heads = carve(Int32Array, C * 2);
    this.atRest = carve(Uint8Array, C * 2);
    this.legs = carve(Int32Array, C * n * 2);
    this.children = carve(Int32Array, C * n);
    this.logs = carve(Int32Array, C);
    this.operatorStates = carve(Int32Array, C);
    this.down = carve(Uint8Array, parties);
    this.crashes = carve(Int32Array, parties);
    this.cutOffUntil = carve(Float64Array, parties);
    this.noLogUntil = carve(Float64Array, parties);
    this.lastTrouble = carve(Float64Array, parties);
    this.generation = carve(Int32Array, instances * T);
    this.armed = carve(Uint8Array, instances * T);
    this.deadline = carve(Float64Array, instances * T);
    this.calls = carve(Int32Array, instances);
    this.pending = carve(Uint8Array, instances);
    this.watched = carve(Uint8Array, instances * BOUNDS.length);
    this.promised = carve(Uint8Array, C);
    this.attempted = carve(Uint8Array, C);
    this.childRevoked = carve(Uint8Array, C * n);
    this.handleRevoked = carve(Uint8Array, C);
    this.stopped = carve(Uint8Array, C);
    this.observed = new Observed(compiled, C, n);
    this.violatedAt = this.observed.violatedAt;
    this.memory = new Uint8Array(buffer, 0, used);

    this.timing = timingOf(act, scenario, compiled.draft.written?.timers);
    this.wiring = new Wiring(compiled, act, this.preparing, this.required);
    this.letters = engineLettersOf(compiled);
    const joinRule = optionalLast ? 'ALL_THEN_OPTIONAL' : act.joinRule;
    const children = act.children.map(({ child }, index) => ({
      child,
      required: isRequired[index] === true,
      ...(isUnprepared[index] === true ? { unprepared: true } : {}),
    }));
    this.issued = this.letters.issued(children, joinRule);
    this.site = sitesOf(act);
    this.queue = new EventQueue(this.timing.base);
    this.sites = this.site.names;
    this.scenarioClasses = menu.classesOf(scenario);
    this.menus = menu.menusOf(scenario);
    const { rules, switches } = compiled.draft;
    this.sharedRegister = scenario.sameId && rules.cdlKey === 'id';
    this.sharedPending = rules.decisionFor === 'whatever_is_pending' && C > 1;
    this.sharedLock = rules.locks === 'per_sink' && C > 1;
    this.withoutLog = rules.profile === 'mitigation_nocdl';
    this.globalA6 = switches.A6_scope === 'global';
  }

  /** Runs until nothing happens any more, or until the event limit. */
  run(choices: Choices): RunOutcome {
    this.reset(choices);
    const { queue } = this;
    let quiet = true;
    for (;;) {
      const slot = queue.pop();
      if (slot < 0) break;
      if (queue.time > Math.max(this.lastProgress, this.timing.heal) + this.timing.quietWindow) break;
      if (this.events >= this.scenario.maximumEvents) {
        quiet = false;
        break;
      }
      this.now = queue.time;
      this.inWindow = this.now < this.timing.heal;
      this.cause = queue.cause[slot] as number;
      this.dispatch(queue.kind[slot] as number, queue.a[slot] as number, queue.b[slot] as number);
    }
    this.narrator?.stimulus(this.now, 'end of run');
    this.cause = -1;
    for (let c = 0; c < this.composites; c++) {
      /**
       * A7 (AMB-07): a child was PREPARED, or a coordinator decides. One that is up must do so, unless the draft lets a
       * restarted coordinator wait; then only an attempt that reached the log counts.
       */
      const decides =
        this.attempted[c] === 1 || (this.down[0] === 0 && this.compiled.draft.rules.restartPolicy !== 'wait');
      const A7 = this.promised[c] === 1 || decides;
      const up = this.down[0] === 0 || (this.coordinators === 2 && this.down[this.n + 1] === 0);
      /** Without a log, all parties must be able to reach the coordinator instead. */
      const A6 = (this.goneParty < 0 || this.globalA6) && (up || !this.withoutLog);
      this.emit(this.letters.runEnded({ quiet, A4: this.stopped[c] === 0, A6, A7, up }), c, -1);
    }
    const violated = this.observed.judge(this.obs, this.counters);
    return { violated, events: this.events, quiet, hash: this.observed.hash };
  }

  private reset(choices: Choices): void {
    this.choices = choices;
    this.queue.clear();
    this.recorder?.clear();
    this.now = 0;
    this.obs = 0;
    this.cause = -1;
    this.events = 0;
    this.lastProgress = 0;
    this.memory.fill(0);
    if (this.firstStates.length > 0) this.children.set(this.firstStates);
    this.goneParty = -1;
    this.slowClock = false;
    this.inWindow = this.timing.heal > 0;
    this.on = this.scenarioClasses;
    if (this.scenario.swarm && this.scenarioClasses !== 0) {
      this.on = choices.pick(this.site.swarm, 1 << FAULT_CLASSES.length) & this.scenarioClasses;
    }
    this.narrator?.stimulus(0, 'composites issued');
    for (let c = 0; c < this.composites; c++) {
      this.emit(this.issued, c, -1);
      this.queue.push(c === 0 ? 0 : this.someDelay(this.site.start), START, c, 0, -1);
      if (this.coordinators === 2) this.queue.push(this.someDelay(this.site.start), START, c, 1, -1);
      if (this.compiled.draft.rules.abortWriters === 'and_sweeper') {
        this.queue.push(this.timing.heal + this.timing.longest, SWEEP, c, 0, -1);
      }
    }
    for (let poke = 0; poke < menu.POKES.length; poke++) this.nextPoke(poke);
  }

  private someDelay(site: number): number {
    const { delays } = this.timing;
    return delays[this.choices.pick(site, MENU) % delays.length] as number;
  }

  private nextPoke(poke: number): void {
    const of = this.menus.pokes[poke] as menu.Menu;
    if ((of.any & this.on) === 0) return;
    const meaning = menu.meaningOf(of, this.choices.pick(this.site.poke + poke, MENU), this.on);
    if (meaning === menu.BENIGN) return;
    const at = this.now + (this.timing.delays[meaning - menu.DELAY] as number);
    if (at < this.timing.heal) this.queue.push(at, POKE, poke, 0, -1);
  }

  private dispatch(kind: number, a: number, b: number): void {
    switch (kind) {
      case MESSAGE_TO_CHILD: {
        const party = this.partyOf(this.composites + a);
        if (this.down[party] === 1) return;
        this.deliverToChild(a, b);
        this.maybeCrash(party);
        return;
      }
      case MESSAGE_TO_LEG: {
        const k = a < this.children.length ? 0 : 1;
        const coordinator = this.coordinatorParty(k);
        if (this.down[coordinator] === 1) return;
        this.events++;
        const index = a - k * this.children.length;
        this.narrator?.stimulus(
          this.now,
          `message to ${partyName(this.act, coordinator)} about ${this.childName(index)}: ${describeEvent(this.compiled.leg.events[b])}`,
        );
        this.stepLeg(a, b);
        this.runFolds(k * this.composites + this.compositeOf(this.composites + index));
        this.maybeCrash(coordinator);
        return;
      }
      case TIMER: {
        if (this.generation[a] !== b || this.armed[a] === 0) return;
        this.armed[a] = 0;
        const instance = (a / this.timers) | 0;
        const which = a - instance * this.timers;
        const party = this.partyOf(instance);
        const side = this.sideOf(party);
        this.events++;
        this.narrator?.stimulus(this.now, `timer ${this.compiled.timers[which]} of ${this.instanceName(instance)}`);
        this.emit(this.letters.timerFired(side, which), this.compositeOf(instance), this.childOf(party));
        this.stepInstance(instance, (side === 1 ? this.wiring.childTimer : this.wiring.headTimer)[which] as number);
        this.maybeCrash(party);
        return;
      }
      case LOG_ATOMIC:
        this.logAtomic(a, b);
        return;
      case LOG_EFFECT:
        this.logEffect(a, b);
        return;
      case LOG_REPLY:
        this.logReply(a, b);
        return;
      case RESTART:
        this.restart(a);
        return;
      case LOG_WRITE:
        this.logWrite(a, b);
        return;
      case POKE: {
        this.events++;
        const poke = menu.POKES[a] as Poke;
        if (applyPoke(this, poke, this.site.poke + a)) this.counters.strike(FAULT_CLASSES.indexOf(poke));
        this.nextPoke(a);
        return;
      }
      case BOUND:
        this.boundPassed(a, b);
        return;
      case SWEEP:
        this.events++;
        this.narrator?.stimulus(this.now, `sweep of ${compositeName(this.act, a)}`);
        this.stepOperator(a, this.wiring.interveneAbort);
        return;
      case START: {
        const coordinator = this.coordinatorParty(b);
        if (this.down[coordinator] === 1) {
          if (!this.scenario.coordinatorReturns) return;
          this.queue.push(this.now + this.timing.base, START, a, b, -1);
          return;
        }
        this.events++;
        this.narrator?.stimulus(
          this.now,
          `start of ${compositeName(this.act, a)}${b === 0 ? '' : ` by ${partyName(this.act, coordinator)}`}`,
        );
        const head = b * this.composites + a;
        if (b === 0 && this.compiled.draft.rules.coordinator === 'honest') {
          const { durations, delta, retry } = this.timing;
          this.watch(T_COLLECT, head, this.now + (durations[DEADLINE] as number) + delta + retry);
        }
        this.stepHead(head, this.handleRevoked[a] === 1 ? this.wiring.headStartRevoked : this.wiring.headStart);
        this.runFolds(head);
        this.maybeCrash(coordinator);
        return;
      }
      case LOG_UP:
        if ((this.noLogUntil[a] as number) > this.now) return;
        this.lastTrouble[a] = this.now;
        this.narrator?.stimulus(this.now, `log reachable again for ${partyName(this.act, a)}`);
        for (let c = 0; c < this.composites; c++) this.emitAbout(a, c, this.letters.logUp);
        return;
      default:
        throw new RangeError(`no queue entry of kind ${kind}`);
    }
  }

  private deliverToChild(index: number, event: number): void {
    this.events++;
    const child = this.partyOf(this.composites + index) - 1;
    const c = this.compositeOf(this.composites + index);
    let delivered = event;
    if (event === PREPARE_MESSAGE || event === PREPARE_RETRY) {
      delivered = this.prepareAt(index, child);
      if (event === PREPARE_RETRY && delivered === this.wiring.prepareOk) delivered = this.wiring.prepareAgain;
    } else if (this.wiring.refusable[event] !== undefined && this.inWindow) {
      const meaning = this.pick(this.menus.prepare, this.site.prepare + child, 0);
      if (meaning === menu.REFUSE_ACT) {
        this.counters.strike(FAULT_CLASSES.indexOf('refusal'));
        delivered = this.wiring.refusable[event] as number;
      }
    }
    const attempted = event === this.wiring.attempt || event === this.wiring.attemptAgain;
    if (attempted && !this.mayAttempt(index, child)) delivered = this.wiring.attemptRefused;
    this.narrator?.stimulus(
      this.now,
      `message to ${this.childName(index)}: ${describeEvent(this.compiled.child.events[delivered])}`,
    );
    const received = this.letters.decisionReceived(delivered);
    if (received >= 0) this.emit(received, c, child);
    const prepare = this.letters.prepareReceived(delivered);
    if (prepare >= 0) {
      this.emit(prepare, c, child);
      this.watch(T_PREPARE, this.composites + index, this.now + this.timing.delta);
      if (this.sharedLock && this.lockedByAnother(c, child)) {
        this.queue.push(this.now + this.timing.retry, MESSAGE_TO_CHILD, index, event, this.obs - 1);
        return;
      }
    }
    this.stepChild(index, delivered);
    if (received >= 0 && this.sharedPending) this.mistakeFor(c, child, delivered, received);
  }

  /** PY-01a: the sink does not check which composite a decision is for, and also ends its other pending acts. */
  private mistakeFor(c: number, child: number, decision: number, received: number): void {
    for (let other = 0; other < this.composites; other++) {
      if (other === c) continue;
      this.emit(received, other, child);
      this.stepChild(other * this.n + child, decision);
    }
  }

  /** A sink that posts immediately must verify the handle too (CEF-PRE-05, CEF-DIG-24). */
  private mayAttempt(index: number, child: number): boolean {
    return this.childRevoked[index] === 0 && this.act.children[child]?.verification === 'ok';
  }

  /**
   * The child's event when a prepare arrives: the verdict on the documents, or on what an attacker presents instead.
   */
  private prepareAt(index: number, child: number): number {
    const { wiring } = this;
    const own = this.childRevoked[index] === 1 ? wiring.prepareRevoked : (wiring.prepare[child] as number);
    if (!this.inWindow) return own;
    const meaning = this.pick(this.menus.prepare, this.site.prepare + child);
    if (meaning === menu.STORE_DOWN) return wiring.prepareStoreDown;
    if (meaning >= menu.PRESENT && meaning < menu.AT_ONCE)
      return wiring.preparePresented[meaning - menu.PRESENT] as number;
    /** A wrong handle is refused with its own code, whatever the provider would do. */
    if (own !== wiring.prepareOk) return own;
    if (meaning === menu.REFUSE_ACT) return wiring.prepareRefused;
    return meaning === menu.AT_ONCE ? wiring.prepareAtOnce : own;
  }

  /** M-16: whether the sink is in HOLD for another composite. */
  private lockedByAnother(c: number, child: number): boolean {
    for (let other = 0; other < this.composites; other++) {
      if (other !== c && (this.wiring.childFlags(this.children[other * this.n + child] as number) & IN_HOLD) !== 0)
        return true;
    }
    return false;
  }

  /** `effective`: the fault classes that the caller carries out, and that are therefore counted. */
  pick(of: menu.Menu, site: number, effective: number = this.on): number {
    if ((of.any & this.on) === 0) return menu.BENIGN;
    const choice = this.choices.pick(site, MENU);
    const struck = (of.classes[choice] as number) & this.on & effective;
    if (struck !== 0) this.counters.strike(31 - Math.clz32(struck));
    return menu.meaningOf(of, choice, this.on);
  }

  // ---- machines -------------------------------------------------------------------------------------------------------

  /** `head` = incarnation * composites + composite. */
  stepHead(head: number, event: number): void {
    const program = this.compiled.programs.head;
    const start = program.step(this.heads[head] as number, event);
    const operations = program.code;
    if (this.heads[head] !== operations[start]) this.atRest[head] = 0;
    this.heads[head] = operations[start] as number;
    const second = head >= this.composites;
    const c = second ? head - this.composites : head;
    const instance = second ? this.secondHeads + c : c;
    for (let i = start + OPERATIONS, end = operations[start + END] as number; i < end; i += 3) {
      const a = operations[i + 1] as number;
      switch (operations[i]) {
        case OBSERVE:
          this.emit(second ? this.compiled.bySecond(a, SECOND) : a, c, -1);
          break;
        case TELL: {
          const first = head * this.n;
          const to = this.wiring.toldTo(a, this.n);
          for (let leg = this.wiring.toldFrom(a); leg < to; leg++) this.stepLeg(first + leg, a);
          break;
        }
        case CALL:
          this.call(instance, a);
          break;
        case ARM:
          this.arm(instance, a, operations[i + 2] as number);
          break;
        case DISARM:
          this.armed[instance * this.timers + a] = 0;
          break;
      }
    }
  }

  /** `index` = incarnation * (composites * children) + composite * children + child. */
  stepLeg(index: number, event: number): void {
    const program = this.compiled.programs.leg;
    const start = program.step(this.legs[index] as number, event);
    const operations = program.code;
    const second = index >= this.children.length;
    const own = second ? index - this.children.length : index;
    const child = this.partyOf(this.composites + own) - 1;
    const c = this.compositeOf(this.composites + own);
    if (this.legs[index] !== operations[start]) this.atRest[second ? this.composites + c : c] = 0;
    this.legs[index] = operations[start] as number;
    for (let i = start + OPERATIONS, end = operations[start + END] as number; i < end; i += 3) {
      const a = operations[i + 1] as number;
      if (operations[i] === OBSERVE) this.emit(second ? this.compiled.bySecond(a, SECOND) : a, c, child);
      else {
        const site = this.site.message + (second ? 2 * this.n : 0) + child;
        this.send(MESSAGE_TO_CHILD, own, a, this.obs - 1, second ? this.n + 1 : 0, child + 1, site);
      }
    }
  }

  stepChild(index: number, event: number): void {
    const program = this.compiled.programs.child;
    const start = program.step(this.children[index] as number, event);
    const operations = program.code;
    this.children[index] = operations[start] as number;
    const instance = this.composites + index;
    const child = this.partyOf(instance) - 1;
    for (let i = start + OPERATIONS, end = operations[start + END] as number; i < end; i += 3) {
      const a = operations[i + 1] as number;
      switch (operations[i]) {
        case OBSERVE:
          this.emit(a, this.compositeOf(instance), child);
          break;
        /** A child answers every coordinator that asks, because it cannot distinguish incarnations. */
        case SEND_LEG: {
          const { n } = this;
          // The child's observation, not what happened to the message for the first coordinator.
          const cause = this.obs - 1;
          this.send(MESSAGE_TO_LEG, index, a, cause, child + 1, 0, this.site.message + n + child);
          if (this.coordinators === 2) {
            const leg = this.children.length + index;
            this.send(MESSAGE_TO_LEG, leg, a, cause, child + 1, n + 1, this.site.message + 3 * n + child);
          }
          break;
        }
        case CALL:
          this.call(instance, a);
          break;
        case ARM:
          this.arm(instance, a, operations[i + 2] as number);
          break;
        case DISARM:
          this.armed[instance * this.timers + a] = 0;
          break;
      }
    }
  }

  stepOperator(c: number, event: number): void {
    const program = this.compiled.programs.operator;
    const start = program.step(this.operatorStates[c] as number, event);
    const operations = program.code;
    this.operatorStates[c] = operations[start] as number;
    for (let i = start + OPERATIONS, end = operations[start + END] as number; i < end; i += 3) {
      const a = operations[i + 1] as number;
      switch (operations[i]) {
        case OBSERVE:
          this.emit(a, c, this.operatorTarget);
          break;
        case CALL:
          this.call(this.operators + c, a);
          break;
        /** Immediate, because there is no network between an operator and the sink. */
        default:
          this.queue.push(this.now, MESSAGE_TO_CHILD, c * this.n + this.operatorTarget, a, this.obs - 1);
      }
    }
  }

  /**
   * One step of the log in one composite's register: the reply, `ANSWERS_LATER`, or `SILENT` if its chart has no
   * answer.
   */
  stepLog(c: number, event: number): number {
    const program = this.compiled.programs.log;
    const register = this.sharedRegister ? 0 : c;
    const start = program.step(this.logs[register] as number, event);
    const operations = program.code;
    this.logs[register] = operations[start] as number;
    let reply = SILENT;
    for (let i = start + OPERATIONS, end = operations[start + END] as number; i < end; i += 3) {
      const a = operations[i + 1] as number;
      if (operations[i] === ANSWER) reply = a;
      else if (operations[i] === LATER) reply = ANSWERS_LATER;
      else if (operations[i] === OBSERVE) {
        this.emit(a, c, -1);
        if (this.sharedRegister) {
          for (let other = 0; other < this.composites; other++) {
            if (other !== c) this.emit(this.compiled.foreign(a), other, -1);
          }
        }
      }
    }
    return reply;
  }

  private stepInstance(instance: number, event: number): void {
    if (event < 0) return;
    const c = this.compositeOf(instance);
    if (instance < this.composites) {
      this.stepHead(instance, event);
      this.runFolds(instance);
    } else if (instance < this.secondHeads) this.stepChild(instance - this.composites, event);
    else if (instance < this.operators) {
      this.stepHead(this.composites + c, event);
      this.runFolds(this.composites + c);
    } else this.stepOperator(c, event);
  }

  /** Sends the head every fold that holds and that it handles, until none is left. */
  runFolds(head: number): void {
    if (this.atRest[head] === 1) return;
    for (let guard = 0; guard < 64; guard++) {
      const event = this.wiring.nextFold(this.heads[head] as number, this.legs, head * this.n, this.n);
      if (event < 0) {
        this.atRest[head] = 1;
        return;
      }
      this.stepHead(head, event);
    }
    throw new MachineRefused('coordinator-head: it never comes to rest');
  }

  isUp(incarnation: 0 | 1): boolean {
    return incarnation < this.coordinators && this.down[this.coordinatorParty(incarnation)] === 0;
  }

  isChildUp(child: number): boolean {
    return this.down[child + 1] === 0;
  }

  /** Whether enough children have promised for the join rule: all that can prepare, or fewer for a quorum. */
  enoughPromised(c: number): boolean {
    let promised = 0;
    for (let child = 0; child < this.preparing; child++) {
      if ((this.wiring.childFlags(this.children[c * this.n + child] as number) & PROMISED) !== 0) promised++;
    }
    return promised >= this.wiring.promisesNeeded;
  }

  // ---- network, timers, log -------------------------------------------------------------------------------------------

  private send(
    kind: number,
    index: number,
    event: number,
    cause: number,
    from: number,
    to: number,
    site: number,
  ): void {
    if (!this.inWindow) {
      this.queue.push(this.now + this.timing.base, kind, index, event, cause);
      return;
    }
    const meaning = this.pick(this.menus.message, site);
    const c = this.compositeOf(this.composites + (index < this.children.length ? index : index - this.children.length));
    if (meaning >= menu.PARTITION && meaning < menu.CRASH) {
      const until = Math.min(this.timing.heal, this.now + (this.timing.outages[meaning - menu.PARTITION] as number));
      this.cutOffUntil[from] = Math.max(this.cutOffUntil[from] as number, until);
      this.emitAbout(from, c, this.letters.cutOff);
    }
    if ((this.cutOffUntil[from] as number) > this.now || (this.cutOffUntil[to] as number) > this.now) return;
    if (meaning === menu.LOSE) {
      this.emitAbout(from, c, this.letters.lost);
      return;
    }
    const delay =
      meaning >= menu.DELAY && meaning < menu.LOSE
        ? (this.timing.delays[meaning - menu.DELAY] as number)
        : this.timing.base;
    this.queue.push(this.now + delay, kind, index, event, cause);
    if (meaning === menu.DUPLICATE) {
      const later = this.timing.delays[this.choices.pick(site, MENU) % this.timing.delays.length] as number;
      this.queue.push(this.now + this.timing.base + later, kind, index, event, cause);
      this.emitAbout(from, c, this.letters.repeated);
    }
  }

  private arm(instance: number, which: number, resume: number): void {
    const slot = instance * this.timers + which;
    const party = this.partyOf(instance);
    let duration = this.timing.durations[party * this.timers + which] as number;
    if (duration === Number.POSITIVE_INFINITY) return;
    if (this.inWindow && resume === 0) {
      const skew = this.pick(this.menus.clock, this.site.clock + party);
      if (skew !== menu.BENIGN) {
        const tenths = menu.SKEWS[skew - menu.SKEW] as number;
        if (tenths > 10) this.slowClock = true;
        duration = Math.max(1, Math.round((duration * tenths) / 10));
        this.emitAbout(party, this.compositeOf(instance), this.letters.skewed);
      }
    }
    const at = resume === 1 ? Math.max(this.now, this.deadline[slot] as number) : this.now + duration;
    this.deadline[slot] = at;
    this.armed[slot] = 1;
    const generation = (this.generation[slot] as number) + 1;
    this.generation[slot] = generation;
    this.queue.push(at, TIMER, slot, generation, this.obs - 1);
  }

  private call(instance: number, access: number): void {
    const party = this.partyOf(instance);
    const c = this.compositeOf(instance);
    const call = (this.calls[instance] as number) + 1;
    this.calls[instance] = call;
    this.pending[instance] = 1;
    this.emit(this.letters.logInvoked(this.sideOf(party), access), c, this.childOf(party));
    const meaning = this.inWindow ? this.pick(this.menus.access, this.site.log + party) : menu.BENIGN;
    if (meaning >= menu.OUTAGE && meaning < menu.OUTAGE_FOR_ALL) this.outage(party, meaning - menu.OUTAGE);
    else if (meaning >= menu.OUTAGE_FOR_ALL && meaning < menu.UNREACHABLE_ONCE) {
      for (let each = 0; each < this.n + this.coordinators; each++) this.outage(each, meaning - menu.OUTAGE_FOR_ALL);
    } else if (meaning === menu.GONE) this.logGone(party);
    this.queue.push(
      this.now + this.latencyOf(meaning),
      this.scenario.logAccess === 'atomic' ? LOG_ATOMIC : LOG_EFFECT,
      instance,
      (call * 4 + access) * 128 + meaning,
      this.obs - 1,
    );
  }

  private latencyOf(meaning: number): number {
    return meaning >= menu.DELAY && meaning < menu.LOSE
      ? (this.timing.delays[meaning - menu.DELAY] as number)
      : this.timing.base;
  }

  private outage(party: number, length: number): void {
    const until = Math.min(this.timing.heal, this.now + (this.timing.outages[length] as number));
    if (until <= (this.noLogUntil[party] as number)) return;
    const fresh = (this.noLogUntil[party] as number) <= this.now;
    this.noLogUntil[party] = until;
    if (fresh) for (let c = 0; c < this.composites; c++) this.emitAbout(party, c, this.letters.logDown);
    this.queue.push(until, LOG_UP, party, 0, this.obs - 1);
  }

  /** At most one party, because another one must still reach the log; otherwise no reading of A6 holds. */
  private logGone(party: number): void {
    if (this.goneParty >= 0) return;
    this.goneParty = party;
    this.noLogUntil[party] = Number.POSITIVE_INFINITY;
    for (let c = 0; c < this.composites; c++) {
      this.emitAbout(party, c, this.letters.logDown);
      this.emitAbout(party, c, this.letters.logGone);
    }
  }

  /** The log's event for an access that arrives. */
  private logEventOf(instance: number, access: number, meaning: number): number {
    const { wiring } = this;
    const replica = meaning === menu.REPLICA ? 1 : 0;
    if (access === READ) return wiring.logRead[replica] as number;
    if (access === CAS_ABORT) return wiring.logAbort[replica] as number;
    const c = this.compositeOf(instance);
    const party = this.partyOf(instance);
    if (this.sideOf(party) === 1) return wiring.logCommitByParticipant;
    if (access === CAS_COMMIT_GUARDED && this.handleRevoked[c] === 1) return wiring.logCommitRevoked;
    if (!this.enoughPromised(c)) return wiring.logCommitUnproven;
    return wiring.logCommit[replica] as number;
  }

  /** The result of an access that arrives at the log: the reply, `unknown`, or `ANSWERS_LATER`. */
  private resolve(instance: number, access: number, meaning: number): number {
    const c = this.compositeOf(instance);
    const party = this.partyOf(instance);
    const unknown = access === READ ? READ_UNKNOWN : CAS_UNKNOWN;
    if (this.withoutLog && this.sideOf(party) === 1) return unknown;
    if ((this.noLogUntil[party] as number) > this.now || meaning === menu.UNREACHABLE_ONCE) return unknown;
    if (meaning === menu.LOST_REPLY_NOT_APPLIED) return unknown;
    if (access !== READ && this.sideOf(party) !== 1) this.attempted[c] = 1;
    const reply = this.stepLog(c, this.logEventOf(instance, access, meaning));
    return reply === ANSWERS_LATER ? reply : this.afterEffect(instance, access, meaning, reply);
  }

  /** The reply after faults on its way back. */
  private afterEffect(instance: number, access: number, meaning: number, reply: number): number {
    if (meaning === menu.LOST_REPLY_APPLIED) {
      if (reply === CAS_WON) this.emitAbout(this.partyOf(instance), this.compositeOf(instance), this.letters.replyLost);
      return access === READ ? READ_UNKNOWN : CAS_UNKNOWN;
    }
    /** A caller without an answer gives up after some time and learns nothing. */
    if (reply === SILENT) return access === READ ? READ_UNKNOWN : CAS_UNKNOWN;
    return meaning === menu.REFUSED_NO_VALUE && access !== READ && reply !== CAS_WON ? CAS_REFUSED_NO_VALUE : reply;
  }

  private logAtomic(instance: number, packed: number): void {
    const meaning = packed & 127;
    const access = (packed >> 7) & 3;
    if (this.down[this.partyOf(instance)] === 1 || this.calls[instance] !== packed >> 9) return;
    this.events++;
    this.narrator?.stimulus(this.now, `log access of ${this.instanceName(instance)}`);
    const reply = this.resolve(instance, access, meaning);
    if (reply < 0) this.writeLater(instance, packed);
    else this.answer(instance, access, reply);
  }

  private logEffect(instance: number, packed: number): void {
    this.events++;
    this.narrator?.stimulus(this.now, `log access of ${this.instanceName(instance)} takes effect`);
    const reply = this.resolve(instance, (packed >> 7) & 3, packed & 127);
    if (reply < 0) this.writeLater(instance, packed);
    else this.sendReply(instance, packed, reply);
  }

  /** Only for a log that reads first and writes later (M-44): other parties may read in between. */
  private writeLater(instance: number, packed: number): void {
    const party = this.partyOf(instance);
    const meaning = this.inWindow ? this.pick(this.menus.access, this.site.log + party, menu.LOG_DELAY) : menu.BENIGN;
    this.queue.push(this.now + this.timing.base + this.latencyOf(meaning), LOG_WRITE, instance, packed, this.obs - 1);
  }

  private logWrite(instance: number, packed: number): void {
    const access = (packed >> 7) & 3;
    this.events++;
    this.narrator?.stimulus(this.now, `write of ${this.instanceName(instance)} at the log`);
    const event = access === CAS_ABORT ? this.wiring.logWriteAbort : this.wiring.logWriteCommit;
    const reply = this.afterEffect(instance, access, packed & 127, this.stepLog(this.compositeOf(instance), event));
    if (this.scenario.logAccess === 'split') this.sendReply(instance, packed, reply);
    else if (this.down[this.partyOf(instance)] === 0 && this.calls[instance] === packed >> 9)
      this.answer(instance, access, reply);
  }

  private sendReply(instance: number, packed: number, reply: number): void {
    const back = this.inWindow
      ? this.pick(this.menus.access, this.site.log + this.partyOf(instance), menu.LOG_DELAY)
      : menu.BENIGN;
    const answered = (packed & ~127) + reply;
    this.queue.push(this.now + this.latencyOf(back), LOG_REPLY, instance, answered, this.obs - 1);
  }

  private logReply(instance: number, packed: number): void {
    if (this.down[this.partyOf(instance)] === 1 || this.calls[instance] !== packed >> 9) return;
    this.events++;
    this.narrator?.stimulus(this.now, `log reply to ${this.instanceName(instance)}`);
    this.answer(instance, (packed >> 7) & 3, packed & 127);
  }

  private answer(instance: number, access: number, reply: number): void {
    const party = this.partyOf(instance);
    const side = this.sideOf(party);
    this.pending[instance] = 0;
    this.lastTrouble[party] = this.now;
    this.emit(this.letters.logAnswered(side, access, reply), this.compositeOf(instance), this.childOf(party));
    const { headReply, childReply, operatorReply } = this.wiring;
    const replies = side === 1 ? childReply : side === 3 ? operatorReply : headReply;
    this.stepInstance(instance, replies[reply] as number);
    this.maybeCrash(party);
  }

  // ---- bounds ---------------------------------------------------------------------------------------------------------

  /** Watches a bound of an instance once per run. */
  private watch(bound: number, instance: number, at: number): void {
    const slot = instance * BOUNDS.length + bound;
    if (this.watched[slot] === 1) return;
    this.watched[slot] = 1;
    this.queue.push(at, BOUND, instance, bound, this.obs - 1);
  }

  /**
   * Reports that a bound has passed only if nothing has excused the party for as long as it may take (AMB-26, AMB-27).
   */
  private boundPassed(instance: number, bound: number): void {
    if (this.slowClock) return;
    /** AMB-28 decides what a restarted coordinator does about an empty log. */
    if (bound === T_COLLECT && (this.crashes[this.partyOf(instance)] as number) > 0) return;
    if (!this.nothingExcuses(instance, bound)) {
      this.queue.push(this.now + this.timing.retry, BOUND, instance, bound, this.obs - 1);
      return;
    }
    const c = this.compositeOf(instance);
    this.narrator?.stimulus(this.now, `bound ${BOUNDS[bound]} of ${this.instanceName(instance)}`);
    const isOfAll = bound === T_CLOSE || bound === T_COLLECT;
    this.emit(this.letters.bounds[bound] as number, c, isOfAll ? -1 : this.childOf(this.partyOf(instance)));
    if (bound === T_HOLD) this.watched[instance * BOUNDS.length + bound] = 0;
  }

  private nothingExcuses(instance: number, bound: number): boolean {
    if (bound !== T_CLOSE) return this.isUntroubled(instance, bound);
    const first = this.composites + this.compositeOf(instance) * this.n;
    for (let child = 0; child < this.preparing; child++) {
      if (!this.isUntroubled(first + child, bound)) return false;
    }
    return true;
  }

  private isUntroubled(instance: number, bound: number): boolean {
    const party = this.partyOf(instance);
    if (this.down[party] === 1 || this.pending[instance] === 1) return false;
    const { delta, retry } = this.timing;
    /** Answering a prepare does not need the log, so an outage is no excuse. */
    if (bound === T_PREPARE) return true;
    return (
      (this.noLogUntil[party] as number) <= this.now && this.now - (this.lastTrouble[party] as number) >= delta + retry
    );
  }

  // ---- crashes --------------------------------------------------------------------------------------------------------

  maybeCrash(party: number): void {
    if (!this.inWindow || this.down[party] === 1) return;
    const side = this.sideOf(party);
    if (side === 3 || (this.crashes[party] as number) >= this.scenario.crashesPerParty) return;
    const meaning = this.pick(
      side === 1 ? this.menus.crashChild : this.menus.crashCoordinator,
      this.site.crash + party,
    );
    if (meaning === menu.BENIGN) return;
    this.crashes[party] = (this.crashes[party] as number) + 1;
    this.down[party] = 1;
    this.narrator?.stimulus(this.now, `crash of ${partyName(this.act, party)}`);
    for (let c = 0; c < this.composites; c++) {
      this.emitAbout(party, c, this.letters.crashed);
      const instance = this.instanceOf(party, c);
      this.calls[instance] = (this.calls[instance] as number) + 1;
      this.pending[instance] = 0;
      for (let which = 0; which < this.timers; which++) this.armed[instance * this.timers + which] = 0;
      if (side === 1) this.stepChild(instance - this.composites, this.wiring.childCrash);
      else this.stepHead(side === 0 ? c : this.composites + c, this.wiring.headCrash);
    }
    if (side !== 1 && !this.scenario.coordinatorReturns) return;
    const back = Math.min(this.timing.heal, this.now + (this.timing.outages[meaning - menu.CRASH] as number));
    this.queue.push(Math.max(this.now + 1, back), RESTART, party, 0, this.obs - 1);
  }

  private restart(party: number): void {
    this.down[party] = 0;
    this.lastTrouble[party] = this.now;
    this.events++;
    this.narrator?.stimulus(this.now, `restart of ${partyName(this.act, party)}`);
    const isChild = this.sideOf(party) === 1;
    for (let c = 0; c < this.composites; c++) {
      if (!isChild && this.compiled.log.tags[this.logs[c] as number]?.has('committed'))
        this.counters.restartsOnCommit++;
      this.emitAbout(party, c, this.letters.restarted);
      const instance = this.instanceOf(party, c);
      if (!isChild && this.handleRevoked[c] === 1)
        this.stepHead(party === 0 ? c : this.composites + c, this.wiring.headHandleRevoked);
      this.stepInstance(instance, isChild ? this.wiring.childRestart : this.wiring.headRestart);
    }
    this.maybeCrash(party);
  }

  // ---- observations ---------------------------------------------------------------------------------------------------

  /** Keeps an observation for the monitors. `child` is -1 if it concerns the whole composite. */
  emit(said: number, c: number, child: number): void {
    const letter = child < this.plain ? said : this.aboutOther(said, child);
    this.observed.keep(this.obs++, letter, c, child);
    if (this.meanings[letter] !== NO_MEANING) this.takeNote(letter, c, child);
    if (this.recorder !== undefined) this.recorder.add(letter, c, child, this.now, this.cause);
    this.cause = this.obs - 1;
  }

  private aboutOther(said: number, child: number): number {
    if (this.optional[child] === 1) return this.compiled.aboutOptional(said);
    return this.unprepared[child] === 1 ? this.compiled.aboutUnprepared(said) : said;
  }

  private meaningOf(letter: number): number {
    const body = this.compiled.letters[letter]?.body;
    let meaning = NO_MEANING;
    if (body !== undefined) {
      const repeat = body.type === 'prepared' && body.repeat === true;
      if (PROGRESS.has(body.type) && !repeat) meaning |= MADE_PROGRESS;
      if (body.type === 'timer.fired' && body.timer === TIMERS[RESERVATION]) meaning |= MADE_PROGRESS;
      if (body.type === 'prepared' && body.readOnly !== true) meaning |= FIRST_PROMISE;
      if (body.type === 'held') meaning |= HELD;
      if (body.type === 'log.effective' && body.value === 'COMMIT') meaning |= COMMIT_RECORDED;
    }
    this.meanings[letter] = meaning;
    return meaning;
  }

  private takeNote(letter: number, c: number, child: number): void {
    const meaning = this.meanings[letter] || this.meaningOf(letter);
    const { timing } = this;
    if ((meaning & MADE_PROGRESS) !== 0) this.lastProgress = this.now;
    const instance = this.composites + c * this.n + child;
    if ((meaning & FIRST_PROMISE) !== 0 && this.optional[child] === 0) {
      this.promised[c] = 1;
      const ttl = timing.durations[(child + 1) * this.timers + RESERVATION] as number;
      this.watch(T_ABORT, instance, this.now + ttl + timing.delta + timing.retry);
    }
    if ((meaning & HELD) !== 0) this.watch(T_HOLD, instance, this.now + timing.delta + timing.retry);
    /**
     * CEF-BND-03 assumes a coordinator that follows its rules: a rogue COMMIT may name children that never prepared.
     */
    if ((meaning & COMMIT_RECORDED) !== 0 && this.compiled.draft.rules.coordinator === 'honest') {
      const from = Math.max(this.now, timing.heal);
      this.watch(T_CLOSE, c, from + timing.longest + 2 * timing.retry + timing.delta);
    }
  }

  private emitAbout(party: number, c: number, sides: Int32Array): void {
    this.emit(sides[this.sideOf(party)] as number, c, this.childOf(party));
  }

  // ---- numbers and names ----------------------------------------------------------------------------------------------

  standing(c: number): readonly Standing[] {
    const { head, child, log, operator } = this.compiled;
    return [
      { party: 'coordinator', table: head, state: this.heads[c] as number },
      { party: SECOND, table: head, state: this.heads[this.composites + c] as number },
      ...this.act.children.map((each, index) => ({
        party: each.child,
        table: child,
        state: this.children[c * this.n + index] as number,
      })),
      { party: 'log', table: log, state: this.logs[this.sharedRegister ? 0 : c] as number },
      { party: 'operator', table: operator, state: this.operatorStates[c] as number },
    ];
  }

  private partyOf(instance: number): number {
    return this.parties[instance] as number;
  }

  private compositeOf(instance: number): number {
    return this.compositesOf[instance] as number;
  }

  private instanceOf(party: number, c: number): number {
    if (party === 0) return c;
    if (party <= this.n) return this.composites + c * this.n + party - 1;
    return (party === this.n + 1 ? this.secondHeads : this.operators) + c;
  }

  private coordinatorParty(incarnation: number): number {
    return incarnation === 0 ? 0 : this.n + 1;
  }

  private sideOf(party: number): Side {
    return party === 0 ? 0 : party <= this.n ? 1 : party === this.n + 1 ? 2 : 3;
  }

  /** The child whose sink a party is, by index, or -1. */
  private childOf(party: number): number {
    return party > 0 && party <= this.n ? party - 1 : -1;
  }

  private childName(index: number): string {
    return nameIn(this.act, (index % this.n) + 1, Math.floor(index / this.n));
  }

  private instanceName(instance: number): string {
    return nameIn(this.act, this.partyOf(instance), this.compositeOf(instance));
  }
}
