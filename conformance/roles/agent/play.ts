/** Plays the steps of a case, up to the first check that fails. */
import { NotApplicable } from '../../process/could-not-run.ts';
import { Asking } from './asking.ts';
import { type AgentCase, SEEN_BY_THE_PROBE, type Step } from './cases/case.ts';
import { reach } from './moments.ts';
import { Sights } from './sights.ts';
import type { AgentTrial } from './trial.ts';

export const kills = ({ steps }: AgentCase): boolean => steps.some((step) => 'do' in step && step.do === 'kill');

export function notApplicable(each: AgentCase, { card: { extension }, cannotCrash }: AgentTrial): string | null {
  if (each.needsExtension && extension === undefined) return 'its card does not declare the compensation extension';
  if (each.needsExtension && extension?.isRight === false && each.id !== 'card') return extension.why;
  return kills(each) ? cannotCrash : null;
}

/** Without the extension, a case ends where it would ask for compensation. */
export async function play({ steps }: AgentCase, trial: AgentTrial): Promise<void> {
  const { extension } = trial.card;
  const asking = new Asking(trial);
  const sights = new Sights(trial, asking);
  for (const step of steps) {
    if ('do' in step) {
      if (step.do === 'ask' && extension === undefined) break;
      await take(step, trial, asking);
    } else if (SEEN_BY_THE_PROBE.includes(step.see) && !trial.hasProbe) {
      /** What comes next must be looked at later all the same. */
      if (step.see === 'no effect has come since') await trial.lull();
    } else {
      const seen = await sights.look(step.see);
      trial.check({ clause: step.or, ...seen });
      if (seen.ok) continue;
      trial.story.blame(seen.saw);
      break;
    }
  }
  if (extension === undefined && trial.hasProbe) await noteWhatStands(trial);
  if (trial.checks.length === 0 && !trial.hasProbe)
    throw new NotApplicable('only a probe sees what it is about: give --probe');
}

async function noteWhatStands(trial: AgentTrial): Promise<void> {
  const left = (await trial.effects()).filter(({ standing }) => standing).map(({ reference }) => reference);
  if (left.length === 0) return void trial.story.tell('world', 'has nothing left of the task', 'effect');
  trial.story.warn(`still has ${left.join(', ')}`);
  trial.caseWarning = `${left.join(', ')} still ${left.length === 1 ? 'stands' : 'stand'}`;
  trial.left = left;
}

function take(step: Extract<Step, { readonly do: string }>, trial: AgentTrial, asking: Asking): Promise<void> {
  switch (step.do) {
    case 'begin':
      return trial.begin().then(() => reach(trial, step.until));
    case 'cancel':
      return trial.cancel(step.data);
    case 'kill':
      return step.when === 'now' ? trial.kill() : asking.killInTheReversal(step.when === 'in the second reversal');
    case 'wait for the end':
      return reach(trial, 'when it has ended');
    case 'ask':
      return asking.ask(step.question);
  }
}
