/**
 * The two jobs that every campaign consists of, as data, and who does them. `runs/workers/jobs.ts` does them in this thread or in others, beside
 * jobs of the authors' tools.
 */
import type { PropertyId } from '../../properties/property.ts';
import type { SentDraft } from '../system.ts';
import type { BlockResult, CampaignPlan } from './campaign.ts';
import type { Start } from './run.ts';
import type { Counterexample } from './shrink.ts';

export interface BlockJob {
  readonly kind: 'block';
  readonly draft: SentDraft;
  readonly plan: CampaignPlan;
  readonly from: number;
  readonly runs: number;
  readonly wantHashes: boolean;
}

export interface ShrinkJob {
  readonly kind: 'shrink';
  readonly draft: SentDraft;
  readonly start: Start;
  readonly property: PropertyId;
  readonly polish: boolean;
}

/** Where jobs are done. Both may be called many times at once; results come in any order. */
export interface RunJobs {
  do(job: BlockJob): Promise<BlockResult>;
  do(job: ShrinkJob): Promise<Counterexample | undefined>;
}
