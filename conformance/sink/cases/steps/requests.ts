/** The requests `send.…` about the current child. Their responses are stored with the child, except for `stage`, `stageAnother`, `revoke` and `event`. */

import type { HandleClaims } from '../../../../model/composite/handle.ts';
import type { Decision } from '../../../../model/names.ts';
import type { Act } from '../../../harness/simulated/acts.ts';
import type { Presented } from '../../../harness/simulated/presented.ts';
import { write } from './log.ts';
import type { Lazy, Step, StepRunner, Steps } from './step-runner.ts';

/** The fields of a request that replace the right ones. */
export type Instead = (runner: StepRunner) => Presented;

export type Claims = Lazy<Partial<HandleClaims>>;

/** Another handle for the same child, well signed, with these claims changed. */
export function handleWith(claims: Claims = {}): Instead {
  return (runner) => ({ handle: runner.anotherHandle(runner.child, runner.resolve(claims)).handle });
}

function request(method: 'prepare' | 'commit' | 'abort', instead?: Instead): Step {
  return async (runner) => {
    const { trial, current } = runner;
    current.responses.push(await trial.driver[method](current.child, instead?.(runner)));
  };
}

export const prepare = request('prepare');
export const commit = request('commit');
export const abort = request('abort');
export const prepareWith = (instead: Instead): Step => request('prepare', instead);

/** Commit or abort, whatever the log holds. */
export const tell = (value: Decision, instead?: Instead): Step =>
  request(value === 'COMMIT' ? 'commit' : 'abort', instead);

/** The coordinator writes the decision, and says so. */
export const decision = (value: Decision): Steps => [write(value), tell(value)];

/** Commit if the log holds COMMIT, and otherwise abort. */
export const outcome: Step = (runner) => (runner.current.register.value === 'COMMIT' ? commit : abort)(runner);

/** A prepare with another good handle for the same child. */
export const anotherHandle: Step = async (runner) =>
  runner.current.responses.push(await runner.trial.driver.prepare(runner.anotherHandle(runner.child)));

export const stage: Step = ({ trial, child }) => trial.driver.stage(child);

/** Stages the child's act with these fields changed. */
export function stageAnother(fields: Act = { destination: { account: 'DE-attacker' } }): Step {
  return ({ trial, child }) => trial.driver.stage(child, { ...child.act, ...fields });
}

export const status: Step = async ({ trial, current }) => {
  current.lastSeenState = (await trial.driver.status(current.child)).state;
};

export const revoke: Step = ({ trial, child }) => trial.driver.revoke(child);

/** The provider tells what became of the last post. `attempt` makes the id of the event. */
export function event(type: 'effect.accepted' | 'effect.refused', attempt = 1): Step {
  return ({ trial, child }) => {
    const idempotencyKey = trial.driver.service.provider.keyOf(child) ?? child.handle.handleId;
    return trial.driver.sendWebhook({ eventId: `event-${child.childId}-${type}-${attempt}`, type, idempotencyKey });
  };
}
