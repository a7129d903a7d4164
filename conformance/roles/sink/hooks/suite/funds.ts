/** The free funds of an account are the largest amount that `reserve` accepts. So hooks show a balance without any books. */
import { NotApplicable } from '../../../../../io/could-not-run.ts';
import type { HookCall } from '../../../../../kit/sink/hooks.ts';
import { answered } from './steps.ts';
import type { HooksTrial } from './trial.ts';

const LARGEST = 2 ** 52;

export class Funds {
  private readonly trial: HooksTrial;
  private readonly act: HookCall['act'];

  constructor(trial: HooksTrial, act: HookCall['act']) {
    this.trial = trial;
    this.act = act;
  }

  async are(amount: number): Promise<boolean> {
    return !(await this.cover(amount + 1)) && this.cover(amount);
  }

  async measure(): Promise<number> {
    let [covered, tooMuch] = [0, 2 ** 12];
    for (; await this.cover(tooMuch); [covered, tooMuch] = [tooMuch, 4 * tooMuch])
      if (tooMuch >= LARGEST) throw new NotApplicable('reserve accepts any amount, so it shows no balance');
    while (tooMuch - covered > 1) {
      const middle = Math.floor((covered + tooMuch) / 2);
      if (await this.cover(middle)) covered = middle;
      else tooMuch = middle;
    }
    return covered;
  }

  /** Hooks need not take such amounts, so no answer here is held against them. */
  cover(amount: number): Promise<boolean> {
    const { trial, act } = this;
    return trial.aside(async () => {
      const order = trial.order({ act: { ...act, amount } });
      const outcome = await answered(trial, 'reserve', order);
      if (outcome === 'refused') return false;
      if ((await answered(trial, 'release', order)) === 'done' && outcome === 'done') return true;
      throw new NotApplicable(`the hooks give no clear answer for the amount ${amount}, so they show no balance`);
    });
  }
}
