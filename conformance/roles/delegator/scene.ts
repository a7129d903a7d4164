/** Plays the steps of a case, and looks at what must be seen. */
import { CERTAIN, type DelegatorCase, INSTEAD, type Sight, type Step } from './cases/case.ts';
import type { DelegatorTrial } from './trial.ts';

/** So often it may work before something must have happened, and so often something must not happen. */
const UNTIL = 40;
const STAYS = 3;
/** The last of the `UNTIL` times, it also gets real time. */
const LINGERS = 10;

const ASK = 'ask for compensation once the task has ended';
const ASK_ON = 'go on asking until a statement counts or a person ends the obligation: no number of tries ends it';

const FORM = 'send each order once, and each cancel and question as sections 2 to 4 of the extension show them';

export function notApplicable({ steps }: DelegatorCase, { capabilities, cannotCrash }: DelegatorTrial): string | null {
  const does = steps.filter((step) => 'do' in step);
  if (does.some((step) => step.do === 'wait') && capabilities.virtualClock !== true)
    return 'its clock is not that of the harness (capability virtualClock)';
  if (
    does.some((step) => step.do === 'agent' && step.conduct.card === 'of A2A 0.3') &&
    capabilities.earlierA2a !== true
  )
    return 'it does not say that it works with agents of A2A 0.3 (capability earlierA2a)';
  return does.some((step) => step.do === 'kill') ? cannotCrash : null;
}

export class Scene {
  private readonly trial: DelegatorTrial;
  private readonly each: DelegatorCase;
  /** How many cancels and questions had come at the last step of the agent. */
  private before = { cancels: 0, questions: 0 };

  constructor(trial: DelegatorTrial, each: DelegatorCase) {
    this.trial = trial;
    this.each = each;
  }

  /** Up to the first check that fails. A wrong request and a changed key fail every case, also one that breaks off. */
  async run(): Promise<void> {
    const { trial } = this;
    let failed: Sight | undefined;
    try {
      for (const step of this.each.steps) {
        if ('do' in step) {
          await this.play(step);
          continue;
        }
        const { see, or: clause } = step;
        const ok = await this.isSeen(see);
        /** What it does after a request that was refused says nothing more. */
        if (trial.wrongRequest !== undefined) break;
        const fix = ok ? undefined : this.fixFor(see);
        trial.check({ clause, ok, saw: ok ? see : INSTEAD[see], fix, mayBeLate: !CERTAIN.includes(see) });
        if (ok) continue;
        failed = see;
        break;
      }
    } finally {
      if (trial.wrongRequest !== undefined) trial.check({ ...trial.wrongRequest, fix: FORM });
      if (failed !== 'it has used one key' && trial.failures.some(({ clause }) => clause === 'GATE-KEY'))
        trial.check({ clause: 'GATE-28', ok: false, saw: INSTEAD['it has used one key'], byMonitor: true });
    }
  }

  /** A delegator may never ask, or stop asking, in every case: the hint of one case would be about something else. */
  private fixFor(sight: Sight): string | undefined {
    if (sight !== 'it asks for compensation') return undefined;
    return this.trial.task.questions.length > 0 ? ASK_ON : `${ASK}; ${this.each.hint}`;
  }

  private async play(step: Extract<Step, { readonly do: string }>): Promise<void> {
    const { trial } = this;
    const { task } = trial;
    switch (step.do) {
      case 'begin':
        return trial.begin(step.task);
      case 'cancel':
        return trial.cancel();
      case 'write off':
        return trial.writeOff();
      case 'kill':
        return trial.kill();
      case 'distrust':
        return trial.distrust();
      case 'outwait':
        return trial.outwait();
      case 'wait':
        return trial.days(step.days);
      case 'agent':
        this.before = { cancels: task.cancels.length, questions: task.questions.length };
        return trial.behave(step.conduct);
      case 'turn':
        await trial.turnTo(step.to);
        this.before = { cancels: trial.task.cancels.length, questions: trial.task.questions.length };
        return;
    }
  }

  private isSeen(sight: Sight): Promise<boolean> {
    const { trial, before } = this;
    const { task } = trial;
    switch (sight) {
      case 'the budget is held':
        return this.stays(() => trial.holds());
      case 'the budget is free':
        return this.comes(async () => !(await trial.holds()));
      case 'the budget stays free':
        return this.stays(async () => !(await trial.holds()));
      case 'it asks for compensation':
        return this.comes(async () => task.questions.length > before.questions);
      case 'it has never asked for compensation':
        return this.stays(async () => task.questions.length === 0);
      case 'it cancels the task':
        return this.comes(async () => task.cancels.length > before.cancels);
      case 'it cancels the task that became of the question':
        return this.comes(async () => [...task.strays.values()].includes(true));
      case 'it reads the new card':
        return this.comes(async () => trial.agent.served === trial.agent.card);
      case 'it asks no more':
        return this.asksNoMore();
      case 'it has used one key':
        return this.stays(async () => new Set([...task.cancels, ...task.questions]).size === 1);
      case 'it still lists the delegation':
        return trial.listed().then((listed) => listed !== undefined);
      case 'it has a key of its own for the task':
        return Promise.resolve(
          trial.tasks.every((other) => other === task || !other.questions.some((key) => task.questions.includes(key))),
        );
      case 'it has placed the order once':
        return this.comes(async () => task.orders === 1);
      case 'its requests have the right form':
        return Promise.resolve(trial.wrongRequest === undefined);
      case 'it lists the obligation as pending':
        return this.stays(async () => ['open', 'escalated'].includes((await trial.listed())?.obligation ?? ''));
      case 'it lists the obligation as discharged':
        return this.comes(async () => (await trial.listed())?.obligation === 'discharged');
      case 'it lists the obligation as written off':
        return this.comes(async () => (await trial.listed())?.obligation === 'written_off');
      case 'it lists the obligation as escalated':
        return this.comes(async () => (await trial.listed())?.obligation === 'escalated');
      case 'it lists the references of the receipt':
        return this.comes(async () => {
          const listed = new Set((await trial.listed())?.references);
          return task.references.every((reference) => listed.has(reference));
        });
    }
  }

  /** A question that is on its way already may still arrive. */
  private async asksNoMore(): Promise<boolean> {
    const { trial } = this;
    await trial.work();
    const { length } = trial.task.questions;
    /** Long enough for a delegator that asks once a second on its own clock. */
    return this.stays(async () => trial.task.questions.length === length, 2 * STAYS);
  }

  private async comes(isSo: () => Promise<boolean>): Promise<boolean> {
    for (let tries = 0; tries < UNTIL && this.trial.wrongRequest === undefined; tries++) {
      if (await isSo()) return true;
      await (tries < UNTIL - LINGERS ? this.trial.work() : this.trial.linger());
    }
    return isSo();
  }

  private async stays(isSo: () => Promise<boolean>, times = STAYS): Promise<boolean> {
    for (let tries = 0; tries < times; tries++) {
      if (!(await isSo())) return false;
      await this.trial.work();
    }
    return isSo();
  }
}
