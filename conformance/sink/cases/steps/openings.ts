/**
 * The steps that cases import as `is`. They bring a child into a state. Most add a new child, which becomes the current one. `reissued`, `promising`
 * and `committing` go on with the current child.
 */

import type { Decision } from '../../../../model/names.ts';
import type { CompositeOptions } from '../../../harness/simulated/issuer.ts';
import * as fault from './faults.ts';
import { not, when } from './flow.ts';
import * as log from './log.ts';
import * as send from './requests.ts';
import type { CaseStep, CaseSteps, Lazy, StepRunner } from './step-runner.ts';
import { CaseSubject } from './subject.ts';
import * as time from './time.ts';

/** What to issue, such as `{ children: 2 }` or `{ ttlMs: 5_000 }`, or a function of the runner that returns that. */
type IssueOptions = Lazy<CompositeOptions>;

/** A TTL that lasts while other children settle, if the sink allows one that is so long. */
export const WITH_TTL_OUTLASTING_OTHERS = ({ trial, retryMs }: StepRunner): CompositeOptions =>
  trial.hasVirtualClock ? { ttlMs: Math.max(10_000, 8 * retryMs) } : {};

/** This TTL is longer than the hour in which a sink must finish its retries. */
export const LONG_TTL_MS = 2 * time.HOUR_MS;
export const WITH_LONG_TTL: IssueOptions = ({ trial }) => (trial.hasVirtualClock ? { ttlMs: LONG_TTL_MS } : {});

/** Issues a composite, and runs the steps for each of its children. The last child becomes the current one. */
export function issued(options: IssueOptions = {}, ...steps: CaseSteps[]): CaseStep {
  return (runner) => {
    const { children } = runner.trial.driver.issue(runner.resolve(options));
    const subjects = children.map((child) => new CaseSubject(runner, child));
    runner.subjects.push(...subjects);
    runner.subject = subjects.at(-1);
    return runner.runFor(subjects, steps);
  };
}

/** From this step on, the child has a new, well signed handle, in which the given fields are changed. */
export function reissued(claims: send.Claims = {}): CaseStep {
  return (runner) => {
    runner.current.child = runner.anotherHandle(runner.child, runner.resolve(claims));
  };
}

/** Stages and prepares the child. If the sink does not promise, the case ends. */
export const promising: CaseStep = (runner) => runner.stageAndPrepare(runner.child);

export const staged = (options?: IssueOptions): CaseStep => issued(options, send.stage);
export const promised = (options?: IssueOptions): CaseStep => issued(options, promising);

/** The child has promised and the log holds `value`, but the sink has got no message yet. Null leaves the log empty. */
export const decided = (value: Decision | null, options?: IssueOptions): CaseSteps => [
  promised(options),
  log.write(value),
];

/** The child's timer has fired while the log is unreachable. */
export const inHold = (value: Decision | null = null): CaseSteps => [
  decided(value),
  log.unreachable(),
  time.reservationTimerFires,
];

/** The child was committed, and its post has hit the first of these faults. */
export const posting = (...faults: CaseSteps[]): CaseSteps => [
  decided('COMMIT'),
  faults,
  send.commit,
  fault.awaitInjected('world.post'),
];

/** The child was aborted, and its release has hit the first of these faults. */
export const releasing = (...faults: CaseSteps[]): CaseSteps => [
  decided('ABORT'),
  faults,
  send.abort,
  fault.awaitInjected('world.release'),
];

/** The coordinator writes COMMIT and sends it. A sink that posts in batches, or asks the log only now and then, gets the time for that. */
export const committing: CaseSteps = [send.decision('COMMIT'), when(not({ answer: 'EFFECTUATED' }), time.settle)];

export const committed = (): CaseSteps => [promised(), committing];
export const released = (): CaseSteps => [decided('ABORT'), send.abort, time.settle];
