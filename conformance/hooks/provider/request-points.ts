/** The requests of hooks to their provider, and the replies to those requests, as pause points. */
import { quietTimeFor, untilQuiet } from '../pause-points/idle.ts';
import type { PausePoints } from '../pause-points/pause-points.ts';
import type { ProviderServer } from './provider-server.ts';

/** `watchProcesses` returns a function that says whether the hooks are computing. */
export function requestPoints(
  provider: ProviderServer,
  kind: 'request' | 'reply',
  watchProcesses: () => () => boolean,
): PausePoints {
  const barrier = provider.barriers[kind];
  return {
    kind,
    stepsOf: (call) => barrier.stepsDuring(() => call),
    async pause(point, call) {
      const held = await barrier.holdAt(point, call);
      if (held === undefined) return undefined;
      const { route, called } = held.step;
      return {
        text: kind === 'request' ? `is stopped before ${route} arrives` : `is stopped before the reply to ${route}`,
        async untilOthersWait(haveEnded) {
          await untilQuiet(provider, quietTimeFor(point.usualMs), watchProcesses(), haveEnded);
        },
        resume: held.resume,
        wasRetried: () => called.sent.length > point.nth,
      };
    },
  };
}
