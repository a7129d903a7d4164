/**
 * Offers the HTTP requests of the hooks, or the replies to those requests, as pause points. The provider's server passes each through a barrier, which this
 * file uses to list the steps of a call and to pause one. Concurrent calls count as blocked once the server has been quiet for a while.
 */
import { quietTimeFor, untilQuiet } from '../pause-points/idle.ts';
import type { PausePointSource } from '../pause-points/pause-points.ts';
import type { ProviderServer } from './provider-server.ts';

/** `watchProcesses` returns a function that says whether the hooks are computing. */
export function requestPoints(
  provider: ProviderServer,
  kind: 'request' | 'reply',
  watchProcesses: () => () => boolean,
): PausePointSource {
  const barrier = provider.barriers[kind];
  return {
    kind,
    stepsOf: (call) => barrier.stepsDuring(() => call),
    async pause(point, call) {
      const paused = await barrier.pauseAt(point, call);
      if (paused === undefined) return undefined;
      const { route, called } = paused.step;
      return {
        text: kind === 'request' ? `is stopped before ${route} arrives` : `is stopped before the reply to ${route}`,
        async untilOthersWait(haveEnded) {
          await untilQuiet(provider, quietTimeFor(point.usualMs), watchProcesses(), haveEnded);
        },
        resume: paused.resume,
        wasRetried: () => called.sent.length > point.nth,
      };
    },
  };
}
