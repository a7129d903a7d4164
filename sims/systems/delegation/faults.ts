/** Draws the faults of one run of delegated tasks, and counts those that strike. */
import { type Choices, MENU } from '../../run/choices.ts';
import type { Simulation } from '../../system.ts';
import type { Delegation } from './delegation.ts';
import type { Planned } from './planned.ts';
import { DELEGATION_FAULT_CLASSES, type DelegationFaults, type DelegationScenario } from './scenario.ts';
import { lateAnswerSite, siteOf } from './sites.ts';
import { CALL } from './timing.ts';

export class TaskFaults {
  private readonly scenario: DelegationScenario;
  private readonly simulation: Pick<Simulation, 'counters'> & { readonly now: number };
  private choices: Choices = { pick: () => 0 };
  /** The classes that are on in this run, one bit each. */
  private on = 0;

  constructor(scenario: DelegationScenario, simulation: Pick<Simulation, 'counters'> & { readonly now: number }) {
    this.scenario = scenario;
    this.simulation = simulation;
  }

  reset(choices: Choices): void {
    const all = (1 << DELEGATION_FAULT_CLASSES.length) - 1;
    this.choices = choices;
    /** Revocation is always on: it is what the gate is about. */
    this.on = this.scenario.swarm ? choices.pick(0, all + 1) | 1 : all;
  }

  private isOn(fault: keyof DelegationFaults): boolean {
    const { faults, faultWindow } = this.scenario;
    const isOn = (this.on & (1 << DELEGATION_FAULT_CLASSES.indexOf(fault))) !== 0;
    return faults[fault] > 0 && isOn && this.simulation.now < faultWindow;
  }

  /** Faults sit at the top of a menu, so that lowering a choice is benign. */
  private isDrawn(site: number, fault: keyof DelegationFaults): boolean {
    return this.isOn(fault) && this.choices.pick(site, MENU, fault) >= MENU - this.scenario.faults[fault];
  }

  /** Something that comes once, at some moment of the fault window, or not at all. It is counted when its party takes it. */
  plan(
    task: number,
    { fault, events, spread }: Planned,
  ): { readonly at: number; readonly event: Planned['events'][number] } | undefined {
    const site = siteOf(task, 'people');
    if (!this.isDrawn(site, fault)) return undefined;
    /** Nothing planned happens before the first call usually ends. */
    const at = CALL + this.duration('delays', site) + this.choices.pick(site, 8) * spread;
    const event = events[events.length === 1 ? 0 : this.choices.pick(site, events.length, 'event')];
    return event && { at, event };
  }

  /**
   * Whether a late answer follows the end of a task at once. Where one call cancels and compensates, an obligation outlasts that end
   * by milliseconds only, and an answer at a planned time would hardly ever meet it.
   */
  answersLate(task: number, { hasCancelAndCompensate }: Delegation): boolean {
    return (
      hasCancelAndCompensate &&
      this.isOn('lateAnswer') &&
      this.choices.pick(lateAnswerSite(this.scenario.tasks, task), 2, 'lateAnswer') === 1
    );
  }

  /** Draws a fault that takes effect at once. */
  strikes(site: number, fault: keyof DelegationFaults): boolean {
    const isDrawn = this.isDrawn(site, fault);
    if (isDrawn) this.count(fault);
    return isDrawn;
  }

  count(fault: keyof DelegationFaults): void {
    this.simulation.counters.strike(DELEGATION_FAULT_CLASSES.indexOf(fault));
  }

  /** How long something takes, in ms: `usual`, unless a delay strikes. */
  delay(site: number, usual: number): number {
    return this.strikes(site, 'delay') ? this.duration('delays', site) : usual;
  }

  /** One of the scenario's delays or outages, in ms. */
  duration(of: 'delays' | 'outages', site: number): number {
    const all = this.scenario[of];
    return all[this.choices.pick(site, all.length, 'duration')] as number;
  }
}
