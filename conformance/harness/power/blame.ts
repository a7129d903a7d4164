/**
 * Finds out whether a case has failed because of a simulated power cut, and which sync was missing. It replays the case with less loss: a *control* says that
 * nothing is lost, or that one path is spared. A *suspect* is one loss of one cut. `explainPowerFailure` at the end is the entry point.
 */

import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import type { Loss } from '../../io/power/losses.ts';
import type { Commitment, PowerCut, PowerLossSetup, PowerSupply, ReplayControl } from './supply.ts';

/** Each suspect costs one more run of the case. */
const MAX_SUSPECTS = 4;
/** Files that most programs write without needing them again. */
const SCRATCH = /(-shm|\.(log|out|pid|lock|tmp|new))$/;

/** With this control, each kill of a replay ends only the processes, and nothing is lost. */
const NO_LOSS: ReplayControl = {};

export interface SuspectedLoss {
  readonly loss: Loss;
  readonly cut: PowerCut;
}

/** Returns the target's last commitment before the cut, if the lost data was already unsynced then. `loss.since` is when it became unsynced. */
const commitmentAfter = ({ loss, cut: { lastCommitment } }: SuspectedLoss): Commitment | undefined =>
  lastCommitment !== undefined && lastCommitment.at >= loss.since ? lastCommitment : undefined;

/** Returns one suspect for each path, the likeliest first. */
function suspectsIn(cuts: readonly PowerCut[], culprits: ReadonlySet<string>): readonly SuspectedLoss[] {
  const isKnownCulprit = ({ loss }: SuspectedLoss) => culprits.has(loss.path);
  const isNoScratchFile = ({ loss }: SuspectedLoss) => !SCRATCH.test(loss.path);
  const wasReliedOn = (suspect: SuspectedLoss) => commitmentAfter(suspect) !== undefined;
  /** A file's bytes must be synced before its name. */
  const isLossOfBytes = ({ loss }: SuspectedLoss) => loss.what === 'bytes';
  /** Of two suspects, the likelier one is that which alone meets the earliest of these criteria. */
  const criteria = [isKnownCulprit, isNoScratchFile, wasReliedOn, isLossOfBytes];
  const likelierFirst = (a: SuspectedLoss, b: SuspectedLoss): number =>
    criteria.map((meets) => Number(meets(b)) - Number(meets(a))).find((order) => order !== 0) ?? 0;
  const all = cuts.flatMap((cut) => cut.losses.map((loss) => ({ loss, cut }))).sort(likelierFirst);
  return all.filter(({ loss }, index) => all.findIndex((each) => each.loss.path === loss.path) === index);
}

/** The reason of a failure that this loss has caused. */
export function reasonOfLoss({ loss, cut }: SuspectedLoss): Reason {
  const { path: file, what, unsyncedBytes: bytes, lostBytes, isSqlite } = loss;
  const commitment = commitmentAfter({ loss, cut });
  const when = commitment?.text ?? 'the power was cut';
  if (isSqlite) {
    const unsynced = what === 'bytes' ? `${bytes} bytes of ${file} were` : `the ${what} of ${file} was`;
    return reason(file.endsWith('-wal') ? 'power/sqlite-wal' : 'power/sqlite-journal', { when, file, unsynced });
  }
  if (what !== 'bytes') return reason('power/folder-not-synced', { when, file, change: what });
  if (commitment === undefined && cut.isTorn) return reason('power/torn-write', { file, bytes, lost: lostBytes });
  return reason('power/file-not-synced', { when, file, bytes });
}

/** Finds the loss without which the case passes, or else takes the likeliest. Undefined if nothing was lost. */
export async function findLossThatCausedFailure(
  cuts: readonly PowerCut[],
  { culprits }: Pick<PowerLossSetup, 'culprits'>,
  passesWith: (control: ReplayControl) => Promise<boolean>,
): Promise<SuspectedLoss | undefined> {
  const [likeliest, ...others] = suspectsIn(cuts, culprits);
  if (likeliest === undefined || others.length === 0 || culprits.has(likeliest.loss.path)) return likeliest;
  for (const suspect of [likeliest, ...others].slice(0, MAX_SUSPECTS))
    if (await passesWith({ spared: suspect.loss.path })) {
      culprits.add(suspect.loss.path);
      return suspect;
    }
  return likeliest;
}

/** The case without a verdict on the target, because of a limit of the harness. */
const withoutVerdict = (result: CaseResult, why: string): CaseResult => ({
  id: result.id,
  title: result.title,
  hint: result.hint,
  verdict: { verdict: 'could not run', fault: 'limit', why },
  failed: [],
  kept: [],
  violated: [],
  schedule: [],
});

/** A case in which nothing could be rolled back has not passed. */
export const withoutPassIfNotRolledBack = (
  result: CaseResult,
  { whyNotRolledBack: doubt, cuts }: PowerSupply,
): CaseResult =>
  doubt !== undefined && cuts.length > 0 && result.verdict.verdict === 'passed'
    ? withoutVerdict(result, `nothing was rolled back: ${doubt}`)
    : result;

/** Returns the failure with this reason put first, for every rule that was broken. */
function withReason(failure: CaseResult, first: Reason): CaseResult {
  const rules = new Set([
    ...failure.failed.map(({ clause }) => clause),
    ...failure.violated.map((each) => each.property),
  ]);
  const reasons = [...rules].map((rule) => ({ rule, ...first }));
  return { ...failure, reasons: [...reasons, ...(failure.reasons ?? [])] };
}

/** Runs the failed case again, with a control or without the supervisor. */
type Replay = (control: ReplayControl | 'unsupervised') => Promise<CaseResult>;

const hasPassed = ({ verdict }: CaseResult): boolean => verdict.verdict === 'passed';

/** The supervisor refuses io_uring and Linux AIO. A target that has asked for them, and passes without the supervisor, is not to blame. */
async function excuseIfNeedsAsyncIo(failure: CaseResult, supply: PowerSupply, replay: Replay): Promise<CaseResult> {
  /** Without the supervisor no thread can be held at a sync, so the replay would not be the same case. */
  const canReplayUnsupervised = supply.cuts.every(({ isAtSync }) => !isAtSync);
  return supply.wasRefusedAsyncIo && canReplayUnsupervised && hasPassed(await replay('unsupervised'))
    ? withoutVerdict(failure, 'the target fails without io_uring or Linux AIO, which --power-loss must refuse')
    : failure;
}

/**
 * Returns the failure with its cause. If a cut has lost something, the case is replayed without any loss:
 *
 * - It passes: the loss is the cause, and the first reason names the missing sync.
 * - It fails too: the loss is not the cause, and the failure is treated like one without a loss.
 * - It has no verdict: the first reason names the likeliest loss, and says that this is not confirmed.
 */
export async function explainPowerFailure(
  failure: CaseResult,
  supply: PowerSupply,
  powerLoss: PowerLossSetup,
  replay: Replay,
): Promise<CaseResult> {
  const [likeliest] = suspectsIn(supply.cuts, powerLoss.culprits);
  if (likeliest === undefined) return excuseIfNeedsAsyncIo(failure, supply, replay);
  const { verdict: withoutLoss } = (await replay(NO_LOSS)).verdict;
  if (withoutLoss === 'failed') return excuseIfNeedsAsyncIo(failure, supply, replay);
  /** The case's own reasons assume that nothing was lost, so alone they would mislead. */
  if (withoutLoss !== 'passed') return withReason(failure, reason('power/unconfirmed', { file: likeliest.loss.path }));
  const culprit = await findLossThatCausedFailure(supply.cuts, powerLoss, async (control) =>
    hasPassed(await replay(control)),
  );
  return withReason(failure, reasonOfLoss(culprit ?? likeliest));
}
