/**
 * Makes requests to a sink overlap, by holding back a call that the sink makes for the first one. For a prepare that a commit overtakes:
 *
 * 1. The harness sends the prepare (`first`).
 * 2. The sink calls `world.reserve`. The fault `held` keeps that call waiting.
 * 3. `meanwhile` sends the commit through `overtake`. The sink responds, or queues the commit behind the prepare.
 * 4. The held call goes on, and the harness waits for both responses.
 */
import type { ScriptedFault } from '../../harness/simulated/script.ts';
import { sleep } from '../../io/clock.ts';

/**
 * How long `overtake` waits for a response, in real ms. A correct sink passes however slow it is, since it may serve requests in turn.
 * A bug that needs the overlap is missed if the sink takes longer.
 */
const OVERTAKING_MS = 10;

type Request = () => Promise<void>;
/** Sends a further request, and waits until its response has come or `OVERTAKING_MS` have passed. */
export type Overtake = (request: Request) => Promise<unknown>;

export interface Overlap {
  readonly held: ScriptedFault;
  readonly first: Request;
  /** Runs once `held` is hit, or once `first` has ended without hitting it. */
  meanwhile(overtake: Overtake): Promise<void>;
}

/** Runs the overlap. Every request is started through `run`, with which the caller ignores the error of a request that a kill cuts off. */
export async function runWhileCallIsPaused(
  { held, first, meanwhile }: Overlap,
  run: (request: Request) => Promise<unknown>,
): Promise<void> {
  const reached = new Promise<void>((resolve) => {
    held.onHit = resolve;
  });
  const open = [run(first)];
  try {
    await Promise.race([reached, ...open]);
    await meanwhile((request) => {
      open.push(run(request));
      return Promise.race([open.at(-1), sleep(OVERTAKING_MS)]);
    });
  } finally {
    held.end();
    await Promise.allSettled(open);
  }
  await Promise.all(open);
}
