/**
 * Keeps the default replicas from blaming a program that is right as one process, such as one whose lock is a mutex. If a case goes wrong
 * on replicas that the user has not asked for, it is played again without them. What goes wrong there too counts as usual. Otherwise the
 * run gets the warning `needs-one-replica`, and its later cases have one process.
 */
import { PlayAgain, type Trial } from '../../harness/trial.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { Play } from '../fixture/play.ts';
import type { Failure } from '../record/counterexample.ts';
import type { HooksSetup } from '../setup/setup.ts';
import type { HooksDriver } from './driver.ts';
import type { Findings } from './findings.ts';

/** The parts of a trial that this file uses. */
interface TrialOnReplicas extends Pick<Trial, 'timeoutFactor' | 'remark'> {
  readonly caseId: string;
  readonly setup: HooksSetup;
  readonly play: Play;
  readonly driver: HooksDriver;
  readonly failure: Failure | undefined;
  readonly findings: Findings;
  playAgain(why: string, changes: Partial<Play>): never;
}

function hasDefaultReplicas({ driver, setup }: TrialOnReplicas): boolean {
  const [{ ofHooks, ofService }, { asked }] = [driver.fixture.replicas, setup.replicas];
  return ofHooks > asked.ofHooks || (ofService > asked.ofService && !driver.fixture.serviceControl.hasOnlyRunAlone);
}

/** A broken invariant stays broken, so another play would ignore it. Without concurrent calls, nothing speaks for the replicas as its cause. */
function hasBrokenInvariantAlone({ failure }: TrialOnReplicas): boolean {
  return (
    failure?.violation.isOfInvariant === true && failure.trace.calls.every(({ overlaps }) => overlaps.length === 0)
  );
}

/** Call this with the error that has ended a trial. It returns if the replicas cannot be the reason. */
export function playAgainOnOneProcess(trial: TrialOnReplicas, error: unknown, { isOfStart = false } = {}): void {
  const { failure } = trial;
  const isPlannedEnd = failure === undefined && (error instanceof PlayAgain || error instanceof NotApplicable);
  if (isPlannedEnd || !hasDefaultReplicas(trial) || hasBrokenInvariantAlone(trial)) return;
  /** What a busy machine may have caused gets its retry on the replicas first. */
  const mayBeLate = failure === undefined ? error instanceof NotReached : failure.mayBeLate;
  if (mayBeLate && trial.timeoutFactor === 1) return;
  const message = error instanceof Error ? error.message : String(error);
  const saw = failure?.violation.saw ?? trial.driver.fixture.withoutSecrets(message);
  trial.findings.troubleOnReplicas = { saw, isOfStart };
  trial.playAgain(saw, { isOneProcess: true });
}

/** Call this once a trial has got past the point at which an earlier one may have gone wrong on the replicas. */
export function warnOfReplicas(trial: TrialOnReplicas): void {
  const { findings, caseId, setup } = trial;
  const trouble = findings.troubleOnReplicas;
  if (trouble === undefined || !trial.play.isOneProcess) return;
  findings.needsOneProcess = true;
  const what = trouble.isOfStart
    ? 'one process starts, and two do not'
    : `${caseId} fails with two processes, and not with one`;
  const advice = `This is a bug if production ever runs two processes, even during a deployment. To see its cause, ${setup.advice.howToSetReplicas(2)}. Only if production never runs two, ${setup.advice.howToSetReplicas(1)}`;
  trial.remark('needs-one-replica', `${what}: ${trouble.saw.replace(/\.$/, '')}. ${advice}`);
}
