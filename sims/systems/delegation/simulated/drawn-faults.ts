/**
 * Answers the questions of a run of tasks from a seed or a saved tape. A tape has one list of choices for each *site*. Seeds and saved
 * failures depend on the names of the sites, and on which choices are made in which order.
 */
import { type Choices, TOTAL_WEIGHT } from '../../../run/choices.ts';
import { drawDuration } from '../../../run/clock/timers.ts';
import { DrawnFaults, type FaultPoint, type NetworkFault } from '../../../simulator/faults.ts';
import type { Simulation } from '../../../system.ts';
import type { Departure } from '../plan-entries.ts';
import { DELEGATION_FAULT_CLASSES, type DelegationFaults, type DelegationScenario } from '../scenario.ts';
import { CALL, DELEGATOR, LATENCY, ROLES } from '../timing.ts';
import type { Task, TaskParty } from './parties.ts';
import type { Planned } from './planned.ts';

type FaultClass = keyof DelegationFaults;

interface TaskSimulation extends Pick<Simulation, 'counters'> {
  readonly scenario: DelegationScenario;
  readonly parties: readonly TaskParty[];
  readonly tasks: readonly Task[];
  readonly planned: readonly Planned[];
  readonly departurePoint: FaultPoint<Departure>;
}

/** A moment is drawn as one of so many equal steps. */
const MOMENTS = 8;
const bitOf = (faultClass: FaultClass): number => 1 << DELEGATION_FAULT_CLASSES.indexOf(faultClass);
const siteName = (kind: string, { index }: Task): string => `${kind} ${index + 1}`;

export class DrawnTaskFaults extends DrawnFaults {
  readonly sites: readonly string[];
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
    this.sites = [
      'swarm',
      ...ROLES,
      ...tasks.flatMap((task) =>
        ['to delegator', 'to organization', 'work', 'people'].map((kind) => siteName(kind, task)),
      ),
      ...tasks.map((task) => siteName('late answer', task)),
    ];
    for (const party of parties) this.answerForParty(party);
    for (const task of tasks) this.answerForTask(task);
    this.answer(departurePoint, () => {
      if (!scenario.organizationLeaves) return undefined;
      return {
        fault: 'organization gone',
        atMs: CALL * this.choices.pick(this.sites.indexOf('organization'), MOMENTS),
      };
    });
  }

  /** In a swarm, the first choice of a run says which classes of faults it has. A cancel is always among them. */
  begin(choices: Choices): void {
    const subsets = 1 << DELEGATION_FAULT_CLASSES.length;
    this.choices = choices;
    const drawn = this.scenario.swarm ? choices.pick(this.sites.indexOf('swarm'), subsets) : subsets - 1;
    this.classesOn = drawn | bitOf('revocation');
  }

  private answerForParty({ name, side, crashPoint }: TaskParty): void {
    const site = this.sites.indexOf(name);
    const faultClass = side === DELEGATOR ? 'delegatorCrash' : 'organizationCrash';
    this.answer(crashPoint, () =>
      this.injects(faultClass, site) ? { fault: 'crash', forMs: this.oneOf(this.scenario.outages, site) } : undefined,
    );
  }

  private answerForTask(task: Task): void {
    const { points } = task;
    const siteOf = (kind: string): number => this.sites.indexOf(siteName(kind, task));
    for (const { to, point } of task.links) {
      const site = siteOf(`to ${to.party.name}`);
      this.answer(point, () => this.drawForMessage(site));
    }
    const toDelegator = siteOf('to delegator');
    this.answer(points.evidence, () =>
      this.injects('forgery', toDelegator) ? { delayMs: this.drawDelay(toDelegator) ?? LATENCY } : undefined,
    );

    const work = siteOf('work');
    this.answer(points.work, () => ({ delayMs: this.drawDelay(work) ?? 0 }));
    this.answer(points.call, () => (this.injects('idleCall', work) ? { fault: 'call has no effect' } : undefined));
    this.answer(points.delegateMessage, () =>
      this.injects('loss', work) ? { fault: 'message to a delegate lost' } : undefined,
    );
    this.answer(points.undo, () => {
      if (!this.injects('refusal', work)) return undefined;
      const isInPart = task.isUndoDivisible && this.choices.pick(work, 2) === 0;
      return { fault: isInPart ? 'undo refused in part' : 'undo refused' };
    });

    const lateAnswer = siteOf('late answer');
    this.answer(points.end, () =>
      this.isOn('lateAnswer') && this.choices.pick(lateAnswer, 2) === 1
        ? { fault: 'answer follows the end' }
        : undefined,
    );

    const people = siteOf('people');
    this.answer(points.timer, () => ({ delayMs: drawDuration(this.choices, people) }));
    for (const [slot, point] of points.outside.entries()) {
      const { fault, events, spread } = this.simulation.planned[slot] as Planned;
      /** The run counts such a fault when its party takes the event. None comes before the first call usually ends. */
      this.answer(point, () => {
        if (!this.isDrawn(fault, people)) return undefined;
        const atMs = CALL + this.oneOf(this.scenario.delays, people) + this.choices.pick(people, MOMENTS) * spread;
        const event = events.length === 1 ? events[0] : this.oneOf(events, people);
        return event && { atMs, event };
      });
    }
  }

  private drawForMessage(site: number): NetworkFault | undefined {
    const { delays, outages } = this.scenario;
    if (this.injects('partition', site)) return { fault: 'partition', forMs: this.oneOf(outages, site) };
    if (this.injects('loss', site)) return { fault: 'message lost' };
    const delayMs = this.drawDelay(site);
    if (this.injects('duplication', site))
      return { fault: 'message duplicated', delayMs: this.oneOf(delays, site), firstDelayMs: delayMs };
    return delayMs === undefined ? undefined : { fault: 'message delayed', delayMs };
  }

  private drawDelay(site: number): number | undefined {
    return this.injects('delay', site) ? this.oneOf(this.scenario.delays, site) : undefined;
  }

  private oneOf<Value>(values: readonly Value[], site: number): Value {
    return values[this.choices.pick(site, values.length)] as Value;
  }

  private isOn(faultClass: FaultClass): boolean {
    return this.scenario.faults[faultClass] > 0 && (this.classesOn & bitOf(faultClass)) !== 0;
  }

  /** A fault has the highest choices, so that a smaller choice is a milder one. */
  private isDrawn(faultClass: FaultClass, site: number): boolean {
    return (
      this.isOn(faultClass) && this.choices.pick(site, TOTAL_WEIGHT) >= TOTAL_WEIGHT - this.scenario.faults[faultClass]
    );
  }

  /** Draws a fault that takes effect at once, and counts it for the report of a campaign. */
  private injects(faultClass: FaultClass, site: number): boolean {
    const isDrawn = this.isDrawn(faultClass, site);
    if (isDrawn) this.simulation.counters.strike(DELEGATION_FAULT_CLASSES.indexOf(faultClass));
    return isDrawn;
  }
}
