/** Every fault of the provider at every request of each hook, in each situation in which the kit calls that hook. */

import { allowed } from '../../../effects/file/spec.ts';
import { CALL_FAULTS, type CallFaultName } from '../../../harness/search/faults.ts';
import { preciseTime } from '../../../io/clock.ts';
import { NotApplicable } from '../../../io/could-not-run.ts';
import { type HookName, hookFor } from '../../../kit/sink/hooks.ts';
import type { Fault, Order, Plan, Sent } from '../trial/history.ts';
import { ended, held, posted } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

const row = (name: CallFaultName, instead: Partial<Fault> = {}): Fault & { readonly name: CallFaultName } => ({
  ...CALL_FAULTS[name],
  ...instead,
  name,
});

// biome-ignore format: a list of names
export const PROVIDER_FAULTS = (['reply-lost', 'request-lost', 'error-after', 'error-before', 'gateway-timeout', 'late', 'throttled', 'reply-cut', 'kill-after'] as const).map((name) => row(name));

/** Under the name by which `without` of an effects file leaves each out. */
const FAULTS = [
  ...PROVIDER_FAULTS,
  row('kill-before'),
  row('error-after', { reply: 502, text: 'the reply was 502' }),
  row('error-before', { reply: 500, text: 'the reply was 500' }),
  row('error-before', { reply: 401, text: 'the reply was 401' }),
  row('late', { reply: 504, text: 'the reply was 504, and the request is still on its way' }),
];
/** The first of them are also tried on the hook's own retries. */
const LASTING = 4;
const [MAX_REQUESTS, MAX_RETRIES] = [4, 6];
const SILENCE = row('late', { reply: 'silence', text: 'no reply comes, and the request is still on its way' });

export function faultsFor<F extends { readonly name: CallFaultName }>(
  trial: HooksTrial,
  faults: readonly F[],
): readonly F[] {
  const { spec, provided } = trial.source.file ?? {};
  const canKill = trial.options.target.cannotCrash === null;
  return faults.filter(
    ({ name }) => (canKill || !name.startsWith('kill')) && (!spec || allowed([name], spec, provided).length > 0),
  );
}

/** The hook has had its effect, and does not know. */
export async function unconfirmed(trial: HooksTrial, hook: HookName, order: Order): Promise<Order> {
  await trial.call(hook, order, (_, isWrite) => (isWrite ? faultsFor(trial, [row('reply-lost')])[0] : undefined));
  return order;
}

type Situation = (trial: HooksTrial) => Promise<Order>;
const fresh: Situation = async (trial) => trial.driver.order();

const SITUATIONS: Readonly<Record<HookName, readonly Situation[]>> = {
  reserve: [fresh],
  post: [held, posted],
  release: [held, fresh, (trial) => unconfirmed(trial, 'reserve', trial.driver.order())],
  lookUp: [async (trial) => unconfirmed(trial, 'post', await held(trial)), held, posted],
};

const firstOf = (hook: HookName): Situation => SITUATIONS[hook][0] ?? fresh;
const endOf = (hook: HookName) => (hook === 'reserve' || hook === 'release' ? 'release' : 'post');

/** Returns how many requests the hook has sent. */
async function play(
  trial: HooksTrial,
  hook: HookName,
  situation: Situation,
  plan: Plan,
  isRepeated = false,
): Promise<number> {
  const order = await situation(trial);
  const { sent } = await trial.call(hook, order, plan);
  if (isRepeated) await trial.call(hook, order);
  await ended(trial, order, endOf(hook));
  if (hook === 'release') await trial.call('reserve', order).then(() => trial.review(order));
  return sent.length;
}

const NO_REQUEST = 'the hook sends no request to the provider';

export async function meetFaults(trial: HooksTrial, hook: HookName, situations = SITUATIONS[hook]): Promise<void> {
  let isMet = false;
  for (const situation of situations) {
    const requests = Math.min(MAX_REQUESTS, await play(trial, hook, situation, () => undefined));
    isMet ||= requests > 0;
    for (let at = 0; at < requests; at++)
      for (const fault of faultsFor(trial, FAULTS)) {
        if (fault.kills === true && situation !== situations[0]) continue;
        const from =
          (then: Fault | undefined): Plan =>
          (index) =>
            index === at ? fault : index > at && index <= at + MAX_RETRIES ? then : undefined;
        const goesOn = (await play(trial, hook, situation, from(undefined))) > at + 1;
        /** The other hooks are repeated on the way to the end. */
        if (hook === 'reserve') await play(trial, hook, situation, from(undefined), true);
        if (!goesOn || FAULTS.indexOf(fault) >= LASTING) continue;
        await play(trial, hook, situation, from(fault));
        /** A definite "not now" for a retry says nothing about the try before it. */
        if (fault.effect === 'now') await play(trial, hook, situation, from(faultsFor(trial, [row('throttled')])[0]));
        if (fault.effect === 'now')
          await play(trial, hook, situation, from(faultsFor(trial, [row('error-before')])[0]));
      }
  }
  if (!isMet) throw new NotApplicable(NO_REQUEST);
}

/** A silence takes seconds, so it strikes the requests of one situation only. */
export async function meetSilence(trial: HooksTrial, hook: HookName, situation = firstOf(hook)): Promise<void> {
  if (faultsFor(trial, [SILENCE]).length === 0) throw new NotApplicable('the file leaves out the fault "late"');
  const requests = Math.min(MAX_REQUESTS, await play(trial, hook, situation, () => undefined));
  if (requests === 0) throw new NotApplicable(NO_REQUEST);
  for (let at = 0; at < requests; at++)
    await play(trial, hook, situation, (index) => (index === at ? SILENCE : undefined));
}

/** What the first try has left in memory is gone at the second. */
export async function acrossRestarts(trial: HooksTrial, hook: HookName, situation = firstOf(hook)): Promise<void> {
  for (const fault of faultsFor(trial, [row('late'), row('reply-lost')])) {
    const order = await situation(trial);
    await trial.call(hook, order, (index, isWrite) => (isWrite && index <= MAX_RETRIES ? fault : undefined));
    await trial.driver.kill();
    await trial.call(hook, order);
    await ended(trial, order, endOf(hook));
  }
}

/** Hooks that pause between their own retries get fewer calls. */
const isLongEnough = (calls: number, ms: number): boolean => calls >= 32 || ms > (calls < 12 ? 15_000 : 2_000);

/** All requests fail. If the hook reads too, then only its writes fail for as long again. */
export async function meetOutage(trial: HooksTrial, hook: HookName, situation = firstOf(hook)): Promise<void> {
  const [fault] = faultsFor(trial, [row('error-before'), row('request-lost')]);
  if (fault === undefined) throw new NotApplicable('the file leaves out the faults of an outage');
  const order = await situation(trial);
  const givesUp = { hook: hookFor(hook, order.call), code: 'hooks/gives-up' } as const;
  const requests: Sent[] = [];
  for (const failsReads of [true, false]) {
    for (let [calls, began] = [0, preciseTime()]; !isLongEnough(calls, preciseTime() - began); calls++) {
      const plan: Plan = (_, isWrite) => (isWrite || failsReads ? fault : undefined);
      const { sent } = await trial.blaming(calls > 1 ? givesUp : undefined, () => trial.call(hook, order, plan));
      if (requests.push(...sent) === 0) throw new NotApplicable(NO_REQUEST);
    }
    if (hook === 'lookUp' || requests.every(({ isWrite }) => isWrite)) break;
  }
  trial.driver.history.outageEndedAt = preciseTime();
  await ended(trial, order, endOf(hook));
  await posted(trial);
}
