/**
 * Defines the jobs of campaigns and comparisons as plain data, so that they can be sent to a worker thread, and the class that does them. The kinds are
 * `block` (some seeded runs), `shrink` (shorten a failing run), `scene` (one search of the model checker), `control`, and `shown` (selected runs, for
 * omissions).
 *
 * A `DraftForThread` is the name of a built-in draft, or a user's draft as data. An *omission* is a mutant that lacks one handler, branch or output.
 */

import { type Draft, parseDraft } from '../../model/composite/draft.ts';
import { parsedValueOrThrow } from '../../model/input.ts';
import type { BlockResult } from '../../sims/run/campaign/block-result.ts';
import { Campaign } from '../../sims/run/campaign/campaign.ts';
import type { BlockJob, ShrinkJob } from '../../sims/run/campaign/jobs.ts';
import { type RunCounterexample, shrink } from '../../sims/run/shrinking/shrink.ts';
import type { AnyScenario, DraftForThread, System } from '../../sims/system.ts';
import { type ControlPlan, type JudgedControl, judgeControl } from '../authors/mutations/judge-control.ts';
import { runSelected, type SelectedRunsJob, type SelectedRunsResult } from '../authors/omissions/selected-runs.ts';
import { type DraftSearchOptions, type SearchResult, searchDraft } from '../authors/search/search.ts';
import type { Setting } from '../authors/search/setting.ts';
import { systemOf } from '../kinds/engines.ts';

export interface SearchJob extends DraftSearchOptions {
  readonly kind: 'scene';
  readonly draft: DraftForThread;
  readonly setting: Setting;
}

/** Checks that no property flags a control, which is a correct but unusual schedule. */
export interface ControlJob {
  readonly kind: 'control';
  readonly draft: DraftForThread;
  readonly plan: ControlPlan;
}

export interface JobResults {
  readonly scene: SearchResult;
  readonly control: JudgedControl;
  readonly block: BlockResult;
  readonly shown: SelectedRunsResult;
  readonly shrink: RunCounterexample | undefined;
}

export type Job = BlockJob | SelectedRunsJob | ShrinkJob | SearchJob | ControlJob;

/** How many campaigns a worker keeps compiled. `finality main` runs eight mutants at once. */
const MAX_CACHED_CAMPAIGNS = 12;

/** Does jobs one after the other, keeping the last campaigns compiled. */
export class JobExecutor {
  private readonly campaigns = new Map<string, Campaign<unknown, AnyScenario>>();
  private readonly systems = new Map<string, System>();

  /** `compiled`: a system of this thread, whose tables the jobs of its draft can use. */
  constructor(compiled?: System) {
    if (compiled !== undefined) this.systems.set(JSON.stringify(compiled.sent), compiled);
  }

  /** The blocks and the shrinkings of a draft share one system, and so its tables. */
  private systemOf(draft: DraftForThread): System {
    const key = JSON.stringify(draft);
    const system = this.systems.get(key) ?? systemOf(draft);
    if (this.systems.size >= MAX_CACHED_CAMPAIGNS) this.systems.clear();
    this.systems.set(key, system);
    return system;
  }

  do<J extends Job>(job: J): JobResults[J['kind']];
  do(job: Job): JobResults[Job['kind']] {
    if (job.kind === 'block') {
      const key = JSON.stringify([job.draft, job.plan]);
      const campaign = this.campaigns.get(key) ?? new Campaign(this.systemOf(job.draft), job.plan);
      if (this.campaigns.size >= MAX_CACHED_CAMPAIGNS) this.campaigns.clear();
      this.campaigns.set(key, campaign);
      return campaign.block(job.from, job.runs, job.wantHashes);
    }
    if (job.kind === 'shrink') return shrink(this.systemOf(job.draft), job.start, job.property, job.polish);
    if (job.kind === 'control') return judgeControl(systemOf(job.draft), job.plan);
    if (job.kind === 'shown') return runSelected(this.systemOf(job.draft), job);
    const draft = typeof job.draft === 'string' ? parsedValueOrThrow(parseDraft(job.draft)) : (job.draft as Draft);
    return searchDraft(draft, job.setting, job);
  }
}

/** Where jobs are done. `do` may be called many times at once; results come in any order. */
export interface JobRunner {
  do<J extends Job>(job: J): Promise<JobResults[J['kind']]>;
  close(): Promise<void>;
}

/** Does all jobs in this thread. It yields between them, so that the progress line and Ctrl-C are handled. */
export function inThisThread(): JobRunner {
  const doer = new JobExecutor();
  return {
    async do<J extends Job>(job: J): Promise<JobResults[J['kind']]> {
      await new Promise<void>((resolve) => setImmediate(resolve));
      return doer.do(job);
    },
    close: async () => {},
  };
}
