/**
 * The discrete-event simulator of a composite: machines as tables, a virtual clock, one queue of events, and faults
 * from a scenario. A run is a function of the draft, the act, the scenario and the choices, and of nothing else.
 */
import { BOUNDS, TIMERS } from '../../model/names.ts';
import { type Act, compositeName, misfitOf } from '../composite/act.ts';
import type { CompiledDraft } from '../composite/compiled-draft.ts';
import { SECOND } from '../composite/engine-letters.ts';
import type { Scenario } from '../composite/scenario.ts';
import type { Choices } from '../run/choices.ts';
import type { Standing } from '../run/standing.ts';
import type { Counters, RunOutcome, Simulation } from '../system.ts';
import { hasBoundPassed, T_COLLECT, watchBound } from './bounds.ts';
import { maybeCrash, restart } from './crashes.ts';
import * as kinds from './entries.ts';
import { accessArrives, delayedWrite, endCall, endOutage, NO_REPLY_YET, replyArrives } from './log-accesses.ts';
import { deliverToChild, deliverToLeg } from './messages.ts';
import { observe } from './observations.ts';
import { injectOutsideFault } from './outside-faults.ts';
import { react, stepCoordinator, stepOperator } from './reactions.ts';
import { CHILD_SIDE, OPERATOR_SIDE } from './roster.ts';
import { beginRun, endRun, issuedLetterOf } from './run-ends.ts';
import { NO_CAUSE, NO_PARTY, RunState } from './run-state.ts';
import { fires } from './timers.ts';

const DEADLINE = TIMERS.indexOf('deadline');

export class Simulator implements Simulation {
  readonly compiled: CompiledDraft;
  readonly act: Act;
  readonly scenario: Scenario;
  readonly sites: readonly string[];
  readonly violatedAt: Int32Array;
  counters: Counters;
  recorder: Simulation['recorder'];
  narrator: Simulation['narrator'];
  private readonly state: RunState;
  private readonly issuedLetter: number;

  constructor(compiled: CompiledDraft, act: Act, scenario: Scenario) {
    const misfit = misfitOf(act, compiled.draft.rules.profile);
    if (misfit !== undefined) throw new RangeError(`${misfit.pointer}: ${misfit.reason}`);
    this.compiled = compiled;
    this.act = act;
    this.scenario = scenario;
    this.state = new RunState(compiled, act, scenario);
    this.issuedLetter = issuedLetterOf(this.state);
    this.sites = this.state.sites.names;
    this.violatedAt = this.state.observed.violatedAt;
    this.counters = this.state.counters;
  }

  /** Runs until only retries are left, or until the limit of events. */
  run(choices: Choices): RunOutcome {
    const run = this.state;
    const { queue, timing } = run;
    run.reset(choices, this);
    beginRun(run, this.issuedLetter);

    let quiet = true;
    for (let event = queue.pop(); event >= 0; event = queue.pop()) {
      if (queue.time > Math.max(run.lastProgressAt, timing.heal) + timing.quietWindow) break;
      if (run.events >= run.scenario.maximumEvents) {
        quiet = false;
        break;
      }
      /** The clock jumps to the next event. */
      run.now = queue.time;
      run.isInFaultWindow = run.now < timing.heal;
      run.cause = queue.cause[event] as number;
      /** Its party reacts, and the outputs of that reaction become observations and later events. */
      const party = happen(run, queue.kind[event] as number, queue.a[event] as number, queue.b[event] as number);
      if (party !== NO_PARTY) maybeCrash(run, party);
    }

    endRun(run, quiet);
    /** No party depends on the monitors, so they run over all observations at the end. */
    const violated = run.observed.judge(run.observations, run.counters);
    return { violated, events: run.events, quiet, hash: run.observed.hash };
  }

  standing(composite: number): readonly Standing[] {
    const { compiled, act, roster, heads, children, logs, operators, sharesRegister } = this.state;
    return [
      { party: 'coordinator', table: compiled.head, state: heads[composite] as number },
      { party: SECOND, table: compiled.head, state: heads[roster.composites + composite] as number },
      ...act.children.map(({ child }, index) => ({
        party: child,
        table: compiled.child,
        state: children[composite * roster.children + index] as number,
      })),
      { party: 'log', table: compiled.log, state: logs[sharesRegister ? 0 : composite] as number },
      { party: 'operator', table: compiled.operator, state: operators[composite] as number },
    ];
  }
}

/** Lets one event happen. It returns the party that has reacted and may now crash, or `NO_PARTY`. */
function happen(run: RunState, kind: number, a: number, b: number): number {
  switch (kind) {
    case kinds.MESSAGE_TO_CHILD:
      return deliverToChild(run, a, b);
    case kinds.MESSAGE_TO_LEG:
      return deliverToLeg(run, a, b);
    case kinds.TIMER:
      return fires(run, a, b) ? reactToTimer(run, a) : NO_PARTY;
    case kinds.LOG_ACCESS:
      return reactToReply(run, a, b, accessArrives(run, a, b));
    case kinds.LOG_WRITE:
      return reactToReply(run, a, b, delayedWrite(run, a, b));
    case kinds.LOG_REPLY:
      return reactToReply(run, a, b, replyArrives(run, a, b));
    case kinds.LOG_UP:
      endOutage(run, a);
      return NO_PARTY;
    case kinds.RESTART:
      restart(run, a);
      return a;
    case kinds.START:
      return startComposite(run, a, b);
    case kinds.OUTSIDE_FAULT:
      injectOutsideFault(run, a);
      return NO_PARTY;
    case kinds.BOUND:
      if (hasBoundPassed(run, a, b)) observeBound(run, a, b);
      return NO_PARTY;
    case kinds.SWEEP:
      sweep(run, a);
      return NO_PARTY;
    default:
      throw new RangeError(`no queue entry of kind ${kind}`);
  }
}

function reactToTimer(run: RunState, slot: number): number {
  const { roster, wiring } = run;
  const instance = (slot / run.timersPerInstance) | 0;
  const timer = slot - instance * run.timersPerInstance;
  const party = roster.partyOf(instance);
  const side = roster.sideOf(party);
  run.events++;
  run.narrator?.stimulus(run.now, `timer ${run.compiled.timers[timer]} of ${roster.instanceName(instance)}`);
  observe(run, run.letters.timerFired(side, timer), roster.compositeOf(instance), roster.childOf(party));
  react(run, instance, (side === CHILD_SIDE ? wiring.childTimer : wiring.headTimer)[timer] as number);
  return party;
}

function reactToReply(run: RunState, instance: number, access: number, reply: number): number {
  if (reply === NO_REPLY_YET) return NO_PARTY;
  endCall(run, instance, access, reply);
  const party = run.roster.partyOf(instance);
  const side = run.roster.sideOf(party);
  const { headReply, childReply, operatorReply } = run.wiring;
  const events = side === CHILD_SIDE ? childReply : side === OPERATOR_SIDE ? operatorReply : headReply;
  react(run, instance, events[reply] as number);
  return party;
}

/** A coordinator that is down begins the composite once it is back. */
function startComposite(run: RunState, composite: number, incarnation: number): number {
  const { roster, timing, wiring } = run;
  const coordinator = roster.coordinatorParty(incarnation);
  if (run.isDown[coordinator] === 1) {
    if (run.scenario.coordinatorReturns)
      run.queue.push(run.now + timing.base, kinds.START, composite, incarnation, NO_CAUSE);
    return NO_PARTY;
  }
  run.events++;
  run.narrator?.stimulus(
    run.now,
    `start of ${compositeName(run.act, composite)}${incarnation === 0 ? '' : ` by ${roster.partyName(coordinator)}`}`,
  );
  const head = roster.headOf(coordinator, composite);
  if (incarnation === 0 && run.compiled.draft.rules.coordinator === 'honest')
    watchBound(run, T_COLLECT, head, run.now + (timing.durations[DEADLINE] as number) + timing.delta + timing.retry);
  stepCoordinator(run, head, run.isHandleRevoked[composite] === 1 ? wiring.headStartRevoked : wiring.headStart);
  return coordinator;
}

function observeBound(run: RunState, instance: number, bound: number): void {
  const { roster } = run;
  run.narrator?.stimulus(run.now, `bound ${BOUNDS[bound]} of ${roster.instanceName(instance)}`);
  const child = roster.childOf(roster.partyOf(instance));
  observe(run, run.letters.bounds[bound] as number, roster.compositeOf(instance), child);
}

/** The sweeper is an operator that tries to abort every composite, long after its reservations have ended. */
function sweep(run: RunState, composite: number): void {
  run.events++;
  run.narrator?.stimulus(run.now, `sweep of ${compositeName(run.act, composite)}`);
  stepOperator(run, composite, run.wiring.interveneAbort);
}
