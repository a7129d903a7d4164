/**
 * Decides when the simulator injects the faults that a model declares, and lists all faults for a campaign's report. Each fault counts down the
 * moments at which it is possible, so a state that lasts a millisecond is hit as often as one that lasts an hour. Saved runs replay their choices in
 * order, so do not add, remove or reorder a call of `pick`. The scenario's weight `mishap` is that of the model's own faults.
 */
import type { Model } from '../../model/system/model.ts';
import { type Choices, TOTAL_WEIGHT } from '../run/choices.ts';
import { type CampaignFault, faultUse } from '../system.ts';
import type { GenericFaults, GenericScenario } from './scenario.ts';

/** A run's counters have these faults first, then the model's faults, then its counted timers, and last partitions. `campaignFaults` has the same order. */
export const NETWORK_FAULTS = ['delay', 'loss', 'duplication'] as const;

/** Lists the faults that a campaign counts. A fault that the model declares is `required` to occur if some scenario switches it on. */
export function campaignFaults(model: Model, scenarios: readonly GenericScenario[]): readonly CampaignFault[] {
  const { network, faults, countedTimers = [] } = model;
  const isOn = (fault: keyof GenericFaults): boolean => faultUse(scenarios, (each) => each.faults[fault]) !== 'off';
  const declared = (name: string, isUsed: boolean): CampaignFault => ({ name, use: isUsed ? 'required' : 'off' });
  return [
    { name: 'delay', use: isOn('delay') ? 'optional' : 'off' },
    declared('loss', network.loses && isOn('loss')),
    { name: 'duplication', use: network.repeats && isOn('duplication') ? 'optional' : 'off' },
    ...faults.map(({ name }) => declared(name, isOn('mishap'))),
    ...countedTimers.map((name) => declared(`timer ${name} fires`, isOn('delay'))),
    ...(network.partitions > 0 ? [declared('partition', isOn('mishap'))] : []),
  ];
}

/** A fault skips fewer than 2^k moments, where k is drawn below this number. So early moments are likely, and late ones possible. */
const SCALES = 7;
/** With more slots than this, a run may halve the weight of its faults a few times. Otherwise hardly any run would get far. */
const FEW_SLOTS = 4;

/** Holds, for one run, how many moments each fault still skips. A fault has one slot for each party that it can hit. */
export class FaultCountdowns {
  private readonly choicePoints: readonly number[];
  private readonly weight: number;
  /** For each slot, the moments left to skip, or -1 if the fault does not occur any more. */
  private readonly left: Int32Array;
  private choices: Choices = { pick: () => 0 };
  private weightInRun = 0;

  /** `choicePoints` gives each slot the choice point at which it draws. `weight` is the chance that a fault is planned, in 64ths. */
  constructor(choicePoints: readonly number[], weight: number) {
    this.choicePoints = choicePoints;
    this.weight = weight;
    this.left = new Int32Array(choicePoints.length);
  }

  reset(choices: Choices): void {
    let halvings = 0;
    while (FEW_SLOTS << halvings < this.choicePoints.length && this.weight >> (halvings + 1) > 0) halvings++;
    this.choices = choices;
    this.weightInRun = halvings === 0 ? this.weight : this.weight >> choices.pick(0, halvings + 1);
    for (const slot of this.left.keys()) this.draw(slot);
  }

  isPlanned(slot: number): boolean {
    return (this.left[slot] as number) >= 0;
  }

  /** Counts one moment at which a planned fault is possible, and says whether to inject it now. An injected fault may be planned again. */
  shouldInject(slot: number): boolean {
    const left = this.left[slot] as number;
    if (left === 0) this.draw(slot);
    else this.left[slot] = left - 1;
    return left === 0;
  }

  private draw(slot: number): void {
    const { choices, weightInRun } = this;
    const choicePoint = this.choicePoints[slot] as number;
    const isPlanned = weightInRun > 0 && choices.pick(choicePoint, TOTAL_WEIGHT) >= TOTAL_WEIGHT - weightInRun;
    this.left[slot] = isPlanned ? choices.pick(choicePoint, 1 << choices.pick(choicePoint, SCALES)) : -1;
  }
}
