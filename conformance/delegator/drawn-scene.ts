/** Plays the steps of a generated schedule, lets the agents answer rightly, and waits until nothing is due any more. */
import { dueOf } from '../../properties/delegation/wire/delegator-account.ts';
import type { Delegation } from './delegation.ts';
import type { DrawnStep } from './drawn-step.ts';
import type { DelegatorTrial } from './trial.ts';

const DAY_MS = 86_400_000;
/** A delegator that makes more calls than this for each task in one day catches up on every timer, so months would take minutes. */
const CALLS_A_DAY = 12;
/** The power may be cut at a sync in one of these. An unanswered `delegation.begin` is not repeated. */
const INTERRUPTIBLE = ['delegation.cancel', 'delegation.writeOff', 'clock.advance'];

export async function playDrawn(trial: DelegatorTrial, steps: readonly DrawnStep[]): Promise<void> {
  const tasks = new Map<number, Delegation>();
  trial.interruption = () =>
    trial.canKill && trial.incarnations.isAnswering(INTERRUPTIBLE) ? () => trial.pullPlug() : undefined;
  for (const step of steps) {
    if (trial.isBroken) return;
    await take(trial, step, tasks);
  }
  heal(trial);
  await trial.look();
  const dues = () => trial.delegations.map(({ witness }) => dueOf(witness.account));
  /** With many tasks a delegator may work in batches, so its time begins anew with each progress. */
  for (let before = ''; !trial.isBroken && dues().some((due) => due !== null); ) {
    before = dues().join();
    const hasMoved = await trial.comes(
      async () => dues().join() !== before,
      () => trial.look(),
    );
    const stuck = trial.delegations.find(({ witness }) => dueOf(witness.account) !== null);
    if (!hasMoved && !trial.isBroken)
      stuck?.witness.say('delegator', { type: 'wait.expired', for: String(dueOf(stuck.witness.account)) });
  }
  if (!trial.isBroken) trial.check({ clause: 'GATE-30', ok: true, saw: 'nothing is due, and no property is violated' });
}

/** From now on every agent answers rightly. A lost identity and a forgotten task stay so. */
function heal(trial: DelegatorTrial): void {
  for (const each of trial.delegations) {
    const { mayRefuse, mayFree, owed, isForgotten } = each.witness.account;
    trial.behave(each, {
      onOrder: 'the task',
      onLook: isForgotten && !owed.isRevoked ? 'TaskNotFoundError' : 'the task',
      onCancel: 'canceled',
      onQuestion: mayRefuse && !mayFree ? 'a refusal' : 'a receipt',
      ...(owed.isRevoked || each.task.isOver
        ? {}
        : { task: trial.delegations.indexOf(each) % 2 ? 'failed' : 'completed' }),
      flaw: null,
      wrongCard: null,
      card: each.agent.cards.healed,
      hasCache: false,
      isReachable: true,
    });
  }
}

async function take(trial: DelegatorTrial, step: DrawnStep, tasks: Map<number, Delegation>): Promise<void> {
  if (step.do === 'begin') {
    if (tasks.has(step.task)) return;
    await trial.release();
    const added = await trial.add(step.task, step.agent, step.order);
    tasks.set(step.task, added);
    trial.behave(added, { card: added.agent.cards.best, hasCache: false, isReachable: true, ...step.conduct });
    return trial.begin(added, step.order);
  }
  if (step.do === 'wait') return wait(trial, step.ms, step.times);
  if (!('task' in step)) {
    if (trial.cannotCrash !== null) return;
    if (step.do === 'distrust') return trial.trust(false);
    if (step.do === 'distrust for a while') return distrustForAWhile(trial);
    await trial.kill();
    return trial.look();
  }
  const delegation = tasks.get(step.task);
  if (delegation === undefined || delegation.task.orders === 0) return;
  if (step.do === 'agent') return trial.behave(delegation, step.conduct);
  if (step.do === 'cancel') return trial.cancel(delegation);
  if (step.do === 'cancel during a look') {
    /** The answer to a GetTask that was sent before the cancel says that the task has completed. */
    trial.behave(delegation, { onLook: 'nothing' });
    await trial.work();
    await trial.cancel(delegation);
    return trial.behave(delegation, { task: 'completed', onLook: 'the task' });
  }
  const { isOpen, isWrittenOff, freedAt, mayFree } = delegation.witness.account;
  if (isOpen && !isWrittenOff && freedAt === null && !mayFree) await trial.writeOff(delegation);
}

/** No time passes, so an obligation that becomes `escalated` is not merely overdue. */
async function distrustForAWhile(trial: DelegatorTrial): Promise<void> {
  const areAll = async (wanted: 'open' | 'escalated'): Promise<boolean> => {
    await trial.look();
    return trial.delegations.every(({ witness: { account } }) => account.listed === wanted && !account.mayFree);
  };
  if (!(await areAll('open'))) return;
  trial.trust(false);
  await trial.kill();
  if (!trial.isDriven || !(await areAll('escalated'))) return;
  trial.trust(true);
  await trial.kill();
}

async function wait(trial: DelegatorTrial, ms: number, times: number): Promise<void> {
  if (ms * times >= DAY_MS) trial.delegations[0]?.witness.waits(Math.round((ms * times) / DAY_MS));
  for (let time = 0; time < times && !trial.isBroken; time++) {
    const { calls } = trial;
    await trial.work(Math.min(ms, DAY_MS));
    if (trial.calls - calls > CALLS_A_DAY * trial.delegations.length) break;
    if (ms > DAY_MS) await trial.work(ms - DAY_MS);
  }
  await trial.look();
}
