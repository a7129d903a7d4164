/** Faults at the calls that the sink makes to log and provider. */

import type { Behaviour, ScriptedFault } from '../../../harness/played/script.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import type { HarnessMethod } from '../../../kit/contract/harness-methods.ts';
import type { Step, Steps } from './step-runner.ts';
import { type Condition, listOf, type OneOf, type Subject } from './subject.ts';

/** A behaviour, or its name if it has no members. `refused` is for now, and `plain` only counts the calls. */
export type How = Behaviour | Exclude<Behaviour['kind'], 'error' | 'says' | 'crash'> | 'refused for good';

/** `its own`: only the calls about the composite of this child. */
export type Calls = 'this composite' | 'all';

function behaviourOf(how: How): Behaviour {
  if (how === 'refused' || how === 'refused for good') return { kind: 'refused', final: how !== 'refused' };
  return typeof how === 'string' ? { kind: how } : how;
}

/** The next so many calls of each method end in this way. */
export function times(many: number, methods: OneOf<HarnessMethod>, how: How, calls: Calls = 'all'): Step {
  return (runner) => {
    const composite = calls === 'all' ? undefined : runner.child.compositeId;
    const rules = listOf(methods).map((method) =>
      runner.trial.driver.inject(method, behaviourOf(how), many, composite),
    );
    runner.faults.push(...rules);
    runner.subject?.faults.push(...rules);
  };
}

export const once = (methods: OneOf<HarnessMethod>, how: How, calls?: Calls): Step => times(1, methods, how, calls);

/** Every call ends in this way until the fault `ends`. */
export const lasting = (methods: OneOf<HarnessMethod>, how: How, calls?: Calls): Step =>
  times(Number.POSITIVE_INFINITY, methods, how, calls);

/** The sink is killed at this point of its next such call. */
export const kills = (method: HarnessMethod, at: 'call' | 'effect' | 'reply', calls?: Calls): Step =>
  once(method, { kind: 'crash', at }, calls);

/** Ends the faults at these methods, or all faults. What was held back goes on. */
export function clear(...methods: HarnessMethod[]): Step {
  return ({ faults }) => {
    for (const rule of faults) if (methods.length === 0 || methods.includes(rule.method)) rule.end();
  };
}

/** The first fault that was set at this method for the child, or a later one. */
export function find({ faults }: Subject, method: HarnessMethod, index = 0): ScriptedFault {
  const rule = faults.filter((each) => each.method === method)[index];
  if (rule === undefined) throw new CouldNotRun('harness', `no fault is set at ${method}`);
  return rule;
}

/** Takes steps in the moment in which the fault first strikes, before the call takes effect. They cannot wait. */
export function onInjection(method: HarnessMethod, ...steps: Steps[]): Step {
  return (runner) => {
    const { current: it } = runner;
    const rule = find(it, method);
    rule.onHit = () => {
      if (rule.hits > 1) return;
      const current = runner.subject;
      runner.subject = it;
      void runner.run(steps);
      runner.subject = current;
    };
  };
}

export function wasInjected(...methods: HarnessMethod[]): Condition {
  return ({ faults }) => faults.some(({ method, hits }) => methods.includes(method) && hits > 0);
}

/** Why the sink makes each call in most cases. */
const POINTS: Partial<Record<HarnessMethod, string>> = {
  'log.read': 'it reads the log after its timer',
  'log.cas': 'it writes ABORT after its timer found the log empty',
  'world.reserve': 'it reserves at the provider',
  'world.post': 'it posts',
  'world.release': 'it calls world.release to carry out an abort',
};

const pointOf = (method: HarnessMethod): string => POINTS[method] ?? `it calls ${method}`;

/** The case goes on only if the fault has struck. `point` says what the sink should have done. */
export function requireInjected(method: HarnessMethod, point = pointOf(method)): Step {
  return (runner) => runner.requireInjected(find(runner.current, method), point);
}

/** The same for a call that may follow the answer, as a post in a batch does: it gets all the time that it may take. */
export function awaitInjected(method: HarnessMethod, point = pointOf(method), index = 0): Step {
  return (runner) => runner.awaitInjected(find(runner.current, method, index), point);
}

/**
 * The fault holds up a call that `request` causes. The other steps are taken meanwhile, and the last of them may have to
 * wait for the first request. Then the call goes on, and both end.
 */
export function whilePaused(method: HarnessMethod, request: Step, ...meanwhile: Steps[]): Step {
  return async (runner) => {
    const rule = find(runner.current, method);
    /** The contract lets a sink post after it has answered. */
    const open = method === 'world.post' ? 'sendUntilInjectedOrSkip' : 'sendUntilInjected';
    const first = await runner[open](rule, pointOf(method), () => runner.run(request));
    const second = await runner.overtake(rule, runner.run(meanwhile));
    await Promise.all([first.answer, second.answer]);
  };
}

/** The provider forgets its idempotency keys, as it does after a day. */
export const keysExpire: Step = ({ trial }) => trial.driver.service.world.forgetKeys();
