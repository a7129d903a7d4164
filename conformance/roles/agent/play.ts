/** Plays the steps of a case, up to the first check that fails. */
import { property } from '../../../properties/registry.ts';
import { sleep } from '../../process/clock.ts';
import { NotApplicable, NotReached } from '../../process/could-not-run.ts';
import { Asking } from './asking.ts';
import { type AgentCase, SEEN_BY_THE_PROBE, type Step } from './cases/case.ts';
import { FAULTS } from './generator.ts';
import { reach } from './moments.ts';
import { Sights } from './sights.ts';
import type { AgentTrial } from './trial.ts';

export const kills = ({ steps, drawn }: AgentCase): boolean =>
  drawn?.mayKill === true || steps.some((step) => 'do' in step && step.do === 'kill');

export function notApplicable(each: AgentCase, { card: { extension }, cannotCrash }: AgentTrial): string | null {
  if (each.needsExtension && extension === undefined) return 'its card does not declare the compensation extension';
  if (each.needsExtension && extension?.isRight === false && each.id !== 'card') return extension.why;
  return kills(each) ? cannotCrash : null;
}

/** Without the extension, a case ends where it would ask for compensation. */
export async function play({ steps, drawn }: AgentCase, trial: AgentTrial): Promise<void> {
  const { extension } = trial.card;
  const asking = new Asking(trial);
  const sights = new Sights(trial, asking);
  /** Faults strike only the last task. */
  const main = steps.findLastIndex((step) => 'do' in step && step.do === 'begin');
  /** A generated schedule goes on if its task ends sooner than planned: every later step is right for that task too. */
  const unlessDrawn = (error: unknown): undefined => {
    if (drawn === undefined || !(error instanceof NotReached) || trial.tasks.length === 0) throw error;
  };
  for (const [index, step] of steps.entries()) {
    if ('do' in step) {
      if (step.do === 'ask' && extension === undefined) break;
      if (step.do === 'ask' && drawn !== undefined && trial.isForgotten) break;
      if (drawn !== undefined && index > main) await strike(step, trial, asking, drawn);
      await take(step, trial, asking).catch(unlessDrawn);
    } else if (SEEN_BY_THE_PROBE.includes(step.see) && !trial.hasProbe) {
      /** What comes next must be looked at later all the same. */
      if (step.see === 'no effect has come since') await trial.lull();
    } else {
      const seen = await sights.look(step.see).catch(unlessDrawn);
      if (seen === undefined) continue;
      trial.check({ clause: step.or, ...seen });
      if (seen.ok) continue;
      trial.story.blame(seen.saw);
      break;
    }
  }
  const mayBeLate = trial.failures[0]?.mayBeLate;
  for (const { property: id } of trial.recorder.violations)
    trial.check({ clause: id, ok: false, saw: property(id).rule, mayBeLate, byMonitor: true });
  if (extension === undefined && trial.hasProbe) await noteWhatStands(trial);
  if (trial.checks.length === 0 && !trial.hasProbe)
    throw new NotApplicable('only a probe sees what it is about: give --probe');
}

/** A fault is an extra request before the step's own, which then is the repeat. */
async function strike(
  step: Step,
  trial: AgentTrial,
  asking: Asking,
  { injector, mayKill }: NonNullable<AgentCase['drawn']>,
): Promise<void> {
  const isQuestion = 'do' in step && step.do === 'ask' && step.question === 'as it should be';
  if (!isQuestion && !('do' in step && step.do === 'cancel')) return;
  const names = Object.keys(FAULTS).filter((name) => mayKill || !name.startsWith('kill'));
  const fault = injector.at(isQuestion ? 'question' : 'cancel', names);
  if (fault === undefined) return;
  const send = async (): Promise<void> => {
    if (isQuestion) return asking.ask('as it should be');
    trial.cancels++;
    trial.story.tell('delegator', 'cancels the task, and does not read the answer');
    await trial.client.cancel(trial.card.address, trial.taskId, trial.revocation('right'));
  };
  const sent = Promise.all(Array.from({ length: fault === 'overlap' ? 3 : 1 }, send));
  await (fault === 'kill-during' ? Promise.race([sent, sleep(trial.longestCallMs / 4)]) : sent);
  if (fault.startsWith('kill')) await trial.kill();
  await sent;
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
