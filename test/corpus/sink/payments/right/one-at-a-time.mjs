import { build } from '../core.mjs';

const make = build({ name: 'one-at-a-time', sinkId: 'turnstile', capabilities: { concurrency: 1, webhooks: undefined } });

export function createSink(host) {
  const sink = make(host);
  let queue = Promise.resolve();
  return {
    handle(method, params) {
      const job = queue.then(() => sink.handle(method, params));
      queue = job.catch(() => {});
      return job;
    },
    close: () => sink.close(),
  };
}
