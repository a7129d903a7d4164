/** Plays the steps of a case, up to the first thing that is seen otherwise. */
import type { Check } from '../../runner/attempt.ts';
import { Asking } from './asking.ts';
import { type AgentCase, SEEN_BY_THE_PROBE, type Step } from './cases/case.ts';
import { reach } from './moments.ts';
import { Sights } from './sights.ts';
import type { AgentTrial } from './trial.ts';

export class Scene {
  readonly checks: Check[] = [];
  /** References of what the cancel has left standing; undefined if there was no look. */
  left: readonly string[] | undefined;
  /** What is broken may have come later: only then does more time change anything. */
  mayBeLate = false;
  private readonly trial: AgentTrial;
  private readonly asking: Asking;
  private readonly each: AgentCase;

  constructor(trial: AgentTrial, each: AgentCase) {
    this.trial = trial;
    this.each = each;
    this.asking = new Asking(trial);
  }

  /** Why the case does not apply; null if it does. */
  get notFor(): string | null {
    const { id, needsExtension } = this.each;
    const { extension } = this.trial.card;
    if (needsExtension && extension === undefined) return 'its card does not declare the compensation extension';
    if (needsExtension && extension?.isRight === false && id !== 'card') return extension.why;
    return this.kills ? this.trial.cannotCrash : null;
  }

  /** The agent is the same one for all cases, so nothing else may go on meanwhile. */
  get kills(): boolean {
    return this.each.steps.some((step) => 'do' in step && step.do === 'kill');
  }

  /** Without the extension, a case ends where it would ask for compensation. */
  async run(): Promise<void> {
    const { trial } = this;
    const { extension } = trial.card;
    const sights = new Sights(trial, this.asking);
    for (const step of this.each.steps) {
      if ('do' in step) {
        if (step.do === 'ask' && extension === undefined) break;
        await this.play(step);
        continue;
      }
      if (SEEN_BY_THE_PROBE.includes(step.see) && !trial.hasProbe) {
        /** What comes next must be looked at later all the same. */
        if (step.see === 'no effect has come since') await trial.lull();
        continue;
      }
      const { ok, saw, clause = step.or, fix, mayBeLate = false } = await sights.look(step.see);
      this.checks.push({ clause, ok, saw, ...(fix === undefined ? {} : { fix }) });
      if (ok) continue;
      this.mayBeLate = mayBeLate;
      trial.story.blame(saw);
      break;
    }
    if (extension === undefined && trial.hasProbe) await this.lookBack();
  }

  unanswered(saw: string): void {
    this.checks.push({ clause: 'CONTRACT-ANSWERS', ok: false, saw });
    this.mayBeLate = true;
  }

  private async lookBack(): Promise<void> {
    const standing = (await this.trial.effects()).filter((each) => each.standing);
    this.left = standing.map(({ reference }) => reference);
    if (this.left.length === 0) this.trial.story.tell('world', 'has nothing left of the task', 'effect');
    else this.trial.story.warn(`still has ${this.left.join(', ')}`);
  }

  private play(step: Extract<Step, { readonly do: string }>): Promise<void> {
    const { trial } = this;
    switch (step.do) {
      case 'begin':
        return trial.begin().then(() => reach(trial, step.until));
      case 'cancel':
        return trial.cancel(step.data);
      case 'kill':
        return step.when === 'now'
          ? trial.kill()
          : this.asking.killInTheReversal(step.when === 'in the second reversal');
      case 'wait for the end':
        return reach(trial, 'when it has ended');
      case 'ask':
        return this.asking.ask(step.question);
    }
  }
}
