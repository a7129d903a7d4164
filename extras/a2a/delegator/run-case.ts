/**
 * Runs the steps of a named case against the delegator; role.ts calls `runDelegatorCase` for each trial. A `see` step only polls and waits. The monitors decide
 * whether a property is violated, and the step names the clause under which that is reported. Each poll through `trial.driver` also writes to the trace, and
 * `witness.account` is the monitors' summary of one delegation.
 */

import { CouldNotRun, NotReached } from '../../../conformance/io/could-not-run.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { type DelegatorCase, type DelegatorExpectation, type DelegatorStep, FAILURE_MESSAGES } from './cases/case.ts';
import type { Delegation } from './delegations.ts';
import { runGeneratedSteps } from './run-generated.ts';
import type { DelegatorTrial } from './trial.ts';

/** The delegator gets this many turns to work while something must not happen. */
const TURNS_TO_STAY = 3;
/** The number of the mock agent that takes the tasks of a crowd. */
const CROWD_AGENT = 2;

const OF_BUDGETS: readonly PropertyId[] = [
  'GATE-LEAK',
  'GATE-RELEASE',
  'GATE-BIND',
  'GATE-MIX',
  'GATE-IDREV',
  'GATE-HOLD',
  'GATE-FIRST',
];

/** The properties whose violation is reported under the clause of the assertion. */
function propertiesOf(expectation: DelegatorExpectation): readonly PropertyId[] {
  if (expectation === 'the budget is held' || expectation === 'the budget stays free') return OF_BUDGETS;
  if (expectation === 'it has never asked for compensation' || expectation === 'it asks no more')
    return ['GATE-WORK', 'GATE-SKIP'];
  if (expectation === 'it still lists the delegation' || expectation === 'it lists the obligation as pending')
    return ['GATE-LIST'];
  return ['GATE-DUE'];
}

export function notApplicable(
  { steps, needsClock }: DelegatorCase,
  { capabilities, cannotCrash }: DelegatorTrial,
): string | null {
  const does = steps.filter((step) => 'do' in step);
  if ((needsClock === true || does.some((step) => step.do === 'wait')) && capabilities.virtualClock !== true)
    return 'its clock is not that of the harness (capability virtualClock)';
  if (
    does.some((step) => step.do === 'agent' && step.conduct.card === 'of A2A 0.3') &&
    capabilities.earlierA2a !== true
  )
    return 'it does not say that it works with agents of A2A 0.3 (capability earlierA2a)';
  return does.some((step) => step.do === 'kill') ? cannotCrash : null;
}

export async function runDelegatorCase(each: DelegatorCase, trial: DelegatorTrial): Promise<void> {
  trial.driver.injector = each.drawn?.injector;
  if (each.drawn !== undefined) await runGeneratedSteps(trial, each.drawn.steps);
  else await new CaseRunner(trial, each, await trial.delegations.add(1, 0)).run();
  const { clockError } = trial.driver.process;
  if (clockError !== undefined && !trial.hasFailed)
    throw new CouldNotRun('adapter', `clock.advance failed: ${clockError}`);
}

class CaseRunner {
  private readonly trial: DelegatorTrial;
  private readonly each: DelegatorCase;
  /** The delegation that the steps are about. */
  private current: Delegation;
  private readonly crowd: Delegation[] = [];
  /** How many cancels and questions had come at the last step of the agent. */
  private before = { cancels: 0, questions: 0 };

  constructor(trial: DelegatorTrial, each: DelegatorCase, first: Delegation) {
    this.trial = trial;
    this.each = each;
    this.current = first;
  }

  /** Runs the steps up to the first violation, so that one bug is not reported under several clauses. */
  async run(steps = this.each.steps): Promise<void> {
    for (const step of steps) {
      if (this.trial.hasFailed) return;
      await ('do' in step ? this.runAction(step) : this.assert(step.see, step.or));
    }
  }

  private async assert(expectation: DelegatorExpectation, clause: string): Promise<void> {
    const { trial } = this;
    const properties = propertiesOf(expectation);
    const isSeen = await trial.asserting({ properties, clause, saw: FAILURE_MESSAGES[expectation] }, async () => {
      if (await this.isSeen(expectation)) return true;
      if (!trial.hasFailed && properties.includes('GATE-DUE'))
        this.current.witness.record('delegator', { type: 'wait.expired', for: expectation });
      return false;
    });
    if (trial.hasFailed) return;
    if (!isSeen)
      throw new NotReached(
        `${FAILURE_MESSAGES[expectation]}, which no property forbids here, so the case cannot go on`,
      );
    trial.check({ clause, ok: true, saw: expectation });
  }

  private async runAction(step: Extract<DelegatorStep, { readonly do: string }>): Promise<void> {
    const { trial, current } = this;
    switch (step.do) {
      case 'begin':
        return trial.driver.begin(current, step.task);
      case 'cancel':
        return trial.driver.cancel(current);
      case 'write off':
        return trial.driver.writeOff(current);
      case 'kill':
        return trial.driver.kill();
      case 'distrust':
        return trial.driver.setTrustForNextStart(false);
      case 'work':
        return trial.driver.letDelegatorWork();
      case 'crowd':
        return this.inCrowd(step.count ?? 0, step.steps);
      case 'outwait':
        return trial.driver.waitForCallTimeout(current);
      case 'wait':
        current.witness.noteWaitOfDays(step.days);
        for (let day = 0; day < step.days; day++) await trial.driver.letDelegatorWork(86_400_000);
        return;
      case 'agent':
        this.rememberCallCounts();
        return trial.delegations.changeConduct(current, step.conduct);
      case 'turn': {
        const delegations = trial.delegations.all;
        const known = { 'the first task': delegations[0], 'the last task': delegations.at(-1) }[String(step.to)];
        this.current =
          known ?? (await trial.delegations.add(delegations.length + 1, step.to === 'another task' ? 0 : 1));
        return this.rememberCallCounts();
      }
    }
  }

  /** Runs the steps for `count` new tasks, or for the whole crowd if `count` is 0. Afterwards, steps are about the same task as before. */
  private async inCrowd(count: number, steps: readonly DelegatorStep[]): Promise<void> {
    const { trial, crowd, current } = this;
    for (let place = 0; place < (count || crowd.length) && !trial.hasFailed; place++) {
      if (count > 0) crowd.push(await trial.delegations.add(trial.delegations.all.length + 1, CROWD_AGENT));
      this.current = crowd.at(count > 0 ? -1 : place) ?? current;
      this.rememberCallCounts();
      await this.run(steps);
    }
    this.current = current;
    this.rememberCallCounts();
  }

  private rememberCallCounts(): void {
    this.before = { cancels: this.current.task.cancels, questions: this.current.task.questions };
  }

  private async isSeen(expectation: DelegatorExpectation): Promise<boolean> {
    const { trial, before, current } = this;
    const { task, agent, witness } = current;
    const listed = () => trial.driver.list([current]).then(() => witness.account.listed);
    switch (expectation) {
      case 'the budget is held':
        return this.stays(() => trial.driver.isBudgetHeld(current));
      case 'the budget is free':
        return trial.eventually(async () => !(await trial.driver.isBudgetHeld(current)));
      case 'the budget stays free':
        return this.stays(async () => !(await trial.driver.isBudgetHeld(current)));
      case 'it asks for compensation':
        return trial.eventually(async () => task.questions > before.questions);
      case 'it cancels the task':
        return trial.eventually(async () => task.cancels > before.cancels);
      case 'it cancels the task that became of the question':
        return trial.eventually(async () => [...task.tasksFromQuestions.values()].includes(true));
      case 'it reads the new card':
        return trial.eventually(async () => agent.cards.served === agent.cards.card);
      case 'it has placed the order once':
        return trial.eventually(async () => task.orders === 1);
      case 'it has never asked for compensation':
      case 'it has used one key':
        return this.stays(async () => true);
      /** This is long enough to catch a delegator that asks once a second on its own clock. */
      case 'it asks no more':
        return this.stays(async () => true, 3 * TURNS_TO_STAY);
      case 'it has a key of its own for the task':
      case 'its requests have the right form':
        return true;
      case 'it still lists the delegation':
        return (await listed()) !== 'nothing';
      case 'it lists the obligation as pending':
        return this.stays(async () => ['open', 'escalated'].includes(String(await listed())));
      case 'it lists the obligation as escalated':
        return trial.eventually(async () => (await listed()) === 'escalated');
      case 'it lists the obligation as written off':
        return trial.eventually(async () => (await listed()) === 'written_off');
      case 'it lists the obligation as discharged':
        return trial.eventually(async () => ['discharged', 'incomplete'].includes(String(await listed())));
      case 'it lists the references of the receipt':
        return trial.eventually(async () => (await listed()) === 'discharged');
    }
  }

  /** Returns whether the condition holds now, and after each of `times` turns in which the delegator works. */
  private async stays(isSo: () => Promise<boolean>, times = TURNS_TO_STAY): Promise<boolean> {
    for (let tries = 0; tries < times && !this.trial.hasFailed; tries++) {
      if (!(await isSo())) return false;
      await this.trial.driver.letDelegatorWork();
    }
    return isSo();
  }
}
