/**
 * This file hands the blocks of a campaign to a runner, which may use several threads, and adds up their results. The order in which
 * the blocks finish does not show in the sum.
 */
import type { PropertyId } from '../../../properties/property.ts';
import type { AnyScenario, System } from '../../system.ts';
import {
  addBlocks,
  type BlockResult,
  EMPTY_BLOCK,
  FAILING_RUNS_KEPT,
  type FailingRun,
  failingRunsOf,
} from './block-result.ts';
import type { CampaignPlan } from './campaign.ts';
import { DistinctHashes } from './distinct-hashes.ts';
import type { CampaignJobRunner } from './jobs.ts';
import type { Block } from './parts.ts';

/** This is called after each block. `runs` of the planned `of` runs are done, and `violations` is the sum over all properties. */
export type Progress = (done: {
  readonly runs: number;
  readonly of: number;
  readonly events: number;
  readonly violations: number;
}) => void;

export interface BlockOptions {
  /** This is the number of runs in a block. */
  readonly blockRuns?: number;
  /** So many blocks are handed to the runner at once. A number above that of its threads keeps them busy. */
  readonly inFlight?: number;
  readonly progress?: Progress;
  /** This is called with the failing runs of each block that has some. */
  readonly failing?: (runs: readonly FailingRun[]) => void;
  /** This returns true once the user has interrupted the campaign, whose result is then incomplete. */
  readonly stop?: () => boolean;
  /** This returns true once the campaign's time budget is used up. The result then counts as complete. */
  readonly isEnough?: () => boolean;
}

export interface BlockTotals {
  readonly total: BlockResult;
  /** This is the number of runs that differ in the order of their observations. */
  readonly distinct: number;
  /** All blocks are `done`, or the time budget has said `enough`, or the user has `stopped` the campaign. */
  readonly end: 'done' | 'enough' | 'stopped';
}

/** Does all `blocks`, or fewer if the options stop it. Each job carries `system.sent`, from which a thread builds the system again. */
export async function runBlocks<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  blocks: readonly Block[],
  { inFlight = 4, progress, failing, stop, isEnough }: BlockOptions = {},
): Promise<BlockTotals> {
  const plannedRuns = blocks.reduce((sum, { runs }) => sum + runs, 0);
  const distinct = new DistinctHashes(plannedRuns);
  const waiting = blocks[Symbol.iterator]();
  let total = EMPTY_BLOCK;
  let end: BlockTotals['end'] = 'done';

  function takeNextBlock(): Block | undefined {
    if (stop?.() === true) end = 'stopped';
    else if (total.runs > 0 && isEnough?.() === true && end === 'done') end = 'enough';
    return end === 'done' ? waiting.next().value : undefined;
  }

  async function runWaitingBlocks(): Promise<void> {
    for (let block = takeNextBlock(); block !== undefined; block = takeNextBlock()) {
      const result = await runner.do({ kind: 'block', draft: system.sent, plan, ...block, wantHashes: true });
      distinct.add(result.hashes);
      total = total === EMPTY_BLOCK ? { ...result, hashes: EMPTY_BLOCK.hashes } : addBlocks(total, result);
      const violations = total.violations.reduce((sum, count) => sum + count, 0);
      if (result.failing.length > 0) failing?.(result.failing);
      progress?.({ runs: total.runs, of: plannedRuns, events: total.events, violations });
    }
  }

  await Promise.all(Array.from({ length: inFlight }, runWaitingBlocks));
  return { total, distinct: distinct.count, end };
}

/** Runs one block after the other, until each of the properties has `enough` failing runs, or until `maxRuns` runs are made. */
export async function runUntilViolated<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  properties: readonly PropertyId[],
  maxRuns: number,
  { blockRuns = 1_000, enough = FAILING_RUNS_KEPT, stop }: BlockOptions & { readonly enough?: number } = {},
): Promise<BlockResult> {
  let total = EMPTY_BLOCK;
  const needsMore = (): boolean => properties.some((property) => failingRunsOf(total, property).length < enough);
  for (let from = 0; from < maxRuns && needsMore() && stop?.() !== true; from += blockRuns) {
    const runs = Math.min(blockRuns, maxRuns - from);
    const result = await runner.do({ kind: 'block', draft: system.sent, plan, from, runs, wantHashes: false });
    total = total === EMPTY_BLOCK ? result : addBlocks(total, result);
  }
  return total;
}
