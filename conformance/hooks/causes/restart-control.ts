/**
 * Hooks that lose a hold at a restart refuse the next call for that hold, and the refusal looks like a bug of that call. For example, a sweep
 * at the start ends each hold hours too early, and a `post` that was killed is refused at its second try.
 *
 * So a control run only makes a hold, restarts, and reads the balance. If the hold is gone, the report shows that simpler run.
 */
import { hasKilledService } from '../record/circumstances.ts';
import type { Counterexample } from '../record/counterexample.ts';
import type { Order } from '../record/history.ts';
import type { Code, Suspect } from '../record/violation.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { prepareControl, releaseHolds, repeat, Twins } from './control-run.ts';

const ENDS_EARLY: Suspect = { hook: 'reserve', code: 'hooks/hold-ends-early' };
/** The codes that blame the refused call itself. */
const OF_REFUSED_CALL: readonly Code[] = ['hooks/half-done', 'hooks/refused-without-reason'];

function isHoldRefusedAfterKill({ violation, history, order }: Counterexample): boolean {
  const last = history.calls.findLast((called) => called.order === order);
  const isRefusal = OF_REFUSED_CALL.includes(violation.code) && last?.outcome === 'refused';
  const hasKill = history.events.some((event) => event.type === 'note' && event.kind === 'crash');
  return isRefusal && hasKill && (last.phaseBefore === 'held' || last.phaseBefore === 'posting');
}

async function holdAndRestart(trial: HooksTrial, { history, order }: Counterexample, twin: Order): Promise<void> {
  const { driver, money } = trial;
  const reserve = history.calls.find((called) => called.order === order && called.hook === 'reserve');
  if (reserve === undefined) return;
  await prepareControl(trial);
  driver.beginTrace();
  await repeat(trial, reserve, twin);
  await money.compareAll();
  await (hasKilledService(history) ? driver.killService() : driver.kill());
  await driver.prepare();
  await money.compareAll(ENDS_EARLY, 'After a restart');
}

/** Call this after `explainByStartUp`. It changes what a violation shows and advises, and never whether there is one. */
export async function explainByRestart(trial: HooksTrial): Promise<void> {
  const { verdict, driver } = trial;
  const { unexplained: original, shown, circumstances } = verdict;
  const hasBetterCause = shown !== original || circumstances?.needs !== undefined;
  if (original?.order === undefined || hasBetterCause || driver.accounts === undefined) return;
  if (!isHoldRefusedAfterKill(original)) return;
  const twins = new Twins(trial);
  const twin = twins.of(original.order);
  const { counterexamples } = await verdict.runControl(() => holdAndRestart(trial, original, twin));
  const lostHold = counterexamples.find(({ violation }) => violation.code === ENDS_EARLY.code);
  if (lostHold !== undefined) verdict.showSimpler(original, lostHold);
  await releaseHolds(trial, twins);
}
