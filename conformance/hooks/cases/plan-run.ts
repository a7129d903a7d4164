/** Runs the rows of the plan (`../plan/`) that belong to a case. Rows for the same call share its pause points, which are found only once. */
import { abilitiesOf } from '../interruptions/abilities.ts';
import { hasAttemptsIn } from '../interruptions/attempt-names.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { type AttemptSituation, Interrupter } from '../interruptions/loop.ts';
import { orderIn } from '../interruptions/transitions.ts';
import { planFor } from '../plan/plan.ts';
import type { PlanRow } from '../plan/row.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { ENDINGS } from './endings.ts';

/** What a case does in its own way. By default, each order is new, and takes the shortest path to the state of the row. */
export interface OwnSteps
  extends Partial<Pick<AttemptSituation, 'ready' | 'sizes' | 'otherOrder' | 'onRivalResponse'>> {
  afterEnding?(attempt: Attempt): Promise<void>;
}

export class PlanRun {
  private readonly trial: HooksTrial;
  private readonly ownStepsOf: (row: PlanRow) => OwnSteps;
  private readonly loops = new Map<string, Interrupter>();

  constructor(trial: HooksTrial, ownStepsOf: (row: PlanRow) => OwnSteps = () => ({})) {
    this.trial = trial;
    this.ownStepsOf = ownStepsOf;
  }

  /** Runs those rows of the case that are wanted. Returns the number of attempts. */
  async run(isWanted: (row: PlanRow) => boolean = () => true): Promise<number> {
    let attempts = 0;
    for (const row of this.rows.filter(isWanted)) attempts += await this.runRow(row);
    return attempts;
  }

  /** The rows of the case, for what the trial knows of the hooks by now. */
  get rows(): readonly PlanRow[] {
    const { trial } = this;
    return planFor(abilitiesOf(trial)).filter(
      ({ caseId, transition }) => caseId === trial.caseId && hasAttemptsIn(trial, transition.state),
    );
  }

  async runRow(row: PlanRow): Promise<number> {
    return (await this.loopOf(row)).tryEach(row.interruptions, row.mostPoints, row.rounds);
  }

  /** Returns the loop over the pause points of the row. It finds them by two calls without an interruption, unless an earlier row has done that. */
  async loopOf(row: PlanRow): Promise<Interrupter> {
    const { hook, state } = row.transition;
    const [key, situation] = [[hook, state, ...row.kinds].join(), this.situationOf(row)];
    const loop = this.loops.get(key) ?? (await Interrupter.of(this.trial, situation, row.kinds));
    this.loops.set(key, loop);
    return loop.inSituation(situation);
  }

  private situationOf(row: PlanRow): AttemptSituation {
    const { trial } = this;
    const { transition, checks, ending } = row;
    const { afterEnding, ...own } = this.ownStepsOf(row);
    return {
      hook: transition.hook,
      state: transition.state,
      ending,
      checks,
      ready: (charge) => orderIn(trial, transition, charge),
      ...own,
      async conclude(attempt) {
        await ENDINGS[ending](trial, attempt);
        await afterEnding?.(attempt);
      },
    };
  }
}
