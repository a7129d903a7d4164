/** Wraps an agent behind a URL as a `Target`. All cases share one agent, also concurrently, since their tasks are independent. */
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
      return UNUSED_INCARNATION;
    },
    end: () => server.end(),
  };
}

/** A `Target` must return an incarnation. This one does nothing: the suite talks to the agent over HTTP, and kills it through `server`. */
const UNUSED_INCARNATION: Incarnation = {
  connect: () => ({ send: () => {}, close: () => {}, soFar: () => undefined }),
  kill: () => Promise.resolve(),
  ended: () => Promise.resolve(undefined),
  log: () => '',
};
