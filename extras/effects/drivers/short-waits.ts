/**
 * Implements the short waits of a run: for the program to become idle, before a retry, and for a rival. `background-work.ts` has the long ones. All
 * are made of waits of the scheduler, which end after `mostMs`, or after `endsAfterQuietMs` in which the program did nothing but poll.
 */
import type { RunParts } from './run-parts.ts';

/** Runtimes sleep for a moment in the middle of their work. */
const LEAST_SETTLE_MS = 20;
/** If a program keeps working for this many times `limits.settleMs`, the wait for it ends anyway. */
const MAX_SETTLES = 10;

/**
 * Lets the program go on until it has done nothing but polls and heartbeats for `limits.settleMs`. It ends early if the client's next action is to come
 * before the background work.
 */
export function waitUntilOnlyPolling(context: RunParts): Promise<void> {
  const { watchdog, scheduler, provider } = context;
  const calmMs = Math.max(LEAST_SETTLE_MS, context.spec.limits.settleMs);
  return context.inBackground(async () => {
    watchdog.stopTimeLimit();
    await scheduler.advance({
      endsAfterQuietMs: calmMs,
      mostMs: MAX_SETTLES * calmMs,
      isOver: () => context.defersBackgroundWork,
    });
    watchdog.startTimeLimit('a call to a service', false);
    await context.until(provider.idle());
    watchdog.throwIfHalted();
  });
}

/** The client's pause before a retry. */
export async function pauseClient({ scheduler, watchdog }: RunParts, ms: number): Promise<void> {
  if (ms > 0) await scheduler.advance({ mostMs: ms });
  watchdog.throwIfHalted();
}

/**
 * Returns the time after which a request counts as blocked by something that the harness has paused: its duration in the run without faults, plus
 * `limits.rivalMs`. `name` is its action or resource.
 */
export const blockedTimeoutFor = (name: string | undefined, { root, spec }: RunParts): number =>
  (root?.requestMs?.[name ?? ''] ?? 0) + spec.limits.rivalMs;

/**
 * Holds a call until a rival has `ended`, and returns true then. The rival counts as blocked by that call if a store says so, or if
 * it takes `limits.rivalMs` longer than it does alone. `names` has the requests that it may be.
 */
export async function holdForRival(
  context: RunParts,
  ended: Promise<unknown>,
  ...names: readonly (string | undefined)[]
): Promise<boolean> {
  let [hasEnded, isBlocked] = [false, false];
  const noteEnd = () => {
    hasEnded = true;
  };
  await context.scheduler.hold({
    mostMs: Math.max(...names.map((name) => blockedTimeoutFor(name, context))),
    until: ended.then(noteEnd, noteEnd),
    isOver: () => isBlocked,
    async atRest() {
      isBlocked = await context.deployment.isBlocked();
    },
  });
  return hasEnded;
}
