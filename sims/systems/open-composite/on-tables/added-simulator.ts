/**
 * Runs the roles and checks the properties that a draft's file adds to one composite, inside a run of the specialised simulator. The generic simulator
 * does that work, on the model of `added-model.ts`. Its clock, its trace and its verdicts are those of the composite's run.
 */

import type { ClientAnswer } from '../../../../model/composite/called-roles.ts';
import { LOG_CLIENT } from '../../../../model/composite/generic-part.ts';
import type { PartyEvent } from '../../../../model/system/model.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { SIMULATED_FAULTS } from '../../../composite/faults.ts';
import { valueWrittenBy } from '../../../composite/log-accesses.ts';
import type { CompositeScenario } from '../../../composite/scenario.ts';
import type { CompiledModel } from '../../../generic/compiled.ts';
import type { CachedClaim, PartyStates } from '../../../generic/conditions.ts';
import { NETWORK_FAULTS } from '../../../generic/faults.ts';
import { BY_ITSELF } from '../../../generic/narration.ts';
import { RunClock } from '../../../generic/run-clock.ts';
import { RunJudge } from '../../../generic/run-judge.ts';
import type { GenericFaults, GenericScenario } from '../../../generic/scenario.ts';
import { GenericSimulator } from '../../../generic/simulator.ts';
import { START } from '../../../generic/tables.ts';
import type { Choices } from '../../../run/choices.ts';
import { Counters } from '../../../run/counters.ts';
import { clientAnswers, ownerOfRegister } from '../../composite/simulated/decision-log.ts';
import { observe } from '../../composite/simulated/observations.ts';
import type { Composite, Instance, LogCall } from '../../composite/simulated/parties.ts';
import { stepAndReactToFolds } from '../../composite/simulated/reactions.ts';
import type { Additions, CompositeRun } from '../../composite/simulated/run.ts';
import type { Simulator } from '../../composite/simulated/simulator.ts';
import { ABANDONED, ANSWER } from '../party-wiring.ts';
import { instancesOf, type Outgoing } from './added-model.ts';
import { statesText } from './conditions.ts';

/** The weight of a fault that comes in about every other run. */
const OFTEN = 32;

/** The added roles have their own faults (`mishap`) in the scenarios in which other parties crash. */
export function scenarioOfRoles({ name, faults, maximumEvents }: CompositeScenario, delays = [1]): GenericScenario {
  const { delay, loss, duplication, coordinatorCrash, childCrash } = faults;
  const mishap = coordinatorCrash + childCrash > 0 ? OFTEN : 0;
  return { name, faults: { delay, loss, duplication, mishap }, whereEnabled: true, delays, maximumEvents };
}

/** Puts the entries of the generic simulator on the composite's agenda. The clock never jumps, and the faults end when the composite's do. */
class SharedClock extends RunClock {
  override readonly usualLatency: number;
  take: (kind: number, argument: number) => void = () => {};
  private readonly run: CompositeRun;
  private readonly host: Simulator;

  constructor(scenario: GenericScenario, run: CompositeRun, host: Simulator) {
    super(scenario, undefined);
    this.usualLatency = run.timing.latency;
    this.run = run;
    this.host = host;
  }

  /** A campaign's report counts only the network faults of the built-in messages. */
  override reset(choices: Choices): void {
    super.reset(choices, UNREPORTED);
  }

  override get isInFaultWindow(): boolean {
    return this.now < this.run.timing.faultsEndAt;
  }

  override push(after: number, kind: number, argument: number, _second: number, cause: number): void {
    this.run.world.schedule(
      this.now + after,
      { kind: 'of an added role', take: () => this.take(kind, argument) },
      cause,
    );
  }

  override drawsFault(choicePoint: number, fault: keyof GenericFaults): boolean {
    return (fault === 'mishap' || this.host.drawnFaults.isOn(fault)) && super.drawsFault(choicePoint, fault);
  }

  /** A timer comes early only where clocks may run fast. */
  override drawsClockJump(choicePoint: number, wait: number): boolean {
    return super.drawsClockJump(choicePoint, wait) && this.host.drawnFaults.isOn('clock');
  }

  override waitUntil(): void {}

  override drawOutageLength(choicePoint: number): number {
    const { world, timing } = this.run;
    const length = timing.outages[this.choices.pick(choicePoint, timing.outages.length)] as number;
    return Math.max(1, world.endOfOutage(length) - this.now);
  }
}

const UNREPORTED = new Counters(0);

/** Writes its lines into the composite's trace. The monitor of an own property (`claimProperty`) finds a violation there. */
class SharedJudge extends RunJudge {
  private readonly model: CompiledModel;
  private readonly run: CompositeRun;
  private readonly composite: Composite;
  private readonly idsOfLines: (number | undefined)[] = [];

  constructor(model: CompiledModel, run: CompositeRun, composite: Composite) {
    super(model);
    this.model = model;
    this.run = run;
    this.composite = composite;
  }

  override checkLine(line: number, _at: number, cause: number): void {
    const { run } = this;
    const { child: _, ...said } = this.model.tables.lines.at(line);
    this.idsOfLines[line] ??= run.compiled.intern({ ...said, about: 'composite' });
    run.world.cause = cause;
    observe(run, this.idsOfLines[line], this.composite);
    this.observationCount = run.world.observations;
  }

  protected override recordViolation(claim: CachedClaim, states: PartyStates, at: number, lead?: string): void {
    const { tables, narration } = this.model;
    const condition = claim.holds.fresh();
    condition.compute(states);
    const read = statesText(condition.read.map((party) => tables.view(party, states[party] as number)));
    this.checkLine(narration.violationOf(claim.id, `${lead ?? `${claim.id} is violated`}: ${read}`), at, -1);
    this.violate(claim.propertyIndex);
  }

  protected override count(verdict: 'exercised' | 'unjudged', property: number): void {
    super.count(verdict, PROPERTIES.length + property);
  }
}

export class AddedSimulator extends GenericSimulator implements Additions {
  readonly hasLogClient: boolean;
  private readonly composite: Composite;
  private readonly outer: CompositeRun;
  private readonly host: Simulator;
  /** By the number of a proxy: its machine, and the call that its log client is working on. */
  private readonly instances: readonly Instance[];
  private readonly askedCalls: (LogCall | undefined)[] = [];
  /** By the number of a proxy and its state: the number that the model's tables have for that state. */
  private readonly stateNumbers: (number | undefined)[][];
  /** Whether some party has changed since the properties were last checked. */
  private hasChanged = false;

  constructor(model: CompiledModel, run: CompositeRun, composite: Composite, host: Simulator) {
    const scenario = scenarioOfRoles(run.scenario, [...run.timing.delays]);
    const clock = new SharedClock(scenario, run, host);
    super(model, scenario, clock, new SharedJudge(model, run, composite));
    clock.take = (kind, argument) => this.takeEntry(kind, argument);
    this.composite = composite;
    this.outer = run;
    this.host = host;
    this.instances = instancesOf(run, composite);
    this.stateNumbers = [...this.instances.map(() => []), []];
    this.hasLogClient = model.model.parties.some(({ role }) => role === LOG_CLIENT);
  }

  /** The longest timer of a role so far, in ms. */
  get longestTimer(): number {
    return this.clock.longest;
  }

  start(choices: Choices): void {
    this.counters = this.host.counters;
    this.narrator = undefined;
    this.askedCalls.length = 0;
    this.begin(choices);
    this.narrator = this.host.narrator;
  }

  /** Returns false once the run has left `within`. */
  afterEvent(): boolean {
    this.catchUp();
    for (const [proxy, call] of this.askedCalls.entries()) {
      if (call === undefined || call.caller.awaitedCall === call) continue;
      this.askedCalls[proxy] = undefined;
      this.passOn(proxy, { type: '$send', message: { type: ABANDONED } });
    }
    if (this.hasChanged) this.checkAndInjectFaults();
    this.hasChanged = false;
    this.queueEnabledEvents();
    return !this.isOutside;
  }

  /** As in Theorem 2, nothing is owed after a legal stop, or to a party that has lost the log or its coordinator for good. */
  finish(quiet: boolean): void {
    const { isLogGone, coordinators, world } = this.outer;
    const isExcused = this.composite.hadLegalStop || isLogGone || coordinators.some(({ isDown }) => isDown);
    const ending = quiet ? 'quiet' : 'cut';
    this.judge.end(isExcused || this.isOutside ? 'outside' : ending, this.packedStates, world.now, world.cause);
  }

  sendFrom(sender: Instance, message: number): void {
    const { to, message: sent } = this.outer.compiled.addressed[message] as { to: string; message: PartyEvent };
    this.passOn(this.instances.indexOf(sender), { type: '$send', message: sent, to });
  }

  askLogClient(call: LogCall): void {
    const proxy = this.instances.indexOf(call.caller);
    const value = valueWrittenBy(call.access);
    this.askedCalls[proxy] = call;
    this.passOn(proxy, { type: '$send', message: value === undefined ? { type: 'READ' } : { type: 'CAS', value } });
  }

  private passOn(proxy: number, outgoing: Outgoing): void {
    this.catchUp();
    super.step(proxy, this.tables.event(outgoing), BY_ITSELF);
  }

  private takeEntry(kind: number, argument: number): void {
    this.catchUp();
    this.outer.world.steps++;
    this.dispatch(kind, argument);
  }

  /** A proxy hands an event to its party. */
  protected override step(party: number, event: number, by: number): void {
    const instance = this.instances[party];
    const isProxy = party <= this.instances.length;
    this.hasChanged = true;
    if (!isProxy) super.step(party, event, by);
    else if (event === START || instance === undefined) this.catchUp();
    else this.handOver(party, instance, this.tables.events.at(event));
  }

  private handOver(proxy: number, instance: Instance, event: PartyEvent): void {
    const { outer } = this;
    const call = this.askedCalls[proxy];
    outer.world.cause = this.cause;
    if (event.type !== ANSWER) {
      if (!instance.party.isDown) stepAndReactToFolds(outer, instance, outer.compiled[instance.machine].event(event));
    } else if (call !== undefined) {
      this.askedCalls[proxy] = undefined;
      clientAnswers(outer, call, event.value as ClientAnswer);
    }
    this.catchUp();
  }

  /** As with any other message, a partition keeps it from a built-in party, and the receiver may crash after it. */
  protected override deliver(message: number): void {
    const { from, to } = this.tables.messages.at(message);
    const [sender, receiver] = [this.instances[from]?.party, this.instances[to]?.party];
    const isCutOff = this.clock.now < Math.max(sender?.cutOffUntil ?? 0, receiver?.cutOffUntil ?? 0);
    if (isCutOff && this.tables.model.network.loses) return;
    super.deliver(message);
    if (receiver?.isDown === false) this.host.crashIfDue(receiver);
  }

  protected override countFault(budget: number, counter: number): void {
    super.countFault(budget, SIMULATED_FAULTS.length + counter - NETWORK_FAULTS.length);
  }

  /** Takes over the time, the position in the trace, and the states of the built-in parties. The log is down while no party reaches it. */
  private catchUp(): void {
    const { outer, instances } = this;
    const { now, cause, observations } = outer.world;
    this.clock.now = now;
    this.cause = cause;
    this.judge.observationCount = observations;
    let isLogDown = true;
    for (let proxy = 0; proxy < instances.length; proxy++) {
      const { state, party } = instances[proxy] as Instance;
      this.show(proxy, state, party.isDown);
      isLogDown &&= party === outer.operator || now < party.logUnreachableUntil;
    }
    this.show(instances.length, ownerOfRegister(outer, this.composite).logState, isLogDown);
  }

  private show(proxy: number, tableState: number, isDown: boolean): void {
    const state = 2 * tableState + Number(isDown);
    const numbers = this.stateNumbers[proxy] as (number | undefined)[];
    numbers[state] ??= this.tables.state(proxy, state) << 1;
    this.hasChanged ||= this.packedStates[proxy] !== numbers[state];
    this.packedStates[proxy] = numbers[state];
  }
}
