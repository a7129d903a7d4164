/**
 * Adds up what the simulated power cuts of a whole run have tested. Each trial reports its cuts and how the target has used its data folder. The totals become
 * one more case of the result, `power-loss`, which is inconclusive if nothing was tested, as when the target keeps its state elsewhere. `totalsSchema` is
 * stored in the run's journal, so its keys must not change.
 */
import * as z from 'zod';
import type { CaseResult } from '../../../properties/results/result.ts';
import type { DiskUse } from '../../io/power/disk.ts';

export const MISSING_SYNC_TEXT = 'what a missing fsync loses at a power cut';
/** A line for a role's list of what was not tested. A run that has tried to cut the power replaces it by `PowerCoverage.limitations`. */
export const POWER_LOSS_NOT_TESTED_TEXT: string = `${MISSING_SYNC_TEXT}: run a command with --power-loss`;

const SAME_BOOT =
  'a new boot_id after a cut, since this system allows no mount namespace: a store that asks for it, as LMDB does, may fail wrongly';

export const POWER_CASE = 'power-loss';
const MAX_PATHS = 3;

const paths = z.array(z.string()).max(MAX_PATHS);
export const totalsSchema = z.strictObject({
  cuts: z.number(),
  cutsAtSyncs: z.number(),
  tornCuts: z.number(),
  /** True if something in the data folder was changed. */
  isUsed: z.boolean(),
  hasSynced: z.boolean(),
  writtenOutside: paths,
  syncedOutside: paths,
  /** New names that were taken to be durable without a sync of their folder. */
  impliedNames: paths,
  /** True if the system has not let a process have a new boot id after a cut. */
  keptBootId: z.boolean().default(false),
  /** Why power cuts could not be made, or could not be trusted. */
  whyNot: z.string().nullable(),
});
type Totals = z.infer<typeof totalsSchema>;

const NOTHING: Totals = {
  cuts: 0,
  cutsAtSyncs: 0,
  tornCuts: 0,
  isUsed: false,
  hasSynced: false,
  writtenOutside: [],
  syncedOutside: [],
  impliedNames: [],
  keptBootId: false,
  whyNot: null,
};

const fewOf = (...lists: readonly (readonly string[])[]): string[] => [...new Set(lists.flat())].slice(0, MAX_PATHS);

function sum(a: Totals, b: Totals): Totals {
  return {
    cuts: a.cuts + b.cuts,
    cutsAtSyncs: a.cutsAtSyncs + b.cutsAtSyncs,
    tornCuts: a.tornCuts + b.tornCuts,
    isUsed: a.isUsed || b.isUsed,
    hasSynced: a.hasSynced || b.hasSynced,
    writtenOutside: fewOf(a.writtenOutside, b.writtenOutside),
    syncedOutside: fewOf(a.syncedOutside, b.syncedOutside),
    impliedNames: fewOf(a.impliedNames, b.impliedNames),
    keptBootId: a.keptBootId || b.keptBootId,
    whyNot: a.whyNot ?? b.whyNot,
  };
}

export class PowerCoverage {
  private totals = NOTHING;
  /** What was noted since the last `takeUnsavedTotals`. */
  private unsaved = NOTHING;

  noteWhyNot(whyNot: string): void {
    this.note({ whyNot });
  }

  noteDisk({ isUsed, syncs, outside, impliedName, syncedByQuery, keptBootId, doubt }: DiskUse): void {
    const whySyncIsHidden =
      syncedByQuery === undefined
        ? null
        : `a "list" or "always" command has synced ${syncedByQuery} for the target, which hides a missing sync: let it only read`;
    this.note({
      isUsed,
      hasSynced: syncs > 0,
      keptBootId,
      writtenOutside: fewOf([...outside.keys()]),
      syncedOutside: fewOf([...outside].flatMap(([path, isSynced]) => (isSynced ? [path] : []))),
      impliedNames: impliedName === undefined ? [] : [impliedName],
      whyNot: doubt === undefined ? whySyncIsHidden : `nothing was rolled back: ${doubt}`,
    });
  }

  noteCuts(cuts: readonly { readonly isAtSync: boolean; readonly isTorn: boolean }[]): void {
    this.note({
      cuts: cuts.length,
      cutsAtSyncs: cuts.filter(({ isAtSync }) => isAtSync).length,
      tornCuts: cuts.filter(({ isTorn }) => isTorn).length,
    });
  }

  /** Returns what was noted since the last call, for the run's journal. `restoreTotals` reads it back when a run is resumed, or when shards are merged. */
  takeUnsavedTotals(): Totals {
    const { unsaved } = this;
    this.unsaved = NOTHING;
    return unsaved;
  }

  /** Adds totals from the journal. Returns false if the value is not from `takeUnsavedTotals`. */
  restoreTotals(value: unknown): boolean {
    const read = totalsSchema.safeParse(value);
    if (read.success) this.totals = sum(this.totals, read.data);
    return read.success;
  }

  /** Why the cuts have tested nothing, or null if they have tested something. */
  get whyUntested(): string | null {
    const { whyNot, cuts, isUsed, hasSynced, writtenOutside, syncedOutside } = this.totals;
    if (whyNot !== null) return whyNot;
    const isOutside = !isUsed || (!hasSynced && syncedOutside.length > 0);
    const elsewhere = syncedOutside.length > 0 ? syncedOutside : writtenOutside;
    const instead = elsewhere.length === 0 ? '' : `, but wrote ${elsewhere.join(', ')}`;
    if (cuts === 0) return 'nothing was tested: the harness did not kill a target that it had started';
    return isOutside ? `nothing was tested: the target keeps no state in FINALITY_DATA_DIR${instead}` : null;
  }

  get result(): CaseResult {
    const { cuts, cutsAtSyncs, tornCuts } = this.totals;
    const why = this.whyUntested;
    return {
      id: POWER_CASE,
      title: `power cuts in the data folder: ${cuts}, of which ${cutsAtSyncs} at a sync and ${tornCuts} with a partial loss`,
      verdict: why === null ? { verdict: 'passed' } : { verdict: 'could not run', fault: 'limit', why },
      failed: [],
      kept: [],
      violated: [],
      schedule: [],
      hint: 'see "When a run is inconclusive" in docs/reference/power-loss.md',
    };
  }

  /** The lines that say what the power cuts of this run do not cover. They replace `POWER_LOSS_NOT_TESTED_TEXT`. */
  get limitations(): readonly string[] {
    const { cuts, cutsAtSyncs, writtenOutside, syncedOutside, impliedNames, keptBootId } = this.totals;
    if (this.whyUntested !== null) return [`${MISSING_SYNC_TEXT}: --power-loss has tested nothing`];
    const elsewhere = fewOf(syncedOutside, writtenOutside);
    const outside = elsewhere.length === 0 ? '' : `, such as ${elsewhere.join(', ')}`;
    const implied = `a file system that loses a new name unless its folder is synced: ${impliedNames.join(', ')} had no such sync`;
    return [
      `of a power cut (${cuts} ${cuts === 1 ? 'was' : 'were'} made, ${cutsAtSyncs} at a sync): a disk that ignores syncs, and state outside the data folder${outside}`,
      ...(impliedNames.length === 0 ? [] : [implied]),
      ...(keptBootId ? [SAME_BOOT] : []),
    ];
  }

  private note(more: Partial<Totals>): void {
    this.totals = sum(this.totals, { ...NOTHING, ...more });
    this.unsaved = sum(this.unsaved, { ...NOTHING, ...more });
  }
}
