/**
 * A campaign consists of two kinds of jobs: making a block of runs, and shrinking a failing run. This file defines them as plain data,
 * so that they can be sent to a thread. `runs/workers/` has the runners that do them.
 */
import type { PropertyId } from '../../../properties/property.ts';
import type { DraftForThread } from '../../system.ts';
import type { RunInput } from '../run.ts';
import type { RunCounterexample } from '../shrinking/shrink.ts';
import type { BlockResult } from './block-result.ts';
import type { CampaignPlan } from './campaign.ts';

/** This job asks for `Campaign.block`: so many `runs` of the plan, beginning with the index `from`. */
export interface BlockJob {
  readonly kind: 'block';
  readonly draft: DraftForThread;
  readonly plan: CampaignPlan;
  readonly from: number;
  readonly runs: number;
  /** The result shall have a hash of each run, by which distinct runs are counted. */
  readonly wantHashes: boolean;
}

/** This job asks for the shortest run that can be found from `start`, and that still violates `property`. */
export interface ShrinkJob {
  readonly kind: 'shrink';
  readonly draft: DraftForThread;
  readonly start: RunInput;
  readonly property: PropertyId;
  /** Shrinking also tries its costly last pass, which adds an early fault in order to shorten the run. */
  readonly polish: boolean;
}

/** A runner does jobs. It may be given many jobs at once, and may finish them in any order. */
export interface CampaignJobRunner {
  do(job: BlockJob): Promise<BlockResult>;
  /** The result is undefined if `start` does not violate the property. */
  do(job: ShrinkJob): Promise<RunCounterexample | undefined>;
}
