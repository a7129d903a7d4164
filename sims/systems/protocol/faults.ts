/**
 * The faults of a protocol of one's own, and when its declared mishaps strike. A mishap counts the moments at which its chart would take
 * it, and strikes at one of them, so a state that lasts a millisecond is hit as often as one that lasts an hour.
 */
import type { ClosedProtocol } from '../../../model/protocol/closed-protocol.ts';
import { type Choices, MENU } from '../../run/choices.ts';
import { type CampaignFault, faultUse } from '../../system.ts';
import type { ProtocolFaults, ProtocolScenario } from './scenario.ts';

/** A run counts these faults first, then the mishaps of the definition, then its timers. */
export const NETWORK_FAULTS = ['delay', 'loss', 'duplication'] as const;

/** What a definition declares is required wherever a scenario has it. */
export function protocolFaults(
  { mishaps, timers, losesMessages }: ClosedProtocol,
  scenarios: readonly ProtocolScenario[],
): readonly CampaignFault[] {
  const isOn = (fault: keyof ProtocolFaults): boolean => faultUse(scenarios, ({ faults }) => faults[fault]) !== 'off';
  const declared = (name: string, isUsed: boolean): CampaignFault => ({ name, use: isUsed ? 'required' : 'off' });
  return [
    ...NETWORK_FAULTS.map((name): CampaignFault => {
      if (name === 'loss') return declared(name, losesMessages && isOn(name));
      return { name, use: isOn(name) ? 'optional' : 'off' };
    }),
    ...mishaps.map(({ name }) => declared(name, isOn('mishap'))),
    ...Object.keys(timers).map((name) => declared(`timer ${name} fires`, isOn('delay'))),
  ];
}

/** A mishap lets fewer than 2^k moments pass, with k below this, so early moments are likely and late ones possible. */
const SCALES = 7;
/** With more mishaps than this, counted per party, some runs have fewer of them, or hardly a run would get far. */
const FEW = 4;

/** Of one run: how many moments each mishap lets pass. A mishap has one slot for each party that it can strike. */
export class MishapCountdowns {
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

  /** A moment at which a planned mishap is enabled: whether it strikes now. One that has struck may be planned again. */
  strikes(slot: number): boolean {
    const left = this.left[slot] as number;
    if (left === 0) this.draw(slot);
    else this.left[slot] = left - 1;
    return left === 0;
  }

  private draw(slot: number): void {
    const { choices, weightInRun } = this;
    const site = this.sites[slot] as number;
    const isPlanned = weightInRun > 0 && choices.pick(site, MENU) >= MENU - weightInRun;
    this.left[slot] = isPlanned ? choices.pick(site, 1 << choices.pick(site, SCALES)) : -1;
  }
}
