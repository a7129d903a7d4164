/** Finds out whether a case has failed because of a power cut, and which sync was missing. */

import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import type { Loss } from '../../io/power/losses.ts';
import type { Control, Cut, PowerLoss, PowerSupply } from './supply.ts';

/** Each suspect costs one more play of the case. */
const MAX_SUSPECTS = 4;
/** Files that most programs write without needing them again. */
const SCRATCH = /(-shm|\.(log|out|pid|lock|tmp|new))$/;

export interface Suspect {
  readonly loss: Loss;
  readonly cut: Cut;
}

/** One for each path, the likeliest first. A file's own bytes come before its name, since they must be synced first. */
function suspectsIn(cuts: readonly Cut[], culprits: ReadonlySet<string>): readonly Suspect[] {
  const isCommitted = ({ loss, cut }: Suspect): boolean => (cut.lastCommitment?.at ?? -1) >= loss.since;
  const ranks = (each: Suspect): readonly boolean[] => [
    !culprits.has(each.loss.path),
    SCRATCH.test(each.loss.path),
    !isCommitted(each),
    each.loss.what !== 'bytes',
  ];
  const rankOf = (each: Suspect): number => ranks(each).reduce((rank, isLess) => 2 * rank + Number(isLess), 0);
  const all = cuts.flatMap((cut) => cut.losses.map((loss) => ({ loss, cut }))).sort((a, b) => rankOf(a) - rankOf(b));
  return all.filter(({ loss }, index) => all.findIndex((each) => each.loss.path === loss.path) === index);
}

/** The reason of a failure that this loss has caused. */
export function reasonOf({ loss, cut }: Suspect): Reason {
  const { path: file, what, unsyncedBytes: bytes, lostBytes, isSqlite, since } = loss;
  const commitment =
    cut.lastCommitment !== undefined && cut.lastCommitment.at >= since ? cut.lastCommitment : undefined;
  const when = commitment?.text ?? 'the power was cut';
  if (isSqlite) {
    const unsynced = what === 'bytes' ? `${bytes} bytes of ${file} were` : `the ${what} of ${file} was`;
    return reason(file.endsWith('-wal') ? 'power/sqlite-wal' : 'power/sqlite-journal', { when, file, unsynced });
  }
  if (what !== 'bytes') return reason('power/folder-not-synced', { when, file, change: what });
  if (commitment === undefined && cut.isTorn) return reason('power/torn-write', { file, bytes, lost: lostBytes });
  return reason('power/file-not-synced', { when, file, bytes });
}

/** The loss that a failure goes away with; the likeliest if none alone does it. Undefined if nothing was lost. */
export async function culpritIn(
  cuts: readonly Cut[],
  { culprits }: Pick<PowerLoss, 'culprits'>,
  passesWith: (control: Control) => Promise<boolean>,
): Promise<Suspect | undefined> {
  const suspects = suspectsIn(cuts, culprits);
  const [likeliest] = suspects;
  if (likeliest === undefined || suspects.length === 1 || culprits.has(likeliest.loss.path)) return likeliest;
  for (const suspect of suspects.slice(0, MAX_SUSPECTS))
    if (await passesWith({ spared: suspect.loss.path })) {
      culprits.add(suspect.loss.path);
      return suspect;
    }
  return likeliest;
}

const unjudged = (result: CaseResult, why: string): CaseResult => ({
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
export const unlessInDoubt = (result: CaseResult, { doubt, cuts }: PowerSupply): CaseResult =>
  doubt !== undefined && cuts.length > 0 && result.verdict.verdict === 'passed'
    ? unjudged(result, `nothing was rolled back: ${doubt}`)
    : result;

/** Puts the reason first, for every rule that was broken. */
function withReason(failure: CaseResult, first: Reason): CaseResult {
  const rules = new Set([
    ...failure.failed.map(({ clause }) => clause),
    ...failure.violated.map((each) => each.property),
  ]);
  const reasons = [...rules].map((rule) => ({ rule, ...first }));
  return { ...failure, reasons: [...reasons, ...(failure.reasons ?? [])] };
}

/**
 * A failure is laid to a power cut only if the same case passes with plain kills. `replay` plays it with a control, or
 * without the supervisor.
 */
export async function blamed(
  failure: CaseResult,
  supply: PowerSupply,
  run: PowerLoss,
  replay: (control: Control | 'unsupervised') => Promise<CaseResult>,
): Promise<CaseResult> {
  const passesWith = async (control: Control | 'unsupervised') => (await replay(control)).verdict.verdict === 'passed';
  const hasKillsOnly = supply.cuts.every(({ isAtSync }) => !isAtSync);
  const unlessRefusalDidIt = async (): Promise<CaseResult> =>
    supply.wasRefusedQueues && hasKillsOnly && (await passesWith('unsupervised'))
      ? unjudged(failure, 'the target fails without io_uring or Linux AIO, which --power-loss must refuse')
      : failure;
  const [likeliest] = suspectsIn(supply.cuts, run.culprits);
  if (likeliest === undefined) return unlessRefusalDidIt();
  const { verdict: withPlainKills } = (await replay({})).verdict;
  if (withPlainKills === 'failed') return unlessRefusalDidIt();
  /** The case's own reasons assume that nothing was lost, so they would mislead. */
  if (withPlainKills !== 'passed')
    return withReason(failure, reason('power/unconfirmed', { file: likeliest.loss.path }));
  return withReason(failure, reasonOf((await culpritIn(supply.cuts, run, passesWith)) ?? likeliest));
}
