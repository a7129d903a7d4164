/** How long the client waits for what is slow to begin. */
import { isComputing } from '../clock/followers.ts';
import { SOON_MS } from '../clock/time.ts';
import { type Effect, providersOf } from '../file/spec.ts';
import { callsIn, PROGRAM } from '../verdict/events.ts';
import type { Stage } from './stage.ts';

const POLL_MS = 10;
const STEP_MS = 250;

/** The end of a run under a clock. */
export async function letTimePass(stage: Stage, tend = async () => {}): Promise<void> {
  if (stage.time === undefined) return;
  if (stage.action === undefined) await stage.quiet(SOON_MS);
  await stage.settle();
  await stage.time.finish(tend);
  await stage.under(null, () => stage.quiet());
}

/** Pending work has yet to make its first call to a provider, and no crash can have lost it. */
function hasNotBegun({ spec, events }: Stage, effect: Effect): boolean {
  const claims = spec.actions.find((action) => action === effect)?.claims;
  const expected = claims
    ? spec.effects.filter(({ name }) => (claims.get(name) ?? 'gone') !== 'gone')
    : providersOf(effect, spec);
  return (
    expected.some(({ optional }) => optional !== true) &&
    !events.some((event) => event.type === 'note' && event.kind === 'crash') &&
    !callsIn(events).some(({ from, verb, fault }) => fault !== null || (from === PROGRAM && verb !== null))
  );
}

export async function awaitBeginning(stage: Stage, effect: Effect, calm: () => Promise<void>): Promise<void> {
  const until = stage.now() + stage.spec.limits.repairMs;
  while (hasNotBegun(stage, effect) && stage.now() < until) await calm();
}

/**
 * Waits for the end of a second request; false if it seems to wait for the first.
 * `limits.rivalMs` counts from its last progress. A call that it has made before is none: it may be polling for a lock. A command
 * is still starting while it computes, and until its first call for twice the time that it has taken alone.
 */
export async function awaitRival(stage: Stage, sent: Promise<unknown>, action: string | undefined): Promise<boolean> {
  const { time, deployment, spec } = stage;
  const { rivalMs, runMs } = spec.limits;
  const aloneMs = stage.root?.commandMs?.[action ?? ''];
  const [from, began, held] = [stage.events.length, stage.now(), time?.keeper.held];
  let isOver = false;
  const over = sent.finally(() => {
    isOver = true;
  });
  for (let [seen, since] = [0, began]; stage.now() - since < rivalMs; ) {
    await Promise.race([over, stage.pause(POLL_MS)]);
    if (isOver || stage.signal.aborted || (await deployment.isBlocked())) break;
    await time?.keeper.wait(STEP_MS, held);
    const calls = callsIn(stage.events.slice(from));
    const isStarting =
      aloneMs !== undefined &&
      stage.now() - began < runMs &&
      ((stage.now() - began < 2 * aloneMs && !calls.some((call) => call.from === PROGRAM)) ||
        deployment.commands.at(-1)?.process.tree().some(isComputing) === true);
    const kinds = new Set(calls.map(({ label }) => label)).size;
    if (isStarting) stage.disturbed(0);
    if (isStarting || kinds > seen) [seen, since] = [kinds, stage.now()];
  }
  return isOver;
}
