/**
 * The requests that cases import as `send`. Each is about the current child. The responses to prepares, commits and aborts are stored with the child,
 * where later checks find them as facts such as `answer`.
 */

import type { HandleClaims } from '../../../../model/composite/handle.ts';
import type { Decision } from '../../../../model/names.ts';
import type { Act } from '../../../harness/simulated/acts.ts';
import type { Presented } from '../../../harness/simulated/presented.ts';
import { write } from './log.ts';
import type { CaseStep, CaseSteps, Lazy, StepRunner } from './step-runner.ts';

/** Computes fields of a request that replace the right ones. */
export type RequestOverrides = (runner: StepRunner) => Presented;

/** Signed fields of a handle, or a function of the runner that returns them. */
export type Claims = Lazy<Partial<HandleClaims>>;

/** Replaces the handle by a new, well signed one for the same child, in which the given fields are changed. */
export function handleWith(claims: Claims = {}): RequestOverrides {
  return (runner) => ({ handle: runner.anotherHandle(runner.child, runner.resolve(claims)).handle });
}

function request(method: 'prepare' | 'commit' | 'abort', overrides?: RequestOverrides): CaseStep {
  return async (runner) => {
    const { trial, current } = runner;
    current.responses.push(await trial.driver[method](current.child, overrides?.(runner)));
  };
}

export const prepare = request('prepare');
export const commit = request('commit');
export const abort = request('abort');
export const prepareWith = (overrides: RequestOverrides): CaseStep => request('prepare', overrides);

/** Sends a commit or an abort, whatever the log holds. */
export const tell = (value: Decision, overrides?: RequestOverrides): CaseStep =>
  request(value === 'COMMIT' ? 'commit' : 'abort', overrides);

/** Writes the decision to the log, and then sends it. */
export const decision = (value: Decision): CaseSteps => [write(value), tell(value)];

/** Sends a commit if the log holds COMMIT, and otherwise an abort. */
export const loggedDecision: CaseStep = (runner) =>
  (runner.current.register.value === 'COMMIT' ? commit : abort)(runner);

/** Sends a prepare with another good handle for the same child. */
export const anotherHandle: CaseStep = async (runner) =>
  runner.current.responses.push(await runner.trial.driver.prepare(runner.anotherHandle(runner.child)));

export const stage: CaseStep = ({ trial, child }) => trial.driver.stage(child);

/** Stages the child's act with these fields changed. */
export function stageAnotherAct(fields: Act = { destination: { account: 'DE-attacker' } }): CaseStep {
  return ({ trial, child }) => trial.driver.stage(child, { ...child.act, ...fields });
}

/** Asks for the status, and stores its state as the fact `state`. */
export const status: CaseStep = async ({ trial, current }) => {
  current.lastSeenState = (await trial.driver.status(current.child)).state;
};

export const revoke: CaseStep = ({ trial, child }) => trial.driver.revoke(child);

/** Sends the provider's webhook about the child's last post. Another `attempt` gives the event another id. */
export function event(type: 'effect.accepted' | 'effect.refused', attempt = 1): CaseStep {
  return ({ trial, child }) => {
    const idempotencyKey = trial.driver.service.provider.keyOf(child) ?? child.handle.handleId;
    return trial.driver.sendWebhook({ eventId: `event-${child.childId}-${type}-${attempt}`, type, idempotencyKey });
  };
}
