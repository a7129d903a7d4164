/**
 * The steps that cases import as `fault`. They inject faults into the calls that the sink makes to the log and the provider (`world.*`). For example,
 * `fault.once('world.post', 'reply lost')` makes the next post take effect without a reply. `Behaviour` lists what a fault can do. Three behaviours have no
 * short form: `error` returns a given error, `says` forges a response of the log, and `crash` kills the sink.
 */

import type { Behaviour, ScriptedFault } from '../../../harness/simulated/script.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import type { HarnessMethod } from '../../../kit/contract/harness-methods.ts';
import type { CaseStep, CaseSteps } from './step-runner.ts';
import { type CaseSubject, listOf, type OneOf, type SubjectCondition } from './subject.ts';

/**
 * A behaviour, or its name if it has no fields. `refused` is temporary, `refused for good` is permanent, and `plain` only counts the
 * calls.
 */
export type FaultBehaviour = Behaviour | Exclude<Behaviour['kind'], 'error' | 'says' | 'crash'> | 'refused for good';

/** Which calls a fault applies to: those for the composite of the current child, or all. */
export type FaultScope = 'this composite' | 'all';

function behaviourOf(behaviour: FaultBehaviour): Behaviour {
  if (behaviour === 'refused' || behaviour === 'refused for good')
    return { kind: 'refused', final: behaviour !== 'refused' };
  return typeof behaviour === 'string' ? { kind: behaviour } : behaviour;
}

/** The next `count` calls of each method get this behaviour. */
export function times(
  count: number,
  methods: OneOf<HarnessMethod>,
  behaviour: FaultBehaviour,
  scope: FaultScope = 'all',
): CaseStep {
  return (runner) => {
    const composite = scope === 'all' ? undefined : runner.child.compositeId;
    const injected = listOf(methods).map((method) =>
      runner.trial.driver.inject(method, behaviourOf(behaviour), count, composite),
    );
    runner.faults.push(...injected);
    runner.subject?.faults.push(...injected);
  };
}

export const once = (methods: OneOf<HarnessMethod>, behaviour: FaultBehaviour, scope?: FaultScope): CaseStep =>
  times(1, methods, behaviour, scope);

/** Every call gets this behaviour until the fault is cleared. */
export const lasting = (methods: OneOf<HarnessMethod>, behaviour: FaultBehaviour, scope?: FaultScope): CaseStep =>
  times(Number.POSITIVE_INFINITY, methods, behaviour, scope);

/** Kills the sink at its next call of `method`: when the call arrives, after its effect, or when its reply arrives. */
export const kills = (method: HarnessMethod, at: 'call' | 'effect' | 'reply', scope?: FaultScope): CaseStep =>
  once(method, { kind: 'crash', at }, scope);

/** Clears the faults at these methods, or all faults. Paused calls resume. */
export function clear(...methods: HarnessMethod[]): CaseStep {
  return ({ faults }) => {
    for (const injected of faults) if (methods.length === 0 || methods.includes(injected.method)) injected.end();
  };
}

/** Returns the fault at this index among those that were set at the method for the child. */
export function find({ faults }: CaseSubject, method: HarnessMethod, index = 0): ScriptedFault {
  const injected = faults.filter((each) => each.method === method)[index];
  if (injected === undefined) throw new CouldNotRun('harness', `no fault is set at ${method}`);
  return injected;
}

/** Runs steps at the first hit of the fault, before the call takes effect. The steps must be synchronous. */
export function onInjection(method: HarnessMethod, ...steps: CaseSteps[]): CaseStep {
  return (runner) => {
    const { current: subject } = runner;
    const injected = find(subject, method);
    injected.onHit = () => {
      if (injected.hits > 1) return;
      const current = runner.subject;
      runner.subject = subject;
      void runner.run(steps);
      runner.subject = current;
    };
  };
}

/** The condition that a call has hit one of the child's faults at these methods. */
export function wasInjected(...methods: HarnessMethod[]): SubjectCondition {
  return ({ faults }) => faults.some(({ method, hits }) => methods.includes(method) && hits > 0);
}

/** The usual reason for each call. The report prints it if the sink never makes the call. */
const EXPECTED_CALLS: Partial<Record<HarnessMethod, string>> = {
  'log.read': 'it reads the log after its timer',
  'log.cas': 'it writes ABORT after its timer found the log empty',
  'world.reserve': 'it reserves at the provider',
  'world.post': 'it posts',
  'world.release': 'it calls world.release to carry out an abort',
};

const expectedCallAt = (method: HarnessMethod): string => EXPECTED_CALLS[method] ?? `it calls ${method}`;

/** Ends the case without a verdict unless the fault was hit. `expectedCall` says what the sink should have done. */
export function requireInjected(method: HarnessMethod, expectedCall = expectedCallAt(method)): CaseStep {
  return (runner) => runner.requireInjected(find(runner.current, method), expectedCall);
}

/** Like `requireInjected`, but first lets time pass until the fault is hit. A sink may post in a batch, after its response. */
export function awaitInjected(method: HarnessMethod, expectedCall = expectedCallAt(method), index = 0): CaseStep {
  return (runner) => runner.awaitInjected(find(runner.current, method, index), expectedCall);
}

/**
 * Sends `request`, whose call of `method` a fault set earlier must pause. The steps `meanwhile` then get time to overtake that call.
 * After that the call resumes, and both are awaited.
 */
export function whilePaused(method: HarnessMethod, request: CaseStep, ...meanwhile: CaseSteps[]): CaseStep {
  return async (runner) => {
    const injected = find(runner.current, method);
    // The contract lets a sink post after it has responded. The case then does not apply.
    const send = method === 'world.post' ? 'sendUntilInjectedOrSkip' : 'sendUntilInjected';
    const first = await runner[send](injected, expectedCallAt(method), () => runner.run(request));
    const second = await runner.overtake(injected, runner.run(meanwhile));
    await Promise.all([first.response, second.response]);
  };
}

/** The provider forgets its idempotency keys, as it does after a day. */
export const idempotencyKeysExpire: CaseStep = ({ trial }) => trial.driver.service.provider.forgetKeys();
