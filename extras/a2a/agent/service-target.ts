/** An agent behind a URL: one for all cases, since its tasks do not meet. */
import type { CommandedServer } from '../../../conformance/harness/process/targets/commanded-server.ts';
import type { Incarnation, Service, Target } from '../../../conformance/harness/process/targets/target.ts';

export function serviceTarget(name: string, service: Service, server: CommandedServer): Target {
  return {
    name,
    cannotCrash: server.cannotCrash,
    reachesUrls: false,
    needsFolder: true,
    severalAtOnce: true,
    server,
    service,
    start: async (dataDir) => {
      await server.prepare(dataDir);
      return LIFE;
    },
    end: () => server.end(),
  };
}

/** Nothing is said through it, and it outlives a case. */
const LIFE: Incarnation = {
  connect: () => ({ send: () => {}, close: () => {}, soFar: () => undefined }),
  kill: () => Promise.resolve(),
  ended: () => Promise.resolve(undefined),
  log: () => '',
};
