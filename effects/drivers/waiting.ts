/**
 * Two waits of the client whose end the harness cannot see directly, and must infer from the program's calls: for the work behind
 * a `pending` response to begin, and for a rival to get as far as it can while a call of the first request is held.
 */
import { isComputing } from '../clock/threads.ts';
import { type Effect, providersOf } from '../file/spec.ts';
import { callsIn, isFault, PROGRAM } from '../history/events.ts';
import type { RunContext } from './run-context.ts';

const POLL_MS = 10;
/** Under a clock, so much time passes between two looks at the concurrent request. */
const CLOCK_STEP_MS = 250;
/** A look at the processes is costly, so it is taken only once a rival has been silent for so long. */
const SILENT_MS = 50;

/**
 * The pending request must lead to an effect at a provider, no provider has been called yet, and no fault can have lost the
 * work.
 */
function hasNotBegun({ spec, events }: RunContext, effect: Effect): boolean {
  const claims = spec.actions.find((action) => action === effect)?.claims;
  const expected = claims
    ? spec.effects.filter(({ name }) => claims.get(name) === 'held' || claims.get(name) === 'stands')
    : providersOf(effect, spec);
  const hasCalledProvider = callsIn(events).some(({ from, verb }) => from === PROGRAM && verb !== null);
  return expected.some(({ optional }) => optional !== true) && !events.some(isFault) && !hasCalledProvider;
}

/** Waits for at most `limits.repairMs` until the work for a pending request has begun. */
export async function awaitBeginning(
  context: RunContext,
  effect: Effect,
  awaitIdle: () => Promise<void>,
): Promise<void> {
  const deadline = context.now() + context.spec.limits.repairMs;
  while (hasNotBegun(context, effect) && context.now() < deadline) await awaitIdle();
}

/**
 * Waits for the end of a concurrent request. Returns false if that seems to wait for the first request: a store says so, or it
 * has been idle for `limits.rivalMs`. A call that it has made before is no progress, since it may be polling for a lock.
 */
export async function awaitRival(
  context: RunContext,
  sent: Promise<unknown>,
  action: string | undefined,
): Promise<boolean> {
  const { time, deployment, events } = context;
  const { rivalMs, runMs } = context.spec.limits;
  const firstEvent = events.length;
  const began = context.now();
  /** The first request is held for the whole wait. Time may pass although it is, but not while a further call is held. */
  const heldCount = time?.keeper.held;
  const callsSoFar = () => callsIn(events.slice(firstEvent));

  /**
   * A rival that is a command may be slow to start, which is no wait for a lock. It counts as starting while it uses the processor.
   * Before its first call, it also gets twice the time that it took in the run without faults.
   */
  const isCommandStarting = (): boolean => {
    const aloneMs = context.root?.commandMs?.[action ?? ''];
    const elapsedMs = context.now() - began;
    if (aloneMs === undefined || elapsedMs >= runMs) return false;
    const mayBeLoading = elapsedMs < 2 * aloneMs && !callsSoFar().some(({ from }) => from === PROGRAM);
    return mayBeLoading || deployment.commands.at(-1)?.process.tree().some(isComputing) === true;
  };

  /**
   * A server may compute for long before a rival's first call, as when it hashes a password on a busy machine. It may also spin on
   * a lock, so that counts only for half of `limits.runMs`. A clock makes no step while it computes in any case.
   */
  const isServerComputing = (): boolean =>
    time === undefined && context.now() - began < runMs / 2 && deployment.isComputingBesideWorker;

  let isOver = false;
  const over = sent.finally(() => {
    isOver = true;
  });
  let knownKinds = 0;
  let idleMs = 0;
  while (idleMs < rivalMs) {
    const roundBegan = context.now();
    await Promise.race([over, context.pause(POLL_MS)]);
    if (isOver || context.signal.aborted || (await deployment.isBlocked())) break;
    await time?.keeper.wait(CLOCK_STEP_MS, heldCount);
    const isStarting = isCommandStarting();
    const kindsOfCalls = new Set(callsSoFar().map(({ label }) => label)).size;
    const isAtWork = isStarting || (idleMs >= SILENT_MS && isServerComputing());
    /** That work may outlast the time limit of the held request, so that limit begins anew. */
    if (isAtWork) context.disturbed(0);
    else idleMs += context.now() - roundBegan;
    if (isStarting || kindsOfCalls > knownKinds) idleMs = 0;
    knownKinds = kindsOfCalls;
  }
  return isOver;
}
