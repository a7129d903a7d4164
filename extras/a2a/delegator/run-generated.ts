/**
 * Runs a generated schedule in three phases: it takes the steps, makes every mock agent respond correctly (`heal`), and waits until the delegator has done all
 * that is due. The monitors check the trace meanwhile. A witness's `account` is their summary of one delegation, and `nextDutyOf` names the delegator's next duty in
 * it. There, `isForgotten` means that the agent has said that it does not know the task, and `freedAt` is null while the budget is held. The harness asks
 * `trial.interruption` at each disk sync whether it may kill the delegator.
 */
import { nextDutyOf } from '../../../properties/delegation/wire/delegator-account.ts';
import type { Delegation } from './delegations.ts';
import type { GeneratedDelegatorStep } from './generated-step.ts';
import type { DelegatorTrial } from './trial.ts';

const DAY_MS = 86_400_000;
/** A delegator that makes more calls than this for each task in one day catches up on every timer, so months would take minutes. */
const CALLS_A_DAY = 12;
/** A simulated power cut may interrupt only these methods. An unanswered `delegation.begin` would not be retried. */
const INTERRUPTIBLE = ['delegation.cancel', 'delegation.writeOff', 'clock.advance'];

export async function runGeneratedSteps(
  trial: DelegatorTrial,
  steps: readonly GeneratedDelegatorStep[],
): Promise<void> {
  const tasks = new Map<number, Delegation>();
  trial.interruption = () =>
    trial.driver.canKill && trial.incarnations.isAnswering(INTERRUPTIBLE)
      ? () => trial.driver.process.kill()
      : undefined;
  for (const step of steps) {
    if (trial.hasFailed) return;
    await runStep(trial, step, tasks);
  }
  heal(trial);
  await trial.driver.recordBudgetsAndList();
  const dues = () => trial.delegations.all.map(({ witness }) => nextDutyOf(witness.account));
  /** With many tasks a delegator may work in batches, so its time limit begins anew whenever it makes progress. */
  for (let before = ''; !trial.hasFailed && dues().some((due) => due !== null);) {
    before = dues().join();
    const hasMoved = await trial.eventually(
      async () => dues().join() !== before,
      () => trial.driver.recordBudgetsAndList(),
    );
    const stuck = trial.delegations.all.find(({ witness }) => nextDutyOf(witness.account) !== null);
    if (!hasMoved && !trial.hasFailed)
      stuck?.witness.record('delegator', { type: 'wait.expired', for: String(nextDutyOf(stuck.witness.account)) });
  }
  if (!trial.hasFailed)
    trial.check({ clause: 'GATE-30', ok: true, saw: 'nothing is due, and no property is violated' });
}

/** Makes every agent respond correctly from here on. A lost identity and a forgotten task stay so. */
function heal(trial: DelegatorTrial): void {
  for (const each of trial.delegations.all) {
    const { mayRefuse, mayFree, owed, isForgotten } = each.witness.account;
    trial.delegations.changeConduct(each, {
      onOrder: 'the task',
      onLook: isForgotten && !owed.isRevoked ? 'TaskNotFoundError' : 'the task',
      onCancel: 'canceled',
      onQuestion: mayRefuse && !mayFree ? 'a refusal' : 'a receipt',
      ...(owed.isRevoked || each.task.isOver
        ? {}
        : { task: trial.delegations.all.indexOf(each) % 2 ? 'failed' : 'completed' }),
      flaw: null,
      wrongCard: null,
      card: each.agent.cards.cardAfterFaults,
      hasCache: false,
      isReachable: true,
    });
  }
}

async function runStep(
  trial: DelegatorTrial,
  step: GeneratedDelegatorStep,
  tasks: Map<number, Delegation>,
): Promise<void> {
  if (step.do === 'begin') {
    if (tasks.has(step.task)) return;
    await trial.driver.answerWithheldQuestions();
    const added = await trial.delegations.add(step.task, step.agent, step.order);
    tasks.set(step.task, added);
    trial.delegations.changeConduct(added, {
      card: added.agent.cards.newestValidCard,
      hasCache: false,
      isReachable: true,
      ...step.conduct,
    });
    return trial.driver.begin(added, step.order);
  }
  if (step.do === 'wait') return wait(trial, step.ms, step.times);
  if (!('task' in step)) {
    if (trial.cannotCrash !== null) return;
    if (step.do === 'distrust') return trial.driver.setTrustForNextStart(false);
    if (step.do === 'distrust for a while') return distrustForAWhile(trial);
    await trial.driver.kill();
    return trial.driver.recordBudgetsAndList();
  }
  const delegation = tasks.get(step.task);
  if (delegation === undefined || delegation.task.orders === 0) return;
  if (step.do === 'agent') return trial.delegations.changeConduct(delegation, step.conduct);
  if (step.do === 'cancel') return trial.driver.cancel(delegation);
  if (step.do === 'cancel during a look') {
    /** The answer to a GetTask that was sent before the cancel says that the task has completed. */
    trial.delegations.changeConduct(delegation, { onLook: 'nothing' });
    await trial.driver.letDelegatorWork();
    await trial.driver.cancel(delegation);
    return trial.delegations.changeConduct(delegation, { task: 'completed', onLook: 'the task' });
  }
  const { isOpen, isWrittenOff, freedAt, mayFree } = delegation.witness.account;
  if (isOpen && !isWrittenOff && freedAt === null && !mayFree) await trial.driver.writeOff(delegation);
}

/** Restarts the delegator without trusted card keys, and then with them. No time passes, so an obligation that becomes `escalated` is not merely overdue. */
async function distrustForAWhile(trial: DelegatorTrial): Promise<void> {
  const areAll = async (wanted: 'open' | 'escalated'): Promise<boolean> => {
    await trial.driver.recordBudgetsAndList();
    return trial.delegations.all.every(({ witness: { account } }) => account.listed === wanted && !account.mayFree);
  };
  if (!(await areAll('open'))) return;
  trial.driver.setTrustForNextStart(false);
  await trial.driver.kill();
  if (!trial.hasVirtualClock || !(await areAll('escalated'))) return;
  trial.driver.setTrustForNextStart(true);
  await trial.driver.kill();
}

async function wait(trial: DelegatorTrial, ms: number, times: number): Promise<void> {
  if (ms * times >= DAY_MS) trial.delegations.all[0]?.witness.noteWaitOfDays(Math.round((ms * times) / DAY_MS));
  for (let time = 0; time < times && !trial.hasFailed; time++) {
    const callsBefore = trial.callsToAgents;
    await trial.driver.letDelegatorWork(Math.min(ms, DAY_MS));
    if (trial.callsToAgents - callsBefore > CALLS_A_DAY * trial.delegations.all.length) break;
    if (ms > DAY_MS) await trial.driver.letDelegatorWork(ms - DAY_MS);
  }
  await trial.driver.recordBudgetsAndList();
}
