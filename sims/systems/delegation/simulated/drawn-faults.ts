/**
 * This file answers the question of each fault point of a delegated task from a seed or a saved choice sequence. It gives each fault point a
 * function that makes choices at a named choice point. Seeds and saved failures depend on the names of the choice points, and on which choices
 * are made in which order.
 */
import { type Choices, TOTAL_WEIGHT } from '../../../run/choices.ts';
import { drawDuration } from '../../../run/clock/timers.ts';
import { DrawnFaults, type FaultPoint, type NetworkFault } from '../../../simulator/faults.ts';
import type { Simulation } from '../../../system.ts';
import type { Departure } from '../plan-entries.ts';
import { DELEGATION_FAULT_CLASSES, type DelegationFaults, type DelegationScenario } from '../scenario.ts';
import { CALL_DURATION_MS, DELEGATOR, LATENCY, TASK_PARTY_ROLES } from '../timing.ts';
import type { OutsideEvent } from './outside-events.ts';
import type { Task, TaskParty } from './parties.ts';

type FaultClass = keyof DelegationFaults;

interface TaskSimulation extends Pick<Simulation, 'counters'> {
  readonly scenario: DelegationScenario;
  readonly parties: readonly TaskParty[];
  readonly tasks: readonly Task[];
  readonly outsideEvents: readonly OutsideEvent[];
  readonly departurePoint: FaultPoint<Departure>;
}

/** A moment is drawn as one of so many equal steps. */
const MOMENTS = 8;
const bitOf = (faultClass: FaultClass): number => 1 << DELEGATION_FAULT_CLASSES.indexOf(faultClass);
const choicePointName = (kind: string, { index }: Task): string => `${kind} ${index + 1}`;

/** The base class's `answer` sets the function that is called whenever the run asks at a fault point. That function returns undefined for no fault. */
export class DrawnTaskFaults extends DrawnFaults {
  /** These are the names of the choice points. A choice point is known by its index in this list. */
  readonly choicePoints: readonly string[];
  private readonly simulation: TaskSimulation;
  private readonly scenario: DelegationScenario;
  private choices: Choices = { pick: () => 0 };
  /** The classes of faults that this run has, with one bit for each. */
  private classesOn = 0;

  constructor(simulation: TaskSimulation) {
    super();
    const { scenario, parties, tasks, departurePoint } = simulation;
    this.simulation = simulation;
    this.scenario = scenario;
    this.choicePoints = [
      'swarm',
      ...TASK_PARTY_ROLES,
      ...tasks.flatMap((task) =>
        ['to delegator', 'to organization', 'work', 'people'].map((kind) => choicePointName(kind, task)),
      ),
      ...tasks.map((task) => choicePointName('late answer', task)),
    ];
    for (const party of parties) this.answerForParty(party);
    for (const task of tasks) this.answerForTask(task);
    this.answer(departurePoint, () => {
      if (!scenario.organizationLeaves) return undefined;
      return {
        fault: 'organization gone',
        atMs: CALL_DURATION_MS * this.choices.pick(this.choicePoints.indexOf('organization'), MOMENTS),
      };
    });
  }

  /** Begins a run. In swarm testing, the first choice of a run says which classes of faults it has. A cancel is always among them. */
  begin(choices: Choices): void {
    const subsets = 1 << DELEGATION_FAULT_CLASSES.length;
    this.choices = choices;
    const drawn = this.scenario.swarm ? choices.pick(this.choicePoints.indexOf('swarm'), subsets) : subsets - 1;
    this.classesOn = drawn | bitOf('revocation');
  }

  private answerForParty({ name, side, crashPoint }: TaskParty): void {
    const choicePoint = this.choicePoints.indexOf(name);
    const faultClass = side === DELEGATOR ? 'delegatorCrash' : 'organizationCrash';
    this.answer(crashPoint, () =>
      this.injects(faultClass, choicePoint)
        ? { fault: 'crash', forMs: this.oneOf(this.scenario.outages, choicePoint) }
        : undefined,
    );
  }

  private answerForTask(task: Task): void {
    const { points } = task;
    const choicePointOf = (kind: string): number => this.choicePoints.indexOf(choicePointName(kind, task));
    for (const { to, point } of task.links) {
      const choicePoint = choicePointOf(`to ${to.party.name}`);
      this.answer(point, () => this.drawForMessage(choicePoint));
    }
    const toDelegator = choicePointOf('to delegator');
    this.answer(points.evidence, () =>
      this.injects('forgery', toDelegator) ? { delayMs: this.drawDelay(toDelegator) ?? LATENCY } : undefined,
    );

    const work = choicePointOf('work');
    this.answer(points.work, () => ({ delayMs: this.drawDelay(work) ?? 0 }));
    this.answer(points.call, () => (this.injects('idleCall', work) ? { fault: 'call has no effect' } : undefined));
    this.answer(points.delegateMessage, () =>
      this.injects('loss', work) ? { fault: 'message to a delegate lost' } : undefined,
    );
    this.answer(points.undo, () => {
      if (!this.injects('refusal', work)) return undefined;
      const isInPart = task.mayRefuseUndoInPart && this.choices.pick(work, 2) === 0;
      return { fault: isInPart ? 'undo refused in part' : 'undo refused' };
    });

    const lateAnswer = choicePointOf('late answer');
    this.answer(points.end, () =>
      this.isOn('lateAnswer') && this.choices.pick(lateAnswer, 2) === 1
        ? { fault: 'answer follows the end' }
        : undefined,
    );

    // The choice point `people` draws the outside events, and the durations that a draft leaves open.
    const people = choicePointOf('people');
    this.answer(points.timer, () => ({ delayMs: drawDuration(this.choices, people) }));
    for (const [slot, point] of points.outside.entries()) {
      const { fault, events, timeStepMs } = this.simulation.outsideEvents[slot] as OutsideEvent;
      /** The run counts such a fault when its party takes the event. None comes before the first call usually ends. */
      this.answer(point, () => {
        if (!this.isDrawn(fault, people)) return undefined;
        const atMs =
          CALL_DURATION_MS + this.oneOf(this.scenario.delays, people) + this.choices.pick(people, MOMENTS) * timeStepMs;
        const event = events.length === 1 ? events[0] : this.oneOf(events, people);
        return event && { atMs, event };
      });
    }
  }

  private drawForMessage(choicePoint: number): NetworkFault | undefined {
    const { delays, outages } = this.scenario;
    if (this.injects('partition', choicePoint)) return { fault: 'partition', forMs: this.oneOf(outages, choicePoint) };
    if (this.injects('loss', choicePoint)) return { fault: 'message lost' };
    const delayMs = this.drawDelay(choicePoint);
    if (this.injects('duplication', choicePoint))
      return { fault: 'message duplicated', delayMs: this.oneOf(delays, choicePoint), firstDelayMs: delayMs };
    return delayMs === undefined ? undefined : { fault: 'message delayed', delayMs };
  }

  private drawDelay(choicePoint: number): number | undefined {
    return this.injects('delay', choicePoint) ? this.oneOf(this.scenario.delays, choicePoint) : undefined;
  }

  private oneOf<Value>(values: readonly Value[], choicePoint: number): Value {
    return values[this.choices.pick(choicePoint, values.length)] as Value;
  }

  private isOn(faultClass: FaultClass): boolean {
    return this.scenario.faults[faultClass] > 0 && (this.classesOn & bitOf(faultClass)) !== 0;
  }

  /** A fault has the highest choices, so that a smaller choice is a milder one. */
  private isDrawn(faultClass: FaultClass, choicePoint: number): boolean {
    return (
      this.isOn(faultClass) &&
      this.choices.pick(choicePoint, TOTAL_WEIGHT) >= TOTAL_WEIGHT - this.scenario.faults[faultClass]
    );
  }

  /** Draws a fault that takes effect at once, and counts it for the report of a campaign. */
  private injects(faultClass: FaultClass, choicePoint: number): boolean {
    const isDrawn = this.isDrawn(faultClass, choicePoint);
    if (isDrawn) this.simulation.counters.countInjection(DELEGATION_FAULT_CLASSES.indexOf(faultClass));
    return isDrawn;
  }
}
