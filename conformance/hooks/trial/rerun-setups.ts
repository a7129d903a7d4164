/**
 * Decides what follows when a trial has ended for a reason that another set-up may remove. A trial only reports that reason (`TrialEnd`). Three rules hold.
 *
 * A rerun first makes only the attempt (one call with one interruption) that has failed. If that fails again, the case has its verdict, and the hundreds
 * of calls before that attempt are saved.
 *
 * A violation that was withdrawn for a rerun never ends in a plain pass. `doubtsAfter` returns the warning that remains.
 *
 * The default replicas must not blame a program that is right as one process, such as one whose lock is a mutex. But a bug that shows by luck must not
 * be blamed on the replicas either. So what goes wrong on replicas that the user has not asked for goes through these stages:
 *
 * | Stage | Processes | Attempts | If it goes wrong | If it passes |
 * | --- | --- | --- | --- | --- |
 * | `alone` | one | the failed one | the case fails | `again` |
 * | `again` | two | the failed one | `last` | `all again` |
 * | `all again` | two | all | `last` | the warning `violated-once` |
 * | `last` | one | all | the case fails | the warning `needs-one-replica`, and later cases have one process |
 */
import type { CaseRunSetup } from '../fixture/case-run-setup.ts';
import type { Learnt } from '../record/learnt.ts';

export interface TrialEnd {
  readonly reason:
    | 'passed'
    | 'missed the named attempt'
    | 'went wrong on replicas'
    | 'did not start on replicas'
    | 'went wrong on the moved clock'
    | 'has jobs'
    | 'may have a job'
    | 'cannot have a clock'
    | 'began behind its stores'
    | 'survived a restart'
    | 'did not survive a restart'
    | 'did not start again'
    | 'needs its own host';
  /** What the trial has seen, in the words of a report. */
  readonly saw: string;
  /** The rule whose violation is withdrawn, if there was one. */
  readonly brokenRule?: string | undefined;
  /** The attempt that was open. */
  readonly attempt?: string | undefined;
  /** The clocks must begin where an earlier case has left them. */
  readonly resumesTime?: boolean;
}

export interface Rerun {
  readonly changes: Partial<CaseRunSetup>;
  /** What all later cases must know. */
  readonly learnt?: Partial<Learnt>;
}

type Stage = NonNullable<CaseRunSetup['replicaStage']>;

/** If the user has named an attempt, that is all the attempts of the case. */
function rerunAt(replicaStage: Stage, { namedAttempt }: CaseRunSetup, failedAttempt?: string): Rerun {
  const isOneProcess = replicaStage === 'alone' || replicaStage === 'last';
  return { changes: { replicaStage, isOneProcess, onlyAttempt: failedAttempt ?? namedAttempt } };
}

function rerunAfterPass(setup: CaseRunSetup): Rerun | undefined {
  const { replicaStage, onlyAttempt, namedAttempt } = setup;
  if (replicaStage === 'alone') return rerunAt('again', setup, onlyAttempt);
  if (replicaStage === 'again') return rerunAt('all again', setup);
  return onlyAttempt === namedAttempt ? undefined : { changes: { onlyAttempt: namedAttempt } };
}

/** Returns undefined if the trial has given the case its verdict. */
export function rerunAfter(
  setup: CaseRunSetup,
  { reason, saw, attempt, resumesTime = false }: TrialEnd,
): Rerun | undefined {
  const onClock = { clock: 'all', isClockForJobs: true, resumesTime } as const;
  const inRealTime = { clock: 'real', isClockForJobs: false, resumesTime: false, startsAlone: false } as const;
  switch (reason) {
    case 'passed':
      return rerunAfterPass(setup);
    case 'missed the named attempt':
      return { changes: { namedAttempt: undefined, onlyAttempt: undefined } };
    case 'went wrong on replicas':
      return setup.replicaStage === undefined ? rerunAt('alone', setup, attempt) : rerunAt('last', setup);
    case 'did not start on replicas':
      return rerunAt('last', setup);
    case 'went wrong on the moved clock':
      return { changes: { clock: 'real' } };
    case 'has jobs':
      return { changes: onClock };
    case 'may have a job':
      return { changes: { ...onClock, onlyAttempt: attempt ?? setup.namedAttempt } };
    case 'cannot have a clock':
      return { changes: inRealTime, learnt: { isClockUnusable: true } };
    case 'began behind its stores':
      return { changes: { resumesTime: true } };
    case 'survived a restart':
      return { changes: { killsService: 'yes' }, learnt: { serviceSurvivesRestart: true } };
    case 'did not survive a restart':
      return { changes: { killsService: 'no' }, learnt: { whyServiceIsNotKilled: saw } };
    case 'did not start again':
      return { changes: { relaysService: 'no' } };
    case 'needs its own host':
      return { changes: { ownHost: true } };
  }
}

/** What the report must say about an earlier trial. A `gap` is a line under `Not tested`. */
export interface Doubt {
  readonly id:
    | 'needs-one-replica'
    | 'violated-once'
    | 'failed-on-moved-clock'
    | 'money-missing-once'
    | 'attempt-not-found'
    | 'gap';
  readonly end: TrialEnd;
}

function idOfDoubt({ reason, brokenRule }: TrialEnd, setup: CaseRunSetup, hasJobs: boolean): Doubt['id'] | undefined {
  const isOfReplicas = reason === 'went wrong on replicas' || reason === 'did not start on replicas';
  if (isOfReplicas && setup.replicaStage === 'last') return 'needs-one-replica';
  if (reason === 'missed the named attempt') return 'attempt-not-found';
  if (reason === 'went wrong on the moved clock') return brokenRule === undefined ? 'gap' : 'failed-on-moved-clock';
  if (brokenRule === undefined) return undefined;
  /** A job that has turned up since explains why the money was missing. */
  if (reason === 'may have a job') return hasJobs ? undefined : 'money-missing-once';
  return 'violated-once';
}

/** Returns what remains of the earlier trials if the one with this set-up is the last, and has no failure. Of each kind, the latest counts. */
export function doubtsAfter(earlier: readonly TrialEnd[], setup: CaseRunSetup, hasJobs: boolean): readonly Doubt[] {
  const latest = new Map<Doubt['id'], Doubt>();
  for (const end of earlier) {
    const id = idOfDoubt(end, setup, hasJobs);
    if (id !== undefined) latest.set(id, { id, end });
  }
  return [...latest.values()];
}
