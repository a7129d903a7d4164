/**
 * The faults of a simulated run, and when those of the model strike. Such a fault counts the moments at which it is
 * possible, and strikes at one of them, so a state that lasts a millisecond is hit as often as one that lasts an hour.
 */
import type { Model } from '../../../model/system/model.ts';
import { type Choices, TOTAL_WEIGHT } from '../../../sims/run/choices.ts';
import { type CampaignFault, faultUse } from '../../../sims/system.ts';
import type { OpenFaults, OpenScenario } from './scenario.ts';

/** A run counts these faults first, then those of the model, then its counted timers, then partitions. */
export const NETWORK_FAULTS = ['delay', 'loss', 'duplication'] as const;

/** What a model declares is required wherever a scenario has it. */
export function campaignFaults(model: Model, scenarios: readonly OpenScenario[]): readonly CampaignFault[] {
  const { network, faults, countedTimers = [] } = model;
  const isOn = (fault: keyof OpenFaults): boolean => faultUse(scenarios, (each) => each.faults[fault]) !== 'off';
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

/** A fault lets fewer than 2^k moments pass, with k below this, so early moments are likely and late ones possible. */
const SCALES = 7;
/** With more faults than this, counted per party, some runs have fewer of them, or hardly a run would get far. */
const FEW = 4;

/** Of one run: how many moments each fault lets pass. A fault has one slot for each party that it can strike. */
export class FaultCountdowns {
  private readonly sites: readonly number[];
  private readonly weight: number;
  /** Per slot; -1: it does not strike any more. */
  private readonly left: Int32Array;
  private choices: Choices = { pick: () => 0 };
  private weightInRun = 0;

  /** `sites`: per slot, the site of its party. */
  constructor(sites: readonly number[], weight: number) {
    this.sites = sites;
    this.weight = weight;
    this.left = new Int32Array(sites.length);
  }

  reset(choices: Choices): void {
    let halvings = 0;
    while (FEW << halvings < this.sites.length && this.weight >> (halvings + 1) > 0) halvings++;
    this.choices = choices;
    this.weightInRun = halvings === 0 ? this.weight : this.weight >> choices.pick(0, halvings + 1);
    for (const slot of this.left.keys()) this.draw(slot);
  }

  isPlanned(slot: number): boolean {
    return (this.left[slot] as number) >= 0;
  }

  /** A moment at which a planned fault is enabled: whether it strikes now. One that has struck may be planned again. */
  strikes(slot: number): boolean {
    const left = this.left[slot] as number;
    if (left === 0) this.draw(slot);
    else this.left[slot] = left - 1;
    return left === 0;
  }

  private draw(slot: number): void {
    const { choices, weightInRun } = this;
    const site = this.sites[slot] as number;
    const isPlanned = weightInRun > 0 && choices.pick(site, TOTAL_WEIGHT) >= TOTAL_WEIGHT - weightInRun;
    this.left[slot] = isPlanned ? choices.pick(site, 1 << choices.pick(site, SCALES)) : -1;
  }
}
